"""The changes of single records, their ranks, and what remains of them in incomplete recordings."""

import re
from itertools import pairwise

import pytest
from msgspec.structs import asdict, replace

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import changes_between, rank
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.change_words import WORDINGS
from raftviz.core.sim.events import UnexplainedChange
from raftviz.core.sim.host import Host
from raftviz.core.sim.partial_state import PartlyKnownHost
from raftviz.raft import reasons as why
from tests.core.session.stepped_runs import led
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_D, board

EVENTFUL = f"{FIGURE_8_D}; request x=C to S5; copy S5 -> S2 S3; compact S5; copy S5 -> S2 S4; elect S2 with S5"

TOLD_ELSEWHERE = {
    Kind.DISK_REPLACED: "the sentence of the action",
    Kind.RESEND: "sent_requests.py",
    Kind.DECISION: "the sentence of the reason",
    Kind.REQUEST: "the sentences about clients",
    Kind.RETRY: "the sentences about clients",
    Kind.RESPONSE: "the sentences about clients",
    Kind.LOST_MESSAGE: "the description of the event",
    Kind.DETAIL: "only the stage",
}


@pytest.fixture(scope="module")
def eventful():
    return board(EVENTFUL)


def all_changes(session):
    return [*changes_between(session.branch, 0, session.count)]


def first(kind, session):
    return next(change for change in all_changes(session) if change.kind is kind)


def without(field, record):
    """Return a record as a recording without this field would have it."""
    if field == "reasons":
        return replace(record, because=())
    if field == "message":
        return replace(record, event=UnexplainedChange(record.part), flights=())
    hosts = record.before, record.after
    if field == "current_term":
        hosts = (replace(host, server=replace(host.server, current_term=0)) for host in hosts)
    before, after = (PartlyKnownHost(**asdict(host), unknown=frozenset({field})) for host in hosts)
    return replace(record, before=before, after=after)


def test_each_kind_has_a_wording_or_is_told_elsewhere():
    assert sorted([*WORDINGS, *TOLD_ELSEWHERE]) == [*Kind]


def test_a_vote_has_its_candidate_and_its_reason(eventful):
    vote = first(Kind.VOTE, eventful)
    assert (vote.servers, vote.value, vote.because.reason) == ((2,), 1, why.GRANT_VOTE)


def test_one_event_can_have_several_changes(eventful):
    record = first(Kind.ELECTION, eventful).record
    assert [change.kind for change in changes_of(record)] == [
        Kind.ELECTION,
        Kind.TERM,
        Kind.OWN_VOTE,
    ]


def test_a_commit_has_only_the_counted_majority():
    assert first(Kind.COMMIT, board(f"{COMMITTED} S4 S5")).counted == {1, 2, 3}


def test_routine_heartbeats_change_nothing():
    session = led()
    count = session.count
    session.advance_to(session.time_us + 200_000)
    assert session.count > count
    assert not [*changes_between(session.branch, count, session.count)]


@pytest.mark.parametrize(
    ("field", "kind"),
    [
        ("role", Kind.WIN), ("role", Kind.STEP_DOWN), ("current_term", Kind.TERM), ("voted_for", Kind.VOTE),
        ("log", Kind.COPY), ("entries", Kind.DELETION), ("commit_index", Kind.COMMIT), ("status", Kind.CRASH),
        ("durable", Kind.SAVED_VOTE), ("reasons", Kind.REJECTION),
    ],
)  # fmt: skip
def test_what_a_recording_lacks_has_no_change(eventful, field, kind):
    changes = changes_of(without(field, first(kind, eventful).record))
    assert kind not in {change.kind for change in changes}


def test_a_recording_has_the_changes_of_its_known_fields(eventful):
    changes = changes_of(without("log", first(Kind.VOTE, eventful).record))
    assert [change.kind for change in changes] == [Kind.TERM, Kind.VOTE]


def test_a_vote_is_not_called_repeated_if_earlier_votes_are_unknown(eventful):
    record = without("voted_for", first(Kind.VOTE, eventful).record)
    told = {str(ChangeText(change, eventful.moment).sentence) for change in changes_of(record)}
    assert told == {"", "S2 voted for S1."}


def test_a_win_in_an_unknown_term_names_no_term(eventful):
    known = first(Kind.WIN, eventful)
    (win,) = changes_of(without("reasons", without("current_term", known.record)), known.number)
    assert "term" not in str(ChangeText(win, eventful.moment).sentence)


def test_a_win_without_a_reason_has_no_count(eventful):
    (win,) = changes_of(without("reasons", first(Kind.WIN, eventful).record))
    assert (win.kind, win.because, win.counted) == (Kind.WIN, None, None)


@pytest.mark.parametrize("field", ["reasons", "message", "current_term", "log", "role"])
def test_the_words_for_a_recording_name_no_missing_value(eventful, field):
    examples = {change.kind: change for change in all_changes(eventful)}
    for example in examples.values():
        if isinstance(example.record.after, Host):
            for change in changes_of(without(field, example.record), example.number):
                text = ChangeText(change, eventful.moment)
                assert not re.search(
                    r"\b(S|term )0|None|  | \.", f"{text.whole}|{text.with_reason}"
                )


def test_results_rank_before_what_accompanies_them(eventful):
    kinds = (
        Kind.WIN,
        Kind.STEP_DOWN,
        Kind.DELETION,
        Kind.COMMIT,
        Kind.REJECTION,
        Kind.COPY,
        Kind.TERM,
    )
    changes = [first(kind, eventful) for kind in kinds]
    assert all(rank(higher) < rank(lower) for higher, lower in pairwise(changes))


def test_a_vote_ranks_between_the_refusal_of_a_follower_and_that_of_a_rival():
    session = board("elect S1 with S2; elect S3 with S1 S2 S4")
    rival, follower = (change for change in all_changes(session) if change.kind is Kind.REFUSAL)
    assert rank(follower) < rank(first(Kind.VOTE, session)) < rank(rival)


def test_a_copied_command_ranks_before_a_copied_no_op(eventful):
    assert rank(first(Kind.COPY, eventful)) < rank(first(Kind.COPY, led()))

"""The text for a tutor: what it contains, how long it is, and when it is absent."""

import re
from pathlib import Path

import pytest

from raftviz.core.explain.tutor.text import MOST_WORDS, tutor_text
from raftviz.core.sim.actions.types import Crash
from raftviz.core.sim.secrecy.rules import NO_SECRETS, OPEN_QUESTION, Secrecy
from raftviz.files.trace_files import open_recording
from tests.core.reason_words.told_runs import RUNS, play
from tests.core.session.sample_runs import ELECTED, played
from tests.work_counter import work_of

FOLDER = Path(__file__).parent / "runs"


def text_of(name):
    return tutor_text(played((FOLDER / f"{name}.raft").read_text()))


@pytest.mark.parametrize("name", sorted(path.stem for path in FOLDER.glob("*.raft")))
def test_the_run_of_a_learner_fits(name):
    assert len(text_of(name).split()) <= MOST_WORDS


@pytest.mark.parametrize(
    ("name", "fact"),
    [
        ("old-votes", "S1: follower, term 3, voted for S3, follows S2"),
        ("two-leaders", "S5: leader, term 2"),
        ("two-leaders", "Partition: S5 | S1, S2, S3 and S4."),
        ("random-loss", "1046, 1445: A heartbeat from S1 to S2 was lost in the network."),
        (
            "overtaken-booking",
            "800: Bob's booking from Bob to S3 was lost because S3 had crashed.",
        ),
        ("overtaken-booking", "If there's no response, Bob will retry in 103 ms."),
        ("split-votes", "In flight: a vote (term 4) from S3 to S1."),
        ("slow-network", "468: Action: set the one-way latency to 200–250 ms."),
        (
            "slow-network",
            "S1 received a vote from S4. S1 was already in term 6, so it ignored a stale response from term 5",
        ),
        ("outdated-candidate", "refused to vote for S2 because S2's log was behind"),
        ("outdated-candidate", "Its timer had been running for 236 ms."),
        ("redirected-to-crash", "last sent to S2. Ann won't retry until I say so."),
        ("lost-booking", "Cem's booking from Cem to S3 was lost in the network."),
    ],
)
def test_the_text_has_the_deciding_fact(name, fact):
    assert fact in text_of(name)


@pytest.mark.parametrize("name", RUNS)
def test_each_action_is_told_with_any_extension_or_bug(name):
    session = play(*RUNS[name])
    actions = len([*session.branch.act_numbers(0, session.count)])
    text = tutor_text(session)
    assert text.count("Action: ") == actions or "To keep this short" in text
    assert "{" not in text


def test_a_bug_is_named():
    text = tutor_text(played("raft 1\ncluster 3\nvariant no_log_check\nrun 10ms"))
    assert "All servers have the bug “" in text


def test_routine_heartbeats_add_no_line():
    short, long = (tutor_text(played(f"{ELECTED}run {time}")) for time in ("1s", "5s"))
    assert short.partition("Now, at")[0] == long.partition("Now, at")[0]


def test_the_past_does_not_tell_later_events():
    session = played(f"{ELECTED}crash S1\nrun 500ms")
    session.seek(100_000)
    assert "crash" not in tutor_text(session)


def test_another_branch_is_not_told():
    session = played(f"{ELECTED}crash S1\nrun 500ms")
    session.seek(100_000)
    session.dispatch(Crash(2))
    text = tutor_text(session)
    assert ("crash S2" in text, "crash S1" in text) == (True, False)


def test_the_whiteboard_numbers_its_events():
    text = tutor_text(play("", "whiteboard on; elect S1 with S2"))
    assert re.search(r"^event \d+: S1 won term 1 with votes from S1 and S2", text, re.MULTILINE)
    assert "expires" not in text.replace("which timers expire", "")


def test_a_recording_omits_what_it_lacks():
    session = open_recording("assets/traces/two-leaders.jsonl")
    session.go_to_end()
    text = tutor_text(session)
    assert "alpha: leader, term 1, voted for alpha.\n" in text
    assert not re.search("Election timeout|Log on|No bug|No link", text)


def test_a_long_run_is_shortened_from_its_beginning():
    text = tutor_text(played(f"{ELECTED}crash S5\nrequests every 20ms\nrun 5s"))
    assert "To keep this short" in text
    assert "Action: crash S5." in text
    assert len(text.split()) <= MOST_WORDS


@pytest.mark.slow
def test_the_work_does_not_grow_with_the_length_of_the_run():
    short, long = (played(f"{ELECTED}requests every 20ms\nrun {time}") for time in ("5s", "30s"))
    assert work_of(lambda: tutor_text(long)) < 1.5 * work_of(lambda: tutor_text(short))


@pytest.mark.parametrize(
    "secrecy",
    [
        OPEN_QUESTION,
        NO_SECRETS.before_answer,
        NO_SECRETS.known_until(),
        NO_SECRETS.of_case(5),
        Secrecy(withheld=frozenset({"commits"})),
        Secrecy(untaught=frozenset({"terms"})),
        Secrecy(hides_cards=True),
    ],
)
def test_there_is_no_text_while_anything_is_hidden(secrecy):
    session = played(ELECTED)
    session.spoilers.of_story = lambda: secrecy
    assert tutor_text(session) == ""


@pytest.mark.parametrize(
    ("field", "value"),
    [("is_bug_hunt", True), ("hides_right_answers", True), ("hidden_variants", {"no_log_check"})],
)
def test_there_is_no_text_while_a_rule_is_hidden(field, value):
    session = played(ELECTED)
    setattr(session.history, field, value)
    assert tutor_text(session) == ""


def test_a_slide_has_no_text():
    session = played(ELECTED)
    session.spoilers.is_slide = True
    assert tutor_text(session) == ""

"""What the simulator does and says if a bug changes the rule for votes, commits, disk writes or snapshots."""

import re

import pytest

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.events.outcomes import headline
from raftviz.core.reason_words.table import reason_sentence
from raftviz.core.session.selection import PickedEntry, PickedEvent
from raftviz.core.sim.history import Moment
from tests.core.explain.answer_texts import answer_lines, ask_why
from tests.core.explain.chronicle_lines import chronicle
from tests.core.explain.moments import decision_line
from tests.core.session.sample_runs import played
from tests.core.sim.whiteboards import board, sentence

TWO_WRITES = "5\nvariant vote_saved_before_term"
BETWEEN_WRITES = (
    "elect S5 with S4; elect S1 with S2 S3; elect S2 with S1 S4; copy S2 -> S3 but hold write"
)
SHORT_SNAPSHOT = (
    "elect S1 with S2 S3; request x=1 to S1; request x=2 to S1; copy S1 -> S2 but lose response; "
    "copy S1 -> S3 up to 1; compact S1; copy S1 -> S2 but lose response"
)
CLEARING = "3\nvariant snapshot_clears_log"


def moments(session):
    for count, record in enumerate(session.branch.records(), 1):
        yield Moment(session.history, session.branch, count, record.time_us)


def headlines(session):
    return " ".join(headline(moment.last, moment.naming).sentence for moment in moments(session))


@pytest.mark.parametrize("pre_vote", ["on", "off"])
def test_an_equal_log_is_not_called_behind(pre_vote):
    script = f"raft 1\ncluster 3 pre_vote={pre_vote}\nvariant vote_needs_better_log\nrun 500ms"
    told = headlines(played(script))
    assert "at least as up-to-date" in told
    assert "log was behind" not in told
    assert not any("behind" in line for line in chronicle(script))


def test_a_majority_commits_nothing_if_a_commit_needs_all_servers():
    moves = "elect S1 with S2; request x=1 to S1; copy S1 -> S2"
    assert "isn't committed" in sentence(board(moves, "3\nvariant commit_needs_all"))


def test_a_held_write_stops_between_the_vote_and_the_term():
    disk = board(BETWEEN_WRITES, TWO_WRITES).moment.state.hosts[3].disk.durable
    assert (disk.current_term, disk.voted_for) == (1, 0)


def test_a_crash_between_the_writes_elects_a_second_leader():
    session = board(f"{BETWEEN_WRITES}; crash S3; restart S3; reach S5 -> S3", TWO_WRITES)
    assert "election_safety" in {found.property.name for found in session.checker.violations}


def test_two_writes_without_a_crash_violate_nothing():
    assert not board(f"{BETWEEN_WRITES}; finish-write S3", TWO_WRITES).checker.violations


def test_the_first_write_says_what_a_crash_would_leave():
    (because,) = board(BETWEEN_WRITES, TWO_WRITES).moment.last.because
    assert "will restart in term 1 with no vote" in reason_sentence(because)


def test_the_steps_of_a_decision_show_the_separate_write():
    lines = map(decision_line, moments(board(BETWEEN_WRITES, TWO_WRITES)))
    assert any("first writes “no vote” with term 1" in line for line in lines)


def test_a_snapshot_that_deletes_matching_entries_is_not_said_to_replace_them():
    session = board(SHORT_SNAPSHOT, CLEARING)
    assert "deleted everything after entry 1" in sentence(session)
    causality = causality_indexes(session.history).of(session.branch)
    event = event_of(causality, session.moment, PickedEntry(2, 2, 1))
    page = ask_why(causality, session.moment, PickedEvent(event))
    assert page.sentences
    assert not re.search("conflicted|didn't match", " ".join(answer_lines(page)))

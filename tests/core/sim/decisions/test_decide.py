"""Tests of the action ``decide``, and of what raftviz says about it."""

from random import Random

import pytest

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.events.outcomes import moment_headline
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.explain.rule_checks import decision_text
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.reason_words.table import reason_sentence, reason_title
from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.selection import PickedEvent
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.decisions import answering
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.cluster import Options
from raftviz.system.input_errors import ScriptError
from raftviz.tools.search.random.random_user import RandomUser
from tests.core.explain.answer_texts import ask_why

HEAD = "raft 1\ncluster 3 latency=10ms disk=0ms election_timeout=3s..5s heartbeat=400ms no_op=off\n"

SECOND_CANDIDATE = "partition S1 S2\ntimeout S1\nrun 50ms\npartition S2 S3\ntimeout S3\nrun 5ms\n"
DOUBLE_VOTE = SECOND_CANDIDATE + "decide RequestVote S3 -> S2 with vote yes\n"
ENTRY = "timeout S1\nrun 50ms\nrequest x=1 to S1\nrun 50ms\nrequest y=2 to S1\nrun 15ms\n"


def played(script: str) -> Session:
    session = Session.of_scenario(parse_scenario(HEAD + script))
    session.seek(session.end_of(session.branch))
    return session


def test_a_second_vote_elects_a_second_leader() -> None:
    violations = played(DOUBLE_VOTE + "run 20ms").violations
    assert ELECTION_SAFETY in {violation.property for violation in violations}


def test_a_leader_that_keeps_its_role_in_a_higher_term_is_a_second_leader() -> None:
    session = played(
        "timeout S1\nrun 50ms\npartition S1\ntimeout S2\nrun 50ms\nheal\ntimeout S2\n"
        "decide AppendEntries S2 -> S1 with step-down no"
    )
    assert ELECTION_SAFETY in {violation.property for violation in session.violations}


def test_the_sentence_names_the_decision_and_does_not_defend_it() -> None:
    moment = played(DOUBLE_VOTE).moment
    assert moment_headline(moment, []).sentence == str(reason_title(moment.last.because[0]))
    assert moment.last.because[0].reason is DECIDED
    assert "hadn't voted" not in " ".join(
        reason_sentence(explanation) for explanation in moment.last.because
    )


def test_the_sentence_hides_raft_s_answer_before_a_second_try() -> None:
    session = played(SECOND_CANDIDATE)
    session.history.hides_right_answers = True
    session.dispatch(act_from_text(DOUBLE_VOTE.splitlines()[-1], 3))
    sentence = reason_sentence(session.moment.last.find(DECIDED))
    assert ("your decision" in sentence, "Raft" in sentence) == (True, False)


def test_the_chronicle_names_the_decision() -> None:
    session = played(DOUBLE_VOTE)
    lines = Chronicle(session.milestones, session.branch).lines(session.moment)
    assert any("your decision" in line.text for line in lines)


def test_why_names_the_decision() -> None:
    session = played(DOUBLE_VOTE)
    causality = causality_indexes(session.history).of(session.branch)
    assert "your decision" in str(
        ask_why(causality, session.moment, PickedEvent(session.count - 1))
    )


def test_a_violation_names_the_decision_and_raft_s_answer() -> None:
    explanation = played(DOUBLE_VOTE + "run 20ms").violations[-1].explanation
    assert "your decision for S2 to vote for S3, where Raft would refuse" in explanation


def test_undo_removes_a_decision() -> None:
    session, edits = played(SECOND_CANDIDATE), []
    session.on_edit = edits.append
    session.dispatch(act_from_text("decide RequestVote S3 -> S2 with vote yes", 3))
    edits[0].undo()
    assert session.moment.state.hosts[2].server.voted_for == 1
    assert not session.moment.network.is_overruled


@pytest.mark.parametrize(
    "answer", ["vote no", "delete none", "delete 3", "commit 0", "step-down yes"]
)
def test_an_answer_is_written_as_it_was_read(answer: str) -> None:
    text = f"decide AppendEntries S1 -> S2 with {answer}"
    assert act_to_text(act_from_text(text, 3)) == text


@pytest.mark.parametrize(
    "answer", ["vote 2", "commit yes", "delete 0", "commit -1", "elect yes", "vote"]
)
def test_an_answer_that_no_decision_has_is_an_error(answer: str) -> None:
    with pytest.raises(ScriptError):
        act_from_text(f"decide AppendEntries S1 -> S2 with {answer}", 3)


@pytest.mark.parametrize(
    ("answer", "cause"),
    [("vote yes", "“vote”"), ("delete 2", "no entry 2"), ("commit 3", "no entry 3")],
)
def test_a_decision_that_does_not_fit_changes_nothing_and_says_why(answer: str, cause: str) -> None:
    before = played(ENTRY).moment.state
    moment = played(f"{ENTRY}decide AppendEntries S1 -> S2 with {answer}").moment
    assert cause in moment.last.event.note
    assert (moment.state.hosts, moment.state.flights) == (before.hosts, before.flights)


def decide_at_random(seed: int, *, is_right: bool, only_delivers: bool = False) -> Session:
    """Return a random run with faults, in which a user answers many decisions."""
    chance = Random(seed)
    options = Options(snapshot_every=chance.choice((0, 3)), check_quorum=seed % 3 == 0)
    history = new_history(Settings(servers=3 + seed % 3, seed=seed, options=options))
    session = Session(history, Checker(history, names_causes=False))
    world = World.at(history, watcher=session.checker)
    user = RandomUser(world)
    for _ in range(30):
        user.visit(1)
        found = [
            decision
            for flight in world.flights.values()
            for decision in open_decisions(world, flight).values()
        ]
        found = [decision for decision in found if not decision.is_trivial] or found
        for decision in found and [chance.choice(found)]:
            decision_text.known_facts(decision, len(world.hosts))
            decision_text.arrival_text(decision)
            decision_text.verdict_text(decision)
            act = answering(
                decision, decision.right if is_right else chance.choice(decision.answers)
            )
            perform(world, acts.Deliver(selector_of(decision.flight)) if only_delivers else act)
    session.use_world(world)
    session.go_to_end()
    return session


@pytest.mark.parametrize("seed", range(4))
def test_raft_s_answer_is_the_same_as_a_delivery(seed: int) -> None:
    decided, delivered = (
        decide_at_random(seed, is_right=True, only_delivers=only) for only in (False, True)
    )
    assert decided.moment.state.hosts == delivered.moment.state.hosts


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_a_saved_run_repeats_random_answers(seed: int) -> None:
    session = decide_at_random(seed, is_right=False)
    text = SessionWriter(session.history).write(outline_of(session))
    again = Session.of_scenario(parse_scenario(text))
    assert again.moment.state.hosts == session.moment.state.hosts

"""Tests that captions, *Why*, the chronicle and the sides agree about learners, pre-votes and changed quorums."""

import pytest

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.event_words.copy_tally import why_uncommitted
from raftviz.core.explain.events.outcomes import event_headline
from raftviz.core.explain.rule_checks.decision_steps import decision_at
from raftviz.core.sim.decisions.decision import READ
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.fault_reasons import PARTITION
from raftviz.raft import reasons as why
from raftviz.raft.cluster import Options
from raftviz.raft.extensions.reasons import ASK_PRE_VOTES, COUNT_PRE_VOTE
from raftviz.raft.messages import AppendEntriesResponse
from raftviz.ui.panels.selection.cluster_model import inspect_cluster
from raftviz.ui.stage.model.state import stage_state
from tests.core.explain.answer_texts import event_page
from tests.core.explain.chronicle_lines import lines
from tests.core.explain.moments import decision_line, first, moments
from tests.core.session.sample_runs import played
from tests.core.sim.whiteboards import board, sentence
from tests.core.sim.worlds import do, flights, led_by, run

TWO_THIRDS = "commits: 3 * copies >= 2 * servers and entryTerm == currentTerm"
PROMOTION = "learners S4; run 200ms; cut S1 -> S4; members S1 S2 S3 S4; run 100ms"


def led(cluster, actions="", variant=""):
    quoted = f'"{variant}"' if ":" in variant else variant
    rule = f"variant {quoted}\n" if variant else ""
    return played(
        f"raft 1\ncluster {cluster}\n{rule}timeout S1\nrun 200ms\n" + actions.replace("; ", "\n")
    )


def last(session, reason):
    return [moment for moment in moments(session.history) if moment.last.has(reason)][-1]


def why_page(moment):
    return event_page(CausalityIndex(moment.history, moment.branch), moment.count - 1)


def copied_to_learner_first():
    moves = "elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2 S3; members S1 S2 S3 S4"
    return board(f"{moves}; copy S1 -> S4; copy S1 -> S2 up to 2", "4 members=3")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cluster", "variant", "actions", "commits"),
    [
        (5, TWO_THIRDS, "learners S4 S5; run 300ms; partition S1 S2", True),
        (5, "commits: copies >= 2", "partition S1 S2", True),
        (4, "even_majority", "partition S1 S2", True),
        (5, "commit_needs_all", "learners S5; run 300ms; partition S1 S2 S3", False),
        (5, "commits: copies >= 4", "partition S1 S2 S3", False),
    ],
)
def test_the_side_of_the_leader_says_whether_it_commits(cluster, variant, actions, commits):
    moment = led(cluster, f"{actions}; request x=1 to S1; run 100ms", variant).moment
    leader = moment.state.hosts[1].server
    (side,) = (side for side in stage_state(moment).sides if 1 in side.servers)
    assert side.can_commit == (leader.commit_index == leader.log.last_index) == commits


def test_the_caption_of_a_partition_counts_among_the_current_voters():
    session = led(5, "learners S5; run 300ms; partition S1 S2", "commit_needs_all")
    assert "3 voters to elect a leader and 4" in str(
        event_headline(last(session, PARTITION)).sentence
    )


def test_the_majority_of_a_commit_has_no_learner():
    assert "a majority (S1 and S2)" in str(sentence(copied_to_learner_first()))


def test_the_reason_of_a_commit_names_no_learner():
    record = last(copied_to_learner_first(), why.LEADER_COMMITS).last
    assert record.find(why.LEADER_COMMITS).values["holders"] == {1, 2}


def test_the_copy_of_a_learner_is_no_cause_of_a_commit():
    page = why_page(last(copied_to_learner_first(), why.LEADER_COMMITS))
    assert {line.server for line in page.roll_call.lines if line.fate is Fate.COUNTED} <= {1, 2}


def test_a_learner_does_not_confirm_a_read():
    world = led_by(1, 4, members=3, options=Options(reads="index"))
    run(world, 100)
    do(world, "learners S4")
    run(world, 200)
    do(world, "partition S1 S4", "request get x to S1")
    while not (fresh := [f for f in flights(world, AppendEntriesResponse, 4) if f.message.round]):
        world.step()
    assert "S4 didn't count" in str(open_decisions(world, fresh[0])[READ].reason())


@pytest.mark.parametrize("reason", [ASK_PRE_VOTES, COUNT_PRE_VOTE], ids=lambda reason: reason.id)
def test_pre_votes_are_not_called_votes(reason):
    decision = decision_at(first(led("5 pre_vote=on").history, reason))
    (count,) = (step.text for step in decision.steps if step.rule == "quorum")
    assert " pre-vote" in count
    assert " vote" not in count + decision.line


@pytest.mark.parametrize(
    ("text_at", "words"),
    [(decision_line, "needs 3"), (lambda at: event_headline(at).sentence, "it takes 3")],
    ids=["check", "headline"],
)
def test_a_candidate_needs_the_votes_of_its_changed_rule(text_at, words):
    moment = first(led(6, variant="half_of_votes_wins").history, why.COUNT_VOTE)
    assert words in str(text_at(moment))


def test_why_counts_the_votes_that_a_changed_rule_needs():
    moment = first(led(6, variant="half_of_votes_wins").history, why.COUNT_VOTE)
    assert why_page(moment).roll_call.count.groups[0].needed == 3


def test_an_entry_waits_for_the_copies_of_an_unsafe_rule():
    session = led(5, "partition S1; request x=1 to S1; run 50ms", "commits: copies >= 2")
    assert str(why_uncommitted(session.moment, 2, 1)).endswith("and it needs 2 in total.")


def test_selection_misses_no_majority_that_the_rule_does_not_need():
    session = led(4, "crash S1; crash S2", "half_of_votes_wins")
    assert "majority" not in str(inspect_cluster(session.moment, ()).rows[0])


def test_the_chronicle_names_a_promotion():
    assert any(
        "started promoting S4" in str(line.text) for line in lines(led("4 members=3", PROMOTION))
    )


@pytest.mark.parametrize(
    "actions", [PROMOTION, f"{PROMOTION}; members S1 S2 S3; run 100ms", "learners S3; run 200ms"]
)
def test_the_chronicle_does_not_repeat_a_list_of_members(actions):
    texts = [str(line.text) for line in lines(led("4 members=3", actions))]
    assert sum("without a vote" in text for text in texts) == 1


@pytest.mark.parametrize(
    "actions", [PROMOTION, "cut S1 -> S3; request x=1 to S1; run 20ms; transfer S3; run 50ms"]
)
def test_the_check_of_a_commit_is_the_one_that_decides_it(actions):
    decision = decision_at(last(led("4 members=3", actions), why.LEADER_COMMITS))
    assert decision.check.rule == "replicated_index"

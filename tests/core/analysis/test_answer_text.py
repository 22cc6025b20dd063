"""The sentences of the solver name all steps and reasons, and agree with real moves."""

import random

import pytest

from raftviz.core.analysis import demonstration
from raftviz.core.analysis.answers import answers_about, answers_at
from raftviz.core.analysis.position_text import read_position
from raftviz.core.explain.event_words import answer_text
from raftviz.core.session.positions import play_moves, position_session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from tests.core.analysis.brute_force import after, leads, random_position, wandered
from tests.core.sim.whiteboards import WRITTEN, board, play

SEVERAL_ELECTIONS = ["- | 4 | 4 | 1,1 | 1,3", "2,4 | 2,4 down | 1,5 | 3 | -"]
STALE_LEADER = "1,2 (leader, term 2) | 1 (term 3) | 1,3 (leader, term 3)"
WRITING_LEADER = "1 (term 3) | 1 (term 3) | - (leader, term 2)"


def about(text):
    return result_of(answers_about(read_position(text)))


def text_of(text, entry):
    return str(
        answer_text.fate_text(next(fate for fate in about(text).fates if fate.entry == entry))
    )


def candidacy_of(text, server):
    answers = about(text)
    return str(answer_text.candidacy_text(answers.candidacies[server - 1]))


def session_of(case):
    """Return given logs, or random ones with stale leaders, crashes and a partition."""
    if isinstance(case, str):
        return position_session(read_position(case))
    rng = random.Random(case)
    if case % 2:
        session = wandered(case, 5, 20)
    else:
        positions = (random_position(rng.random(), rng.randint(3, 7), 4) for _ in range(99))
        possible = (found for found in positions if result_of(answers_about(found)).origin.reigns)
        session = position_session(next(possible))
    play_moves(session, [*map(acts.Crash, rng.sample((1, 2, 3), rng.randint(0, 2)))])
    if case % 3 == 0:
        play(session, rng.choice(("partition S1", "partition S2 S3", "cut S1 -> S2")))
    return session


def outcomes(moment, answers):
    """Yield the named steps and the moves of *Show me* for both outcomes of each open entry."""
    for fate in (fate for fate in answers.fates if fate.word == "open"):
        yield fate, True, fate.steps_to_lose, demonstration.moves_to_lose(moment, answers, fate)
        moves = demonstration.moves_to_commit(moment, answers, fate)
        yield fate, False, fate.steps_to_commit, moves


def play_named_steps(world, steps):
    """Play what the steps of one leader name, and nothing else."""
    leader = steps.leader
    moves = [acts.Heal()] * steps.needs_healing + [*map(acts.Restart, steps.restarted)]
    for move in moves + [acts.Crash(leader), acts.Restart(leader)] * steps.steps_down:
        play_move(world, move)
    if steps.needs_election:
        highest = max(host.server.current_term for host in world.hosts.values())
        while world.hosts[leader].server.current_term < highest:
            play_move(world, acts.Elect(leader))
        running = [server for server, host in world.hosts.items() if host.is_up]
        others = [server for server in running if not world.network.is_cut(leader, server)]
        play_move(world, acts.Elect(leader, tuple(other for other in others if other != leader)))
    assert leads(world, leader)
    if steps.appends:
        play_move(world, acts.Request("z=1", leader))
    for server, last in steps.copies.items():
        play_move(world, acts.Copy(leader, (server,), last))


def elected_and_writing(world, moves):
    """Return the servers that win an election in some moves, and those that append an entry."""
    elected = []
    for move in moves:
        play_move(world, move)
        if isinstance(move, acts.Elect) and leads(world, move.sender):
            elected.append(move.sender)
    return elected, [move.target for move in moves if isinstance(move, acts.Request)]


CASES = [*SEVERAL_ELECTIONS, STALE_LEADER, WRITING_LEADER, *range(30)]


@pytest.mark.long
@pytest.mark.parametrize("case", CASES)
def test_the_named_steps_alone_lose_or_commit_the_entry(case):
    session = session_of(case)
    answers = result_of(answers_at(session.moment))
    for fate, is_loss, all_steps, _ in outcomes(session.moment, answers):
        world = after(World.at(session.history), [])
        for steps in all_steps:
            play_named_steps(world, steps)
        servers = [host.server for host in world.hosts.values()]
        holders = [server for server in servers if server.log.term_at(fate.index) == fate.entry[-1]]
        assert not holders if is_loss else any(own.commit_index >= fate.index for own in holders)


@pytest.mark.long
@pytest.mark.parametrize("case", CASES)
def test_show_me_has_the_named_elections_and_new_entries(case):
    session = session_of(case)
    answers = result_of(answers_at(session.moment))
    for _, _, all_steps, moves in outcomes(session.moment, answers):
        assert elected_and_writing(after(World.at(session.history), []), moves) == (
            [steps.leader for steps in all_steps if steps.needs_election],
            [steps.leader for steps in all_steps if steps.appends],
        )


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_a_server_that_cannot_win_is_never_elected_in_the_first_step(case):
    answers = result_of(answers_at(session_of(case).moment))
    winners = {candidacy.server for candidacy in answers.candidacies if candidacy.can_win}
    for fate in answers.fates:
        for first in (*fate.steps_to_lose[:1], *fate.steps_to_commit[:1]):
            if first.needs_election and not (first.restarted or first.needs_healing):
                assert first.leader in winners


@pytest.mark.slow
@pytest.mark.parametrize("case", CASES)
def test_the_next_timeout_wins_exactly_if_its_term_is_said_to_be_free(case):
    session = session_of(case)
    world = World.at(session.history)
    for candidacy in result_of(answers_at(session.moment)).candidacies:
        if candidacy.can_win and not candidacy.is_leader:
            server = candidacy.server
            next_term = world.hosts[server].server.current_term + 1
            # A refusal with a higher term would depose the candidate.
            asked = tuple(
                voter
                for voter in candidacy.voters
                if voter != server and world.hosts[voter].server.current_term <= next_term
            )
            has_won = leads(after(world, [acts.Elect(server, asked)]), server)
            assert has_won == (candidacy.later_term is None)


def test_the_leaders_in_between_are_named():
    assert (
        "S5 wins a new election and copies its log up to entry 1 to S3. Then S4 wins a new election, appends "
        "an entry from its own term and copies its log to S1 and S2."
    ) in text_of(SEVERAL_ELECTIONS[0], (1, 1))


def test_a_stale_leader_needs_a_new_election():
    assert "S1 steps down, wins a new election, appends" in text_of(STALE_LEADER, (1, 2))


def test_a_restart_is_named():
    assert "S1 restarts. Then S1 wins" in text_of("1,2 down | 1 | 1", (1, 2))


def test_a_partition_must_heal():
    fate = result_of(answers_at(board(f"{WRITTEN}; partition S1").moment)).fates[0]
    assert "For example, the network heals." in str(answer_text.fate_text(fate))


def test_no_server_has_applied_an_entry_that_can_be_lost():
    assert "no server can have applied it" in text_of("1,2 | 1 | 1", (1, 2))


def test_a_majority_is_not_the_whole_reason_for_a_safe_entry():
    assert "Such a candidate's log would have a lower last term" in text_of(
        "1,3 | 1,3 | 1,2", (1, 3)
    )


def test_a_group_is_committed_by_a_server_with_its_last_entry():
    answers = about("1,2 | 1,2,2 | 1 | 1 | 1,3")
    group = next(group for group in answer_text.fate_groups(answers, None) if group[1:])
    _, commit = str(answer_text.fate_text(*group)).split("They can also be committed.")
    assert commit.startswith(" For example, S2 wins")


def test_fates_of_impossible_logs_have_a_caveat():
    answers = about("1 | 2")
    titles = [answer_text.group_title([fate]) for fate in answers.fates]
    assert [title.endswith("if this position were possible") for title in titles] == [True, True]
    assert "This position can't happen" in str(answer_text.safety_forecast(answers))


def test_impossible_logs_promise_nothing_about_applying():
    assert "appl" not in text_of("1 | 2", (1,)) + text_of("1 | 2", (2,))


def test_a_refusal_names_the_last_terms_before_the_lengths():
    assert candidacy_of("1,1 | 1,1,1 | 2", 1).endswith(
        "Its last term is 1. S3, whose last term is higher, would vote no. S2, whose last term is the same "
        "but whose log is longer, would vote no."
    )


def test_a_taken_term_needs_another_timeout():
    text = candidacy_of("1 (term 1) | 1 (term 2) | 1,2 (leader)", 1)
    assert text.endswith("It would have to time out again to reach term 3 or later.")


def test_a_safe_group_is_explained_with_its_last_entry():
    (group,) = answer_text.fate_groups(about("1,1 | 1,1 | -"), None)
    assert "S1 or S2, and each of them has entry 2 from term 1" in str(
        answer_text.fate_text(*group)
    )


def test_crashed_servers_with_the_same_chances_can_share_a_sentence():
    (sentence,) = about("1 | 1 | 1 | 1 down | 1 down").restarts.sentences(are_joined=True)
    assert all(name in str(sentence) for name in ("S4", "S5"))

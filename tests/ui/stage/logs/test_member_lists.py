"""Tiles, pointers, tints and majorities of a change of the members agree with the simulator."""

import re
from functools import cache
from random import Random

import attrs
import pytest

from raftviz.core.explain.findings.receipts import receipts_at, ticket_flaw
from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.explain.majorities.elections import shown_majorities
from raftviz.core.explain.majorities.members import member_majorities
from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.secrecy.rules import Phase, Secrecy, Viewpoint
from raftviz.raft.quorum import is_quorum
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.list_pointer import list_pointer
from raftviz.ui.stage.model.ring import voter_tints
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import board
from tests.ui.stage.logs.tables import table_at
from tests.ui.stage.random_runs import every_moment, random_sale

ROOM = LogsRoom(1400, 900)
LED = "elect S3 with S1 S2; request x=1 to S3; copy S3 -> S1 S2"
ADDING = "members S1 S2 S3 S4 S5; copy S3 -> S1 S2 S4 S5 up to 2"
JOINT = f"{LED}; {ADDING}; copy S3 -> S4 S5"
DIRECT = f"{LED}; variant-on direct_switch; {ADDING}"


@cache
def after(moves):
    return board(moves, "5 members=3").moment


@cache
def sampled_moments():
    runs = (random_sale(Random(seed)) for seed in range(6))
    return [moment for run in runs for moment in [*every_moment(run)][::7]]


def servers_in(text):
    ranges = re.findall(r"S(\d)(?:–S(\d))?", text)
    return tuple(at for low, high in ranges for at in range(int(low), int(high or low) + 1))


def read_label(label):
    """Return the old voters, the voters and the learners that a tile names."""
    voting, _, learners = label.partition("(")
    old, _, new = voting.rpartition("&")
    return servers_in(old), servers_in(new), servers_in(learners)


def faults(table, moment):
    grid = grid_for(table, ROOM)
    for row in table.rows:
        log = shown_log(moment.state.hosts[row.server])
        for change in row.body.changes:
            members = log.configuration_at(change.entry_index)
            learners = tuple(at for at in members.members if not members.has_vote(at))
            if read_label(change.labels[0]) != (members.outgoing, members.voters, learners):
                yield "tile", row.server
        if pointer := list_pointer(row.facts, grid):
            index, members = (log.configurations or ((0, moment.history.cluster.configuration),))[
                -1
            ]
            tip = pointer.look.tip
            if tip is None and read_label(pointer.look.text)[:2] != (
                members.outgoing,
                members.voters,
            ):
                yield "list", row.server
            if tip is not None and grid.index_at(pointer.box.x + tip) != index:
                yield "tip", row.server


def test_tiles_and_pointers_agree_with_the_logs():
    assert not [fault for at in sampled_moments() for fault in faults(table_at(at), at)]


def test_the_check_notices_the_table_of_another_run():
    assert {kind for kind, _ in faults(table_at(after(JOINT)), after(DIRECT))} == {"tile", "tip"}


def test_the_runs_contain_joint_lists_learners_and_pointers_without_a_tile():
    tables = [*map(table_at, sampled_moments())]
    labels = " ".join({change.labels[0] for table in tables for change in table.changes})
    pointers = [list_pointer(row.facts, grid_for(it, ROOM)) for it in tables for row in it.rows]
    assert "joint" in labels
    assert "(" in labels
    assert {pointer.look.tip is None for pointer in pointers if pointer} == {True, False}


def test_each_drawn_majority_is_one_of_a_list_that_a_server_uses():
    drawn = [(at, found) for at in sampled_moments() if (found := member_majorities(at))]
    assert drawn
    for moment, argument in drawn:
        first = moment.history.cluster.configuration
        used = {shown_log(host).configuration or first for host in moment.state.hosts.values()}
        halves = {
            type(first)(half) for it in used if it.outgoing for half in (it.outgoing, it.voters)
        }
        for group in argument.groups:
            assert any(is_quorum(group.servers, members) for members in used | halves)


@pytest.mark.parametrize(("moves", "shared"), [(JOINT, 1), (DIRECT, 0)])
def test_the_majorities_overlap_only_if_they_must(moves, shared):
    new, old = member_majorities(after(moves)).groups
    assert len(new.servers & old.servers) == shared


def test_a_joint_majority_is_named_as_a_need():
    assert member_majorities(after(JOINT)).groups[0].name == "possible majority"


def test_an_old_list_is_drawn_while_its_users_can_decide_alone():
    moves = f"{DIRECT}; copy S3 -> S4 S5; members S2 S3 S4 S5"
    assert member_majorities(after(moves)).groups[1].servers == {1, 2}


def test_a_ticket_that_the_latest_leader_has_committed_is_only_disputed():
    moves = (
        f"elect S3 with S1 S2; request 'book Ann' to S3; copy S3 -> S1 S2; variant-on direct_switch; "
        f"{ADDING}; copy S3 -> S4 S5; elect S1 with S2; request 'book Bob' to S1; copy S1 -> S2"
    )
    moment = board(moves.replace("'", '"'), "5 members=3 machine=seats").moment
    bob = next(it for it in receipts_at(moment) if it.passenger == "Bob")
    assert ticket_flaw(moment, bob) == "disputed"


def test_the_ring_tints_both_lists():
    names = [group.name for group in voter_tints(stage_state(after(JOINT))).groups]
    assert names == ["new: S1–S5", "old: S1–S3"]


def test_a_partition_replaces_the_tints():
    assert voter_tints(stage_state(after(f"{JOINT}; partition S1 S2"))) is None


def test_a_server_without_the_joint_entry_sees_no_tints():
    moment = attrs.evolve(after(JOINT), secrecy=Secrecy().seen_from(Viewpoint(1, 0)))
    assert voter_tints(stage_state(moment)) is None


def test_a_tally_says_which_row_lacks_its_majority():
    assert [tally.verdict for tally in stage_state(after(JOINT)).tallies] == ["no old majority"]


def with_majorities(moves, *, is_asked):
    secrecy = attrs.evolve(Secrecy(), details=Secrecy().details | {"majorities"})
    return attrs.evolve(
        after(moves), secrecy=attrs.evolve(secrecy, phase=Phase.PENDING) if is_asked else secrecy
    )


@pytest.mark.parametrize("is_asked", [False, True])
def test_an_open_question_hides_the_majorities_and_the_verdict(is_asked):
    moment = with_majorities(JOINT, is_asked=is_asked)
    shown = shown_majorities(moment), any(tally.verdict for tally in stage_state(moment).tallies)
    assert [*map(bool, shown)] == [not is_asked] * 2


@pytest.mark.parametrize("is_asked", [False, True])
def test_an_open_question_hides_that_a_change_allows_two_majorities(is_asked):
    secrecy = Secrecy(phase=Phase.PENDING if is_asked else Phase.FREE)
    session = board(DIRECT, "5 members=3")
    harm = harm_at(attrs.evolve(session.moment, secrecy=secrecy), session.violations)
    assert bool(harm.notes) != is_asked


def test_a_story_names_both_commits_of_a_move():
    session = board(f"{JOINT}; request x=2 to S3; copy S3 -> S1 S2 S4 S5", "5 members=3")
    start = attrs.evolve(session.moment, count=after(JOINT).count)
    assert not re.search(r"commits[,.]", str(move_text(start, session.moment, is_decisive=False)))

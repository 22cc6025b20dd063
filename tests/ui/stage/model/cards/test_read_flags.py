"""The flag of a read: what it says, and when it says less."""

from collections import Counter
from random import Random

import attrs
import pytest
from msgspec.structs import replace

from raftviz.core.sim.secrecy.rules import Secrecy, Viewpoint
from raftviz.raft.server import Follower, Leader
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.logs.layout import grid_for
from raftviz.ui.stage.logs.pieces import AppliedLook, FlagLook, PointerLook
from raftviz.ui.stage.logs.scene import logs_pieces
from raftviz.ui.stage.logs.words import row_words
from raftviz.ui.stage.model.cards.read_flags import ReadFlag, read_flag
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.state import stage_state
from tests.core.sim.whiteboards import COMMITTED, board
from tests.ui.stage.model.cards.scripts import JOINT, after
from tests.ui.stage.random_runs import every_moment, random_run, random_sale
from tests.ui.worlds import now

READ = "request get x to S1 from C2"
WAITS = f"{COMMITTED}; {READ}"
ELECTED = "elect S1 with S2 S3; request x=1 to S1; copy S1 -> S2 S3; elect S2 with S3 S4"
NEW_LEADER = f"{ELECTED}; request get x to S2 from C2; copy S2 -> S3 S1 up to 2"


def table_after(moves, **changes):
    world = after(f"cluster 5 reads=index; whiteboard on; {moves}")
    return logs_table(stage_state(attrs.evolve(now(world), **changes)))


def conditions(moves, server=1):
    flag = table_after(moves).rows[server - 1].read
    return [(it.state, it.wordings[0]) for it in flag.conditions]


def test_a_read_first_waits_for_a_majority():
    assert conditions(WAITS)[0] == ("waiting", "leadership not confirmed yet · needs 2 more")


def test_a_read_has_both_counts_in_joint_consensus():
    moment = now(after(f"{JOINT}; {READ}; deliver ClientRequest C2 -> S1"))
    flag = read_flag(stage_state(moment), moment.state.hosts[1])
    assert flag.conditions[0].wordings[0].endswith("needs 1 more old and 2 more new voters")


def test_a_new_leader_waits_for_its_no_op():
    assert conditions(NEW_LEADER, 2) == [
        ("met", "leadership confirmed by S1 S2 S3"),
        ("waiting", "commit no-op #3, then apply it"),
    ]


def test_the_flag_stays_after_the_move_that_answers_the_read():
    assert [state for state, _ in conditions(f"{WAITS}; copy S1 -> S2 S3")] == ["met", "met"]


def test_the_flag_of_an_answered_read_ends_with_the_next_move():
    assert table_after(f"{WAITS}; copy S1 -> S2 S3; crash S5").rows[0].read is None


@pytest.mark.parametrize(
    ("moves", "server", "states"),
    [
        (f"variant-on read_unconfirmed; {WAITS}", 1, ["skipped", "met"]),
        (f"variant-on read_before_own_commit; {NEW_LEADER}", 2, ["met", "skipped"]),
        (f"option reads local; {WAITS}", 1, ["skipped", "skipped"]),
    ],
)
def test_a_wrong_rule_skips_its_condition(moves, server, states):
    assert [it for it, _ in conditions(moves, server)] == states


@pytest.mark.parametrize(
    "secrecy",
    [Secrecy().only_facts, Secrecy().seen_from(Viewpoint(1, 0))],
    ids=["asked", "own view"],
)
def test_an_open_question_leaves_only_the_name_of_the_client(secrecy):
    flags = [row.read for row in table_after(WAITS, secrecy=secrecy).rows if row.read]
    assert flags == [ReadFlag("C2")]


def test_a_server_does_not_see_the_read_of_another():
    table = table_after(NEW_LEADER, secrecy=Secrecy().seen_from(Viewpoint(3, 0)))
    assert not any(row.read for row in table.rows)


def test_an_open_question_does_not_tell_how_a_read_was_answered():
    moves = f"variant-on read_unconfirmed; {WAITS}"
    assert table_after(moves, secrecy=Secrecy().before_answer).rows[0].read is None


def test_a_screen_reader_hears_the_read_index():
    table = table_after(WAITS)
    assert "C2's read is waiting (read index 2)" in row_words(table, table.rows[0])


def test_the_pole_follows_the_read_index_and_the_bar_ends_at_the_applied_entry():
    table = table_after(f"{WAITS}; request x=2 to S1 from C1")
    grid = grid_for(table, LogsRoom(900, 600))
    boxes = {type(it.look): it.box for it in logs_pieces(table, grid) if grid.row_at(it.box.y) == 0}
    end = grid.shape.end_of(2)
    assert boxes[PointerLook].at(0.5, 0)[0] == boxes[FlagLook].x == end
    assert boxes[AppliedLook].at(1, 0)[0] == end - 2


def is_true(flag, host, moment):
    """Compare a flag with the server's own fields."""
    server, role = host.server, host.server.role
    reads = role.tasks.reads if isinstance(role, Leader) else getattr(role, "reads", ())
    if not (reads and host.is_up):
        return flag is None or (
            flag.is_answered and {it.state for it in flag.conditions} == {"met"}
        )
    read = reads[0]
    if isinstance(role, Follower):
        met = [read.index is not None]
    else:
        heard = {host.id, *[it for it, last in role.tasks.confirmed.items() if last >= read.round]}
        members = moment.history.cluster.configuration_of(server)
        groups = [{*group} for group in (members.outgoing, members.voters) if group]
        met = [all(2 * len(group & heard) > len(group) for group in groups)]
    met += [] if read.index is None else [server.last_applied >= read.index]
    facts = moment.naming.name(read.command.client), read.index, server.last_applied, False
    states = ["met" if it else "waiting" for it in met]
    shown = flag.client, flag.index, flag.applied, flag.is_answered
    return shown == facts and [it.state for it in flag.conditions] == states


@pytest.mark.slow
def test_the_flags_are_true_after_every_event_of_runs_with_faults():
    seen = Counter()
    worlds = [random_sale(Random(seed)) for seed in range(6)]
    worlds += [random_run(3, Random(seed), 14) for seed in range(24)]
    for world in worlds:
        if world.history.settings.options.reads == "log":
            continue
        for moment in every_moment(world):
            for row in logs_table(stage_state(moment)).rows:
                host = moment.state.hosts[row.server]
                assert is_true(row.read, host, moment), (moment.count, row.read)
                if row.read:
                    seen[type(host.server.role), row.read.is_answered] += 1
    assert {(Leader, False), (Leader, True), (Follower, False)} <= seen.keys()


@pytest.mark.parametrize(
    "change", [{"index": 2}, {"applied": 0}, {"conditions": ()}, {"client": "C1"}]
)
def test_the_check_notices_a_wrong_flag(change):
    moment = board(WAITS, "5 reads=index").moment
    host = moment.state.hosts[1]
    flag = read_flag(stage_state(moment), host)
    assert is_true(flag, host, moment)
    assert not is_true(replace(flag, **change), host, moment)


def test_a_pole_does_not_cross_the_words_of_its_banner():
    writes = "; ".join(f"request x={n} to S1; copy S1 -> S2 S3" for n in range(8))
    table = table_after(f"{COMMITTED}; {writes}; {READ}")
    boxes = {
        type(it.look): it.box for it in logs_pieces(table, grid_for(table, LogsRoom(600, 600)))
    }
    assert boxes[FlagLook].x < boxes[PointerLook].x
    assert not boxes[PointerLook].touches(boxes[FlagLook].grown(0, -1))

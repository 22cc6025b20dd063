"""*Selection* spells out what the picture shortens or omits."""

from raftviz.core.session.selection import PickedEntry, PickedServer
from raftviz.raft.cluster import Options
from raftviz.ui.panels.selection.model import inspect
from tests.core.sim.worlds import a_world, do, led_by, wait
from tests.ui.worlds import now


def rows(world, picked=None):
    return {row.title: str(row.text) for row in inspect(now(world), picked).rows}


def candidate_rows():
    world = a_world(3)
    do(world, "crash S3", "timeout S1")
    wait(world, "messages > 0")
    return rows(world, PickedServer(1))


def changing_world():
    world = led_by(1, 3)
    do(world, "members S2")
    wait(world, "joint_consensus")
    return world


def test_a_vote_can_come_while_its_request_is_in_flight():
    assert candidate_rows()["S2's vote for S1"].startswith("requested")


def test_the_vote_of_a_crashed_server_cannot_arrive():
    assert candidate_rows()["S3's vote for S1"].startswith("can't arrive")


def test_a_server_says_what_it_waits_for():
    assert "needs" in candidate_rows()["now"]


def test_a_joint_configuration_is_spelled_out():
    shown = rows(changing_world(), PickedEntry(1, 2, 1))
    assert (shown["old voters"], shown["new voters"]) == ("S1, S2 and S3", "S2")


def test_a_server_lists_the_voters_of_its_own_log():
    assert rows(changing_world(), PickedServer(3))["voters"] == "S1, S2 and S3"


def test_a_plain_cluster_names_neither_loss_nor_extensions():
    assert not {"message loss", "extensions"} & {*rows(a_world())}


def test_the_cluster_names_its_extensions():
    world = a_world(options=Options(pre_vote=True, reads="lease"))
    assert rows(world)["extensions"] == "PreVote, lease reads"


def test_the_cluster_names_its_loss():
    world = a_world()
    do(world, "loss 20%")
    assert rows(world)["message loss"].startswith("20")

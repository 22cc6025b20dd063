"""The answers of *Sites* in words."""

from raftviz.core.sim.actions.apply import perform
from raftviz.ui.panels.sites.model import CUT_OFF, NO_LEADER, NO_MAJORITY, sites_report
from tests.ui.stage.placements import placed
from tests.ui.worlds import now


def test_three_and_two_survive_only_the_loss_of_the_smaller_site():
    losses = sites_report(now(placed((3, 2)))).losses
    assert [(row.survives, row.reason[:6]) for row in losses] == [
        (False, "2 of 5"),
        (True, "3 of 5"),
    ]


def test_a_row_has_the_leaders_site_and_a_column_the_clients_site():
    rows = sites_report(now(placed((3, 2)))).leaders
    assert [(row.site, row.times) for row in rows] == [
        ("Oslo", ("4", "32")),
        ("Paris", ("60", "32")),
    ]


def test_isolated_clients_have_no_time():
    assert sites_report(now(placed((2, 2, 1), "isolate Rome"))).leaders[0].times[-1] == CUT_OFF


def test_an_isolated_leader_does_not_count():
    assert sites_report(now(placed((2, 2, 1), "isolate Oslo"))).warning == NO_LEADER


def test_a_cluster_without_a_majority_says_so():
    assert sites_report(now(placed((3, 2), "crash Oslo"))).warning == NO_MAJORITY


def test_reconnecting_a_site_leaves_the_others_isolated():
    world = placed((2, 2, 1), "isolate Oslo; isolate Rome")
    offer = sites_report(now(world)).losses[0].offers[1]
    for action in (*offer.after, offer.action):
        perform(world, action)
    assert world.network.isolated == {"Rome"}

"""A changed rule brings the setting that it needs, and says so."""

import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Options
from raftviz.ui.panels.rules.choice import OPTION_BROUGHT, actions_for, options_text
from tests.ui.panels.rules.page import choose, click, page, pick


def run_with(**options):
    return Session.of_settings(Settings(options=Options(**options)))


@pytest.fixture
def person(shared_window):
    return shared_window.open(run_with())


def options_set(changes, session, server=None):
    actions = actions_for(changes, session.moment, server)
    return [action for action in actions if isinstance(action, acts.SetOption)]


@pytest.mark.parametrize("server", [None, 2])
@pytest.mark.parametrize(
    ("changes", "option", "value"),
    [
        (("read_unconfirmed",), "reads", "index"),
        (("read_before_own_commit",), "reads", "index"),
        (("read_before_apply",), "reads", "index"),
        (("read_unconfirmed", "lease_never_ends"), "reads", "lease"),
        (("one_follower_is_enough",), "check_quorum", True),
        (("vote_despite_leader",), "check_quorum", True),
        (("session_per_client",), "sessions", 1),
    ],
)
def test_all_servers_get_the_needed_option(changes, option, value, server):
    assert options_set(changes, run_with(), server) == [acts.SetOption(option, value)]


def test_an_option_that_meets_the_need_stays():
    assert not options_set(("read_unconfirmed", "vote_despite_leader"), run_with(reads="lease"))


def test_the_whiteboard_gets_only_options_without_a_clock():
    session, changes = run_with(), ("read_unconfirmed", "lease_never_ends")
    session.dispatch(acts.Whiteboard(is_on=True))
    assert options_set(changes, session) == [acts.SetOption("reads", "index")]
    assert "whiteboard" in options_text(changes, session.moment, None)


def test_an_option_that_cannot_change_in_a_run_is_named():
    assert "pipelining" in options_text(("count_next_index",), run_with().moment, None)


@pytest.mark.long
def test_the_open_run_gets_the_option_and_says_so(person):
    choose(person, "read_unconfirmed")
    click(page(person).buttons.apply)
    pick(person, "On all servers")
    assert person.state.network.options == {"reads": "index"}
    assert person.status == OPTION_BROUGHT.format(title="reads without the log")


@pytest.mark.slow
def test_a_new_cluster_names_its_needed_option(person):
    choose(person, "count_next_index")
    click(page(person).buttons.cluster)
    assert person.status == OPTION_BROUGHT.format(title="pipelining")

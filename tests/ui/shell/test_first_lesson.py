"""The first lesson shows what its text names, and nothing that it has not introduced."""

import pytest

from raftviz.core.explain.harms.conflicts import harm_at
from raftviz.core.offers.clients import write_offer
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.sim.actions import types as acts
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.stage.logs.key import key_symbols
from raftviz.ui.stage.model.clients import client_state
from tests.teaching.lessons.lesson_steps import step_of
from tests.ui.shell.lesson_layout import view_of
from tests.ui.stage.logs.tables import pieces, table_at
from tests.ui.teaching.lessons.lesson_panel import play
from tests.ui.user import Person

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("shipped")]


def test_before_raft_only_servers_that_accept_a_booking_offer_it() -> None:
    moment = step_of("why-agree", "servers-that-decide-alone").session.moment
    sellers = [server for server in moment.state.hosts if write_offer(moment, server).has_button]
    assert sellers == [1, 3]


@pytest.mark.long
def test_before_raft_the_status_bar_names_no_guarantee(person: Person) -> None:
    view_of(person, "why-agree", 4)
    person.session.dispatch(acts.Request("book Dan", target=3))
    person.window.context.actions["play"].trigger()
    play(person)
    assert person.session.violations
    assert "guarantee" not in person.status


def test_a_passenger_keeps_the_ticket_during_a_question() -> None:
    moment = step_of("why-agree", "three-servers-one-table").session.moment
    assert moment.secrecy.hides_explanations
    harm = harm_at(moment, ())
    shown = [client_state(moment, client, harm) for client in moment.state.clients.values()]
    assert "Ann got seat 1" in [client.words for client in shown]


def test_the_single_server_sells_seats_again_after_a_restart() -> None:
    run = step_of("why-agree", "one-server")
    run.session.dispatch(acts.Crash(1))
    run.session.dispatch(acts.Restart(1))
    run.solve(run.current.step)
    assert run.current.is_done


def test_before_leaders_all_entries_have_one_color() -> None:
    tiles = pieces(step_of("why-agree", "servers-that-decide-alone").session.moment, TileLook)
    assert {tile.look.term for tile in tiles} == {1}


def test_the_key_does_not_name_hidden_heartbeats() -> None:
    table = table_at(step_of("why-agree", "does-anybody-notice").session.moment)
    assert not any(key_symbols(table, of_cards=False))


@pytest.mark.long
@pytest.mark.parametrize(("step", "is_shown"), [(0, False), (2, True)])
def test_the_timeline_shows_no_hidden_servers(person: Person, step: int, is_shown: bool) -> None:
    view_of(person, "why-agree", step)
    person.window.context.show_panel(PanelId.TIMELINE)
    assert person.window.timeline.isVisible() == is_shown

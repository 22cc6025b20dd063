"""A read is told as a read, and not as something that its client has got."""

import pytest

from raftviz.core.explain.captions.caption import resting_caption
from raftviz.core.explain.harms.harm import NO_HARM
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.types import Request
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.stage.model.clients import client_state


def served(settings: Settings, *commands: str) -> Session:
    session = Session.of_settings(settings)
    session.advance_to(ms(400))
    for command in commands:
        session.dispatch(Request(command))
        session.advance_to(session.time_us + ms(200))
    return session


@pytest.mark.parametrize(
    ("settings", "commands", "status"),
    [
        (FIRST_CLUSTER, ("book Ann", "get"), "read: 1 seat sold"),
        (Settings(seed=4), ("x=1", "get x"), "read x: 1"),
    ],
)
def test_a_client_says_what_it_has_read(settings, commands, status):
    moment = served(settings, *commands).moment
    *_, reader = moment.state.clients.values()
    assert client_state(moment, reader, NO_HARM).status == status


def test_the_caption_says_what_a_read_has_counted():
    caption = resting_caption(served(FIRST_CLUSTER, "book Ann", "get"))
    assert "read returned “1 seat sold”" in caption.headline.sentence

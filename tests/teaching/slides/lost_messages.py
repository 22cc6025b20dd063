"""Lose a message that has already arrived, and let Raft go on."""

from raftviz.core.session.detour import Detour, detour_from
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.actions.types import Drop
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.core.sim.history import State
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.teaching.slides.what_if.sent_messages import PastMessage


def dropped(sent: PastMessage) -> Detour:
    detour = detour_from(sent.on_its_way(), Secrecy(details=USUAL_DETAILS | {"indexes"}))
    detour.dispatch(Drop(selector_of(sent.flight)))
    return detour


def final_state(detour: Detour) -> State:
    for _ in range(40):
        if detour.standstill:
            return detour.moment.state
        detour.go_forward()
    raise AssertionError("the detour does not end")

"""Find out from a lesson's statements which clients book for which passengers."""

from itertools import chain
from pathlib import Path

from raftviz.core.sim.actions.types import Request, SetRequests
from raftviz.core.sim.clients.client_names import ClientPlan, sole_passengers
from raftviz.raft.state_machine import passenger_of
from raftviz.resources import lesson_path
from raftviz.teaching.lessons.model.blocks import StatementBlock
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.editions import UNSTORED, is_shipped_copy
from raftviz.teaching.lessons.running.trials import action_of


def client_plan(lesson: Lesson) -> ClientPlan:
    """Return the plan of a lesson.

    Unless a teacher's lesson gives each passenger a client, it reuses clients, because it can address a
    student's booking as C1.
    """
    if lesson.settings.options.machine != "seats":
        return ClientPlan()
    blocks = (block.statements for step in lesson.steps for block in step.all(StatementBlock))
    bookings: list[tuple[int | None, str]] = []
    for act in map(action_of, chain(lesson.start, *blocks)):
        if isinstance(act, Request) and (passenger := passenger_of(act.command)):
            bookings.append((act.client, passenger))
        elif isinstance(act, SetRequests) and act.every_us:
            bookings.append((act.client, ""))
    fixed = [(-client, passenger) for client, passenger in bookings if client]
    free = {passenger for client, passenger in bookings if not client}
    # Which client is idle depends on the student, so each of the first clients can get these bookings.
    possible = [(-1 - at, passenger) for at in range(len(free)) for passenger in free]
    is_own = lesson.name == UNSTORED or Path(lesson.folder).is_relative_to(lesson_path())
    is_shipped = is_own or (not free and is_shipped_copy(lesson.data))
    passengers = sole_passengers(fixed + possible)
    names_clients = bool(fixed) and not free and all(passengers.values())
    return ClientPlan(passengers, reuses_clients=not (is_shipped or names_clients))

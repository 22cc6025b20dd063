"""Find out from a lesson's statements which clients book for which passengers."""

from functools import cache
from itertools import chain
from pathlib import Path

from raftviz.compat.archived_lessons import texts_with_own_clients
from raftviz.core.sim.actions.types import Request, SetRequests
from raftviz.core.sim.clients.client_names import ClientPlan, sole_passengers
from raftviz.files.scenario_files import LESSON_SUFFIX
from raftviz.raft.state_machine import passenger_of
from raftviz.resources import lesson_path
from raftviz.teaching.lessons.model.blocks import StatementBlock
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.parsing.editions import UNSTORED, edition_of
from raftviz.teaching.lessons.running.trials import action_of


def client_plan(lesson: Lesson) -> ClientPlan:
    """Return the plan of a lesson. A teacher's lesson reuses clients, because it can address a booking as C1."""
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
    is_own = lesson.name == UNSTORED or lesson.folder == str(lesson_path())
    is_shipped = is_own or (not free and _is_or_was_shipped(edition_of(lesson.data)))
    return ClientPlan(sole_passengers(fixed + possible), reuses_clients=not is_shipped)


def _is_or_was_shipped(edition: str) -> bool:
    """Return whether a lesson is a copy. It must keep its clients if the installed lesson changes."""
    return edition in _editions_in(lesson_path()) or edition in _former_editions()


@cache
def _editions_in(folder: Path) -> frozenset[str]:
    """Return the editions of the lessons in a folder, by which their copies in homework are recognized."""
    files = folder.glob(f"*{LESSON_SUFFIX}")
    return frozenset(edition_of(path.read_bytes()) for path in files)


@cache
def _former_editions() -> frozenset[str]:
    return frozenset(edition_of(text.encode()) for text in texts_with_own_clients())

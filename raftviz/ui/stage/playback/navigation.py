"""Goes to the next or previous event of a kind, or to the time when a condition becomes true."""

from collections.abc import Callable, Generator
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject

from raftviz.core.session import event_search as find
from raftviz.core.session.event_search import MAX_NEW_EVENTS, PositionSearch
from raftviz.core.sim.units import in_ms
from raftviz.system.plurals import counted
from raftviz.ui.base.session.app_context import AppContext

if TYPE_CHECKING:
    from raftviz.core.scenario.condition_parser import Condition

STOPPED = "You stopped the search, so you're still at the same point in the run."


class Navigation(QObject):
    """Goes to an event, to a time, or to the time when a condition becomes true."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self.last_condition = ""
        self._context = context
        self._controller = context.controller

    # Start a search

    def to_kind(self, kind: find.EventFilter, *, back: bool = False) -> None:
        """Go to the next or previous event of a kind, such as the next commit."""
        session = self._controller.session
        wanted = kind.wanted(session, self._controller.selected)
        self._begin(
            find.EventSearch(session, wanted, back=back),
            lambda search: _nothing_found(search, kind.title),
        )

    def to_important(self, *, back: bool = False) -> None:
        """Go to the next or previous important event, such as a commit or a crash."""
        self._begin(
            find.ImportantEventSearch(self._controller.session, back=back),
            lambda search: _nothing_found(search, "important event"),
        )

    def to_condition(self, condition: "Condition", *, back: bool) -> None:
        """Go to the next or previous time when a condition becomes true."""
        self.last_condition = condition.text
        search = find.ConditionSearch(self._controller.session, condition, back=back)
        self._begin(search, lambda search: _never_true(search, condition.text))

    def to_place(self, place: find.EventPosition | find.TimePosition) -> None:
        """Go to a time or to an event. If the time has not been simulated yet, simulate further."""
        session = self._controller.session
        if isinstance(place, find.EventPosition):
            there = place.number < len(session.branch)
            self._controller.seek_event(place.number)
            if not there:
                self._controller.show_status(
                    f"This branch only has {counted(len(session.branch), 'event')} so far."
                )
            return
        self._begin(find.TimeSearch(session, place.time_us), _too_far)

    def ask_place(self) -> None:
        """Ask the user for a time or an event number, and go to this time or event."""
        from raftviz.ui.stage.playback.goto_dialogs import GoTo  # noqa: PLC0415 - rarely needed

        times = self._controller.session.history.times
        self._context.open_dialog(GoTo(self.to_place, times, self._context.window))

    def ask_condition(self) -> None:
        """Ask the user for a condition, and go to the time at which the condition becomes true."""
        from raftviz.ui.stage.playback.goto_dialogs import RunUntilDialog  # noqa: PLC0415 - rarely needed

        servers = self._controller.session.history.most_servers
        self._context.open_dialog(
            RunUntilDialog(self.to_condition, servers, self.last_condition, self._context.window)
        )

    # Run the search

    def _begin(self, search: PositionSearch, failure_text: Callable[[PositionSearch], str]) -> None:
        controller = self._controller

        def show_result(failure: str) -> None:
            if search.found is None:
                controller.travel(lambda: search.session.restore_cursor(search.cursor))
                controller.show_status(failure)
            elif not search.simulates:  # otherwise, the last step has updated the panels
                controller.travel(lambda: None)

        controller.pause()
        controller.show_status("")
        self._context.run_task(
            "Searching…",
            self._steps(search),
            done=lambda: show_result(failure_text(search)),
            cancelled=lambda: show_result(STOPPED),
            progress=lambda: search.new / MAX_NEW_EVENTS,
        )

    def _steps(self, search: PositionSearch) -> Generator[None, None, None]:
        """Run a search in steps. While it simulates new events, update the panels after each step."""
        steps, is_over = search.working(), False

        def go_on() -> None:
            nonlocal is_over
            is_over = next(steps, True) is not None

        while not is_over:
            if search.simulates:
                self._controller.travel(go_on)
            else:
                go_on()
            yield


def _nothing_found(search: PositionSearch, what: str) -> str:
    if search.back:
        return f"There's no earlier {what}."
    return f"There's no later {what} {_how_far(search)}."


def _never_true(search: PositionSearch, condition: str) -> str:
    assert isinstance(search, find.ConditionSearch)
    held = " It's already true at this point in the run." if search.held_at_start else ""
    if search.back:
        return f"“{condition}” never became true before this point.{held}"
    return f"“{condition}” doesn't become true {_how_far(search)}.{held}"


def _how_far(search: PositionSearch) -> str:
    if search.session.is_recording:
        return "in the rest of the recording"
    if search.new < MAX_NEW_EVENTS:
        return "before the simulation ends"
    end_ms = in_ms(search.branch.time_at(len(search.branch)))
    return f"before {end_ms:,.0f} ms, where the search stopped after {MAX_NEW_EVENTS:,} new events"


def _too_far(search: PositionSearch) -> str:
    if search.session.is_recording:
        return "The recording ends before that time, so you're still at the same point in the run."
    return (
        f"The simulation didn't reach that time within {MAX_NEW_EVENTS:,} new events, so you're still at the "
        "same point in the run."
    )

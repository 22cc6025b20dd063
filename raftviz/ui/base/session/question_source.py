"""Finds the *Why?* questions about the displayed time, such as why a server leads.

The panel *Selection*, the search and the page *Why?* share one index, so the events of a run are
read only once.
"""

from collections.abc import Sequence
from contextlib import suppress

from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.core.explain.causes.causality_index import CausalityIndex, causality_indexes
from raftviz.core.explain.pages.answer import WhyQuestion
from raftviz.core.session.selection import Picked
from raftviz.core.sim.history import Moment
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.controller import SessionController

# The modules of the answers load slowly, and the window must open without them.
# ruff: noqa: PLC0415


class QuestionSource(QObject):
    """Indexes a history in slices of events. It offers no questions until the index is complete."""

    SLICE = 1_000

    slice_due = Signal()
    """Emitted when the next slice can be read. Reading continues only if a slot asks for it."""

    def __init__(self, controller: SessionController) -> None:
        super().__init__(controller)
        self._controller = controller
        self._listed_for: object = None
        self._listed: list[WhyQuestion] = []
        self._next_slice = QTimer(self, singleShot=True)
        self._next_slice.timeout.connect(self.slice_due)
        controller.session_changed.connect(self._forget)

    def _forget(self) -> None:
        """Drop the references to a closed run, which can use much memory."""
        self._listed_for = None

    def read_on(self) -> CausalityIndex | None:
        """Read a slice of the displayed branch. Return the index if it is complete."""
        return self.read_slice(self._controller.session.moment, self.SLICE)

    def read_slice(self, moment: Moment, size: int) -> CausalityIndex | None:
        """Read at most one slice in each turn of the event loop, however many panels ask for one."""
        most = 0 if self._next_slice.isActive() else size
        index = causality_indexes(moment.history).read_on(moment.branch, most)
        if index is None and most:
            self._next_slice.start(0)
        return index

    def for_sidebar(
        self, picked: Picked | None, shown: Sequence[WhyQuestion | None]
    ) -> list[WhyQuestion | None]:
        """Return the rows that follow those ``shown``: about the selected object, or the cluster if it is None."""
        session = self._controller.session
        moment = session.moment
        if not moment.count or (index := self.read_on()) is None:
            return []
        from raftviz.core.explain.pages.questions import odd_questions, sidebar_rows

        if (moment, picked) != self._listed_for:
            self._listed = odd_questions(index, moment, picked, session.checker)
            self._listed_for = moment, picked
        return sidebar_rows(self._listed, shown)

    def searchable(self) -> list[WhyQuestion]:
        """Return all questions of the displayed time."""
        from raftviz.core.explain.pages.questions import all_questions

        session, index = self._controller.session, self.read_on()
        if index is None or not session.count:
            return []
        return all_questions(index, session.moment, session.checker)


def question_source(context: AppContext) -> QuestionSource:
    """Return the window's ``QuestionSource``, and create it on first use."""
    with suppress(KeyError):
        return context.get(QuestionSource)
    return context.register(QuestionSource(context.controller))

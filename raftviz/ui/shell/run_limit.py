"""Pauses a forgotten run before it fills the memory.

A real cluster cannot pause, so it drops its oldest events instead. The cluster on the home page begins
again without a question.
"""

import gc

from PySide6.QtCore import QObject, QTimer

from raftviz.core.session.session import Session
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.base.activities import Activities
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.dialog import Answer
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.write_raft.cluster import OwnRulesCluster

EVENT_LIMIT = 300_000
"""Five idle servers reach this number of events in half an hour at 1×, or in over four hours at *Auto*."""


class RunLimit(QObject):
    """Pauses and asks the user whenever a playing run grows to a multiple of ``EVENT_LIMIT``."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context, self._controller = context, context.controller
        self._filing = context.get(DocumentController)
        self._events = self._simulated_events()
        self._controller.state_changed.connect(self._check)

    def _simulated_events(self) -> int:
        """Return the number of events on all branches of the shown run, and of a compared run."""
        beside = self._controller.comparing.beside
        cursors = beside.cursors if beside else (self._controller.session,)
        histories = {cursor.history for cursor in cursors if not cursor.is_recording}
        return sum(history.event_count for history in histories)

    def _check(self) -> None:
        before, self._events = self._events, self._simulated_events()
        reached = self._events - self._events % EVENT_LIMIT
        if reached > before and self._controller.session.playback.playing:
            self._controller.pause()
            self._filing.ask(
                f"The run was paused after {reached:,} events.",
                "raftviz keeps every event in memory, so a very long run can slow down your computer. If you "
                f"continue, the run will pause again after another {EVENT_LIMIT:,} events.",
                ("continue", "Continue", self._controller.play),
                self._new_beginning(),
                ("close", "Stay paused", nothing),
            )

    def _new_beginning(self) -> Answer:
        """Return the answer that begins again without leaving the slide, the lesson or the exercise."""
        show, lessons = self._context.get(ClassPlans).show, self._context.get(LessonController)
        session = self._filing.session
        if show and show.shown and show.shown.session is session:
            return "restart", "Restart slide", lambda: show.open(show.number)
        if lessons.run:
            return "restart", "Restart lesson", lessons.start_again
        for cluster in self._context.window.findChildren(OwnRulesCluster):
            if cluster.session is session:
                return "restart", "Restart cluster", cluster.restart
        return "restart", "New run", lambda: self._filing.keep_before(self._replace_run, tells=True)

    def _replace_run(self) -> None:
        """Play a new cluster. Free the memory of the old run, unless no file could restore this run."""
        old = self._filing.session
        keeps_settings = old.history.is_repeatable and not old.history.hidden_variants
        settings = old.history.settings if keeps_settings else FIRST_CLUSTER
        self._controller.open(Session.of_settings(settings))
        self._controller.play()
        if old.history.is_repeatable:
            self._context.get(Activities).forget_run(old)
            QTimer.singleShot(0, self, gc.collect)  # The collector rarely looks at old objects.

"""The cluster that uses the rules that the student wrote."""

from collections.abc import Mapping
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.core.session.session import Session
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.base.activities import (
    WRITE_RAFT,
    Activities,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import REQUESTS_US

if TYPE_CHECKING:
    from raftviz.teaching.write_raft.rule_file import WrittenRule
    from raftviz.teaching.write_raft.rule_server import RuleFailure, RuleServer

TITLE = "Your Raft"
"""The title of the session with the student's rules."""

_LOOK_MS = 30
"""The interval in ms between checks whether new rules are ready."""


class OwnRulesCluster(QObject):
    """Runs a cluster with the rules that the student has written, and with correct rules for the rest.

    The student's code runs in a separate process. If a rule fails there, the cluster uses the correct rule
    until the file is saved again.
    """

    changed = Signal()
    """Emitted when the cluster uses new rules, or when a rule has failed."""
    opened = Signal()
    """Emitted after the window has begun to show this cluster."""

    def __init__(self, context: AppContext, parent: QObject) -> None:
        super().__init__(parent)
        self._controller, self._filing = context.controller, context.get(DocumentController)
        self._activities = context.get(Activities)
        # Without requests, the cluster would never use most of the student's rules.
        self.settings, self.title = attrs.evolve(FIRST_CLUSTER, requests_us=REQUESTS_US), TITLE
        self.session: Session | None = None
        """The session of the cluster, or None if it was never shown."""
        self.failures: dict[str, RuleFailure] = {}
        """The rules that cannot be used, by name."""
        self._suspects: set[str] = set()
        """The rules that did not answer in time once. After the second time, they count as failed."""
        self._file = ("", "")
        self._rules: tuple[WrittenRule, ...] = ()
        self._current: RuleServer | None = None
        self._next: RuleServer | None = None
        """The process that loads new rules. Meanwhile, the cluster uses the previous rules."""
        self._plays_next = False
        self.starts_playing = True
        self._timer = QTimer(self, interval=_LOOK_MS)
        self._timer.timeout.connect(self.look)

    @property
    def is_shown(self) -> bool:
        """Whether the window shows this cluster."""
        return self.session is not None and self._controller.session is self.session

    @property
    def rules(self) -> frozenset[str]:
        """The names of the student's rules that the cluster uses."""
        own: Mapping[str, object] = {} if self.session is None else self.session.history.own_rules
        return frozenset(own.keys() - self.failures.keys())

    @property
    def is_ready(self) -> bool:
        """Whether the process with the student's rules can answer now."""
        return self._current is not None and not self._current.has_ended

    def show(self) -> None:
        """Show the cluster. If there is none yet, start one."""
        self._filing.keep_before(self._open)

    def restart(self) -> None:
        """Start a new cluster with the same rules."""
        self.session = None
        self._open()

    def _open(self) -> None:
        is_new = self.session is None
        if self.session is None:
            self.session = Session.of_settings(self.settings, self.title)
            self.session.history.needs_own_rules = True  # even before the rules are loaded
            self._plays_next = True
        with self._activities.within(WRITE_RAFT):
            self._controller.open(self.session)
        if is_new:
            self._load_rules()
        self.opened.emit()

    def set_rules(self, text: str, file_name: str, rules: "tuple[WrittenRule, ...]") -> None:
        """Use the rules of a saved file. If the cluster was never shown, load the rules when it is shown."""
        self._file, self._rules = (text, file_name), rules
        self.failures = {}
        self._suspects.clear()
        if self.session is not None:
            self._load_rules()

    def _load_rules(self) -> None:
        """Load the student's rules in a new process. Omit the rules that have failed."""
        from raftviz.teaching.write_raft.rule_server import RuleServer  # noqa: PLC0415 - only needed for the student's rules

        if self._next is not None:
            self._next.stop()
        usable = [
            rule for rule in self._rules if rule.is_written and rule.name not in self.failures
        ]
        self._next = RuleServer(*self._file, usable, self._rule_failed)
        self._timer.start()

    @guarded
    def look(self) -> None:
        """If the new rules are ready, let the cluster use them."""
        session, ready = self.session, self._next
        if ready is None or session is None or not ready.poll():
            return
        self._timer.stop()
        self._stop(self._current)
        self._current, self._next = ready, None
        self.failures |= ready.failures
        session.set_own_rules(ready.rules)
        if self.is_shown:
            if self._plays_next and self.starts_playing:
                self._controller.play()
            elif not self._plays_next:
                self._controller.show_status("From now on, the cluster uses your new rules.")
        self._plays_next = False
        self.changed.emit()

    def _rule_failed(self) -> None:
        """React to a failed rule, but only after the simulation has finished the current event."""
        QTimer.singleShot(0, self, self._replace_failed)

    @guarded
    def _replace_failed(self) -> None:
        current = self._current
        if current is None or self._next is not None:
            return  # New rules will soon replace the current ones.
        for name, failure in current.failures.items():
            if failure.is_certain or name in self._suspects:
                self.failures[name] = failure
            self._suspects.add(name)
        if current.has_ended:
            self._load_rules()
        self.changed.emit()

    def stop(self) -> None:
        """Stop the processes that run the student's code."""
        self._timer.stop()
        self._stop(self._current)
        self._stop(self._next)
        self._current = self._next = None

    def _stop(self, server: "RuleServer | None") -> None:
        if server is not None:
            server.stop()

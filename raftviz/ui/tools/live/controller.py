"""Starts a real cluster and shows it in the window."""

from threading import Thread
from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, QTimer

from raftviz.core.session.selection import PickedMessage
from raftviz.core.sim.units import US_PER_S
from raftviz.live.event_file import EventError, EventFileReader
from raftviz.ui.base.activities import (
    Activities,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.player import FRAME_MS
from raftviz.ui.base.theme.time_axis import TimeScale
from raftviz.ui.stage.timeline.widget import TimelineView

if TYPE_CHECKING:
    from pathlib import Path

    from raftviz.core.session.branch_index import Indexes
    from raftviz.core.sim.history import History
    from raftviz.core.sim.settings import Settings
    from raftviz.live.background_cluster import BackgroundCluster
    from raftviz.live.session import LiveSession
    from raftviz.ui.stage.timeline.index import TimelineIndex

# The code for real clusters is imported only when needed, so that the window opens faster.
# ruff: noqa: PLC0415


_SLOW_MS = 500
"""The time in ms between two checks whether all servers still run."""


_CLEANING_MS = 3_000
"""The time in ms after which a new window deletes the files of killed windows, so that the window opens faster."""


_VISIBLE_US = 5 * US_PER_S
"""The time in µs that the timeline shows at first. At real speed, a shorter time would move too fast."""


DELETED = "The history got too long, so the events you were looking at were deleted."


class LiveController(QObject):
    """Starts a real cluster, reads its events regularly, and stops it when another session opens."""

    def __init__(self, context: AppContext, filing: DocumentController) -> None:
        super().__init__(context.window)
        self._context = context
        self._controller = context.controller
        self._filing = filing
        self._cluster: BackgroundCluster | None = None
        self._reader: EventFileReader | None = None
        self._session: LiveSession | None = None
        self._prepared: tuple[History, Indexes[TimelineIndex]] | None = None
        self._timer = QTimer(self, interval=FRAME_MS)
        self._timer.timeout.connect(self._read_events)
        self._slow_timer = QTimer(self, interval=_SLOW_MS)
        self._slow_timer.timeout.connect(self._check_cluster)
        cleaning_timer = QTimer(self, singleShot=True, interval=_CLEANING_MS)
        cleaning_timer.timeout.connect(self._clean)
        cleaning_timer.start()
        self._controller.playback_changed.connect(self._playback_changed)
        self._controller.session_changed.connect(self._session_changed)

    def _clean(self) -> None:
        """Delete the temporary clusters of killed windows. This can take long, so do it in a thread."""
        from raftviz.live.temporary_folder import delete_abandoned_folders

        Thread(target=delete_abandoned_folders, daemon=True).start()

    def new_cluster(self) -> None:
        """Ask for the settings of a new cluster, and start its servers."""
        from raftviz.ui.tools.live.new_cluster_dialog import NewLiveCluster

        self._controller.pause()
        self._context.open_dialog(
            NewLiveCluster(
                lambda *chosen: self._filing.keep_before(lambda: self.start(*chosen)),
                self._context.window,
            )
        )

    def start(self, settings: "Settings", folder: "Path | None" = None) -> None:
        """Start the servers. The window shows them as soon as all of them run.

        If ``folder`` is None, use a temporary folder.
        """
        from raftviz.live.background_cluster import BackgroundCluster

        self.stop()
        self._cluster = BackgroundCluster(settings, folder)
        self._controller.show_status("Starting the servers…")
        self._reader = EventFileReader(self._cluster.recording, deletes=True)
        self._timer.start()
        self._slow_timer.start()

    def _read_events(self) -> None:
        try:
            if self._session is None:
                self._wait_for_servers()
            else:
                self._session.read_events()
                self._limit_history(self._session)
        except EventError as error:
            if self._session is None:
                self._report_failed_start(str(error))
                return
            # Other programs can use the cluster. So do not stop the servers.
            self._timer.stop()
            self._session.finish()
            self._controller.refresh()
            self._controller.show_status(
                f"Can't show new events: {error}. The servers will keep running until you close this cluster."
            )

    def _limit_history(self, session: "LiveSession") -> None:
        """If the history becomes too long, delete its first events."""
        tail = session.prepare_shorter_history()
        if session.tail is not None:
            self._read_for_timeline(session.tail.history)
        if tail is None:
            return
        timeline, selected = self._context.get(TimelineView), self._controller.selected
        is_playing, visible = session.playback.playing, timeline.scale
        is_deleted = session.count < tail.first
        session.use_shorter_history(tail)
        timeline.read_with(tail.history, self._read_for_timeline(tail.history))
        with self._context.get(Activities).within():
            self._controller.open(session)
        timeline.look_like(visible)
        if not isinstance(selected, PickedMessage):  # the ids of messages have changed
            self._controller.select(selected)
        if is_playing:
            self._controller.play()
        if is_deleted:
            self._controller.show_status(DELETED)

    def _read_for_timeline(self, history: "History") -> "Indexes[TimelineIndex]":
        """Read the new events of a history for the timeline, before the window shows this history.

        Otherwise, the timeline would be empty until it has read all events.
        """
        from raftviz.ui.stage.timeline.index import timeline_indexes

        if self._prepared is None or self._prepared[0] is not history:
            self._prepared = history, timeline_indexes(history)
        indexes = self._prepared[1]
        indexes.of(history.root)
        return indexes

    @property
    def has_lost_servers(self) -> bool:
        """Whether servers of the cluster have lost their data."""
        return self._cluster is not None and bool(self._cluster.lost)

    def replace_lost(self) -> None:
        """Replace the servers that have lost their data by new members."""
        assert self._cluster is not None
        self._cluster.replace_lost()
        self._controller.show_status(
            "The servers that lost their data are rejoining as new members…"
        )

    def _check_cluster(self) -> None:
        """Report problems. While playback is paused, show how old the displayed state is."""
        assert self._cluster is not None
        self._cluster.check_servers()
        problem = self._cluster.problem()
        if problem and self._session is None:
            self._report_failed_start(problem)
        elif self._session is not None and (problem := problem or self._cluster.message()):
            self._controller.show_status(problem)
            self._context.update_actions()  # the user may now be able to replace a server
        if self._session is not None and not self._session.playback.playing:
            self._controller.time_advanced.emit()

    def _playback_changed(self) -> None:
        if self._session is not None:
            self._context.update_actions()  # in the past, many actions are not possible

    def _wait_for_servers(self) -> None:
        from raftviz.live.replay import read_beginning
        from raftviz.live.session import LiveSession

        assert self._cluster is not None
        assert self._reader is not None
        started = self._cluster.started
        if not started.done():
            return
        if started.exception() is not None:
            self._report_failed_start(str(started.exception()))
            return
        beginning = read_beginning(started.result().settings, self._reader)
        if beginning is not None:
            self._session = LiveSession(beginning, self._reader, self._cluster, "Live cluster")
            self._controller.open(self._session)
            timeline = self._context.get(TimelineView)
            timeline.look_like(
                TimeScale(0.0, _VISIBLE_US / timeline.scale.width, timeline.scale.width)
            )
            self._controller.play()

    def _report_failed_start(self, reason: str) -> None:
        """Stop the servers before the window shows them, because not all of them could start."""
        self.stop()
        self._controller.show_status(f"Couldn't start the cluster: {reason}.")

    def _session_changed(self) -> None:
        if self._cluster is not None and self._controller.session is not self._session:
            self.stop()

    def stop(self) -> None:
        """Stop the servers."""
        self._timer.stop()
        self._slow_timer.stop()
        if self._reader is not None:
            self._reader.close()
        if self._cluster is not None:
            self._cluster.close()
        self._reader = self._cluster = self._session = None

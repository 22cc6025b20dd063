"""Decides what the stage shows beside the exercises: a calm cluster, or the run of an attack."""

from typing import TYPE_CHECKING

from PySide6.QtCore import QObject, Qt, Signal

from raftviz.core.session.selection import PickedServer
from raftviz.core.session.session import Session, is_fresh
from raftviz.ui.base.activities import Activities, Activity
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.stage.widget import Stage

if TYPE_CHECKING:
    from raftviz.core.session.undo import Cursor
    from raftviz.teaching.write_raft.attack_run import AttackRun
    from raftviz.ui.stories.player import StoryPlayer

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

_HIGHLIGHTER = "blamed call"


class AttackStage(QObject):
    """Borrows the stage like any story, so the open run stays as it is.

    The student's own cluster, a duel and a comparison keep the stage until the student asks for an attack.
    """

    changed = Signal()
    """Emitted when a run takes or leaves the stage, begins to play, or comes to rest."""

    def __init__(self, context: AppContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context, self._controller = context, context.controller
        self._activities, self._stage = context.get(Activities), context.get(Stage)
        self._player: StoryPlayer | None = None
        self._calm: Session | None = None
        self.run: AttackRun | None = None
        """The run that has the stage, or that gets it when the student returns."""
        self._is_storm = False
        self._loaded: AttackRun | None = None
        self._at_call: Cursor | None = None
        self._announced: object = None
        controller = self._controller
        # Queued, because whoever clears the stage may go on to show another session.
        for signal in (self._activities.changed, controller.aside_left, controller.session_changed):
            signal.connect(self._fill, Qt.ConnectionType.QueuedConnection)
        for signal in (controller.state_changed, controller.playback_changed):
            signal.connect(self._follow)

    @property
    def is_shown(self) -> bool:
        """Whether the stage shows the calm cluster or an attack. The student can only watch those."""
        return self._controller.session is self._calm or self._shows_run

    @property
    def _shows_run(self) -> bool:
        return self._player is not None and self._player.is_on_stage

    def is_playing(self, run: "AttackRun | None") -> bool:
        """Return whether a run is playing on the stage."""
        is_shown = self._shows_run and run is self._loaded
        return is_shown and self._controller.session.playback.playing

    def play(self, run: "AttackRun", *, is_storm: bool = False) -> None:
        """Play a run from its start. If the student has left, its end is on the stage when they return."""
        self.run, self._is_storm = run, is_storm
        if self._activities.current is Activity.EXERCISE:
            self._load(run).play()
        elif self.is_shown:  # Home covers it.
            self._show_end()

    def rest_on(self, run: "AttackRun | None", *, is_storm: bool = False) -> None:
        """Show the end of a run, or without one, the calm cluster."""
        if run is not self.run:
            self.run, self._is_storm = run, is_storm
            if self.is_shown:
                self._show_end()
        self._fill()

    def skip(self) -> None:
        """Go to the end of the run."""
        self._show_end()

    def show_call(self, run: "AttackRun", *, is_storm: bool = False) -> None:
        """Go to the event of the call that a run blames, and outline its server."""
        from raftviz.ui.teaching.write_raft.attack_story import call_caption

        assert run.call is not None
        self.run, self._is_storm = run, is_storm
        player = self._load(run)
        player.show(at_end=True)
        self._controller.show_event(run.call.event)
        self._at_call = self._controller.session.cursor
        player.remark_here(call_caption(run.call))
        self._stage.set_highlighted(frozenset({PickedServer(run.call.server)}), _HIGHLIGHTER)
        self._follow()

    def _load(self, run: "AttackRun") -> "StoryPlayer":
        from raftviz.ui.stories.player import StoryPlayer
        from raftviz.ui.teaching.write_raft.attack_story import attack_story

        if self._player is None:
            self._player = StoryPlayer(self._context, self, "Leave the attack")
        if run is not self._loaded:
            self._player.load(attack_story(run, is_storm=self._is_storm))
            self._loaded = run
        self._context.arrangement.uncover_stage()
        return self._player

    def _fill(self) -> None:
        """Take the stage, if Write Raft has nothing else on it."""
        session = self._controller.session
        is_unused = is_fresh(session) and not session.history.needs_own_rules
        is_free = is_unused and session is self._controller.own_session
        if is_free and self._activities.current is Activity.EXERCISE:
            self._show_end()

    def _show_end(self) -> None:
        from raftviz.ui.teaching.write_raft.attack_story import CALM, calm_cluster

        if self.run is not None:
            self._load(self.run).show(at_end=True)
            return
        self._calm = self._calm or calm_cluster()
        self._controller.show_aside(self._calm)
        self._controller.show_given_caption(CALM)

    def _follow(self) -> None:
        if self._at_call is not None and self._controller.session.cursor != self._at_call:
            self._at_call = None
            self._stage.set_highlighted(frozenset(), _HIGHLIGHTER)
        state = self.is_shown, self._loaded, self.is_playing(self._loaded)
        if state != self._announced:
            self._announced = state
            self.changed.emit()

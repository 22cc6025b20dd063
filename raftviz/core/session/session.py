"""The session that is open in the window: a history with its branches, bookmarks and displayed position.

If the window shows the end of a branch, an action continues this branch. If it shows an earlier
time, an action creates a new branch, and the old branch does not change.
"""

from collections.abc import Callable
from typing import TYPE_CHECKING

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation
from raftviz.core.session.auto_pauses import AutoPause
from raftviz.core.session.auto_speed import SpeedLimits, average_speed
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.lesson_hooks import LessonHooks
from raftviz.core.session.moves import rests
from raftviz.core.session.narration import Narration, caption_note
from raftviz.core.session.playback import LONGEST_TICK_S, Playback
from raftviz.core.session.stop_marks import REPEAT_MARK, StopMark
from raftviz.core.session.undo import Cursor, Edit, EditError, checked_name, free_name
from raftviz.core.sim.actions.action import ActionError
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.moves import whiteboard_obstacle
from raftviz.core.sim.actions.types import (
    Action,
    Crash,
    Drop,
    ExchangeMove,
    Request,
    Wake,
    Whiteboard,
)
from raftviz.core.sim.history import Branch, BranchLabel, History, Moment, Record
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.staging import IN_RECORDING
from raftviz.core.sim.units import NEVER
from raftviz.core.sim.world import World, new_history

RECORDING = IN_RECORDING.refusal
"""The error message for actions and edits in a recording."""

if TYPE_CHECKING:
    from raftviz.core.scenario.runner import Failure, ScenarioRunner
    from raftviz.core.scenario.syntax_tree import NumberedStatement, Scenario

# Modules for scenarios are imported only when needed, so that the app starts faster.
# ruff: noqa: PLC0415

MAX_EVENTS_OF_A_LESSON = 50_000
"""The maximum number of events that a lesson simulates at once. This takes about one second."""


@attrs.frozen
class LiveState:
    """Which state of a real cluster the window shows.

    - ``is_present`` is False if the user has paused or looks at an earlier time.
    - ``age_us`` is the time that has passed on the servers since this state.
    - ``note`` is a sentence about the recorded times, or "".
    """

    is_present: bool
    age_us: int
    note: str


class Session(HistoryCursor):
    """A history that users can play and change, with bookmarks. A recording can only be played.

    Whenever users make a change that can be undone, the session calls the function ``on_edit``.
    """

    def __init__(self, history: History, checker: Checker, title: str = "") -> None:
        """Create a session for a history. The ``checker`` has the violations of this history."""
        super().__init__(history, checker)
        self.title = title
        self.notice = ""
        """A warning about the file from which the session was read, or an empty text."""
        self.playback = Playback()
        self.speed_limits: tuple[SpeedLimits, ...] = (SpeedLimits(self, with_auto_pauses=True),)
        """The limits that make playback slow at notable events, if its speed is *Auto*.

        If the window compares two branches, each of them has its own limits.
        """
        self._auto_paused_at: Cursor | None = None
        self._auto_pause_left_s: float | None = None
        """The remaining real time of the auto-pause. It is unknown until the window has shown the headline."""
        self.compared: HistoryCursor | None = None
        """If the window compares two branches of this session, the position in the second branch.
        Otherwise None.
        """
        self.is_right = False
        """Whether the current branch is on the right side if the window compares two branches."""
        self.bookmarks: tuple[Bookmark, ...] = ()
        self.stop_marks: tuple[StopMark, ...] = ()
        self.is_demo = False
        """Whether the user is preparing this run as a talk."""
        self.changed_pasts: set[Branch] = set()
        """The branches that an action in the past has opened, until they repeat the later actions."""
        self.prepared_until: Cursor | None = None
        """If raftviz has played the first actions to set up the cluster, the position after them."""
        self.on_edit: Callable[[Edit], None] = lambda _: None
        self.pauses_after: Callable[[Record], bool] | None = None
        """A function that returns whether playback must pause after an event. Used for one pause only."""
        self.server_aliases: dict[str, int] = {}
        """The names that a lesson has given to servers."""
        self.named_positions: dict[str, Moment] = {}
        """The bookmarks that a lesson has set, by name."""

    @property
    def lesson(self) -> LessonHooks:
        """The lesson that guides this session."""
        return self.spoilers.lesson

    @classmethod
    def of_settings(cls, settings: Settings, title: str = "") -> "Session":
        """Return a new session with a cluster that has these settings. No events have happened yet."""
        history = new_history(settings)
        return cls(history, Checker(history), title)

    @classmethod
    def of_whiteboard(cls, settings: Settings | None = None) -> "Session":
        """Return a new whiteboard. As in Figure 2, it has no no-ops. Raises ActionError if it needs a clock."""
        settings = settings or Settings()
        options = attrs.evolve(settings.options, no_op=False)
        session = cls.of_settings(
            attrs.evolve(settings, options=options, requests_us=0, load=0), "Whiteboard"
        )
        session.dispatch(Whiteboard(is_on=True))
        return session

    @classmethod
    def of_scenario(
        cls, scenario: "Scenario", play: "Callable[[ScenarioRunner], None] | None" = None
    ) -> "Session":
        """Run a scenario to its end, and return a session that shows the start of the scenario.

        Pass ``play`` to run it in your own way, such as with a progress bar. Raises ScriptError if a
        statement can't be run.
        """
        from raftviz.core.scenario.runner import ScenarioRunner

        player = ScenarioRunner(scenario)
        checker = Checker(player.history)
        player.watch(checker)
        (play or ScenarioRunner.play)(player)
        return cls.of_player(player, checker)

    @classmethod
    def of_player(cls, player: "ScenarioRunner", checker: Checker) -> "Session":
        """Return a session with the result of a scenario that was run.

        The file of a saved session contains the displayed position, and the second branch if the
        window compared two branches. The new session shows them again. Otherwise, it shows the
        start.
        """
        session = cls(player.history, checker, player.scenario.title)
        session.take_bookmarks(player)
        session._worlds = dict(player.worlds)
        if not player.failures:  # Otherwise, the run is not the one that the notes describe.
            session.narration = Narration(
                caption_note(at, note, session.end_of(at.branch)) for at, note in player.captions
            )
        session.go_to_start()
        if player.look is not None:
            look = player.look
            session.restore_cursor(Cursor(look.branch, look.count, look.time_us))
            session.is_demo = bool(session.bookmarks) and player.scenario.events > 0
            if player.compared is not None:
                session.compared = session.second_cursor()
                session.compared.switch_to_branch(player.compared)
                session.is_right = player.is_right
        return session

    def take_bookmarks(self, player: "ScenarioRunner") -> None:
        """Add the bookmarks that a scenario's statements have set."""
        for mark in player.new_bookmarks.values():
            at, name = player.bookmarks[mark.name], mark.name
            former = tuple(
                Cursor(place.branch, place.count, place.time_us)
                for place in player.former_places.get(name, ())
            )
            self.take_bookmark(
                Bookmark(at.branch, at.count, at.time_us, name, mark.note, mark.caption, former)
            )

    def take_bookmark(self, bookmark: Bookmark) -> None:
        """Add a bookmark of a file. Those with reserved names store something else."""
        if mark := StopMark.of_bookmark(bookmark):
            self.stop_marks += (mark,)
        elif REPEAT_MARK.fullmatch(bookmark.name):
            self.changed_pasts.add(bookmark.branch)
        else:
            self.bookmarks += (bookmark,)

    def go_to_outcomes(self) -> None:
        """If exactly two branches are visible, compare them and go to their end. Do nothing on the whiteboard."""
        others = [branch for branch in self.history.visible if branch is not self.branch]
        if len(others) != 1 or self.is_on_whiteboard:
            return
        if self.compared is None:
            self.compared = self.second_cursor()
            self.compared.switch_to_branch(others[0])
        self.advance_to(max(map(self.end_of, self.history.visible)))

    @property
    def known_bookmarks(self) -> tuple[Bookmark, ...]:
        """The bookmarks that can be shown. The name of a bookmark could answer an open question."""
        moment = self.moment
        if not moment.secrecy.awaits_prediction:
            return self.bookmarks
        if moment.secrecy.hides_marks:
            return ()
        return tuple(bookmark for bookmark in self.bookmarks if bookmark.time_us <= moment.known_us)

    @property
    def known_violations(self) -> list[Violation]:
        """The violations on all branches, except for those that could answer an open question."""
        moment = self.moment
        if not moment.secrecy.awaits_prediction:
            return self.checker.violations
        if moment.secrecy.hides_harm:
            return []
        return self.checker.violations_at(self.branch, moment.known_count)

    @property
    def is_real_cluster(self) -> bool:
        """Whether the events come from servers that this window has started. They may have stopped since."""
        return False

    @property
    def live_state(self) -> LiveState | None:
        """Which state of a real cluster the window shows. In a simulation, this is None."""
        return None

    @property
    def can_play(self) -> bool:
        """Whether playback would show something. After the last move on the whiteboard, it would not."""
        return not (self.at_end and rests(self.moment))

    @property
    def is_time_moving(self) -> bool:
        """Whether playback advances the simulated time now."""
        return self.playback.playing and not self.is_auto_paused

    @property
    def plays_with_auto_pauses(self) -> bool:
        """Whether playback runs, and will auto-pause at each important wave."""
        is_auto = self.playback.playing and self.playback.speed is None and not self.playback.goal
        return is_auto and self.speed_limits[0].has_auto_pauses and not self.is_on_whiteboard

    @property
    def is_auto_paused(self) -> bool:
        """Whether playback lets the time stand still, so that the user can read."""
        return self._auto_paused_at == self.cursor and self.plays_with_auto_pauses

    def leave_rest(self) -> None:
        """Also end an auto-pause, so that *Play* always moves at once."""
        super().leave_rest()
        self._auto_paused_at = None

    def tick(self, wall_s: float) -> bool:
        """Continue playback after ``wall_s`` real seconds have passed. Return False if playback is paused."""
        playback = self.playback
        if not playback.playing or not wall_s:
            return False
        if goal := playback.goal:
            self.play_to(min(goal.time_us, self._time_us + playback.elapsed_us(wall_s)))
            if self._time_us >= goal.time_us:
                playback.playing = False
                self.come_to_rest()
            return True
        if playback.speed is None:
            wall_s = min(wall_s, LONGEST_TICK_S)
            if self._stays_auto_paused(wall_s):
                return True
            playback.auto_speed = average_speed(self.speed_limits, self._time_us, wall_s)
        time_us = self._time_us + playback.elapsed_us(wall_s)
        auto_pause = self.speed_limits[0].auto_pause_after(AutoPause(self._time_us, self.count))
        if auto_pause and auto_pause.time_us >= (self.narration.end_after(self.moment) or NEVER):
            auto_pause = None  # Playback pauses there instead.
        if auto_pause and auto_pause.time_us <= time_us and self.plays_with_auto_pauses:
            self._play_to_auto_pause(auto_pause)
        else:
            self.play_to(time_us)
        return True

    def _stays_auto_paused(self, wall_s: float) -> bool:
        if not self.is_auto_paused:
            return False
        if self._auto_pause_left_s is None:
            auto_pause, words = AutoPause(self._time_us, self.count), self.playback.words_to_read
            self._auto_pause_left_s = self.speed_limits[0].length_s(auto_pause, words)
        self._auto_pause_left_s -= wall_s
        if self._auto_pause_left_s < 0:
            self._auto_paused_at = None
        return self._auto_paused_at is not None

    def _play_to_auto_pause(self, auto_pause: AutoPause) -> None:
        """Go where a step to the wave would go. Later events of the same instant do not happen yet."""
        if not self.tells_waves:
            self.play_to(auto_pause.time_us)
        else:
            broken = len(self.checker.violations)
            if self._reaches_pause(auto_pause.time_us, auto_pause.count):
                self.playback.playing = False
                self.come_to_rest()
            elif self.count == auto_pause.count and self._time_us == auto_pause.time_us:
                self.has_passed_events = True
            elif self.count == auto_pause.count and not self.at_end:
                self._time_us = float(auto_pause.time_us)
            else:
                self.advance_to(auto_pause.time_us)
            self._stop_at_violation(broken)
        if self.count >= auto_pause.count:
            self._begin_auto_pause()

    def _begin_auto_pause(self) -> None:
        self._auto_paused_at, self._auto_pause_left_s = (
            self.cursor if self.plays_with_auto_pauses else None,
            None,
        )

    def play_to(self, time_us: float) -> None:
        """Play up to a time. Stop playback at a new violation, at the end of a story, or if no more events can follow."""
        broken = len(self.checker.violations)
        rest_us = max(self._time_us, self.last_rest_us, (self.compared or self).last_rest_us)
        ends = (at.narration.end_after(at.moment) or 0 for at in (self, self.compared or self))
        rest_us = min(rest_us, max(ends) or rest_us)
        if time_us >= rest_us:
            time_us, self.playback.playing = rest_us, False
        if self._reaches_pause(time_us) or (not self.advance_to(time_us) and self.is_recording):
            self.playback.playing = False
            self.come_to_rest()
        self._stop_at_violation(broken)

    def pause_at(self, branch: Branch, count: int) -> None:
        """Let playback pause once, when it reaches the position after ``count`` events of ``branch``."""
        self.pauses_after = lambda _: self.branch is branch and self.count == count

    def _reaches_pause(self, time_us: float, until: int | None = None) -> bool:
        """Play up to the event after which playback must pause, or else up to the count ``until``.

        Return False if this event does not happen before ``time_us``.
        """
        if self.pauses_after is None and until is None:
            return False
        while self.count != until and self.next_us <= time_us:
            count = self.count
            self.step()
            if self.count == count:  # The simulation waits for the user.
                break
            if self.pauses_after and self.pauses_after(self.branch[self.count - 1]):
                self.pauses_after = None
                return True
        return False

    def _stop_at_violation(self, known: int) -> None:
        """If a property was violated again, after ``known`` earlier violations, stop playback there."""
        violation = next(filter(self.lesson.stops_at, self.checker.violations[known:]), None)
        if violation is not None:
            self.playback.playing = False
            self.seek_event(violation.event)
            self.come_to_rest()

    # Perform actions and create branches

    def obstacle(self, *kinds: type[Action]) -> str:
        """Return why this place does not permit these kinds of actions now. ``Action`` means a typed one."""
        if self.is_recording and not self.history.is_live:
            return RECORDING
        if kinds == (Action,) and self.staging.is_lesson:
            return ""  # A student can always type an action. The lesson then offers the way back.
        words = (kind.word for kind in kinds if kind is not Action)
        return self._switch_obstacle(*kinds) or self.staging.permissions.obstacle(*words)

    def _switch_obstacle(self, *kinds: type[Action]) -> str:
        if Whiteboard not in kinds or self.history.is_live:
            return ""
        if self._lesson_chooses_picture and self.staging.is_slide:
            return (
                "the slide decides when to use the whiteboard, so start a cluster of your own first"
            )
        if self._lesson_chooses_picture:
            return "the lesson decides when to use the whiteboard, so leave the lesson first"
        if self.is_on_whiteboard:
            return ""
        return whiteboard_obstacle(self.moment.grown_settings, self.moment.network)

    @property
    def _lesson_chooses_picture(self) -> bool:
        return self.spoilers.has_author

    @property
    def can_extend_branch(self) -> bool:
        """Whether an action now continues the current branch. Otherwise, the action creates a new branch."""
        return self.at_end and self._time_us >= self.branch.forked_us

    def as_meant(self, act: Action, *, client_waits: bool = True) -> Action:
        """Complete an action of the user. A passenger gets a client, which waits at a chosen server.

        In a lesson, each client repeats its request by itself, because the tasks rely on this.
        """
        waits = client_waits and not self._lesson_chooses_picture
        if waits and isinstance(act, Request | Wake) and act.target:
            act = attrs.evolve(act, waits=True)
        return with_own_client(act, self.moment)

    def dispatch(self, act: Action) -> Record | None:
        """Perform an action at the displayed time. If later events exist, create a new branch for the action.

        Return the new event, or None if the event follows later, as in a real cluster.

        Raises ActionError if the action names a server that does not exist, if it is an impossible
        move, or if the session is a recording.
        """
        if self.is_recording:
            raise ActionError(RECORDING)
        act.check_names(len(self.moment.servers))
        from raftviz.core.scenario.action_grammar import act_to_text, shown_statement

        self.lesson.before_action()
        if isinstance(act, Crash):
            self._finish_hidden_writes(act)
        self._prepare_move(act)
        before, resolved = self.cursor, act.resolved(self.moment.state)
        if self.can_extend_branch:
            world = self._world()
            # The branch may already be simulated beyond the cursor. The action must happen at the
            # cursor, so go back to its time.
            if world.time_us > self.time_us:
                world = self.use_world(World.at(self.history, self.branch, time_us=self.time_us))
            world.run_until_before(self.time_us)
        else:
            world = self._open_world(act_to_text(resolved))
            self.changed_pasts.add(world.branch)
        record = perform(world, act)
        self.count = len(self.branch)
        self._time_us = float(max(self._time_us, world.time_us))
        self.finish_move()
        # The last events of the switch only note timers, so the sentence tells the switch itself.
        self._stepped_to = None if isinstance(act, Whiteboard) else self.cursor
        self.has_passed_events = False
        # After a drop or a wake, the effect of the action gets the auto-pause.
        if self.tells_waves and not isinstance(act, Drop | Wake):
            self._begin_auto_pause()
        self._add_edit(shown_statement(resolved, self.history.naming_in(self.branch)), before)
        return record

    def _finish_hidden_writes(self, crash: Crash) -> None:
        """If a lesson draws unsaved entries like saved ones, a crash waits for the end of a short write."""
        moment, secrecy = self.moment, self.spoilers.secrecy
        if not self.spoilers.has_author or self.is_on_whiteboard or crash.why_not(moment.state):
            return
        if secrecy.shows_saving or secrecy.hides_conclusions:
            return
        host = crash.host(moment.state)
        latest_us = self.time_us + self.history.settings.latency_us[0] // 2
        ends_us = [write.done_us for write in host.disk.writes if write.done_us <= latest_us]
        if ends_us and host.can_write:
            self.advance_to(max(ends_us))
            self.lesson.before_action()  # The action now has another position.

    def waits_for_move(self, act: Action) -> bool:
        """Return whether the running move ends first. In a paused move, a fault or a decision happens at once."""
        needs_rest = isinstance(act, Whiteboard | ExchangeMove | Request | Wake)
        return needs_rest or self.playback.playing or rests(self.moment)

    def _prepare_move(self, act: Action) -> None:
        """Go to the position in which a move is made. Raises ActionError if the move is impossible."""
        if not (isinstance(act, Whiteboard | ExchangeMove) or self.is_on_whiteboard):
            return
        if self.waits_for_move(act):
            self.finish_move()
        moment = self.moment
        if obstacle := self._switch_obstacle(type(act)) or act.why_not(moment.state, moment.naming):
            raise ActionError(obstacle)
        if isinstance(act, ExchangeMove) and (
            obstacle := act.resolved(moment.state).result_obstacle(moment)
        ):
            raise ActionError(obstacle)

    def open_branch(self, name: str = "") -> Branch:
        """Create a new branch at the displayed time, and show the new branch.

        Raises EditError if the name is already used, or if the session is a recording.
        """
        if self.is_recording:
            raise EditError(RECORDING)
        before = self.cursor
        if name:
            name = checked_name(name, self.branch_names())
        self.open_branch_without_undo(name or "new branch")
        self._add_edit(f"create branch “{name}”" if name else "create branch", before)
        return self.branch

    def run_statements(
        self, statements: "tuple[NumberedStatement, ...]", *, ends_move: bool = True
    ) -> "list[Failure]":
        """Run the statements of a lesson at the displayed time, and show the time after the last statement.

        If later events exist, create a new branch. The user cannot undo the creation of this
        branch. Return the conditions that did not become true. Raises ScriptError if a statement
        cannot be run. ``ScenarioRunner`` describes ``ends_move``.
        """
        if not statements:
            return []
        if not self.can_extend_branch:
            self._open_world("lesson")
        player = self.runner_for(statements, MAX_EVENTS_OF_A_LESSON)
        player.ends_move = ends_move
        player.play()
        self.use_world(player.world)
        self.count = len(self.branch)
        self._time_us = float(player.world.time_us)
        return player.failures

    def runner_for(
        self, statements: "tuple[NumberedStatement, ...]", most: int = 0
    ) -> "ScenarioRunner":
        """Return a runner that continues the current branch. ``ScenarioRunner`` describes ``most``."""
        from raftviz.core.scenario.runner import ScenarioRunner
        from raftviz.core.scenario.syntax_tree import Scenario

        world = self._world()
        if self.time_us > world.time_us:
            world.run_until_before(self.time_us)
        scenario = Scenario(self.history.settings, statements)
        return ScenarioRunner(scenario, world, self.server_aliases, self.named_positions, most)

    def open_branch_without_undo(self, name: str) -> Branch:
        """Create a new branch at the displayed time, and show the new branch.

        Lessons call this method, because the user must not undo a part of the lesson.
        """
        world = self._open_world(name)
        self.count = len(self.branch)
        self._time_us = float(max(self._time_us, world.time_us))
        return self.branch

    def branch_names(self, but: Branch | None = None) -> set[str]:
        """Return the names of all visible branches except the branch ``but``."""
        branches = self.history.branches  # ``visible`` would sort them, which takes longer
        return {branch.name for branch in branches if not branch.hidden and branch is not but}

    def perform_edit(self, title: str, redo: Callable[[], None], undo: Callable[[], None]) -> None:
        """Perform an edit by calling the function ``redo``. If the user undoes the edit, call ``undo``.

        ``title`` is the name of the edit in the *Edit* menu.
        """
        redo()
        self.on_edit(Edit(title, undo, redo))

    def _add_edit(self, title: str, before: Cursor) -> None:
        """Let the user undo and redo the last action or the last new branch.

        ``title`` is the name of the edit. ``before`` is the displayed position before the action. A
        history never deletes events. So undo hides the branch with the action, and shows a branch
        without the action instead. Redo shows the first branch again.
        """
        after, line, stand_ins = self.cursor, before.branch, self.replacement_branches
        shown, stood_in = line, stand_ins.get(line.number)
        without: Branch | None = None

        def undo() -> None:
            nonlocal shown, stood_in, without
            if after.branch is not line:
                self.visible_branch(after.branch).hidden = True
                self.restore_cursor(before)
                return
            if without is None:
                without = self.history.open_branch(line, before.count, int(before.time_us))
                without.label = line.label
            shown, stood_in = self.visible_branch(line), stand_ins.get(line.number)
            shown.hidden, without.hidden = True, False
            stand_ins[line.number] = without
            self.restore_cursor(attrs.evolve(before, branch=without))

        def redo() -> None:
            if without is None:
                self.visible_branch(after.branch).hidden = False
                self.restore_cursor(after)
                return
            without.hidden, shown.hidden = True, False
            stand_ins.pop(line.number)
            if stood_in is not None:
                stand_ins[line.number] = stood_in
            self.restore_cursor(attrs.evolve(after, branch=shown))

        acted_at = attrs.evolve(before, branch=after.branch) if after.count > before.count else None
        self.on_edit(Edit(title, undo, redo, acted_at))

    def _open_world(self, name: str) -> World:
        return self.use_world(
            World.at(
                self.history,
                self.branch,
                count=self.count,
                time_us=self.time_us,
                new_branch=free_name(name, self.branch_names()),
            )
        )


def is_fresh(session: Session) -> bool:
    """Return whether a session is still unchanged: no events, no bookmarks and no renamed branch."""
    history = session.history
    return (
        len(history.branches) == 1
        and not len(history.root)
        and not session.bookmarks
        and history.root.label == BranchLabel("main")
    )

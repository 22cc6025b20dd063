"""Change the past and keep the rest: repeat the old branch's later actions on the new branch."""

from collections.abc import Generator, Iterator
from contextlib import suppress

import attrs

from raftviz.core.scenario.action_grammar import act_phrase
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.counterparts import Counterparts
from raftviz.core.session.edits import bookmarks_on
from raftviz.core.session.later_actions import later_steps
from raftviz.core.session.leadership import working_leader
from raftviz.core.session.moves import run_as_far_as
from raftviz.core.session.session import Session
from raftviz.core.session.stop_marks import StopMark
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import NoEffect
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import GROUP_SIZE, Moment
from raftviz.core.sim.units import ms, ms_text
from raftviz.core.sim.world import World
from raftviz.raft.addresses import Naming
from raftviz.raft.state_machine import passenger_of
from raftviz.system.plurals import counted

_LONGEST_WAIT_US = ms(3_000)
"""How long an action on the leader waits for the new branch to elect one."""


class Repetition:
    """Repeats the ``later_steps`` of a session, which must have some.

    ``simulating`` works on a hidden branch, so the user can cancel it. ``finish`` then puts that branch in
    the place of the shown one.
    """

    def __init__(self, session: Session) -> None:
        self._session, self._steps = session, later_steps(session)
        self._before = Cursor(session.branch, session.count, session.time_us)
        count, time_us = _start(session)
        self._world = world = World.at(
            session.history,
            session.branch,
            count=count,
            time_us=time_us,
            new_branch="",
            watcher=session.checker,
        )
        world.branch.label, world.branch.hidden = session.branch.label, True
        self._counterparts = Counterparts(world)
        self._old_end_us = max(session.end_of(step.moment.branch) for step in self._steps)
        self._delay_us = max(0, time_us - self._steps[0].moment.time_us)
        """How much later than on the old branch the next step happens. The gaps between steps never shrink."""
        self._moved: dict[Bookmark, Bookmark] = {}
        self._stop_marks: list[StopMark] = []
        """Copies of the choices that belong to the repeated actions."""
        self._repeated = 0
        self.skipped: list[str] = []
        """A sentence for each action that no longer applies."""
        self.adapted: list[str] = []
        """A sentence for each change to an action."""

    def progress(self) -> float:
        """Return the simulated part of the new branch, from 0 to 1."""
        start_us, end_us = self._world.branch.forked_us, self._old_end_us + self._delay_us
        return min(1.0, (self._world.time_us - start_us) / max(1, end_us - start_us))

    @property
    def summary(self) -> str:
        """A sentence that counts the repeated actions and the moved bookmarks."""
        moved = counted(len(self._moved), "bookmark")
        if not (self._repeated or self.skipped):
            return f"Moved {moved}."
        repeated = counted(self._repeated + len(self.skipped), "action")
        if self.skipped:
            repeated = f"{self._repeated} of {repeated}"
        return f"Repeated {repeated} and moved {moved}." if self._moved else f"Repeated {repeated}."

    def simulating(self) -> Generator[None, None, None]:
        """Simulate the new branch in short steps, until it's at least as long as the old one."""
        world = self._world
        for step in self._steps:
            yield from self._running_until(step.moment.time_us + self._delay_us - 1)
            run_as_far_as(world, step.moment, self._delay_us)
            if step.bookmark is None:
                yield from self._repeating(step.moment)
            else:
                mark, here = step.bookmark, Cursor(world.branch, len(world.branch), world.time_us)
                self._moved[mark] = mark.at(here, (*mark.former_places, mark.place))
            self._delay_us = world.time_us - step.moment.time_us
            yield
        yield from self._running_until(self._old_end_us + self._delay_us)
        world.run_until(self._old_end_us + self._delay_us)
        world.finish_move()

    def _running_until(self, time_us: int) -> Iterator[None]:
        while not self._world.run_events(time_us, GROUP_SIZE):
            yield

    def _repeating(self, before: Moment) -> Iterator[None]:
        """Repeat the action that follows a moment of the old branch, or note why it's skipped."""
        world, old, original = self._world, World.aside(before), before.branch[before.count]
        assert isinstance(original.event, ActionPerformed)
        act, due_us = original.event.act, world.time_us
        meant = _with_numbers(act, old)
        if working_leader(old) in meant.targets and not isinstance(act, acts.MessageAction):
            yield from self._awaiting_leader()
        new = self._counterparts.adapted(act, old, original.part)
        done, naming = _with_numbers(new, world), world.moment.naming
        when = "" if before.network.is_whiteboard else f" at {ms_text(before.time_us, 0)} ms"
        subject = f"“{_words(meant, before)}”{when}"
        reasons = _reasons(meant, done, working_leader(world), naming)
        change = f"became “{_words(done, world.moment)}”" if reasons else ""
        count = len(world.branch) + 1
        if not (obstacle := new.why_not(world, naming)):
            record = perform(world, new)
            assert isinstance(record.event, ActionPerformed)
            obstacle = record.event.note_words(naming)
            self._counterparts.note(original, record)
        if obstacle:
            subject += f", which {change}" if change else ""
            self.skipped.append(f"{subject}: {obstacle}.")
            return
        self._repeated += 1
        here = Cursor(world.branch, count, world.branch.time_at(count))
        self._stop_marks += (
            attrs.evolve(mark, place=here)
            for mark in self._session.stop_marks
            if mark.place.count == before.count + 1 and mark.bookmark().is_on(before.branch)
        )
        if world.time_us > due_us:
            waited = ms_text(world.time_us - due_us, 0)
            self.adapted.append(f"{subject} waited {waited} ms for a leader.")
        if change:
            self.adapted.append(f"{subject} {change} because {reasons}.")

    def _awaiting_leader(self) -> Iterator[None]:
        """If the cluster has no leader but will soon elect one, run until then."""
        trial, limit_us = World.aside(self._world.moment), self._world.time_us + _LONGEST_WAIT_US
        while not working_leader(trial):
            if trial.next_us() > limit_us:
                return
            trial.step()
            yield
        while len(self._world.branch) < len(trial.branch):
            self._world.step()
            yield

    def finish(self) -> None:
        """Show the simulated branch at the displayed time, and move the bookmarks. One undo reverts both."""
        session, before = self._session, self._before
        short, shown = before.branch, self._world.branch
        old_bookmarks, old_marks = session.bookmarks, session.stop_marks
        new_bookmarks = tuple(self._moved.get(bookmark, bookmark) for bookmark in old_bookmarks)
        session.use_world(self._world)

        def redo() -> None:
            short.hidden, shown.hidden = True, False
            session.replacement_branches[short.number] = self._world.branch
            session.changed_pasts.discard(short.original)
            session.bookmarks, session.stop_marks = new_bookmarks, (*old_marks, *self._stop_marks)
            session.restore_cursor(before)

        def undo() -> None:
            nonlocal shown
            shown = session.visible_branch(short)  # Undoing a later action replaces the branch.
            short.hidden, shown.hidden = False, True
            del session.replacement_branches[short.number]
            session.changed_pasts.add(short.original)
            session.bookmarks, session.stop_marks = old_bookmarks, old_marks
            session.restore_cursor(before)

        session.perform_edit("repeat later actions", redo, undo)


def _start(session: Session) -> tuple[int, int]:
    """Return the displayed count and time, or those of the branch's last action or bookmark if it's later."""
    branch = session.branch
    acted_us = branch.time_at(next(branch.act_numbers(0, len(branch))) + 1)
    marked = ((bookmark.count, bookmark.time_us) for bookmark in bookmarks_on(session, branch))
    return max((session.count, session.time_us), (branch.count_at(acted_us), acted_us), *marked)


def _with_numbers(act: acts.Action, world: World) -> acts.Action:
    """Replace roles such as “leader” by the servers that have them."""
    with suppress(NoEffect):
        return act.with_targets(lambda it: resolve(world, it) if it in acts.ROLES else it)
    return act


def _words(act: acts.Action, moment: Moment) -> str:
    if isinstance(act, acts.Request) and isinstance(act.target, int):
        return f"{act.command} via {moment.naming.name(act.target)}"
    return act.command if isinstance(act, acts.Request) else act_phrase(act, moment.naming)


def _reasons(old: acts.Action, new: acts.Action, leader: int, naming: Naming) -> str:
    """Return why an action names other servers or another passenger, or an empty text if it doesn't."""
    swaps = {
        was: now
        for was, now in zip(old.targets, new.targets, strict=True)
        if was != now and isinstance(was, int) and isinstance(now, int) and was > 0
    }
    if leader in swaps or leader in swaps.values():
        reasons = [f"{naming.name(leader)} is the leader on this branch"]
    else:
        reasons = [
            f"{naming.name(now)} has taken {naming.name(was)}'s place" for was, now in swaps.items()
        ]
    if (
        isinstance(old, acts.Request)
        and isinstance(new, acts.Request)
        and old.command != new.command
    ):
        reasons.append(f"you added a booking for {passenger_of(old.command)}")
    return ", and ".join(reasons)

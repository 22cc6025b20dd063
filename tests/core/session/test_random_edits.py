"""Tests that the history stays consistent after random edits of a session."""

from fractions import Fraction

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.edits import (
    add_bookmark,
    bookmarks_on,
    delete_bookmark,
    delete_branch,
    edit_branch_label,
)
from raftviz.core.session.event_search import ImportantEventSearch
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Edit
from raftviz.core.sim.history import BranchLabel, Record
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.world import World
from raftviz.tools.search.random.campaign import random_settings, unexpected_violations
from raftviz.tools.search.random.random_user import RandomSource, random_act
from tests.tools.search.random_run import WITH_RULES

seeds = st.integers(0, 1_000)
parts = st.floats(0, 1)


Sight = tuple[list[tuple[int, str, str]], tuple[Bookmark, ...]]


class RandomSessionEdits(RuleBasedStateMachine):
    """Performs actions, edits branches and bookmarks, and goes to other times and branches."""

    session: Session

    @initialize(seed=seeds)
    def open(self, seed: int) -> None:
        self.session = Session.of_settings(random_settings(seed))
        self.seen: dict[int, list[Record]] = {}
        self.done: list[tuple[Edit, Sight]] = []
        self.undone: list[tuple[Edit, Sight]] = []
        self.before = self.in_sight()
        self.session.on_edit = self.did

    def in_sight(self) -> Sight:
        """Return everything that an edit can change. Playback can still add events to a branch."""
        session = self.session
        return (
            [(b.number, b.name, b.label.note) for b in session.history.visible],
            session.bookmarks,
        )

    def did(self, edit: Edit) -> None:
        self.done.append((edit, self.before))
        self.undone.clear()

    @rule()
    def undo(self) -> None:
        """Undo an edit, and check that the branches and bookmarks are the same as before the edit."""
        if self.done:
            edit, before = self.done.pop()
            now = self.in_sight()
            edit.undo()
            self.undone.append((edit, now))
            seen = [(name, note) for _, name, note in self.in_sight()[0]]
            assert sorted(seen) == sorted((name, note) for _, name, note in before[0])
            assert self.in_sight()[1] == before[1]

    @rule()
    def redo(self) -> None:
        """Redo an edit, and check that the branches and bookmarks are the same as before the undo."""
        if self.undone:
            edit, before = self.undone.pop()
            now = self.in_sight()
            edit.redo()
            self.done.append((edit, now))
            assert self.in_sight() == before

    @rule()
    def open_branch(self) -> None:
        before = self.session.cursor
        branch = self.session.open_branch()
        assert branch.shared_with(before.branch) == before.count == self.session.count

    @rule(part=parts)
    def delete_branch(self, part: float) -> None:
        visible = self.session.history.visible
        if len(visible) > 1:
            delete_branch(self.session, visible[int(part * (len(visible) - 1))])

    @rule(part=parts, number=st.integers(0, 50))
    def rename_branch(self, part: float, number: int) -> None:
        visible = self.session.history.visible
        branch = visible[int(part * (len(visible) - 1))]
        name = f"name {number}"
        if name not in self.session.branch_names():
            edit_branch_label(self.session, branch, BranchLabel(name, "a note", number % 8))

    @rule()
    def bookmark(self) -> None:
        bookmark = add_bookmark(self.session)
        assert bookmark in bookmarks_on(self.session, self.session.branch)

    @rule(part=parts)
    def forget_bookmark(self, part: float) -> None:
        marks = self.session.bookmarks
        if marks:
            delete_bookmark(self.session, marks[int(part * (len(marks) - 1))])

    @rule(seed=seeds)
    def act(self, seed: int) -> None:
        """Perform a random action that fits the displayed state of the cluster."""
        session = self.session
        here = World.at(session.history, session.branch, count=session.count)
        act = random_act(RandomSource(KeyedRandom(seed), 0), here, WITH_RULES)
        if here.branch is not session.branch:  # this branch was only needed to read the state
            session.history.branches.remove(here.branch)
        goes_on, branches = session.can_extend_branch, len(session.history.branches)
        before = session.time_us
        record = session.dispatch(act)
        assert record is not None
        assert record.time_us == before
        assert session.at_end
        assert len(session.history.branches) == branches + (not goes_on)

    @rule()
    def step(self) -> None:
        count = self.session.count
        self.session.step()
        assert self.session.count in (count, count + 1)

    @rule()
    def step_back(self) -> None:
        count = self.session.count
        self.session.step_back()
        assert self.session.count == max(0, count - 1)

    @rule(back=st.booleans())
    def step_to_notable(self, back: bool) -> None:
        count, search = self.session.count, ImportantEventSearch(self.session, back=back)
        for _ in search.working():
            pass
        assert self.session.count <= count if back else self.session.count >= count

    @rule(part=parts)
    def seek(self, part: float) -> None:
        end = self.session.branch.time_at(len(self.session.branch))
        self.session.seek(part * end * 1.1)

    @rule()
    def go_home(self) -> None:
        self.session.go_to_start()

    @rule()
    def go_end(self) -> None:
        self.session.go_to_end()
        assert self.session.at_end

    @rule(milliseconds=st.integers(1, 400), frames=st.integers(1, 5))
    def play(self, milliseconds: int, frames: int) -> None:
        session = self.session
        before = session.time_us
        session.playback.playing = True
        session.playback.speed = Fraction(1)
        for _ in range(frames):
            session.tick(milliseconds / 1000 / frames)
        session.playback.playing = False
        assert session.time_us >= before

    @rule(part=parts)
    def switch(self, part: float) -> None:
        branches = self.session.history.visible
        self.session.switch_to_branch(branches[int(part * (len(branches) - 1))])

    @invariant()
    def count_and_time_belong_together(self) -> None:
        session = self.session
        branch, count = session.branch, session.count
        assert 0 <= count <= len(branch)
        assert branch.time_at(count) <= session.time_us
        assert count == len(branch) or session.time_us <= branch[count].time_us
        assert branch in session.history.visible

    @invariant()
    def names_are_unique(self) -> None:
        self.before = self.in_sight()
        names = [branch.name for branch in self.session.history.visible]
        assert len(names) == len(set(names))

    @invariant()
    def the_moment_can_be_read(self) -> None:
        state = self.session.moment.state
        assert set(state.hosts) == set(self.session.history.start.hosts)
        assert all(flight.due_us >= 0 for flight in state.flights.values())

    @invariant()
    def nothing_that_was_recorded_changes(self) -> None:
        for branch in self.session.history.branches:
            known = self.seen.setdefault(branch.number, [])
            records = list(branch.records(0, len(known)))
            assert len(records) == len(known)
            assert all(a is b for a, b in zip(records, known, strict=True))
            known.extend(branch.records(len(known)))

    @invariant()
    def time_never_runs_back(self) -> None:
        for branch in self.session.history.branches:
            times = [record.time_us for record in branch.records(max(0, len(branch) - 200))]
            assert times == sorted(times)

    @invariant()
    def nothing_is_violated(self) -> None:
        assert not unexpected_violations(self.session.checker)


TestRandomSessionEdits = pytest.mark.slow(RandomSessionEdits.TestCase)
TestRandomSessionEdits.settings = settings(stateful_step_count=25)

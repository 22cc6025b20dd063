"""Tests that two linked branches always show the same time."""

from collections.abc import Callable
from fractions import Fraction
from typing import Any

import pytest
from hypothesis import settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, invariant, rule

from raftviz.core.compare.event_differences import Side
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.session.branch_simulator import MAX_EVENTS_A_TICK
from raftviz.core.session.edits import delete_branch
from raftviz.core.session.linked_cursors import BOTH_SIDES, LinkedCursors
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Edit
from raftviz.core.sim.actions.types import Crash, Timeout
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.tools.search.random.campaign import random_settings, unexpected_violations
from raftviz.tools.search.random.random_user import RandomSource, random_act
from tests.core.compare.branch_pairs import paired_events
from tests.random_runs import runs


def opened(seed: int = 4, until_ms: float = 600, **changes: Any) -> Session:
    """Return a session with a cluster that has run until this time."""
    session = Session.of_settings(Settings(seed=seed, **changes))
    session.advance_to(ms(until_ms), 100_000)
    return session


def parted(act: str = "crash leader", at_ms: float = 400) -> LinkedCursors:
    """Link a branch without the action and a branch in which the action happens at ``at_ms``."""
    session = opened(requests_us=ms(50))
    old = session.branch
    session.seek(ms(at_ms))
    session.dispatch(act_from_text(act, 5))
    return LinkedCursors(session, old)


def counts(beside: LinkedCursors) -> tuple[int, int]:
    left, right = (beside.cursor(kind).count for kind in BOTH_SIDES)
    return left, right


def time_ms(beside: LinkedCursors) -> float:
    """Return the time that both branches show, in ms."""
    (time_us,) = {int(beside.cursor(kind).time_us) for kind in BOTH_SIDES}
    return time_us / 1_000


def play(beside: LinkedCursors, milliseconds: float, frames: int = 5) -> None:
    playback = beside.session.playback
    playback.playing, playback.speed = True, Fraction(1)
    for _ in range(frames):
        beside.session.tick(milliseconds / 1_000 / frames)
        beside.follow(MAX_EVENTS_A_TICK)
    playback.playing = False


def test_seeking_on_one_side_moves_both_sides_to_the_same_time() -> None:
    beside = parted()
    assert time_ms(beside) == 400
    assert beside.cursor(Side.LEFT).branch.parent is beside.cursor(Side.RIGHT).branch
    beside.session.seek(ms(100))
    beside.follow()
    assert time_ms(beside) == 100
    assert len(set(counts(beside))) == 1


def test_playback_simulates_both_branches_until_the_same_time() -> None:
    beside = parted()
    play(beside, 700)
    assert time_ms(beside) == 1_100
    for kind in BOTH_SIDES:
        assert beside.cursor(kind).branch.time_at(len(beside.cursor(kind).branch)) > ms(600)


def test_a_step_shows_the_next_event_of_both_branches_or_of_only_one_branch() -> None:
    beside = parted()
    seen = []
    for _ in range(250):
        before = counts(beside)
        beside.step()
        after = counts(beside)
        seen.append((after[0] - before[0], after[1] - before[1]))
        time_ms(beside)
    assert set(seen) == {(1, 1), (1, 0), (0, 1)}


def test_steps_back_visit_the_same_positions_in_reverse_order() -> None:
    beside = parted()
    seen = []
    for _ in range(80):
        seen.append((counts(beside), time_ms(beside)))
        beside.step()
    for place, when in reversed(seen[1:]):
        beside.step_back()
        assert (counts(beside), time_ms(beside)) == (place, when)


def test_steps_by_message_skip_the_events_that_change_neither_side() -> None:
    by_event, by_message = parted(), parted()
    for _ in range(80):
        by_event.step()
        by_message.step_message()
        assert any(cursor.is_at_step for cursor in by_message.cursors)
    assert time_ms(by_message) > time_ms(by_event)


def test_a_step_back_before_the_point_of_divergence_moves_both_sides() -> None:
    beside = parted()
    beside.session.seek(ms(300))
    beside.follow()
    before = counts(beside)
    beside.step_back()
    assert counts(beside) == (before[0] - 1, before[1] - 1)


def test_an_action_changes_only_the_side_with_the_focus() -> None:
    beside = parted()
    beside.focus_side(Side.RIGHT)
    old = {kind: beside.cursor(kind).branch for kind in BOTH_SIDES}
    beside.session.dispatch(Timeout(2))
    beside.follow()
    assert beside.cursor(Side.LEFT).branch is old[Side.LEFT]
    assert beside.cursor(Side.RIGHT).branch.parent is old[Side.RIGHT]


def test_the_user_can_go_through_all_differences_in_both_directions() -> None:
    beside = parted()
    beside.session.go_to_start()
    beside.follow()
    way = []
    for _ in range(12):
        index = beside.next_difference()
        assert index is not None
        beside.go_to_difference(index)
        way.append((index, counts(beside), time_ms(beside)))
    assert [index for index, *_ in way] == list(range(12))
    for index, place, when in reversed(way[:-1]):
        assert beside.previous_difference() == index
        beside.go_to_difference(index)
        assert (counts(beside), time_ms(beside)) == (place, when)
    assert beside.previous_difference() is None


def test_the_search_for_the_next_difference_continues_the_simulation() -> None:
    session = opened(until_ms=100)
    old = session.branch
    session.open_branch()
    session.dispatch(Crash("leader"))  # without a leader, this only adds a note
    beside = LinkedCursors(session, old)
    assert beside.next_difference() is None
    assert beside.passed_differences == len(beside.comparison) == 1
    assert beside.settled_us > ms(1_000)


@pytest.mark.slow
def test_two_equal_branches_have_no_next_difference() -> None:
    session = opened()
    old = session.branch
    session.open_branch()
    assert LinkedCursors(session, old).next_difference() is None


def test_swapping_the_sides_keeps_the_focus_on_the_same_side() -> None:
    beside = parted()
    left, right = (beside.cursor(kind).branch for kind in BOTH_SIDES)
    beside.swap()
    assert [beside.cursor(kind).branch for kind in BOTH_SIDES] == [right, left]
    assert beside.session.branch is left
    assert beside.focus is Side.RIGHT
    assert beside.comparison.left.branch is right


def test_two_linked_sessions_show_the_same_time_and_keep_their_own_branches() -> None:
    session, other = opened(seed=4), opened(seed=5)
    beside = LinkedCursors(session, other.branch, other)
    assert not beside.is_one_history
    play(beside, 300)
    assert time_ms(beside) == 900
    beside.focus_side(Side.RIGHT)
    assert beside.session is other
    beside.session.dispatch(Crash(1))
    assert len(session.history.branches) == 1
    assert beside.comparison.settings_differ == ("seed",)
    beside.read(100_000)
    assert (beside.comparison[0].left, beside.comparison[0].right) == (0, 0)


def test_a_violation_stops_playback_and_both_sides_still_show_the_same_time(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    session, guest = opened(), opened(seed=5)
    beside = LinkedCursors(session, guest.branch, guest)
    found = Violation(ELECTION_SAFETY, 0, 3, 0, "broken", frozenset({1}))
    monkeypatch.setattr(
        session, "simulate_until", lambda _: session.checker.violations.append(found)
    )
    session.playback.playing = True
    beside.follow()
    assert not session.playback.playing
    assert time_ms(beside) == 600


def test_an_action_is_undone_on_the_side_on_which_it_was_performed() -> None:
    beside = parted()
    done: list[Edit] = []
    beside.session.on_edit = lambda edit: done.append(beside.bind_to_side(edit))
    beside.focus_side(Side.RIGHT)
    shown = {kind: beside.cursor(kind).branch for kind in BOTH_SIDES}
    beside.session.dispatch(Crash(3))
    beside.focus_side(Side.LEFT)
    done[0].undo()
    beside.leave_hidden_branches()
    assert {kind: beside.cursor(kind).branch for kind in BOTH_SIDES} == shown
    assert beside.focus is Side.RIGHT
    done[0].redo()
    assert beside.cursor(Side.RIGHT).branch is not shown[Side.RIGHT]
    assert beside.cursor(Side.LEFT).branch is shown[Side.LEFT]


def test_a_side_whose_branch_is_deleted_shows_the_nearest_branch() -> None:
    beside = parted()
    gone = beside.cursor(Side.RIGHT).branch
    delete_branch(beside.session, gone)
    beside.leave_hidden_branches()
    beside.follow()
    assert beside.cursor(Side.RIGHT).branch is beside.cursor(Side.LEFT).branch
    time_ms(beside)


@pytest.mark.slow
def test_a_long_simulation_of_one_side_does_not_block_the_window() -> None:
    session = opened(until_ms=20_000, requests_us=ms(20))
    old = session.branch
    session.seek(ms(400))
    session.dispatch(Crash(1))
    session.switch_to_branch(old)
    beside = LinkedCursors(session, session.history.branches[1])
    beside.session.go_to_end()
    assert not beside.follow(1_000)
    assert 400 < time_ms(beside) < 20_000


class RandomComparison(RuleBasedStateMachine):
    """Performs actions, plays, steps and goes to other times while two branches are compared."""

    @initialize(seed=st.integers(0, 1_000), apart=st.booleans())
    def open(self, seed: int, apart: bool) -> None:
        session = Session.of_settings(random_settings(seed))
        session.advance_to(ms(400))
        old, other = session.branch, None
        if apart:
            other = Session.of_settings(random_settings(seed))
        else:
            session.seek(ms(200))
            session.open_branch()
        self.beside = LinkedCursors(session, other.branch if other else old, other)
        self.done: list[Edit] = []
        for either_session in filter(None, (session, other)):
            either_session.on_edit = lambda edit: self.done.append(self.beside.bind_to_side(edit))

    @rule(seed=st.integers(0, 1_000))
    def act(self, seed: int) -> None:
        session = self.beside.session
        here = World.at(session.history, session.branch, count=session.count)
        if here.branch is not session.branch:  # this branch was only needed to read the state
            session.history.branches.remove(here.branch)
        session.dispatch(random_act(RandomSource(KeyedRandom(seed), 0), here))
        self.beside.follow()

    @rule()
    def undo(self) -> None:
        if self.done:
            edit = self.done.pop()
            edit.undo()
            self.beside.leave_hidden_branches()
            self.beside.follow()

    @rule(milliseconds=st.integers(1, 200))
    def play(self, milliseconds: int) -> None:
        play(self.beside, milliseconds, 3)

    @rule(part=st.floats(0, 1))
    def seek(self, part: float) -> None:
        session = self.beside.session
        session.seek(part * session.branch.time_at(len(session.branch)))
        self.beside.follow()

    @rule()
    def step_by_itself(self) -> None:
        """Step only on the side with the focus. The other side follows."""
        self.beside.session.step()
        self.beside.follow()

    @rule()
    def step(self) -> None:
        before = counts(self.beside)
        self.beside.step()
        moved = {b - a for a, b in zip(before, counts(self.beside), strict=True)}
        assert moved <= {0, 1}

    @rule()
    def step_back(self) -> None:
        before = counts(self.beside)
        self.beside.step_back()
        moved = {b - a for a, b in zip(before, counts(self.beside), strict=True)}
        assert moved <= {0, -1}

    @rule()
    def turn(self) -> None:
        self.beside.focus_side(self.beside.focus.other)

    @rule()
    def swap(self) -> None:
        self.beside.swap()

    @rule()
    def go_to_a_difference(self) -> None:
        self._go(self.beside.next_difference)

    @rule()
    def go_back_to_a_difference(self) -> None:
        self.beside.read(100_000)
        self._go(self.beside.previous_difference)

    def _go(self, find: Callable[[], int | None]) -> None:
        index = find()
        if index is not None:
            self.beside.go_to_difference(index)
            assert self.beside.passed_differences == index + 1

    @invariant()
    def both_show_one_instant(self) -> None:
        time_ms(self.beside)

    @invariant()
    def counts_and_times_belong_together(self) -> None:
        for kind in BOTH_SIDES:
            at = self.beside.cursor(kind).cursor
            assert 0 <= at.count <= len(at.branch)
            assert at.branch.time_at(at.count) <= at.time_us < at.branch.latest_us(at.count) + 1
            assert not at.branch.hidden

    @invariant()
    def what_is_the_same_has_happened_on_both_sides_or_on_neither(self) -> None:
        self.beside.read(1_000_000)
        comparison = self.beside.comparison
        left, right = counts(self.beside)
        if int(self.beside.cursor(Side.LEFT).time_us) > comparison.read_us:
            return
        for here, there in paired_events(comparison, only_equal=False):
            assert (here < left) == (there < right)

    @invariant()
    def nothing_is_violated(self) -> None:
        for cursor in (self.beside.session, self.beside.other):
            assert not unexpected_violations(cursor.checker)


TestRandomComparison = pytest.mark.long(RandomComparison.TestCase)
TestRandomComparison.settings = settings(max_examples=runs(8, 1_000), stateful_step_count=20)

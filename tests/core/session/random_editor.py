"""A simulated user of a session who performs random edits, such as actions, branches and undo."""

from collections.abc import Callable
from fractions import Fraction

from raftviz.core.session.edits import add_bookmark, delete_branch, edit_branch_label
from raftviz.core.session.event_search import ImportantEventSearch
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Edit
from raftviz.core.sim.history import BranchLabel
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World
from raftviz.tools.search.random.campaign import random_settings
from raftviz.tools.search.random.random_user import RandomSource, random_act
from tests.tools.search.random_run import WITH_RULES


class RandomEditor:
    """Performs random operations on a session. They depend only on the seed."""

    def __init__(self, seed: int) -> None:
        self.session = Session.of_settings(random_settings(seed))
        self.session.on_edit = self._did
        self.done: list[Edit] = []
        self.undone: list[Edit] = []
        self.seed = seed
        self.operations: tuple[Callable[[RandomSource], object], ...] = (
            self.act,
            self.act,
            self.act,
            self.play,
            self.play,
            self.step,
            self.step,
            self.step_back,
            self.seek,
            self.seek,
            self.step_to_notable,
            self.open_branch,
            self.switch,
            self.delete,
            self.describe,
            self.bookmark,
            self.undo,
            self.undo,
            self.redo,
        )

    def perform(self, count: int) -> Session:
        """Perform this number of random operations and return the session."""
        for number in range(count):
            dice = RandomSource(KeyedRandom(self.seed), 1_000_000 + number)
            dice.one_of(self.operations)(dice)
        return self.session

    def _did(self, edit: Edit) -> None:
        self.done.append(edit)
        self.undone.clear()

    def act(self, dice: RandomSource) -> None:
        session = self.session
        state = session.moment.state
        here = World(
            session.history, session.branch, state, World.at(session.history).cluster, None
        )
        session.dispatch(random_act(dice, here, WITH_RULES))

    def play(self, dice: RandomSource) -> None:
        session = self.session
        session.playback.playing = True
        session.playback.speed = Fraction(1)
        session.tick(dice.between(0, 200_000) / 1_000_000)
        session.playback.playing = False

    def step(self, dice: RandomSource) -> None:
        for _ in range(dice.between(1, 40)):
            self.session.step()

    def step_back(self, dice: RandomSource) -> None:
        for _ in range(dice.between(1, 20)):
            self.session.step_back()

    def step_to_notable(self, dice: RandomSource) -> None:
        for _ in ImportantEventSearch(self.session, back=dice.happens(50)).working():
            pass

    def seek(self, dice: RandomSource) -> None:
        branch = self.session.branch
        end = self.session.end_of(branch)
        if dice.happens(50) and len(branch):
            self.session.seek_event(dice.between(0, len(branch)))
        else:
            self.session.seek(dice.between(0, end + ms(5)))

    def open_branch(self, dice: RandomSource) -> None:
        self.session.open_branch()

    def switch(self, dice: RandomSource) -> None:
        self.session.switch_to_branch(dice.one_of(self.session.history.visible))

    def delete(self, dice: RandomSource) -> None:
        visible = self.session.history.visible
        if len(visible) > 1:
            delete_branch(self.session, dice.one_of(visible))

    def describe(self, dice: RandomSource) -> None:
        branch = dice.one_of(self.session.history.visible)
        name = f"name {dice.between(1, 1000)}"
        if name not in self.session.branch_names():
            note = dice.one_of(("", "one line", 'two\n  "lines" # both', "a\n\nb  \n"))
            edit_branch_label(self.session, branch, BranchLabel(name, note, dice.between(0, 9)))

    def bookmark(self, dice: RandomSource) -> None:
        add_bookmark(self.session, note=dice.one_of(("", "look at S3\nand S4")))

    def undo(self, dice: RandomSource) -> None:
        if self.done:
            self.undone.append(self.done.pop())
            self.undone[-1].undo()

    def redo(self, dice: RandomSource) -> None:
        if self.undone:
            self.done.append(self.undone.pop())
            self.done[-1].redo()

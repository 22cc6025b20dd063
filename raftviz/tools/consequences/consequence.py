"""What a wrong answer causes, as two continuations: one with this answer, and one with Raft's answer."""

from collections.abc import Generator
from typing import Literal

import attrs

from raftviz.core.explain.findings.receipts import receipts_at, tickets_for_one_seat
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import ELECTION_SAFETY
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.decisions import answering
from raftviz.core.sim.actions.moves import Whiteboard, whiteboard_obstacle
from raftviz.core.sim.actions.variants import EnableVariant
from raftviz.core.sim.decisions.decision import DELETE, LEAD, STEP_DOWN, OpenDecision
from raftviz.core.sim.world import World
from raftviz.raft.sentences import Text
from raftviz.raft.state_machine import passenger_of
from raftviz.tools.consequences import result_text
from raftviz.tools.consequences.caution import Caution
from raftviz.tools.consequences.delay import AwaitedEvent, GoalDelay, find_delay, goal_event
from raftviz.tools.consequences.double_sale import with_double_sale
from raftviz.tools.consequences.future import Future, Scene, harms_of, play_scene
from raftviz.tools.consequences.harm import MOST_MOVES, find_harm
from raftviz.tools.consequences.other_past import OtherPast, other_pasts
from raftviz.tools.consequences.passenger_text import passenger_sentences
from raftviz.tools.consequences.scene_text import scene_text

Kind = Literal["harm", "delay", "none"]

_MOST_LONG_ACTIONS = 11
"""The most scenes after the decision, if no short way to a harm exists."""

NO_DELAY_FOUND = "Nothing breaks, and raftviz found no delay in this run."


@attrs.frozen
class Continuation:
    """The scenes after a decision, and a line about the result. The first scene is the decision itself.

    Only the scenes after a wrong answer are played, so only these have ``phrases``.
    """

    scenes: tuple[Scene, ...]
    phrases: tuple[Text, ...]
    ending: str
    past: OtherPast | None = None
    """How the cluster has come to the decision, if not as in the user's run."""
    delay: AwaitedEvent | None = None
    """If the wrong answer delays a goal, where this continuation reaches the goal."""

    @property
    def texts(self) -> tuple[str, ...]:
        """The ``phrases`` as plain words."""
        return tuple(map(str, self.phrases))

    def origin(self, start: Cursor) -> Cursor:
        """Return where the continuation leaves the run that has the decision at ``start``."""
        return self.past.origin if self.past else start

    def open(self, checker: Checker, start: Cursor, name: str) -> list[Cursor]:
        """Add the continuation as a new branch. Return the positions before its scenes and after each."""
        start = self.origin(start)
        world = World.at(
            checker.history,
            start.branch,
            count=start.count,
            time_us=int(start.time_us),
            new_branch=name,
            watcher=checker,
        )
        if self.past:
            self.past.replay(world)
        ends = [Cursor(world.branch, len(world.branch), world.time_us)]
        for scene in self.scenes:
            play_scene(world, scene)
            ends.append(Cursor(world.branch, len(world.branch), world.time_us))
        return ends


@attrs.frozen
class Consequence:
    """What a wrong answer causes. After a harm, ``rafts`` has the same actions as ``yours``."""

    kind: Kind
    yours: Continuation
    rafts: Continuation
    outcome: str = ""
    """For a harm or a delay, the main sentence of the ending of ``yours``."""


_Search = Generator[None, None, Consequence | None]


def find_consequence(
    checker: Checker, start: Cursor, decision: OpenDecision, answer: int, most: int = MOST_MOVES
) -> Generator[None, None, Consequence]:
    """Find what a wrong answer at the position ``start`` causes. The history does not change.

    The generator yields after each few milliseconds of work. Each search tries at most ``most`` moves.
    """
    plain = yield from find_plain_consequence(checker, start, decision, answer, most)
    if plain.kind == "harm" or not decision.is_unsafe(answer):
        return plain
    teller = _Teller(Future.at(checker, start), decision)
    left_alone = teller.after(answer)
    left_alone.settle()
    if left_alone.harm is not None:  # Raft's answer does not prevent it.
        return plain
    if found := (yield from teller.search_long_harm(answer, most)):
        return found
    for past in other_pasts(start, decision):
        future = Future.at(checker, past.origin)
        same = past.replay(future.world)
        yield
        if same and (found := (yield from _Teller(future, same, past).search_harm(answer, most))):
            return found
    return plain


def find_plain_consequence(
    checker: Checker, start: Cursor, decision: OpenDecision, answer: int, most: int = MOST_MOVES
) -> Generator[None, None, Consequence]:
    """Perform only the first search of ``find_consequence``, which continues the cluster as it is."""
    teller = _Teller(Future.at(checker, start), decision)
    decided, by_raft = teller.after(answer), teller.after(decision.right)
    if why_harmless := decision.why_harmless(answer):
        simple = "Raft waits anyway to keep its rule simple."
        return teller.of_no_effect(decided, by_raft, str(why_harmless), simple)
    is_unsafe = decision.is_unsafe(answer)
    if is_unsafe and (found := (yield from teller.search_short_harm(answer, most))):
        return found
    # Among the unsafe answers, only a deletion takes work back.
    can_delay = not is_unsafe or decision.name == DELETE
    waiting = decided.fork()
    waiting.caution = None if is_unsafe else Caution(decision, answer)
    risk = result_text.of_risk(decision, answer) if is_unsafe else ""
    if can_delay and (delay := (yield from find_delay(waiting, by_raft, decision))):
        return teller.of_delay(delay, risk)
    return teller.of_no_effect(decided, by_raft, risk or NO_DELAY_FOUND, "This is what Raft does.")


class _Teller:
    """Searches from one position, repeats the scenes that it has found, and writes their texts."""

    def __init__(
        self, start: Future, decision: OpenDecision, past: OtherPast | None = None
    ) -> None:
        self._start, self._decision, self._past = start, decision, past
        start.harms = harms_of(decision)

    def after(self, answer: int) -> Future:
        future = self._start.fork()
        future.begin(answering(self._decision, answer))
        return future

    def search_harm(self, answer: int, most: int) -> _Search:
        found = yield from self.search_short_harm(answer, most)
        return found or (yield from self.search_long_harm(answer, most))

    def search_short_harm(self, answer: int, most: int) -> _Search:
        harmed = yield from find_harm(self.after(answer), self._decision, most)
        return self.of_harm(harmed) if harmed else None

    def search_long_harm(self, answer: int, most: int) -> _Search:
        """Search on the whiteboard if possible, where no heartbeat repairs the mistake by itself."""
        decided = self.after(answer)
        settings, network = decided.world.settings, decided.world.network
        if not network.is_whiteboard and not whiteboard_obstacle(settings, network):
            decided.begin(Whiteboard(is_on=True))
        harmed = yield from find_harm(decided, self._decision, most, _MOST_LONG_ACTIONS)
        return self.of_harm(harmed) if harmed else None

    def of_harm(self, harmed: Future) -> Consequence | None:
        """Tell a harm. If it lets two leaders sell one seat, play on until they have."""
        longer = with_double_sale(harmed, self._decision.server.id)
        has_sold_twice = bool(tickets_for_one_seat(receipts_at(harmed.world.moment)))
        if has_sold_twice and "commits" in self._decision.untaught:
            longer = harmed
        found = self._beside_raft(longer, is_double_sale=True) if longer else None
        return found or self._beside_raft(harmed)

    def _beside_raft(self, harmed: Future, *, is_double_sale: bool = False) -> Consequence | None:
        """Return None if the same actions do harm with Raft's answer, too, for example because of a bug."""
        assert harmed.harm is not None
        rafts, (first, *later) = self._start.fork(), harmed.scenes
        for scene in (
            attrs.evolve(first, act=answering(self._decision, self._decision.right)),
            *later,
        ):
            is_wrong_rule = isinstance(scene.act, EnableVariant)
            rafts.repeat(attrs.evolve(scene, act=None) if is_wrong_rule else scene)
        rafts.settle()  # The harm has ended the last scene early, so its effects must still arrive.
        rafts.note_harm()
        if rafts.harm is not None:
            return None
        yours, kept = result_text.of_harm(harmed.harm, self._decision, harmed.world, rafts.world)
        outcome = yours
        if is_double_sale:
            if tickets_for_one_seat(receipts_at(rafts.world.moment)):
                return None
            outcome = result_text.of_double_sale(harmed.world)
            if harmed.harm.property is ELECTION_SAFETY:
                yours, kept = f"{yours} {outcome}", ""  # The passengers' fates follow.
            else:
                yours, kept = outcome, "No seat is sold twice."
        if self._decision.name in (LEAD, STEP_DOWN):
            decided = self.after(self._decision.right).world
            kept += result_text.of_later_role(self._decision.server.id, decided, rafts.world)
        lost = None if is_double_sale else result_text.lost_entry(harmed.harm, harmed.world)
        told = passenger_of(lost.text) if lost else ""
        found = self._consequence("harm", harmed, rafts, (yours, kept), told)
        return attrs.evolve(found, outcome=outcome)

    def of_no_effect(self, decided: Future, by_raft: Future, yours: str, rafts: str) -> Consequence:
        decided.settle()
        by_raft.settle()
        return self._consequence("none", decided, by_raft, (yours, rafts))

    def of_delay(self, delay: GoalDelay, risk: str) -> Consequence:
        yours, rafts = result_text.of_delay(delay, self._start.world, self._decision)
        endings = " ".join((*yours, risk)).strip(), rafts
        found = self._consequence("delay", delay.yours, delay.rafts, endings, delay.goal.passenger)
        late, soon = result_text.delay_labels(delay, self._start.world)
        decided = len(self._start.world.branch) + 1

        def awaiting(told: Continuation, world: World, time_us: int, words: str) -> Continuation:
            event = goal_event(delay.goal, world, decided, time_us)
            return attrs.evolve(told, delay=AwaitedEvent(event, words))

        world = delay.yours.world
        return Consequence(
            found.kind,
            found.yours if delay.is_missed else awaiting(found.yours, world, world.time_us, late),
            awaiting(found.rafts, delay.rafts.world, delay.reached_us, soon),
            yours[0],
        )

    def _consequence(
        self, kind: Kind, yours: Future, rafts: Future, endings: tuple[str, str], told: str = ""
    ) -> Consequence:
        """Tell the scenes, and add all passengers to Raft's ending, except the one that it has ``told``."""
        world, texts = self._start.fork().world, []
        for scene in yours.scenes:
            before, is_decisive = world.moment, kind == "harm" and scene is yours.scenes[-1]
            play_scene(world, scene)
            after = world.moment
            texts.append(
                scene_text(self._decision, scene.act, before, after, is_decisive=is_decisive)
            )
        moments = self._start.world.moment, yours.world.moment, rafts.world.moment
        fates = passenger_sentences(*moments, self._decision.server.id, told)
        return Consequence(
            kind,
            Continuation(yours.scenes, (*texts,), endings[0], self._past),
            Continuation(rafts.scenes, (), " ".join((endings[1], *fates)).strip(), self._past),
        )

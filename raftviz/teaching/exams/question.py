"""Draw one question of an exam for all groups, from the recipes of the rounds.

A question has three parts, which are different cases. In one or two of them the server acts, and in the others it
holds back. All groups get the same cases and sizes of the cluster, so they are equally hard. The order and the
numbers differ.
"""

from collections.abc import Generator
from itertools import count
from random import Random
from typing import Annotated

import attrs
from msgspec import Meta

from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.world import World
from raftviz.raft.algorithm import receive
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.teaching.exams.part_choice import choose_recipes
from raftviz.teaching.exams.puzzle_part import PuzzlePart, drawing_equal_puzzles, puzzle_part
from raftviz.teaching.exams.question_part import MOST_ENTRIES, ExamPart, Text, part_of
from raftviz.teaching.puzzles.kinds import PUZZLES
from raftviz.teaching.rounds.situation import Recipe, RoundSituation, UnfitError
from raftviz.teaching.rounds.topics import TOPICS, QuestionForm

PARTS, PART_POINTS = 3, 3
QUESTION_POINTS = PARTS * PART_POINTS
MOST_GROUPS = 2 * PARTS

_PartsOfGroup = Annotated[
    tuple[ExamPart | PuzzlePart, ...], Meta(min_length=PARTS, max_length=PARTS)
]

_PAST_LEADERS = 5
_MOST_DRAWS = 200
_DRAWS_FOR_VARIETY = 3
"""After this number of draws, a part can have the same numbers as another part."""


@attrs.frozen
class ExamQuestion:
    """A question with the ``parts`` of each group. ``topic`` is an id in ``TOPICS`` or ``PUZZLES``."""

    topic: str
    title: Text
    task: Text
    parts: Annotated[tuple[_PartsOfGroup, ...], Meta(min_length=1, max_length=MOST_GROUPS)]


def drawing_question(topic: str, seed: str, groups: int) -> Generator[None, None, ExamQuestion]:
    """Return a question about a topic. Yield after each few milliseconds of work.

    Equal arguments give equal questions. Further groups do not change the parts of the first groups.
    """
    chance = Random(f"{topic} {seed}")
    if kind := PUZZLES.get(topic):
        puzzles = yield from drawing_equal_puzzles(topic, chance, groups)
        by_group = tuple((*map(puzzle_part, of_group),) for of_group in puzzles)
        return ExamQuestion(topic, kind.title, kind.task, by_group)
    form = TOPICS[topic].form
    recipes = choose_recipes(chance, topic)
    drawn: list[tuple[ExamPart, ...]] = []
    seen: set[object] = set()
    for group, order in enumerate(_orders(chance)[:groups]):
        taken = [_answers([*other]) for other in drawn[group - group % PARTS :]]
        parts: list[ExamPart] = []
        while not parts or _answers(parts) in taken:
            parts = []
            for at in order:
                parts.append(_draw_part(recipes[at], chance, form, seen))
                yield
        drawn.append((*parts,))
    return ExamQuestion(topic, form.title, form.task, (*drawn,))


def _answers(parts: list[ExamPart]) -> list[object]:
    return [part.answer for part in parts]


def _orders(chance: Random) -> list[tuple[int, ...]]:
    """Return the order of the recipes for each group. The first recipe has the same place only three groups apart."""
    shifts = chance.sample(range(PARTS), PARTS)
    return [order[at:] + order[:at] for order in ((0, 1, 2), (0, 2, 1)) for at in shifts]


def _draw_part(recipe: Recipe, chance: Random, form: QuestionForm, seen: set[object]) -> ExamPart:
    """Return a part whose numbers are not in ``seen``, and add them."""
    for attempt in count():
        try:
            situation = RoundSituation(recipe, chance, past_leaders=_PAST_LEADERS)
            part = _prepared(situation.decision, situation.world, form)
        except UnfitError:
            if attempt >= _MOST_DRAWS:
                raise
            continue
        given = part.given
        numbers = (
            situation.decision.case,
            given.servers,
            given.state[0],
            given.log,
            given.fields,
            given.further,
        )
        if numbers not in seen or attempt >= _DRAWS_FOR_VARIETY:
            seen.add(numbers)
            return part
    raise AssertionError


def _prepared(decision: OpenDecision, world: World, form: QuestionForm) -> ExamPart:
    """Return the part about a decision. Raises UnfitError if a sheet cannot show all that it depends on."""
    me, flight = decision.server, decision.flight
    after = receive(world.cluster_of(me.id), me, flight.source, flight.message).server
    is_saved = world.hosts[me.id].disk.durable == me.persistent
    last = flight.message.last_new_index if isinstance(flight.message, AppendEntriesRequest) else 0
    if max(me.log.last_index, last) > MOST_ENTRIES or not is_saved:
        raise UnfitError
    asked = form.asked or decision.name
    return part_of(
        asked, open_decisions(world, flight).get(asked, decision), after, len(world.hosts)
    )

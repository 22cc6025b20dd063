"""Draw one question of an exam for all groups, from the recipes of the rounds.

A question has three parts, which are different cases. In one or two of them the server acts, and in the others it
holds back. All groups get the same cases and sizes of the cluster, so they are equally hard. The order and the
numbers differ.
"""

from collections.abc import Generator
from itertools import count
from random import Random

from raftviz.core.sim.decisions.open_decisions import open_decisions
from raftviz.core.sim.world import World
from raftviz.raft.algorithm import receive
from raftviz.system.immutable import value
from raftviz.teaching.exams.question_part import ExamPart, part_of
from raftviz.teaching.rounds.round_builder import RoundBuilder, UnfitError
from raftviz.teaching.rounds.topics import TOPICS, QuestionForm, Recipe, Topic

PARTS, PART_POINTS = 3, 3
QUESTION_POINTS = PARTS * PART_POINTS
MOST_GROUPS = 2 * PARTS
MOST_ENTRIES = 8
"""The length of the longest log that fits on a sheet."""

_MOST_DRAWS = 200
_DRAWS_FOR_VARIETY = 3
"""After this number of draws, a part can have the same numbers as another part."""


@value
class ExamQuestion:
    """A question with the ``parts`` of each group."""

    form: QuestionForm
    parts: tuple[tuple[ExamPart, ...], ...]


class _LongSituation(RoundBuilder):
    """A situation with a longer past than in a round, so that its logs and terms vary more."""

    def __init__(self, chance: Random, servers: int) -> None:
        super().__init__(chance, servers, chance.randrange(1, 10**6))
        self.world = World.at(self.world.history)  # Without the checker, it is faster.

    def begin(self, leader: int) -> None:
        everyone = self.me, self.a, self.b
        for entries in (self.chance.randint(1, 2), self.chance.randint(0, 1)):
            server = self.chance.choice(everyone)
            self.elect(server, *everyone)
            self.write(server, *everyone, times=entries)
        self._values = [*range(1, 10)]
        super().begin(leader)


def drawing_question(topic: str, seed: str, groups: int) -> Generator[None, None, ExamQuestion]:
    """Return a question about a topic. Yield after each few milliseconds of work.

    Equal arguments give equal questions. Further groups do not change the parts of the first groups.
    """
    chance, form = Random(f"{topic} {seed}"), TOPICS[topic].form
    recipes = _three_recipes(chance, TOPICS[topic], TOPICS[form.related or topic])
    sizes = [chance.choice(recipe.sizes) for recipe in recipes]
    drawn: list[tuple[ExamPart, ...]] = []
    seen: set[object] = set()
    for group, order in enumerate(_orders(chance)[:groups]):
        taken = [_answers([*other]) for other in drawn[group - group % PARTS :]]
        parts: list[ExamPart] = []
        while not parts or _answers(parts) in taken:
            parts = []
            for at in order:
                parts.append(_draw_part(chance, recipes[at], sizes[at], form, seen))
                yield
        drawn.append((*parts,))
    return ExamQuestion(form, (*drawn,))


def _answers(parts: list[ExamPart]) -> list[object]:
    return [part.answer for part in parts]


def _orders(chance: Random) -> list[tuple[int, ...]]:
    """Return the order of the recipes for each group. The first recipe has the same place only three groups apart."""
    shifts = chance.sample(range(PARTS), PARTS)
    return [order[at:] + order[:at] for order in ((0, 1, 2), (0, 2, 1)) for at in shifts]


def _three_recipes(chance: Random, own: Topic, related: Topic) -> list[Recipe]:
    """Return recipes that are as different as possible. The first has the outcome that occurs only once."""
    two = [chance.choice(own.acts), chance.choice(own.holds_back)]

    def likeness(recipe: Recipe) -> tuple[bool, int, int]:
        shared = [
            (recipe.case is other_recipe.case) + (_function(recipe) is _function(other_recipe))
            for other_recipe in two
        ]
        return recipe in two, max(shared), sum(shared)

    acts = own.acts + related.acts
    others = acts + own.holds_back + related.holds_back
    third = min(chance.sample(others, len(others)), key=likeness)
    return [*(reversed(two) if third in acts else two), third]


def _function(recipe: Recipe) -> object:
    return getattr(recipe.prepare, "func", recipe.prepare)


def _draw_part(
    chance: Random, recipe: Recipe, servers: int, form: QuestionForm, seen: set[object]
) -> ExamPart:
    """Return a part whose numbers are not in ``seen``, and add them."""
    for attempt in count():
        situation = _LongSituation(chance, servers)
        try:
            part = _prepared(situation, recipe, form)
        except UnfitError:
            if attempt >= _MOST_DRAWS:
                raise
            continue
        given = part.given
        numbers = (recipe.case, given.servers, given.state[0], given.log, given.fields)
        if numbers not in seen or attempt >= _DRAWS_FOR_VARIETY:
            seen.add(numbers)
            return part
    raise AssertionError


def _prepared(situation: RoundBuilder, recipe: Recipe, form: QuestionForm) -> ExamPart:
    """Return the part of a recipe. Raises UnfitError if a sheet cannot show all that it depends on."""
    decision, world = recipe.prepare(situation), situation.world
    me, flight = decision.server, decision.flight
    after = receive(world.cluster_of(me.id), me, flight.source, flight.message).server
    is_saved = world.hosts[me.id].disk.durable == me.persistent
    is_too_long = (
        max(me.log.last_index, getattr(flight.message, "last_new_index", 0)) > MOST_ENTRIES
    )
    if decision.case is not recipe.case or is_too_long or not is_saved:
        raise UnfitError
    asked = form.asked or decision.name
    return part_of(
        asked, open_decisions(world, flight).get(asked, decision), after, len(world.hosts)
    )

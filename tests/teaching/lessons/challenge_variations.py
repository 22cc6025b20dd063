"""Plays random variations of a challenge's solution, under its wrong rule or under Raft's.

``python -m tests.teaching.lessons.challenge_variations`` prints how many of them win.

Some must win under the wrong rule, and none under Raft's.
"""

from collections.abc import Iterator
from itertools import islice
from random import Random

import attrs

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.mishaps import failing_moves
from raftviz.core.offers.offer import possible
from raftviz.core.session.selection import PickedClient, PickedMessage, PickedServer
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import MISHAP, ActionError
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.trials import action_of, solution_of
from tests.course import shipped_lessons

VARIATIONS = 200

CHALLENGES = [
    found.lesson
    for found in shipped_lessons()
    if found.lesson.rules and found.lesson.rules.counts_moves
]


def under_raft(lesson: Lesson) -> Lesson:
    """Return the challenge without its wrong rule."""
    assert len(lesson.settings.variants) == 1
    return attrs.evolve(lesson, settings=attrs.evolve(lesson.settings, variants=()))


def solution_clicks(run: LessonRun) -> Iterator[acts.Action]:
    """Yield the actions of the solution as the cards offer them, with one receiver at a time."""
    for act in map(action_of, solution_of(run.current)):
        if isinstance(act, acts.Elect):
            yield acts.Elect(act.sender)
            yield from (acts.ReachVoters(act.sender, (voter,)) for voter in act.receivers or ())
        elif isinstance(act, acts.Copy):
            yield from (attrs.evolve(act, receivers=(server,)) for server in act.receivers)
        else:
            yield attrs.evolve(act, client=None) if isinstance(act, acts.Request) else act


def play(run: LessonRun, moves: Iterator[acts.Action]) -> list[acts.Action]:
    """Make the possible moves until the challenge is won, and return them."""
    made = []
    for move in moves:
        try:
            run.session.dispatch(run.session.as_meant(move))
        except ActionError:
            continue
        made.append(move)
        run.session.come_to_rest()
        run.observe()
        assert all(map(run.lesson.rules.allows, move.needed_permissions)), move
        if run.current.is_done:
            break
    return made


def winning_variations(lesson: Lesson, count: int = VARIATIONS) -> Iterator[list[acts.Action]]:
    """Yield the moves of each variation that wins, and differs from the solution."""
    for run, moves in variations(lesson, count):
        solution = [*solution_clicks(run)]
        made = play(run, moves)
        if run.current.is_done and made != solution[: len(made)]:
            yield made


def variations(lesson: Lesson, count: int) -> Iterator[tuple[LessonRun, Iterator[acts.Action]]]:
    """Yield a new run for each variation, and the moves to play in it."""
    for seed in range(count):
        run = LessonRun(lesson)
        yield run, _variation(run, [*solution_clicks(run)], Random(f"{lesson.name} {seed}"))


def _variation(
    run: LessonRun, solution: list[acts.Action], chance: Random
) -> Iterator[acts.Action]:
    """Yield the solution with one to three edits. A new move is chosen when its turn has come."""
    kinds = ["insert", "delete", "swap", "change"]
    if run.lesson.rules.allows(MISHAP):
        kinds.append("mishap")
    moves, places = [*solution], range(len(solution))
    edits = {at: chance.choice(kinds) for at in chance.sample(places, chance.randint(1, 3))}
    for at in (at for at, edit in edits.items() if edit == "swap"):
        moves[at - 1], moves[at] = moves[at], moves[at - 1]
    for at, move in enumerate(moves):
        edit = edits.get(at)
        if edit in ("insert", "change"):
            yield from islice(offered_moves(run.session.moment, chance), 1)
        if edit == "mishap" and not move.why_not(run.session.moment.state):
            failing = [found.move for found in failing_moves(move, run.session.moment)]
            yield chance.choice(failing or [move])
        elif edit not in ("delete", "change"):
            yield move


def offered_moves(moment: Moment, chance: Random) -> Iterator[acts.Action]:
    """Yield a random move from the menu of each thing, in random order."""
    state = moment.state
    things = [
        None,
        *map(PickedServer, state.hosts),
        *map(PickedClient, state.clients),
        *map(PickedMessage, state.flights),
    ]
    for thing in chance.sample(things, len(things)):
        offers = possible(offers_for(moment, thing))
        while offers:
            offer = chance.choice(offers)
            offers = possible(offer.choices)
            if not offer.is_group:
                yield offer.action


if __name__ == "__main__":
    for challenge in CHALLENGES:
        wrong, raft = (
            len([*winning_variations(one)]) for one in (challenge, under_raft(challenge))
        )
        print(f"{challenge.name}: {wrong} win under the wrong rule, and {raft} under Raft's")  # noqa: T201 - the result of the campaign
        assert wrong
        assert not raft

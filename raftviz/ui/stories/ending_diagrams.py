"""Chooses what the diagrams of endings show. This module needs no Qt."""

from collections.abc import Sequence
from itertools import count

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.running.against_raft import same_stops_with_raft
from raftviz.tools.consequences.consequence import Continuation
from raftviz.tools.search.verdict.model import StoryMove
from raftviz.ui.stage.diagram.events.comparison import compared
from raftviz.ui.stage.diagram.events.scope import DiagramHeading, DiagramScope, StoryOutline
from raftviz.ui.stories.session import ContinuationSession

YOU_DECIDE = "you decide"
WITH_YOUR_RULE, WITH_RAFTS_RULE = "With your rule", "With Raft's rule"
SHOW_CARDS, SHOW_DIAGRAM, SHOW_OTHER_RUN = (
    "Show the cards",
    "Show the diagram",
    "Show the other run",
)

LEAST_MOVES = 3
"""A story begins at the move in which its bug matters, unless fewer moves than these would remain."""


def first_played(moves: Sequence[StoryMove], least_moves: int = LEAST_MOVES) -> int:
    """Return the index of the move with which the story of a verdict begins. The earlier ones are its past."""
    first = next((at for at, move in enumerate(moves) if move.in_raft), len(moves))
    return max(0, min(first, len(moves) - least_moves))


def last_moves(
    run: Session, moves: Sequence[StoryMove], texts: Sequence[str]
) -> ContinuationSession:
    """Return the last moves of a verdict's story, one for each text. ``run`` shows the end of the story."""
    counts = [0, *(move.end for move in moves[:-1])][-len(texts) :]
    stops = [Cursor(run.branch, count, run.branch.time_at(count)) for count in counts]
    played = ContinuationSession(run.checker, [*stops, run.cursor], texts, run.spoilers.secrecy)
    played.harms += tuple(violation.property for violation in run.violations[-1:])
    return played


def scope_of(run: ContinuationSession, first_number: int = 1) -> DiagramScope:
    """Go to the end of a run, and return the scope of its moves. A move without a sentence has no number."""
    run.finish(-1)
    numbers = count(first_number)
    story = StoryOutline(
        tuple(stop.count for stop in run.stops),
        tuple(str(next(numbers)) if text else "" for text in run.texts),
        run.staging.own_server,
    )
    return DiagramScope(run.moment, story.stops[0], tuple(run.violations), story=story)


def decision_scope(run: ContinuationSession, told: Continuation, title: str) -> DiagramScope:
    """Return the scope of a run that begins with an answer. The server follows it in the next event."""
    scope = scope_of(run)
    if told.delay is not None:
        story = attrs.evolve(scope.story, awaited=told.delay.event, delay_words=told.delay.words)
        scope = attrs.evolve(scope, story=story)
    heading = DiagramHeading(title)
    return attrs.evolve(scope, focus=scope.first + 1, focus_words=YOU_DECIDE, heading=heading)


def beside_raft(
    run: ContinuationSession, first_number: int = 1, *, corrects_answers: bool = False
) -> tuple[ContinuationSession, tuple[DiagramScope, DiagramScope]]:
    """Repeat a run with Raft's rules. Return Raft's run at its end, and the scopes of both runs."""
    yours = scope_of(run, first_number)
    moments = [Moment(run.history, run.branch, it.count, int(it.time_us)) for it in run.stops]
    checker, stops = same_stops_with_raft(moments, corrects_answers=corrects_answers)
    raft = ContinuationSession(checker, stops, run.texts, run.spoilers.secrecy)
    raft.harms, raft.spoilers.staged = run.harms, run.spoilers.staged
    own, correct = compared(yours, scope_of(raft, first_number))
    # The runs can part before the first sentence, for example in what a server saves.
    first = own.first if own.focus is None else min(own.first, own.focus)
    return raft, (attrs.evolve(own, first=first), attrs.evolve(correct, first=first))

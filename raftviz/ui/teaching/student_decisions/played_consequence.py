"""Prepares what students see after a wrong answer: a run that plays, and then two endings.

After a wrong decision for a server, the student's own cluster continues. After a wrong belief about
a rule, the stored story of the matching bug plays. On a slide, the story continues the slide's
cluster instead, if possible.
The window, slides and homework pages all show the result.
"""

from collections.abc import Generator

import attrs

from raftviz.core.explain.event_words.clauses import Voice
from raftviz.core.reference.rulebook import RULES
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.details import Details
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.core.sim.staging import WATCHED_STORY
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import capitalized
from raftviz.tools.consequences.consequence import Consequence
from raftviz.tools.consequences.future import harms_of
from raftviz.tools.search.verdict.adapted import adapted_verdict
from raftviz.tools.search.verdict.continued import continued_verdict
from raftviz.tools.search.verdict.model import Safety, Verdict
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.tools.search.verdict.story import shown_scenario
from raftviz.ui.stage.diagram.events.comparison import compared
from raftviz.ui.stories.ending_diagrams import (
    LEAST_MOVES,
    WITH_RAFTS_RULE,
    WITH_YOUR_RULE,
    beside_raft,
    decision_scope,
    first_played,
    last_moves,
    scope_of,
)
from raftviz.ui.stories.ending_tables import ending_tables, harm_tables
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import RunEnding, SideStory

UNCOVERED = "Now you can see all the servers."
SAME_CLUSTER = "Let's go back to the cluster from the question."

_WITHOUT_STORY = {
    "one_follower_is_enough": (
        "cluster 4 latency=10ms check_quorum=on\ntimeout S1\nat 30ms partition S1 S2\nat 400ms",
        "A server stays the leader without a majority.",
    ),
    "hand_over_too_early": (
        "cluster 2 latency=10ms disk=0ms\ntimeout S2\nat 20ms transfer S1\nat 50ms",
        "A leader transfers leadership to a server that's missing an entry.",
    ),
}
"""The run and its ending for bugs that violate a property, but are only slower according to their verdict."""


def of_decision(
    home: Session,
    start: Cursor,
    decision: OpenDecision,
    found: Consequence,
    answer_name: str = "your answer",
    details: Details | None = None,
) -> SideStory:
    """Prepare what was ``found`` for the decision at ``start``, by default with the details of ``home``."""
    yours, rafts = (
        ContinuationSession.of_continuation(home, start, told, title, decision.server.id, details)
        for told, title in ((found.yours, answer_name), (found.rafts, "Raft's answer"))
    )
    yours.harms = harms_of(decision)
    titles, tables = ending_tables(yours, rafts, decision, found.kind)
    opening, premise = UNCOVERED, ""
    if past := found.yours.past:
        voice = Voice(STANDARD_NAMING, decision.server.id)
        premise = ", if requests are lost"
        opening = (
            f"Nothing was lost this time. But suppose the requests from {voice.names(past.sender)} hadn't "
            f"reached {voice.names(*past.unreached)}."
        )
    tone = "broken" if found.kind == "harm" else "strong"
    own = decision_scope(yours, found.yours, f"With {answer_name}{premise}")
    correct = decision_scope(rafts, found.rafts, f"With {rafts.branch.name}{premise}")
    rules = [function.__name__ for function in RULES[decision.case.rule].code]
    story = attrs.evolve(correct.story, numbers=own.story.numbers)
    scopes = compared(own, attrs.evolve(correct, story=story), rules)
    endings = (
        RunEnding(titles[0] + premise, tables[0], found.yours.ending, tone, scopes[0]),
        RunEnding(titles[1] + premise, tables[1], found.rafts.ending, "good", scopes[1]),
    )
    yours.rewind()
    has_premise = past is not None
    has_bad_luck = has_premise or any(_is_bad_luck(scene.act) for scene in found.yours.scenes)
    return SideStory(
        yours,
        opening,
        endings=endings,
        has_premise=has_premise,
        has_bad_luck=has_bad_luck,
    )


def _is_bad_luck(act: acts.Action | None) -> bool:
    """Return whether an action is a fault, a timeout, or the end of reliable delivery."""
    if isinstance(act, acts.Whiteboard):
        return act.is_on
    if isinstance(act, acts.ExchangeMove) and act.reach.mishap:
        return True
    return isinstance(act, acts.Crash | acts.Timeout | acts.Elect | acts.SplitAction | acts.Drop)


def of_belief(
    home: Session, variant: str, details: Details | None = None, opening: str = ""
) -> SideStory:
    """Prepare the story of a bug, by default with the details that the session ``home`` shows."""
    verdict, difference = stored_verdict([variant]), ""
    if verdict is not None:
        verdict, difference = adapted_verdict(verdict, home.history.settings.options)
    story = of_changed_rule(variant, of_story(home.spoilers.secrecy, details), verdict=verdict)
    return attrs.evolve(story, opening=f"{opening or story.opening} {difference}".strip())


def of_belief_here(
    home: Session, asked: Cursor, variant: str, details: Details
) -> Generator[None, None, SideStory | None]:
    """Return a story that continues ``home`` from ``asked`` and shows a bug's harm, or None."""
    verdict = stored_verdict([variant])
    end = Moment(home.history, asked.branch, asked.count, int(asked.time_us))
    if verdict is None or not (found := (yield from continued_verdict(verdict, end))):
        return None
    secrecy, (verdict, moves) = of_story(home.spoilers.secrecy, details), found
    story = of_changed_rule(variant, secrecy, verdict=verdict, played_moves=max(1, moves))
    return attrs.evolve(story, opening=SAME_CLUSTER)


def of_changed_rule(
    variant: str,
    secrecy: Secrecy,
    least_moves: int = LEAST_MOVES,
    *,
    names_raft: bool = False,
    verdict: Verdict | None = None,
    played_moves: int = 0,
) -> SideStory:
    """Prepare the story of a changed rule, by default from its stored verdict.

    With ``names_raft``, the text of a move also says what correct Raft would decide. If
    ``played_moves`` is not 0, only this number of moves at the end is played.
    """
    verdict = verdict or stored_verdict([variant])
    if verdict is not None and verdict.story is not None:
        text, moves = shown_scenario(verdict.story), verdict.story.moves
        ending = str(capitalized(verdict.ending))
    else:
        statements, ending = _WITHOUT_STORY[variant]
        text, moves = f"raft 1\n{statements}\n", ()
    broken, correct = (_end_of(text, variants, secrecy) for variants in ((variant,), ()))
    texts = [f"{move.text} {move.in_raft}".strip() if names_raft else move.text for move in moves]
    first = -played_moves if played_moves else first_played(moves, least_moves)
    run = last_moves(broken, moves, texts[first:] or [ending])
    raft, scopes = beside_raft(run)
    if played_moves and verdict and verdict.safety is not Safety.UNSAFE:
        scopes = scope_of(run), scope_of(raft)  # An earlier delay is not why the cluster is stuck.
    tables = harm_tables(run, correct)
    endings = (
        RunEnding(WITH_YOUR_RULE, tables[0], ending, "broken", scopes[0]),
        RunEnding(WITH_RAFTS_RULE, tables[1], "The same actions cause no harm.", "good", scopes[1]),
    )
    run.rewind()
    return SideStory(
        run,
        "Here's another cluster, where the servers have this bug.",
        endings=endings,
    )


def _end_of(text: str, variants: tuple[str, ...], secrecy: Secrecy) -> Session:
    """Return a session at the end of a scenario that was run with these bugs."""
    scenario = parse_scenario(text)
    settings = attrs.evolve(scenario.settings, variants=variants)
    session = Session.of_scenario(attrs.evolve(scenario, settings=settings))
    session.spoilers.of_story = lambda: secrecy
    session.spoilers.staged = lambda: WATCHED_STORY
    session.go_to_end()
    return session

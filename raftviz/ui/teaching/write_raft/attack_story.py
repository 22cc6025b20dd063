"""Turns the run of an attack into a story for the stage. This module needs no Qt."""

from collections.abc import Collection
from itertools import pairwise

import attrs

from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions.types import Whiteboard
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment, Record
from raftviz.core.sim.secrecy.rules import NO_SECRETS, Secrecy
from raftviz.core.sim.staging import WATCHED_STORY
from raftviz.raft.sentences import Phrase
from raftviz.teaching.write_raft.attack_run import AttackRun, BlamedCall, open_run
from raftviz.tools.consequences.future import HARMS
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import SideStory, generated_caption

ATTACK_S, STORM_S = 10.0, 45.0
"""The longest time for which an attack plays, and the storm."""

CALM = generated_caption("All is calm, and Ann has her seat.")

_OPENING = "raftviz attacks. Every server runs your function."
_STORM_OPENING = "A storm is coming. Every server runs your Raft."

_TRIAL = NO_SECRETS.in_rule_trial(frozenset({"bugs", "majorities"}))
"""Servers show only what they did, without the details that argue from Raft's rules."""

_CALM_SCENARIO = """raft 2
cluster 3 machine=seats no_op=off
whiteboard on
elect S1 with S2 S3
request book Ann to S1
copy S1 -> S2 S3
copy S1 -> S2 S3
"""


def attack_story(run: AttackRun, *, is_storm: bool = False) -> SideStory:
    """Return the story of a run, with a sentence for each move. It tells what servers do, but not why."""
    # The violations on the way to the harm would tell the rule that the student has broken.
    harms = (*(harm.name for harm in HARMS), run.violated) if run.is_harm else ()
    secrecy = _TRIAL.while_writing_rules()
    played = _watched(open_run(run), secrecy, harms, tells_effects=not is_storm)
    played.pace = max(1.0, played.length_s / (STORM_S if is_storm else ATTACK_S))
    return SideStory(played, _STORM_OPENING if is_storm else _OPENING, run.ending)


def call_caption(call: BlamedCall) -> Phrase:
    """Return the sentence for the event of a blamed call."""
    return generated_caption(
        f"Here {call.server_name} calls your function, which returns {call.returned}."
    )


def calm_cluster() -> ContinuationSession:
    """Return a cluster in which a leader has sold one seat."""
    session = Session.of_scenario(parse_scenario(_CALM_SCENARIO))
    played = _watched(session, _TRIAL)
    played.finish(-1)
    return played


def _watched(
    session: Session, secrecy: Secrecy, harms: Collection[str] = (), *, tells_effects: bool = True
) -> ContinuationSession:
    """Return a whole run as scenes that the student can only watch. Each action begins a scene.

    The run only shows violations of the properties that ``harms`` names. Without ``tells_effects``, a
    scene's sentence only names its action, since a long scene would otherwise tell what hasn't happened yet.
    """
    session.go_to_end()
    branch, history = session.branch, session.history
    moves = (number for number in branch.act_numbers(0, session.count) if _is_move(branch[number]))
    counts = sorted(moves)
    if not history.network_at(branch, 1).is_whiteboard:
        counts = sorted({0, *counts})  # The clock runs before the first action, too.
    stops = [*(Cursor(branch, count, branch.time_at(count)) for count in counts), session.cursor]
    moments = [Moment(history, branch, stop.count, int(stop.time_us)) for stop in stops]
    texts = [
        move_text(
            before,
            after if tells_effects else _after_action(before),
            is_decisive=after is moments[-1],
        )
        for before, after in pairwise(moments)
    ]
    checker = session.checker.without_violations(but=harms)
    played = ContinuationSession(checker, stops, texts, secrecy)
    played.harms += tuple(violation.property for violation in checker.violations)
    staging = attrs.evolve(WATCHED_STORY, withholds_rule=True, offers_why=False)
    played.spoilers.staged = lambda: staging
    return played


def _after_action(before: Moment) -> Moment:
    count = before.count + 1
    return Moment(before.history, before.branch, count, before.branch.time_at(count))


def _is_move(record: Record) -> bool:
    """Return whether an event is an action, other than stopping or starting the clock."""
    event = record.event
    return isinstance(event, ActionPerformed) and not isinstance(event.act, Whiteboard)

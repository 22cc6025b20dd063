"""Attack a student's function until a seat is lost, a term has two leaders, or the cluster is stuck.

An attack only counts if the same moves are harmless with Raft's rule. All limits are numbers of steps, so a
student's computer and a teacher's agree. This runs the student's code, so use it only in a protected process.
"""

from collections import deque
from collections.abc import Iterable, Iterator
from functools import cached_property
from itertools import count, islice

import attrs

from raftviz.core.explain.harms.visible_harm import HarmKind
from raftviz.core.properties.liveness import unused_client
from raftviz.core.properties.properties import LIVENESS, Violation
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import next_command
from raftviz.core.sim.clients.client import generate_command
from raftviz.core.sim.units import instant_text
from raftviz.raft.variants.variant import Replacement
from raftviz.teaching.write_raft.attack_cost import cost_sentence
from raftviz.teaching.write_raft.attack_list import stored_attacks
from raftviz.teaching.write_raft.attack_play import LONG_PATIENCE, AttackPlay, OwnFunctions
from raftviz.teaching.write_raft.attack_run import AttackRun, AttackScript
from raftviz.teaching.write_raft.blame import run_with_blame
from raftviz.teaching.write_raft.exercises import EXERCISES
from raftviz.teaching.write_raft.value_text import wrong_call_sentence
from raftviz.tools.search.random.run_generator import generate_run
from raftviz.tools.search.random.shrinker import Shrinker
from raftviz.tools.search.results import SearchFinding
from raftviz.tools.search.run_plan import (
    ANY_PROPERTY,
    NO_VARIANT,
    Plan,
    SearchGoal,
    run_to_violation,
)
from raftviz.tools.search.verdict.harm_search import harms_with
from raftviz.tools.search.verdict.story import StoryScript

_FURTHER_ATTACKS = 12
"""After a harm that no passenger notices, this many more attacks look for a passenger's loss."""

_SUSPECTS, _TAKEOVERS = 8, 4
"""How many harmless runs of each kind are continued by waiting, and how many with a new leader."""

_MEASURED = 4
"""How many runs are compared with Raft's to measure a cost."""

_SHRINKING_STEPS, _STUCK_SHRINKING_STEPS = 40, 8
"""How long to shorten a random run. Each step takes much longer if the run has to get stuck."""


class Attacker:
    """Attacks one function. ``repelled`` is the run in which the attack ``won`` fails against it.

    ``code`` is the text of the student's file.
    """

    def __init__(
        self, rule: str, function: Replacement, won: AttackScript | None = None, code: str = ""
    ) -> None:
        self._functions, self._won, self._code = {rule: function}, won, code
        self._attacks = stored_attacks(rule)
        self._search = harms_with(self._functions)
        self._suspects: list[AttackPlay] = []
        """The harmless runs in which the function answered differently from Raft."""
        self._stalling: list[AttackPlay] = []
        """The runs of attacks that aim at a cluster that's stuck."""
        self._waited: list[AttackPlay] = []
        self.repelled: AttackRun | None = None
        self.flaw = ""
        """What went wrong in the random run that was followed up."""

    def replay_attacks(self) -> AttackRun | None:
        """Return the harm that the attack ``won`` or a stored attack does, or None."""
        if self._won:
            play = self._play(self._won)
            if self._is_proof(play):
                return run_with_blame(play, self._code)
            self.repelled = None if play.is_harm else play.to_run()
        found = (
            self._stored_harm()
            or self._harm_by_takeover(self._suspects)
            or self._harm_by_waiting(
                [*dict.fromkeys((*self._stalling[:_SUSPECTS], *self._suspects[:_SUSPECTS]))]
            )
        )
        return self._told(found) if found else None

    def search(self, steps: int) -> AttackRun | None:
        """Continue the search for a new attack, unless the function has always answered like Raft."""
        for story in islice(self._search, steps if self._suspects else 0):
            if story and (found := self._harm_after(story.with_own_clients())):
                return self._told(found)
        return None

    def follow_up(self, finding: SearchFinding) -> AttackRun | None:
        """Turn a random run that violates a property into harm if possible."""
        plan, violation = _shortened(finding, self._functions)
        self.flaw = f"Here's what went wrong in one run: {violation.explanation}"
        story = _story_of(plan)
        found = self._harm_after(story) or self._harm_by_waiting(
            map(self._play, _bare_majorities(story))
        )
        return self._told(found) if found else None

    @property
    def wrong_call(self) -> str:
        """A sentence about an answer in the attacks that no correct solution gives, or an empty text."""
        answer = self._suspects[0].answers[0] if self._suspects else None
        if answer and EXERCISES[answer.rule].has_one_answer:
            return wrong_call_sentence(answer.rule, answer.arguments, answer.result, self._code)
        return ""

    @cached_property
    def cost(self) -> str:
        """A sentence about what the function costs compared with Raft's rule, or an empty text."""
        return cost_sentence(self._waited[:_MEASURED])

    @property
    def praise(self) -> str:
        """What to say about a function that has survived."""
        return f"Your function survived {len(self._attacks)} attacks. {self.cost}".rstrip()

    def _play(self, script: AttackScript) -> AttackPlay:
        return AttackPlay(script, self._functions)

    def _is_proof(self, play: AttackPlay) -> bool:
        """Return whether a run ends in harm that's the function's fault."""
        if not (play.is_harm and play.answers) or AttackPlay(play.to_run().script, {}).is_harm:
            return False
        return (
            not play.is_stuck
            or AttackPlay(play.script, self._functions, patience=LONG_PATIENCE).is_stuck
        )

    def _stored_harm(self) -> AttackPlay | None:
        rivals, last = None, len(self._attacks)
        for number, attack in enumerate(self._attacks):
            if number > last:
                break
            play = self._play(AttackScript(attack.story))
            if self._is_proof(play):
                if play.harm and play.harm.kind is not HarmKind.TWO_LEADERS:
                    return play
                rivals, last = rivals or play, min(last, number + _FURTHER_ATTACKS)
            elif play.answers:
                self._suspects.append(play)
            if attack.stalls and not play.is_harm and (play.answers or number < _FURTHER_ATTACKS):
                self._stalling.append(play)
        return rivals

    def _harm_after(self, story: StoryScript) -> AttackPlay | None:
        play = self._play(AttackScript(story))
        if self._is_proof(play):
            return play
        return self._harm_by_takeover([play]) or self._harm_by_waiting([play])

    def _harm_by_takeover(self, suspects: list[AttackPlay]) -> AttackPlay | None:
        """Continue the runs that violate a property with a new leader who sells a seat."""
        violating = [play for play in suspects if play.violations][:_TAKEOVERS]
        for script in (script for play in violating for script in _takeovers(play)):
            if self._is_proof(play := self._play(script)):
                return play
        return None

    def _harm_by_waiting(self, suspects: Iterable[AttackPlay]) -> AttackPlay | None:
        """Continue runs with the clock, until the passengers have their tickets or the cluster is stuck."""
        for suspect in suspects:
            if self._is_proof(play := self._play(_continued(suspect, waits=True))):
                return play
            if play.answers:
                self._waited.append(play)
        return None

    def _told(self, play: AttackPlay) -> AttackRun:
        """Leave out the moves that had no effect, and find the call to blame."""
        moves = tuple(move for at, move in enumerate(play.moves) if at not in play.ineffective)
        if moves != play.moves:
            story = attrs.evolve(play.script.story, statements=moves)
            if self._is_proof(shorter := self._play(attrs.evolve(play.script, story=story))):
                play = shorter
        return run_with_blame(play, self._code)


def _continued(play: AttackPlay, *moves: str, waits: bool = False) -> AttackScript:
    return AttackScript(attrs.evolve(play.script.story, statements=(*play.moves, *moves)), waits)


def _takeovers(play: AttackPlay) -> Iterator[AttackScript]:
    """Yield the scripts in which each server in turn becomes the leader and sells a seat."""
    world = play.world
    clock = [acts.Whiteboard(is_on=True)] if play.script.story.is_timed else []
    for server in world.hosts:
        others = tuple(other for other in world.hosts if other != server)
        # A server in an old term needs one election to learn the current term.
        elect, copy = acts.Elect(server, others), acts.Copy(server, others)
        booking = acts.Request(next_command(world, "seats"), server, unused_client(world))
        yield _continued(play, *map(act_to_text, (*clock, elect, elect, booking, copy, copy)))


def _bare_majorities(story: StoryScript) -> Iterator[AttackScript]:
    """Yield scripts that end with a minority crashing, so that a server that lags behind is needed."""
    servers = story.settings.servers
    for first in range(servers):
        down = ((first + offset) % servers + 1 for offset in range((servers - 1) // 2))
        if crashes := [act_to_text(acts.Crash(server)) for server in down]:
            statements = (*story.statements, "run 1s", *crashes)
            yield AttackScript(attrs.evolve(story, statements=statements))


def _shortened(finding: SearchFinding, functions: OwnFunctions) -> tuple[Plan, Violation]:
    """Return a short version of a finding's random run, and its violation."""
    goal = SearchGoal(NO_VARIANT, ANY_PROPERTY, functions)
    plan = generate_run(finding.seed, goal)
    assert plan is not None, "a seed must give the same run again"
    shrinker = Shrinker(plan, goal)
    steps = _STUCK_SHRINKING_STEPS if finding.property == LIVENESS.name else _SHRINKING_STEPS
    deque(islice(shrinker.shrinking(), steps), maxlen=0)
    violation = run_to_violation(shrinker.plan, goal).violation
    assert violation is not None, "a plan must give the same run again"
    return shrinker.plan, violation


def _story_of(plan: Plan) -> StoryScript:
    """Return a random run with passengers as its clients, and with its faults ending after it."""
    lines, numbers = [], count(1)
    for step in plan.steps:
        act = step.act
        if isinstance(act, acts.Request):
            act = attrs.evolve(act, command=generate_command("seats", "x", next(numbers), -1))
        lines += [f"at {instant_text(step.at_us)}", act_to_text(act)]
    lines.append(f"at {instant_text(plan.end_us)}")
    repairs = acts.Heal(), *map(acts.Restart, range(1, plan.settings.servers + 1))
    lines += map(act_to_text, repairs)
    options = attrs.evolve(plan.settings.options, machine="seats")
    return StoryScript(attrs.evolve(plan.settings, options=options), tuple(lines), is_timed=True)

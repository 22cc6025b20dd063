"""An attack and its run as plain data, which the window can show without running the student's code."""

from collections import defaultdict
from collections.abc import Sequence
from functools import partial
from typing import Any

import attrs

from raftviz.core.recordings.writer import recording_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import Scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.history import BranchLabel
from raftviz.core.sim.message_rules import correct_rule
from raftviz.core.sim.world import World
from raftviz.raft.addresses import names
from raftviz.teaching.write_raft.value_text import NamedValues, named_arguments
from raftviz.tools.search.counterexample_session import CORRECT, OWN
from raftviz.tools.search.verdict.story import StoryScript


@attrs.frozen
class AttackScript:
    """A cluster and the moves of an attack.

    If it ``waits``, the clock runs after the moves until every passenger has a ticket. If it
    ``books_again``, one more passenger joins them first. ``victim`` is the
    passenger whom the attack has hurt, if any.
    """

    story: StoryScript
    waits: bool = False
    victim: str = ""
    books_again: bool = True


@attrs.frozen
class RuleAnswer:
    """A result of a student's function that differs from Raft's, and the index of its event."""

    rule: str
    arguments: tuple[Any, ...]
    result: Any
    event: int


@attrs.frozen
class BlamedCall:
    """The call that caused a harm, in the event with the index ``event``.

    Raft's answer to this call prevents the harm. If it ``is_repeated``, that also takes Raft's answers to
    the later calls.
    """

    rule: str
    server: int
    event: int
    arguments: NamedValues
    returned: str
    is_repeated: bool = False

    @property
    def server_name(self) -> str:
        """The server that made the call, such as “S2”."""
        return names([self.server])

    @property
    def evidence(self) -> str:
        """Why this call is to blame."""
        if self.is_repeated:
            return "This answer causes the harm, together with some later ones."
        return "This one answer causes the harm."


@attrs.frozen
class AttackRun:
    """What an attack did to a student's functions.

    - ``ending``: a sentence, such as “Ann loses her seat.”
    - ``statements``: what was played, including any waiting. The run ends after the last one.
    - ``rules`` and ``answers``: the student's functions, and their results that differ from Raft's.
    - ``violated``: the name of the property that the harm violates, or an empty text.
    """

    script: AttackScript
    ending: str
    is_harm: bool
    call: BlamedCall | None = None
    title: str = "An attack on your function"
    statements: tuple[str, ...] = ()
    rules: tuple[str, ...] = ()
    answers: tuple[RuleAnswer, ...] = ()
    violated: str = ""
    actions: int = 0


def open_run(run: AttackRun) -> Session:
    """Return a session with the whole run. It shows the start.

    The recorded answers stand in for the student's code. Calls that the run didn't make get Raft's answers.
    """
    return Session.of_scenario(_scenario_of(run), partial(_play_recorded, run))


def recording_of(run: AttackRun) -> str:
    """Return a recording with two branches: the run, and the same actions with Raft's rules."""
    runner = ScenarioRunner(_scenario_of(run))
    _play_recorded(run, runner)
    history = runner.history
    history.root.label = BranchLabel(OWN, caption=run.ending)
    history.own_rules = {}
    world = World.at(history, count=0, new_branch=CORRECT)
    ScenarioRunner(runner.scenario, world).play()
    world.branch.label.caption = "These are the same actions with the correct rule."
    return "".join(f"{line}\n" for line in recording_lines(history, run.title))


def _scenario_of(run: AttackRun) -> Scenario:
    text = run.script.story.setup(()) + "".join(f"{line}\n" for line in run.statements)
    return attrs.evolve(parse_scenario(text), title=run.title)


def _play_recorded(run: AttackRun, runner: ScenarioRunner) -> None:
    runner.history.own_rules = {rule: _RecordedRule(rule, run.answers) for rule in run.rules}
    runner.world.update_rules()
    runner.play()


class _RecordedRule:
    """Answers as a student's function did."""

    def __init__(self, rule: str, answers: Sequence[RuleAnswer]) -> None:
        self._rule = rule
        # Arguments can't be hashed, and different ones can have the same text.
        self._answers: dict[NamedValues, list[RuleAnswer]] = defaultdict(list)
        for answer in answers:
            if answer.rule == rule:
                self._answers[named_arguments(rule, answer.arguments)].append(answer)

    def __call__(self, *arguments: Any) -> Any:
        if self._answers:
            for answer in self._answers.get(named_arguments(self._rule, arguments), ()):
                if answer.arguments == arguments:
                    return answer.result
        return correct_rule(self._rule)(*arguments)

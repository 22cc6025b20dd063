"""Play an attack in the simulator with a student's functions, and say how it ends.

This runs the student's code, so use it only in a protected process.
"""

from collections.abc import Container, Mapping, Sequence
from functools import partial
from typing import Any

import attrs

from raftviz.core.explain.findings.receipts import receipts_at
from raftviz.core.explain.harms.visible_harm import (
    HarmKind,
    VisibleHarm,
    concluding_harm,
    ticket_words,
)
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import ELECTION_TIMEOUTS, unused_client
from raftviz.core.properties.properties import NO_PANIC, Violation
from raftviz.core.properties.time_limits import max_election_us
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import next_command
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.host import Host
from raftviz.core.sim.message_rules import correct_rule
from raftviz.core.sim.units import duration_text
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import names
from raftviz.raft.state_machine import passenger_of
from raftviz.raft.variants.variant import Replacement
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.write_raft.attack_run import AttackRun, AttackScript, RuleAnswer

OwnFunctions = Mapping[str, Replacement]

PATIENCE = 8
"""For how many election timeouts the passengers of an attack wait. With Raft's rules, that has to be enough."""

LONG_PATIENCE = ELECTION_TIMEOUTS
"""A cluster is only called stuck after this many election timeouts, because a correct function can be slow."""

_DISAGREEMENT = HarmKind.DIFFERENT_COMMANDS


class AttackPlay:
    """The run of a script, up to the first harm that a passenger or an onlooker can see.

    ``answers`` are the results that differ from Raft's. Those whose positions in this list are ``mended``
    get replaced by Raft's. A move that's impossible is left out of ``played``.
    """

    def __init__(
        self,
        script: AttackScript,
        functions: OwnFunctions,
        mended: Container[int] = (),
        patience: int = PATIENCE,
    ) -> None:
        self.script, self.functions, self._mended = script, functions, mended
        self.answers: list[RuleAnswer] = []
        self.played: list[str] = []
        self.ineffective: list[int] = []
        """The positions in ``played`` of the moves that had no effect."""
        self.harm: VisibleHarm | None = None
        history = new_history(script.story.settings)
        history.own_rules = {rule: partial(self._call, rule) for rule in functions}
        self._checker = Checker(history)
        self.world = World.at(history, watcher=self._checker)
        self._play(script.story.statements, starts=True)
        self.moves = tuple(self.played)
        """The statements of the script that were played."""
        self._moves_end = self.world.moment
        if script.waits and not self.is_over:
            self._wait(patience)

    def _call(self, rule: str, *arguments: Any) -> Any:
        result = self.functions[rule](*arguments)
        try:
            expected = correct_rule(rule)(*arguments)
        except Exception:  # noqa: BLE001 - an earlier wrong answer can cause any error
            return result
        if result == expected:
            return expected  # A copy of an unchanged log would count as a change, unlike in the replay.
        self.answers.append(RuleAnswer(rule, arguments, result, self.world.place[1]))
        return expected if len(self.answers) - 1 in self._mended else result

    def _play(self, lines: Sequence[str], *, starts: bool = False) -> None:
        setup = self.script.story.setup(())
        scenario = parse_scenario(setup + "".join(f"{line}\n" for line in lines))
        first = len(scenario.statements) - len(lines)
        if starts:
            opening = attrs.evolve(scenario, statements=scenario.statements[:first])
            ScenarioRunner(opening, self.world).play()
        for line, statement in zip(lines, scenario.statements[first:], strict=True):
            if self.is_over:
                return
            count = self.world.place[1]
            runner = ScenarioRunner(attrs.evolve(scenario, statements=(statement,)), self.world)
            try:
                runner.play()
            except ScriptError:
                if self.world.place[1] > count:
                    raise
                continue
            self.played.append(line)
            if runner.notes:
                self.ineffective.append(len(self.played) - 1)
            harm = concluding_harm(self.world.moment, self.violations) if self.violations else None
            self.harm = harm if harm and harm.kind is not _DISAGREEMENT else None

    def _wait(self, patience: int) -> None:
        """Start the clock, send one more passenger, and wait for all tickets."""
        world = self.world
        booking = acts.Request(next_command(world, "seats"), None, unused_client(world))
        clock = [acts.Whiteboard(is_on=False)] if world.network.is_whiteboard else []
        if self.script.books_again:
            self._play([*map(act_to_text, (*clock, booking))])
        wait = f"run {duration_text(max_election_us(world))}"
        for _ in range(patience):
            if self.waiting:
                self._play([wait])

    @property
    def violations(self) -> Sequence[Violation]:
        """The violations of Raft's properties so far."""
        return self._checker.violations

    @property
    def _error(self) -> Violation | None:
        """The first error with which a server stopped."""
        return next((found for found in self.violations if found.property is NO_PANIC), None)

    @property
    def is_over(self) -> bool:
        """Whether the run has come to harm."""
        return self.harm is not None

    @property
    def waiting(self) -> list[str]:
        """The passengers who are waiting for a ticket."""
        operations = (client.operation for client in self.world.clients.values())
        return [passenger_of(sent.command.text) or "a client" for sent in operations if sent]

    @property
    def is_stuck(self) -> bool:
        """Whether a passenger has waited in vain."""
        return self.script.waits and not self.harm and bool(self.waiting)

    @property
    def is_harm(self) -> bool:
        """Whether the attack has worked."""
        return self.harm is not None or self.is_stuck

    @property
    def ticket_holders(self) -> list[str]:
        """The passengers with a valid ticket."""
        receipts = receipts_at(self.world.moment)
        return [
            receipt.passenger for receipt in receipts if receipt.passenger and not receipt.is_broken
        ]

    @property
    def victim(self) -> str:
        """The passenger who is hurt, or an empty text."""
        if self.is_stuck:
            return self.waiting[0]
        if not self.harm or self.harm.kind is HarmKind.TWO_LEADERS:
            return ""
        tickets = [receipt for receipt in receipts_at(self.world.moment) if receipt.passenger]
        seats = [ticket.result for ticket in tickets]
        hurt = (ticket for ticket in tickets if ticket.is_broken or seats.count(ticket.result) > 1)
        return next((ticket.passenger for ticket in hurt), "")

    def to_run(self) -> AttackRun:
        """Return the run as plain data, with a sentence about its ending."""
        story = attrs.evolve(self.script.story, statements=self.moves)
        harmful = attrs.evolve(self.script, story=story, victim=self.victim)
        violation = self._error if self.is_stuck else None
        violated = self.harm.violated if self.harm else violation and violation.property
        ending = self._harm_clause() if self.is_harm else self._relief_clause()
        return AttackRun(
            harmful if self.is_harm else self.script,
            f"{ending[0].upper()}{ending[1:]}.",
            self.is_harm,
            statements=tuple(self.played),
            rules=tuple(self.functions),
            answers=tuple(self.answers),
            violated=violated.name if violated else "",
            actions=sum(
                isinstance(record.event, ActionPerformed) for record in self.world.branch.records()
            ),
        )

    def _harm_clause(self) -> str:
        if self.harm:
            return self.harm.clause
        waits = f"{self.victim} is still waiting for {ticket_words(self.victim)}"
        if error := self._error:
            return f"{names(error.servers)} stops with an error, and {waits}"
        later = (record.after for record in self.world.branch.records(self._moves_end.count))
        if not any(isinstance(host, Host) and leader_of({host.id: host}) for host in later):
            return f"no server wins an election, so {waits}"
        return f"the cluster is stuck, and {waits}"

    def _relief_clause(self) -> str:
        victim = self.script.victim
        if not victim:
            return "no term has two leaders, and nobody loses a seat"
        if victim in self.ticket_holders:
            if self.script.waits:
                return f"{victim} gets {ticket_words(victim)}"
            return f"{victim} keeps {ticket_words(victim, 'seat')}"
        if victim in self.waiting:
            return f"nobody loses a seat. This time, {victim} has to wait for a ticket that's safe"
        return "nobody loses a seat"

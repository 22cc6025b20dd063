"""Play moves in the real simulator, with changed rules and with Raft's, and tell them as a story.

A search only proposes moves. They become a story if they end in harm, or in a cluster that is stuck, and if the
same moves with Raft's rules do not.
"""

import itertools
import re
from collections.abc import Sequence

import attrs

from raftviz.core.explain.event_words.bug_text import title_of
from raftviz.core.explain.harms.visible_harm import VisibleHarm, concluding_harm, ticket_words
from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.liveness import ELECTION_TIMEOUTS, send_write, unused_client
from raftviz.core.properties.properties import NO_PANIC
from raftviz.core.properties.time_limits import max_election_us
from raftviz.core.scenario.cluster_grammar import cluster_lines
from raftviz.core.scenario.parser import VERSION, parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.actions.types import ChangeMembers, Restart, Whiteboard
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import names
from raftviz.raft.state_machine import passenger_of
from raftviz.raft.variants import variant_named
from raftviz.raft.variants.proofs.quorums import safe_minority_rules
from raftviz.raft.variants.variant import Extension, Liveness
from raftviz.system.word_lists import listed
from raftviz.tools.search.beside_raft import scenario_beside_raft
from raftviz.tools.search.verdict.model import HarmStory, StoryMove
from raftviz.tools.search.verdict.raft_difference import raft_difference
from raftviz.tools.search.verdict.stuck_cause import last_refusal

SAFE_COUNTS = (
    "On their own, the numbers of votes and copies you chose are safe for {servers} servers."
)


@attrs.frozen
class StoryScript:
    """A cluster and its moves, each as one statement of a scenario. If it ``is_timed``, the clock runs."""

    settings: Settings
    statements: tuple[str, ...]
    is_timed: bool = False

    @classmethod
    def of(cls, story: HarmStory) -> "StoryScript":
        """Return the script of a story, to play it with other rules."""
        statements = tuple(move.statement for move in story.moves)
        return cls(parse_scenario(story.setup).settings, statements, story.is_timed)

    @property
    def extension(self) -> Extension | None:
        """The extension that the script uses."""
        if any(statement.split()[0] == ChangeMembers.word for statement in self.statements):
            return Extension.MEMBERS
        reads = self.settings.options.reads
        return {"log": None, "lease": Extension.LEASES}.get(reads, Extension.FAST_READS)

    def setup(self, changes: Sequence[str]) -> str:
        """Return the scenario up to the first move."""
        settings = attrs.evolve(self.settings, variants=tuple(changes))
        lines = [f"raft {VERSION}", *cluster_lines(settings, is_saved=False)]
        return _text(lines if self.is_timed else [*lines, "whiteboard on"])

    def with_own_clients(self) -> "StoryScript":
        """Return the script with a client for each passenger, unless this can change the events."""
        if self.is_timed or any(re.search(r"\bC\d", line) for line in self.statements):
            return self
        numbers = itertools.count(1)
        lines = (
            f"{line} from C{next(numbers)}" if line.startswith("request ") else line
            for line in self.statements
        )
        return attrs.evolve(self, statements=tuple(lines))


@attrs.frozen
class ToldStory:
    """A story, its ``ending`` as a clause such as “Bob loses his seat”, and the ``reason`` for this ending."""

    story: HarmStory
    ending: str
    reason: str


def shown_scenario(story: HarmStory) -> str:
    """Return the scenario of a story with a client for each passenger, unless this can change the events."""
    script = StoryScript.of(story)
    shown = script.with_own_clients()
    return story.scenario if shown is script else story.setup + _text(shown.statements)


def open_story(story: HarmStory) -> Session:
    """Return a session with the whole run of a story. It shows the start."""
    return Session.of_scenario(parse_scenario(shown_scenario(story)))


def story_beside_raft(story: HarmStory) -> str:
    """Return the text of a session with a story beside the same actions with Raft's rules."""
    run = open_story(story)
    run.go_to_end()
    return scenario_beside_raft(run.moment)


def harm_story(changes: Sequence[str], script: StoryScript) -> ToldStory | None:
    """Tell the moves of a script up to the first harm. Return None without harm, or if Raft does harm, too."""
    changed = _Replay(script, changes)
    if changed.harm is None or changed.has_skipped or (raft := _Replay(script, ())).harm:
        return None
    servers, needed = script.settings.servers, _needed_changes(changes, script)
    counts = () if script.extension is Extension.MEMBERS else safe_minority_rules(changes, servers)
    # The first difference from Raft can be harmless, so compare with a run that has the harmless changes.
    counted_rules = {rule for change in counts for rule in variant_named(change).changed_rules}
    others = [it for it in changes if counted_rules.isdisjoint(variant_named(it).changed_rules)]
    harmless = (*counts, *(change for change in others if change not in needed))
    compared = _Replay(script, harmless) if harmless else raft
    if compared.harm:
        compared = _Replay(script, counts)
    story, mistake = _told(changed, compared)
    blamed = [change for change in needed if change in others] or needed
    reason = f"{mistake or _blame(blamed)} This violates {changed.harm.violated.title}."
    if counts:
        reason += f" {SAFE_COUNTS.format(servers=servers)}"
    if script.settings.options.pipeline > 1:
        reason += " In this run, a leader sends more requests without waiting for a response, which Figure 2 allows."
    return ToldStory(story, changed.harm.clause, reason)


def stuck_story(changes: Sequence[str], script: StoryScript) -> ToldStory | None:
    """Tell the moves of a script. Return None unless the cluster is stuck afterwards, and only with the changes."""
    changed = _Replay(script, changes)
    if changed.harm or changed.has_skipped or not (ending := changed.obstacle()):
        return None
    if (raft := _Replay(script, ())).obstacle():
        return None
    has_condition = any(variant_named(change).condition for change in changes)
    cause = (
        (last_refusal(changed.moments[-1]) or last_refusal(changed.now)) if has_condition else ""
    )
    hosts = changed.moments[-1].state.hosts.values()
    down = [host.id for host in hosts if not host.is_up]
    if down and not changed.obstacle(restarted=down):
        ending += f" while {names(down)} {'are' if down[1:] else 'is'} down"
    options = script.settings.options
    used = {
        f"{len(hosts)} servers": bool(down[1:]),
        "PreVote": options.pre_vote,
        "CheckQuorum": options.check_quorum,
    }
    if needed := listed(title for title, is_on in used.items() if is_on):
        ending = f"with {needed}, {ending}"
    if changes[1:] and not cause:
        # A single variant explains this in its argument.
        known = (it for it in changes if variant_named(it).progress is Liveness.STUCK)
        cause = " ".join(f"{title_of(change)}." for change in known)
    story, _ = _told(changed, raft)
    reason = "With Raft's rules, the same cluster makes progress."
    if options.pre_vote:
        reason += " PreVote is an optional Raft feature: a server only starts an election if it could win."
    return ToldStory(story, ending, f"Why it's stuck: {cause} {reason}" if cause else reason)


class _Replay:
    """The run of a script up to its first harm. ``moments`` has the start, and the end of each move.

    A move that is impossible with these rules has no effect.
    """

    def __init__(self, script: StoryScript, changes: Sequence[str]) -> None:
        self.script, self.changes = script, changes
        scenario = parse_scenario(script.setup(changes) + _text(script.statements))
        history = new_history(scenario.settings)
        self._checker = Checker(history)
        self._world = world = World.at(history, watcher=self._checker)
        self.moments = [Moment(history, world.branch, 0, 0)] if script.is_timed else []
        self.harm: VisibleHarm | None = None
        self.has_skipped = False
        for statement in scenario.statements:
            runner = ScenarioRunner(attrs.evolve(scenario, statements=(statement,)), world)
            runner.play()
            self.has_skipped |= bool(runner.notes)
            self.moments.append(self.now)
            if harm := concluding_harm(self.moments[-1], self._checker.violations):
                self.harm = harm
                break

    @property
    def now(self) -> Moment:
        """The moment after the last simulated event."""
        return self._world.moment

    @property
    def stopped(self) -> frozenset[int]:
        """The first server that a move has stopped with an error, if any."""
        errors = (
            violation.servers
            for violation in self._checker.violations
            if violation.property is NO_PANIC and violation.event < self.moments[-1].count
        )
        return next(errors, frozenset())

    def obstacle(self, restarted: Sequence[int] = ()) -> str:
        """Start the clock and these servers, and send a command. Return why a client gets no response, if so."""
        world, end = self._world, self.moments[-1].state
        if self.stopped:
            return f"{names(self.stopped)} stops with an error"
        for act in (Whiteboard(is_on=False), *map(Restart, restarted)):
            perform(world, act)
        send_write(world, unused_client(world))
        for _ in range(ELECTION_TIMEOUTS):
            world.run_until(world.time_us + max_election_us(world))
            if not any(client.operation for client in world.clients.values()):
                return ""
        later = (record.after for record in world.branch.records(self.moments[-1].count))
        if not any(isinstance(host, Host) and leader_of({host.id: host}) for host in later):
            return "no server wins an election"
        for address, client in end.clients.items():
            if client.operation and world.clients[address].operation:
                passenger = passenger_of(client.operation.command.text)
                return f"{passenger} never gets {ticket_words(passenger)}"
        return "the cluster never commits another booking"


def _told(changed: _Replay, raft: _Replay) -> tuple[HarmStory, str]:
    """Return the story of a run, and a sentence about its first wrong decision, or an empty text."""
    script, moves, difference = changed.script, [], None
    steps = zip(
        script.statements, changed.moments, changed.moments[1:], raft.moments[1:], strict=False
    )
    for statement, before, after, in_raft in steps:
        remark = ""
        if difference is None:
            difference = raft_difference(before.state, after.state, in_raft)
            remark = f"With Raft's rule, {difference.in_raft}." if difference else ""
        text = str(
            move_text(before, after, is_decisive=bool(remark) or after is changed.moments[-1])
        )
        moves.append(StoryMove(statement, text, _term_of_mover(before, after), after.count, remark))
    setup = script.setup(changed.changes)
    lines = [f"{move.statement}  # {move.text} {move.in_raft}".strip() for move in moves]
    story = HarmStory(
        setup, tuple(moves), setup + _text(lines), script.settings.servers, script.is_timed
    )
    return story, difference.mistake if difference else ""


def _term_of_mover(before: Moment, after: Moment) -> int:
    """Return the term of the first server that takes part in a move, or else the highest term."""
    hosts = (record.after for record in after.branch.records(before.count, after.count))
    terms = (host.server.current_term for host in hosts if isinstance(host, Host))
    return next(terms, max(host.server.current_term for host in after.state.hosts.values()))


def _needed_changes(changes: Sequence[str], script: StoryScript) -> list[str]:
    """Return the changes that the harm of a script needs."""
    needed = [*changes]
    for change in changes:
        others = [other for other in needed if other != change]
        if others and _Replay(script, others).harm:
            needed = others
    return needed


def _blame(needed: Sequence[str]) -> str:
    return "The cause is your change: " + " ".join(f"{title_of(change)}." for change in needed)


def _text(lines: Sequence[str]) -> str:
    return "".join(f"{line}\n" for line in lines)

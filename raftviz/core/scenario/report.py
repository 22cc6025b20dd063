"""Summarize the result of a scenario or a recording, as JSON or as text."""

from collections.abc import Iterator, Sequence
from typing import Any

import attrs

from raftviz.core.properties.blocked_election import blocked_election
from raftviz.core.properties.client_operations import TOO_MANY_ORDERS
from raftviz.core.properties.properties import Violation
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.runner import Failure, IneffectiveAction, ScenarioRunner
from raftviz.core.scenario.syntax_tree import ScenarioWarning
from raftviz.core.sim.history import Branch, History, Moment
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.members import role_in_cluster
from raftviz.core.sim.server_fields import SERVER_FIELDS
from raftviz.core.sim.units import in_ms
from raftviz.raft.server import role_name
from raftviz.system.plurals import counted

NO_VIOLATION = "No properties were violated."


@attrs.frozen
class ScenarioResult:
    """The result of a scenario that has run, or of a recording.

    ``end_us`` is the time at which the main branch ends. ``notes`` contains the actions that had no
    effect. ``failures`` contains the checks of the scenario that failed. If a saved session replays
    differently than when it was saved, ``replay_difference`` is a sentence that says so. ``warnings``
    contains probable mistakes.
    """

    title: str
    history: History
    end_us: int
    notes: Sequence[IneffectiveAction] = ()
    failures: Sequence[Failure] = ()
    replay_difference: str = ""
    warnings: Sequence[ScenarioWarning] = ()

    @classmethod
    def of_player(cls, player: ScenarioRunner) -> "ScenarioResult":
        """Create the result of a scenario that has run."""
        root, world = player.history.root, player.world
        end_us = root.time_at(len(root))
        if world.branch is root:
            end_us = max(end_us, world.time_us)
        return cls(
            player.scenario.title,
            player.history,
            end_us,
            player.notes,
            player.failures,
            player.replay_difference,
            player.warnings,
        )

    @classmethod
    def of_recording(cls, history: History, title: str) -> "ScenarioResult":
        """Create the result of a recording."""
        root = history.root
        return cls(title, history, root.time_at(len(root)))

    @property
    def end(self) -> Moment:
        """The moment at which the main branch ends."""
        root = self.history.root
        return Moment(self.history, root, len(root), self.end_us)


def as_json(outcome: ScenarioResult, violations: list[Violation]) -> dict[str, Any]:
    """Return the result as JSON data: the servers at the end of each branch, and all violations.

    For a crashed server, the role is ``"crashed"``, and the other values come from its disk. If a
    server has not voted, ``voted_for`` is null. The command of a no-op is null. Times are in ms. If
    a recording does not contain a value, the value is null, and the list ``unknown`` contains the
    name of the value.
    """
    history = outcome.history
    root = history.root
    on = history.settings.variants
    return {
        **({"variants": list(on)} if on else {}),
        "time_ms": in_ms(outcome.end_us),
        "events": history.event_count,
        "trace_hash": trace_hash(history),
        "servers": [server_as_json(host) for host in _hosts(history, root)],
        "other_branches": [
            {
                "name": branch.name,
                "parent": branch.parent and branch.parent.name,
                "time_ms": in_ms(max(branch.forked_us, branch.time_at(len(branch)))),
                "events": len(branch) - branch.fork,
                "servers": [server_as_json(host) for host in _hosts(history, branch)],
            }
            for branch in history.branches[1:]
        ],
        "violations": [
            {
                "property": violation.property.name,
                "branch": history.branches[violation.branch].name,
                "event": violation.event,
                "time_ms": in_ms(violation.time_us),
                "explanation": violation.explanation,
            }
            for violation in violations
        ],
        "failures": [
            {
                "line": failure.line,
                "time_ms": in_ms(failure.time_us),
                "explanation": failure.sentence,
            }
            for failure in outcome.failures
        ],
        "no_effect": [{"line": note.line, "explanation": note.sentence} for note in outcome.notes],
        "warnings": [
            {"line": warning.line, "explanation": warning.sentence} for warning in outcome.warnings
        ],
        "replay_difference": outcome.replay_difference or None,
        "blocked_election": str(blocked_election(outcome.end)) or None,
    }


def _hosts(history: History, branch: Branch) -> list[Host]:
    return [*history.hosts_at(branch, len(branch)).values()]


def server_as_json(host: Host, *, with_entries: bool = True) -> dict[str, Any]:
    """Return the state of a server as JSON data. ``as_json`` describes the values."""
    server = host.server
    entries = server.log if with_entries else ()
    told = {
        "id": server.id,
        "role": known_role(host),
        "current_term": server.current_term,
        "voted_for": server.voted_for or None,
        "commit_index": server.commit_index,
        "last_applied": server.last_applied,
        "snapshot_index": server.log.snapshot_index,
        "log": [
            [entry.index, entry.term, entry.command and entry.command.text] for entry in entries
        ],
        "state_machine": dict(server.replica.values),
    }
    if not host.unknown:
        return told
    fields = SERVER_FIELDS | {"state_machine": SERVER_FIELDS["machine"]}
    hidden = [key for key in told if key in fields and not fields[key].is_known(host)]
    nulls = dict.fromkeys(hidden)
    return {**told, **nulls, "role": known_role(host), "unknown": sorted(host.unknown)}


def known_role(host: Host) -> str | None:
    """Return the role of a server, or ``"crashed"``. If a recording does not contain it, return None."""
    if host.status is Status.CRASHED:
        return "crashed"
    return None if host.unknown & {"role", "status"} else role_name(host.server)


def host_line(host: Host, history: History) -> str:
    """Return one line about a server: its role, term, last log index, commit index and values.

    Unknown values are ``?``.
    """
    term, last, commit_index, replica = (
        SERVER_FIELDS[key].value_in(host) if SERVER_FIELDS[key].is_known(host) else "?"
        for key in ("current_term", "last_log_index", "commit_index", "machine")
    )
    values = ", ".join(f"{k}={v}" for k, v in sorted(host.server.replica.values.items()))
    role, naming = known_role(host), history.naming
    if role == "follower":
        role = role_in_cluster(host.server, history.settings.configuration)
    width = max(map(len, naming.given), default=3)
    return (
        f"{naming.name(host.id):{width}} {role or '?':10} term {term:<4} "
        f"log {last:<5} commit_index {commit_index:<5} {replica if replica == '?' else values}"
    )


def summary(
    outcome: ScenarioResult,
    violations: list[Violation],
    writes: str = "",
    *,
    has_given_up: bool = False,
) -> Iterator[str]:
    """Yield the lines that ``raftviz run`` prints about the result of a scenario or a recording.

    ``writes`` says how the clients fared. If the check of linearizability ``has_given_up``, the run is no pass.
    """
    history, root = outcome.history, outcome.history.root
    title = outcome.title or "A cluster"
    yield (
        f"{title}: {in_ms(outcome.end_us):,.1f} ms, {counted(len(root), 'event')}, checksum {trace_hash(history)[:16]}"
    )
    if writes:
        yield f"  {writes}"
    if history.settings.variants:
        yield f"  enabled bugs: {', '.join(history.settings.variants)}"
    for host in _hosts(history, root):
        yield f"  {host_line(host, history)}"
    for branch in history.branches[1:]:
        yield f"  branch “{branch.name}”: {counted(len(branch) - branch.fork, 'event')}"
    yield from _remarks(outcome)
    for failure in outcome.failures:
        yield f"  FAILED on line {failure.line} at {in_ms(failure.time_us):,.1f} ms: {failure.sentence}"
    for violation in violations:
        branch = history.branches[violation.branch]
        of = f" on branch “{branch.name}”" if branch is not root else ""
        yield (
            f"  VIOLATED at {in_ms(violation.time_us):,.1f} ms{of}: {violation.property.title}: "
            f"{violation.explanation}"
        )
    if has_given_up:
        yield f"  NOT CHECKED: {TOO_MANY_ORDERS}"
    elif not violations:
        yield f"  {NO_VIOLATION}"


def _remarks(outcome: ScenarioResult) -> Iterator[str]:
    """Yield the lines of the summary that are neither failed checks nor violations."""
    for note in outcome.notes:
        yield f"  line {note.line} had no effect: {note.sentence}"
    for warning in outcome.warnings:
        yield f"  Warning on line {warning.line}: {warning.sentence}"
    if outcome.replay_difference:
        yield f"  Note: {outcome.replay_difference}."
    if blocked := blocked_election(outcome.end):
        yield f"  Note: {blocked}"

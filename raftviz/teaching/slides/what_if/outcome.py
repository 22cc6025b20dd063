"""The sentences with which an incident ends.

They are read from the simulated states, because the servers can have bugs or changed rules.
"""

from collections.abc import Iterator, Mapping

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.context import changes_between
from raftviz.core.explain.findings.receipts import receipt_for, receipts_at, rival_receipts
from raftviz.core.properties.properties import LINEARIZABILITY
from raftviz.core.session.leadership import reaches_majority
from raftviz.core.session.ways_on import way_on
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft.log import Command
from raftviz.raft.quorum import majority_text
from raftviz.raft.reasons import STEP_DOWN
from raftviz.raft.server import Leader
from raftviz.system.word_lists import listed
from raftviz.teaching.slides.what_if.recovery import Recovery

_MOST_SEATS = 3
"""With more requests, the outcome omits the numbers of the seats, because a hall could not read them all."""


def outcome_of(run: Recovery) -> str:
    """Say how the servers have adapted, who leads, what became of the requests, and what would go on."""
    way = way_on(run.world.moment)
    return " ".join([*_adaptations(run), _leadership(run), *_results(run), way.sentence]).rstrip()


def _adaptations(run: Recovery) -> Iterator[str]:
    branch = run.world.branch
    changes = [*changes_between(branch, run.stops[0].count, len(branch))]
    step_downs = (change.record for change in changes if change.kind is ChangeKind.STEP_DOWN)
    deposed = {record.part for record in step_downs if record.has(STEP_DOWN)}
    installed = {change.record.part for change in changes if change.kind is ChangeKind.INSTALL}
    if deposed := deposed - {run.leader}:
        yield f"{run.names(deposed)} stepped down."
    if installed:
        yield f"{run.names(installed)} installed the leader's snapshot."
    elif not run.commands and (updated := _updated_followers(run)):
        yield f"{run.names(updated)} caught up."
    if (leader := run.working_leader) and run.world.hosts[leader].server.log.configurations:
        members = run.members(leader)
        if not members.outgoing and members.voters[1:]:
            yield f"The voters are {run.names(members.voters)}."


def _updated_followers(run: Recovery) -> list[int]:
    """Return the followers that lacked entries of the final leader at the start, and now have its log."""
    before, hosts, leader = run.start.state.hosts, run.world.hosts, run.working_leader
    if leader not in before:
        return []

    def has_log(states: Mapping[int, Host], server: int) -> bool:
        log, wanted = states[server].server.log, states[leader].server.log
        return log.term_at(wanted.last_index) == wanted.last_term

    peers = (peer for peer in run.peers(leader) if peer in before)
    return [peer for peer in peers if has_log(hosts, peer) and not has_log(before, peer)]


def _leadership(run: Recovery) -> str:
    if leader := run.working_leader:
        stale = [at for at in run.running if at != leader and run.has_role(at, Leader)]
        unaware = f", but the news hasn't reached {run.names(stale)}" if stale else ""
        return f"{run.name(leader)} is the leader{unaware}."
    if not run.running:
        return "None of the voters are running."
    if any(reaches_majority(run.world, server) for server in run.running):
        return "No leader has a majority yet."
    needed = majority_text(run.members(run.leader or run.running[0]))
    return f"No server can reach a majority ({needed} servers)."


def _results(run: Recovery) -> Iterator[str]:
    now = run.world.moment
    if broken := [r for r in (*receipts_at(now), *rival_receipts(now)) if r.is_broken]:
        yield f"The response “{broken[0].text}” turned out to be false."
    by_result: dict[tuple[str, str], list[str]] = {}
    for command in run.commands:
        by_result.setdefault(_result(run, now, command), []).append(run.name(command.client))
    for (singular, plural), clients in by_result.items():
        yield f"{listed(clients)} {plural if clients[1:] else singular}."
    if not (broken or by_result) and any(receipt.entry for receipt in receipts_at(now)):
        holders = sorted({receipt.passenger for receipt in receipts_at(now)} - {""})
        if 0 < len(holders) <= _MOST_SEATS:
            yield f"{listed(holders)} {'still have their seats' if holders[1:] else 'still has the seat'}."
        else:
            yield "No acknowledged request was lost."


def _result(run: Recovery, now: Moment, command: Command) -> tuple[str, str]:
    """Return what became of a request, as the predicate for one client and for several."""
    is_read = now.history.settings.options.blank.is_read(command.text)
    if command in run.waiting:
        awaited = " for a read to finish" if is_read else ""
        return f"is still waiting{awaited}", f"are still waiting{awaited}"
    receipt = receipt_for(now, command)
    words = f"the response “{receipt.text}”" if receipt else "an error"
    wrong = (found.event for found in run.checker.violations if found.property is LINEARIZABILITY)
    if receipt and is_read and receipt.number in wrong:
        words = f"the stale response “{receipt.text}”"
    if receipt and receipt.passenger:
        host = max(run.world.hosts.values(), key=lambda host: host.server.last_applied)
        seats, skipped = run.executions(command, host)
        words = f"a ticket for {receipt.result}" if len(run.commands) <= _MOST_SEATS else "a ticket"
        if seats > 1:
            words = f"{seats} seats because, unlike Raft, these servers execute duplicates"
        elif skipped:
            seat = f" ({receipt.result})" if 1 < len(run.commands) <= _MOST_SEATS else ""
            words = f"just one seat{seat} because the duplicate booking was skipped"
    return f"got {words}", f"each got {words}"

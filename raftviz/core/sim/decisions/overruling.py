"""Deliver a message, and let the server follow a user's answer to one decision instead of Raft's answer.

The algorithm does not know about this. It runs with other rules, or with a prepared state, for one event.

A vote for a candidate of an old term counts in this old term, and the response to a leader of an
old term has this old term. A log cannot have a gap, so accepted entries after a gap directly follow
the last entry. After deleting, the server appends what it lacks; each answer that gives Raft's log
is right. A leader that does not step down leads the higher term. For a skipped command, the client gets
the result that its session has stored.

A server that ignores its majority counts again at the next response. A leader also does so at a
heartbeat if no follower responds. After a wrong decision, followers no longer refuse to delete
committed entries, because this extra check would hide the harm.
"""

from collections.abc import Iterator
from functools import partial
from itertools import count
from typing import Any

import attrs
from msgspec.structs import replace

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.host import Host, Write
from raftviz.core.sim.reason_forms.marks import as_fact
from raftviz.core.sim.server_cluster import without_extra_check
from raftviz.core.sim.world import VARIANT_ERRORS, World
from raftviz.raft import reasons as why
from raftviz.raft.algorithm import receive
from raftviz.raft.cluster import Cluster
from raftviz.raft.extensions.reads import answer_reads
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.raft.reasons import Because, explain
from raftviz.raft.rules import RULES, commit_index_from, merge_entries, must_persist
from raftviz.raft.server import Follower, Leader, Server
from raftviz.raft.state_machine import Replica
from raftviz.raft.transition import ELECTION, KEEP, Transition
from raftviz.system.class_fields import with_changes

_TRUE_ANYWAY = {
    d.VOTE: (why.STEP_DOWN, why.GRANT_VOTE),
    d.ACCEPT: (why.STEP_DOWN, why.FOLLOW_LEADER),
    d.DELETE: (why.STEP_DOWN, why.FOLLOW_LEADER),
    d.COMMIT: (why.STEP_DOWN, why.FOLLOW_LEADER, why.STORE_ENTRIES, why.REPLACE_ENTRIES, why.COUNT_COPY),
    d.EXECUTE: (why.STEP_DOWN, why.FOLLOW_LEADER, why.STORE_ENTRIES, why.REPLACE_ENTRIES, why.COUNT_COPY),
    d.READ: (why.COUNT_COPY,),
    d.KEEP: (why.STEP_DOWN,),
    d.LEAD: (),
    d.STEP_DOWN: (),
}  # fmt: skip
"""For each decision, the reasons whose facts hold after a wrong answer. All others would defend it."""


def mistake(world: World, decision: OpenDecision, answer: int) -> Because:
    """Return the explanation that names a wrong answer and Raft's answer, or nothing for a right answer."""
    if decision.is_right(answer):
        return ()
    did, raft = decision.deed(answer), decision.deed(decision.right)
    reason = decision.reason(as_you=False)
    (wrong,) = explain(DECIDED, decision.server.id, did=str(did), raft=str(raft), why=str(reason))
    return (wrong.with_wording("plain") if world.history.hides_right_answers else wrong,)


def deliver_with_answer(world: World, decision: OpenDecision, answer: int) -> None:
    """Deliver the message of a decision, which is no longer in flight."""
    flight, host = decision.flight, world.hosts[decision.server.id]
    event, wrong = Delivered(flight), mistake(world, decision, answer)
    cluster = attrs.evolve(world.cluster_of(host.id), rules=RULES)
    try:
        if wrong and decision.name != d.SAVE:
            transition = _overruled(cluster, decision, answer)
        else:
            transition = receive(cluster, host.server, flight.source, flight.message)
    except VARIANT_ERRORS as error:
        world.panic(event, flight.cause, host, error)
        return
    if wrong and decision.name == d.SAVE:
        host = _send(world, host, transition, waits=answer == d.YES)
        transition = replace(transition, messages=())
    transition = replace(transition, because=wrong + transition.because)
    has_responded = bool(wrong) and decision.name == d.SAVE and answer == d.NO
    world.apply_transition(event, flight.cause, host, transition, has_responded=has_responded)


def _send(world: World, host: Host, transition: Transition, *, waits: bool) -> Host:
    """Send the messages of a transition at once, or after a disk write that changes nothing."""
    if not waits:
        world.send_all(host.id, transition.messages)
        return host
    done_us = world.disks.end_of_write(host, world.time_us)
    write = Write(transition.server.persistent, done_us, world.place[1], transition.messages)
    after = host.with_disk(writes=(*host.disk.writes, write))
    if not host.disk.writes:
        world.queue.add_write(after)
    return after


def _overruled(cluster: Cluster, decision: OpenDecision, answer: int) -> Transition:
    """Return what the server does after a wrong answer."""
    before, message = decision.server, decision.flight.message
    server, rules = _prepared(decision, answer), _rules(decision, answer)
    if decision.name == d.LEAD:
        assert isinstance(message, RequestVoteResponse)
        if not message.vote_granted:
            rules["add_vote"] = lambda granted, *_: granted
        message = RequestVoteResponse(message.term, vote_granted=True)
    cluster = attrs.evolve(cluster, rules=attrs.evolve(without_extra_check(RULES), **rules))
    done = receive(cluster, server, decision.flight.source, message)
    after, sent, timer = done.server, done.messages, done.timer
    if decision.name == d.KEEP and answer == d.YES:
        later = before.log.slice(after.log.snapshot_index + 1, before.log.last_index)
        after = after.with_log(after.log.append(later))
    if decision.read and after is server:
        # A response without news makes no leader check its reads.
        answered = answer_reads(cluster, after)
        assert answered is not None
        after, sent = answered.server, (*sent, *answered.messages)
    if decision.case in (d.STALE_CANDIDATE, d.STALE_LEADER):
        # The server acts as if it were still in the sender's term. Its vote of the current term stays.
        assert isinstance(message, RequestVoteRequest | AppendEntriesRequest)
        ((to, response),) = sent
        assert isinstance(response, RequestVoteResponse | AppendEntriesResponse)
        sent = ((to, with_changes(response, term=message.term)),)
        after = replace(after, voted_for=before.voted_for)
    if isinstance(before.role, Leader):
        timer = KEEP if isinstance(after.role, Leader) else ELECTION
    true = _TRUE_ANYWAY[decision.name]
    because = tuple(
        as_fact(explanation) for explanation in done.because if explanation.reason in true
    )
    persist = after.persistent if must_persist(before, after) else None
    return Transition(after, because, sent, timer, persist)


def _prepared(decision: OpenDecision, answer: int) -> Server:
    """Return the server after the part of an answer that no rule decides."""
    server = decision.server
    if decision.name == d.DELETE and answer != d.NO_ENTRY:
        return server.with_log(server.log.truncate_from(answer))
    if decision.name != d.STEP_DOWN:
        return server
    if answer == d.YES:
        return server.with_role(Follower())
    # Every server moves to a higher term. This one keeps its role there.
    return replace(server, current_term=decision.term, voted_for=server.id)


def _rules(decision: OpenDecision, answer: int) -> dict[str, Any]:
    """Return the rules that give a wrong answer, by their names."""
    says, is_yes = partial(_constant, answer), partial(_constant, answer == d.YES)
    always = partial(_constant, True)  # noqa: FBT003 - the result of a rule
    if decision.execution:
        return {"execute": partial(_execute, count(decision.execution.earlier, -1), answer)}
    if decision.read:
        confirmed = partial(_constant, decision.read.pending.round)
        return {"confirmed_round": confirmed, "read_is_ready": is_yes}
    rules: dict[str, dict[str, Any]] = {
        d.VOTE: {"accepts_term": always, "may_vote": is_yes, "log_is_up_to_date": always},
        d.ACCEPT: {
            "accepts_leader": always,
            "entries_match": is_yes,
            "merge_entries": _merge_without_gap,
            "commit_index_from": _commit_within_log,
        },
        d.DELETE: {"merge_entries": _append_missing},
        d.COMMIT: {"commit_index_from": says, "leader_commit_index": says},
        d.LEAD: {"accepts_term": always, "quorum": is_yes},
        d.STEP_DOWN: {},
        d.KEEP: {"retains_suffix": lambda *_: False},
    }
    return rules[decision.name]


def _constant(result: object, *_: object) -> object:
    return result


def _execute(
    countdown: Iterator[int], answer: int, replica: Replica, command: Command
) -> tuple[Replica, str]:
    """Follow the answer for the command at which ``countdown`` reaches 0, and Raft for all others."""
    if next(countdown):
        return replica.apply(command)
    if answer == d.YES:
        return replica.apply(replace(command, client=0))
    return replica, replica.sessions.get(command.session_key, (0, ""))[1]


def _append_missing(log: Log, entries: tuple[Entry, ...]) -> Log:
    return log.append([entry for entry in entries if entry.index > log.last_index])


def _merge_without_gap(log: Log, entries: tuple[Entry, ...]) -> Log:
    """Store entries. A log cannot have a gap, so entries after a gap directly follow the last entry."""
    gap = max(0, entries[0].index - log.last_index - 1)
    return merge_entries(log, tuple(replace(entry, index=entry.index - gap) for entry in entries))


def _commit_within_log(request: AppendEntriesRequest, log: Log, commit_index: int) -> int:
    return max(commit_index, min(commit_index_from(request, log, commit_index), log.last_index))

"""The type ``FaultEffect``, and the effects of a fault on the contact between a leader and its followers."""

from collections.abc import Iterator
from enum import IntEnum, auto

import attrs

from raftviz.core.explain.causes.blames import (
    Blame,
    action_of,
    action_words,
    blame_for,
    blame_for_link,
    blame_for_stop,
    blamed_by,
)
from raftviz.core.explain.causes.fates import FROM_LEADER
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.causes.stopped_messages import PastFault
from raftviz.core.explain.event_words.count_text import concludes
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.moment_counts import known_cluster
from raftviz.core.sim.quorum_counts import Counted, would_suffice
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import LOSE_QUORUM
from raftviz.raft.reasons import Reason
from raftviz.raft.sentences import NOTHING_SAID, Phrase, Text
from raftviz.raft.server import Leader


class EffectRank(IntEnum):
    """The kinds of effects, the most important first."""

    LOST_DATA = auto()
    NEEDLESS = auto()
    TIMEOUT = auto()
    ELECTION = auto()
    WAITING = auto()
    NO_WIN = auto()
    ONE_WAY = auto()
    RUNNING_TIMER = auto()
    STILL_LEADS = auto()
    DELAY = auto()
    FORGOTTEN = auto()
    COPY = auto()
    REPLACED = auto()
    IN_TIME = auto()
    MAJORITY = auto()
    DETAIL = auto()


@attrs.frozen
class FaultEffect:
    """A sentence about a consequence of a fault. ``blamed`` holds the other actions that the sentence names."""

    rank: EffectRank
    text: Phrase
    events: tuple[int, ...]
    reason: Reason | None = None
    """The recorded reason for the effect. The answer can cite the rule of this reason."""
    blamed: Blame = ()
    what_follows: Phrase = NOTHING_SAID


def states_rules(past: RunPast) -> bool:
    """Return whether a sentence may rely on the standard rules of Raft to explain or predict events."""
    moment = past.present.moment
    is_changed = moment.network.breaks_rules or moment.history.own_rules
    return concludes(moment) and not is_changed and not moment.history.is_recording


def leads(host: Host, term: int) -> bool:
    """Return whether a server is the leader of a term."""
    return isinstance(host.server.role, Leader) and host.server.current_term == term


def reached_servers(past: RunPast, leader: int) -> tuple[set[int], bool]:
    """Return the running followers with which a leader can exchange messages, and whether it can commit with them."""
    server, network = past.host(leader).server, past.moment.network
    reached = {
        other
        for other in past.moment.servers
        if other != leader
        and other in server.as_leader.next_index
        and past.host(other).is_up
        and not (network.loses_all(leader, other) or network.loses_all(other, leader))
    }
    cluster = known_cluster(past.moment, leader)
    return reached, would_suffice(cluster, server, Counted.COPIES, {leader, *reached})


def with_other_actions(fault: PastFault, blames: list[Blame]) -> tuple[Text, Blame]:
    """Return words such as “ (also through your crash of S2)” for the actions besides ``fault``, and these actions."""
    others = tuple(action for action in blamed_by(blames) if action != fault.number)
    kinds = [type(action_of(fault.past.record(action))) for action in (fault.number, *others)]
    # Without their times, two partitions or two drops would have the same words.
    is_ambiguous = (
        kinds.count(acts.Partition) + kinds.count(acts.Isolate) > 1 or kinds.count(acts.Drop) > 1
    )
    words = action_words(fault.past, *others, has_times=is_ambiguous)
    return Phrase((" (partly because of ", words, ")")) if others else "", others


def leader_heard(past: RunPast, event: int) -> int:
    """Return the leader whose request arrived in an event, or 0."""
    happened = past.record(event).event if event >= 0 else None
    if isinstance(happened, Delivered) and isinstance(happened.flight.message, FROM_LEADER):
        return happened.flight.source
    return 0


# Missing responses


def leader_effects(fault: PastFault) -> Iterator[FaultEffect]:
    """Say whether a leader still reached a majority during a fault that stopped its messages.

    Only the leader of the last stopped message is considered. A drop or hold of one message yields nothing.
    """
    past = fault.past
    for stopped in reversed(fault.of_type(raft.AppendEntriesResponse, *FROM_LEADER)):
        flight, then = stopped.flight, past.as_of(stopped.event)
        leader = flight.source if isinstance(flight.message, FROM_LEADER) else flight.target
        host = then.host(leader)
        if not fault.is_single and host.is_up and leads(host, raft.term_of(flight.message)):
            yield from _one_way(fault, then, leader)
            yield from _majority(fault, stopped.event, leader)
            return


def _one_way(fault: PastFault, then: RunPast, leader: int) -> Iterator[FaultEffect]:
    network, heard = then.moment.network, {}
    for server in then.moment.servers:
        if network.is_cut(server, leader) and not network.is_cut(leader, server):
            reset = then.host(server).timer_cause
            is_calm = then.last_change("role", server) < fault.number
            if is_calm and leader_heard(then, reset) == leader:
                heard[server] = reset
    if any(stopped.flight.source in heard for stopped in fault.messages):
        template = "{leader}'s <heartbeats> kept {all} from timing out."
        text = then.say(template, leader=leader, all=then.moment.naming.mentions(heard))
        yield FaultEffect(EffectRank.ONE_WAY, text, tuple(heard.values()), why.HEAR_HEARTBEAT)


def _majority(fault: PastFault, event: int, leader: int) -> Iterator[FaultEffect]:
    """Say whether a leader could reach a majority after ``event``, and if not, whether it stepped down."""
    past, then = fault.past, fault.past.as_of(event)
    reached, is_enough = reached_servers(then, leader)
    down = past.first_after(("role", leader), event)
    if is_enough:
        if reached and (down < 0 or 0 <= fault.end < down):
            template = "{leader} could still reach {all}, which was enough for a <majority>."
            if not states_rules(past):
                template = "{leader} could still reach {all}."
            text = past.say(template, leader=leader, all=past.moment.naming.mentions(reached))
            yield FaultEffect(EffectRank.MAJORITY, text, (event,), why.LEADER_COMMITS)
        return
    losses = _last_losses(then, leader, reached)
    also, others = with_other_actions(fault, [*losses])
    if down >= 0 and past.record(down).has(LOSE_QUORUM):
        template = (
            "{leader} didn't hear from a <majority>{also}, so CheckQuorum made it step down{when}."
        )
        text = past.say(template, leader=leader, also=also, when=past.when(down))
        yield FaultEffect(EffectRank.ELECTION, text, (down, *losses.values()), LOSE_QUORUM, others)
    elif (down < 0 or 0 <= fault.end < down) and states_rules(past):
        options = then.moment.network.current_options(past.moment.history.cluster.options, leader)
        template = "{leader} couldn't hear from a <majority>{also}, but that alone doesn't make a <leader> step down."
        if options.check_quorum:
            template = "{leader} couldn't hear from a <majority>{also}, but CheckQuorum didn't detect that."
        text = past.say(template, leader=leader, also=also)
        events = event, *losses.values()
        yield FaultEffect(EffectRank.STILL_LEADS, text, events, why.STEP_DOWN, others)


def _last_losses(past: RunPast, leader: int, reached: set[int]) -> dict[Blame, int]:
    """Return the actions that cut a leader off from the followers outside ``reached``, each with a loss it caused."""
    losses, network = dict[Blame, int](), past.moment.network
    for server in past.host(leader).server.as_leader.next_index.keys() - reached:
        is_down = server in past.moment.servers and past.host(server).status is Status.CRASHED
        link = (leader, server) if is_down or network.is_cut(leader, server) else (server, leader)
        found = past.index.facts.last(("lost", *link), past.moment.count)
        since = past.stopped_at(server) if is_down else past.leader_since(leader)
        if found and found[0] > since:
            blame = blame_for(past, found[0])
            present = blame_for_stop(past, server) if is_down else blame_for_link(past, link)
            losses |= {blame: found[0]} if blame and blame == present else {}
    return losses

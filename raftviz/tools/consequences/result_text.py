"""Say in one line each how the continuation with a wrong answer ends, and how that with Raft's answer ends."""

from raftviz.core.explain.event_words.clauses import Voice
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.findings.receipts import receipt_for, receipts_at, tickets_for_one_seat
from raftviz.core.explain.harms.harm_text import rival_words
from raftviz.core.explain.harms.visible_harm import ticket_words
from raftviz.core.properties.properties import ELECTION_SAFETY, Violation
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.branch_statistics import is_leading
from raftviz.core.sim.decisions.decision import DELETE, NO_ENTRY, OpenDecision
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.units import US_PER_S, duration_words
from raftviz.core.sim.world import World
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.log import Entry
from raftviz.raft.reasons import WIN_ELECTION
from raftviz.raft.sentences import Ideas, capitalized
from raftviz.raft.server import Leader, Server, role_name
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display
from raftviz.system.word_lists import listed
from raftviz.tools.consequences.delay import GoalDelay, still_waiting
from raftviz.tools.consequences.future import HARMS

RECOVERS = "After that, the cluster recovers."

WITHOUT_YOU = "The cluster has committed that entry anyway, so you fall behind."

_LEFT_BEHIND = "The other servers continue without you."

NO_HARM_FOUND = "This answer is risky. It doesn't break anything here, but it could in another run."

_AGREEMENT = "No two servers apply different entries at the same index."


def of_harm(harm: Violation, decision: OpenDecision, yours: World, rafts: World) -> tuple[str, str]:
    """Return the lines about a harm, and about the same actions with Raft's answer."""
    if harm.property not in HARMS:
        return _of_further_harm(harm, decision)
    voice = Voice(STANDARD_NAMING, decision.server.id)
    unknown = str(harm.explanation), "That doesn't happen here."
    later = yours.branch[harm.event].after
    earlier = yours.branch[harm.earlier].after if harm.earlier >= 0 else None
    if not (isinstance(later, Host) and isinstance(earlier, Host)):
        return unknown
    if harm.property is ELECTION_SAFETY:
        term, leaders = later.server.current_term, {earlier.id, later.id}
        has = "has" if all(is_leading(yours.hosts[leader]) for leader in leaders) else "has had"
        return (
            f"Term {term} {has} two leaders: {voice.names(*leaders)}.",
            f"Term {term} has at most one leader.",
        )
    first, second = (
        host.server.log.slice_with_compacted(harm.index, harm.index) for host in (earlier, later)
    )
    if not (first and second):
        return unknown
    (old,), (new,) = first, second
    if lost_entry(harm, yours):
        return _of_loss(old, is_kept=_is_confirmed(old, rafts.moment))
    both = (
        f"{voice.names(earlier.id)} applied {rival_words(old, new)}, "
        f"but {voice.names(later.id)} later applied {rival_words(new, old)}"
    )
    return f"At index {harm.index}, {both}.", _AGREEMENT


def lost_entry(harm: Violation, yours: World) -> Entry | None:
    """If a harm is the loss of a confirmed entry, return this entry."""
    if harm.property not in HARMS or harm.property is ELECTION_SAFETY or harm.earlier < 0:
        return None
    earlier, later = yours.branch[harm.earlier].after, yours.branch[harm.event].after
    if isinstance(earlier, Host) and isinstance(later, Host):
        for entry in earlier.server.log.slice_with_compacted(harm.index, harm.index):
            if _is_confirmed(entry, yours.moment) and _is_gone(entry, later.server, yours):
                return entry
    return None


def of_risk(decision: OpenDecision, answer: int) -> str:
    """Say why an answer is unsafe, although the search has found no harm."""
    deletes = decision.name == DELETE and answer != NO_ENTRY
    if deletes and (decision.right == NO_ENTRY or answer < decision.right):
        return (
            f"Entry {answer} didn't conflict, so deleting it is risky. In another run, a commit could depend "
            "on your copy."
        )
    return NO_HARM_FOUND


def of_double_sale(yours: World) -> str:
    """Return the line about two tickets for one seat."""
    first, second = tickets_for_one_seat(receipts_at(yours.moment))
    return f"{first.passenger} and {second.passenger} both get {first.result}."


def _of_further_harm(harm: Violation, decision: OpenDecision) -> tuple[str, str]:
    """Return the lines about a wrong execution, a stale read, or entries after a conflicting snapshot."""
    if decision.read:
        return (
            "The read misses a command that was committed before the read began.",
            "No client reads a stale value.",
        )
    if not decision.execution:
        return (
            f"Keeping entry {harm.index} violates Log Matching, because the snapshot replaced the entry before it.",
            "Nothing in your log conflicts with the snapshot.",
        )
    command = decision.execution.command.text
    if passenger := for_display(passenger_of(command)):
        seats = "one seat too few" if decision.right else "one seat too many"
        return (
            f"On your server, {passenger} has {seats}.",
            f"{passenger} has one seat for each booking.",
        )
    words = command_words(command)
    times = "has no effect" if decision.right else "takes effect twice"
    return f"On your server, the request {words} {times}.", "The request takes effect exactly once."


def of_later_role(me: int, decided: World, end: World) -> str:
    """Return a further sentence if the last picture shows another role than the one that Raft has chosen."""
    chosen, last = (role_name(world.hosts[me].server) for world in (decided, end))
    has_changed = end.hosts[me].is_up and last != chosen
    return f" You didn't become a {last} until later." if has_changed else ""


def _of_loss(entry: Entry, *, is_kept: bool) -> tuple[str, str]:
    """Return the lines about a lost command. It ``is_kept`` if Raft has confirmed it, too."""
    if passenger := for_display(passenger_of(entry.text)):
        seat = ticket_words(passenger, "seat")
        rafts = f"keeps {seat}" if is_kept else "never got a ticket, so no promise is broken"
        return f"{passenger} loses {seat}.", f"{passenger} {rafts}."
    command = entries_words([entry])
    unconfirmed = f"No client got “ok” for {command}, so no promise is broken."
    return (
        f"The confirmed command {command} is lost.",
        f"The confirmed command {command} survives." if is_kept else unconfirmed,
    )


def _is_confirmed(entry: Entry, moment: Moment) -> bool:
    return entry.command is not None and receipt_for(moment, entry.command) is not None


def _is_gone(entry: Entry, server: Server, world: World) -> bool:
    """Return whether a server is the newest leader, and lacks the command of an entry at every index.

    An entry that a snapshot covers is never gone, because a leader's entries cannot replace it there.
    """
    servers = [host.server for host in world.hosts.values()]
    if any(other.log.snapshot_index >= entry.index for other in servers):
        return False
    terms = [other.current_term for other in servers if isinstance(other.role, Leader)]
    is_newest = isinstance(server.role, Leader) and server.current_term >= max([entry.term, *terms])
    entries = server.log.slice_with_compacted(1, server.log.last_index)
    return is_newest and all(other.command != entry.command for other in entries)


def of_delay(delay: GoalDelay, start: World, decision: OpenDecision) -> tuple[list[str], str]:
    """Return the sentences about a delay, and Raft's line. On the whiteboard, they name no time."""
    soon_us = delay.reached_us - start.time_us
    when = "soon after you decide" if soon_us else "right away"
    if soon_us and not start.network.is_whiteboard:
        when = f"after another {_duration(soon_us)}"
    if delay.is_missed:
        yours = _of_missed_goal(delay, start, decision.untaught)
    else:
        yours = _of_recovery(delay, start, decision.server.id)
    return yours, f"{capitalized(delay.goal.who)} {delay.goal.reached} {when}."


def delay_labels(delay: GoalDelay, start: World) -> tuple[str, str]:
    """Return the lengths that the lines of ``of_delay`` name, as labels for a diagram."""
    soon_us = delay.reached_us - start.time_us
    rafts = _duration(soon_us) if soon_us and not start.network.is_whiteboard else "no delay"
    if delay.waited_us:
        return _duration(delay.waited_us), rafts
    return counted(delay.messages, "more message") if delay.messages else "disk write", rafts


def _of_missed_goal(delay: GoalDelay, start: World, untaught: Ideas) -> list[str]:
    goal, world = delay.goal, delay.yours.world
    waiting = still_waiting(world.moment, delay.rafts.world.moment)
    booked = (for_display(passenger_of(operation.command.text)) for operation in waiting)
    line = f"{capitalized(goal.who)} still {goal.missed}."
    records = world.branch.records(start.moment.count, len(world.branch))
    if goal.is_leader and any(record.has(WIN_ELECTION) for record in records):
        line = f"In the end, {goal.who} {goal.missed}."
    if passengers := [*dict.fromkeys(filter(None, booked))]:
        wait = (
            "are still waiting for tickets"
            if passengers[1:]
            else f"is still waiting for {ticket_words(passengers[0])}"
        )
        unserved = f"{listed(passengers)} {wait}."
        return [unserved] if goal.passenger else [line, unserved]
    entry, committed = goal.own_entry, world.branch.committed(len(world.branch))
    if entry is not None and committed.event_of(entry.index, entry.term) is not None:
        return [line, _LEFT_BEHIND if "commits" in untaught else WITHOUT_YOU]
    return [line]


def _of_recovery(delay: GoalDelay, start: World, me: int) -> list[str]:
    """Say what the goal cost. The picture shows it reached, so the sentence mustn't say that it's missed."""
    reached = f"{capitalized(delay.goal.who)} only {delay.goal.reached} after"
    if delay.waited_us:
        # The times count from the decision. With the clock, a client has already waited before it.
        further = "" if start.network.is_whiteboard else "another "
        cost = f"{further}{_duration(delay.waited_us)}"
        leader = leader_of(delay.yours.world.hosts) if delay.goal.is_leader else None
        last_term = max(host.server.current_term for host in start.hosts.values())
        if leader and (term := leader.server.current_term) > last_term:
            wins = "you win" if leader.id == me else f"{STANDARD_NAMING.name(leader.id)} wins"
            cost += f", when {wins} a new election in term {term}"
    elif delay.messages:
        cost = counted(delay.messages, "more message")
    else:
        return [f"{reached} an unnecessary disk write."]
    return [f"{reached} {cost}.", RECOVERS]


def _duration(duration_us: int) -> str:
    if duration_us < US_PER_S:
        return duration_words(duration_us)
    return f"{duration_us / US_PER_S:.1f} seconds"

"""Check the properties of extensions from Ongaro's dissertation, such as PreVote."""

from itertools import pairwise

import attrs

from raftviz.core.properties.check_context import CheckContext, CheckFailure, log_holds
from raftviz.core.properties.clients import fast_read
from raftviz.core.properties.leases import broken_lease
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.host import Host
from raftviz.core.sim.server_settings import with_timers
from raftviz.core.sim.units import whole_ms_text
from raftviz.raft.messages import ClientResponse, PreVoteResponse, TimeoutNowRequest
from raftviz.raft.quorum import is_quorum, majorities_overlap
from raftviz.raft.sentences import about_servers, say
from raftviz.raft.server import Candidate, Leader, PreCandidate


def one_change_at_a_time(context: CheckContext) -> CheckFailure | None:
    """Before a leader changes the members, it commits the previous change and an entry of its term.

    Without an entry of its own term, the leader cannot know whether an earlier leader has committed
    a different change. Ongaro added this rule in 2015.
    """
    leader, log, last_index = context.new, context.new.log, context.old.log.last_index
    changes = [index for index, _ in log.configurations]
    if not isinstance(leader.role, Leader) or not changes or changes[-1] <= last_index:
        return None
    pending = [index for index in changes if index > leader.commit_index]
    me, index = context.naming.mention(leader.id), changes[-1]
    if len(pending) > 1:
        why = say("but the change in {pending:entry} wasn't <committed> yet", pending=pending[0])
    elif log.term_at(leader.commit_index) != leader.current_term:
        why = say(
            "but {me} hadn't yet <committed> an entry from its own <term> ({term})",
            me=me,
            term=leader.current_term,
        )
    else:
        return None
    return CheckFailure(
        say(
            "{me} appended a membership change as {index:entry}, {why}.",
            me=me,
            index=index,
            why=why,
        ),
        frozenset({leader.id}),
        context.last_change(leader.id, "server.log"),
        index,
    )


def overlapping_majorities(context: CheckContext) -> CheckFailure | None:
    """Each majority of the new members has a server in common with each majority of the old members.

    So servers with different configurations cannot elect two leaders in the same term.
    """
    for old, new in pairwise(context.configurations()):
        if isinstance(context.new.role, Leader) and not majorities_overlap(old, new):
            return CheckFailure(
                say(
                    "{server} changed the membership from {old_members} to {new_members}. An old majority and "
                    "a new majority might not have any server in common.",
                    server=context.naming.mention(context.new.id),
                    old_members=about_servers(old.text_in(context.naming), old.members),
                    new_members=about_servers(new.text_in(context.naming), new.members),
                ),
                frozenset({context.new.id}),
                context.last_change(context.new.id, "server.log"),
                context.new.log.last_index,
            )
    return None


def pre_vote_before_election(context: CheckContext) -> CheckFailure | None:
    """With PreVote, a server starts an election only if a majority would vote for it.

    The server counts its own vote. If the leader has asked the server to take over (TimeoutNow),
    the server needs no other votes.
    """
    old, new = context.old, context.new
    if (
        not context.facts.settings_of(new.id).options.pre_vote
        or new.current_term <= old.current_term
        or not isinstance(new.role, Candidate | Leader)
        or not context.runs
    ):
        return None
    event = context.record.event
    message = event.flight.message if isinstance(event, Delivered) else None
    if isinstance(message, TimeoutNowRequest):
        return None
    would_vote = {new.id}
    if isinstance(old.role, PreCandidate):
        would_vote |= old.role.granted
        if isinstance(message, PreVoteResponse) and message.vote_granted:
            assert isinstance(event, Delivered)
            would_vote.add(event.flight.source)
    if is_quorum(would_vote, context.configuration_of(old)):
        return None
    return CheckFailure(
        say(
            "{server} started an <election>[ for <term> {term}], but only {voters} would vote for it.",
            server=context.naming.mention(new.id),
            term=new.current_term,
            voters=context.naming.mentions([*would_vote]),
        ),
        frozenset(would_vote),
        context.record.cause,
        key=new.current_term,
    )


def leader_keeps_a_majority(context: CheckContext) -> CheckFailure | None:
    """With CheckQuorum, a leader regularly receives responses from a majority of the voting members.

    If these responses are missing for two election timeouts, the server must no longer be the
    leader. The two election timeouts begin again if the server becomes the leader or continues
    after a pause, and if the members or a setting change. Real clusters are not checked, because a
    computer can stop a process for some time without recording it.
    """
    facts, leader, now = context.facts, context.new, context.record.time_us
    key = ("majority", leader.id)
    recording = facts.history.recording
    own = facts.settings_of(leader.id)
    if (
        not own.options.check_quorum
        or facts.recent.get(key, 0) > now
        or (recording and "drift" in recording.untold)
    ):
        return None
    settings = facts.history.settings
    timeout_us = own.real_us(with_timers(settings, own).quorum_timeout_us)
    longest_us = round(2 * timeout_us * (1 + settings.drift))
    heard, configuration = {leader.id}, context.configuration_of(leader)
    if is_quorum(heard, configuration) or now - longest_us < facts.settled_us():
        return None
    for number in range(context.number - 1, facts.options_since, -1):
        record = facts.branch[number]
        if record.time_us < now - longest_us:
            return CheckFailure(
                say(
                    "{leader} is still the <leader>[ in <term> {term}], even though it hasn't heard from a "
                    "majority for {whole_ms}.",
                    leader=context.naming.mention(leader.id),
                    term=leader.current_term,
                    whole_ms=whole_ms_text(longest_us),
                ),
                frozenset({leader.id}),
                number,
                key=leader.current_term,
            )
        if record.part == leader.id:
            if not _leads(context, record.before):
                return None
            if isinstance(record.event, Delivered):
                heard.add(record.event.flight.source)
                if is_quorum(heard, configuration):
                    facts.recent[key] = record.time_us + longest_us
                    return None
    return None


def _leads(context: CheckContext, host: object) -> bool:
    """Return whether ``host`` was the leader earlier, with the same term and members as now."""
    leader = context.new
    return (
        isinstance(host, Host)
        and host.is_up
        and isinstance(host.server.role, Leader)
        and host.server.current_term == leader.current_term
        and context.configuration_of(host.server) == context.configuration_of(leader)
    )


def successor_has_all_entries(context: CheckContext) -> CheckFailure | None:
    """If a leader asks another server to take over, that server has all entries of the leader on disk.

    If the successor is in a higher term, a newer leader may have replaced entries. Then it is enough that
    the successor has confirmed them.
    """
    leader, role, was = context.new, context.new.role, context.old.role
    transfer = role.tasks.transfer if isinstance(role, Leader) else None
    if transfer is None or not transfer.is_asked:
        return None
    known = was.tasks.transfer if isinstance(was, Leader) else None
    if known == attrs.evolve(transfer, held=known.held if known is not None else ()):
        # The leader asked the other server to become leader in an earlier event. That event is
        # already checked.
        return None
    target, log = context.facts.hosts[transfer.target], leader.log
    if log_holds(target.disk.durable.log, log.last_index, log.last_term):
        return None
    has_confirmed = leader.as_leader.match_index.get(target.id, 0) >= log.last_index
    if has_confirmed and target.disk.durable.current_term > leader.current_term:
        return None
    return CheckFailure(
        say(
            "{leader} told {target} to take over, but {target} doesn't have {leader}'s {last:entry} on disk.",
            leader=context.naming.mention(leader.id),
            target=context.naming.mention(target.id),
            last=log.last_index,
        ),
        frozenset({leader.id, target.id}),
        context.last_change(leader.id, "server.log"),
        log.last_index,
    )


def current_reads(context: CheckContext) -> CheckFailure | None:
    """A server answers a read only after it has applied all entries that were committed before the read.

    An entry counts as committed before the read if at least one server knew this when the client
    sent the read. The property does not apply to local reads. If an option of the cluster changed
    after the client sent the read, the read is not checked.
    """
    facts, me = context.facts, context.new.id
    if facts.settings_of(me).options.reads in ("log", "local"):
        return None
    for flight in context.flights:
        message = flight.message
        if not isinstance(message, ClientResponse):
            continue
        asked = fast_read(facts, flight.target, message.serial)
        if asked is None or asked.event <= facts.options_since:
            continue
        if context.new.last_applied < asked.value:
            committed = context.find(("committed", asked.value))
            other = me if committed is None else committed.server
            return CheckFailure(
                say(
                    "{me} answered {target}'s read without {value:entry}, but {other} knew that entry was "
                    "<committed> before {target} sent the read.",
                    me=context.naming.mention(me),
                    target=context.naming.mention(flight.target),
                    value=asked.value,
                    other=context.naming.mention(other),
                ),
                frozenset({me, other}),
                asked.event,
                asked.value,
                key=(flight.target, message.serial),
                assumption=broken_lease(facts, context.number),
            )
    return None

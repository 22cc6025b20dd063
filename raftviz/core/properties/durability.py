"""Check that the servers have data on their disks before they confirm or commit it.

Data on disk is still there after a crash. The checks ignore damage to a disk: a server with a
damaged disk does not start, so it cannot vote or respond without its data.
"""

from collections.abc import Mapping

import attrs

from raftviz.core.properties.check_context import CheckContext, CheckFailure, log_holds
from raftviz.core.properties.commit_terms import commits_at, must_keep
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import known_cluster, known_variants
from raftviz.core.sim.proven_rules import checked_quorums
from raftviz.core.sim.quorum_counts import Counted, count_quorum
from raftviz.raft import messages
from raftviz.raft.addresses import Address, Naming
from raftviz.raft.log import Log
from raftviz.raft.quorum import Configuration, has_voters, is_quorum, majority, majority_text
from raftviz.raft.sentences import Text, paragraph, say
from raftviz.raft.server import Leader, Persistent, Server
from raftviz.system.plurals import counted

_NOTHING: Mapping[int, int] = {}


def commit_quorum(context: CheckContext) -> CheckFailure | None:
    """A leader commits only entries that a majority of the servers has on disk.

    When a leader increases its commit index, the entry at the new index is on the disks of a majority of
    the voting members. The leader counts itself only if its own disk has the entry. The entry is from the
    current term, or a majority has confirmed a later entry from this term. Written conditions that are
    proven safe for the run can need fewer copies, here and in ``durable_commits``.
    """
    leader = context.new
    if not isinstance(leader.role, Leader):
        return None
    index = leader.commit_index
    term = leader.log.term_at(index)
    if term is None:
        # The leader's own log lacks this entry. Another check, ``ordering``, reports this
        # violation.
        return None
    used = context.configurations()
    if term != leader.current_term and not any(is_quorum(confirmers(leader), one) for one in used):
        return CheckFailure(
            say(
                "{leader}, the <leader>[ in <term> {term}], committed {index:entry}[ from <term> "
                "{other_term}]. A <leader> must first commit an entry from its own <term>.",
                leader=context.naming.mention(leader.id),
                term=leader.current_term,
                index=index,
                other_term=term,
            ),
            frozenset({leader.id}),
            context.entry_event(index, term),
            index,
        )
    holders = context.holders(index, term)
    for configuration in used:
        if is_quorum(holders, configuration):
            return None
    if has_voters(holders, used[0], _fewer_copies(context)):
        return None
    return CheckFailure(
        say(
            "{leader} <committed> {index:entry}, but {copies}. {needed}",
            leader=context.naming.mention(leader.id),
            index=index,
            copies=_copies_text(holders, context.naming),
            needed=paragraph(_needed_text(context, used[0], holders), _rule_text(context, used[0])),
        ),
        frozenset({leader.id, *holders}),
        context.entry_event(index, term),
        index,
    )


def confirmers(leader: Server) -> list[int]:
    """Return the servers that have confirmed an entry of the leader's own term."""
    matches = leader.as_leader.match_index
    return [one for one in matches if leader.log.term_at(matches[one]) == leader.current_term]


def _copies_text(holders: list[int], naming: Naming) -> Text:
    """Return a text about these servers, such as ``only S1 and S2 have this entry on disk``."""
    if not holders:
        return "no server has it on disk"
    return say(
        "only {holders} {verb} it on disk",
        holders=naming.mentions(holders),
        verb="has" if len(holders) == 1 else "have",
    )


def _fewer_copies(context: CheckContext) -> int | None:
    """Return the number of copies that are safely enough in this run, if it is less than a majority."""
    facts = context.facts
    quorums = checked_quorums(facts.history, facts.branch, context.number + 1)
    usual = majority(len(facts.initial_configuration.voters))
    return quorums.fewest_copies if quorums and quorums.fewest_copies < usual else None


def _needed_text(context: CheckContext, members: Configuration, holders: list[int]) -> Text:
    """Say how many copies the property needs, and which of the ``holders`` do not count."""
    if copies := _fewer_copies(context):
        needed: Text = f"The changed rule needs {counted(copies, 'copy')}"
    else:
        needed = say("A <majority> is {majority}", majority=_majority_words(members))
    uncounted = [server for server in holders if not members.has_vote(server)]
    template = "{needed}, not counting {uncounted}." if uncounted else "{needed}."
    return say(template, needed=needed, uncounted=context.naming.mentions(uncounted))


def _rule_text(context: CheckContext, members: Configuration) -> Text:
    """If the voters have changed, say how many of their copies a written condition needs."""
    from raftviz.raft.variants import VARIANTS  # noqa: PLC0415 - slow to import, and rarely needed

    facts, leader = context.facts, context.new
    moment = Moment(facts.history, facts.branch, context.number + 1, context.record.time_us)
    has_changed = members.outgoing or members.voters != facts.initial_configuration.voters
    written = {*known_variants(moment)(leader.id)} - VARIANTS.keys()
    if not (has_changed and written):
        return ""
    count = count_quorum(known_cluster(moment, leader.id), leader, Counted.COPIES, members=members)
    if count.needs_majority or not count.is_plain:
        return ""
    noun = "copy" if [group.needed for group in count.groups] == [1] else "copies"
    return f"With the current voters, the changed rule needs {count.needed_text} {noun}."


def _majority_words(configuration: Configuration) -> Text:
    if configuration.outgoing:
        return say("{majority} <servers>", majority=majority_text(configuration))
    return counted(majority(len(configuration.voters)), "server")


def durable_commits(context: CheckContext) -> CheckFailure | None:
    """A majority of the servers always has each committed entry on disk.

    The disks of crashed servers count, too. So every majority contains at least one server that has
    the entry. ``commit_quorum`` checks this when a leader commits. Later, the property can be
    violated only if a disk loses entries, so this function checks changes of the disks.

    If the members changed, servers can use different configurations. Then it is enough that a majority
    of one of these configurations has the entry. A majority of new members may not have received it yet, so the
    loss of a copy that the commit did not count is then no violation.
    """
    old, new = context.before.disk.durable.log, context.after.disk.durable.log
    index = min(context.facts.committed(), old.last_index)
    if old is new or old.last_common_index(new) >= index:
        return None
    known = next(iter(commits_at(context.facts, index)), None)
    if known is None:
        return None
    term = known.value[1].term
    if not log_holds(old, index, term) or log_holds(new, index, term):
        return None
    holders = context.holders(index, term)
    hosts = context.facts.hosts
    used = [context.configuration_of(hosts[holder].server) for holder in holders]
    has_new_members = any(members != context.facts.initial_configuration for members in used)
    disk_term = context.before.disk.durable.current_term
    if has_new_members and not must_keep(old, disk_term, known.value[0]):
        return None
    needed = _fewer_copies(context)
    if any(has_voters(holders, configuration, needed) for configuration in used):
        return None
    me = context.new.id
    return CheckFailure(
        say(
            "{me}'s disk lost {index:entry}, even though {server} knew it was <committed>. Now {copies}. {needed}",
            me=context.naming.mention(me),
            index=index,
            server=context.naming.mention(known.server),
            copies=_copies_text(holders, context.naming),
            needed=_needed_text(context, context.configuration_of(context.new), holders),
        ),
        frozenset({me, known.server, *holders}),
        known.event,
        index,
        lost=(known.value[1],),
    )


def correct_match_index(context: CheckContext) -> CheckFailure | None:
    """A leader's match index for a server is never higher than what that server has on disk.

    For each server f, including the leader itself: the disk of f has all entries up to
    match_index[f], and they are equal to the leader's entries. A snapshot can replace them. For
    each follower f, next_index[f] is higher than match_index[f].

    If the disk of f has a higher term than the leader, f is not checked. A newer leader may already
    have replaced entries that f had confirmed to the old leader.
    """
    leader, role, was = context.new, context.new.role, context.old.role
    if not isinstance(role, Leader):
        return None
    known, following = (
        (was.match_index, was.next_index) if isinstance(was, Leader) else (_NOTHING, _NOTHING)
    )
    if role.match_index is known and role.next_index is following:
        return None
    next_indexes = role.next_index
    for follower, match in role.match_index.items():
        next_index = next_indexes.get(follower)
        if match == known.get(follower) and next_index == following.get(follower):
            continue
        if next_index is not None and next_index <= match:
            return CheckFailure(
                say(
                    "{leader} knows that {follower} has everything up to entry {match}, but the next entry it "
                    "will send {follower} is {next_index:entry}.",
                    leader=context.naming.mention(leader.id),
                    follower=context.naming.mention(follower),
                    match=match,
                    next_index=next_index,
                ),
                frozenset({leader.id, follower}),
                context.last_change(leader.id, "server.role"),
                match,
            )
        if match and not _holds_acknowledged(leader, match, context.facts.hosts[follower]):
            return _progress_failure(context, leader, follower, match, follower)
    return None


def progress_kept(context: CheckContext) -> CheckFailure | None:
    """Check the property ``correct_match_index`` when a disk loses entries."""
    old, new = context.before.disk.durable.log, context.after.disk.durable.log
    if old is new:
        return None
    me = context.new.id
    for host in context.leaders():
        role = host.server.role
        assert isinstance(role, Leader)
        match = role.match_index.get(me, 0)
        if (
            host.server.id != me
            and match
            and not _holds_acknowledged(host.server, match, context.after)
        ):
            failure = _progress_failure(context, host.server, me, match, host.server.id)
            if context.runs:
                return failure
            advice = lost_entries_advice(host.server.id, me, context.naming)
            return attrs.evolve(
                failure,
                explanation=paragraph(failure.explanation, advice),
            )
    return None


def lost_entries_advice(leader: int, follower: int, naming: Naming) -> Text:
    """Say how to repair a follower whose disk has lost entries that the follower had confirmed."""
    return say(
        "Raft assumes disks keep their data, so {leader} won't resend the lost entries. {follower} has to "
        "rejoin as a new member: remove it from the cluster, then add it again.",
        leader=naming.mention(leader),
        follower=naming.mention(follower),
    )


def _holds_acknowledged(leader: Server, match: int, host: Host) -> bool:
    # After a disk has lost data, the leader's match index is too high until the next rejection.
    if "durable" in host.unknown or host.disk.lost_by:
        return True
    return has_confirmed_entries(leader, match, host.disk.durable)


def has_confirmed_entries(leader: Server, match: int, follower: Persistent | Server) -> bool:
    """Return whether a follower has the entries up to ``match``, which it has confirmed to the leader.

    In a higher term, another leader may have replaced these entries.
    """
    return follower.current_term > leader.current_term or (
        match <= follower.log.last_index and _agree(leader.log, follower.log, match)
    )


def _agree(log: Log, other: Log, index: int) -> bool:
    """Return whether two logs have the same term at ``index``, so that the entries there are equal.

    If one of the logs has compacted the entry, return True.
    """
    mine, theirs = log.term_at(index), other.term_at(index)
    return mine == theirs or mine is None or theirs is None


def _progress_failure(
    context: CheckContext, leader: Server, follower: int, match: int, other: int
) -> CheckFailure:
    return CheckFailure(
        say(
            "The <leader>, {leader}, has a match index of {match} for {follower}. But {follower}'s disk "
            "doesn't have all of {leader}'s entries up to entry {match}.",
            leader=context.naming.mention(leader.id),
            match=match,
            follower=context.naming.mention(follower),
        ),
        frozenset({leader.id, follower}),
        context.last_change(other, "disk.durable" if other == follower else "server"),
        match,
        violator=leader.id,
    )


def write_before_sending(context: CheckContext) -> CheckFailure | None:
    """A server writes its term and vote to disk before it sends them, and entries before it confirms them.

    When a server sends a message to another server, the sender's disk has:

    - a term at least as high as the term of the message;
    - the vote in the message, if the vote is from the term on disk;
    - all entries that the message confirms, if the message is from the term on disk.

    If the disk already has a higher term than the message, nothing more is checked. A leader can
    send entries before they are on its own disk (dissertation §10.2.1). Parts of a snapshot are not
    checked until the snapshot is complete.
    """
    durable = context.after.disk.durable
    for flight in context.flights:
        message = flight.message
        if early := unsaved_content(message, flight.target, durable, context.naming):
            me = context.new.id
            target = (
                say(" to {target}", target=context.naming.mention(flight.target))
                if flight.target > 0
                else ""
            )
            return CheckFailure(
                say(
                    "{me} sent its {message_name}{target} before writing {early} to disk.",
                    me=context.naming.mention(me),
                    message_name=messages.message_name(flight.message),
                    target=target,
                    early=early,
                ),
                frozenset({me} | ({flight.target} if flight.target > 0 else set())),
                context.last_change(me, "disk.durable"),
                message.match_index if isinstance(message, messages.AppendEntriesResponse) else 0,
                key=early,
            )
    return None


def unsaved_content(  # noqa: PLR0911 - one case per message type
    message: messages.Message, target: Address, durable: Persistent, naming: Naming
) -> Text:
    """Return what a message to ``target`` says before it is on the sender's disk, or an empty text."""
    term = durable.current_term
    if not isinstance(message, _BETWEEN_SERVERS) or message.term < term:
        return ""
    if message.term > term:
        return say("<term> {term}", term=message.term)
    match message:
        case messages.RequestVoteRequest(candidate_id=me) if durable.voted_for != me:
            return say("its <vote> for itself[ in <term> {term}]", term=term)
        case messages.RequestVoteResponse(vote_granted=True) if durable.voted_for != target:
            return say(
                "its <vote> for {target}[ in <term> {term}]",
                target=naming.mention(target),
                term=term,
            )
        case messages.AppendEntriesResponse(success=True, match_index=index):
            return say("{index:entry}", index=index) if index > durable.log.last_index else ""
        case messages.InstallSnapshotResponse(installed=True, last_included_index=index):
            return say("{index:entry}", index=index) if index > durable.log.last_index else ""
    return ""


_BETWEEN_SERVERS = (
    messages.RequestVoteRequest
    | messages.RequestVoteResponse
    | messages.AppendEntriesRequest
    | messages.AppendEntriesResponse
    | messages.InstallSnapshotRequest
    | messages.InstallSnapshotResponse
)

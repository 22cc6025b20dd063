"""The counts behind a win, a copy, a deletion and a commit, in words. They keep the secrets of their moment."""

from collections.abc import Collection

from raftviz.core.changes.change import Change, ChangeKind
from raftviz.core.explain.event_words.change_words import SAVED, SAVING, UNSAVED
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.findings.copies import holders, is_uncounted_copy
from raftviz.core.explain.findings.guarantees import guarantees_hold, has_secret_bug, may_cite
from raftviz.core.properties.check_context import log_holds
from raftviz.core.reason_words.table import words_for
from raftviz.core.session.milestones import MilestoneKind, counting_server
from raftviz.core.sim.fault_reasons import DECIDED, PANIC
from raftviz.core.sim.history import Moment, Record, hosts_at
from raftviz.core.sim.host import Host
from raftviz.core.sim.moment_counts import event_counts, has_own_rule, hides_rules, known_cluster
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, count_quorum
from raftviz.core.sim.repeats import skipped_indexes
from raftviz.core.sim.split_vote import awaits_votes, split_votes
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import ANSWER_READS
from raftviz.raft.sentences import NOTHING_SAID, Phrase, enumerated, needing, paragraph, say
from raftviz.raft.server import Follower, Persistent
from raftviz.system.plurals import counted

COMMITTED_LOSS = "But {first} was <committed>."


def is_unusual(record: Record, moment: Moment) -> bool:
    """Return whether an event's reasons say more than its changes, such as what a bug did."""
    if record.has(why.LEADER_COMMITS) and not record.has(PANIC) and quorums_at(moment):
        return False
    deletions = why.DELETE_ENTRIES, why.DELETE_BEFORE_CONFLICT, why.INSTALL_AND_DELETE
    return record.has(DECIDED, PANIC, *deletions) or any(
        because.reason in (why.WIN_ELECTION, why.LEADER_COMMITS, why.STORE_ENTRIES)
        and because.form in ("exception", "alone")
        for because in record.because
    )


def concludes(moment: Moment) -> bool:
    """Return whether a sentence may say what follows from an event."""
    return not (moment.secrecy.hides_conclusions or moment.history.is_bug_hunt)


def _after(change: Change, moment: Moment) -> Moment:
    return Moment(moment.history, moment.branch, change.number + 1, change.record.time_us)


def _decided(change: Change, moment: Moment, what: Counted) -> QuorumCount | None:
    """Return the count by which the server won or committed. A recording can lack it."""
    count = event_counts(_after(change, moment), change.record).get(what)
    return count if count and count.agreed else None


def is_split_for_good(change: Change, moment: Moment) -> bool:
    """Return whether the running servers have voted, and no changed rule can still let a candidate win."""
    after = _after(change, moment)
    return not (after.network.breaks_rules or after.history.needs_own_rules or awaits_votes(after))


def split_vote_words(change: Change, moment: Moment) -> Phrase:
    """Say how many votes each candidate had. While the result is open, only name the candidates."""
    votes = split_votes(moment.history, moment.branch, change.number + 1)
    if not is_split_for_good(change, moment):
        return say("{who} competed for <votes>.", who=moment.naming.mentions(votes))
    counts = enumerated(
        say("{who} had {count}", who=moment.naming.mentions([who]), count=counted(count, "vote"))
        for who, count in votes.items()
    )
    if len({*votes.values()}) == 1:
        count = counted(max(votes.values()), "vote")
        counts = say("{who} had {count} each", who=moment.naming.mentions(votes), count=count)
    template = "Split vote: {counts}." if concludes(moment) else "{counts}."
    return say(template, counts=needing("roles", counts))


def exact_votes(change: Change, moment: Moment) -> QuorumCount | None:
    """Return the votes with which the server won, unless it can have counted votes that it did not get."""
    is_exact = may_cite(_after(change, moment), change.record.part, "add_vote", "accepts_term")
    return _decided(change, moment, Counted.VOTES) if is_exact else None


def voters_words(change: Change, moment: Moment) -> Phrase:
    """Say whose votes a winner has counted."""
    if (count := _decided(change, moment, Counted.VOTES)) is None:
        return NOTHING_SAID
    if exact_votes(change, moment) is None:
        possible = needing("roles", counted(len(count.voters), "vote"))
        return say("It counted {count} of {votes}.", count=len(count.counted), votes=possible)
    template = "It got {votes}."
    if concludes(moment) and count.is_reached:
        if count.needs_majority:
            template = "It got {votes}, which gave it a <majority>."
        elif count.is_plain:
            template = "It got {votes}, and it needed {needed} to win."
    if change.server.id not in count.voters:
        template += " Its own <vote> doesn't count."
    others = sorted({*count.agreed} - {change.server.id})
    if change.server.id not in count.agreed:
        votes = _votes_of(moment, {*others})
    else:
        voters = enumerated((*map(moment.naming.mention, others), "itself"))
        votes = say("<votes> from {voters}" if others else "its own <vote>", voters=voters)
    return paragraph(
        say(template, votes=votes, needed=count.needed_text), late_votes(change, moment)
    )


def late_votes(change: Change, moment: Moment) -> Phrase:
    """Name the votes that the stage shows, although they had no part in a win."""
    count = exact_votes(change, moment)
    awaited = {*count.voters} - {*count.agreed} if count else ()
    late = {
        host.id
        for host in moment.state.hosts.values()
        if (host.server.current_term, host.server.voted_for) == (change.term, change.server.id)
        if host.id in awaited and not host.unknown
    }
    return (
        say("It didn't wait for {votes}.", votes=_votes_of(moment, late)) if late else NOTHING_SAID
    )


def _votes_of(moment: Moment, voters: set[int]) -> Phrase:
    template = "{voters}'s <vote>" if len(voters) == 1 else "<votes> from {voters}"
    return say(template, voters=moment.naming.mentions(voters))


def copy_count(change: Change, moment: Moment, servers: Collection[int]) -> QuorumCount:
    """Count these servers as the leader would for an entry of its term."""
    leader = counting_server(hosts_at(moment).values(), change.server)
    cluster = known_cluster(moment, leader.id)
    return count_quorum(cluster, leader, Counted.COPIES, agreed=servers)


def copies_words(change: Change, moment: Moment, kind: MilestoneKind | None) -> Phrase:
    """Say which servers have the last entry of a change, and what its commit needs."""
    last = change.entries[-1]
    servers = holders(last, moment, moment.count)
    # The sentence stays below the stage while further copies arrive.
    template = (
        "At that point, "
        + ("the last entry" if change.entries[1:] else "the entry")
        + " was on {servers}"
    )
    # A leader can send entries while it still writes them (dissertation §10.2.1).
    is_saving = concludes(moment) and saving_words(change, moment, change.source) == SAVING
    saving = [change.source] if is_saving else []
    template += ", but {saving} was still saving it." if saving else "."
    count = copy_count(change, moment, servers)
    # A leader does not count the copies of an entry from an earlier term (§5.4.2).
    is_counted = last.term == change.term and count.is_plain
    is_known = not (hides_rules(moment) or has_own_rule(moment, count.what))
    if concludes(moment) and is_counted and is_known:
        if kind is MilestoneKind.FIRST_COPY:
            template += " A <commit> needs {needed} copies"
            template += ", not counting {uncounted}." if count.uncounted else "."
        elif kind is MilestoneKind.MAJORITY and isinstance(change.server.role, Follower):
            template += " The <leader> only knows about acknowledged copies."
    return say(
        template,
        servers=moment.naming.mentions(servers),
        needed=count.needed_text,
        uncounted=moment.naming.mentions(count.uncounted),
        saving=moment.naming.mentions(saving),
    )


def saving_words(change: Change, moment: Moment, server: int) -> str:
    """Return whether the entries, vote or term of a change are ``SAVED``, ``SAVING`` or ``UNSAVED`` on a server.

    Return an empty text if this is unknown, or if it could reveal a bug.
    """
    history = moment.history
    host = history.part_at(moment.branch, server, moment.count)
    if not isinstance(host, Host) or hides_rules(moment) or "recovered" in history.own_rules:
        return ""

    def survives(written: Persistent) -> bool:
        # The bugs that never save a value write it, and drop it in a crash.
        data = known_cluster(moment, server).rules.recovered(written) or written
        if change.entries:
            return log_holds(data.log, change.entries[-1].index, change.entries[-1].term)
        if change.kind is ChangeKind.SAVED_SNAPSHOT:
            return data.log.snapshot_index >= change.value
        if change.kind is ChangeKind.SAVED_TERM:
            return data.current_term == written.current_term
        is_current = change.kind is ChangeKind.SAVED_VOTE or written.current_term == change.term
        return is_current and data.voted_for == change.value

    if survives(host.disk.durable):
        return SAVED
    if any(survives(write.persistent) for write in host.disk.writes):
        return SAVING
    return "" if moment.history.is_recording else UNSAVED


def loss_words(change: Change, moment: Moment) -> Phrase:
    """Say whether the entries that a message has replaced were committed."""
    number, (first, *later) = change.number, change.entries
    is_replaced = change.source and change.server.log.last_index >= first.index
    if moment.history.is_recording or not (is_replaced and concludes(moment)):
        return NOTHING_SAID
    if is_uncounted_copy(first, change, moment):
        template = "The old {index:entry} was <committed> without this copy[, in a later <term>]"
        template += ", and it stays committed." if guarantees_hold(moment) else "."
        return say(template, index=first.index)
    if moment.branch.committed(number).event_of(first.index, first.term) is not None:
        return say(COMMITTED_LOSS, first=entries_words([first]))
    had = copy_count(change, moment, holders(first, moment, number))
    template = "The old entries were" if later else "The old entry was"
    template += " never <committed>"
    if had.is_reached and had.agreed[1:]:
        template += ", even though {count} {noun} had " + ("the first one" if later else "it")
    noun = "voters" if had.uncounted else "servers"
    return say(template + ".", count=len(had.agreed), noun=noun)


def skipped_repeats(change: Change, moment: Moment) -> list[int]:
    """Return the indexes of the committed entries that a leader has skipped as repeats."""
    leader = change.record.after
    assert isinstance(leader, Host)
    skipped = skipped_indexes(_after(change, moment), leader) if concludes(moment) else ()
    return [entry.index for entry in change.entries if entry.index in skipped]


def read_count(change: Change, moment: Moment) -> Phrase:
    """Return a clause about the servers that have confirmed a leader for a read, unless this is unknown or secret."""
    count = _decided(change, moment, Counted.READ)
    if count is None or moment.secrecy.hides_conclusions or has_secret_bug(_after(change, moment)):
        return NOTHING_SAID
    if not (count.is_reached and count.needs_majority and len(count.agreed) > 1):
        return NOTHING_SAID
    servers = moment.naming.mentions(count.agreed)
    return say(words_for(ANSWER_READS).cause, servers=servers)


def commit_count(change: Change, moment: Moment) -> Phrase:
    """Return a clause about the copies that a leader has counted, or nothing if they are unknown or secret."""
    count, because, names = (
        _decided(change, moment, Counted.COPIES),
        change.because,
        moment.naming.mentions,
    )
    last = change.server.log.slice_with_compacted(change.value, change.value)
    if count is None or because is None or moment.secrecy.hides_conclusions:
        return NOTHING_SAID
    row = words_for(why.LEADER_COMMITS)
    if count.is_plain and count.is_reached and not count.needs_majority:
        template = row.cases["other_quorum"]
    elif is_unusual(change.record, _after(change, moment)) or len(count.agreed) < 2:
        return NOTHING_SAID
    elif because.form != "usual" or has_secret_bug(_after(change, moment)):
        template = row.cases["doubted"]
    else:
        template = row.cases["joint"] if count.members.outgoing else row.cause
        if change.entries != last:
            template += " of {last}"
    is_ambiguous = (
        sum(entry.text == last[0].text for entry in {*change.entries, *last}) > 1 if last else True
    )
    return say(
        template,
        last=say("{index:entry}", index=change.value) if is_ambiguous else entries_words(last),
        servers=names(count.agreed),
        needed=count.needed_text,
        copies="copy" if [group.needed for group in count.groups] == [1] else "copies",
        old=names(count.groups[0].agreed),
        new=names(count.groups[-1].agreed),
    )


def commit_rule(change: Change, moment: Moment) -> Phrase:
    """Say why the counted majority is enough (§5.4.2), if the leader has followed this rule."""
    because = change.because if change.term else None  # A recording can lack the term.
    if not because or because.form != "usual" or has_secret_bug(moment):
        return NOTHING_SAID
    template = words_for(why.LEADER_COMMITS).cases["own_term"]
    template += ", so it's safe." if guarantees_hold(moment) else "."
    if change.entries[0].index < change.value:
        template += " Committing it also commits the entries before it."
    return say(template, term=change.term)

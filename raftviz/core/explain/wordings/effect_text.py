"""The words for an effect: a short sentence, and its reason.

*History* and the caption share these sentences.
"""

from collections.abc import Callable, Collection, Iterable

from raftviz.core.explain.findings.effects import Effect, holders, is_retry, is_uncounted_copy
from raftviz.core.explain.findings.guarantees import guarantees_hold, has_secret_bug, may_cite
from raftviz.core.explain.findings.member_changes import change_between, members_after
from raftviz.core.explain.findings.receipts import is_seat_count, receipt_words, ticket_holder
from raftviz.core.explain.wordings.entry_words import (
    distinct_entries_words,
    entries_words,
    quoted_command,
)
from raftviz.core.properties.check_context import log_holds
from raftviz.core.session.milestones import MilestoneKind, counting_server
from raftviz.core.sim.clients.client import SESSION_LOST, Client
from raftviz.core.sim.clients.client_names import is_named_after
from raftviz.core.sim.events import Delivered, TimedOut
from raftviz.core.sim.fault_reasons import DECIDED, PANIC
from raftviz.core.sim.history import Moment, Record, hosts_at
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.moment_counts import event_counts, has_own_rule, hides_rules, known_cluster
from raftviz.core.sim.proven_rules import quorums_at
from raftviz.core.sim.quorum_counts import Counted, QuorumCount, count_quorum
from raftviz.core.sim.repeats import skipped_indexes
from raftviz.core.sim.split_vote import split_votes
from raftviz.core.sim.units import duration_words
from raftviz.raft import reasons as why
from raftviz.raft.addresses import Address
from raftviz.raft.extensions.reasons import LEAVE_CLUSTER, REFUSE_PRE_VOTE_LOG
from raftviz.raft.messages import ClientRequest, ClientResponse, RequestVoteRequest
from raftviz.raft.sentences import NOTHING_SAID, Phrase, enumerated, joined, needing, paragraph, say
from raftviz.raft.server import Follower, PreCandidate, Server
from raftviz.raft.state_machine import passenger_of
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display

_STATUS_WORDS = {"crashed": "crashed", "stopped": "was shut down", "paused": "was paused"}

_SECTIONS = {
    MilestoneKind.TIE: "§5.2",
    MilestoneKind.WIN: "§5.2",
    MilestoneKind.STEP_DOWN: "§5.1",
    MilestoneKind.APPEND: "§5.3",
    MilestoneKind.COPY: "§5.3",
    MilestoneKind.OVERWRITE: "§5.3",
    MilestoneKind.COMMIT: "§5.3",
}


def is_unusual(record: Record, moment: Moment) -> bool:
    """Return whether an event's reasons say more than its effects, such as what a bug did."""
    if record.has(why.LEADER_COMMITS) and not record.has(PANIC) and quorums_at(moment):
        return False
    return record.has(DECIDED, PANIC, why.DELETE_ENTRIES, why.INSTALL_AND_DELETE) or any(
        because.reason in (why.WIN_ELECTION, why.LEADER_COMMITS, why.STORE_ENTRIES)
        and because.template in (because.reason.exception, because.reason.alone)
        for because in record.because
    )


class EffectText:
    """The words for an effect, which are empty if it has none. ``names`` replaces the usual names of servers.

    The reason counts the votes and copies that exist at ``moment``, and keeps the secrets of this moment.
    """

    def __init__(
        self,
        effect: Effect,
        moment: Moment,
        names: Callable[[Iterable[Address]], Phrase] | None = None,
    ) -> None:
        self._effect, self._moment, self._names = effect, moment, names or moment.naming.mentions
        self._record = record = moment.branch[effect.number]
        self._message = record.event.flight.message if isinstance(record.event, Delivered) else None
        self._hides_conclusions = moment.secrecy.hides_conclusions
        self._concludes = not (self._hides_conclusions or moment.history.is_bug_hunt)
        self.section = _SECTIONS.get(effect.kind, "")
        """The section of the paper, if the kind of the effect has one."""

    @property
    def whole(self) -> Phrase:
        """The sentence and its reason."""
        return paragraph(self.sentence, self.reason)

    @property
    def sentence(self) -> Phrase:  # noqa: C901, PLR0911, PLR0912 - one return for each kind
        """What has happened, short enough for a line of a list."""
        effect = self._effect
        match effect.kind:
            case MilestoneKind.ACTION:
                return self._status()
            case MilestoneKind.CAMPAIGN if isinstance(self._server.role, PreCandidate):
                return self._say("{me} asked for pre-<votes>.")
            case MilestoneKind.CAMPAIGN:
                return self._say("{me} started an <election>.")
            case MilestoneKind.VOTE if self._record.has(why.GRANT_VOTE):
                return self._say("{me} <voted> for {source}.")
            case MilestoneKind.LOG_BEHIND if effect.source:
                vote = "pre-<vote>" if self._record.has(REFUSE_PRE_VOTE_LOG) else "<vote>"
                is_doubtful = self._is_reworded(why.REFUSE_VOTE_LOG_BEHIND, REFUSE_PRE_VOTE_LOG)
                reason = "." if is_doubtful else ": its log is behind."
                return self._say("{source} was refused a " + vote + reason)
            case MilestoneKind.TIE:
                return self._tie()
            case MilestoneKind.WIN:
                return self._win()
            case MilestoneKind.STEP_DOWN if effect.by_leader:
                return self._say("{me} stepped down as the <leader>.")
            case MilestoneKind.STEP_DOWN:
                return self._say("{me} gave up the <election>.")
            case MilestoneKind.REQUEST | MilestoneKind.RETRY | MilestoneKind.RESPONSE:
                return self._of_client()
            case MilestoneKind.DETOUR if self._record.has(why.SEND_TO_LEADER):
                assert isinstance(self._message, ClientRequest)
                command = quoted_command(self._message.command.text)
                return self._say(
                    "{me} is not the <leader>, so it rejected {command}.", command=command
                )
            case MilestoneKind.APPEND if is_retry(effect, self._moment.branch):
                return self._say("{me} appended {entries} again: the request was repeated.")
            case MilestoneKind.APPEND if change := self._member_change:
                return self._say("{me} appended {entries}, which {change}.", change=change)
            case MilestoneKind.APPEND:
                return self._say("{me} appended {entries} to its log.")
            # The server has not “stored” the entries yet: it is still writing them to its disk.
            case MilestoneKind.MAJORITY if self._concludes and self._copy_count(()).needs_majority:
                return self._say(
                    "{me} copied {entries}[, so {it_has} reached a <majority>].",
                    it_has="they have" if effect.entries[1:] else "it has",
                )
            case MilestoneKind.FIRST_COPY | MilestoneKind.COPY | MilestoneKind.MAJORITY:
                return self._say("{me} copied {entries}.")
            case MilestoneKind.CATCH_UP:
                return self._say("{me} received missing entries.")
            case MilestoneKind.OVERWRITE if self._is_overwritten:
                return self._say("{source} overwrote {entries} on {me}.")
            case MilestoneKind.OVERWRITE:
                return self._say("{me} lost {entries}.")
            case MilestoneKind.COMMIT if effect.by_leader:
                return self._committed()
            case MilestoneKind.COMMIT if self._is_reworded(why.FOLLOWER_COMMITS):
                return self._say("{me} marked {entries} as <committed>.")
            case MilestoneKind.COMMIT:
                return self._say("{me} learned of the <commit> of {entries}.")
        return NOTHING_SAID

    @property
    def reason(self) -> Phrase:  # noqa: C901, PLR0911 - one return for each kind
        """Why it has happened, and what follows."""
        effect = self._effect
        match effect.kind:
            case MilestoneKind.CAMPAIGN if isinstance(self._record.event, TimedOut):
                return self._say("Its <timer> had expired.")
            case MilestoneKind.VOTE if self._is_vote_for_last_term:
                return self._say("The log of {source} is not longer, but ends in a higher <term>.")
            case MilestoneKind.TIE if self._concludes and guarantees_hold(self._moment):
                return self._say("No candidate could get a <majority>.")
            case MilestoneKind.WIN:
                return self._voters()
            case MilestoneKind.STEP_DOWN if effect.source and self._record.has(why.STEP_DOWN):
                return self._say("It learned of the higher <term> {term} from {source}.")
            case MilestoneKind.STEP_DOWN if self._record.has(LEAVE_CLUSTER):
                return self._say("It is no longer a voting member.")
            case MilestoneKind.STEP_DOWN if effect.source and self._record.has(why.FOLLOW_LEADER):
                return self._say("It heard from the <leader> {source}.")
            case MilestoneKind.DETOUR if because := self._record.find(why.SEND_TO_LEADER):
                return because.say("{known_leader}.")
            case MilestoneKind.FIRST_COPY | MilestoneKind.COPY | MilestoneKind.MAJORITY:
                return self._copies()
            case MilestoneKind.OVERWRITE if self._concludes and self._is_overwritten:
                return self._loss()
            case MilestoneKind.COMMIT if effect.by_leader and not self._hides_conclusions:
                return self._commit()
        return NOTHING_SAID

    def _say(self, template: str, **values: object) -> Phrase:
        effect = self._effect
        return say(
            template,
            me=self._names(effect.servers),
            source=self._names([effect.source]),
            term=effect.term,
            entries=entries_words(effect.entries),
            **values,
        )

    def _is_reworded(self, *reasons: why.Reason) -> bool:
        """Return whether a changed rule could make the usual text of one of these reasons false."""
        because = self._record.find(*reasons)
        return bool(because and because.wording)

    @property
    def _server(self) -> Server:
        assert isinstance(self._record.after, Host)
        return self._record.after.server

    @property
    def _member_change(self) -> str:
        """What the effect's only entry does to the members, such as “removes the voter S1”, or an empty text."""
        entries, moment = self._effect.entries, self._moment
        if len(entries) != 1 or (members := entries[0].configuration) is None:
            return ""
        before = members_after(moment, self._server.log, entries[0].index - 1)
        change = change_between(before, members, entries[0].index, moment.naming)
        return change.words or "lists the members"

    def _status(self) -> Phrase:
        """If a server has stopped or started, say so."""
        before, after = self._record.before, self._record.after
        if (
            not (isinstance(before, Host) and isinstance(after, Host))
            or before.status is after.status
        ):
            return NOTHING_SAID
        if "status" in after.unknown:
            return self._say("The state of {me} is unknown from here on.")
        started = "restarted" if before.status is Status.CRASHED else "was resumed"
        return self._say("{me} {change}.", change=_STATUS_WORDS.get(after.status_word, started))

    def _of_client(self) -> Phrase:
        effect, client = self._effect, self._record.after
        assert effect.request is not None
        request = self._moment.branch[effect.request]
        assert isinstance(request.after, Client)
        assert request.after.operation is not None
        text = request.after.waiting or request.after.operation.command.text
        command, passenger = quoted_command(text), for_display(passenger_of(text))
        is_own = is_named_after(self._moment.naming.name(request.part), passenger)
        whose = "" if is_own else f" for {passenger}"
        if isinstance(client, Client) and client.operation is not None:
            again = " again," if effect.kind is MilestoneKind.RETRY else ""
            template = "{me} sent {command}" + again + " to {server}."
            asked = "tried again, and asked" if again else "asked"
            if passenger:
                template = "{me} " + asked + " {server} for a seat{whose}."
            if client.waiting:
                template = "{me} " + asked + " {server} for a session, to send {command}."
            server = self._names([client.operation.asked])
            return self._say(template, command=command, whose=whose, server=server)
        if self._record.has(SESSION_LOST):
            return NOTHING_SAID
        result = self._message.result if isinstance(self._message, ClientResponse) else None
        template = "{me} got the response{result} to {command} after {took}."
        if result and ticket_holder(text, result):
            template = "{me} got the ticket{result}{whose} after {took}."
        machine = self._moment.history.settings.options.blank.machine
        if result and is_seat_count(text, result, machine):
            template = "{me}'s read returned{result} after {took}."
            result = receipt_words(text, result, machine)
        return self._say(
            template,
            result="" if result is None else f" “{for_display(result)}”",
            command=command,
            whose=whose,
            took=duration_words(self._record.time_us - request.time_us),
        )

    # Elections

    @property
    def _is_vote_for_last_term(self) -> bool:
        """Whether a server voted for a candidate although its own log is at least as long."""
        request, log = self._message, self._server.log
        return (
            isinstance(request, RequestVoteRequest)
            and self._record.has(why.GRANT_VOTE)
            and not self._is_reworded(why.GRANT_VOTE)
            and request.last_log_term > log.last_term
            and request.last_log_index <= log.last_index
        )

    def _tie(self) -> Phrase:
        votes = split_votes(self._moment.history, self._moment.branch, self._effect.number + 1)
        counts = joined(
            ", ",
            (
                say("{who} had {count}", who=self._names([who]), count=counted(count, "vote"))
                for who, count in votes.items()
            ),
        )
        if len({*votes.values()}) == 1:
            count = counted(max(votes.values()), "vote")
            counts = say("{who} had {count} each", who=self._names(votes), count=count)
        template = "Split vote: {counts}." if self._concludes else "{counts}."
        return needing("roles", say(template, counts=counts))

    def _decided(self, what: Counted) -> QuorumCount | None:
        """Return the count by which the server won or committed. A recording can lack it."""
        count = event_counts(self._event_moment, self._record).get(what)
        return count if count and count.agreed else None

    @property
    def _votes(self) -> QuorumCount | None:
        """The votes with which the server won, unless it can have counted votes that it did not get."""
        is_exact = may_cite(self._event_moment, self._record.part, "add_vote", "accepts_term")
        return self._decided(Counted.VOTES) if is_exact else None

    def _win(self) -> Phrase:
        if (count := self._votes) is None:
            return self._say("{me} became the <leader>[ of <term> {term}].")
        votes = needing("roles", counted(len(count.agreed), "vote"))
        return self._say("{me} won[ <term> {term}] with {votes}.", votes=votes)

    @property
    def _event_moment(self) -> Moment:
        return Moment(
            self._moment.history, self._moment.branch, self._effect.number + 1, self._record.time_us
        )

    def _voters(self) -> Phrase:
        if (count := self._decided(Counted.VOTES)) is None:
            return NOTHING_SAID
        if self._votes is None:
            possible = needing("roles", counted(len(count.voters), "vote"))
            return say("It counted {count} of {votes}.", count=len(count.agreed), votes=possible)
        template = "It got {votes}."
        if self._concludes and count.is_reached:
            if count.needs_majority:
                template = "It got {votes}, a majority."
            elif count.is_plain:
                template = "It got {votes}, and needed {needed}."
        if self._server.id not in count.voters:
            template += " Its own <vote> does not count."
        votes = self._votes_of({*count.agreed})
        return paragraph(say(template, votes=votes, needed=count.needed_text), self.late_votes)

    @property
    def late_votes(self) -> Phrase:
        """The votes that the stage shows, although they had no part in a win."""
        count = self._votes
        awaited = {*count.voters} - {*count.agreed} if count else ()
        late = {
            host.id
            for host in self._moment.state.hosts.values()
            if (host.server.current_term, host.server.voted_for)
            == (self._effect.term, self._server.id)
            if host.id in awaited and not host.unknown
        }
        return (
            say("It did not wait for {votes}.", votes=self._votes_of(late))
            if late
            else NOTHING_SAID
        )

    def _votes_of(self, voters: set[int]) -> Phrase:
        template = "the <vote> of {voters}" if len(voters) == 1 else "the <votes> of {voters}"
        return say(template, voters=self._names(voters))

    # Logs

    @property
    def _is_overwritten(self) -> bool:
        """Whether a message has put another entry in the place of the deleted ones."""
        effect = self._effect
        return bool(effect.source) and self._server.log.last_index >= effect.entries[0].index

    def _copy_count(self, servers: Collection[int]) -> QuorumCount:
        """Count these servers as the leader would for an entry of its term."""
        leader = counting_server(hosts_at(self._moment).values(), self._server)
        cluster = known_cluster(self._moment, leader.id)
        return count_quorum(cluster, leader, Counted.COPIES, agreed=servers)

    def _copies(self) -> Phrase:
        moment, kind, last = self._moment, self._effect.kind, self._effect.entries[-1]
        servers = holders(last, moment, moment.count)
        # The sentence stays below the stage while further copies arrive.
        template = "By then, {servers} had"
        template += " the last one" if self._effect.entries[1:] else " it"
        saving = self._saving_leader() if self._concludes else ()
        template += ", but {saving} was still saving it." if saving else "."
        count = self._copy_count(servers)
        # A leader does not count the copies of an entry from an earlier term (§5.4.2).
        is_counted = last.term == self._effect.term and count.is_plain
        is_known = not (hides_rules(moment) or has_own_rule(moment, count.what))
        if self._concludes and is_counted and is_known:
            if kind is MilestoneKind.FIRST_COPY:
                template += " A <commit> needs {needed}"
                template += ", not counting {uncounted}." if count.uncounted else "."
            elif kind is MilestoneKind.MAJORITY and isinstance(self._server.role, Follower):
                template += " The <leader> knows only of saved, confirmed copies."
        return say(
            template,
            servers=self._names(servers),
            needed=count.needed_text,
            uncounted=self._names(count.uncounted),
            saving=self._names(saving),
        )

    def _saving_leader(self) -> tuple[int, ...]:
        """Return the sender of the entries, if it still writes the last one to its disk (dissertation §10.2.1)."""
        host, last = hosts_at(self._moment).get(self._effect.source), self._effect.entries[-1]
        if not (host and host.disk.writes and host.server.log.term_at(last.index) == last.term):
            return ()
        return () if log_holds(host.disk.durable.log, last.index, last.term) else (host.id,)

    def _loss(self) -> Phrase:
        moment, number, (first, *later) = self._moment, self._effect.number, self._effect.entries
        if moment.history.is_recording:
            return NOTHING_SAID
        if is_uncounted_copy(first, self._effect, moment):
            template = (
                "The old {index:entry} was <committed> without this copy[, in a later <term>]"
            )
            template += ", and stays committed." if guarantees_hold(moment) else "."
            return say(template, index=first.index)
        if moment.branch.committed(number).event_of(first.index, first.term) is not None:
            return say("But {first} was <committed>.", first=entries_words([first]))
        had = self._copy_count(holders(first, moment, number))
        template = "The old entries were" if later else "The old entry was"
        template += " never <committed>"
        if had.is_reached and had.agreed[1:]:
            template += ", although {count} {noun} had " + ("the first one" if later else "it")
        noun = "voters" if had.uncounted else "servers"
        return say(template + ".", count=len(had.agreed), noun=noun)

    @property
    def _skipped_repeats(self) -> list[int]:
        leader = self._record.after
        assert isinstance(leader, Host)
        skipped = skipped_indexes(self._event_moment, leader) if self._concludes else ()
        return [entry.index for entry in self._effect.entries if entry.index in skipped]

    @property
    def _is_count_doubtful(self) -> bool:
        commit = self._record.find(why.LEADER_COMMITS)
        is_reworded = commit and (commit.wording or "exception" in commit.values)
        return bool(is_reworded) or has_secret_bug(self._event_moment)

    @property
    def counted_commit(self) -> Phrase:
        """A leader's commit, beginning with the majority that it has counted. Other quorums have ``whole``."""
        count = self._decided(Counted.COPIES)
        if not (count and count.needs_majority and count.agreed[1:]) or self._is_count_doubtful:
            return self.whole
        *earlier, last = self._effect.entries
        template = "{me} counted {majorities} for {last}, and committed it."
        if earlier:
            template += " It <committed> {earlier} with it."
        if repeats := self._skipped_repeats:
            template += " It skipped {repeats} as " + ("repeats." if repeats[1:] else "a repeat.")
        return self._say(
            template,
            majorities=self._majorities(count),
            last=distinct_entries_words([last], last.term),
            earlier=distinct_entries_words(earlier, last.term),
            repeats=enumerated(f"#{index}" for index in repeats),
        )

    def _majorities(self, count: QuorumCount) -> Phrase:
        template = "a <majority> ({old})"
        if count.members.outgoing:
            template += " of the old list and a majority ({new}) of the new list"
        old, new = count.groups[0].agreed, count.groups[-1].agreed
        return say(template, old=self._names(old), new=self._names(new))

    def _committed(self) -> Phrase:
        """Say what a leader has committed, and which of these entries it has skipped as repeats."""
        entries, repeats = self._effect.entries, self._skipped_repeats
        if not repeats:
            return self._say("{me} <committed> {entries}.")
        template = "{me} <committed> {entries}, but recognized "
        if repeats[1:]:
            template += "{count} repeats and skipped them."
        else:
            template += ("#{index} as a" if entries[1:] else "the") + " repeat and skipped it."
        return self._say(template, count=len(repeats), index=repeats[0])

    def _commit(self) -> Phrase:
        count, leader = self._decided(Counted.COPIES), self._server
        last = leader.log.slice_with_compacted(leader.commit_index, leader.commit_index)
        if count is None or not last:
            return NOTHING_SAID
        if count.is_plain and count.is_reached and not count.needs_majority:
            return self._say(
                "It knows that {last} is on {servers}, and a <commit> needs {needed} {copies}.",
                last=entries_words(last),
                servers=self._names(count.agreed),
                needed=count.needed_text,
                copies="copy" if [group.needed for group in count.groups] == [1] else "copies",
            )
        if is_unusual(self._record, self._event_moment) or len(count.agreed) < 2:
            return NOTHING_SAID
        if self._is_count_doubtful:
            template = "It counted {last} as stored on {servers}."
            return self._say(template, last=entries_words(last), servers=self._names(count.agreed))
        verb = "store" if count.members.outgoing else "stores"
        quorum = say("{majorities} " + verb, majorities=self._majorities(count))
        template = "It knows that {quorum} {last}[, which is from the current <term> {term}]."
        if self._effect.entries[0].index < leader.commit_index:
            template += " This commits the entries before it, too."
        name = entries_words(last)
        if any(entry.text == last[0].text and entry != last[0] for entry in self._effect.entries):
            name = say("{index:entry}", index=leader.commit_index)
        reason = self._say(template, quorum=quorum, last=name)
        # Without the term, nothing would say what is safe.
        is_safe = guarantees_hold(self._moment)
        return paragraph(reason, needing("terms", "This is safe.") if is_safe else "")

"""Choose the wording of a change, and fill it with the values of its event."""

import attrs

from raftviz.core.changes.change import SAVES, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import UNSEEN
from raftviz.core.explain.event_words import change_words as words
from raftviz.core.explain.event_words import count_text
from raftviz.core.explain.event_words.bug_text import reasons_with_values
from raftviz.core.explain.event_words.change_words import WORDINGS, Wording
from raftviz.core.explain.event_words.clauses import EventClause, Voice
from raftviz.core.explain.event_words.entry_words import distinct_entries_words, quoted_command
from raftviz.core.explain.event_words.read_text import local_read_risk
from raftviz.core.explain.findings.copies import is_duplicated, is_repeat, is_retry, known_entries
from raftviz.core.explain.findings.guarantees import guarantees_hold
from raftviz.core.explain.findings.member_changes import change_between, members_after
from raftviz.core.explain.findings.receipts import is_seat_count, receipt_words, ticket_holder
from raftviz.core.reason_words.row import ReasonWords
from raftviz.core.reason_words.table import reason_title, say_about, words_about, words_for
from raftviz.core.session.milestones import Milestone, MilestoneKind
from raftviz.core.sim.clients.client import SESSION_LOST, Client
from raftviz.core.sim.clients.client_names import is_named_after
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import duration_words
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions
from raftviz.raft.log import Entry
from raftviz.raft.messages import ClientRequest, ClientResponse, carries_data
from raftviz.raft.sentences import NOTHING_SAID, Phrase, needing, paragraph, say, split_reason
from raftviz.raft.state_machine import passenger_of
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display

_UNTOLD = Wording("")

_SEARCHED_ENTRIES = 50
"""A committed or deleted entry is compared with this number of later entries, which can have the same command."""

_OF_RESPONSES = why.COUNT_COPY, why.BACK_OFF, why.NOTHING_NEW

_REASON_FIRST = Kind.REJECTION, Kind.GIVE_UP, Kind.PRE_ELECTION
"""A clause about these changes begins with its reason, if the reason is about the same server."""

_SAYING_MORE = (
    why.STAY_LEADER, why.STEP_DOWN_IN_TERM, why.REFUSE_VOTE_GOOD_LOG, extensions.REFUSE_PRE_VOTE_GOOD_LOG,
    why.DELETE_ENTRIES, why.DELETE_BEFORE_CONFLICT, why.INSTALL_AND_DELETE, why.GATHER, why.RETURN_TO_TERM,
)  # fmt: skip
"""The sentences of these reasons say more than the wording of their change, such as what a bug did."""


def _as_overridden(wording: Wording, row: ReasonWords) -> Wording:
    """Return the wording of a change, with ``past`` and ``present`` replaced where the reason's ``row`` has its own."""
    if not (row.past or row.present):
        return wording
    return attrs.evolve(
        wording, past=row.past or wording.past, present=row.present or wording.present
    )


TIMING = "timing"
"""The kind of the words that say how long a request took."""


class ChangeText:
    """The words for a change, which are empty if it has none. They keep the secrets of ``moment``.

    A ``milestone`` says what the change means for its command. The server ``you`` is the reader.
    """

    def __init__(
        self, change: Change, moment: Moment, milestone: Milestone | None = None, you: int = 0
    ) -> None:
        self.change, self._moment, self._voice = change, moment, Voice(moment.naming, you)
        self._meaning = milestone.kind if milestone else None
        self._request = milestone.request if milestone else None
        event = change.record.event
        self._message = event.flight.message if isinstance(event, Delivered) else None
        self._usual = WORDINGS.get(change.kind, _UNTOLD)
        self.wording, self._values = self._choose()
        if change.because and change.kind is not Kind.DECISION and self.wording.past:
            self.wording = _as_overridden(self.wording, words_for(change.because.reason))
        self.section = "§5.2" if self._meaning is MilestoneKind.TIE else self._usual.section

    def worded(self, template: str, **values: object) -> EventClause:
        """Return a clause about the change. ``{other}`` has sent the message of its event.

        Further fields are ``{term}``, ``{entries}`` with their verb ``{are}``, the values of the recorded reason,
        and ``Change.value`` as ``{index}`` or ``{candidate}``.
        """
        change, because, names = self.change, self.change.because, self._voice.names
        who, other = change.servers, change.source
        if because and because.reason in _OF_RESPONSES:
            who, other = (other,), change.record.part
        known = {"term": change.term, "index": change.value, **(because.values if because else {})}
        if "{other}" in template:
            known["other"] = names(other)
        if who == (change.value,):
            template = template.replace("{candidate}", "{itself|themselves|yourself}")
        if "{candidate}" in template:
            known["candidate"] = names(change.value)
        if "{entries}" in template:
            known["entries"] = distinct_entries_words(
                change.entries, change.term, self._later_entries
            )
            known["are"] = "are" if change.entries[1:] else "is"
        used = {
            name: value
            for name, value in (known | self._values).items()
            if "{" + name in template and name != "me"
        }
        return EventClause(who, template, used | values, (change,))

    @property
    def _later_entries(self) -> tuple[Entry, ...]:
        change = self.change
        if not (change.entries and change.kind in (Kind.COMMIT, Kind.KNOWN_COMMIT, Kind.DELETION)):
            return ()
        first = change.entries[0].index
        return change.server.log.slice(first, first + _SEARCHED_ENTRIES)

    @property
    def sentence(self) -> Phrase:
        """What has happened, short enough for a line of a list."""
        if self._meaning is MilestoneKind.TIE:
            return count_text.split_vote_words(self.change, self._moment)
        if (
            self.change.kind in (Kind.REQUEST, Kind.RETRY, Kind.RESPONSE)
            and self._request is not None
        ):
            return self._voice.tell(self._of_client(self._request))
        sentence = self._voice.tell(self.worded(self.wording.past))
        return (
            sentence.without("terms")
            if "current_term" in self.change.record.after.unknown
            else sentence
        )

    @property
    def clause(self) -> EventClause | None:
        """What has happened, with a short reason. None if the sentence of the recorded reason says more."""
        wording, because = self.wording, self.change.because
        if not wording.past:
            return None
        if wording is not words.SKIPPED_REPEATS and (reason := self._short_reason):
            if because and because.reason is why.START_ELECTION and not self._voice.you:
                return self.worded("{title}", title=reason_title(because).clause)
            fact, cause = wording.past + wording.detail, reason.template
            template = f"{fact}[ <because> {cause}]"
            if cause.startswith("{it} ") and self.change.kind in _REASON_FIRST:
                template = (
                    f"{cause.replace('{it}', '{me}', 1)}, <so> {fact.replace('{me}', '{it}', 1)}"
                )
            return self.worded(template, **reason.values)
        if because and (
            because.reason in _SAYING_MORE
            or because.form in ("exception", "retry")
            or (because.form == "unsent" and "exception" in because.values)
            or (self.change.kind in UNSEEN and because.form != "usual")
        ):
            return None
        return self.worded(wording.past + wording.detail)

    @property
    def with_reason(self) -> Phrase:
        """``clause`` as a sentence, or else ``sentence``."""
        return self._voice.tell(clause) if (clause := self.clause) else self.sentence

    @property
    def whole(self) -> Phrase:
        """The sentence, its reason and the remark."""
        reason = self._short_reason
        return paragraph(self.sentence, self._voice.tell(reason) if reason else "", self.remark)

    @property
    def remark(self) -> Phrase:  # noqa: PLR0911 - one return for each kind
        """What was counted, or what follows."""
        change, moment = self.change, self._moment
        if (
            self._meaning is MilestoneKind.TIE
            and count_text.concludes(moment)
            and guarantees_hold(moment)
            and count_text.is_split_for_good(change, moment)
        ):
            return say("No candidate could get a <majority>.")
        match change.kind:
            case Kind.WIN:
                return count_text.voters_words(change, moment)
            case Kind.REDIRECT if change.because and self.wording.past:
                risk = local_read_risk(moment, change.number)
                return paragraph(say_about(change.because, "{known_leader}."), risk)
            case Kind.COPY:
                return count_text.copies_words(change, moment, self._meaning)
            case Kind.DELETION:
                return count_text.loss_words(change, moment)
            case Kind.COMMIT if self._short_reason:
                return count_text.commit_rule(change, moment)
        return NOTHING_SAID

    @property
    def unsaved(self) -> EventClause | None:
        """That a vote or new entries will never reach the disk. None if they will, or if this is secret."""
        change = self.change
        is_vote = change.kind in (Kind.VOTE, Kind.OWN_VOTE)
        if not (is_vote or change.kind in (Kind.APPEND, Kind.COPY)):
            return None
        if count_text.saving_words(change, self._moment, change.record.part) != words.UNSAVED:
            return None
        return self.worded(words.UNSAVED_VOTE if is_vote else words.UNSAVED_ENTRIES)

    @property
    def _short_reason(self) -> EventClause | None:
        change, because = self.change, self.change.because
        is_secret = change.kind is Kind.DELETION and self._moment.secrecy.hides_conclusions
        if change.kind is Kind.COMMIT:
            text = count_text.commit_count(change, self._moment)
        elif because and because.reason is extensions.ANSWER_READS:
            text = count_text.read_count(change, self._moment)
        elif not (because and self.wording.gives_reason) or is_secret:
            return None
        elif because.form == "usual" and (template := words_about(because).cause):
            return self.worded(template) if change.source or "{other}" not in template else None
        else:
            _, text = split_reason(reason_title(because))
        # These words are in the singular, so the value ``owner`` keeps other servers from sharing them.
        return (
            EventClause(change.servers, "{reason}", {"reason": text, "owner": change.servers})
            if text
            else None
        )

    def _choose(self) -> tuple[Wording, dict[str, object]]:  # noqa: C901, PLR0911, PLR0912 - one return for each case
        """Return the wording, and the values that only this wording needs."""
        change, moment, because, usual = self.change, self._moment, self.change.because, self._usual
        match change.kind:
            case _ if because and because.form == "unsent" and change.kind is not Kind.APPEND:
                return _UNTOLD, {}
            case Kind.WIN if count := count_text.exact_votes(change, moment):
                return usual, {"votes": needing("roles", counted(len(count.agreed), "vote"))}
            case Kind.WIN:
                return words.UNCOUNTED_WIN, {}
            case Kind.REPEATED_VOTE if (
                change.source and (voter := change.record.before) and voter.unknown
            ):
                return WORDINGS[Kind.VOTE], {"candidate": self._voice.names(change.source)}
            case Kind.REDIRECT if isinstance(self._message, ClientRequest):
                return usual, {"command": quoted_command(self._message.command.text)}
            case Kind.APPEND if is_repeat(change):
                if is_duplicated(moment.branch, change.number):
                    return words.DUPLICATED_APPEND, {}
                if is_retry(moment.branch, change.record.cause):
                    return words.RETRIED_APPEND, {}
                # A retry can overtake the first attempt, which then makes the second entry.
                return words.REPEATED_APPEND, {}
            case Kind.APPEND if len(change.entries) == 1 and (
                new := change.entries[0].configuration
            ):
                at = change.entries[0].index
                old = members_after(moment, change.server.log, at - 1)
                members = change_between(old, new, at, moment.naming).words
                return words.NEW_MEMBERS, {"index": at, "members": members or "lists the members"}
            case Kind.COPY if self._meaning is MilestoneKind.CATCH_UP:
                return words.CATCH_UP, {}
            case Kind.COPY if self._meaning is MilestoneKind.MAJORITY and count_text.concludes(
                moment
            ):
                if count_text.copy_count(change, moment, ()).needs_majority:
                    return words.MAJORITY, {"them": "them" if change.entries[1:] else "it"}
            case Kind.COMMIT if repeats := count_text.skipped_repeats(change, moment):
                if repeats[1:]:
                    return words.SKIPPED_REPEATS, {
                        "repeats": f"{len(repeats)} duplicates",
                        "them": "them",
                    }
                repeat = f"the duplicate (#{repeats[0]})" if change.entries[1:] else "the duplicate"
                return words.SKIPPED_REPEATS, {"repeats": repeat, "them": "it"}
            case Kind.KNOWN_COMMIT if (because and because.wording) or moment.network.is_overruled:
                return words.DOUBTFUL_COMMIT, {}
            case Kind.CONFIRMATION if (
                because and change.source and isinstance(index := because.values.get("index"), int)
            ):
                named = distinct_entries_words(
                    change.server.log.slice_with_compacted(index, index), change.term
                )
                voting = moment.history.cluster.configuration_of(change.server)
                wording = usual if voting.has_vote(change.source) else words.UNCOUNTED_COPY
                return wording, {"entries": named or say("{index:entry}", index=index)}
            case kind if kind in SAVES:
                if count_text.saving_words(change, moment, change.record.part) != words.SAVED:
                    return WORDINGS[Kind.FINISHED_WRITE], {}
            case Kind.DECISION if because and because.reason is extensions.ANSWER_READS:
                told = next(
                    it for it in reasons_with_values(change.record) if it.reason is because.reason
                )
                answered = say_about(told, "{answered}")
                return Wording(words_for(because.reason).decision), {"answered": answered}
            case Kind.DECISION if because and self._message:
                row = words_for(because.reason)
                if row.decision and carries_data(self._message):
                    named = distinct_entries_words(known_entries(change.record), change.term)
                    return words.KNOWN_ENTRIES if named else _UNTOLD, {"entries": named}
                if because.reason is why.HEAR_HEARTBEAT and not change.record.flights:
                    return Wording(row.cases["unanswered"]), {}
                # The cause for recognizing a leader would only repeat the clause.
                has_cause = (
                    bool(row.decision and row.cause) and because.reason is not why.FOLLOW_LEADER
                )
                return Wording(row.decision, gives_reason=has_cause), {}
        lacks_message = not change.source and change.kind in (*UNSEEN - SAVES, Kind.INSTALL)
        return _UNTOLD if lacks_message or change.kind is Kind.REDIRECT else usual, {}

    def _of_client(self, number: int) -> EventClause:
        """Return the clause for a client's request, retry or response. The request began in the event ``number``."""
        change, client = self.change, self.change.record.after
        request = self._moment.branch[number]
        assert isinstance(request.after, Client)
        assert request.after.operation is not None
        text = request.after.waiting or request.after.operation.command.text
        command, passenger = quoted_command(text), for_display(passenger_of(text))
        is_own = is_named_after(self._moment.naming.name(request.part), passenger)
        whose = "" if is_own else f" for {passenger}"
        if isinstance(client, Client) and client.operation is not None:
            again = change.kind is Kind.RETRY
            template = (
                "{me} retried {command} on {server}."
                if again
                else "{me} sent {command} to {server}."
            )
            asked = "tried again by asking" if again else "asked"
            if passenger:
                template = "{me} " + asked + " {server} for a seat{whose}."
            if client.waiting:
                template = "{me} " + asked + " {server} for a session in order to send {command}."
            server = self._voice.names(client.operation.asked)
            return self.worded(template, command=command, whose=whose, server=server)
        if change.record.has(SESSION_LOST):
            return self.worded("")
        result = self._message.result if isinstance(self._message, ClientResponse) else None
        template = "{me} got the response{result} to {command}{took}."
        if result == "":
            template = "{me} got an empty response to {command}{took}."
        if result and ticket_holder(text, result):
            template = (
                "{me} got a ticket{whose} ({seat}){took}."
                if whose
                else "{me} got a ticket for {seat}{took}."
            )
        machine = self._moment.history.settings.options.blank.machine
        if result and is_seat_count(text, result, machine):
            template = "{me}'s read returned{result}{took}."
            result = receipt_words(text, result, machine)
        return self.worded(
            template,
            result="" if result is None else f" “{for_display(result)}”",
            seat=for_display(result or ""),
            command=command,
            whose=whose,
            took=Phrase(
                (" after ", duration_words(change.record.time_us - request.time_us)), TIMING
            ),
        )

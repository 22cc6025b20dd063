"""The general answer for an event that has no specific question: its reason, what triggered it, and its rule."""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.changes.change import INTERRUPTIONS, Change
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.context import rank
from raftviz.core.changes.detection import changes_of
from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.event_words import count_text
from raftviz.core.explain.event_words.bug_text import reasons_with_values
from raftviz.core.explain.event_words.change_text import ChangeText
from raftviz.core.explain.event_words.clauses import Voice
from raftviz.core.explain.event_words.event_text import event_sentence, flight_words
from raftviz.core.explain.events.outcomes import event_headline
from raftviz.core.explain.events.wave_text import wave_clauses
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.explain.pages.answer_form import extended, has_room
from raftviz.core.explain.pages.election_words import raft_would_grant
from raftviz.core.explain.pages.triggers import blamed_for_event, triggers_of
from raftviz.core.reason_words.table import reason_phrase, reason_title, say_about, words_for
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.waves import only_saves, wave_at
from raftviz.core.sim.events import ActionPerformed, Delivered, Lost
from raftviz.core.sim.fault_reasons import APPOINTED, PARTITION
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.raft import reasons as why
from raftviz.raft.extensions.reasons import ANSWER_READS, REFUSE_PRE_VOTE_LOG
from raftviz.raft.messages import VOTE_REQUESTS, RequestVoteRequest
from raftviz.raft.sentences import NOTHING_SAID, Phrase, paragraph, say, split_reason

BY_ACTION = "Either you or a scenario made this happen."

_QUESTIONS = {
    Kind.CRASH: "crash",
    Kind.RESTART: "restart",
    Kind.WIN: "win the[ <term> {term}] <election>",
    Kind.STEP_DOWN: "step down",
    Kind.DELETION: "delete {entries}",
    Kind.COMMIT: "<commit> {entries}",
    Kind.ELECTION: "start an <election>[ for <term> {term}]",
    Kind.PRE_ELECTION: "ask for pre-<votes>",
    Kind.INSTALL: "install a snapshot",
    Kind.REFUSAL: "refuse to <vote> for {other}",
    Kind.PRE_REFUSAL: "refuse to give {other} a pre-<vote>",
    Kind.REJECTION: "reject {other}'s request",
    Kind.REDIRECT: "reject {command}",
    Kind.VOTE: "<vote> for {candidate}",
    Kind.PRE_VOTE: "give {other} a pre-<vote>",
    Kind.APPEND: "append {entries}",
    Kind.COPY: "append {entries}",
    Kind.GIVE_UP: "give up {its} <election>{s}",
    Kind.KNOWN_COMMIT: "mark {entries} as <committed>",
    Kind.SNAPSHOT: "take a snapshot",
    Kind.TERM: "move to <term> {term}",
}
"""What follows “Why did S1”. For other changes, the question quotes the headline."""

_SAID_BY_TITLE = (
    why.START_ELECTION, why.REFUSE_VOTE_ALREADY_VOTED, why.NOTE_REFUSAL, why.BACK_OFF, why.LEADER_APPENDS,
)  # fmt: skip
"""The reasons of which only the first sentence is shown, because the others would repeat the rule."""


_BY_LAST_ENTRIES = why.GRANT_VOTE, why.REFUSE_VOTE_LOG_BEHIND, REFUSE_PRE_VOTE_LOG


def event_answer(past: RunPast, number: int) -> WhyAnswer:
    """Return the answer about an event, and about the other servers that its headline names."""
    after = moment_after(past.moment, number + 1)
    record = after.branch[number]
    change, companions, headline = _headline_change(after, number)
    question, reason = _question(past.moment, change), _reason(after, change)
    texts = [text for text in reason.items if text]
    if not question:
        fact = split_reason(headline.items[0])[0]
        question = say("{fact} Why?", fact=fact)
        texts = [text for text in texts if str(text) != str(fact)]
    if isinstance(record.event, ActionPerformed) and (
        not texts or change.kind in (*INTERRUPTIONS, Kind.REQUEST)
    ):
        texts.insert(0, say(BY_ACTION))
    because = change.because or next(iter(record.because), None)
    answer = WhyAnswer(
        question,
        (),
        number,
        because.reason.rule if because else "",
        frozenset(_compared_entries(after, change)),
        blamed=blamed_for_event(past, number),
    )
    own = [WhySentence(text, (number, *companions)) for text in texts]
    triggers = [*triggers_of(past, number)]
    if not (own or triggers):
        own = [WhySentence(event_sentence(record, after.naming), (number,))]
    if answer.blamed:
        return extended(answer, *triggers)
    if only_saves(record):
        return extended(answer, *triggers, *own[-1:])
    # The first two sentences of a reason decide. The others explain the rule, which the page shows anyway.
    answer = extended(answer, *own[:1])
    if raft_would_grant(past, number):
        granted = WhySentence(say("Raft would have granted this request."), (number,))
        answer = extended(answer, granted)
    if own[1:] and has_room(answer, own[1]):
        answer = extended(answer, own[1])
    return extended(answer, *triggers)


def _headline_change(after: Moment, number: int) -> tuple[Change, list[int], Phrase]:
    """Return the change that a headline tells with all its servers, the events of the others, and its words."""
    record, voice = after.branch[number], Voice(after.naming)
    nothing = Change(Kind.DETAIL, number, record, (record.part,), next(iter(record.because), None))
    main = min(changes_of(record, number), key=rank, default=nothing)
    wave = None if after.network.is_whiteboard else wave_at(after)
    clauses = wave_clauses(wave) if wave else []
    for clause in clauses:
        for change in clause.changes:
            if change.number != number or not (clause is clauses[0] or change.kind is main.kind):
                continue
            headline = voice.tell(clause)
            if not clause.who or change.kind not in _QUESTIONS:
                return (
                    replace(main, kind=change.kind) if change.kind is Kind.RESEND else main,
                    [],
                    headline,
                )
            others = [other.number for other in clause.changes if other.servers != change.servers]
            return replace(change, servers=tuple(sorted(clause.who))), others, headline
    if clauses and not clauses[0].changes and record.has(why.SEND_HEARTBEAT):
        kind = Kind.RESEND if "entries" in clauses[0].values else main.kind
        return replace(main, kind=kind), [], voice.tell(clauses[0])
    return main, [], event_headline(after).phrase


def _question(moment: Moment, change: Change) -> Phrase:
    text, voice = ChangeText(change, moment), Voice(moment.naming)
    if isinstance(lost := change.record.event, Lost):
        return say("Why was {flight} lost?", flight=flight_words(lost.flight, moment.naming))
    is_unelected = change.record.has(why.STAY_LEADER, APPOINTED)
    if change.kind in _QUESTIONS and text.wording.past and not is_unelected:
        return voice.phrase(text.worded("Why did {me} " + _QUESTIONS[change.kind] + "?"))
    if _counts_vote(change):
        return voice.phrase(text.worded(words_for(why.COUNT_VOTE).cases["question"]))
    is_partition = change.record.has(PARTITION)
    return say(words_for(PARTITION).cases["question"]) if is_partition else NOTHING_SAID


def _counts_vote(change: Change) -> bool:
    because = change.because
    return because is not None and because.reason is why.COUNT_VOTE and because.form == "usual"


def _reason(after: Moment, change: Change) -> Phrase:  # noqa: PLR0911 - one return for each case
    """Return the recorded reason of a change, with the values that decided."""
    record, because = change.record, change.because
    text = ChangeText(replace(change, servers=(record.part,)), after)
    if isinstance(record.event, Lost) or not record.because:
        return event_sentence(record, after.naming)
    if change.kind is Kind.RESEND:
        return say("A <leader> keeps sending entries until the follower acknowledges them.")
    if record.has(PARTITION) or _counts_vote(change):
        return event_headline(after).phrase
    if change.kind in INTERRUPTIONS:
        return paragraph(
            *(item for reason in record.because for item in reason_phrase(reason).items[:2])
        )
    if because and because.reason is ANSWER_READS and count_text.read_count(change, after):
        return text.with_reason
    if because is None or count_text.is_unusual(record, after) or change.kind is Kind.DECISION:
        return paragraph(*(reason_phrase(reason) for reason in reasons_with_values(record)))
    return _usual_reason(text, because)


def _usual_reason(text: ChangeText, because: why.Explanation) -> Phrase:
    """Shorten a recorded reason to its check, and add the values that its sentences omit."""
    change, host, event = text.change, text.change.record.before, text.change.record.event
    if because.form not in ("usual", "retry"):
        return reason_phrase(because)
    if change.kind in (Kind.WIN, Kind.COMMIT, Kind.STEP_DOWN, Kind.GIVE_UP):
        return paragraph(text.with_reason, text.remark)
    if (
        because.reason is why.GRANT_VOTE
        and isinstance(host, Host)
        and isinstance(event, Delivered)
        and isinstance(request := event.flight.message, RequestVoteRequest)
        and not (event.flight.unknown or "log" in host.unknown)
    ):
        ends = {
            "last_index": host.server.log.last_index,
            "last_term": host.server.log.last_term,
            "their_index": request.last_log_index,
            "their_term": request.last_log_term,
        }
        check = words_for(because.reason).cases["check"]
        return say_about(replace(because, values={**because.values, **ends}), check)
    return reason_title(because) if because.reason in _SAID_BY_TITLE else reason_phrase(because)


def _compared_entries(after: Moment, change: Change) -> Iterator[tuple[int, int]]:
    """Yield the entries that the rule of a change has compared, each as a server and an index."""
    because, event = change.because, change.record.event
    if because is None:
        return
    request = event.flight.message if isinstance(event, Delivered) else None
    for server in {*(change.counted or (*change.servers, change.source))} & {*after.servers}:
        index = because.values.get("conflict") or because.values.get("index")
        if because.reason in _BY_LAST_ENTRIES and isinstance(request, VOTE_REQUESTS):
            log = after.history.host_at(after.branch, server, change.number).server.log
            index = request.last_log_index if server == change.source else log.last_index
        if index and isinstance(index, int):
            yield server, index

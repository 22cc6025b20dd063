"""The sentence below the stage, with the things that it names.

If a user pauses or steps, the sentence tells whatever happens at this instant. If raftviz stops by itself, it
stops on a *resting caption*: the most important sentence that is still true. The stage then outlines what
this sentence names. A caption never decides what the stage draws.

If the user pauses outside lessons and slides, the sentence tells the wave of the last significant event. *History* and
the outlines take their event from the same ``Caption``.

If your code pauses the playback, for example after a finished task, call ``come_to_rest``. The window then
describes an event such as a won election instead of the last heartbeat.
"""

from collections.abc import Callable, Iterator, Sequence
from itertools import takewhile

import attrs
from msgspec.structs import replace

from raftviz.core.compare.write_counts import Stall
from raftviz.core.compare.write_words import counts_words, is_stall_notable
from raftviz.core.explain.captions.hidden_ideas import shown_headline
from raftviz.core.explain.event_words.action_text import ACTION_LABEL
from raftviz.core.explain.event_words.count_text import late_votes
from raftviz.core.explain.event_words.message_words import decision_of
from raftviz.core.explain.events.milestone_text import milestone_words
from raftviz.core.explain.events.outcomes import (
    Headline,
    explained_count,
    is_minor,
    moment_headline,
)
from raftviz.core.explain.events.subject import (
    NO_SUBJECT,
    SentenceSubject,
    argument_subject,
    blamed_event,
    harm_subject,
    subject_of,
)
from raftviz.core.explain.events.wave_text import text_after_loss, wave_headline
from raftviz.core.explain.findings.still_true import is_still_true
from raftviz.core.explain.harms.conflicts import tells_lost_entry, violation_since
from raftviz.core.explain.majorities.argument import MajorityArgument
from raftviz.core.explain.majorities.elections import refusal_argument, shown_majorities
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.milestone_index import Milestones, moment_after
from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority
from raftviz.core.session.moves import rests
from raftviz.core.session.narration import CaptionNote
from raftviz.core.session.stop_context import NO_STOP_CONTEXT, StopContext
from raftviz.core.session.waves import Wave
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.events import ActionPerformed, Lost, Wrote
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import shown_log
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.units import duration_words
from raftviz.raft.addresses import LOAD_CLIENTS
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.sentences import Mention, Phrase, Text, paragraph, say

_MOST_MILESTONES = 12
"""If none of this number of the latest milestones is still true, the caption describes the state."""

_MOST_ENTRIES = 50
"""The command of a client is searched among this number of the last entries."""

_MOST_COPIES = 2
"""The sentence about a new entry does not name its copies. If more are on their way, they would distract."""

_MOST_CAUSES = 3
"""The number of events from a request to the arrival of its response, including a disk write."""


@attrs.frozen
class Caption:
    """The sentence below the stage, and the things that the stage marks for it."""

    headline: Headline
    subject: SentenceSubject
    explained: Moment | None = None
    """The moment after the event that the sentence tells, unless it is a given caption or describes the state."""
    wave: Wave | None = None
    """The wave that it tells, as far as this wave is displayed."""
    is_summary: bool = False
    """Whether the sentence is about a whole run, so that *Why?* has no page for it."""

    @property
    def phrase(self) -> Phrase:
        """The sentence."""
        return self.headline.phrase

    @property
    def event(self) -> int | None:
        """The number of the event that the headline, its check, the outline, *History* and *Why?* are about."""
        moment = self.explained
        return explained_count(moment) - 1 if moment and moment.count else None

    @property
    def newest(self) -> Moment | None:
        """The moment from which the age of the sentence counts. A wave can go on after its subject."""
        if self.wave and self.explained:
            return max(self.explained, self.wave.last_decision, key=lambda moment: moment.count)
        return self.explained


def event_caption(explained: Moment, violations: Sequence[Violation]) -> Caption:
    """Return the sentence about the last event before a moment."""
    told = shown_headline(moment_headline(explained, violations), explained)
    subject = subject_of(explained, violations)
    return Caption(told, subject if told.phrase else subject.unmarked(), explained)


def wave_caption(wave: Wave, violations: Sequence[Violation]) -> Caption:
    """Return the sentence about a wave. It outlines the servers of its headline."""
    end, told = wave.end, wave_headline(wave)
    is_violating = any(violation.event == end.count - 1 for violation in violations)
    is_harm = is_violating or blamed_event(end) is not None
    explained = end if is_harm else moment_after(end, told.events[-1] + 1)
    caption = _told_wave(told, explained, wave, violations)
    losses = tuple(number for number in wave.numbers if isinstance(end.branch[number].event, Lost))
    subject = replace(caption.subject, losses=losses)
    if subject.is_outlined and blamed_event(explained) is None:
        subject = replace(subject, wave=wave.main_numbers)
    return Caption(caption.headline, subject, caption.explained, wave)


def _told_wave(
    told: Headline, explained: Moment, wave: Wave, violations: Sequence[Violation]
) -> Caption:
    if blamed_event(explained) is not None:
        caption = event_caption(explained, violations)
        return attrs.evolve(caption, subject=only_named(caption))
    end = wave.end
    records = [end.branch[number] for number in told.events]
    parts = {record.part for record in records if not isinstance(record.event, Lost)}
    told = shown_headline(told, explained)
    if violation_since(explained.count - 1, explained, violations):
        caption = event_caption(explained, violations)
        main = caption.headline
        if main.violation:  # The harm comes first, because a narrow widget omits the end.
            if tells_lost_entry(main.violation):
                told = shown_headline(Headline(text_after_loss(wave), ""), explained)
            phrase = paragraph(main.phrase, told.phrase).of_kind(main.phrase.kind)
            return Caption(attrs.evolve(main, phrase=phrase), only_named(caption), explained)
    if refusal_argument(wave.last_decision, None):  # Only the last refusal may settle the election.
        caption = event_caption(wave.last_decision, violations)
        if argument := caption.headline.argument:
            phrase = paragraph(told.phrase, caption.phrase)
            told = attrs.evolve(told, phrase=phrase, section=argument.section, argument=argument)
            return Caption(told, replace(caption.subject, number=explained.count - 1), explained)
    actors = sorted(parts & told.phrase.addresses)
    indexes = {index for first in told.phrase.items[:1] for index in first.entries}
    servers = (actor for actor in actors if actor > 0 and indexes)
    logs = (shown_log(end.history.host_at(end.branch, server, end.count)) for server in servers)
    entries = (
        entry for log in logs for entry in log.slice_with_compacted(min(indexes), max(indexes))
    )
    named = tuple(dict.fromkeys(entry for entry in entries if entry.index in indexes))
    subject = SentenceSubject(
        explained.count - 1, (*actors,), named, named_indexes=frozenset(indexes)
    )
    return Caption(told, subject, explained)


def argument_caption(argument: MajorityArgument, moment: Moment) -> Caption:
    """Return the caption of an argument that the user has asked for."""
    told = Headline(argument.phrase, argument.section, argument=argument)
    return Caption(told, argument_subject(argument, moment))


def narrated_caption(caption: Caption, note: CaptionNote) -> Caption:
    """Replace the words of a caption by a scenario's note. An ending is not about a single event."""
    if note.end_us is not None:
        return Caption(Headline(note.phrase, ""), caption.subject.unmarked(), is_summary=True)
    return attrs.evolve(caption, headline=attrs.evolve(caption.headline, phrase=note.phrase))


def shown_caption(
    cursor: HistoryCursor,
    explained: Moment,
    given_caption: Text = "",
    caption_of_wave: Callable[[Wave, Sequence[Violation]], Caption] = wave_caption,
) -> Caption:
    """Return the resting caption if raftviz has stopped here, or else the caption of the ``explained`` event."""
    if cursor.is_at_rest or rests(cursor.moment):
        return resting_caption(cursor, given_caption)
    if given_caption:
        caption = _from_given_caption(given_caption, cursor.moment, explained, cursor.violations)
        caption = attrs.evolve(caption, subject=_with_named(caption, cursor.moment))
    elif not cursor.is_on_event and _is_load_traffic(
        explained, cursor.milestones, cursor.violations
    ):
        caption = _load_caption(cursor.moment, cursor.milestones)
    elif wave := cursor.wave_of(explained):
        caption = caption_of_wave(wave, cursor.violations)
    else:
        caption = event_caption(explained, cursor.violations)
        if cursor.tells_significant_events:
            caption = attrs.evolve(caption, subject=only_named(caption))
    argument = caption.subject.argument or shown_majorities(cursor.moment)
    return attrs.evolve(caption, subject=replace(caption.subject, argument=argument))


def resting_caption(cursor: HistoryCursor, given_caption: Text = "") -> Caption:
    """Return the caption of the displayed position. A ``given_caption`` replaces the sentence about an event."""
    return caption_at(
        cursor.moment,
        cursor.milestones,
        cursor.lesson.stop_context(),
        given_caption,
        cursor.violations,
    )


def caption_at(
    moment: Moment,
    milestones: Milestones,
    context: StopContext = NO_STOP_CONTEXT,
    given_caption: Text = "",
    shown: Sequence[Violation] | None = None,
) -> Caption:
    """Return the resting caption of a moment. If the stage omits some violations, ``shown`` has the others."""
    secrecy = moment.secrecy
    if shown is None:
        shown = milestones.checker.violations_at(moment.branch, moment.count)
    violations = [] if secrecy.hides_harm else shown
    if secrecy.hides_cluster or not moment.count:
        caption = event_caption(moment, violations)
    elif moment.network.is_whiteboard and not secrecy.hides_explanations:
        # The sentence tells a whole move, and not its last event.
        caption = event_caption(moment, violations)
        subject = argument_subject(caption.headline.argument, moment)
        number = explained_count(moment) - 1
        if isinstance(moment.branch[number].event, Lost):  # The stage marks it with a cross.
            subject = replace(subject, number=number)
        if caption.headline.is_violation:  # Red marks what this sentence is about.
            subject = subject.unmarked()
        caption = attrs.evolve(caption, subject=subject)
    else:
        captions = _true_captions(moment, milestones, violations, context)
        caption = next(captions, None) or state_caption(moment)
    argument = caption.subject.argument or shown_majorities(moment)
    if given_caption:
        caption = _from_given_caption(
            given_caption, moment, caption.explained or moment, violations
        )
    messages = {secrecy.viewpoint.flight_id} if secrecy.viewpoint else caption.phrase.messages
    subject = replace(_with_named(caption, moment), messages=frozenset(messages), argument=argument)
    return attrs.evolve(caption, subject=subject)


# Choose the sentence


def _true_captions(
    moment: Moment, milestones: Milestones, violations: Sequence[Violation], context: StopContext
) -> Iterator[Caption]:
    """Yield the sentences that are worth a stop and still true, the best one first."""
    for number in _events(moment, milestones, violations, context):
        explained = moment_after(moment, number + 1)
        if not context.is_named and _is_load_traffic(explained, milestones, violations):
            yield _load_caption(moment, milestones)
        caption, milestone = (
            event_caption(explained, violations),
            milestones.at(moment.branch, number),
        )
        is_wanted = caption.headline.violation is not None or (
            context.is_named and number == context.event
        )
        if not is_wanted:
            record = moment.branch[number]
            is_write = isinstance(record.event, Wrote) and not record.event.failed
            is_idle = milestone is None and (is_write or is_minor(record))
            if is_idle or ACTION_LABEL in caption.phrase.walk():
                continue
        if (
            milestone and not caption.phrase
        ):  # The short sentence needs fewer ideas that a lesson hides.
            short = Headline(milestone_words(milestone, explained).sentence, "")
            caption = attrs.evolve(caption, headline=shown_headline(short, explained))
        if (argument := caption.subject.argument) and not argument.holds_in(moment.state):
            continue
        if caption.phrase and is_still_true(caption.phrase, milestone, explained, moment):
            yield _completed(caption, milestone, explained, moment) if milestone else caption


def _is_load_traffic(
    explained: Moment, milestones: Milestones, violations: Sequence[Violation]
) -> bool:
    """Return whether a load is running, and the last event is no more than routine for it."""
    record, secrecy = explained.last, explained.secrecy
    if record is None or not (explained.network.load or record.part in LOAD_CLIENTS):
        return False
    if (
        violations
        or secrecy.hides_clients
        or secrecy.hides_explanations
        or explained.network.is_whiteboard
    ):
        return False
    if milestone := milestones.at(explained.branch, explained.count - 1):
        return milestone.priority is Priority.BACKGROUND
    return not isinstance(record.event, ActionPerformed)


def _load_caption(moment: Moment, milestones: Milestones) -> Caption:
    """Count the writes, because a load has too many to tell each one."""
    counts = milestones.writes.counts(moment)
    text, since_us = f"So far, {counts_words(counts)}.", counts.stalled_since_us
    if since_us is not None and is_stall_notable(Stall(since_us, moment.time_us), moment):
        text = f"No write has succeeded for {duration_words(moment.time_us - since_us)}. {text}"
    return Caption(Headline(text, ""), NO_SUBJECT, is_summary=True)


def _completed(
    caption: Caption, milestone: Milestone, explained: Moment, moment: Moment
) -> Caption:
    """Add the late votes to the sentence about a win, and the pipelining to that about a new entry."""
    phrase = caption.phrase
    if phrase.kind == MilestoneKind.WIN.name:
        phrase = milestone_words(milestone, moment).whole.of_kind(phrase.kind)
    elif milestone.kind is MilestoneKind.WIN and moment.secrecy.hides_explanations:
        phrase = paragraph(phrase, late_votes(milestone_words(milestone, moment).change, moment))
    if phrase.kind == MilestoneKind.APPEND.name and len(moment.state.hosts) - 1 <= _MOST_COPIES:
        flights = moment.state.flights.values()
        sent = [flight for flight in flights if decision_of(moment, flight) == explained.count - 1]
        ahead = tuple(other for flight in sent for other in _requests_ahead(flight, moment))
        words = "The previous entry is still on its way."
        if ahead:
            told_ahead = Phrase((words,), mention=Mention("message", ahead))
            phrase = paragraph(phrase, told_ahead).of_kind(phrase.kind)
    if phrase is caption.phrase:
        return caption
    told = attrs.evolve(caption.headline, phrase=phrase)
    return attrs.evolve(caption, headline=shown_headline(told, explained))


def _events(
    moment: Moment, milestones: Milestones, violations: Sequence[Violation], context: StopContext
) -> Iterator[int]:
    """Yield the numbers of the events that a resting caption can tell, the most important one first."""
    branch, last = moment.branch, moment.count - 1
    recent = milestones.told_between(branch, 0, moment.count)[::-1]
    if moment.secrecy.hides_explanations:
        if moment.network.is_whiteboard:
            # A fact from before a hidden violation would be taken for the latest move.
            latest = takewhile(lambda told: told.kind is not MilestoneKind.VIOLATION, recent)
            # The whiteboard shows neither a client nor its waiting time.
            recent = [told for told in latest if told.kind is not MilestoneKind.RESPONSE]
        facts = [milestone for milestone in recent if milestone.is_fact]
        yield from (fact.number for fact in facts[:_MOST_MILESTONES])
        return
    since = last if context.since is None else min(last, context.since)
    yield from (violation.event for violation in reversed(violations) if violation.event >= since)
    if blamed_event(moment) is not None:
        yield last
    if context.event is not None:
        number = context.event
        for _ in range(_MOST_CAUSES):
            if number == context.event or milestones.at(branch, number):
                yield number
            if (number := branch[number].cause) < 0:
                break
    if moment.time_us == branch[last].time_us and milestones.is_stop(branch, last):
        yield last
    yield from (milestone.number for milestone in recent[:_MOST_MILESTONES])


def state_caption(moment: Moment) -> Caption:
    """Say which server leads, because no event describes the picture."""
    if leader := leader_of(moment.state.hosts):
        phrase = say(
            "{leader} is the <leader>[ of <term> {term}].",
            leader=moment.naming.mention(leader.id),
            term=leader.server.current_term,
        )
    elif moment.history.is_recording:
        phrase = say("No running server is known to be the <leader>.")
    else:
        phrase = say("The cluster doesn't have a <leader>.")
    return Caption(shown_headline(Headline(phrase, ""), moment), NO_SUBJECT)


def _from_given_caption(
    given_caption: Text, moment: Moment, explained: Moment, violations: Sequence[Violation]
) -> Caption:
    """Return the caption of a given text. What plain words name is unknown, so they get no outline."""
    violations = harmful(violations)
    told = Headline(given_caption, "", violations[-1] if violations else None)
    subject = subject_of(explained)
    if violations:
        subject = harm_subject(moment, violations[-1])
    phrase = told.phrase
    has_names = any(part.mention for part in phrase.walk())
    if has_names:
        if not {*subject.actors} <= phrase.addresses:
            subject = NO_SUBJECT
        entries = tuple(entry for entry in subject.entries if entry.index in phrase.entries)
        subject = replace(subject, entries=entries)
    is_named = has_names and not violations
    return Caption(told, subject if is_named else subject.unmarked())


# Find the things that the sentence names


def only_named(caption: Caption) -> SentenceSubject:
    """Limit the outlines to what the sentence names. A reported mistake keeps the marks of its report."""
    subject, phrase = caption.subject, caption.phrase
    if subject.argument or (caption.explained and blamed_event(caption.explained) is not None):
        return subject
    if not {*subject.actors} <= phrase.addresses:
        # A sentence about a response can name only its sender.
        names_other = len(phrase.servers) == 1 and min(subject.actors) > 0
        subject = replace(subject, actors=(*phrase.servers,)) if names_other else subject.unmarked()
    return replace(subject, named_indexes=frozenset(phrase.entries))


def _with_named(caption: Caption, moment: Moment) -> SentenceSubject:
    """Add all that the sentence names to its subject. While a question is asked, a mark would be a hint."""
    subject, phrase, secrecy = caption.subject, caption.phrase, moment.secrecy
    if secrecy.hides_marks or subject.argument:
        return subject
    present = moment.state.hosts.keys() | moment.state.clients.keys()
    named = (phrase.addresses & present) - secrecy.unmarked_servers
    actors = tuple(dict.fromkeys((*subject.actors, *sorted(named))))
    entries, copies = [*subject.entries], list[tuple[int, int]]()
    for index in sorted(phrase.entries):
        terms = phrase.terms_of(index) or {
            entry.term for entry in subject.entries if entry.index == index
        }
        stored = _stored_entries(moment, index, terms)
        if own := [stored[actor] for actor in actors if actor in stored]:
            entries += own
        elif not secrecy.unmarked_servers:
            entries += stored.values()
            copies += [(server, index) for server in stored]
    if moment.network.is_whiteboard:
        for server, entry in _latest_commands(moment, actors):
            entries.append(entry)
            copies.append((server, entry.index))
    ordered = sorted(dict.fromkeys(entries), key=lambda entry: entry.index)
    return replace(subject, actors=actors, entries=tuple(ordered), copies=tuple(copies))


def _latest_commands(moment: Moment, actors: tuple[int, ...]) -> Iterator[tuple[int, Entry]]:
    """Yield the entries of the named clients' last requests, with their servers. They stand for hidden clients."""
    hosts = moment.state.hosts
    serials = {client.id: client.serial for client in moment.state.clients.values()}
    for server in sorted(hosts.keys() & actors or hosts.keys() - moment.secrecy.unmarked_servers):
        log = shown_log(hosts[server])
        recent = log.slice(log.last_index - _MOST_ENTRIES, log.last_index)
        latest = {
            entry.command.client: entry
            for entry in recent
            if entry.command and entry.command.serial == serials.get(entry.command.client)
        }
        yield from ((server, latest[actor]) for actor in actors if actor in latest)


def _stored_entries(moment: Moment, index: int, terms: set[int]) -> dict[int, Entry]:
    """Return the entries with an index by their servers. If there are ``terms``, omit entries of other terms."""
    return {
        host.id: entry
        for host in moment.state.hosts.values()
        for entry in shown_log(host).slice_with_compacted(index, index)
        if not terms or entry.term in terms
    }


def _requests_ahead(flight: Flight, moment: Moment) -> Iterator[int]:
    """Yield the id of the request in flight whose entries a request continues."""
    if not isinstance(request := flight.message, AppendEntriesRequest) or not request.entries:
        return
    for other in moment.state.flights.values():
        is_on_link = (other.source, other.target) == (flight.source, flight.target)
        entries = other.message.entries if isinstance(other.message, AppendEntriesRequest) else ()
        if is_on_link and entries and entries[-1].index == request.prev_log_index:
            yield other.id

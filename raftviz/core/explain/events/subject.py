"""Find what the sentence below the stage is about. The stage highlights only this subject."""

from collections.abc import Iterable, Mapping

import msgspec
from msgspec.structs import replace

from raftviz.core.explain.harms.conflicts import violation_since
from raftviz.core.explain.majorities.argument import MajorityArgument
from raftviz.core.explain.majorities.elections import refusal_argument
from raftviz.core.properties.properties import Violation
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.milestones import Milestone, milestone_at
from raftviz.core.session.significance import age_us
from raftviz.core.session.waves import Wave
from raftviz.core.sim.events import Lost
from raftviz.core.sim.history import NETWORK, Moment
from raftviz.raft.addresses import Address
from raftviz.raft.log import Entry


class SentenceSubject(msgspec.Struct, frozen=True, gc=False):
    """The subject of the sentence about the event with the index ``number``.

    ``actors`` are servers and clients, and ``entries`` are entries that these servers have, or have just
    deleted. The messages that the event has sent or lost belong to the subject, too.
    """

    number: int = -2
    actors: tuple[Address, ...] = ()
    entries: tuple[Entry, ...] = ()
    messages: frozenset[int] | None = None
    """At a resting caption, the ids of the messages that the sentence names. Otherwise, None."""
    copies: tuple[tuple[Address, int], ...] = ()
    """If no actor has a named entry, the other servers that have it, each with the index of the entry."""
    argument: MajorityArgument | None = None
    """The two groups of servers that the sentence argues with."""
    is_outlined: bool = True
    """Whether the actors and entries have the dark outline. The stage keeps them in view even without it."""
    named_indexes: frozenset[int] | None = None
    """In free play, the indexes that the sentence names. Entries at other indexes have no outline."""
    wave: tuple[int, ...] = ()
    """The events of the wave that has just happened. Its actors' cards are outlined, and other messages are faint."""
    losses: tuple[int, ...] = ()
    """The events in which the wave has lost a message. Their crosses stay for as long as the sentence."""

    def shown_at(self, moment: Moment) -> "SentenceSubject":
        """Return the subject for the picture of a moment. The outlines end when time passes after its wave."""
        if not 0 <= self.number < moment.count or blamed_event(moment) is not None:
            return self
        newest = moment_after(moment, self.number + 1)
        if self.wave and self.number < self.wave[-1] < moment.count:
            newest = Wave(self.wave, moment).last_decision
        return self.unmarked() if age_us(newest, moment) else self

    def unmarked(self) -> "SentenceSubject":
        """Return the subject without dark outlines. The only server in two majorities keeps its outline."""
        if (argument := self.argument) and self.actors == (argument.witness,):
            shared = argument.groups[0].servers & argument.groups[-1].servers
            if len(shared) == 1:
                return replace(self, wave=())
        return replace(self, is_outlined=False, wave=())

    def without_outlines(self) -> "SentenceSubject":
        """Return the subject without the servers and entries that a picture would outline."""
        return replace(self, actors=(), entries=(), copies=(), wave=())


NO_SUBJECT = SentenceSubject()

MISTAKE = "mistake"
"""The id of a reason in a recording which says that the cause of its event was a mistake.

Its values ``first`` and ``last`` can name the entries that the mistake is about, and ``note`` stands beside the server.
"""


def blamed_event(moment: Moment) -> int | None:
    """If the last event before a moment names a mistake, return the number of the guilty event."""
    record = moment.last if moment.history.recording else None
    if record is None or record.cause < 0:
        return None
    return (
        record.cause
        if any(explanation.reason.id == MISTAKE for explanation in record.because)
        else None
    )


def mistake_values(moment: Moment, server: Address) -> Mapping[str, object]:
    """If the last event before a moment names a mistake of this server, return the values of its reason."""
    record = moment.last if moment.history.recording else None
    reasons = record.because if record and record.part == server else ()
    return next(
        (explanation.values for explanation in reasons if explanation.reason.id == MISTAKE), {}
    )


def _named_entries(moment: Moment, server: Address) -> tuple[Entry, ...]:
    values, host = mistake_values(moment, server), moment.state.hosts.get(server)
    first, last = values.get("first"), values.get("last")
    if host is None or not (isinstance(first, int) and isinstance(last, int)):
        return ()
    return tuple(entry for entry in host.server.log if first <= entry.index <= last)


def subject_of(explained: Moment, violations: Iterable[Violation] = ()) -> SentenceSubject:
    """Return the subject of the sentence about the last event before a moment."""
    if not explained.count:
        return NO_SUBJECT
    milestone = milestone_at(explained.history, explained.branch, explained.count - 1)
    return milestone_subject(explained, milestone, violations)


def harm_subject(moment: Moment, harm: Violation) -> SentenceSubject:
    """Return the servers that violate a property, with their entries at the index of the violation."""
    servers = sorted(server for server in harm.servers if server > 0)
    logs = (moment.state.hosts[server].server.log for server in servers)
    entries = (log[harm.index] for log in logs if log.snapshot_index < harm.index <= log.last_index)
    return SentenceSubject(actors=(*servers,), entries=(*entries,), is_outlined=False)


def argument_subject(
    argument: MajorityArgument | None, moment: Moment, number: int = -2
) -> SentenceSubject:
    """Return the server in both groups of an argument, with the entry that puts it into the first group."""
    if argument is None or not argument.witness:
        return SentenceSubject(number, argument=argument)
    log = moment.state.hosts[argument.witness].server.log
    index = argument.groups[0].entry_index or log.last_index
    entries = log.slice(index, index) if argument.groups[0].term else ()
    return SentenceSubject(number, (argument.witness,), entries, argument=argument)


def milestone_subject(
    explained: Moment, milestone: Milestone | None, violations: Iterable[Violation] = ()
) -> SentenceSubject:
    """Return ``subject_of`` a moment after at least one event. ``milestone`` is that of the last event."""
    if viewpoint := explained.secrecy.viewpoint:
        return SentenceSubject(actors=(viewpoint.server,))
    if explained.secrecy.hides_marks:
        return NO_SUBJECT
    number = explained.count - 1
    record = explained.branch[number]
    actors = () if record.part == NETWORK or type(record.event) is Lost else (record.part,)
    violation = violation_since(number, explained, violations)
    if not violation and (argument := refusal_argument(explained, milestone)):
        return argument_subject(argument, explained, number)
    marked: tuple[Address, ...] = tuple(sorted(violation.servers)) if violation else actors
    if unmarked := explained.secrecy.unmarked_servers:
        marked = tuple([server for server in marked if server not in unmarked])
    if (blamed := blamed_event(explained)) is not None:
        return SentenceSubject(blamed, marked, _named_entries(explained, record.part))
    subject = SentenceSubject(number, marked, milestone.entries if milestone else ())
    return subject.unmarked() if violation and not violation.is_difference else subject

"""Conclude the layouts of a program's requests and entries from an observed run."""

import json
from collections.abc import Sequence
from itertools import dropwhile
from typing import Any

import attrs

from raftviz.extras.check.dialect.dialect import Field, Meaning, MessageFormat, MessagePart
from raftviz.extras.check.dialect.draft import ABOUT_ENTRIES, IDS, Draft, ids_of
from raftviz.extras.check.dialect.fitting import Fitting, Sample, most_common
from raftviz.extras.check.dialect.json_values import commands_in, leaves, value_at
from raftviz.extras.check.dialect.names import is_named
from raftviz.extras.check.dialect.observation import ObservedExchange
from raftviz.extras.check.dialect.response_inference import (
    learn_append_response,
    learn_vote_response,
)
from raftviz.extras.check.dialect.unreadable import UnreadableDialectError
from raftviz.extras.check.program import Envelope, ProgramError, Trouble


def infer(draft: Draft) -> None:
    """Learn one part after the other. Raises ProgramError, after which the draft is incomplete."""
    requests = _Requests(draft)
    if draft.seen.heartbeat_type:
        requests.learn_append_request()
        if draft.writing_problems.issuperset(draft.problems):
            learn_append_response(draft)
    requests.learn_vote_request()
    learn_vote_response(draft)
    if draft.problems:
        raise ProgramError(Trouble.NOT_UNDERSTOOD, draft.problems[0])


class _Requests:
    def __init__(self, draft: Draft) -> None:
        self._draft, self._seen = draft, draft.seen
        self._log: list[Any] = []
        """The entries of the second leader, without a placeholder at the beginning."""
        self._marker: Any = None
        self._terms: dict[str, int] = {}
        """The term in which the leader first sent each entry, in the order of the log."""

    def learn_append_request(self) -> None:
        seen, stated = self._seen, self._draft.stated[MessagePart.APPEND_REQUEST]
        sent = [exchange.request for exchange in seen.leaderships[-1]]
        carriers = [envelope for envelope in sent if any(commands_in(envelope.body))]
        type_ = stated.type or most_common(
            (envelope.type for envelope in carriers), seen.heartbeat_type
        )
        other = stated.heartbeat_type or (
            "" if type_ == seen.heartbeat_type else seen.heartbeat_type
        )
        layout = MessageFormat(type_, when=stated.when, heartbeat_type=other)
        if carriers := [envelope for envelope in carriers if layout.matches(envelope)]:
            self._learn_entries(
                carriers[0],
                [exchange for exchange in seen.leaderships[-1] if layout.matches(exchange.request)],
            )
        samples, bodies = [], []
        for votes, led in zip(seen.elections, seen.leaderships, strict=True):
            for exchange in filter(lambda exchange: layout.matches(exchange.request), led):
                term = exchange.term or seen.term_of(votes[0].request)
                samples.append(
                    self._append_sample(exchange.request, term, is_last=led is seen.leaderships[-1])
                )
                bodies.append(exchange.request.body)
        if not any(exchange.request.type == type_ for led in seen.leaderships for exchange in led):
            self._draft.problems.append(
                f"The program's leaders don't send any {type_} message that matches the mapping."
            )
            return
        fitting = self._draft.fitting(MessagePart.APPEND_REQUEST, type_, samples)
        needed = [Meaning.TERM]
        if self._log:
            needed += [Meaning.PREV_INDEX, Meaning.PREV_TERM, Meaning.COMMIT_INDEX]
            path = self._draft.entries_path
            fitting.fields.setdefault(path, fitting.fit(path, Meaning.ENTRIES)[1])
        fitting.assign(*needed[:3], *IDS)
        if self._log:
            # A leader that commits at once sends the last new index as its commit index.
            if not any(is_named(path, Meaning.COMMIT_INDEX) for path in fitting.open_paths):
                fitting.explain(*ABOUT_ENTRIES)
            fitting.assign(Meaning.COMMIT_INDEX)
            fitting.explain(*ABOUT_ENTRIES)
        # A flag for heartbeats can also be false in an empty request that follows a rejection.
        fitting.explain(Meaning.NO_ENTRIES, least=0.7)
        fitting.explain(*needed[:3], *IDS, Meaning.COUNTER)
        sample = carriers[-1].body if carriers else bodies[-1]
        self._finish(
            MessagePart.APPEND_REQUEST,
            attrs.evolve(layout, sample=sample, marker=self._marker),
            fitting,
            needed,
        )
        if self._log:
            self._learn_entry_fields()
        self._check_heartbeats(self._draft.layouts[MessagePart.APPEND_REQUEST], needed)

    def _check_heartbeats(self, layout: MessageFormat, needed: Sequence[Meaning]) -> None:
        """Heartbeats can have their own type if both types have the fields of AppendEntries."""
        sent = [exchange.request for led in self._seen.leaderships for exchange in led]
        paths = {
            type_: {
                path
                for envelope in sent
                if envelope.type == type_
                for path in leaves(envelope.body)
            }
            for type_ in (layout.type, layout.heartbeat_type)
        }
        if not all(paths.values()):
            return
        of_entries, of_heartbeats = (some - {self._draft.entries_path} for some in paths.values())
        different = of_entries ^ of_heartbeats
        found = [layout.path_of(meaning) for meaning in needed]
        if different and any(path is None or path in different for path in found):
            sentence = (
                f"The program sends heartbeats as {layout.heartbeat_type} and entries as {layout.type}, but "
                f"only one of them has {', '.join(sorted(different))}. raftviz needs both to include the term, "
                "previous index, previous term, and commit index, as in Figure 2."
            )
            if len(of_entries & of_heartbeats) < len(needed):
                raise UnreadableDialectError(sentence)
            self._draft.problems.insert(0, sentence)

    def _learn_entries(self, carrier: Envelope, sent: Sequence[ObservedExchange]) -> None:
        """A new leader sends its entries in order. An entry without its term is a placeholder."""
        lists = (
            path
            for path, value in leaves(carrier.body).items()
            if isinstance(value, list) and any(isinstance(item, dict | list) for item in value)
            and any(commands_in(value))
        )  # fmt: skip
        path = self._draft.stated[MessagePart.APPEND_REQUEST].layout.path_of(
            Meaning.ENTRIES
        ) or next(lists, "")
        entries = value_at(carrier.body, path)
        if not isinstance(entries, list) or not any(commands_in(entries)):
            self._draft.problems.append(
                f"The commands in the {carrier.type} message aren't in a list of entries with terms."
            )
            return
        self._draft.entries_path = path
        self._marker = _marker_in([value_at(exchange.request.body, path) for exchange in sent])
        for exchange in sent:
            term = exchange.term or self._draft.term
            for entry in self._entries_in(exchange.request):
                terms, values = range(self._draft.term, term + 1), leaves(entry).values()
                is_real = any(commands_in(entry)) or any(value in terms for value in values)
                if is_real and _identity(entry) not in self._terms:
                    self._terms[_identity(entry)] = term
                    self._log.append(entry)

    def _term_at(self, index: int) -> int:
        return self._terms[_identity(self._log[index - 1])] if 0 < index <= len(self._log) else 0

    def _entries_in(self, request: Envelope) -> list[Any]:
        entries = (
            value_at(request.body, self._draft.entries_path) if self._draft.entries_path else None
        )
        return entries if isinstance(entries, list) and entries != self._marker else []

    def _append_sample(self, request: Envelope, term: int, *, is_last: bool) -> Sample:
        entries = self._entries_in(request)
        truth = ids_of(request) | {
            Meaning.TERM: term,
            Meaning.NO_ENTRIES: not entries,
            Meaning.ENTRY_COUNT: len(entries),
        }
        if entries and is_last:
            order = [*self._terms]
            first = _identity(entries[0])
            previous = order.index(first) if first in order else -1
            truth[Meaning.PREV_INDEX] = previous
            truth[Meaning.PREV_TERM] = self._term_at(previous)
            truth[Meaning.LAST_NEW_INDEX] = previous + len(entries)
        return Sample(leaves(request.body, self._draft.entries_path), truth)

    def _learn_entry_fields(self) -> None:
        samples: list[Sample] = []
        commands = [(at, entry) for at, entry in enumerate(self._log, 1) if any(commands_in(entry))]
        for number, (index, entry) in enumerate(commands, 1):
            values = {
                at: field_value
                for at, field_value in leaves(entry).items()
                if not any(commands_in(field_value))
            }
            truth = {
                Meaning.TERM: self._term_at(index),
                Meaning.INDEX: index,
                Meaning.COMMAND_NUMBER: number,
            }
            samples.append(Sample(values, truth))
        fitting = self._draft.fitting(MessagePart.ENTRY, "an entry", samples)
        fitting.assign(Meaning.TERM)
        request = self._draft.layouts[MessagePart.APPEND_REQUEST]
        previous = request.fields.get(request.path_of(Meaning.PREV_INDEX) or "")
        for path in fitting.open_paths:
            share, field = fitting.fit(path, Meaning.INDEX)
            is_usual = previous is not None and field.offset == previous.offset
            if is_named(path, Meaning.COUNTER):
                fitting.fields[path] = Field(Meaning.COUNTER)
            elif share == 1 and not is_usual and commands[0][0] > 1:
                fitting.fields[path] = fitting.fit(path, Meaning.COMMAND_NUMBER)[1]
            elif share == 1 and (fitting.varies(path) or is_named(path, Meaning.INDEX)):
                fitting.fields[path] = field
        fields = fitting.finish(Meaning.CONSTANT, Meaning.COUNTER)
        layout = self._draft.layouts[MessagePart.ENTRY] = MessageFormat(
            fields=fields, sample=commands[0][1]
        )
        self._draft.require(layout, "the log entries", [Meaning.TERM])

    def learn_vote_request(self) -> None:
        seen = self._seen
        early = [exchange.request for votes in seen.elections for exchange in votes]
        samples = [self._vote_sample(envelope, 0) for envelope in early]
        self._draft.last_term = self._term_at(self._draft.last_index)
        if self._draft.last_index:
            samples += [
                self._vote_sample(envelope, self._draft.last_index) for envelope in seen.late_votes
            ]
        fitting = self._draft.fitting(MessagePart.VOTE_REQUEST, seen.vote.type, samples)
        if seen.term_path:
            fitting.fields.setdefault(seen.term_path, Field(Meaning.TERM))
        needed = [Meaning.TERM, *([Meaning.LAST_INDEX, Meaning.LAST_TERM] if self._log else [])]
        fitting.assign(*needed, *IDS)
        fitting.explain(*needed, *IDS)
        for path in filter(fitting.varies, fitting.open_paths):
            differs_by_voter = any(
                len({repr(value_at(exchange.request.body, path)) for exchange in votes}) > 1
                for votes in seen.elections
            )
            is_number = type(fitting.values(path)[0]) in (int, bool)
            if differs_by_voter or is_named(path, Meaning.COUNTER) or not is_number:
                fitting.fields[path] = Field(Meaning.COUNTER)
        self._keep_wrong_last_index(fitting)
        self._finish(
            MessagePart.VOTE_REQUEST,
            attrs.evolve(seen.vote, sample=early[-1].body),
            fitting,
            needed,
        )

    def _keep_wrong_last_index(self, fitting: Fitting) -> None:
        """An offset that neither the empty log nor AppendEntries confirms is a bug of the program."""
        append = self._draft.layouts.get(MessagePart.APPEND_REQUEST, MessageFormat())
        previous = append.fields.get(append.path_of(Meaning.PREV_INDEX) or "")
        stated = self._draft.stated[MessagePart.VOTE_REQUEST].fields
        for path, field in fitting.fields.items():
            is_learned = field.means is Meaning.LAST_INDEX and "offset" not in stated.get(path, ())
            if is_learned and previous and field.offset not in (field.nothing, previous.offset):
                offset = previous.offset if field.nothing is None else field.nothing
                fitting.fields[path] = attrs.evolve(field, offset=offset)

    def _vote_sample(self, request: Envelope, last_index: int) -> Sample:
        truth = ids_of(request) | {
            Meaning.TERM: self._seen.term_of(request),
            Meaning.LAST_INDEX: last_index,
            Meaning.LAST_TERM: self._term_at(last_index),
        }
        return Sample(leaves(request.body), truth)

    def _finish(
        self, part: MessagePart, layout: MessageFormat, fitting: Fitting, needed: Sequence[Meaning]
    ) -> None:
        fields = fitting.finish(Meaning.CONSTANT, Meaning.UNKNOWN)
        layout = self._draft.layouts[part] = attrs.evolve(layout, fields=fields)
        if path := layout.path_of(Meaning.UNKNOWN):
            self._draft.problems.append(
                f"raftviz can't tell what the {path} field in the {layout.type} message means."
            )
            self._draft.writing_problems.add(self._draft.problems[-1])
        self._draft.require(layout, f"the {layout.type} message", needed)


def _marker_in(lists: Sequence[Any]) -> Any:
    """Return the entries of a leader's heartbeats if it sends no empty list, even after its commands."""
    later = dropwhile(lambda entries: not any(commands_in(entries)), lists)
    usual = most_common(entries for entries in later if not any(commands_in(entries)))
    return usual if all(lists) and usual == lists[-1] else None


def _identity(entry: Any) -> str:
    """An entry is the same if the leader has changed a field of it, such as a flag for committed."""
    command = next(commands_in(entry), None)
    if command:
        return command.text
    return json.dumps([leave for leave in leaves(entry).values() if type(leave) is int])

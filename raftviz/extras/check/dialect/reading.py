"""Read the messages of a program as raftviz's messages."""

import json
from typing import Any

from raftviz.extras.check.dialect.dialect import Dialect, Meaning, MessageFormat, MessagePart
from raftviz.extras.check.dialect.json_values import commands_in, is_same, value_at
from raftviz.extras.check.program import Envelope, ProgramError, Trouble
from raftviz.extras.check.transcript import RaftRequest, RaftResponse
from raftviz.raft.log import Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)

_RESPONSES = {
    MessagePart.VOTE_REQUEST: MessagePart.VOTE_RESPONSE,
    MessagePart.APPEND_REQUEST: MessagePart.APPEND_RESPONSE,
}


def read_message(dialect: Dialect, envelope: Envelope) -> RaftRequest | RaftResponse | None:
    """Return the message in an envelope, or None if it is none of the four. Raises ProgramError."""
    part = _part_of(dialect, envelope)
    if part is None:
        return None
    body = _Body(dialect.layouts[part], envelope.body, f"The {envelope.type} message")
    if part is MessagePart.VOTE_REQUEST:
        last = body.position(Meaning.LAST_INDEX, Meaning.LAST_TERM)
        term = body.number(Meaning.TERM)
        is_early = term <= 0 < body.offset(Meaning.TERM)  # The term is before raftviz's first one.
        return RequestVoteRequest(1 if is_early else term, envelope.sender, *last)
    if part is MessagePart.APPEND_REQUEST:
        return _append_request(dialect, body, envelope)
    term = body.number(Meaning.TERM) if body.layout.path_of(Meaning.TERM) else -1
    kind = RequestVoteResponse if part is MessagePart.VOTE_RESPONSE else AppendEntriesResponse
    return kind(term, body.is_success())


def raw_entries(layout: MessageFormat, envelope: Envelope) -> list[Any]:
    """Return the entries of an AppendEntries request as the program wrote them."""
    path = layout.path_of(Meaning.ENTRIES)
    entries = value_at(envelope.body, path) if path else None
    if entries is not None and not isinstance(entries, list):
        raise _wrong_value(f"The {envelope.type} message", path, entries, "a list")
    return entries if entries and entries != layout.marker else []


def _part_of(dialect: Dialect, envelope: Envelope) -> MessagePart | None:
    """If a request and its response have one type, only the response has the id of a request."""
    for request, response in _RESPONSES.items():
        order = (request, response) if envelope.reply_to is None else (response,)
        for part in order:
            if part in dialect.layouts and dialect.layouts[part].matches(envelope):
                return part
    return None


def _append_request(dialect: Dialect, body: "_Body", envelope: Envelope) -> AppendEntriesRequest:
    index, term = body.position(Meaning.PREV_INDEX, Meaning.PREV_TERM)
    entries = []
    if layout := dialect.layouts.get(MessagePart.ENTRY):
        raws = raw_entries(body.layout, envelope)
        title = f"An entry in {envelope.type}"
        # If entries have their own index, a leader can begin with the previous entry.
        if raws and index > 0 and _Body(layout, raws[0], title).number(Meaning.INDEX) == index:
            raws = raws[1:]
        for at, raw in enumerate(raws, index + 1):
            entry_term = _Body(layout, raw, title).number(Meaning.TERM)
            entries.append(Entry(at, entry_term, next(commands_in(raw), None)))
    # Some programs also send the placeholder with which their log begins.
    if index == -1 and entries and entries[0].command is None:
        index, term, entries = 0, 0, entries[1:]
    if index < 0 and not entries:
        index, term = 0, 0
    commit = max(0, body.number(Meaning.COMMIT_INDEX))
    own_term = body.number(Meaning.TERM)
    return AppendEntriesRequest(own_term, envelope.sender, index, term, tuple(entries), commit)


class _Body:
    def __init__(self, layout: MessageFormat, value: Any, title: str) -> None:
        self.layout, self._value, self._title = layout, value, title

    def number(self, meaning: Meaning) -> int:
        """Return 0 if the layout has no such field."""
        path = self.layout.path_of(meaning)
        if path is None:
            return 0
        field, value = self.layout.fields[path], value_at(self._value, path)
        if is_same(value, field.nothing):
            return 0
        if type(value) is not int:
            raise _wrong_value(self._title, path, value, "an integer")
        return value - field.offset

    def offset(self, meaning: Meaning) -> int:
        path = self.layout.path_of(meaning)
        return self.layout.fields[path].offset if path else 0

    def position(self, index_meaning: Meaning, term_meaning: Meaning) -> tuple[int, int]:
        """If a program writes 0 both for an empty log and for its first entry, the term decides."""
        index, term = self.number(index_meaning), max(0, self.number(term_meaning))
        if not index and term and (path := self.layout.path_of(index_meaning)):
            field = self.layout.fields[path]
            index = int(field.nothing == field.offset + 1)
        return index, term

    def is_success(self) -> bool:
        path = self.layout.path_of(Meaning.SUCCESS) or ""
        field, value = self.layout.fields[path], value_at(self._value, path)
        if value is not None and type(value) not in (type(field.yes), type(field.no)):
            raise _wrong_value(self._title, path, value, f"a value like {json.dumps(field.yes)}")
        return is_same(value, field.yes)


def _wrong_value(title: str, path: str | None, value: Any, expected: str) -> ProgramError:
    found = "no value" if value is None else json.dumps(value)[:40]
    sentence = f"{title} has {found} in its {path} field, but raftviz expects {expected}."
    return ProgramError(Trouble.NOT_UNDERSTOOD, sentence)

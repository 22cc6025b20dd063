"""Test a learned dialect before raftviz judges a program with it.

A bug must not look like a misunderstanding. So a copy must do with raftviz's messages only what another
copy has done with the program's own messages.
"""

from collections import Counter
from contextlib import closing, suppress

from raftviz.extras.check.dialect.copies import ProgramCopy
from raftviz.extras.check.dialect.dialect import Dialect, Meaning, MessagePart
from raftviz.extras.check.dialect.json_values import commands_in, is_same, value_at
from raftviz.extras.check.dialect.observation import LONGEST_TIMEOUT_S, SIZE, ObservedMessages
from raftviz.extras.check.dialect.translator import Translator
from raftviz.extras.check.program import Ability, Envelope, Program, ProgramError, Trouble
from raftviz.extras.check.transcript import RaftRequest
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)

_LEADER, _FOLLOWER = 2, 1
_TERM = 70
_LONGEST_LOG = 90
_ENTRIES = tuple(Entry(index, _TERM, Command(f"x={index + 10}")) for index in (1, 2, 3))
_FOLLOWER_TIMEOUTS = 12
_COPIED = (Meaning.CONSTANT, Meaning.COUNTER, Meaning.SENDER, Meaning.ENTRIES)


class Verification:
    """The tests of a dialect. They raise ProgramError."""

    def __init__(self, program: Program, dialect: Dialect, seen: ObservedMessages) -> None:
        self._program, self._dialect, self._seen = program, dialect, seen
        self._translator = Translator(program, dialect, SIZE)

    def check_translations(self) -> None:
        """Read all observed messages. In each field, most requests must have the value that raftviz writes."""
        seen = self._seen
        exchanges = [exchange for some in (*seen.elections, *seen.leaderships) for exchange in some]
        exchanges += [*seen.stale_votes, *seen.stale_appends, *seen.gaps]
        balance: Counter[tuple[str, str]] = Counter()
        for response in filter(None, (exchange.response for exchange in exchanges)):
            self._translator.read(response)
        for raw in [*(exchange.request for exchange in exchanges), *seen.late_votes]:
            request = self._translator.read(raw)
            if not isinstance(request, RaftRequest):
                continue
            written = self._translator.request(raw.sender, raw.receiver, request)
            is_vote = isinstance(request, RequestVoteRequest)
            layout = self._dialect.layouts[
                MessagePart.VOTE_REQUEST if is_vote else MessagePart.APPEND_REQUEST
            ]
            for path, field in layout.fields.items():
                value = value_at(raw.body, path)
                if field.means not in _COPIED and value is not None:
                    balance[raw.type, path] += (
                        1 if is_same(value, value_at(written.body, path)) else -1
                    )
        for (type_, path), count in balance.items():
            if count < 0 and not self._is_about_nothing(type_, path):
                raise _misunderstanding(
                    f"raftviz can't reproduce the values of the {path} field in the {type_} message."
                )

    def check_elections(self) -> None:
        """Check that a leader has got a vote, and that no term was taken for an index or the reverse."""
        seen, read = self._seen, self._translator.read
        votes = [
            read(exchange.response)
            for some in seen.elections
            for exchange in some
            if exchange.response
        ]
        if self._dialect.has_heartbeats and not any(
            isinstance(message, RequestVoteResponse) and message.vote_granted for message in votes
        ):
            raise _misunderstanding(
                "A server became leader, but raftviz doesn't recognize any "
                f"{self._dialect.layouts[MessagePart.VOTE_RESPONSE].type} message as granting a vote."
            )
        if seen.term_of(seen.elections[-1][0].request) < 1:
            raise _misunderstanding(f"raftviz can't find a term in the {seen.vote.type} message.")
        for request in map(read, seen.late_votes):
            if isinstance(request, RequestVoteRequest) and request.last_log_index > _LONGEST_LOG:
                raise _misunderstanding(
                    f"raftviz reads the last index in {seen.vote.type} as {request.last_log_index}, but the "
                    "sender only has a few entries."
                )

    def _is_about_nothing(self, type_: str, path: str) -> bool:
        """A heartbeat can mark its previous entry as unused with a value that raftviz reads as 0."""
        layout = self._dialect.layouts.get(MessagePart.APPEND_REQUEST)
        marks = (Meaning.PREV_INDEX, Meaning.PREV_TERM, Meaning.COMMIT_INDEX)
        return (
            layout is not None
            and type_ in (layout.type, layout.heartbeat_type)
            and layout.fields[path].means in marks
        )

    def check_follower(self, last_index: int, term: int) -> list[float]:
        """Send entries to a new copy. In virtual time, return its election timeouts as a follower.

        ``last_index`` and ``term`` describe the last entry that S1 has accepted in the observed run.
        """
        entries = _ENTRIES if self._dialect.has_entries else ()
        with closing(ProgramCopy(self._program, SIZE, _FOLLOWER)) as copy:
            if entries and last_index:
                for after in range(len(entries) if self._has_accepted_later_entries() else 1):
                    self._check_accepts(copy, after, after + 1)
            if Ability.EXACT_TIME not in self._program.abilities:
                return []
            timeouts_s: list[float] = []
            first = None
            with suppress(ProgramError):  # The situations report a crash.
                first = self._campaigns(copy, timeouts_s)
        late = [self._translator.read(envelope) for envelope in self._seen.late_votes]
        if (
            any(_names(message, last_index, term) for message in late)
            and self._has_accepted_later_entries()
            and isinstance(first, RequestVoteRequest)
            and not _names(first, len(entries), _TERM)
        ):
            raise _misunderstanding(
                f"raftviz sent a server {len(entries)} entries, but the server reports a different last entry "
                f"in {self._seen.vote.type}. That means raftviz is misreading the indexes or the entries."
            )
        return timeouts_s

    def _has_accepted_later_entries(self) -> bool:
        for exchange in self._seen.leaderships[-1]:
            request = self._translator.read(exchange.request)
            is_later = isinstance(request, AppendEntriesRequest) and request.prev_log_index > 0
            if (
                is_later
                and any(commands_in(exchange.request.body))
                and self._is_accepted(exchange.response)
            ):
                return True
        return False

    def _check_accepts(self, copy: ProgramCopy, after: int, last: int) -> None:
        entries, term = _ENTRIES[after:last], _TERM if after else 0
        request = AppendEntriesRequest(_TERM, _LEADER, after, term, entries, last)
        for _ in range(3):  # Some programs reject the first request of a term.
            if self._is_accepted(self._ask(copy, request)):
                return
            if any(self._seen.term_of(envelope) > _TERM for envelope in copy.unread):
                copy.close()  # On a busy computer, the copy has timed out.
                request = AppendEntriesRequest(_TERM, _LEADER, 0, 0, _ENTRIES[:last], last)
        raise _misunderstanding(
            f"The program accepts its own {self._dialect.layouts[MessagePart.APPEND_REQUEST].type} messages, "
            f"but not the one raftviz wrote with previous index {after}."
        )

    def _campaigns(self, copy: ProgramCopy, timeouts_s: list[float]) -> object:
        """Send a heartbeat after each campaign, and return the first campaign."""
        first, term = None, _TERM
        for _ in range(_FOLLOWER_TIMEOUTS):
            if first:
                self._ask(copy, AppendEntriesRequest(term, _LEADER, 0, 0, (), 0))
            copy.unread.clear()
            start_s = copy.group.time_s
            request = self._next_campaign(copy, term)
            if request is None:
                break
            if first:
                timeouts_s.append(copy.group.time_s - start_s)
            first = first or self._translator.read(request) or request
            term = max(term, self._seen.term_of(request)) + 1
        return first

    def _next_campaign(self, copy: ProgramCopy, term: int) -> Envelope | None:
        seen, end_s = self._seen, copy.group.time_s + LONGEST_TIMEOUT_S
        while (left_s := end_s - copy.group.time_s) > 1e-6:
            requests = [envelope for envelope in copy.messages(left_s) if envelope.reply_to is None]
            for request in requests:
                copy.group.lose(request)
            for request in requests:
                if request.type in seen.first_types and (
                    seen.term_of(request) > term or not seen.vote.matches(request)
                ):
                    return request
        return None

    def _ask(self, copy: ProgramCopy, request: AppendEntriesRequest) -> Envelope | None:
        is_response = self._dialect.layouts[MessagePart.APPEND_RESPONSE].matches
        return copy.ask(self._translator.request(_LEADER, _FOLLOWER, request), is_response)

    def _is_accepted(self, response: Envelope | None) -> bool:
        read = self._translator.read(response) if response else None
        return isinstance(read, AppendEntriesResponse) and read.success


def _names(request: object, index: int, term: int) -> bool:
    return isinstance(request, RequestVoteRequest) and (
        (request.last_log_index, request.last_log_term) == (index, term)
    )


def _misunderstanding(sentence: str) -> ProgramError:
    return ProgramError(Trouble.NOT_UNDERSTOOD, sentence)

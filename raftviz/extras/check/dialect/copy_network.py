"""Pass messages between copies of a program, without understanding them."""

from collections.abc import Callable, Mapping
from contextlib import ExitStack, closing, suppress

import attrs

from raftviz.extras.check.dialect.copies import ProgramCopy
from raftviz.extras.check.dialect.dialect import Meaning
from raftviz.extras.check.dialect.json_values import leaves, with_value
from raftviz.extras.check.dialect.names import is_named, is_named_error
from raftviz.extras.check.dialect.observation import SIZE, ObservedExchange, ObservedMessages
from raftviz.extras.check.program import Ability, Envelope, Program, ProgramError

_MOST_EXCHANGES = 3_000


class CopyNetwork:
    """Only one copy at a time sends requests, so no rival disturbs it. ``copies`` closes all copies."""

    def __init__(self, program: Program, seen: ObservedMessages, copies: ExitStack) -> None:
        self._program, self._seen, self._copies = program, seen, copies
        self._is_exact = Ability.EXACT_TIME in program.abilities
        self._received: dict[ProgramCopy, list[Envelope]] = {}
        self._asked_s: dict[ProgramCopy, float] = {}
        self.failed: set[ProgramCopy] = set()
        self.forces_votes = False
        """Whether the network helps a program whose own vote responses elect no leader."""
        self.term = 0
        """The term of the latest campaign."""

    def copy(self, server: int) -> ProgramCopy:
        """Return a new copy, which does not run yet."""
        return self._copies.enter_context(closing(ProgramCopy(self._program, SIZE, server)))

    def connect(
        self,
        sender: ProgramCopy,
        receivers: Mapping[int, ProgramCopy],
        sent: list[ObservedExchange],
        seconds: float,
        until: Callable[[], object] = bool,
    ) -> None:
        """Pass on the requests of a server and their responses, and add them to ``sent``."""
        group = sender.group
        end_s = group.time_s + seconds
        while not until() and (left_s := end_s - group.time_s) > 1e-6:
            requests = [
                envelope for envelope in sender.messages(left_s) if envelope.reply_to is None
            ]
            latest = {(envelope.receiver, envelope.type): envelope for envelope in requests}
            for request in requests:
                if not self._seen.first_types:
                    self._seen.first_types.add(request.type)
                if self._seen.vote.matches(request):
                    self.term = max(self.term, self._seen.term_of(request))
                receiver, response = receivers.get(request.receiver), None
                # If raftviz is slower than the program, it must not fall further behind.
                is_latest = self._is_exact or latest[request.receiver, request.type] is request
                if receiver is not None and is_latest:
                    response = self._forward(receiver, request, group.time_s)
                sent.append(ObservedExchange(request, response, self.term))
                if response is None:
                    group.lose(request)
                else:
                    group.send(response)
            if len(sent) > _MOST_EXCHANGES:
                return

    def _forward(self, receiver: ProgramCopy, request: Envelope, time_s: float) -> Envelope | None:
        """A follower that has started an election is replaced, because it would depose the leader."""
        if self._seen.is_campaign(request):
            if self.forces_votes:
                return self.ask(receiver, request) and self._grant(receiver, request)
            self._catch_up(receiver, time_s)
            return self.ask(receiver, request)
        received = self._received.setdefault(receiver, [])
        response = self.ask(receiver, request)
        if self._has_campaigned(receiver):
            receiver.close()
            response = [self.ask(receiver, envelope) for envelope in (*received, request)][-1]
        has_entries = any(
            leave and isinstance(leave, list) for leave in leaves(request.body).values()
        )
        if has_entries and all(request.body != envelope.body for envelope in received):
            received.append(request)
        return None if self._has_campaigned(receiver) else response

    def _grant(self, voter: ProgramCopy, request: Envelope) -> Envelope | None:
        """The first response can have the voter's previous term, so ask again. Then set its flag."""
        response = self.ask(voter, request)
        if response is None:
            return None
        body = response.body
        for path, value in leaves(body).items():
            if value is False and is_named(path, Meaning.SUCCESS) and not is_named_error(path):
                body = with_value(body, path, new=True)
        return attrs.evolve(response, body=body)

    def _catch_up(self, voter: ProgramCopy, time_s: float) -> None:
        """Advance a voter's clock between two campaigns. Some voters refuse directly after their start."""
        silence_s = time_s - self._asked_s.get(voter, time_s)
        self._asked_s[voter] = time_s
        if self._is_exact and silence_s and voter not in self.failed:
            with suppress(ProgramError):  # The next request reports the error.
                end_s = voter.group.time_s + silence_s
                while (left_s := end_s - voter.group.time_s) > 1e-6:
                    voter.messages(left_s)

    def _has_campaigned(self, follower: ProgramCopy) -> bool:
        votes = filter(self._seen.vote.matches, follower.unread)
        return any(self._seen.term_of(envelope) > self.term for envelope in votes)

    def exchange(self, receiver: ProgramCopy, request: Envelope) -> ObservedExchange:
        """Deliver a request, and return it with its response."""
        return ObservedExchange(request, self.ask(receiver, request))

    def ask(self, receiver: ProgramCopy, request: Envelope) -> Envelope | None:
        """Deliver a request, and return its response. The run continues if the receiver fails."""
        if receiver in self.failed:
            return None
        own = {*self._seen.first_types, request.type}
        try:
            return receiver.ask(request, lambda envelope: envelope.type not in own)
        except ProgramError as error:
            self.failed.add(receiver)
            self._seen.errors.append(error)
            return None

"""Play the clients of three copies: writes must complete, and each response belongs to its request.

Maelstrom allows an error or no response for any single request, so neither is a mistake here.
"""

import itertools
from collections.abc import Callable, Collection, Sequence
from contextlib import closing
from functools import partial

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.maelstrom import wire
from raftviz.extras.check.maelstrom.cluster import (
    SERVERS,
    KeyRequest,
    MaelstromCluster,
    command_text,
)
from raftviz.extras.check.maelstrom.command_program import CommandProgram
from raftviz.extras.check.program import FIRST_VALUE, Program, ProgramError, command_of
from raftviz.extras.check.report import LabPart, Severity
from raftviz.extras.check.situations.outcome import NotReachedError, Result, SituationOutcome
from raftviz.extras.check.situations.steps import RaftPart
from raftviz.extras.check.transcript import Transcript

_RULE = "answer-committed"
_SUCCESSES = ("read_ok", "write_ok", "cas_ok")
_ELECTION_S = 20.0
_RESPONSE_S = 3.0
_ATTEMPTS = 3
_TRYING_S = 8.0
"""Writes count as failing after ``_ATTEMPTS`` attempts at a stable leader, and not before this time."""


class _ServiceError(Exception):
    """A mistake of ``server``. The first ``events`` events show it; None means all."""

    def __init__(
        self,
        sentence: str,
        server: int,
        events: int | None,
        rule: str = _RULE,
        severity: Severity = Severity.SAFETY,
    ) -> None:
        super().__init__(sentence)
        self.server, self.events, self.rule, self.severity = server, events, rule, severity


class _Clients:
    """As in Maelstrom, concurrent clients can use the same ``msg_id``."""

    def __init__(self, cluster: MaelstromCluster) -> None:
        self.cluster = cluster
        self._numbers, self._ids = itertools.count(1), itertools.count(1)

    def write(self, servers: Sequence[int]) -> list[KeyRequest]:
        """Send a write request for a new key to each of these servers."""
        id_ = next(self._ids)
        return [self.cluster.ask("write", next(self._numbers), server, id_) for server in servers]

    def read(self, writes: Sequence[KeyRequest], servers: Sequence[int]) -> list[KeyRequest]:
        """Ask each of these servers for the key of each confirmed write."""
        id_, numbers = next(self._ids), [request.number for request in writes if request.is_done]
        return [self.cluster.ask("read", key, server, id_) for key in numbers for server in servers]

    def wait(self, requests: Sequence[KeyRequest]) -> None:
        """Wait for the responses, and check those of all clients."""
        self.cluster.run(_RESPONSE_S, lambda: all(request.response for request in requests))
        for request in self.cluster.clients.values():
            self._check(request)

    def leader(self, among: Collection[int] = SERVERS) -> int:
        """Wait for a stable leader, and return it."""
        leader = self.cluster.find_leader(among, _ELECTION_S)
        if leader is None:
            raise NotReachedError(
                "raftviz couldn't identify a leader among three copies of your program."
            )
        return leader

    def complete_write(self, among: Collection[int] = SERVERS) -> KeyRequest | None:
        """Write to the leader until it confirms a write, and return this write."""
        writes: list[KeyRequest] = []
        leader = self.leader(among)
        end_s = self.cluster.fair_s + _TRYING_S
        while len(writes) < _ATTEMPTS or self.cluster.fair_s < end_s:
            writes += self.write([leader])
            self.wait(writes[-1:])
            if not any(request.is_done for request in writes):
                leader = self.leader(among)
            if done := [request for request in writes if request.is_done]:
                return done[-1]
        return None

    def require_write(self, among: Collection[int] = SERVERS) -> KeyRequest:
        """Return a confirmed write."""
        if write := self.complete_write(among):
            return write
        raise NotReachedError(
            "Three copies of your program didn't complete a write that this situation needs."
        )

    def _check(self, request: KeyRequest) -> None:
        """A read request is sent only after the write of its key was confirmed."""
        response, server = request.response, request.responder
        if response is None:
            return
        fail = partial(_ServiceError, server=server, events=request.event + 1)
        begin = f"S{server} responded to “{request}” with"
        if response["type"] in _SUCCESSES and not request.is_done:
            raise fail(f"{begin} {response['type']}, which belongs to a different request.")
        if request.type == "write":
            return
        value = response.get("value")
        if request.is_done and command_of(value) and value != FIRST_VALUE + request.number:
            other = response["value"] - FIRST_VALUE
            raise fail(f"{begin} the value of k{other}, which belongs to a different request.")
        is_missing = str(response.get("code")) == wire.KEY_DOES_NOT_EXIST
        if is_missing or (request.is_done and value is None):
            # If a second server has received the write, it was safe to confirm, and the read is stale.
            is_copied = any(number == request.number for _, number in self.cluster.carried)
            raise fail(
                f"{begin} no value, even though a client had already received write_ok for "
                f"{command_text(request.number)}.",
                rule=_RULE if self.cluster.cut and not is_copied else "read-index",
            )


def _serve_concurrent_clients(clients: _Clients) -> None:
    cluster = clients.cluster
    first = clients.complete_write()
    if first is None:
        if not cluster.carried:
            raise NotReachedError(
                "raftviz didn't see any commands in the messages between three copies of your program."
            )
        last = [*cluster.clients.values()][-1]
        raise _ServiceError(
            "Three copies of your program elected a leader, and no messages were lost. But clients sent "
            "several writes and never got a write_ok.",
            last.responder or last.server,
            last.event + 1 if last.response else None,
            severity=Severity.LIVENESS,
        )
    writes = clients.write(2 * SERVERS)
    clients.wait(writes)
    # A response that goes to the wrong client shows at once if reads and writes are mixed.
    clients.wait([*clients.read([first, *writes], SERVERS), *clients.write(SERVERS)])


def _replace_waiting_writes(clients: _Clients) -> None:
    """A leader loses entries whose clients wait. Then it leads again, and commits those that replace them."""
    cluster = clients.cluster
    first = clients.require_write()
    old = first.server
    cluster.isolate(old)
    waiting = clients.write(3 * [old])
    others = set(SERVERS) - {old}
    clients.leader(others)
    # The old leader first receives heartbeats. If it stepped down at a response, it could campaign at once.
    cluster.cut = {(old, other) for other in others}
    cluster.note(old, "was reconnected")
    clients.leader(others)
    cluster.cut = set()
    new = clients.leader()
    if new == old:
        raise NotReachedError(
            "The leader changed in the middle of the situation, while three copies of your program were running."
        )
    (third,) = others - {new}
    # Only the old leader gets the next entries, so it must win. It cannot learn that they are committed.
    cluster.cut = {(old, new), (new, third), (third, new)}
    replacing = clients.write([new])
    clients.read([first], [new])
    cluster.run(_RESPONSE_S, lambda: (old, replacing[0].number) in cluster.carried)
    cluster.isolate(new)
    last = clients.require_write({old, third})
    cluster.run(0.2)
    clients.wait(clients.read([first, *waiting, *replacing, last], [last.server]))


def _run(
    script: Callable[[_Clients], None], program: CommandProgram, *_: object
) -> SituationOutcome:
    with closing(MaelstromCluster(program.shared)) as cluster:

        def transcript(server: int = 1, count: int | None = None) -> Transcript:
            events = tuple(cluster.events[:count])
            return Transcript(len(SERVERS), server, 0, events, has_copies=True)

        try:
            cluster.start_all(SERVERS)
            script(_Clients(cluster))
        except _ServiceError as mistake:
            shown = transcript(mistake.server, mistake.events)
            return SituationOutcome(
                Result.FAILED, shown, str(mistake), rule=mistake.rule, severity=mistake.severity
            )
        except NotReachedError as obstacle:
            return SituationOutcome(Result.NOT_REACHED, transcript(), str(obstacle))
        except ProgramError as error:
            if program.shared.limit.has_passed():  # These long cases must not prevent a verdict.
                return SituationOutcome(Result.NOT_REACHED, transcript(), str(error))
            return SituationOutcome(
                Result.TROUBLE, transcript(), error=error, has_begun=bool(cluster.clients)
            )
        return SituationOutcome(Result.PASSED, transcript())


def client_cases(program: Program) -> list[CheckCase]:
    """Return the cases with clients, if this is a program for Maelstrom. They use no dialect and no pace."""
    if not isinstance(program, CommandProgram):
        return []
    return [
        CheckCase(
            id_,
            title,
            _RULE,
            Severity.SAFETY,
            LabPart.LOG,
            partial(_run, script, program),
            frozenset(RaftPart),
            waits=10,
        )
        for id_, title, script in (
            (
                "concurrent-clients",
                "Several clients send reads and writes to three copies of your program",
                _serve_concurrent_clients,
            ),
            (
                "clients-of-old-leader",
                "Clients are waiting on a leader whose entries are overwritten before it's elected again",
                _replace_waiting_writes,
            ),
        )
    ]

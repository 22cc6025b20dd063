"""A cluster of copies of a Go lab, whose messages raftviz delivers, holds and drops."""

from collections import deque
from collections.abc import Callable, Collection
from contextlib import closing
from enum import Enum, auto
from math import ceil

from raftviz.extras.check.cluster.apply_watcher import ApplyError, ApplyWatcher, ServerMistakeError
from raftviz.extras.check.cluster.cluster_transcript import (
    MessageEvent,
    events_of,
    service_event,
    with_stopped_server,
)
from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.go_lab.group import LabGroup
from raftviz.extras.check.go_lab.service import (
    Service,
    ServiceEvent,
    Started,
    StateReturned,
)
from raftviz.extras.check.program import (
    FIRST_VALUE,
    Envelope,
    Program,
    ProgramError,
    Trouble,
    command_of,
)
from raftviz.extras.check.report import Severity
from raftviz.extras.check.situations.outcome import NotReachedError, Result, SituationOutcome
from raftviz.extras.check.situations.situation_network import Pace
from raftviz.extras.check.transcript import Event, EventKind, Transcript

WAIT_LIMIT_S = 10.0
"""The course's tests wait this long for an agreement."""

_SIZE = 3
_LATENCY_S = 0.001
_BATCH_S = 0.025
"""The course's network delays a request by up to 27 ms."""
_POLL_S = 0.1
_MOST_EVENTS = 20_000


class MessageTreatment(Enum):
    """What happens to a message."""

    DELIVER = auto()
    DROP = auto()
    """The call returns false."""
    HOLD = auto()
    """The message waits in ``LabCluster.held``."""


class LabCluster:
    """Each method that lets time pass can raise ApplyError, NotReachedError and ProgramError."""

    def __init__(self, group: LabGroup, dialect: Dialect, size: int) -> None:
        self.group, self.dialect = group, dialect
        self.servers = tuple(range(1, size + 1))
        self.route: Callable[[Envelope], MessageTreatment] = lambda _: MessageTreatment.DELIVER
        """Decides about each request and each response between connected servers."""
        self.isolated: set[int] = set()
        """These servers reach only each other."""
        self.is_congested = False
        """Whether messages arrive later and in batches. Then an endless exchange costs less real time."""
        self.held: list[Envelope] = []
        self.sent: list[Envelope] = []
        self.seen: list[ServiceEvent] = []
        self.applied = ApplyWatcher()
        self.events: list[Event | MessageEvent] = []
        self._begin = 0
        self._flying: deque[tuple[float, Envelope]] = deque()
        self._value = FIRST_VALUE

    @property
    def connected(self) -> list[int]:
        """The servers that are not isolated."""
        return [server for server in self.servers if server not in self.isolated]

    def serve(self, service: Service, *servers: int) -> None:
        """Change the service of these servers, or of all."""
        for server in servers or self.servers:
            self.group.serve(server, service)

    def restart(self, server: int) -> None:
        """Crash a server after its latest output, and start it. Raises ProgramError without saved data."""
        self.events.append(Event(EventKind.RESTART, server, self.group.time_s))
        if not self.group.restart(server):
            raise ProgramError(
                Trouble.UNFINISHED,
                "The program doesn't save its state yet, so raftviz didn't restart it.",
            )
        self._observe(0)

    # Messages

    def deliver(self, envelope: Envelope) -> None:
        """Deliver a message now."""
        self.held = [
            other_envelope for other_envelope in self.held if other_envelope is not envelope
        ]
        self.events.append(MessageEvent(EventKind.DELIVER, self.group.time_s, envelope))
        self.group.send(envelope)

    def drop(self, envelope: Envelope) -> None:
        """Lose a request or a response, so that its call returns false."""
        self.held = [
            other_envelope for other_envelope in self.held if other_envelope is not envelope
        ]
        self.events.append(MessageEvent(EventKind.LOSE, self.group.time_s, envelope))
        self.group.lose(envelope)

    def heal(self) -> None:
        """Connect all servers, and deliver all further messages. The held messages stay."""
        self.isolated, self.route = set(), lambda _: MessageTreatment.DELIVER

    def run(self, seconds: float, until: Callable[[], object] = bool) -> bool:
        """Pass on messages for this time, and return whether ``until`` became true before."""
        end_s = self.group.time_s + seconds
        while not until():
            now_s = self.group.time_s
            if end_s - now_s < 1e-6:
                return False
            while self._flying and self._flying[0][0] < now_s + 1e-6:
                self.deliver(self._flying.popleft()[1])
            self._observe(min(end_s, self._flying[0][0] if self._flying else end_s) - now_s)
        return True

    def _observe(self, seconds: float) -> None:
        for output in self.group.observe(seconds):
            if isinstance(output, Envelope):
                self._send(output)
                continue
            self.seen.append(output)
            if event := service_event(output, self.group.time_s):
                self.events.append(event)
            self.applied.see(output)
        if len(self.events) > _MOST_EVENTS:
            raise NotReachedError(f"sent more than {_MOST_EVENTS // 2:,} messages")

    def _send(self, envelope: Envelope) -> None:
        self.sent.append(envelope)
        self.events.append(MessageEvent(EventKind.TIMEOUT, self.group.time_s, envelope))
        is_cut = (envelope.sender in self.isolated) != (envelope.receiver in self.isolated)
        fate = MessageTreatment.DROP if is_cut else self.route(envelope)
        if fate is MessageTreatment.DELIVER:
            arrival_s = self.group.time_s + _LATENCY_S
            if self.is_congested:
                arrival_s = ceil(arrival_s / _BATCH_S) * _BATCH_S
            self._flying.append((arrival_s, envelope))
        elif fate is MessageTreatment.HOLD:
            self.held.append(envelope)
        else:
            self.drop(envelope)

    # The transcript

    def begin(self) -> None:
        """Note that the events so far only prepare the situation."""
        self._begin = len(self.events)

    def transcript(self, tested: int) -> Transcript:
        """Return the run so far. ``tested`` is the server that has made the mistake."""
        events, begin = (events_of(self.events[:end], self.dialect) for end in (None, self._begin))
        return Transcript(len(self.servers), tested, 0, events, len(begin), has_copies=True)

    # Calls of the service

    def new_value(self) -> int:
        """Return the value of a command that no server has received."""
        self._value += 1
        return self._value

    def write(self, server: int, value: int = 0) -> int:
        """Call ``Start`` with this value or a new one, and return the value. No time passes."""
        value = value or self.new_value()
        command = command_of(value)
        assert command is not None
        self.events.append(Event(EventKind.WRITE, server, self.group.time_s, command=command))
        self.group.write(server, command)
        return value

    def write_together(self, server: int, count: int) -> list[int]:
        """Like ``write``, in several goroutines. A message that is delivered next runs beside them."""
        values, now_s = [self.new_value() for _ in range(count)], self.group.time_s
        self.events += [
            Event(EventKind.WRITE, server, now_s, command=command_of(value)) for value in values
        ]
        self.group.write_together(server, values)
        return values

    def start(self, server: int, value: int = 0) -> Started:
        """Like ``write``, but wait for the result."""
        value = self.write(server, value)
        if not self.run(WAIT_LIMIT_S, lambda: value in self.applied.started):
            raise NotReachedError("didn't return from Start")
        return self.applied.started[value]

    def state(self, server: int) -> StateReturned:
        """Call ``GetState``, and return the result."""
        count = len(self.seen)

        def results() -> list[StateReturned]:
            states = [event for event in self.seen[count:] if isinstance(event, StateReturned)]
            return [result for result in states if result.server == server]

        self.group.get_state(server)
        if not self.run(WAIT_LIMIT_S, results):
            raise NotReachedError("didn't return from GetState")
        return results()[-1]

    def leader(self, among: Collection[int] = ()) -> int:
        """Wait until one of these servers, or of the connected ones, leads their highest term."""
        end_s = self.group.time_s + WAIT_LIMIT_S
        while self.group.time_s < end_s:
            states = [self.state(server) for server in among or self.connected]
            term = max(result.term for result in states)
            if (
                len(
                    leaders := [
                        result for result in states if result.is_leader and result.term == term
                    ]
                )
                == 1
            ):
                return leaders[0].server
            self.run(_POLL_S)
        raise NotReachedError("didn't elect a leader when run as a cluster")

    def agree(self, count: int = 1, among: Collection[int] = ()) -> bool:
        """Write commands, and return whether these servers, or the connected ones, apply the last one.

        Like the course's tests, try again with new commands, because the leader can change.
        """
        servers, values = among or self.connected, list[int]()
        end_s = self.group.time_s + WAIT_LIMIT_S

        def is_applied() -> bool:
            return any(
                all(self.applied.has(server, value) for server in servers) for value in values
            )

        while self.group.time_s < end_s:
            leader = self.leader(servers)
            values.append([self.start(leader) for _ in range(count)][-1].value)
            if self.run(WAIT_LIMIT_S / 5, is_applied):
                return True
        return False

    def commit(self, count: int = 1) -> None:
        """Like ``agree``, on the way to a situation."""
        if not self.agree(count):
            raise NotReachedError("didn't commit a command when run as a cluster")


def run_script(
    script: Callable[[LabCluster], None], program: Program, dialect: Dialect, _pace: Pace
) -> SituationOutcome:
    """Start three copies, and run a script, which can raise ServerMistakeError.

    The program needs ``Ability.SERVICE``. Raises CheckCancelledError.
    """
    with closing(program.open(_SIZE)) as group:
        assert isinstance(group, LabGroup)
        cluster = LabCluster(group, dialect, _SIZE)
        nothing = cluster.transcript(1)
        try:
            cluster.serve(Service())
            for server in cluster.servers:
                group.start(server)
            script(cluster)
        except ServerMistakeError as mistake:
            severity = Severity.SAFETY if isinstance(mistake, ApplyError) else None
            transcript = cluster.transcript(mistake.server)
            return SituationOutcome(
                Result.FAILED,
                transcript,
                mistake.sentence,
                rule=mistake.rule,
                severity=severity,
                stands_alone=mistake.stands_alone,
            )
        except NotReachedError as obstacle:
            return SituationOutcome(Result.NOT_REACHED, nothing, f"The program {obstacle}.")
        except ProgramError as error:
            server = cluster.seen[-1].server if cluster.seen else 1
            return SituationOutcome(
                Result.TROUBLE, with_stopped_server(cluster.transcript(server)), error=error
            )
    return SituationOutcome(Result.PASSED, nothing)

"""raftviz's own algorithm as a program that ``raftviz check`` can test, in virtual time."""

from itertools import count
from random import Random

import attrs

from raftviz.extras.check.program import (
    Ability,
    CommandApplied,
    Envelope,
    ProgramError,
    Trouble,
    ValueRead,
    command_of,
    value_of,
)
from raftviz.raft.algorithm import step
from raftviz.raft.cluster import Cluster, Options
from raftviz.raft.inputs import BatchDue, Persisted, Received, TimerFired
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import (
    MESSAGE_TYPES,
    ClientRequest,
    ClientResponse,
    message_name,
)
from raftviz.raft.rules import RULES, Rules
from raftviz.raft.server import Candidate, Leader, Persistent, Server
from raftviz.raft.transition import Timer

_CLIENT = -1
_OMITTED = ("round", "leadership_transfer")


@attrs.frozen
class SimulatedProgram:
    """``step`` can be replaced by a function with a bug."""

    options: Options = attrs.Factory(Options)
    rules: Rules = RULES
    step: object = step
    timeouts_s: tuple = (0.15, 0.3)
    heartbeat_s: float = 0.05
    abilities: frozenset = frozenset(Ability) - {Ability.SERVICE}
    seed: int = 1
    parallel: int = 1
    campaigns_at_start: bool = False

    def address(self, server):
        return server

    def open(self, size):
        return SimulatedGroup(self, size)

    def remarks(self):
        return []


@attrs.define
class _Copy:
    server: Server
    disk: Persistent
    timeout_s: float
    due_s: float
    heard_s: float = -1e9


class SimulatedGroup:
    def __init__(self, program, size):
        self._program = program
        self._cluster = Cluster.of_size(size, program.options, program.rules)
        self._random, self._ids = Random(program.seed), count(1)
        self._copies, self._outputs, self._writes = {}, [], {}
        self.time_s = 0.0

    def start(self, server, disk=None):
        disk = disk or Persistent()
        timeout_s = self._random.uniform(*self._program.timeouts_s)
        state = Server(server, disk.current_term, disk.voted_for, disk.log)
        due_s = self.time_s + (0 if self._program.campaigns_at_start else timeout_s)
        self._copies[server] = _Copy(state, disk, timeout_s, due_s)

    def restart(self, server):
        disk = self._copies[server].disk
        self.start(server, disk)
        return disk != Persistent()

    def send(self, envelope):
        id_ = envelope.id or next(self._ids)
        copy = self._copies[envelope.receiver]
        is_recent = self.time_s - copy.heard_s < self._program.timeouts_s[0]
        self._step(copy, Received(envelope.sender, _message_of(envelope), is_recent), id_)
        return id_

    def lose(self, request):
        pass

    def write(self, server, command):
        if Ability.APPLY not in self._program.abilities:  # Only the response shows the commit.
            serial = next(self._ids)
            self._writes[serial] = command
            command = Command(command.text, _CLIENT, serial)
        self._step(self._copies[server], Received(_CLIENT, ClientRequest(command)))

    def read(self, server):
        command = Command("get x", _CLIENT, next(self._ids))
        self._step(self._copies[server], Received(_CLIENT, ClientRequest(command)))

    def wait(self, seconds):
        end_s = self.time_s + seconds
        while not self._outputs:
            copy = min(self._copies.values(), key=lambda running: running.due_s, default=None)
            if copy is None or copy.due_s > end_s:
                self.time_s = end_s
                break
            self.time_s, copy.due_s = copy.due_s, float("inf")
            self._step(copy, TimerFired())
        outputs, self._outputs = self._outputs, []
        return outputs

    def pause(self, seconds):
        """Let time pass in which no server runs."""
        self.time_s += seconds
        for copy in self._copies.values():
            copy.due_s += seconds

    def last_lines(self):
        return []

    def close(self):
        pass

    def _step(self, copy, happened, request_id=None):
        before = copy.server
        try:
            transition = self._program.step(self._cluster, before, happened)
        except (ValueError, IndexError) as error:
            raise ProgramError(Trouble.CRASH, "The program crashed.", [repr(error)]) from error
        after = copy.server = transition.server
        self._set_timer(copy, transition.timer)
        for receiver, message in transition.messages:
            self._output(after.id, receiver, message, request_id)
        if Ability.APPLY in self._program.abilities:
            for entry in after.log.slice(before.last_applied + 1, after.last_applied):
                if _is_write(entry.command):
                    self._outputs.append(CommandApplied(after.id, entry.command))
        if transition.persist is not None:
            copy.disk = transition.persist
            self._step(copy, Persisted(after.current_term, after.log.last_index))
        if transition.batch:
            self._step(copy, BatchDue())

    def _set_timer(self, copy, timer):
        if timer in (Timer.ELECTION, Timer.FOLLOW):
            copy.timeout_s = self._random.uniform(*self._program.timeouts_s)
        if timer in (Timer.HEARTBEAT, Timer.FOLLOW):
            copy.heard_s = self.time_s
        if timer is not Timer.KEEP:
            leads = timer is Timer.HEARTBEAT and isinstance(copy.server.role, Leader | Candidate)
            copy.due_s = self.time_s + (self._program.heartbeat_s if leads else copy.timeout_s)

    def _output(self, sender, receiver, message, request_id):
        if isinstance(message, ClientResponse) and message.serial in self._writes:
            self._outputs.append(CommandApplied(sender, self._writes[message.serial]))
        elif isinstance(message, ClientResponse):
            command = Command(f"x={message.result}") if message.result.isdigit() else None
            self._outputs.append(ValueRead(sender, command))
        elif receiver > 0:
            name = message_name(message)
            body = {
                field.name: getattr(message, field.name)
                for field in attrs.fields(type(message))
                if field.name not in _OMITTED
            }
            if "entries" in body:
                body["entries"] = [*map(_entry_json, body["entries"])]
            ids = (None, request_id) if name.endswith("Response") else (next(self._ids), None)
            self._outputs.append(Envelope(sender, receiver, name, body, *ids))


def _is_write(command):
    return command is not None and command.text.startswith("x=")


def _entry_json(entry):
    command = value_of(entry.command) if _is_write(entry.command) else None
    return {"index": entry.index, "term": entry.term, "command": command}


def _message_of(envelope):
    body = dict(envelope.body)
    if "entries" in body:
        body["entries"] = tuple(
            Entry(entry["index"], entry["term"], command_of(entry["command"]))
            for entry in body["entries"]
        )
    return MESSAGE_TYPES[envelope.type](**body)

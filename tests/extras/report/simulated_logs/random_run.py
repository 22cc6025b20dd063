"""Simulate a cluster with random faults, and collect its logs and the truth."""

import heapq
import itertools
import math
import random

from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.clients import Request
from raftviz.core.sim.actions.cluster import ChangeMembers, TransferLeadership
from raftviz.core.sim.actions.disks import Wipe
from raftviz.core.sim.actions.network import Heal, Partition, SetLoss
from raftviz.core.sim.actions.servers import Crash, Pause, Restart, Resume
from raftviz.core.sim.actions.settings import SetDisk
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.host import CRASHED, PAUSED, Host
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from raftviz.raft.extensions.reasons import LOSE_QUORUM
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.raft.server import Leader, Persistent
from tests.extras.report.simulated_logs.cluster_view import SECOND, ClusterView, random_identities
from tests.extras.report.simulated_logs.etcd_log import EtcdLog
from tests.extras.report.simulated_logs.hashicorp_log import HashicorpLog
from tests.extras.report.simulated_logs.program_log import Step
from tests.extras.report.simulated_logs.truth import Truth

_POLL_US = ms(330)
_DISK_US = (ms(1), ms(4))

_AFTERMATH_US = 2 * SECOND
"""The run continues for this time after the end of the logs, so that a running election has its result."""


def _position(server):
    return server.current_term, server.voted_for, type(server.role), server.leader_id


class RandomRun:
    """A finished run. ``log`` contains the lines until ``end_us``, and ``truth`` says what happened."""

    def __init__(self, seed):
        self._chance = chance = random.Random(seed)
        self._is_etcd = seed % 2 == 0
        size = chance.choice((3, 3, 5))
        options = Options(
            pre_vote=chance.random() < 0.65,
            check_quorum=not self._is_etcd or chance.random() < 0.85,
        )
        settings = Settings(
            servers=size + 1,
            members=size,
            seed=seed,
            latency_us=chance.choice(((300, ms(2)), (ms(5), ms(40)), (ms(40), ms(120)))),
            election_timeout_us=(SECOND, chance.choice((ms(1_300), ms(2_000)))),
            heartbeat_us=ms(200),
            disk_us=_DISK_US,
            client_timeout_us=3 * SECOND,
            options=options,
            start={server: Persistent(current_term=1) for server in range(1, size + 1)},
        )
        self._world = World.at(new_history(settings))
        self._view = ClusterView(self._world, random_identities(chance, size + 1))
        self.truth = Truth(self._view)
        self.log = (EtcdLog if self._is_etcd else HashicorpLog)(self._view, self.truth, chance)
        self._spare = size + 1
        self._plan, self._order = [], itertools.count()
        self._started, self._crashes, self._writing_since = {}, {}, {}
        self._wiped, self._leaving = set(), set()
        perform(self._world, Crash(self._spare))
        for server in range(1, size + 1):
            self._note_start(server)
        self._later(ms(20), self._poll)
        time_us = chance.randint(2 * SECOND, 4 * SECOND)
        for _ in range(chance.randint(1, 5)):
            self._later(time_us, self._fault)
            time_us += chance.randint(ms(200), 5 * SECOND)
        self.end_us = time_us + chance.randint(0, 3 * SECOND)
        self._run(self.end_us + _AFTERMATH_US)

    def _later(self, delay_us, function, *arguments):
        heapq.heappush(
            self._plan, (self._world.time_us + delay_us, next(self._order), function, arguments)
        )

    def _run(self, until_us):
        world = self._world
        while world.time_us < until_us:
            if world.next_us() < self._plan[0][0]:
                self._note(world.step())
            else:
                world.time_us, _, function, arguments = heapq.heappop(self._plan)
                function(*arguments)

    def _act(self, action):
        self._note(perform(self._world, action))
        self.truth.note_state()

    def _note(self, record):
        before, after = record.before, record.after
        if not isinstance(after, Host):
            return
        if _position(before.server) != _position(after.server):
            self.truth.note_change(record)
            self.truth.note_state()
        if before.is_up and after.is_up:
            step = Step.of(record)
            if not self._panics(step):
                self.log.step(step)
            if step.has(LOSE_QUORUM):
                self.truth.add_event("lost majority", step.me, record.time_us)
            self._note_disk(record)

    def _note_disk(self, record):
        server, now = record.part, record.time_us
        if isinstance(record.event, Wrote):
            took_us = now - self._writing_since.pop(server, now)
            if took_us > SECOND:  # also a pause during a write looks like this
                self.truth.add_event("slow_disk", server, now - took_us, now)
                self.log.slow_write(server, took_us)
        if record.after.disk.writes:
            self._writing_since.setdefault(server, now)

    def _panics(self, step):
        """End a wiped etcd server if its leader believes that it has entries. Return whether this happened."""
        message, me = step.message, step.me
        if me not in self._wiped or not isinstance(message, AppendEntriesRequest):
            return False
        self._wiped.remove(me)
        role = self._view.server(step.sender).role
        commit = (
            min(message.leader_commit, role.match_index.get(me, 0))
            if isinstance(role, Leader)
            else 0
        )
        if not commit or not self._is_etcd or message.term < step.term:
            return False
        self.log.panic(step, commit)
        self._end(me, "crashed")
        return True

    def _poll(self):
        self._look()
        self._later(_POLL_US, self._poll)

    def _look(self):
        view = self._view
        for server in view.running():
            self.log.poll(server)
            is_rejected = any(
                (other, server) in view.expelled and view.obstacle(server, other) == "removed"
                for other in view.running()
            )
            if is_rejected and server not in self._leaving:
                self._leaving.add(server)
                self._later(ms(100), self._leave, server)
        self.truth.note_state()

    # Processes

    def _note_start(self, server):
        now, lead_us = self._world.time_us, self._chance.randint(ms(20), ms(250))
        self.truth.add_event("started", server, now - lead_us, now)
        if not now:
            self.truth.add_event("added", server, 0)
        if server in self._crashes:
            self._crashes.pop(server).end = now
        self._started[server] = now - lead_us
        self.log.start(server, lead_us)

    def _end(self, server, kind):
        if self._world.hosts[server].status is CRASHED:
            return
        if (
            kind == "crashed"
        ):  # a kill leaves no line, so a report can only name a time before the next start
            self._crashes[server] = self.truth.add_event(
                kind, server, self._started[server], math.inf
            )
        self._writing_since.pop(server, None)
        self._act(Crash(server))
        self._later(ms(1), self._look)

    def _restart(self, server, *, wipes=False):
        if self._world.hosts[server].status is not CRASHED:
            return
        self._view.powerless.discard(server)
        if wipes:
            self._act(Wipe(server))
            self._wiped.add(server)
            self.log.wipe(server)
            self.truth.add_event("lost_data", server, self._world.time_us - SECOND, math.inf)
        self._leaving.discard(server)
        self._act(Restart(server))
        self._note_start(server)

    def _leave(self, server):
        if server in self._view.running():
            self.log.leave(server)
            for kind in ("stopped", "removed"):
                self.truth.add_event(kind, server, self._world.time_us)
            self._end(server, "stopped")

    # Faults

    def _fault(self):
        chance, running = (
            self._chance,
            [server for server in self._view.running() if server not in self._leaving],
        )
        if not running:
            return
        leaders = [
            server for server in running if isinstance(self._view.server(server).role, Leader)
        ]
        leader = max(leaders, key=lambda server: self._view.server(server).current_term, default=0)
        victim = leader if leader and chance.random() < 0.6 else chance.choice(running)
        faults = [
            self._kill,
            self._kill,
            self._kill_several,
            self._stop,
            self._pause,
            self._partition,
        ]
        faults += [self._partition, self._lose_messages, self._slow_down, self._wipe]
        if leader:
            faults += [self._transfer, self._add, self._remove]
        chance.choice(faults)(victim, leader, chance.randint(ms(400), 7 * SECOND))

    def _kill(self, victim, leader, duration_us):
        if self._chance.random() < 0.25:
            self._view.powerless.add(victim)
        self._end(victim, "crashed")
        if self._chance.random() < 0.8:
            self._later(duration_us, self._restart, victim)

    def _kill_several(self, victim, leader, duration_us):
        running = self._view.running()
        for server in self._chance.sample(
            running, self._chance.randint(len(running) // 2 + 1, len(running))
        ):
            self._kill(server, leader, duration_us + self._chance.randint(0, SECOND))

    def _wipe(self, victim, leader, duration_us):
        self._end(victim, "crashed")
        self._later(duration_us, lambda: self._restart(victim, wipes=True))

    def _stop(self, victim, leader, duration_us):
        hands_over = self._is_etcd and victim == leader
        takes_us, now = ms(400) if hands_over else ms(15), self._world.time_us
        self._leaving.add(victim)
        self.truth.add_event("stopped", victim, now, now + takes_us)
        self.log.begin_stop(victim, hands_over)
        if hands_over:
            self._transfer(victim, leader, 0)
        self._later(takes_us, self._finish_stop, victim)
        self._later(takes_us + duration_us, self._restart, victim)

    def _finish_stop(self, server):
        if server in self._view.running():
            self.log.end_stop(server)
        self._end(server, "stopped")

    def _pause(self, victim, leader, duration_us):
        self._act(Pause(victim))
        self._later(duration_us, self._resume, victim, duration_us)

    def _resume(self, server, paused_us):
        if self._world.hosts[server].status is PAUSED:
            self._act(Resume(server))
            self.log.resume(server, paused_us)
            self.log.poll(server)

    def _partition(self, victim, leader, duration_us):
        servers = list(self._view.identities)
        side = {victim, *self._chance.sample(servers, self._chance.randint(0, 1))}
        self._view.sides = {server: server in side for server in servers}
        self._view.resets = self._chance.random() < 0.3
        self._act(
            Partition(
                (tuple(sorted(side)), tuple(server for server in servers if server not in side))
            )
        )
        self._later(duration_us, self._heal)

    def _heal(self):
        self._view.sides = {}
        self._act(Heal())

    def _lose_messages(self, victim, leader, duration_us):
        self._act(SetLoss(self._chance.choice((0.3, 0.6, 0.8))))
        self._later(duration_us, self._act, SetLoss(0.0))

    def _slow_down(self, victim, leader, duration_us):
        self.truth.slow_disks.add(victim)
        self.truth.add_event(
            "slow_disk", victim, self._world.time_us, self._world.time_us + duration_us
        )
        self._act(SetDisk((ms(1_100), ms(2_500)), victim))
        self._act(Request("set x 1", leader or victim))
        self._later(duration_us, self._act, SetDisk(_DISK_US, victim))
        self._later(duration_us + ms(2_500), self.truth.slow_disks.discard, victim)

    def _transfer(self, victim, leader, duration_us):
        others = [voter for voter in self._view.configuration(leader).voters if voter != leader]
        self._act(TransferLeadership(self._chance.choice(others)))

    def _add(self, victim, leader, duration_us):
        if self._spare not in self._started:
            self._act(ChangeMembers((*self._view.configuration(leader).voters, self._spare)))
            if self._spare in self._view.configuration(leader).members:
                self._started[self._spare] = self._world.time_us
                self._later(ms(600), self._restart, self._spare)

    def _remove(self, victim, leader, duration_us):
        voters = tuple(
            voter for voter in self._view.configuration(leader).voters if voter != victim
        )
        if len(voters) >= 2:
            self._act(ChangeMembers(voters))

"""Programs that follow the paper in different ways. No situation may accuse them."""

from itertools import cycle, product
from random import Random

import attrs

from raftviz.extras.check.transcript import RaftRequest, RaftResponse
from raftviz.raft.cluster import Options
from raftviz.raft.leader import send_heartbeats
from raftviz.raft.messages import AppendEntriesRequest, AppendEntriesResponse
from raftviz.raft.replication_requests import append_entries_request
from raftviz.raft.rules import RULES
from raftviz.raft.transition import ELECTION, FOLLOW, KEEP
from tests.extras.check.behaviors import GO_LAB, MAELSTROM, Turn, program_with
from tests.extras.check.simulated_program import SimulatedGroup, SimulatedProgram


def ignores_stale_requests(turn):
    return turn.gets_stale(RaftRequest) and turn.ignored()


def responds_with_previous_term(turn):
    """This is correct beside candidates that look only for higher terms, unlike its own copies."""
    if not turn.gets_higher(RaftRequest):
        return None
    return turn.sending(lambda _, response: attrs.evolve(response, term=turn.server.current_term))


def rejects_first_request_of_term(turn):
    if not turn.gets_higher(AppendEntriesRequest):
        return None
    rejection = AppendEntriesResponse(turn.message.term, success=False, conflict_index=1)
    as_response = attrs.evolve(turn.happened, message=rejection)
    stepped_down = Turn(turn.cluster, turn.server, as_response)
    return stepped_down.usual(messages=((turn.happened.sender, rejection),), timer=FOLLOW)


def votes_for_leader(turn):
    if not turn.gets(AppendEntriesRequest) or turn.gets_stale(AppendEntriesRequest):
        return None
    return turn.ending_with(voted_for=turn.message.leader_id)


def resets_timer_when_stepping_down(turn):
    steps_down = turn.campaigns and turn.gets_higher(RaftRequest | RaftResponse)
    return steps_down and turn.usual().timer is KEEP and turn.usual(timer=ELECTION)


def truncates_at_mismatch(turn):
    if not turn.gets(AppendEntriesRequest) or turn.gets_stale(AppendEntriesRequest):
        return None
    log, index = turn.server.log, turn.message.prev_log_index
    if log.term_at(index) in (None, turn.message.prev_log_term):
        return None
    return turn.ending_with(log=log.truncate_from(index))


def _with_requests(turn, change):
    """``change`` takes the leader after the turn, a follower, and the request to this follower."""
    leader = turn.usual().server
    return turn.sending(
        lambda to, message: (
            change(leader, to, message) if isinstance(message, AppendEntriesRequest) else message
        )
    )


def sends_cautious_heartbeats(turn):
    """Each heartbeat has no entries, and begins and commits at what the follower has confirmed."""
    if not (turn.leads and turn.times_out):
        return None
    usual, log = turn.usual(), turn.server.log
    heartbeats = []
    for to in turn.cluster.others(turn.server):
        match = turn.server.role.match_index[to]
        request = append_entries_request(turn.cluster, turn.server, turn.server.role, match + 1, 0)
        commit = min(request.leader_commit, match, log.last_index)
        heartbeats.append((to, attrs.evolve(request, leader_commit=commit)))
    others = (pair for pair in usual.messages if getattr(pair[1], "entries", True))
    return attrs.evolve(usual, messages=(*heartbeats, *others))


def sends_whole_log(turn):
    return _with_requests(
        turn,
        lambda leader, _, request: attrs.evolve(
            request, prev_log_index=0, prev_log_term=0, entries=tuple(leader.log)
        ),
    )


def repeats_requests_after_stepping_down(turn):
    if not (turn.leads and turn.gets_higher(RaftRequest | RaftResponse)):
        return None
    old = send_heartbeats(turn.cluster, turn.server).messages
    return turn.usual(messages=(*turn.usual().messages, *old))


def sends_one_request_at_a_time(turn):
    return _with_requests(
        turn,
        lambda leader, to, request: (
            request if request.entries or not leader.role.flow[to].in_flight else None
        ),
    )


def commits_what_all_store(turn):
    if not (turn.leads and turn.gets(AppendEntriesResponse)):
        return None
    role = turn.usual().server.role
    on_all = min(getattr(role, "match_index", {0: 0}).values())
    return turn.with_rules(
        leader_commit_index=lambda *values: max(on_all, RULES.leader_commit_index(*values))
    ).usual()


BEHAVIORS = (
    ignores_stale_requests,
    responds_with_previous_term,
    rejects_first_request_of_term,
    votes_for_leader,
    resets_timer_when_stepping_down,
    truncates_at_mismatch,
    sends_cautious_heartbeats,
    sends_whole_log,
    repeats_requests_after_stepping_down,
    sends_one_request_at_a_time,
    commits_what_all_store,
)


@attrs.frozen
class BusyProgram:
    """A program on a busy computer. Times are fractions of the shortest election timeout.

    Each output is late by ``delay``. With the probability ``stalls``, the program or raftviz stops for up
    to three timeouts. The timer of a stopped program fires before it handles the waiting messages.
    """

    program: SimulatedProgram
    delay: float = 0.0
    stalls: float = 0.0
    random: Random = attrs.field(factory=lambda: Random(1), eq=False)

    def __getattr__(self, name):
        return getattr(self.program, name)

    def open(self, size):
        return _BusyGroup(self, size)


class _BusyGroup(SimulatedGroup):
    def __init__(self, busy, size):
        super().__init__(attrs.evolve(busy.program, seed=busy.random.random()), size)
        self._busy, self._late, self._unit_s = busy, [], busy.timeouts_s[0]
        self._inbox, self._stopped_until_s = [], 0.0

    def _stall_s(self):
        random = self._busy.random
        return random.uniform(0, 3 * self._unit_s) if random.random() < self._busy.stalls else 0

    def _run(self, seconds):
        """Run the program until its next outputs, which become visible later."""
        end_s = self.time_s + seconds
        if self.time_s < self._stopped_until_s:
            self.time_s = min(end_s, self._stopped_until_s)
            if self.time_s < self._stopped_until_s:
                return
            for copy in self._copies.values():
                copy.due_s = max(copy.due_s, self.time_s)
            end_s = self.time_s
        outputs = super().wait(end_s - self.time_s)
        while self._inbox:
            super().send(self._inbox.pop(0))
        due_s = self.time_s + self._busy.delay * self._unit_s
        self._late += [(due_s, output) for output in outputs]

    def send(self, envelope):
        end_s = self.time_s + self._stall_s()
        while self.time_s < end_s - 1e-9:
            self._run(end_s - self.time_s)
        self._stopped_until_s = max(self._stopped_until_s, self.time_s + self._stall_s())
        if self.time_s >= self._stopped_until_s:
            return super().send(envelope)
        self._inbox.append(attrs.evolve(envelope, id=envelope.id or next(self._ids)))
        return self._inbox[-1].id

    def wait(self, seconds):
        end_s = self.time_s + seconds
        while True:
            next_s = min(end_s, self._late[0][0]) if self._late else end_s
            self._run(max(0, next_s - self.time_s))
            ready = [output for due_s, output in self._late if due_s <= self.time_s + 1e-9]
            if ready or self.time_s >= end_s - 1e-9:
                del self._late[: len(ready)]
                return ready


PLAIN = program_with()
REAL_TIME = attrs.evolve(PLAIN, abilities=MAELSTROM, timeouts_s=(2.0, 4.0), heartbeat_s=1.0)

_SETTINGS = (
    {"abilities": GO_LAB, "timeouts_s": (0.3, 0.6), "heartbeat_s": 0.1},
    {"abilities": MAELSTROM, "timeouts_s": (2.0, 4.0), "heartbeat_s": 1.0},
    {"timeouts_s": (0.2, 0.8), "heartbeat_s": 0.15},
)

_BATCHES = {"single": {"max_entries": 1}, "all": {}, "pipeline": {"pipeline": 4, "batch": 2}}


def _programs():
    for no_op, skip_terms, batches in product((False, True), (False, True), _BATCHES):
        options = Options(no_op=no_op, skip_terms=skip_terms, **_BATCHES[batches])
        yield f"{no_op=}, {skip_terms=}, {batches=}", SimulatedProgram(options)
    yield "CheckQuorum", SimulatedProgram(Options(check_quorum=True))
    yield "PreVote", SimulatedProgram(Options(pre_vote=True, check_quorum=True))
    yield "leases", SimulatedProgram(Options(reads="lease"))
    yield "campaigns at its start", attrs.evolve(PLAIN, campaigns_at_start=True)
    for behavior in BEHAVIORS:
        yield behavior.__name__, program_with(behavior)


def correct_programs(shift=0):
    """Return the programs by their names. With another ``shift``, each has other abilities and timeouts."""
    settings = cycle(_SETTINGS[shift % 3 :] + _SETTINGS[: shift % 3])
    programs = {
        name: attrs.evolve(program, seed=100 * shift + seed, **next(settings))
        for seed, (name, program) in enumerate(_programs())
    }
    return programs | {
        "slow": BusyProgram(REAL_TIME, delay=0.4, random=Random(shift)),
        "stalling": BusyProgram(REAL_TIME, delay=0.01, stalls=0.03, random=Random(shift)),
    }

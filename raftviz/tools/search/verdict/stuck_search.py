"""Search for a short history after which a healthy cluster with changed rules is stuck.

In a healthy cluster, a majority of the servers runs, and all messages between them arrive. The cluster is stuck
if the servers take turns on the board until their states repeat, and no booking is confirmed. The simulator then
starts the clock, because a move on the whiteboard drops some requests that a healthy network would deliver.
"""

from collections.abc import Generator, Iterator, Sequence
from math import inf

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.raft.quorum import majority
from raftviz.tools.search.verdict.board import Board, BoardPosition
from raftviz.tools.search.verdict.exploration import (
    BoardPath,
    Exploration,
    Moves,
    SearchLimits,
    SearchPass,
    booking_at,
    limits_of,
)
from raftviz.tools.search.verdict.story import ToldStory, stuck_story
from raftviz.tools.search.verdict.trial_run import TrialRun

PASSES = (
    SearchPass(3, terms=2, bookings=2, faults=0, steps=20_000),
    *(SearchPass(servers, terms=1, bookings=1, faults=0, steps=5_000) for servers in (4, 5, 6)),
    SearchPass(3, terms=1, bookings=0, faults=3, steps=5_000),
    SearchPass(3, terms=2, bookings=3, faults=0, steps=40_000),
    SearchPass(3, terms=3, bookings=2, faults=0, steps=50_000),
    SearchPass(1, terms=1, bookings=1, faults=0, steps=1_000),
)
"""The passes of a search, in their order. The pass with faults finds split votes."""

_MOST_REPETITIONS = 4
"""If the states of the servers still change after this number of rounds or heartbeats, they are not stuck."""

_EVENTS_OF_STORY = 200
"""About this number of events is simulated before it is clear that a cluster makes progress."""


def find_stuck(
    changes: Sequence[str], servers: int | None = None
) -> Generator[None, None, ToldStory | SearchLimits]:
    """Return the story after which a new cluster with these changes is stuck, or the limits of the search.

    Unless a server stops with an error, the moves end with the turns in which the running servers fail.
    """
    positions = 0
    passes = [*dict.fromkeys(attrs.evolve(it, servers=servers or it.servers) for it in PASSES)]
    for limits in passes:
        start = TrialRun.of_new_cluster(changes, limits.servers)
        board = Board(start.world, ())
        for paths in Exploration(board, limits).paths():
            positions += len(paths)
            for path in paths:
                for moves in _suspicions(board, path):
                    if told := stuck_story(changes, start.after(moves).script):
                        return told
                    board.count_events(_EVENTS_OF_STORY)
                    yield
                yield
            yield
    return limits_of(passes, positions)


def suspicions_from(start: TrialRun) -> Iterator[Moves]:
    """Yield sequences of moves that may leave a run stuck, first without new client requests."""
    if start.fits_board:
        healthy = start.repaired()
        board = Board(healthy.world, ())
        for moves in _suspicions(board, BoardPath((), board.start), most_crashes=1):
            yield healthy.after(move for move in moves if not isinstance(move, acts.Request)).moves
            yield healthy.after(moves).moves


def _suspicions(board: Board, path: BoardPath, most_crashes: float = inf) -> Iterator[Moves]:
    """Yield the ways to be stuck after a path: with all servers, and then with the smallest majorities."""
    if path.position is None:
        yield path.moves
    elif not path.position.held:
        servers = range(1, len(path.position.states) + 1)
        spare = int(min(most_crashes, len(servers) - majority(len(servers))))
        minorities = (tuple(servers[at : at + spare]) for at in range(len(servers) - spare, -1, -1))
        for crashed in dict.fromkeys(((), *minorities)):
            cluster = _HealthyCluster(
                board, path.position, [s for s in servers if s not in crashed]
            )
            if cluster.is_stuck():
                yield *path.moves, *map(acts.Crash, crashed), *cluster.first_round


class _HealthyCluster:
    """The ``running`` servers of a position, which take turns to lead and to commit a booking."""

    def __init__(self, board: Board, start: BoardPosition, running: list[int]) -> None:
        self._board, self._start, self._position = board, start, start
        rows = board.rows(start)
        self._running = sorted(running, key=lambda server: not rows[server - 1].leads)
        self._round = 0
        self._has_panicked = False
        self.first_round: Moves = ()

    def is_stuck(self) -> bool:
        """Play rounds until a commit, or until the states repeat apart from terms and bookings."""
        before: object = None
        while self._round < _MOST_REPETITIONS:
            for server in self._running:
                keeps_leading = self._take_turn(server)
                if not self._has_panicked and self._position.confirmed != self._start.confirmed:
                    return False
                if self._has_panicked or keeps_leading:
                    return True
            servers = [self._board.server(self._position, server) for server in self._running]
            after = [(type(s.role), s.voted_for, s.commit_index) for s in servers]
            if after == before:
                return True
            before, self._round = after, self._round + 1
        return False

    def _take_turn(self, server: int) -> bool:
        """Let a server try to lead and to commit. Return whether it ends as a leader with which nothing changes."""
        others = tuple(sorted(other for other in self._running if other != server))
        if not self._follows(server, server):
            self._play(acts.Elect(server, others or None))
        if not self._follows(server, server):
            return False
        self._play(booking_at(server))
        for repetition in range(_MOST_REPETITIONS):
            before = self._position
            if others and self._follows(server, server):
                self._play(acts.Copy(server, others), is_told=not repetition)
            if self._position == before or self._position.confirmed != self._start.confirmed:
                # A server that follows a leader never times out, so no other server gets a turn.
                return all(self._follows(other, server) for other in self._running)
        return False

    def _follows(self, server: int, leader: int) -> bool:
        return self._board.server(self._position, server).leader_id == leader

    def _play(self, move: acts.Action, *, is_told: bool = True) -> None:
        if is_told and not self._round and not self._has_panicked:
            self.first_round += (move,)
        after = self._board.after(self._position, (move,))
        self._position = after or self._position
        self._has_panicked |= after is None

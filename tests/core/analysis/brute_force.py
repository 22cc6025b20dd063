"""Compares the solver with real moves: python -m tests.core.analysis.brute_force [SEEDS].

The answers about given logs, such as who can win, must agree with all moves up to a depth.
"""

import random
import statistics
import sys
import time
from itertools import combinations, combinations_with_replacement

from raftviz.core.analysis import demonstration
from raftviz.core.analysis.answers import answers_about, answers_at
from raftviz.core.analysis.origin import can_occur
from raftviz.core.analysis.position import Position, entries_in
from raftviz.core.session.positions import origin_session, play_moves
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.actions.possible_moves import missing_indexes
from raftviz.core.sim.history import State
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World
from raftviz.system.generators import result_of
from tests.core.sim.move_campaign import random_session

# ruff: noqa: T201


def logs_of(scene):
    return tuple(tuple(entry.term for entry in host.server.log) for host in scene.hosts.values())


def leads(world, server):
    return world.hosts[server].server.leader_id == server


def after(world, moves):
    state = State(world.time_us, world.hosts, world.clients, world.network, world.flights)
    other = World.aside(world.moment, state)
    for move in moves:
        play_move(other, move)
    return other


def choices(world, last_term, longest):
    """Yield each write, each copy, and each election in a new term with a bare majority."""
    hosts = world.hosts
    term = max(host.server.current_term for host in hosts.values())
    for server, host in hosts.items():
        others = [other for other in hosts if other != server]
        if leads(world, server):
            if host.server.log.last_index < longest:
                yield [acts.Request("x=1", server)]
            for other in others:
                for index in missing_indexes(world, server, other):
                    yield [acts.Copy(server, (other,), index)]
        if term < last_term:
            before = [acts.Crash(server), acts.Restart(server)] * leads(world, server)
            before += [acts.Elect(server)] * (term - host.server.current_term)
            for voters in combinations(others, len(hosts) // 2):
                yield [*before, acts.Elect(server, voters)]


def reachable_worlds(world, last_term, longest):
    """Yield a cluster for each position that moves can reach within two limits, in any order of the servers."""
    waiting, seen = [world], set()
    for found in waiting:
        yield found
        for moves in choices(found, last_term, longest):
            other = after(found, moves)
            roles = [
                (host.server.current_term, leads(other, host.id)) for host in other.hosts.values()
            ]
            if (key := tuple(sorted(zip(roles, logs_of(other), strict=True)))) not in seen:
                seen.add(key)
                waiting.append(other)


def wrong_origins(servers, last_term, longest):
    """Return the sets of short logs about whose occurrence the solver and real moves disagree."""
    empty = World.at(Session.of_whiteboard(Settings(servers)).history)
    reached = {
        tuple(sorted(logs_of(world))) for world in reachable_worlds(empty, last_term, longest)
    }
    terms = range(1, last_term + 1)
    logs = sorted(
        log for size in range(longest + 1) for log in combinations_with_replacement(terms, size)
    )
    return [
        given
        for given in combinations_with_replacement(logs, servers)
        if result_of(can_occur(Position(dict(enumerate(given, 1))), last_term)).is_possible
        != (given in reached)
    ]


def wandered(seed, servers, steps):
    """Return a whiteboard after random moves, many of which leave conflicts and stale leaders."""
    rng, session = random.Random(seed), Session.of_whiteboard(Settings(servers))
    for _ in range(steps):
        offered = [*choices(session.moment.state, 99, 2 if servers == 3 else 4)]
        kind = rng.choice([*dict.fromkeys(type(moves[-1]) for moves in offered)])
        play_moves(session, rng.choice([moves for moves in offered if type(moves[-1]) is kind]))
    return session


def refuted_answers(session, more_terms):
    """Return the entries that real moves lose or commit, although the solver says that they cannot."""
    answers, world = result_of(answers_at(session.moment)), World.at(session.history)
    entries, lost, committed = {*entries_in(logs_of(world))}, set(), set()
    limits = max(answers.position.terms.values()) + more_terms, max(map(len, logs_of(world))) + 1
    for found in reachable_worlds(world, *limits):
        lost |= entries - {*entries_in(logs_of(found))}
        known = (host.server.commit_index for host in found.hosts.values())
        committed |= {
            *entries_in(log[:index] for log, index in zip(logs_of(found), known, strict=True))
        }
    return [
        fate.entry
        for fate in answers.fates
        if (fate.entry in lost and not fate.lost.is_possible)
        or (fate.entry in committed and not fate.committed.is_possible)
    ]


def replay_examples(session, answers):
    """Play each *Show me* on a branch of its own, and check that it shows what it claims."""
    start, moment = session.cursor, session.moment

    def played(moves):
        session.restore_cursor(start)
        session.open_branch()
        play_moves(session, moves)
        return session.moment

    if answers.origin.reigns:
        origin = origin_session(answers)
        assert logs_of(origin.moment.state) == tuple(answers.position.logs.values())
        assert not origin.violations
    for server in (candidacy.server for candidacy in answers.candidacies if candidacy.can_win):
        assert leads(played(demonstration.moves_to_elect(moment, answers, server)).state, server)
    for fate in answers.fates:
        index, term = fate.index, fate.entry[-1]
        if fate.lost.is_possible:
            hosts = played(demonstration.moves_to_lose(moment, answers, fate)).state.hosts.values()
            assert term not in [host.server.log.term_at(index) for host in hosts]
        if fate.committed.is_possible:
            end = played(demonstration.moves_to_commit(moment, answers, fate))
            assert end.committed.event_of(index, term) is not None
    assert not (answers.origin.is_possible and session.checker.violations)


def random_position(seed, servers, longest):
    """Return logs that obey Log Matching. Some of them cannot occur."""
    rng, logs, term = random.Random(seed), [()], 0
    for _ in range(rng.randint(1, 7)):
        term, log = term + rng.choice((1, 1, 1, 2)), rng.choice(logs[rng.choice((0, -6)) :])
        logs += [
            log + (term,) * count
            for count in range(1, rng.randint(2, 5))
            if len(log) + count <= longest
        ]
    return Position({server: rng.choice(logs) for server in range(1, servers + 1)})


def main(seeds=200):
    durations = []
    for seed in range(1000, 2000):
        began = time.process_time()
        result_of(answers_about(random_position(seed, 7, 12)))
        durations.append(time.process_time() - began)
    quick = sum(seconds <= 0.1 for seconds in durations)
    print(
        f"{quick} of 1000 positions took at most 0.1 s; median {statistics.median(durations):.4f} s, longest {max(durations):.1f} s."
    )
    for seed in range(seeds):
        assert not refuted_answers(wandered(seed, 3, 10), more_terms=2), seed
        for session in (wandered(seed, 5, 20), random_session(seed)):
            replay_examples(session, result_of(answers_at(session.moment)))
    assert not wrong_origins(3, last_term=4, longest=2)
    print("The solver agrees with real moves.")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))

"""Plays random moves, with switches in between: python -m tests.core.sim.move_campaign [SEQUENCES].

Each run must be safe, open again identically, and continue with a bare majority.
"""

import random
import statistics
import sys
import time

import attrs

from raftviz.core.properties.liveness import check_liveness, heal_faults
from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.possible_moves import possible_moves, reachable, whole_copy
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.keyed_random import KeyedRandom
from raftviz.core.sim.links.reach import OF_RESULT, Mishap
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.world import World
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.cluster import Options
from raftviz.tools.search.random.bare_majority import keep_bare_majority
from raftviz.tools.search.random.random_user import RandomSource

# ruff: noqa: T201

WEIGHTS = {acts.Copy: 8, acts.Request: 5, acts.ReachVoters: 3, acts.Elect: 2, acts.Restart: 2}


def random_move(rng, state):
    moves = [*possible_moves(state, "map")]
    kinds = [*dict.fromkeys(map(type, moves))]
    (kind,) = rng.choices(kinds, [WEIGHTS.get(kind, 1) for kind in kinds])
    move = rng.choice([move for move in moves if type(move) is kind])
    if kind is acts.Request and rng.random() < 0.2:
        return attrs.evolve(move, command="get x")
    if not isinstance(move, acts.ExchangeMove):
        return move
    if kind is acts.Elect:
        others = [host.id for host in state.hosts.values() if host.is_up and host.id != move.sender]
    else:
        others = reachable(state, kind, move.sender)
    share = rng.choice((0.3, 0.7, 1))
    receivers = tuple(server for server in others if rng.random() < share) or move.receivers
    mishap = rng.choice([*Mishap]) if rng.random() < 0.2 else None
    return attrs.evolve(move, receivers=receivers, mishap=mishap)


def further_moves(rng, state):
    """Yield a random move of each kind that concerns clients, reads, snapshots or members."""
    servers = [*state.hosts]
    yield acts.Request("get x", rng.choice(servers))
    yield acts.Compact(rng.choice(servers))
    if rng.random() < 0.3:
        yield acts.CreateServer()
    if waiting := [-address for address, client in state.clients.items() if client.operation]:
        yield acts.Wake(rng.choice(waiting), rng.choice(servers))
    for leader in servers:
        if followers := reachable(state, acts.Copy, leader):
            changed = rng.sample(servers, rng.randint(1, 3))
            voters = {leader, *followers} ^ {*changed} or {leader}
            yield acts.ChangeMembers(tuple(sorted(voters)), leader)
            # Changes and results need commits, which copies to random servers rarely achieve.
            yield (copy := whole_copy(state, leader, followers))
            yield attrs.evolve(copy, mishap=rng.choice(OF_RESULT))


def any_move(rng, state):
    further = [move for move in further_moves(rng, state) if not move.why_not(state)]
    share = 0.6 if leader_of(state.hosts) else 0.1
    return rng.choice(further) if further and rng.random() < share else random_move(rng, state)


def random_session(seed, moves=40, durations=None, variants=(), choose=random_move):
    """Return a session after random moves. In every second one, the cluster has unusual options."""
    rng = random.Random(seed)
    options = Options(no_op=False)
    if seed % 2:
        options = Options(
            no_op=rng.random() < 0.5,
            skip_terms=rng.random() < 0.5,
            batch=rng.choice((1, 3)),
            pipeline=rng.choice((1, 3)),
            max_entries=rng.choice((1, 512)),
            snapshot_every=rng.choice((0, 3)),
            reads=rng.choice(("log", "index")),
            parallel_write=rng.random() < 0.3,
        )
    session = Session.of_settings(
        Settings(
            3 + seed % 7,
            seed=seed,
            options=options,
            variants=variants,
            answers_only_asked=choose is any_move and seed % 3 > 0,
        )
    )
    session.dispatch(acts.Whiteboard(is_on=True))
    for _ in range(moves):
        if rng.random() < 0.06:
            session.dispatch(acts.Whiteboard(is_on=False))
            session.advance_to(session.time_us + rng.randrange(400_000))
            session.dispatch(acts.Whiteboard(is_on=True))
        move, began = choose(rng, session.moment.state), time.process_time()
        if isinstance(move, acts.ExchangeMove) and move.result_obstacle(session.moment):
            move = attrs.evolve(move, mishap=None)
        session.dispatch(move)
        if durations is not None:
            durations.append(time.process_time() - began)
    return session


def reopened(session):
    text = SessionWriter(session.history).write(outline_of(session))
    return Session.of_scenario(parse_scenario(text))


def faults_of(session):
    """Yield what is wrong with a session. Afterwards, its clock runs."""
    if trace_hash(reopened(session).history) != trace_hash(session.history):
        yield "it opens differently"
    bare = World.at(session.history, watcher=session.checker, new_branch="only a majority runs")
    heal_faults(bare)
    keep_bare_majority(RandomSource(KeyedRandom(len(bare.branch)), 0), bare)
    if stuck := check_liveness(bare):
        yield f"with a bare majority: {stuck.account}"
    world = World.at(session.history, watcher=session.checker)
    committed = session.moment.committed.last_index
    heal_faults(world)
    if stuck := check_liveness(world):
        yield str(stuck.account)
    elif world.branch.committed(len(world.branch)).last_index <= committed:
        yield "no write is committed"
    yield from (str(violation.account) for violation in session.checker.violations)


def main(sequences=2000):
    durations, failed = [], 0
    for seed in range(sequences):
        if faults := [*faults_of(random_session(seed, 60, durations, choose=any_move))]:
            failed += 1
            print(f"seed {seed}: {faults[0]}")
    ms = [1000 * part for part in statistics.quantiles(durations, n=100)]
    print(
        f"{failed} of {sequences} failed. A move takes {ms[49]:.2f} ms, and 99 of 100 at most {ms[98]:.2f} ms."
    )
    return failed


if __name__ == "__main__":
    sys.exit(bool(main(*map(int, sys.argv[1:]))))

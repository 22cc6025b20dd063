"""Functions that create simulated clusters, and control them with lines of the scenario language."""

from collections.abc import Callable, Iterator
from typing import Any

import attrs
from msgspec.structs import replace

from raftviz.core.scenario.action_grammar import act_from_text, act_to_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, History, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.core.sim.world import Watcher, World, new_history
from raftviz.raft.rules import RULES, Rules

HEAD = "raft 1\n"

SEPARATE_MAJORITIES = """\
cluster 5 members=3 seed=2
timeout S3
until leader == S3 and logs_agree and messages == 0
members S1 S2 S3 S4 S5
until S4.last_log_index == 2 and S5.last_log_index == 2
variant-on direct_switch
until S3.last_log_index == 3
partition S1 S2 | S3 S4 S5
timeout S1
until leader == S1 and S3.commit_index == 3
"""
"""A scenario in which S1 and S2 use three members, but S3, S4 and S5 use five."""


def a_world(
    servers: int = 5, *, rules: Rules = RULES, watcher: Watcher | None = None, **changes: Any
) -> World:
    """Return a new simulated cluster. ``changes`` are settings."""
    settings = Settings(servers=servers, **changes)
    cluster = attrs.evolve(settings.cluster, rules=rules)
    return World.at(new_history(settings), cluster=cluster, watcher=watcher)


def led_by(leader: int = 1, servers: int = 5, **changes: Any) -> World:
    """Return a simulated cluster in which all servers know the leader."""
    world = a_world(servers, **changes)
    do(world, f"timeout S{leader}")
    wait(world, f"leader == S{leader} and logs_agree and messages == 0")
    return world


def do(world: World, *lines: str) -> Record:
    """Perform actions at the current time. Return the record of the last action."""
    servers, sites = world.settings.servers, world.network.sites
    records = [perform(world, act_from_text(line, servers, sites=sites)) for line in lines]
    return records[-1]


def note_of(record: Record) -> str:
    """Return why an action had no effect, or an empty string if it had one."""
    assert isinstance(record.event, ActionPerformed)
    return record.event.note


def wait(world: World, condition: str, within_ms: float = 10_000) -> None:
    """Simulate until a condition is true. Fail if this takes longer than ``within_ms``."""
    wanted = parse_condition(condition, world.settings.servers)
    limit = world.time_us + ms(within_ms)
    while not wanted.holds(world):
        assert world.next_us() <= limit, f"still false: {condition}"
        world.step()


def run(world: World, milliseconds: float) -> None:
    """Simulate this number of milliseconds."""
    world.run_until(world.time_us + ms(milliseconds))


def flights(world: World, kind: type, source: int = 0, target: int = 0) -> list[Flight]:
    """Return the messages of one type that are in flight, oldest first."""
    return [
        flight
        for flight in sorted(world.flights.values(), key=lambda f: f.id)
        if isinstance(flight.message, kind)
        and source in (0, flight.source)
        and target in (0, flight.target)
    ]


def events_of_kind(branch: Branch, kind: type, first: int = 0) -> list[Record]:
    """Return the records of events of this type."""
    return [record for record in branch.records(first) if isinstance(record.event, kind)]


def sent_messages(branch: Branch, first: int = 0) -> Iterator[tuple[int, Record, Flight]]:
    """Yield each message with the number and the record of the event that sent it."""
    for number, record in enumerate(branch.records(first), first):
        for flight in record.flights:
            if flight.cause == number and flight.sent_us == record.time_us:
                yield number, record, flight


def terms(host: Host) -> list[int]:
    """Return the terms of all entries in the log."""
    return [entry.term for entry in host.server.log]


def commands(host: Host) -> list[str]:
    """Return the commands in the log. The command of a no-op entry is an empty string."""
    return [entry.command.text if entry.command else "" for entry in host.server.log]


def played(text: str, watcher: Callable[[ScenarioRunner], Watcher] | None = None) -> ScenarioRunner:
    """Play a scenario, which is given without its first line. Return its runner."""
    player = ScenarioRunner(parse_scenario(HEAD + text))
    if watcher is not None:
        player.watch(watcher(player))
    player.play()
    return player


def without_ids(flight: Flight) -> Flight:
    """Return a message without the numbers that can differ between branches."""
    return replace(flight, id=0, cause=0)


def replay_actions(branch: Branch, history: History) -> History:
    """Return a new history with the actions of ``branch``, parsed from their texts.

    The simulation creates all other events again.
    """
    world = World.at(new_history(history.settings))
    for number, record in enumerate(branch.records()):
        if number < len(world.branch):
            continue  # caused by the previous action
        if isinstance(record.event, ActionPerformed):
            world.run_until_before(record.time_us)
            assert len(world.branch) == number
            text = act_to_text(record.event.act)
            perform(world, act_from_text(text, history.settings.servers))
        else:
            world.step()
    return world.history

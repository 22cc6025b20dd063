"""Disturb each live slide of both classes, let Raft go on, and check the bar's last words with the clock.

The oracle uses only the simulator. It knows nothing of significance, of due moves or of looking ahead.

Wherever a slide pauses, the campaign crashes and isolates each server, and loses each message. Each what-if
must end, and running the clock must confirm its last sentence.
"""

# ruff: noqa: T201

import re
import sys
from collections import Counter

from raftviz.core.offers.side_moves import isolate
from raftviz.core.session import going_on
from raftviz.core.session.detour import LOGS_STAY, Detour, detour_from
from raftviz.core.session.ways_on import WITH_OPTION
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.actions.possible_moves import next_command
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.actions.types import Crash, Drop, Request, SetOption, Whiteboard
from raftviz.core.sim.recorded_position import why_not_continued
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.server_settings import settings_of
from raftviz.core.sim.world import World
from raftviz.raft.server import Leader
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.library.catalog import classes_folder
from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.what_if.sent_messages import losable_messages
from tests.teaching.slides.ready_classes import CLASSES

MOST_STEPS = 150
TIMEOUTS = 12
"""The oracle runs the clock for this number of the longest election timeouts."""

REPETITIONS = (
    going_on.ELECTIONS_REPEAT,
    going_on.ELECTIONS_IGNORED,
    going_on.REQUESTS_REPEAT,
    going_on.MESSAGES_REPEAT,
)


def contents(world):
    """Return what must stay the same if nothing more happens."""
    servers = (host.server for host in world.hosts.values())
    return [
        (server.current_term, server.log.last_index, server.log.last_term, server.commit_index)
        for server in servers
    ]


def successes(world):
    """Return what an election, a copy or a client's request changes if it succeeds."""
    servers = [host.server for host in world.hosts.values()]
    return (
        [(server.id, server.current_term) for server in servers if isinstance(server.role, Leader)],
        [(server.commit_index, {entry.text for entry in server.log}) for server in servers],
        [client.answered for client in world.clients.values()],
    )


def with_clock(moment, *actions):
    """Perform the actions, and yield the world after each election timeout."""
    world = World.aside(moment)
    if world.network.is_whiteboard:
        perform(world, Whiteboard(is_on=False))
    for action in actions:
        perform(world, action)
    settings = (settings_of(world.settings, world.network, server) for server in world.hosts)
    timeout_us = max(own.election_timeout_us[1] for own in settings)
    for _ in range(TIMEOUTS):
        world.run_until(world.time_us + timeout_us)
        yield world


def write_has_results(moment, leader, results):
    """Return whether a write does all that the words promise, and replaces entries on no other server."""
    state, name = moment.state, moment.naming.name
    command = next_command(state, moment.history.settings.options.machine)
    *_, world = with_clock(moment, Request(command, leader, waits=True))
    old, new = state.hosts[leader].server, world.hosts[leader].server
    rest, _, replaced = results.partition("replace ")
    applied, _, answered = rest.partition("answer ")
    lost = {
        name(at): {entry.index for entry in host.server.log if entry.index > old.commit_index}
        - {entry.index for entry in world.hosts[at].server.log if entry in [*host.server.log]}
        for at, host in state.hosts.items()
    }
    served = {name(at) for at, it in state.clients.items() if it.operation} - {
        name(at) for at, it in world.clients.items() if it.operation
    }
    losers = {*re.findall(r"S\d+", replaced)}
    return (
        all(old.commit_index < index <= new.last_applied for index in indexes_in(applied))
        and {*re.findall(r"[A-Z]\w+", answered)} == served
        and losers == {server for server, indexes in lost.items() if indexes}
        and all(indexes_in(replaced) <= lost[server] for server in losers)
    )


def indexes_in(words):
    return {*map(int, re.findall(r"\b\d+", words))}


def would_go_on(moment, sentence):
    """Return whether the cluster would go on as the sentence says, if it says so."""
    if promise := re.search(r"next write, S(\d+) would (.*)", sentence):
        return write_has_results(moment, int(promise[1]), promise[2])
    for option, words in WITH_OPTION.items():
        if words in sentence:
            changes = (SetOption(option, value=True, server=at) for at in moment.state.hosts)
            *_, world = with_clock(moment, *changes)
            before, after = (dict(successes(state)[0]) for state in (moment.state, world))
            return bool(after.keys() - before.keys())
    return True


def logs_of(state):
    return [
        (host.server.log.last_index, host.server.log.last_term) for host in state.hosts.values()
    ]


def refutation(moment, sentence):
    """Run the clock, and return the change that contradicts the sentence, or an empty text."""
    observe = successes if any(words in sentence for words in REPETITIONS) else contents
    if LOGS_STAY in sentence:
        observe = logs_of
    before = observe(moment.state)
    for world in with_clock(moment):
        if observe(world) != before:
            return f"“{sentence}”, but {before} becomes {observe(world)}"
    return "" if would_go_on(moment, sentence) else f"“{sentence}”, but it goes on differently"


def fault_of(detour):
    """Go on to the end, and return what is wrong there, or an empty text."""
    for _ in range(MOST_STEPS):
        before = detour.cursor
        detour.go_forward()
        if detour.cursor == before:
            sentence = detour.standstill
            return refutation(detour.moment, sentence) if sentence else "a step does nothing"
    return "going on does not end"


def live_stops(plan):
    """Yield the name of each position at which a slide stops, and a session that shows it."""
    slides = read_plan((classes_folder() / f"{plan}.plan.md").read_bytes()).slides
    for number, slide in enumerate(slides, 1):
        prepared = result_of(preparing(slide, classes_folder(), ()))
        if not (prepared and prepared.has_cluster):
            continue
        while prepared.find_more_stops():
            pass
        session = prepared.session
        for place, stop in enumerate(prepared.stops, 1):
            prepared.restore(stop)
            if not (session.is_recording and why_not_continued(session.moment)):
                yield f"{plan}, slide {number}, stop {place}", session


def what_ifs(plan):
    """Yield the name, the position, the secrecy and the action of each what-if."""
    lost = set()
    for name, session in live_stops(plan):
        now = Detour(session).moment if session.is_recording else session.moment
        for server, host in now.state.hosts.items():
            if host.is_up:
                yield f"{name}: crash S{server}", now, now.secrecy, Crash(server)
            if cut := isolate(now.state, server):
                yield f"{name}: isolate S{server}", now, now.secrecy, cut
        secrecy = Secrecy(details=now.secrecy.details | {"other_servers"})
        for sent in losable_messages(now, 0, now):
            if (key := (now.branch, sent.flight.id)) not in lost:
                lost.add(key)
                drop = Drop(selector_of(sent.flight))
                yield f"{name}: lose {sent.title}", sent.on_its_way(), secrecy, drop


def results(plan, stride=1):
    """Yield the name and the fault of one in ``stride`` what-ifs."""
    for number, (name, moment, secrecy, action) in enumerate(what_ifs(plan)):
        if number % stride == 0:
            detour = detour_from(moment, secrecy)
            detour.dispatch(action)
            yield name, fault_of(detour)


def main(stride=1):
    counts = Counter()
    for plan in CLASSES:
        for name, fault in results(plan, stride):
            counts[bool(fault)] += 1
            if fault:
                print(f"{name}: {fault}", flush=True)
    print(f"{counts[True]} of {counts.total()} what-ifs failed.")
    return counts[True]


if __name__ == "__main__":
    sys.exit(bool(main(*map(int, sys.argv[1:]))))

"""Runs for the tests of steps, and the steps that a user takes through them."""

from random import Random

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.core.sim.units import ms
from tests.core.sim.whiteboards import play

OPTIONS = (
    ("disk=0ms", "disk=0ms", "", "disk=5ms..40ms"),
    ("", "pre_vote=on", "check_quorum=on"),
    ("", "", "loss=10%", "latency=1ms..40ms"),
    ("", "reads=index"),
    ("", ""),
)


def led(actions="", options="", seed=1):
    """Return a quiet cluster with the leader S1, just after some actions."""
    session = Session.of_scenario(parse_scenario(f"raft 1\ncluster 5 seed={seed} {options}\n"))
    play(session, "timeout S1").advance_to(ms(300 + seed))
    return play(session, actions)


def presses(session, most=100):
    """Press *Step forward* until nothing follows. After each press, yield the number of its first event."""
    for _ in range(most):
        first = session.count
        session.step_whole()
        if session.count == first:
            return
        yield first


def random_steps(seed, actions=16):
    """Act and step at random. After each action or press, yield the session and its previous count."""
    random = Random(seed)
    session = led("new-server", " ".join(map(random.choice, OPTIONS)), seed)
    for number in range(actions):
        one, other, *rest = (f"S{server}" for server in random.sample(range(1, 7), 6))
        choices = (
            "crash leader", f"crash {one}", *(f"restart S{host.id}" for host in session.moment.state.hosts.values() if not host.is_up),
            f"partition {one} {other}", "partition leader", "heal", "heal", f"timeout {one}", "compact leader",
            f"members {one} {' '.join(rest)}", *[f"request x={number} to leader wait"] * 4, f"request get x to {one}",
        )  # fmt: skip
        first = session.count
        yield play(session, random.choice(choices)), first
        for first in presses(session, random.randrange(1, 14)):
            yield session, first

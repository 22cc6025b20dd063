"""Seeded runs with bookings and faults, and the answers about them."""

from random import Random

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.properties.checker import Checker
from raftviz.core.session.waves import ends_wave, wave_at
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World, new_history
from raftviz.raft.cluster import Options
from tests.core.sim.worlds import a_world, do, run


class AskedRun:
    """A checked cluster that sells seats."""

    def __init__(self, servers=5, seed=1, machine="seats", **options):
        history = new_history(
            a_world(servers, seed=seed, options=Options(machine=machine, **options)).settings
        )
        self.checker = Checker(history)
        self.world = World.at(history, watcher=self.checker)
        self.branch = self.world.branch
        self.causality = CausalityIndex(history, self.branch)

    def play(self, *steps):
        """Perform each action, and let each number of milliseconds pass."""
        for step in steps:
            (do if isinstance(step, str) else run)(self.world, step)
        return self

    def at(self, count=None):
        count = len(self.branch) if count is None else count
        return Moment(self.world.history, self.branch, count, self.branch.time_at(count))

    def ask(self, subject, count=None):
        return answer_for(self.causality, self.at(count), subject, self.checker)

    def waves(self):
        moments = map(self.at, range(1, len(self.branch)))
        return [wave_at(moment) for moment in moments if ends_wave(moment)]


def faulty_run(seed, *first_actions, **options):
    """Return a run in which passengers book during crashes and partitions."""
    random = Random(seed)
    asked = AskedRun(seed=seed, **options).play(*first_actions, 400)
    for passenger in ("Ann", "Bob", "Eve", "Joe", "Lea"):
        names = random.sample(["S1", "S2", "S3", "S4", "S5"], 5)
        size = random.choice((1, 2, 2))
        partition = f"partition {' '.join(names[:size])} | {' '.join(names[size:])}"
        fault = random.choice((partition, partition, "crash leader", f"crash {names[0]}"))
        asked.play(fault, f'request "book {passenger}" to leader', random.randrange(200, 500))
        down = [f"restart S{host.id}" for host in asked.world.hosts.values() if not host.is_up]
        asked.play(*down or ["heal"], random.randrange(50, 300))
    return asked

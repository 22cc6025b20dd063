"""The dialect and the pace with which each simulated program is checked."""

from functools import cache

import attrs

from raftviz.extras.check.check import pace_of
from raftviz.extras.check.dialect.learning import learn
from tests.extras.check.correct_programs import PLAIN, correct_programs
from tests.extras.check.simulated_program import SimulatedProgram
from tests.random_runs import runs


@cache
def plain_dialect():
    return learn(PLAIN)


def dialect_of(program):
    """All these programs use the same words. A short run sees neither of the extreme timeouts."""
    shortest_s, longest_s = program.timeouts_s
    margin_s = (longest_s - shortest_s) / 4
    timeouts_s = (shortest_s + margin_s, longest_s - margin_s)
    return attrs.evolve(plain_dialect(), election_timeouts_s=timeouts_s)


@cache
def setting_of(program):
    return program, dialect_of(program), pace_of(program, dialect_of(program))


@cache
def correct_settings():
    shifts = range(runs(1, 12))
    return {
        f"{name} ({shift})": setting_of(program)
        for shift in shifts
        for name, program in correct_programs(shift).items()
    }


@attrs.frozen
class Timed:
    """Remembers the first group, in which the situation takes place."""

    program: SimulatedProgram
    groups: list = attrs.Factory(list)

    def __getattr__(self, name):
        return getattr(self.program, name)

    def open(self, size):
        self.groups.append(self.program.open(size))
        return self.groups[-1]

"""raftviz, a desktop app in which people learn the Raft consensus algorithm.

Python programs can use ``raftviz.Simulation``, ``raftviz.open``, ``raftviz.analyze``, ``raftviz.verdict`` and
``raftviz.Error``::

    sim = raftviz.Simulation(servers=5, seed=7)
    sim.run_until("leader")
    sim.do("crash leader")

``raft`` is the algorithm. ``core`` runs it in a simulated cluster and explains what happened, and ``live`` runs
it in real processes. ``tools`` tries many runs, ``teaching`` builds lessons on them, and ``files`` opens and
saves runs. People reach all this through the window (``ui``), the terminal (``cli``), or Python (``api``).

``extras`` examines other Raft implementations, and ``extras_loader`` imports it on demand. ``compat`` reads
files from earlier releases, ``bootstrap`` installs the dependencies, ``benchmarks`` measures speed, and
``system`` has helpers that know nothing about Raft.
"""

from typing import TYPE_CHECKING

# Each start of raftviz imports this module. So it imports other modules only when a name is used.
# ruff: noqa: PLC0415

if TYPE_CHECKING:
    from raftviz.api.analysis import analyze as analyze
    from raftviz.api.errors import Error as Error
    from raftviz.api.simulation import Simulation as Simulation
    from raftviz.api.simulation import open as open  # noqa: A004 - programs write “raftviz.open”
    from raftviz.api.verdicts import verdict as verdict

    __version__: str
else:
    # Without ``open``, so that ``from raftviz import *`` does not hide the built-in function.
    __all__ = ["Error", "Simulation", "analyze", "verdict"]

    def __getattr__(name):
        if name == "__version__":  # this can start Git
            from raftviz.version import version

            return version()
        if name == "analyze":
            from raftviz.api.analysis import analyze

            return analyze
        if name == "verdict":
            from raftviz.api.verdicts import verdict

            return verdict
        if name in ("Error", "Simulation", "open"):
            from raftviz.api import simulation

            return getattr(simulation, name)
        raise AttributeError(f"module 'raftviz' has no attribute {name!r}")

    def __dir__():
        return [*globals(), *__all__, "open"]

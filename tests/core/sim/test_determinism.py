"""The same seed gives the same trace: in another process, with another hash seed, another Python."""

import json
import os
import shutil
import subprocess
import sys
from functools import cache
from pathlib import Path

import attr
import attrs
import pytest

from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.files.scenario_files import read_scenario, shipped_scenarios
from tests.tools.search.random_run import run_random

SEEDS, ACTS = range(100, 106), 40


def hashes() -> dict[str, str]:
    """Return the hashes of the traces of all shipped scenarios and of some random runs."""
    found = {str(seed): trace_hash(run_random(seed, ACTS).history) for seed in SEEDS}
    for name in shipped_scenarios():
        player = ScenarioRunner(read_scenario(name))
        player.play()
        found[name] = trace_hash(player.history)
    return found


@cache
def _pythons() -> dict[str, str]:
    """Return the installed Python versions that raftviz supports. The current one is first."""
    found = {"this Python": sys.executable}
    folders = [Path(path) for path in os.environ.get("PATH", "").split(os.pathsep)]
    folders += sorted(Path.home().glob(".pyenv/versions/3.*/bin"))
    running = f"3.{sys.version_info.minor}"
    for version in ("3.11", "3.12", "3.13", "3.14"):
        here = (folder / f"python{version}" for folder in folders)
        python = next((path for path in here if path.is_file() and _works(path)), None)
        if python is not None and version != running:
            found[version] = str(python)
    return found


def _works(python: Path) -> bool:
    """Return whether this file is a working Python, and not a shim without an installed version."""
    done = subprocess.run([python, "-c", ""], check=False, capture_output=True)
    return done.returncode == 0


@cache
def _here() -> dict[str, str]:
    return hashes()


@pytest.mark.long
@pytest.mark.parametrize(
    ("python", "hash_seed"),
    [
        (sys.executable, "0"),
        *((path, "12345") for path in _pythons().values()),
    ],
    ids=["hash seed 0", *_pythons()],
)
def test_every_process_has_the_same_trace(
    python: str, hash_seed: str, tmp_path: Path, clone: Path
) -> None:
    # Other Python versions may lack attrs. It is pure Python, so that they can use this copy.
    for package in (attr, attrs):
        assert package.__file__ is not None
        folder = Path(package.__file__).parent
        shutil.copytree(folder, tmp_path / folder.name, ignore=shutil.ignore_patterns("*.pyc"))
    program = tmp_path / "program.py"
    hashes_of_this_file = Path(__file__).read_text(encoding="utf-8")
    start, end = (
        hashes_of_this_file.index(text) for text in ("def hashes()", "@cache\ndef _pythons()")
    )
    program.write_text(
        f"{'' if python == sys.executable else 'import tests.core.sim.without_msgspec'}\n"
        "import json\n"
        "from tests.tools.search.random_run import run_random\n"
        "from raftviz.files.scenario_files import read_scenario, shipped_scenarios\n"
        "from raftviz.core.scenario.runner import ScenarioRunner\n"
        "from raftviz.core.scenario.fingerprint import trace_hash\n"
        f"SEEDS, ACTS = range({SEEDS.start}, {SEEDS.stop}), {ACTS}\n"
        f"{hashes_of_this_file[start:end]}\n"
        "print(json.dumps(hashes()))\n",
        encoding="utf-8",
    )
    environment = {
        **os.environ,
        "PYTHONPATH": os.pathsep.join([str(clone), str(tmp_path)]),
        "PYTHONHASHSEED": hash_seed,
        "PYTHONDONTWRITEBYTECODE": "1",
    }
    done = subprocess.run(
        [python, program], env=environment, check=True, capture_output=True, text=True
    )
    assert json.loads(done.stdout) == _here()


@pytest.mark.slow
def test_the_same_seed_gives_the_same_trace_again() -> None:
    assert hashes() == _here()


@pytest.mark.slow
def test_another_seed_gives_another_trace() -> None:
    assert len(set(_here().values())) == len(_here())

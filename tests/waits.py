"""Measure each feature on a busy run and on one ten times as long: in the window, the terminal and Python.

Usage: python -m tests.waits [--only window,terminal,python] [--seconds N] [--seed N] [--profile FOLDER]

All figures are processor times, in the reference tasks of ``tests.ui.clicks``. For the window, a figure is
the longest freeze: the click until its result is painted, or any pause in the second after it.
"""

# ruff: noqa: T201 - this script prints its results

import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from functools import partial
from pathlib import Path

import raftviz
from raftviz.ui.qapplication import application
from tests.ui.clicks import SCREEN, User, reference_s

RUN = """raft 2
cluster 5 seed={seed} latency=1..2ms load=20 deadline=1s
site Lima S1 S2 clients
site Quito S3 S4
site Cusco S5
round-trip Lima Quito 30ms
round-trip Lima Cusco 20ms
round-trip Quito Cusco 40ms
at {third}ms crash leader
at {half}ms isolate Quito
at {later}ms heal
at {end}ms
"""

CLICKS = (
    "home", "end", "step-back", "step", "step-back-notable", "step-notable", "last-role", "next-commit",
    "last-act", "select-1", "inspector", "why", "trace", "rules", "sites", "story", "machines", "clients",
    "timeline", "plots", "diagram", "end", "bookmark", "request", "undo", "last-act", "crash-leader",
    "repeat-later", "compare", "first-difference", "next-difference", "end", "leave-mode", "futures",
    "compare-outcomes", "story", "copy-session", "copy-picture", "theme-dark", "larger", "usual-size",
    "present", "figure-box", "paper-words", "present", "write-raft",
)  # fmt: skip

COMMANDS = (
    "run run.raft", "trace run.raft run.jsonl", "run run.jsonl", "trace run.raft run.shiviz",
    "export run.raft run.html", "export run.raft run.svg", "export run.raft diagram.png --diagram",
    "screenshot window.png --session run.raft", "futures run.raft --runs 30",
    "experiment outcomes run.raft --set election_timeout=300-600",
)  # fmt: skip


def window(profile):
    user = User(Path.cwd(), profile)

    def freeze(name, act, until=lambda: True):
        user.freeze = 0
        user.measure(name, act, until, pause=1)
        _, took, reference, _ = user.rows[-1]
        if dialog := user.app.activeModalWidget():
            dialog.close()
        return name, max(took, user.freeze) / reference

    controller = user.window.controller
    first, open_run = controller.session, partial(user.window.opener.open_paths, ["run.raft"])
    yield freeze("open, in all", open_run, lambda: controller.session is not first)
    controller.rest()
    for number, id_ in enumerate(CLICKS, 1):
        if user.window.command_actions[id_].isEnabled():
            yield freeze(f"{number} {id_}", partial(user.command, id_))


def terminal(_profile):
    application(screen=False)
    for command in COMMANDS:
        began = sum(os.times()[2:4])
        words = [sys.executable, "-m", "raftviz", *command.split()]
        subprocess.run(words, check=True, stdout=subprocess.DEVNULL)
        yield command, (sum(os.times()[2:4]) - began) / reference_s()


def python(_profile):
    application(screen=False)
    sim = raftviz.open("run.raft")
    calls = {
        "open": partial(raftviz.open, "run.raft"),
        "events": lambda: sim.events,
        "responses": lambda: sim.responses,
        "servers": lambda: sim.servers,
        "branch": sim.branch,
        "save .raft": partial(sim.save, "saved.raft"),
        "save .jsonl": partial(sim.save, "saved.jsonl"),
        "futures": partial(sim.futures, runs=30),
    }
    for name, call in calls.items():
        began = time.process_time()
        call()
        yield name, (time.process_time() - began) / reference_s()


INTERFACES = {"window": window, "terminal": terminal, "python": python}


def measured(interface, seconds, options):
    """Return the figures of an interface by their names. They come from a new process."""
    with tempfile.TemporaryDirectory() as folder:
        end = seconds * 1000
        times = {"third": end // 3, "half": end // 2, "later": end // 2 + 700, "end": end}
        Path(folder, "run.raft").write_text(RUN.format(seed=options.seed, **times))
        Path(folder, "screen.json").write_text(json.dumps(SCREEN))
        environment = {
            **os.environ,
            "QT_QPA_PLATFORM": "offscreen:configfile=screen.json",
            "PYTHONPATH": str(Path(__file__).resolve().parents[1]),
        }
        words = [sys.executable, "-m", "tests.waits", "--child", interface]
        words += ["--profile", str(Path(options.profile).resolve())] if options.profile else []
        done = subprocess.run(
            words, cwd=folder, env=environment, stdout=subprocess.PIPE, check=True
        )
    return json.loads(done.stdout.splitlines()[-1])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", default=",".join(INTERFACES))
    parser.add_argument("--seconds", type=int, default=4, help="the length of the shorter run")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--profile", help="for a profile and a picture of each click")
    parser.add_argument("--child", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.child:
        print(json.dumps(dict(INTERFACES[options.child](options.profile))), flush=True)
        os._exit(0)
    lengths = options.seconds, 10 * options.seconds
    for interface in options.only.split(","):
        short, long = (measured(interface, seconds, options) for seconds in lengths)
        print(f"{interface:62}", *(f"{seconds:5} s" for seconds in lengths))
        for name in filter(short.__contains__, long):
            print(f"  {name:60} {short[name]:7.1f} {long[name]:7.1f}", flush=True)


if __name__ == "__main__":
    main()

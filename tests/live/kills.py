"""Kill the processes of real clusters at random moments, and check that no acknowledged write is lost.

    python -m tests.live.kills [--kills 200] [--seed 0]

Each cluster has other options and survives up to 25 kills while clients send commands. From time to
time, links are cut or slow, and processes stop for a moment. At the end, all servers are killed at once
and started again. Then this program checks that:

- the cluster has executed each acknowledged command exactly once;
- the history of the cluster violates no property of Raft, and the results are linearizable;
- the history leads to the states of the processes and to the data on their disks.

If a check fails, the exit code is 1, and the folder of the cluster is not deleted.
"""

import argparse
import asyncio
import contextlib
import os
import random
import shutil
import signal
import sys
import tempfile
import time
from pathlib import Path

import attrs

from raftviz.core.sim.links.network import LinkQuality, Network
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import ms
from raftviz.live.admin import Unreachable, ask
from raftviz.live.client import LiveClient, ResultUnknown, Unavailable
from raftviz.live.cluster import LiveCluster
from raftviz.live.folder import Folder, create_or_open
from raftviz.live.settings import live_settings
from raftviz.raft.cluster import Options
from raftviz.raft.server import Leader
from tests.live.replayed import replayed, wrong_disks

KILLS_PER_CLUSTER = 25
CLIENTS = 12


class LostError(Exception):
    """A check failed. The message says which one."""


class Load:
    """Clients that append numbers to values, and remember which commands were acknowledged."""

    def __init__(self, folder: Folder, seed: int) -> None:
        self._clients = [LiveClient(folder, time_limit_s=60) for _ in range(2)]
        self._random = random.Random(seed)
        self._is_running = True
        self.acknowledged: dict[str, list[str]] = {f"c{n}": [] for n in range(CLIENTS)}
        self._unknown: set[tuple[str, str]] = set()
        self._progress = asyncio.Event()

    async def run(self) -> None:
        """Send commands until ``stop`` is called."""
        await asyncio.gather(*map(self._append, self.acknowledged))

    def stop(self) -> None:
        """End the load when all current commands have their results."""
        self._is_running = False

    async def _append(self, key: str) -> None:
        number = 0
        while self._is_running:
            number += 1
            try:
                client = self._random.choice(self._clients)
                if self._random.random() < 0.3:
                    await client.execute(f"get {self._random.choice(list(self.acknowledged))}")
                else:
                    await client.execute(f"append {key} {number},")
                    self.acknowledged[key].append(str(number))
                    self._progress.set()
            except (ResultUnknown, Unavailable):
                self._unknown.add((key, str(number)))
            await asyncio.sleep(self._random.random() * 0.03)

    async def wait_for_write(self) -> None:
        """Wait until the cluster has acknowledged another write."""
        self._progress.clear()
        await self._progress.wait()

    async def check(self) -> None:
        """Read all values. Raises LostError if a command is missing or was executed twice."""
        for key, expected in self.acknowledged.items():
            value = await self._clients[0].execute(f"get {key}")
            found = [n for n in value.split(",")[:-1] if (key, n) not in self._unknown]
            if found != expected:
                raise LostError(f"{key} is {value}, but the acknowledged numbers are {expected}")

    def close(self) -> None:
        """Close the connections."""
        for client in self._clients:
            client.close()


class Killer:
    """Kills servers at random moments and starts them again."""

    def __init__(self, cluster: LiveCluster, load: Load, seed: int, kills: int) -> None:
        self._cluster = cluster
        self._load = load
        self._servers = list(cluster.folder.servers)
        self._random = random.Random(seed)
        self._left = kills

    async def run(self) -> None:
        """Kill servers until all kills are done."""
        while self._left:
            if self._random.random() < 0.8:
                await self._load.wait_for_write()
            await asyncio.sleep(self._random.random() * 0.8)
            self._check_states()
            victims = self._victims()[: self._left]
            await self._kill(victims)
            if self._left and self._random.random() < 0.3:
                # Kill a server while it starts.
                await asyncio.sleep(self._random.random() * 0.5)
                await self._kill(victims[:1])
            if self._random.random() < 0.2:
                await self._disturb_links()
            if self._random.random() < 0.2:
                self._perform_action()
            if self._random.random() < 0.2 and hasattr(signal, "SIGSTOP"):
                await self._stop_for_some_time()
        await asyncio.to_thread(self._cluster.change_links, Network(LinkQuality((0, 0))))

    async def _kill(self, victims: list[int]) -> None:
        await asyncio.to_thread(self._cluster.kill, *victims)
        self._left -= len(victims)
        await asyncio.sleep(self._random.choice((0, 0, self._random.random())))
        for server in victims:
            self._cluster.start(server)

    def _victims(self) -> list[int]:
        place = self._random.random()
        if place < 0.4:
            for server in self._servers:
                try:
                    if ask(self._cluster.folder, server, "status")["role"] == "leader":
                        return [server]
                except Unreachable:
                    continue
        return self._random.sample(self._servers, 2 if place > 0.85 else 1)

    def _check_states(self) -> None:
        """Let a server record its state, so that the history is compared with it."""
        with contextlib.suppress(Unreachable):  # the server is starting
            ask(self._cluster.folder, self._random.choice(self._servers), "record state")

    async def _stop_for_some_time(self) -> None:
        """Stop a process for a moment, as a busy computer does."""
        with contextlib.suppress(Unreachable, ProcessLookupError):
            server = self._random.choice(self._servers)
            process = ask(self._cluster.folder, server, "status")["pid"]
            os.kill(process, signal.SIGSTOP)
            await asyncio.sleep(self._random.random())
            os.kill(process, signal.SIGCONT)

    def _perform_action(self) -> None:
        """Ask a server to do something that a person can ask for. Most servers are not the leader."""
        server, other = self._random.sample(self._servers, 2)
        voters = [f"S{voter}" for voter in self._servers if voter != other]
        action = self._random.choice(
            (
                f"timeout S{server}",
                f"compact S{server}",
                f"transfer S{other}",
                f"members {' '.join(voters)}",
                f"members {' '.join(f'S{voter}' for voter in self._servers)}",
            )
        )
        # The server is starting, or the leader has a lease.
        with contextlib.suppress(Unreachable, ValueError):
            ask(self._cluster.folder, server, "act", action=action)

    async def _disturb_links(self) -> None:
        first, second = self._random.sample(self._servers, 2)
        network = Network(LinkQuality((0, 0)))
        if self._random.random() < 0.5:
            network = attrs.evolve(network, cuts=frozenset({(first, second)}))
        else:
            slow = LinkQuality((ms(1), ms(self._random.choice((10, 300)))))
            network = attrs.evolve(network, links={(first, second): slow})
        await asyncio.to_thread(self._cluster.change_links, network)


def random_settings(seed: int) -> Settings:
    """Return the settings of a cluster, with random options."""
    chosen = random.Random(seed)
    servers, members = chosen.choice(((3, 0), (3, 0), (5, 0), (5, 3)))
    return attrs.evolve(
        live_settings(servers),
        members=members,
        heartbeat_us=ms(50),
        election_timeout_us=(ms(300), ms(600)),
        options=Options(
            batch=chosen.choice((1, 64, 512)),
            pipeline=chosen.choice((1, 8)),
            max_entries=chosen.choice((5, 512)),
            snapshot_every=chosen.choice((0, 50, 1_000)),
            chunk=chosen.choice((1_000, 65_536)),
            pre_vote=chosen.random() < 0.5,
            check_quorum=chosen.random() < 0.5,
            reads=chosen.choice(("log", "index", "lease")),
            sessions=chosen.choice((0, 10, 500)),  # with 10 sessions, some expire
        ),
    )


async def _run(cluster: LiveCluster, seed: int, kills: int) -> int:
    load = Load(cluster.folder, seed)
    try:
        running = asyncio.create_task(load.run())
        await Killer(cluster, load, seed, kills).run()
        load.stop()
        await running
        await load.check()
        servers = cluster.folder.servers
        await asyncio.to_thread(cluster.kill, *servers)
        for server in servers:
            cluster.start(server)
        await load.check()
        for server in servers:
            ask(cluster.folder, server, "record state", timeout_s=10)
    finally:
        load.close()
    return sum(map(len, load.acknowledged.values()))


def run_cluster(path: Path, seed: int, kills: int) -> str:
    """Run a cluster, kill its servers, and return a line about it. Raises LostError if a check fails."""
    folder = create_or_open(path / "cluster", random_settings(seed))
    recording = path / "recording"
    with LiveCluster(folder, recording) as cluster:
        written = asyncio.run(_run(cluster, seed, kills))
    began = time.monotonic()
    world, checker = replayed(folder.settings, recording)
    if checker.violations:
        raise LostError(
            f"{len(checker.violations)} violations. The first one: {checker.violations[0]}"
        )
    if wrong := world.changed_disks + wrong_disks(folder, world):
        raise LostError(
            f"the history does not lead to the data on the disks of the servers {wrong}"
        )
    elections = sum(
        isinstance(record.after.server.role, Leader)
        and not isinstance(record.before.server.role, Leader)
        for record in world.branch.records()
        if record.part > 0
    )
    return (
        f"{folder.settings.servers} servers, {kills + len(folder.servers)} kills, {elections} elections, "
        f"{written} acknowledged writes, {len(world.branch)} events, {world.checked} compared states, "
        f"checked in {time.monotonic() - began:.0f} s"
    )


def main() -> int:
    """Run clusters until enough processes were killed."""
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--kills", type=int, default=200)
    parser.add_argument("--seed", type=int, default=0)
    options = parser.parse_args()
    left, seed = options.kills, options.seed
    while left > 0:
        kills = min(left, KILLS_PER_CLUSTER)
        path = Path(tempfile.mkdtemp(prefix="raftviz-kills-"))
        try:
            print(f"seed {seed}: {run_cluster(path, seed, kills)}", flush=True)  # noqa: T201 - a command
        except Exception as error:
            print(f"seed {seed}: {error}\nThe files are in {path}", flush=True)  # noqa: T201 - a command
            raise
        shutil.rmtree(path)
        left -= kills
        seed += 1
    return 0


if __name__ == "__main__":
    sys.exit(main())

"""The process whose clients send requests while the window shows a real cluster.

The window writes lines to the standard input of this process. A line such as ``50`` sets how many
requests the clients send per second. A line such as ``"x=1"``, with quotation marks, is a command that
one client sends once. If a command is not valid, the process writes a line to its standard error. The
process ends when its standard input ends.
"""

import asyncio
import itertools
import json
import sys
from pathlib import Path

from raftviz.core.sim.clients.client import generate_command
from raftviz.live.client import LiveClient, ResultUnknown, Unavailable
from raftviz.live.folder import open_folder

MAX_CLIENTS = 6
"""The maximum number of clients that wait for a result at the same time.

With more clients, the diagram in the window would be hard to read.
"""

_MIN_PAUSE_S = 0.01
"""The shortest time between two groups of requests."""

_KEYS = "xyz"


class LiveLoad:
    """Clients that send requests regularly. ``per_second`` is the number of requests per second."""

    def __init__(self, client: LiveClient, machine: str) -> None:
        self._client = client
        self._machine = machine
        self._numbers = itertools.count(1)
        self._waiting: set[asyncio.Task[object]] = set()
        self.per_second = 0.0

    async def run(self) -> None:
        """Send requests until this task is cancelled. While all clients wait for results, send no more."""
        due = 0.0
        while True:
            pause_s = max(_MIN_PAUSE_S, 1 / self.per_second if self.per_second else 0.1)
            due = min(due + pause_s * self.per_second, MAX_CLIENTS)
            while due >= 1 and len(self._waiting) < MAX_CLIENTS:
                due -= 1
                number = next(self._numbers)
                key = _KEYS[number % len(_KEYS)]
                self.send(generate_command(self._machine, key, number, -1))
            await asyncio.sleep(pause_s)

    def send(self, command: str) -> None:
        """Send a command once, without waiting for the result."""
        task = asyncio.get_running_loop().create_task(self._execute(command))
        self._waiting.add(task)
        task.add_done_callback(self._waiting.discard)

    async def _execute(self, command: str) -> None:
        try:
            await self._client.execute(command)
        except ValueError as error:
            sys.stderr.write(f"The request failed: {error}.\n")
        except (Unavailable, ResultUnknown):
            pass  # nothing waits for the result


async def _run(path: Path) -> None:
    folder = open_folder(path)
    load = LiveLoad(LiveClient(folder), folder.settings.options.machine)
    running = asyncio.get_running_loop().create_task(load.run())
    while line := await asyncio.to_thread(sys.stdin.readline):
        content: str | float = json.loads(line)
        if isinstance(content, str):
            load.send(content)
        else:
            load.per_second = content
    running.cancel()


def main(arguments: list[str]) -> None:
    """Run the clients until the standard input ends."""
    (path,) = arguments
    asyncio.run(_run(Path(path)))

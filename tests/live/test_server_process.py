"""The process of one server, but in the process of the test."""

import asyncio
import runpy
import sys
import time
from pathlib import Path

from raftviz.live import event_file as events
from raftviz.live import server_process
from raftviz.live.admin import ask
from raftviz.live.folder import create_or_open
from raftviz.live.server_process import ServerProcess
from raftviz.live.settings import live_settings
from tests.live.running_servers import new_folder, running


def test_a_lost_message_is_recorded_before_the_next_input(tmp_path: Path) -> None:
    async def lose_message() -> list[int]:
        folder = create_or_open(tmp_path / "cluster", live_settings(2))
        process = ServerProcess(folder, 1, tmp_path / "recording" / "000001-1")
        running = asyncio.create_task(process.run())
        while folder.address(1) is None:
            await asyncio.sleep(0.001)
        process._links[2].send(None)  # S2 does not run
        await asyncio.sleep(0.001)
        unwritten = [event[0] for event in process._event_writer._events]
        process.stop()
        await running
        return unwritten

    assert events.LOST not in asyncio.run(lose_message())


def test_a_server_reports_its_processor_time(tmp_path):
    async def ask_server():
        folder = new_folder(tmp_path / "cluster")
        async with running(folder):
            return await asyncio.to_thread(ask, folder, 1, "processor time", 60)

    before_s = time.process_time()
    assert before_s < asyncio.run(ask_server())["seconds"] <= time.process_time()


def test_without_uvloop_a_server_uses_the_event_loop_of_asyncio(monkeypatch):
    monkeypatch.setitem(sys.modules, "uvloop", None)
    module = runpy.run_path(server_process.__file__)
    assert module["new_event_loop"] is asyncio.SelectorEventLoop

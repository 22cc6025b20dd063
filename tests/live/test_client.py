"""Test the clients of a real cluster."""

import asyncio
from collections.abc import Awaitable, Callable
from contextlib import AsyncExitStack
from functools import partial
from pathlib import Path

import pytest

from raftviz.live import client as clients
from raftviz.live.client import BlockingClient, LiveClient, ResultUnknown, Unavailable
from raftviz.live.folder import Folder, FolderError
from raftviz.live.message_format import CommandResponse
from raftviz.raft.log import Command
from raftviz.raft.state_machine import SESSION_EXPIRED, session_limit
from tests.live.running_servers import new_folder, running
from tests.live.scripted_servers import Respond, scripted_server


@pytest.fixture(autouse=True)
def short_waits(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(clients, "_RETRY_S", 0.05)
    monkeypatch.setattr(clients, "_CHECK_S", 0.01)


def test_values_are_stored_read_and_deleted(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster")
        async with running(folder), LiveClient(folder) as client:
            await client.put("home town", "New York")
            assert await client.get("home town") == "New York"
            await client.delete("home town")
            assert await client.get("home town") is None

    asyncio.run(main())


@pytest.mark.slow
def test_no_command_is_lost_or_executed_twice_when_leaders_stop(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "machine=counter snapshot_every=50", servers=3)
        async with running(folder) as cluster, LiveClient(folder, 30) as client:

            async def count() -> None:
                for _ in range(20):
                    await client.execute("+1")

            async def stop_leaders() -> None:
                for _ in range(3):
                    leader = await cluster.leader()
                    await cluster.stop(leader)
                    await cluster.leader()
                    cluster.start(leader)

            await asyncio.gather(stop_leaders(), *[count() for _ in range(10)])
            assert await client.execute("read") == "200"

    asyncio.run(main())


def test_many_short_clients_leave_a_limited_number_of_sessions(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "sessions=4")
        async with running(folder) as cluster:
            for number in range(10):
                async with LiveClient(folder) as client:
                    await client.put("x", str(number))
                    await client.get("x")
            server = cluster.servers[1]
            assert len(server._live_server.server.replica.sessions) == 4
            while server._clients:  # the server forgets clients when their connections end
                await asyncio.sleep(0.001)

    asyncio.run(main())


def test_a_client_with_an_expired_session_opens_a_new_one(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "sessions=2")
        async with running(folder), LiveClient(folder) as client:
            await client.put("x", "1")
            for _ in range(3):
                async with LiveClient(folder) as other:
                    await other.put("x", "2")
            await client.put("x", "3")
            assert await client.get("x") == "3"

    asyncio.run(main())


def test_more_commands_than_sessions_are_executed(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "sessions=4")
        async with running(folder), LiveClient(folder) as client:
            await asyncio.gather(*[client.put(str(key), "1") for key in range(50)])
            assert await client.get("49") == "1"

    asyncio.run(main())


def test_a_client_gives_up_if_no_server_runs(tmp_path: Path) -> None:
    with (
        BlockingClient(new_folder(tmp_path / "cluster"), time_limit_s=0.05) as client,
        pytest.raises(Unavailable),
    ):
        client.put("x", "1")


def test_a_client_works_after_it_failed_to_reserve_an_address(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "sessions=2")
        obstacle = folder.path / "clients"
        obstacle.mkdir()
        async with running(folder), LiveClient(folder) as client:
            with pytest.raises(FolderError):
                await client.put("x", "1")
            obstacle.rmdir()
            await client.put("x", "2")
            assert await client.get("x") == "2"

    asyncio.run(main())


@pytest.mark.parametrize(("key", "value"), [("", "1"), ("x", "1" * 100_000)])
def test_an_invalid_command_is_not_sent(tmp_path: Path, key: str, value: str) -> None:
    with (
        BlockingClient(new_folder(tmp_path / "cluster")) as client,
        pytest.raises(ValueError, match=r"key|bytes"),
    ):
        client.put(key, value)


def test_a_counter_has_no_keys(tmp_path: Path) -> None:
    with (
        BlockingClient(new_folder(tmp_path / "cluster", "machine=counter")) as client,
        pytest.raises(ValueError, match="counter"),
    ):
        client.get("x")


# Servers that lose messages


def with_scripted_server(
    folder: Folder,
    answer: Respond,
    test: Callable[[LiveClient], Awaitable[None]],
    token: str = "",
    time_limit_s: float = 300,
) -> None:
    token = token or folder.token

    async def main() -> None:
        async with scripted_server(token, answer) as port:
            folder.write_address(1, port)
            async with LiveClient(folder, time_limit_s) as client:
                await test(client)

    asyncio.run(main())


def answer_to(command: Command, result: str) -> CommandResponse:
    return command.client, command.serial, result, 0


def test_a_command_without_an_answer_is_sent_again(tmp_path: Path) -> None:
    seen: list[Command] = []

    def answer(command: Command) -> CommandResponse | None:
        if session_limit(command.text):
            return answer_to(command, "7")
        seen.append(command)
        return answer_to(command, "ok") if len(seen) == 3 else None

    async def test(client: LiveClient) -> None:
        await client.put("x", "1")

    with_scripted_server(new_folder(tmp_path / "cluster"), answer, test)

    assert len(seen) == 3
    assert set(seen) == {Command("x=1", -1, 2, 7)}


def with_scripted_cluster(
    folder: Folder,
    answer: Callable[[int, Command], CommandResponse | None],
    test: Callable[[LiveClient], Awaitable[None]],
) -> None:
    async def main() -> None:
        async with AsyncExitStack() as stack:
            for server in folder.servers:
                scripted = scripted_server(folder.token, partial(answer, server))
                folder.write_address(server, await stack.enter_async_context(scripted))
            await test(await stack.enter_async_context(LiveClient(folder)))

    asyncio.run(main())


@pytest.mark.slow
@pytest.mark.parametrize("hints", [{2: 1}, {1: 2, 2: 1}, {1: 1, 2: 2}])
def test_a_client_finds_the_leader_despite_wrong_hints(
    tmp_path: Path, hints: dict[int, int]
) -> None:
    def answer(server: int, command: Command) -> CommandResponse | None:
        if server == 3:
            return answer_to(command, "7")
        return (command.client, command.serial, None, hints[server]) if server in hints else None

    async def test(client: LiveClient) -> None:
        assert await client.execute("x=1") == "7"

    with_scripted_cluster(new_folder(tmp_path / "cluster", servers=3), answer, test)


@pytest.mark.slow
def test_a_client_leaves_a_server_that_answers_only_local_reads(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(clients, "_RETRY_S", 0.4)  # A short pause must not look like silence.

    def answer(server: int, command: Command) -> CommandResponse | None:
        return answer_to(command, "7") if server == 3 or command.text == "get x" else None

    async def test(client: LiveClient) -> None:
        write = asyncio.ensure_future(client.execute("x=1"))
        while not write.done():
            await client.execute("get x")
        assert await write == "7"

    with_scripted_cluster(new_folder(tmp_path / "cluster", "reads=local", 3), answer, test)


def test_a_repeated_command_is_not_executed_in_a_new_session(tmp_path: Path) -> None:
    seen: list[Command] = []

    def answer(command: Command) -> CommandResponse | None:
        if session_limit(command.text):
            return answer_to(command, "7")
        seen.append(command)
        # The first copy may have been executed before the session expired.
        return answer_to(command, SESSION_EXPIRED) if len(seen) > 1 else None

    async def test(client: LiveClient) -> None:
        with pytest.raises(ResultUnknown):
            await client.put("x", "1")

    with_scripted_server(new_folder(tmp_path / "cluster"), answer, test)

    assert len(seen) > 1
    assert len(set(seen)) == 1


def test_an_error_says_whether_the_command_can_still_be_executed(tmp_path: Path) -> None:
    messages = []
    used: list[LiveClient] = []

    def let_time_run_out(command: Command) -> None:
        if call := used[-1]._calls.get((command.client, command.serial)):
            call.ends_s = 0

    def open_session(command: Command) -> CommandResponse | None:
        return answer_to(command, "7") if session_limit(command.text) else let_time_run_out(command)

    async def test(client: LiveClient) -> None:
        used.append(client)
        for operation in (client.put("x", "1"), client.get("x")):
            with pytest.raises(Unavailable) as error:
                await operation
            messages.append(str(error.value))

    folder = new_folder(tmp_path / "cluster")
    with_scripted_server(folder, open_session, test)
    with_scripted_server(folder, let_time_run_out, test)

    sent, read, not_sent, _ = messages
    assert len({sent, read, not_sent}) == 3


@pytest.mark.slow
def test_a_client_sends_nothing_to_a_program_without_the_token(tmp_path: Path) -> None:
    seen: list[Command] = []

    def answer(command: Command) -> CommandResponse | None:
        seen.append(command)
        return answer_to(command, "7")

    async def test(client: LiveClient) -> None:
        with pytest.raises(Unavailable):
            await client.put("x", "1")

    folder = new_folder(tmp_path / "cluster")
    with_scripted_server(folder, answer, test, token="0" * 64, time_limit_s=0.2)

    assert not seen

"""Test that invalid data on a connection closes this connection, but does not stop the server."""

import asyncio
import struct
from collections.abc import Callable
from json import JSONDecodeError
from pathlib import Path

import attrs
import msgspec
import pytest

from raftviz.live import connections, message_format
from raftviz.live.client import LiveClient
from raftviz.live.connections import HOST, OutgoingGreeting, response_to
from raftviz.live.folder import Folder
from raftviz.live.message_format import (
    FrameReader,
    Greeting,
    PackedEntries,
    frame,
    max_command_bytes,
    message_frame,
)
from raftviz.raft.messages import AppendEntriesRequest, InstallSnapshotRequest
from tests.live.running_servers import RunningServers, new_folder, running


async def answers_to(folder: Folder, data_for: Callable[[Folder, Greeting], bytes]) -> list[int]:
    """Send data to S1, and wait until S1 closes the connection. Return the kinds of the frames from S1.

    ``data_for`` returns the data. Its second argument is the first greeting from S1.
    """
    address = folder.address(1)
    assert address is not None
    reader, writer = await asyncio.open_connection(HOST, address.port)
    frames = FrameReader()
    first: list[Greeting] = []
    while not first:
        first = [content for _, content in frames.read(await reader.read(1))]
    writer.write(data_for(folder, first[0]))
    try:
        answer = await reader.read()
    except ConnectionResetError:
        answer = b""
    writer.close()
    return [kind for kind, _ in frames.read(answer)]


async def is_closed_after(folder: Folder, data_for: Callable[[Folder, Greeting], bytes]) -> bool:
    """Send data to S1. Return whether S1 answers only the greeting, and still executes commands."""
    kinds = await answers_to(folder, data_for)
    async with LiveClient(folder) as client:
        await client.put("x", "1")
    return kinds in ([], [message_format.GREETING])


def port_of(folder: Folder) -> int:
    address = folder.address(1)
    assert address is not None
    return address.port


def after_greeting(folder: Folder, first: Greeting, data: bytes, sender: int = 0) -> bytes:
    return OutgoingGreeting(folder, port_of(folder), first, sender).data + data


def without_greeting(_: Folder, __: Greeting) -> bytes:
    return frame(message_format.COMMANDS, [("x=1", -1, 1, 0)])


def with_wrong_token(_: Folder, __: Greeting) -> bytes:
    return frame(message_format.GREETING, Greeting(message_format.PROTOCOL, "0" * 64))


def with_the_proof_for_another_server(folder: Folder, first: Greeting) -> bytes:
    return OutgoingGreeting(folder, port_of(folder) - 1, first).data


def with_the_proof_for_an_earlier_connection(folder: Folder, first: Greeting) -> bytes:
    earlier = attrs.evolve(first, challenge="0" * 32)
    return OutgoingGreeting(folder, port_of(folder), earlier).data


def with_the_proof_of_a_server(folder: Folder, first: Greeting) -> bytes:
    return response_to(first, folder.token, port_of(folder))


def with_other_protocol(folder: Folder, first: Greeting) -> bytes:
    proof = message_format.client_proof(folder.token, port_of(folder), first.challenge)
    return frame(message_format.GREETING, Greeting(message_format.PROTOCOL + 1, proof))


def with_random_bytes(folder: Folder, first: Greeting) -> bytes:
    return after_greeting(folder, first, b"GET / HTTP/1.1\r\n\r\n")


def with_too_long_frame(folder: Folder, first: Greeting) -> bytes:
    return after_greeting(
        folder, first, struct.pack(">IB", message_format.MAX_FRAME + 1, message_format.COMMANDS)
    )


def with_too_long_command(folder: Folder, first: Greeting) -> bytes:
    longest = max_command_bytes(folder.settings.options.max_entries)
    return after_greeting(
        folder, first, frame(message_format.COMMANDS, [("x" * (longest + 1), -1, 1, 0)])
    )


def with_the_address_of_a_server(folder: Folder, first: Greeting) -> bytes:
    return after_greeting(folder, first, frame(message_format.COMMANDS, [("x=1", 2, 1, 0)]))


def with_the_message_of_a_server(folder: Folder, first: Greeting) -> bytes:
    return after_greeting(folder, first, message_frame(1, AppendEntriesRequest(9, 2, 0, 0, (), 0)))


def with_a_term_that_is_too_high(folder: Folder, first: Greeting) -> bytes:
    request = AppendEntriesRequest(1 << 63, 2, 0, 0, (), 0)
    return after_greeting(folder, first, message_frame(1, request), sender=2)


def with_lists_of_different_lengths(folder: Folder, first: Greeting) -> bytes:
    entries: PackedEntries = 1, [1], [None, None], [0, 0], [0, 0], [0, 0], {}
    data = frame(
        message_format.FIRST_MESSAGE, (1, 1, 2, 0, 0, 0, 0, msgspec.msgpack.encode(entries))
    )
    return after_greeting(folder, first, data, sender=2)


def with_an_invalid_snapshot(folder: Folder, first: Greeting) -> bytes:
    request = InstallSnapshotRequest(1_000, 2, 5, 1, 0, "{", done=True)
    return after_greeting(folder, first, message_frame(1, request), sender=2)


@pytest.mark.slow
@pytest.mark.parametrize(
    "data_for",
    [
        without_greeting,
        with_wrong_token,
        with_the_proof_for_another_server,
        with_the_proof_for_an_earlier_connection,
        with_the_proof_of_a_server,
        with_other_protocol,
        with_random_bytes,
        with_too_long_frame,
        with_too_long_command,
        with_the_address_of_a_server,
        with_the_message_of_a_server,
        with_a_term_that_is_too_high,
        with_lists_of_different_lengths,
    ],
)
def test_a_connection_with_invalid_data_is_closed_and_counted(
    data_for: Callable[[Folder, Greeting], bytes], tmp_path: Path
) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "members=1", servers=2)
        async with running(folder) as cluster:
            assert await is_closed_after(folder, data_for)
            assert cluster.servers[1].status()["rejected"] == 1

    asyncio.run(main())


def test_an_unexpected_error_stops_the_server(tmp_path: Path) -> None:
    async def main() -> None:
        folder = new_folder(tmp_path / "cluster", "members=1", servers=2)
        cluster = RunningServers(folder)
        cluster.start(1)
        await cluster.leader()
        await answers_to(folder, with_an_invalid_snapshot)
        with pytest.raises(JSONDecodeError):
            await cluster.stop(1)
        await asyncio.sleep(0.001)  # asyncio closes the sockets in its next rounds

    asyncio.run(main())


def test_a_connection_without_a_greeting_is_closed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(connections, "_GREETING_S", 0.01)

    async def main() -> None:
        folder = new_folder(tmp_path / "cluster")
        async with running(folder):
            assert await is_closed_after(folder, lambda _, __: b"")

    asyncio.run(main())

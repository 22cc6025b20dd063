"""Test that a scripted server leaves no open socket, which would make a later test fail."""

import asyncio
import socket
from contextlib import suppress

import pytest

from raftviz.live.connections import HOST
from tests.live.scripted_servers import scripted_server


def is_closed_by_the_server(client):
    try:
        with suppress(ConnectionError), client.makefile("rb") as received:
            received.read()
    except TimeoutError:
        return False
    return True


@pytest.mark.parametrize("rounds", range(4))
def test_a_connection_that_begins_just_before_the_end_is_closed(rounds):
    async def connect_and_stop(client):
        async with scripted_server("token", lambda _: None) as port:
            client.connect((HOST, port))
            for _ in range(rounds):
                await asyncio.sleep(0)

    with socket.socket() as client:
        client.settimeout(60)
        asyncio.run(connect_and_stop(client))

        assert is_closed_by_the_server(client)

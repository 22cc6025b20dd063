"""A server sends one response for each request that it has received."""

import pytest

from raftviz.core.sim.clients.open_requests import Responder, with_request
from raftviz.core.sim.host import empty_host
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse
from raftviz.raft.state_machine import Replica


@pytest.mark.parametrize(
    ("received", "answered"),
    [([1], [1]), ([1, 1], [1, 1]), ([1, 2], [2]), ([2, 1], [1, 2])],
    ids=["one request", "duplicate request", "next command", "late request"],
)
def test_each_request_gets_one_response_until_the_client_sends_a_later_command(received, answered):
    host, sent = empty_host(1, Replica()), []
    for serial in received:
        host = with_request(host, Command("x=1", -1, serial))
    results = tuple((-1, ClientResponse(serial, "ok")) for serial in (1, 1, 1, 2, 2))
    Responder(host, lambda _, messages: sent.extend(messages)).send_all(1, results)
    assert [response.serial for _, response in sent] == answered

"""The requests of clients that a server has received since its last start, and has not answered yet.

The algorithm returns a result for each command that a leader applies. But a real server can only respond on
the connection on which the request has arrived. So this is a matter of the host, not of Raft.
"""

from collections.abc import Callable

from msgspec.structs import replace

from raftviz.core.sim.host import Host
from raftviz.raft.addresses import Address
from raftviz.raft.log import Command
from raftviz.raft.messages import ClientResponse, NotLeader, Outgoing


def with_request(host: Host, command: Command) -> Host:
    """Return a host that has received a command. The client no longer waits for its earlier commands."""
    kept = (
        (client, serial)
        for client, serial in host.open_requests
        if client != command.client or serial >= command.serial
    )
    return replace(host, open_requests=(*kept, (command.client, command.serial)))


class Responder:
    """Sends the messages of one event, but only one response for each open request."""

    def __init__(self, host: Host, send: Callable[[Address, Outgoing], None]) -> None:
        self._requests, self._send = list(host.open_requests), send

    def send_all(self, source: Address, messages: Outgoing) -> None:
        """Send messages, except for responses that no client has asked this server for."""
        wanted = []
        for target, message in messages:
            if isinstance(message, ClientResponse | NotLeader):
                if (target, message.serial) not in self._requests:
                    continue
                self._requests.remove((target, message.serial))
            wanted.append((target, message))
        self._send(source, tuple(wanted))

    def without_answered(self, host: Host) -> Host:
        """Return the host without the requests that it has answered."""
        if len(self._requests) == len(host.open_requests):
            return host
        return replace(host, open_requests=tuple(self._requests))

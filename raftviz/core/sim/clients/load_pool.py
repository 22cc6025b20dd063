"""The clients that send the writes of a load.

A session allows one open request, so each write gets an idle client, and the pool grows when none is idle. The
clients of a site share what they know about the leader, like the connections of one client library.

An event changes only one client. So the one that learns something notes it with the time, and the newest note
counts. ``LoadPool`` is only an index, which any state can rebuild.
"""

from collections import defaultdict
from collections.abc import Mapping
from heapq import heappop, heappush

from msgspec.structs import replace

from raftviz.core.sim.clients import client as clients
from raftviz.core.sim.clients.client import Client, LoadNotes
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.links.sites import Sites
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import LOAD_CLIENTS, Address
from raftviz.raft.messages import ClientResponse, NotLeader
from raftviz.raft.reasons import Because, Explanation
from raftviz.raft.state_machine import SESSION_EXPIRED, numbered_booking


class LoadPool:
    """An index of the load's clients among ``everyone``. Call ``note`` after each change of one."""

    def __init__(self, everyone: Mapping[Address, Client], sites: Sites) -> None:
        self._clients, self._sites = everyone, sites
        self.writes = 0
        """The number of writes that have begun."""
        self._unread = 0
        """How many of the pool's addresses ``idle_client`` has looked at."""
        self._idle: dict[str, list[int]] = defaultdict(list)
        """For each site, a heap with the numbers of the idle clients among those."""
        self._newest: dict[str, tuple[int, Address, int]] = {}
        """For each site, the time, the author and the leader of the newest note."""
        for client in everyone.values():
            self.note(None, client)

    def note(self, before: Client | None, after: Client) -> None:
        """Update the index after a client has changed."""
        if (notes := after.load) is None:
            return
        site = self._sites.site_of(after.id)
        self.writes = max(self.writes, notes.number)
        newest = self._newest.get(site, (0, 0, 0))
        if (notes.learned_us, after.id) >= newest[:2]:
            self._newest[site] = notes.learned_us, after.id, notes.leader
        is_read = LOAD_CLIENTS.index(after.id) < self._unread
        if is_read and before and before.operation and not after.operation:
            heappush(self._idle[site], -after.id)

    def take_client(self) -> Client:
        """Return the first idle client of the site whose turn it is. It can be a new one."""
        names = self._sites.load_sites or ("",)
        idle = self._idle[names[self.writes % len(names)]]
        while not idle:
            address = LOAD_CLIENTS[self._unread]
            self._unread += 1
            if address not in self._clients or not self._clients[address].operation:
                heappush(self._idle[self._sites.site_of(address)], -address)
        address = -heappop(idle)
        return self._clients.get(address) or Client(address)

    def leader_for(self, client: Address) -> int:
        """Return the server that the clients of this one's site take for the leader, or 0."""
        return self._newest.get(self._sites.site_of(client), (0, 0, 0))[2]


def begin_write(
    client: Client, number: int, server: int, now_us: int, deadline_us: int, settings: Settings
) -> tuple[Client, Because]:
    """Send the load's write with this number to ``server``."""
    machine = settings.options.machine
    if machine == "seats":
        text = numbered_booking(number)
    else:
        own_number = client.answered + 1 if machine == "lock" else number
        text = clients.generate_command(machine, "xyz"[number % 3], own_number, client.id)
    old = client.load or LoadNotes()
    notes = LoadNotes(number, now_us, now_us + deadline_us, 0, old.leader, old.learned_us)
    after, because = clients.send_request(client, text, server, now_us, settings)
    return _with_notes(after, notes), because


def retry_or_give_up(
    client: Client, leader: int, now_us: int, settings: Settings
) -> tuple[Client, Because]:
    """Handle a client's timer. ``leader`` is the server that its site takes for the leader, or 0."""
    notes, operation = client.load, client.operation
    assert notes is not None
    assert operation is not None
    if leader == operation.asked and notes.rejections < operation.attempts:
        leader, notes = 0, replace(notes, leader=0, learned_us=now_us)
    if now_us >= notes.ends_us:
        values = {"me": client.id, "command": client.waiting or operation.command.text}
        after = replace(client, operation=None, wake_us=NEVER, waiting="", load=notes)
        return after, (Explanation(clients.GIVE_UP, values),)
    informed = replace(client, leader=leader)
    after, because = clients.time_out(informed, settings.servers, now_us, settings)
    return _with_notes(after, notes), because


def receive_response(
    client: Client, flight: Flight, leader: int, now_us: int, settings: Settings
) -> tuple[Client, Because]:
    """Handle a response. ``leader`` is the server that the client's site takes for the leader, or 0."""
    notes, operation, message = client.load, client.operation, flight.message
    assert notes is not None
    assert isinstance(message, ClientResponse | NotLeader)
    if operation is None or message.serial != operation.command.serial:
        return client, (Explanation(clients.LATE_ANSWER, {"me": client.id}),)
    after, because = clients.receive_response(client, message, now_us, settings)
    if isinstance(message, ClientResponse):
        rejections = 0 if client.waiting else notes.rejections
        if message.result == SESSION_EXPIRED:
            rejections += 1
        notes = replace(notes, rejections=rejections, leader=flight.source, learned_us=now_us)
        return _with_notes(after, notes), because
    notes = replace(notes, rejections=notes.rejections + 1)
    if leader in (0, flight.source):
        notes = replace(notes, leader=after.leader, learned_us=now_us)
    # An attempt that the deadline cuts short would turn a clear failure into an unknown result.
    if after.wake_us + 3 * (now_us - flight.sent_us) > notes.ends_us:
        after = replace(after, wake_us=notes.ends_us)
    return _with_notes(after, notes), because


def _with_notes(client: Client, notes: LoadNotes) -> Client:
    """Return a client with these notes, whose timer expires at the deadline at the latest."""
    wake_us = min(client.wake_us, notes.ends_us) if client.operation else NEVER
    return replace(client, load=notes, leader=0, wake_us=wake_us)

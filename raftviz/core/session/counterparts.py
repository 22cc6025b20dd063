"""Adapt an action of an old branch, so that it means the same on a new branch.

If S2 led the old branch and S4 leads the new one, the two servers swap parts: “crash S2” becomes
“crash S4”, and a later “restart S2” becomes “restart S4”.
"""

from contextlib import suppress
from itertools import count

import attrs

from raftviz.core.session.leadership import working_leader
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.action import NoEffect
from raftviz.core.sim.actions.clients import with_own_client
from raftviz.core.sim.actions.messages import without_message_id
from raftviz.core.sim.actions.possible_moves import booking, next_command
from raftviz.core.sim.actions.targets import resolve
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.world import World
from raftviz.raft.addresses import Address
from raftviz.raft.state_machine import passenger_of


class Counterparts:
    """Knows which server, client and passenger of the ``world`` stands for each one of the old branch."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._addresses: dict[Address, Address] = {}
        self._bookings: dict[str, str] = {}

    def adapted(self, act: acts.Action, old: World, part: Address) -> acts.Action:
        """Return the action for the new branch. In the ``old`` world, it changed this ``part``."""
        self._follow_roles(act, old)
        new = without_message_id(act).with_targets(self._counterpart)
        if isinstance(new, acts.Request) and part < 0:
            return self._without_collision(new, old, part)
        if isinstance(new, acts.Wake):
            return attrs.evolve(new, client=-self._addresses.get(-new.client, -new.client))
        return act if _has_same_groups(act, new) else new

    def note(self, old: Record, new: Record) -> None:
        """Remember which client sent a repeated request, or which server an action created."""
        if old.part < 0 and new.part < 0:
            self._addresses[old.part] = new.part
        elif old.creates_server and new.creates_server:
            self._assign(old.part, new.part)

    def _counterpart(self, target: acts.Target) -> acts.Target:
        return self._addresses.get(target, target) if isinstance(target, int) else target

    def _follow_roles(self, act: acts.Action, old: World) -> None:
        """Keep an action on the leader at the leader, and an action on another server away from it."""
        before, now = working_leader(old), working_leader(self._world)
        if before and now and (before in act.targets or now in map(self._counterpart, act.targets)):
            self._assign(before, now)
        for role in (target for target in act.targets if target in acts.ROLES):
            with suppress(NoEffect):
                self._assign(resolve(old, role), resolve(self._world, role))

    def _assign(self, old: int, new: int) -> None:
        """Give a server another counterpart. The server that had this counterpart gets the free one."""
        other = next((server for server, known in self._addresses.items() if known == new), new)
        self._addresses[other] = self._addresses.get(old, old)
        self._addresses[old] = new

    def _without_collision(self, act: acts.Request, old: World, client: Address) -> acts.Action:
        """Return a request that uses neither a busy client nor the passenger or client of an added booking."""
        world, command = self._world, act.command
        is_busy = client in world.clients and world.clients[client].operation is not None
        if not passenger_of(command):
            return attrs.evolve(act, client=None) if is_busy else act
        earlier, booked = _bookings_on(old.branch), _bookings_on(world.branch)
        added = {text: sender for text, sender in booked.items() if text not in earlier}
        if command in added:
            taken = {text for branch in world.history.visible for text in _bookings_on(branch)}
            free = (text for text in map(booking, count()) if text not in taken | booked.keys())
            self._bookings[command] = next_command(world, "seats", free)
        if command in self._bookings or is_busy or client in added.values():
            command = self._bookings.get(command, command)
            return with_own_client(attrs.evolve(act, command=command, client=None), world)
        if world.client_index.idle_client().id == client:
            return act
        return attrs.evolve(act, client=-client)


def _bookings_on(branch: Branch) -> dict[str, Address]:
    """Return the client of each booking that an action has sent."""
    return {
        record.event.act.command: record.part
        for record in branch.acts(0, len(branch))
        if isinstance(record.event, ActionPerformed)
        and isinstance(record.event.act, acts.Request)
        and passenger_of(record.event.act.command)
        and not record.event.note
    }


def _has_same_groups(old: acts.Action, new: acts.Action) -> bool:
    """Return whether two partitions or membership changes only list their servers in another order."""
    if isinstance(old, acts.Partition) and isinstance(new, acts.Partition):
        before, after = ([*map(frozenset, act.groups)] for act in (old, new))
        return before == after if old.one_way else set(before) == set(after)
    if isinstance(old, acts.ChangeMembers) and isinstance(new, acts.ChangeMembers):
        return (set(old.voters), old.server) == (set(new.voters), new.server)
    return False

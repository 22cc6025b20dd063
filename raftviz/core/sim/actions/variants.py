"""The actions that enable or disable deliberate bugs in the Raft algorithm."""

from typing import ClassVar

import attrs

from raftviz.core.sim import fault_reasons as faults
from raftviz.core.sim.actions.action import (
    Action,
    ActionContext,
    ActionError,
    NoEffect,
    Target,
    VariantName,
)
from raftviz.core.sim.actions.settings import FOR, chosen_server, for_server
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import NETWORK
from raftviz.core.sim.links.network import Network
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name
from raftviz.raft.reasons import Explanation, Reason


@attrs.frozen
class VariantAction(Action):
    """An action that enables or disables a deliberate bug on all servers or on one server."""

    variant: VariantName
    is_named: bool = attrs.field(default=True, eq=False)
    """Whether the user sees the name of the bug.

    In some lessons, students must find the bug themselves.
    """
    server: Target | None = attrs.field(default=None, metadata=FOR | {"absent": "on all servers"})

    reason: ClassVar[Reason]
    unchanged: ClassVar[str]
    """What is true of the bug if the action changes nothing."""

    def check_names(self, servers: int) -> None:
        """Raise ActionError if the bug or the server does not exist."""
        from raftviz.raft.variants import known_variant  # noqa: PLC0415 - slow to import, and rarely needed

        Action.check_names(self, servers)
        if known_variant(self.variant) is None:
            raise ActionError(f"there's no bug named “{self.variant}”")

    def check(self, context: ActionContext) -> None:
        """Raise NoEffect if the action would not change the bugs of any server."""
        self._network_after(context)

    def perform(self, world: World) -> None:
        """Change the bugs."""
        from raftviz.raft.variants import variant_named  # noqa: PLC0415 - slow to import, and rarely needed

        values = {
            "why": variant_named(self.variant).title,
            **for_server(chosen_server(self, world)),
        }
        because = (Explanation(self.reason, values),) if self.is_named else ()
        world.record(ActionPerformed(self), -1, NETWORK, self._network_after(world), because)

    def _network_after(self, context: ActionContext) -> Network:
        before, server = context.network, chosen_server(self, context)
        if server:
            own = {**before.server_variants, server: self._changed(before.variants_of(server))}
            own = {server: on for server, on in sorted(own.items()) if on != before.variants}
            after = attrs.evolve(before, server_variants=own)
        else:
            after = before.with_variants(self._changed)
        if after == before:
            where = f" on {name(server)}" if server else ""
            raise NoEffect(f"the “{self.variant}” bug is {self.unchanged}{where}")
        return after

    def _changed(self, on: tuple[str, ...]) -> tuple[str, ...]:
        """Return the bugs of a server after the action. ``on`` are its bugs before the action."""
        raise NotImplementedError


@attrs.frozen
class EnableVariant(VariantAction):
    """Turn on a bug in the algorithm."""

    word = "variant-on"
    phrase = "enable {variant}{server}"
    activity = "enable bugs"
    reason = faults.BREAK_RULE
    unchanged = "already enabled"

    def _changed(self, on: tuple[str, ...]) -> tuple[str, ...]:
        from raftviz.raft.variants import with_variant  # noqa: PLC0415 - slow to import, and rarely needed

        try:
            return on if self.variant in on else with_variant(on, self.variant)
        except ValueError as error:
            raise NoEffect(str(error)) from error


@attrs.frozen
class DisableVariant(VariantAction):
    """Turn off a bug in the algorithm."""

    word = "variant-off"
    phrase = "disable {variant}{server}"
    activity = "disable bugs"
    reason = faults.MEND_RULE
    unchanged = "not enabled"

    def _changed(self, on: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(variant for variant in on if variant != self.variant)

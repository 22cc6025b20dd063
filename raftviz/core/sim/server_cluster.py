"""Create the ``Cluster`` that the algorithm of one server receives, with the server's current settings."""

from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

import attrs

from raftviz.core.sim.links.network import Network
from raftviz.core.sim.message_rules import MESSAGE_RULES, MessageHandler
from raftviz.core.sim.server_settings import settings_of, with_timers
from raftviz.core.sim.settings import Settings
from raftviz.raft.cluster import Cluster
from raftviz.raft.rules import Rules


def with_settings(
    initial: Cluster, settings: Settings, network: Network, server: int = 0
) -> Cluster:
    """Return a cluster with the options and timers of a server, or of all servers for the server 0.

    Each server derives the duration of its leases and of CheckQuorum from its own timers, because it
    does not know the timers of the others.
    """
    options = network.current_options(initial.options, server)
    if not network.timing_of(server):
        return initial if options is initial.options else attrs.evolve(initial, options=options)
    own = settings_of(settings, network, server)
    timed = with_timers(settings, own).cluster
    return attrs.evolve(
        initial,
        options=options,
        timeout_beats=timed.timeout_beats,
        lease_beats=timed.lease_beats,
        applies_later=own.apply_us > 0,
    )


def without_extra_check(rules: Rules) -> Rules:
    """Return the rules without ``keeps_committed``, which would hide the effects of a wrong decision."""
    return attrs.evolve(rules, keeps_committed=lambda _conflict, _commit_index: True)


@lru_cache(maxsize=256)
def replaced_rules(variants: tuple[str, ...]) -> frozenset[str]:
    """Return the names of the functions in ``Rules`` that these variants replace."""
    if not variants:
        return frozenset()
    from raftviz.raft.variants import known_variant  # noqa: PLC0415 - slow to import, and rarely needed

    known = filter(None, map(known_variant, variants))
    return frozenset(rule for variant in known for rule in variant.replacements)


def with_rules(
    cluster: Cluster, variants: tuple[str, ...], own: Mapping[str, Callable[..., Any]]
) -> Cluster:
    """Return a cluster with these bugs and with the functions that the user wrote.

    A function of the user applies even if a bug changes the same rule.
    """
    if not variants and not own:
        return cluster
    from raftviz.raft.variants import rules_with  # noqa: PLC0415 - slow to import, and rarely needed
    from raftviz.raft.variants.variant import with_replacements  # noqa: PLC0415 - the same

    rules = rules_with(variants)
    if not own:
        return attrs.evolve(cluster, rules=rules)
    fields = {name: rule for name, rule in own.items() if name not in MESSAGE_RULES}
    handler = MessageHandler(own) if len(fields) < len(own) else None
    return attrs.evolve(cluster, rules=with_replacements(rules, fields), message_handler=handler)

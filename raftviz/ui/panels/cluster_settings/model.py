"""What the popover shows for the whole cluster, one server or one link, and the actions that it creates."""

import attrs

from raftviz.core.explain.event_words.setting_text import quality_of_server
from raftviz.core.session.selection import Picked, PickedLink, PickedServer, server_of
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.network import with_quality
from raftviz.core.sim.actions.settings import TimingAction, network_with
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import NO_LOAD, Load, Network
from raftviz.core.sim.server_settings import settings_of, timing_warning
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import US_PER_S
from raftviz.ui.panels.cluster_settings.rows import Group, SettingRow, SettingValues, Span

Scope = PickedServer | PickedLink | None
"""The object to which the sliders apply. None means the whole cluster."""

HEADINGS: dict[Group, str] = {
    "links": "All links", "servers": "All servers", "clients": "Clients", "options": "Options",
    "start": "Fixed at the start",
}  # fmt: skip
"""The headings of the groups for the whole cluster."""


@attrs.frozen
class RowState:
    """A row at one moment. ``obstacle`` says why the user cannot change the value, or is empty.

    The button *Reset* sets the value to ``default``. In a recording, the value can be unknown.
    """

    span: Span
    default: Span
    obstacle: str
    is_known: bool


def scope_of(selected: Picked | None) -> Scope:
    """Return the selected server or link, or None. Clients and their links have no settings."""
    if isinstance(selected, PickedLink):
        return selected if min(selected.source, selected.target) > 0 else None
    server = server_of(selected)
    return PickedServer(server) if server else None


def default_scope(moment: Moment, selected: Picked | None) -> Scope:
    """Return ``scope_of``, but no stopped server, which is usually selected because the user stopped it."""
    scope = scope_of(selected)
    host = moment.state.hosts.get(scope.id) if isinstance(scope, PickedServer) else None
    return None if host and not host.is_up else scope


def scope_name(moment: Moment, scope: PickedServer | PickedLink) -> str:
    """Return the name of a server or a link, such as “S2” or “S1 ↔ S2”."""
    name = moment.naming.name
    if isinstance(scope, PickedServer):
        return name(scope.id)
    return f"{name(scope.source)} ↔ {name(scope.target)}"


def headings(moment: Moment, scope: Scope) -> dict[Group, str]:
    """Return the heading of each group of rows that applies to the scope."""
    if scope is None:
        # A recording can lack the settings with which its servers started.
        return {
            g: text
            for g, text in HEADINGS.items()
            if g != "start" or not moment.history.is_recording
        }
    name = scope_name(moment, scope)
    if isinstance(scope, PickedLink):
        return {"links": f"Link {name}", "clients": "Clients"}
    links = f"Links between {name} and the other servers"
    return {
        "links": links,
        "servers": f"Server {name}",
        "clients": "Clients",
        "options": f"Options for {name}",
    }


def row_states(session: Session, rows: tuple[SettingRow, ...], scope: Scope) -> list[RowState]:
    """Return the state of each row at the displayed time.

    The default of a server or a link is the value of all others. The default of the cluster is its value
    at the start.
    """
    moment = session.moment
    network = moment.state.network
    now = _values(moment, network, scope)
    default = _values(moment, network if scope else moment.history.start.network, None)
    default = attrs.evolve(
        default,
        requests=_per_second(moment.history.settings.requests_us),
        load=moment.history.start.network.load,
    )
    states = []
    for row in rows:
        reason = session.obstacle(type(row.action(row.span(now))))
        is_known = not (reason and session.is_recording)
        states.append(RowState(row.span(now), row.span(default), reason, is_known))
    return states


def start_values(settings: Settings) -> SettingValues:
    """Return the values of the sliders at the start of a cluster."""
    server = settings_of(settings, settings.network, 0)
    return SettingValues(
        settings.quality, server, _per_second(settings.requests_us), settings.network.load
    )


def _values(moment: Moment, network: Network, scope: Scope) -> SettingValues:
    settings, server, quality = moment.grown_settings, scope_server(scope), network.quality
    if isinstance(scope, PickedLink):
        quality = network.quality_of(scope.source, scope.target)
    elif server:
        quality = quality_of_server(settings, network, server)
    every_us = max((client.every_us for client in moment.state.clients.values()), default=0)
    return SettingValues(
        quality, settings_of(settings, network, server), _per_second(every_us), network.load
    )


def _per_second(every_us: int) -> int:
    return max(1, US_PER_S // every_us) if every_us else 0


def scope_server(scope: Scope) -> int:
    """Return the server to which the settings apply, or 0."""
    return scope.id if isinstance(scope, PickedServer) else 0


def action_for(row: SettingRow, span: Span, scope: Scope, load: Load = NO_LOAD) -> acts.Action:
    """Return the action that sets the value of a row in a scope. A new deadline keeps the rate of the ``load``."""
    act = row.action(span)
    if isinstance(act, acts.SetLoad) and act.deadline_us:
        return attrs.evolve(act, rate=load.rate)
    if scope is None or row.group == "clients":
        return act
    place: dict[str, object] = {"server": scope_server(scope)}
    if isinstance(scope, PickedLink):
        place = {"link": (scope.source, scope.target)}
    return attrs.evolve(act, **place)


def warning(moment: Moment, scope: Scope, planned: acts.Action | None = None) -> str:
    """Return a sentence if the timing is unsuitable for Raft (§5.6), now or after a ``planned`` action."""
    if moment.secrecy.hides_conclusions or moment.history.is_recording:
        return ""
    settings, network = moment.grown_settings, moment.network
    if isinstance(planned, acts.SetLatency):
        network = with_quality(
            moment.state, planned.link, planned.server, latency_us=planned.latency_us
        )
    elif isinstance(planned, TimingAction):
        setting, new = planned.setting, planned.new_value
        network = network_with(settings, network, scope_server(scope), setting, new) or network
    senders = (max(0, sender) for sender, _ in network.links)
    servers = (
        (scope_server(scope),)
        if scope_server(scope)
        else sorted({0, *network.overrides, *network.later_links, *senders})
    )
    warnings = (timing_warning(settings, network, server) for server in servers)
    return next(filter(None, warnings), "")

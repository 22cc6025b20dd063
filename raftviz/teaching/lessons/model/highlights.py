"""Finds the servers and entries that a ``{watch}`` names, such as ``S1``, ``leader`` and ``S1 3``."""

from collections.abc import Sequence

from raftviz.core.session.selection import Picked, PickedEntry, PickedServer
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.history import Moment


def named_servers(names: Sequence[str], moment: Moment) -> list[int]:
    """Return the servers among these names."""
    known = {f"S{number}": number for number in moment.state.hosts}
    if leader := leader_of(moment.state.hosts):
        known["leader"] = leader.id
    return [known[name] for name in names if name in known]


def highlighted_objects(names: Sequence[str], moment: Moment) -> list[Picked]:
    """Return the named servers and entries, except for servers that can answer an open question."""
    servers, unmarked = named_servers(names, moment), moment.secrecy.unmarked_servers
    marked: list[Picked] = [PickedServer(server) for server in servers if server not in unmarked]
    for word, _, index in (name.partition(" ") for name in names):
        for server in named_servers([word], moment) if index else ():
            term = moment.state.hosts[server].server.log.term_at(int(index))
            marked.append(PickedEntry(server, int(index), term or 0))
    return marked

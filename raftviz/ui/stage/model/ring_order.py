"""The order of the servers on the ring, in which the members of each side of a partition are neighbors.

A whole network has its servers in the order of their sites and numbers. Each partition starts from the order that it
finds, so a cut that the user draws through the ring moves no server.
"""

from functools import lru_cache, reduce
from heapq import nlargest
from itertools import chain, groupby, islice, permutations, product

from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.partition import Groups, groups_of
from raftviz.core.sim.links.sites import Sites

Order = tuple[int, ...]
"""The servers, clockwise from the top of the ring."""

_MOST_SEARCHED = 40
"""The number of earlier changes of the network that can affect the order."""

_MOST_TRIES = 50_000
"""The limit of the search for an order. With up to nine servers, the search is complete."""

_MOST_IN_SITE = 24
"""The most orders that are tried for the servers of one site."""


def ring_at(moment: Moment, servers: Order) -> tuple[Groups, Order]:
    """Return the sides that the ring shows, and its order.

    A student decides in a ring without a tear, and the answer must not move the servers. So a partition that
    is older than the decision has barriers instead, unless the members of each side are already neighbors.
    """
    if sites := moment.network.sites:
        return _ring_of_sites(sites, servers, groups_of(servers, moment.network))
    branch, count, decided = moment.branch, moment.count, moment.staging.decided_count
    partitions = [groups_of(servers, moment.network)]
    for _ in range(_MOST_SEARCHED):
        number = branch.last_new_network(count)
        if number is None or number < decided or (len(partitions) > 1 and not partitions[0]):
            if decided and partitions[0] and with_neighbors(servers, partitions[0]) != servers:
                partitions[0] = ()
            break
        before, count = groups_of(servers, moment.history.network_at(branch, number)), number
        if before != partitions[0]:
            partitions.insert(0, before)
    groups = partitions[-1]
    return groups, reduce(with_neighbors, partitions, servers) if groups else servers


@lru_cache(maxsize=32)
def _ring_of_sites(sites: Sites, servers: Order, groups: Groups) -> tuple[Groups, Order]:
    """Keep the servers of each site together. If the sides then can't be neighbors, they have no tear."""
    homes = [[it for it in servers if sites.site_of(it) == name] for name in sites.names]
    group_of = {server: group for group in groups for server in group}

    def orders_in(home: list[int]) -> list[Order]:
        parts = [
            [*part] for _, part in groupby(sorted(home, key=group_of.__getitem__), group_of.get)
        ]
        return [tuple(chain(*order)) for order in islice(permutations(parts), _MOST_IN_SITE)]

    usual = tuple(chain(*homes))
    if not groups or _are_neighbors(usual, groups):
        return groups, usual
    first, *others = map(orders_in, homes)
    orders = (
        tuple(chain(*parts)) for rest in permutations(others) for parts in product(first, *rest)
    )
    fitting = (order for order in islice(orders, _MOST_TRIES) if _are_neighbors(order, groups))
    return next(((groups, order) for order in fitting), ((), usual))


def _are_neighbors(order: Order, groups: Groups) -> bool:
    """Return whether the servers of each group stand together."""
    group_of = {server: group for group in groups for server in group}
    found = [*map(group_of.get, order)]
    return sum(group != found[at - 1] for at, group in enumerate(found)) <= len(groups)


@lru_cache(maxsize=128)
def with_neighbors(order: Order, groups: Groups) -> Order:
    """Return an order in which each group stands together, and as few servers as possible have moved."""
    if _are_neighbors(order, groups):
        return order

    def effort(new: Order) -> tuple[int, int]:
        ways = [abs(at - order.index(server)) for at, server in enumerate(new)]
        return sum(map(bool, ways)), sum(min(way, len(order) - way) for way in ways)

    return min((_filled(order, places) for places in _best_arcs(order, groups)), key=effort)


def _filled(order: Order, places: Groups) -> Order:
    """Return the order in which each place has a server of its group. A server stays if it can."""
    wanted = [*zip(order, places, strict=True)]
    moving = {
        group: iter([server for server, other in wanted if server in group and other != group])
        for group in {*places}
    }
    return tuple([server if server in group else next(moving[group]) for server, group in wanted])


def _best_arcs(order: Order, groups: Groups) -> list[Groups]:
    """From each first place, line up the groups so that most servers stay. A result has the group of each place."""
    best: dict[tuple[int, frozenset[Order]], tuple[int, Groups]]
    best = {(first, frozenset()): (0, ()) for first in range(len(order))}
    for _ in groups:
        begun = nlargest(1 + _MOST_TRIES // len(groups) ** 2, best.items(), lambda row: row[1][0])
        best = {}
        for ((first, used), (staying, places)), group in product(begun, groups):
            if group not in used:
                arc = (order * 2)[first + len(places) :][: len(group)]
                key, total = (first, used | {group}), staying + len({*arc} & {*group})
                if key not in best or total > best[key][0]:
                    best[key] = total, places + (group,) * len(group)
    return [places[-first:] + places[:-first] for (first, _), (_, places) in best.items()]

"""The offers for messages, links and partitions."""

from collections.abc import Iterator
from functools import partial

from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.event_words.event_text import flight_words
from raftviz.core.offers.offer import Offer, group_of, offer_of
from raftviz.core.offers.side_moves import isolate, move_to, other_sides, rejoin
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.targets import selector_of
from raftviz.core.sim.history import Moment
from raftviz.core.sim.links.network import Flight, HeldFlight
from raftviz.core.sim.units import ms
from raftviz.raft.sentences import capitalized

DELAY_US = ms(30)
"""How much later a message arrives after *Delay*, in µs."""

_MOST_MESSAGES = 8


def message_offers(moment: Moment, flight: Flight) -> Iterator[Offer]:
    """Yield what can be done to a message in flight."""
    choice, message = selector_of(flight), message_words(moment, flight)

    def offer(id_: str, verb: str, action: acts.Action, *, has_button: bool = True) -> Offer:
        return offer_of(moment, (id_, verb, f"{verb} {message}"), action, has_button=has_button)

    yield offer("drop", "Drop", acts.Drop(choice))
    if isinstance(flight, HeldFlight):
        yield offer("hold", "Release", acts.Release(choice))
    else:
        yield offer("hold", "Hold", acts.Hold(choice))
    yield offer_of(
        moment, ("deliver", "Deliver now", f"Deliver {message} now"), acts.Deliver(choice)
    )
    yield offer("duplicate", "Duplicate", acts.Duplicate(choice), has_button=False)
    yield offer("delay", "Delay", acts.Delay(choice, DELAY_US), has_button=False)
    if min(flight.source, flight.target) > 0:  # The link of a client cannot be cut.
        yield group_of(
            "link",
            "Link",
            partial(link_offers, moment, flight.source, flight.target),
            has_button=False,
        )


def message_words(moment: Moment, flight: Flight) -> str:
    """Return the name of a message, without the ideas that the place hides."""
    return shown_text(flight_words(flight, moment.naming), moment) or "the message"


def messages_of(moment: Moment, address: int) -> Iterator[Offer]:
    """Yield a group for each of the oldest messages from or to a server or client. The ring can be hidden."""
    flights = [
        flight
        for _, flight in sorted(moment.state.flights.items())
        if address in (flight.source, flight.target)
    ]
    for flight in flights[:_MOST_MESSAGES]:
        title = str(capitalized(message_words(moment, flight)))
        yield group_of("message", title, partial(message_offers, moment, flight))


def link_offers(moment: Moment, first: int, second: int) -> Iterator[Offer]:
    """Yield the cuts of a link, and then their repairs: in both directions, and in each one alone."""
    network, name = moment.network, moment.naming.name
    for kind in (acts.Cut, acts.Restore):
        verb = kind.word.capitalize()
        for source, target, both in (
            (first, second, True),
            (first, second, False),
            (second, first, False),
        ):
            is_cut = network.is_cut(source, target) and (not both or network.is_cut(target, source))
            obstacle = "those messages are already blocked" if is_cut and kind is acts.Cut else ""
            ends = f"{name(source)} {'↔' if both else '→'} {name(target)}"
            id_ = f"{kind.word}-{'link' if both else 'one-way'}"
            yield offer_of(
                moment,
                (id_, f"{verb} {ends}", f"{verb} the link {ends}"),
                kind(source, target, both),
                obstacle,
            )


def side_offers(moment: Moment, server: int) -> tuple[Offer, Offer]:
    """Return *Isolate* and *Rejoin*. For a server on a small side, *Rejoin* comes first."""
    state, name = moment.state, moment.naming.name(server)
    leaving = _side_move(moment, ("isolate", "Isolate", f"Isolate {name}"), isolate(state, server))
    way_back = rejoin(state, server)
    joining = _side_move(moment, ("rejoin", "Rejoin", f"Move {name} to the largest side"), way_back)
    sizes = [*map(len, other_sides(state, server))]
    is_outside = way_back is not None and len(state.hosts) - sum(sizes) <= sizes[0]
    return (joining, leaving) if is_outside else (leaving, joining)


def _side_move(moment: Moment, names: tuple[str, str, str], move: acts.Action | None) -> Offer:
    obstacle = "" if move else "this wouldn't change the partition"
    has_others = moment.secrecy.shows("other_servers")
    return offer_of(moment, names, move or acts.Partition(()), obstacle, has_button=has_others)


def network_offers(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield the other changes of the network around a server."""
    yield group_of("isolate-with", "Isolate with", partial(_pairs, moment, server))
    yield group_of("move-server", "Move to another side", partial(_sides, moment, server))
    yield group_of("links", "One link", partial(_links, moment, server))
    name = moment.naming.name(server)
    others = tuple(other for other in moment.servers if other != server)
    for way, sources, targets in (("from", (server,), others), ("to", others, (server,))):
        is_cut = all(
            moment.network.is_cut(source, target) for source in sources for target in targets
        )
        names = f"cut-{way}", f"Cut links {way} {name}", f"Cut all links {way} {name} (one-way)"
        action = acts.Partition((sources, targets), one_way=True)
        yield offer_of(
            moment, names, action, "those messages are already blocked" if is_cut else ""
        )
    yield side_offers(moment, server)[1]
    yield heal_offer(moment)


def heal_offer(moment: Moment) -> Offer:
    """Return the end of all partitions and cuts."""
    return offer_of(moment, ("heal", "Heal", "Heal the network"), acts.Heal())


def _pairs(moment: Moment, server: int) -> Iterator[Offer]:
    """Yield the partitions that put a server and one other on a side. The rest keep their sides."""
    name, groups = moment.naming.name, moment.network.groups
    for other in moment.servers:
        pair = {server, other}
        sides = (
            tuple(sorted(side)) for side in (pair, *(group - pair for group in groups)) if side
        )
        move = None if other == server or pair in groups else acts.Partition(tuple(sides))
        yield _side_move(
            moment,
            ("isolate-pair", name(other), f"Isolate {name(server)} and {name(other)} together"),
            move,
        ).for_server(other)


def _sides(moment: Moment, server: int) -> Iterator[Offer]:
    name = moment.naming.name(server)
    for side in other_sides(moment.state, server):
        others = moment.naming.names(side)
        yield _side_move(
            moment,
            ("join", f"Join {others}", f"Move {name} to the side with {others}"),
            move_to(moment.state, server, side),
        )


def _links(moment: Moment, server: int) -> Iterator[Offer]:
    for other in moment.servers:
        yield group_of(
            "link-to",
            f"To {moment.naming.name(other)}",
            partial(link_offers, moment, server, other),
        ).for_server(other)

"""Decide at random when messages arrive, and whether they are lost, duplicated or reordered."""

from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.sim.keyed_random import KeyedRandom, Purpose
from raftviz.core.sim.links.network import REORDER_FACTOR, Flight, Link, Network

CUT_PLACE = 0.5
"""The position on a cut link at which messages are lost. The diagram shows the cut there."""

_LOSS_PLACES = (20, 80)
"""The range of positions on a link, in percent, at which messages are lost at random.

At these positions, the user can see the loss in the diagram.
"""

_SALT_OF_COPY = 1000
"""The copy of a duplicated message needs another random latency than the message."""


class Route:
    """What one direction of a link does to messages, as long as the network does not change."""

    def __init__(self, network: Network, link: Link, chance: KeyedRandom) -> None:
        self._chance = chance
        self._quality = quality = network.quality_of(*link)
        self._is_cut = network.is_cut(*link)
        self.latency_us = chance.series(*quality.latency_us, Purpose.LATENCY, *link)
        """Return the latency of a message, given the time at which it is sent and its salt."""
        self.has_faults = bool(self._is_cut or quality.loss or quality.duplicate or quality.reorder)

    def with_faults(self, flight: Flight, salt: int) -> Iterator[Flight]:
        """Yield the message, which may now be delayed or marked as lost. If it is duplicated, also yield the copy."""
        chance, quality, now = self._chance, self._quality, flight.sent_us
        key = (flight.source, flight.target, now, salt)
        if quality.reorder and chance.happens(quality.reorder, Purpose.REORDER, *key):
            delay_us = REORDER_FACTOR * quality.latency_us[1]
            flight = replace(flight, arrives_us=flight.arrives_us + delay_us)
        takes_us = flight.arrives_us - now
        if self._is_cut:
            flight = replace(flight, lost_us=now + round(takes_us * CUT_PLACE), lost_why="cut")
        elif quality.loss and chance.happens(quality.loss, Purpose.LOSS, *key):
            place = chance.between(*_LOSS_PLACES, Purpose.LOSS_PLACE, *key)
            flight = replace(flight, lost_us=now + takes_us * place // 100, lost_why="loss")
        yield flight
        if quality.duplicate and chance.happens(quality.duplicate, Purpose.DUPLICATE, *key):
            later_us = self.latency_us(now, salt + _SALT_OF_COPY)
            yield replace(flight, id=flight.id + 1, arrives_us=flight.arrives_us + later_us)

"""The thing at which a teacher points on a slide, and the page of its actions that the bar shows."""

from collections.abc import Iterator
from itertools import combinations

from PySide6.QtCore import QObject, Signal

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import Offer, possible
from raftviz.core.session.detour import Detour
from raftviz.core.session.selection import (
    Picked,
    PickedClient,
    PickedCommit,
    PickedEntry,
    PickedLink,
    PickedMessage,
    PickedServer,
    PickedSite,
    server_of,
)
from raftviz.core.sim.history import Moment
from raftviz.teaching.slides.what_if.bar_pages import BarPage, first_page
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.teaching.slides.what_if.detours import BACK, Detours

CLUSTER = "Cluster"
NOT_NOW = "“{}” isn't possible because {}."
IDLE_CLIENT = "{} has nothing to send. To write or read, click a server."
NO_ACTION = "There's nothing you can do with {} right now."

_NEWEST_ENTRIES = 3
"""Tab reaches this number of entries at the end of a log."""


def _has_actions(moment: Moment, thing: Picked | None) -> bool:
    return not all(offer.obstacle for offer in offers_for(moment, thing))


def things_at(moment: Moment) -> Iterator[Picked | None]:
    """Yield all that a teacher can act on, in the order of the Tab key. None is the whole cluster."""
    state = moment.state
    yield from map(PickedServer, state.hosts)
    others: list[Picked] = [*map(PickedMessage, sorted(state.flights))]
    others += map(PickedClient, state.clients)
    for server, host in state.hosts.items():
        log = host.server.log
        first = max(log.snapshot_index, log.last_index - _NEWEST_ENTRIES) + 1
        entries = enumerate(log.slice(first, log.last_index), first)
        others += (PickedEntry(server, index, entry.term) for index, entry in entries)
    others += (PickedLink(*ends) for ends in combinations(state.hosts, 2))
    yield from (thing for thing in others if _has_actions(moment, thing))
    yield None


def _name_of(moment: Moment, thing: Picked | None) -> str:
    name = moment.naming.name
    match thing:
        case PickedMessage(flight_id=number):
            flight = moment.state.flights[number]
            return f"{name(flight.source)} → {name(flight.target)}"
        case PickedLink(source=source, target=target):
            return f"{name(source)} ↔ {name(target)}"
        case PickedEntry(server=server, index=index):
            return f"{name(server)} #{index}"
        case PickedCommit(index=index):
            return f"#{index}"
        case PickedSite(name=site):
            return site
    owner = thing.id if isinstance(thing, PickedClient) else server_of(thing)
    return name(owner) if owner else CLUSTER


class SlidePointer(QObject):
    """Pointing only selects. The first action begins a detour."""

    changed = Signal()
    ended = Signal()

    def __init__(self, context: AppContext, detours: Detours) -> None:
        super().__init__(detours)
        self._controller, self._modes, self._detours = context.controller, context.modes, detours
        self.is_active = False
        self.name = ""
        self.page = BarPage()
        self.path: list[int] = []
        """The buttons that have led from the first page to the present one."""
        self._thing: Picked | None = None
        self._controller.selection_changed.connect(self._follow_selection)
        for signal in (self._controller.state_changed, self._controller.playback_changed):
            signal.connect(self._follow_state)
        detours.left.connect(self.end)
        detours.begun.connect(self._end_in_story)

    def point_at(self, thing: Picked | None) -> None:
        """Pause, and show the actions for a thing, or for None those for the whole cluster."""
        controller, detours = self._controller, self._detours
        if isinstance(thing, PickedMessage):  # It must not arrive first.
            detours.pause()
        else:
            detours.pause_for_choice()
        if obstacle := detours.obstacle:
            detours.refused.emit(obstacle)
            return
        if controller.session.is_recording or detours.is_voting():
            detours.begin()
        if not (self.is_active or detours.current):
            self._modes.enter(Mode(BACK, lambda: self.is_active, self.end), has_hint=True)
        self.is_active, self._thing, self.path = True, thing, []
        controller.select(thing)
        self._read()

    def point_at_next(self, step: int) -> None:
        """Point at the next thing, or for -1 at the previous one."""
        things: list[Picked | None] = (
            [None] if self._detours.obstacle else [*things_at(self._detours.position)]
        )
        is_known = self.is_active and self._thing in things
        place = things.index(self._thing) + step if is_known else min(step, 0)
        self.point_at(things[place % len(things)])

    def choose(self, place: int) -> None:
        """Perform or open the action with this index. If it is impossible, say why."""
        if self._detours.is_playing:
            self._detours.rest()
        if self.page.opened(place):
            self.path.append(place)
            self._read()
        elif place < len(self.page.shown):
            offer = self.page.shown[place]
            if offer.obstacle:
                self._refuse(offer)
            else:
                self.path = []
                self._detours.perform(offer.action, offer.after)
                self._read()

    def choose_server(self, thing: Picked | None) -> bool:
        """If the bar lists the server of a thing, choose it or say why not. Otherwise return False."""
        server, shown = server_of(thing), len(self.page.shown)
        for place, offer in enumerate((*self.page.shown, *self.page.rest)):
            if server and offer.server == server and not offer.obstacle:
                self.choose(min(place, shown))
                return place < shown or self.choose_server(thing)
        for offer in (*self.page.shown, *self.page.rest):
            if self.path and server and offer.server == server:
                self._refuse(offer)
                return True
        return False

    def _refuse(self, offer: Offer) -> None:
        self._detours.refused.emit(NOT_NOW.format(offer.label.rstrip("…"), offer.obstacle))

    def go_back(self) -> None:
        """Return to the previous page. On the first one, stop pointing."""
        if self.path:
            self.path.pop()
            self._read()
        else:
            self.end()

    def end(self) -> None:
        """Stop pointing."""
        if self.is_active:
            self.is_active, self.name, self.page, self.path = False, "", BarPage(), []
            self._controller.select(None)
            self.ended.emit()
            self.changed.emit()

    def _end_in_story(self) -> None:
        if not isinstance(self._detours.current, Detour):
            self.end()

    def _follow_selection(self) -> None:
        selected = self._controller.selected
        if self.is_active and selected not in (None, self._thing):
            self._thing, self.path = selected, []
            self._read()

    def _follow_state(self) -> None:
        if not self._controller.session.playback.playing:
            self._read()

    def _read(self) -> None:
        if not self.is_active:
            return
        if self._detours.obstacle or self._detours.is_voting():
            self.end()
            return
        moment, thing = self._detours.position, self._thing
        if (server := server_of(thing)) and not _has_actions(moment, thing):
            thing = PickedServer(server)
        offers = [*offers_for(moment, thing)]
        if not offers or (isinstance(thing, PickedMessage) and not _has_actions(moment, thing)):
            # The message is gone, or an undo has removed the thing.
            self.end()
            return
        self.name = _name_of(moment, thing)
        if thing and not possible(offers):
            words = IDLE_CLIENT if isinstance(thing, PickedClient) else NO_ACTION
            self.name = words.format(self.name)
        self.page = first_page(offers)
        for depth, place in enumerate(self.path):
            if (following := self.page.opened(place)) is None:
                del self.path[depth:]
                break
            if place < len(self.page.shown):
                self.name = f"{_name_of(moment, thing)}: {self.page.shown[place].label}"
            self.page = following
        self.changed.emit()

"""One item in the list of what can be done to a thing: an action, or a group of further items."""

from collections.abc import Callable, Iterable, Iterator
from functools import cached_property

import attrs

from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.history import Moment


@attrs.frozen(eq=False)
class Offer:
    """An action with its words. If the window has a command for it, ``id`` is the id of this command.

    Lists are made at each event, so the action and the choices are found only when they are needed.
    """

    id: str
    label: str
    """The short text for a button beside the thing, such as “Snapshot”."""
    title: str
    """The text for menus and the search, which names the thing: “Take a snapshot on S2”."""
    obstacle: str = ""
    """Why the action is not possible now, or an empty text."""
    find_action: Callable[[], acts.Action] | None = None
    find_choices: "Callable[[], Iterable[Offer]]" = tuple
    after: tuple[acts.Action, ...] = ()
    """The actions that prepare this one."""
    has_button: bool = True
    """If an action is rare, or a lesson has not introduced it, cards and *Selection* keep it behind “…”."""
    server: int = 0
    """In a list of servers, the server for which this item stands."""
    past: Moment | None = None
    """The earlier moment at which the action happens, unless it happens at the displayed time."""

    def at(self, past: Moment) -> "Offer":
        """Return this offer, and its choices, for an earlier moment."""
        return attrs.evolve(
            self, past=past, find_choices=lambda: (choice.at(past) for choice in self.choices)
        )

    def for_server(self, server: int) -> "Offer":
        """Return this offer as an item in a list of servers."""
        return attrs.evolve(self, server=server)

    @property
    def is_group(self) -> bool:
        """Whether the offer has ``choices`` instead of an ``action``."""
        return self.find_action is None

    @cached_property
    def action(self) -> acts.Action:
        """What the offer does."""
        assert self.find_action is not None
        return self.find_action()

    @cached_property
    def choices(self) -> "tuple[Offer, ...]":
        """The items of a group, also those that are not possible now."""
        return tuple(self.find_choices())


def offer_of(
    moment: Moment,
    names: tuple[str, str, str],
    action: acts.Action,
    obstacle: str = "",
    *,
    has_button: bool = True,
) -> Offer:
    """Return the offer of an action. ``names`` are the id, the label and the title.

    ``obstacle`` is a reason against it that neither the place nor the action itself knows.
    """
    obstacle = (
        moment.permissions.obstacle(*action.needed_permissions)
        or obstacle
        or action.why_not(moment.state, moment.naming)
    )
    return Offer(*names, obstacle, lambda: action, has_button=has_button)


def group_of(
    id_: str, title: str, find_choices: Callable[[], Iterable[Offer]], *, has_button: bool = True
) -> Offer:
    """Return a group. It is possible if one of its choices is."""
    is_possible = any(not choice.obstacle for choice in find_choices())
    obstacle = "" if is_possible else f"there's nothing to choose under “{title}…” right now"
    return Offer(id_, f"{title}…", title, obstacle, None, find_choices, has_button=has_button)


def possible(offers: Iterable[Offer]) -> list[Offer]:
    """Return the offers that have no obstacle."""
    return [offer for offer in offers if not offer.obstacle]


def leaves(offers: Iterable[Offer]) -> Iterator[Offer]:
    """Yield all possible actions, also those inside groups."""
    for offer in possible(offers):
        yield from leaves(offer.choices) if offer.is_group else (offer,)

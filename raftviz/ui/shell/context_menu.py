"""The context menu of a thing: its offers, and then the commands that open a panel or a dialog for it."""

from collections.abc import Collection, Iterator
from functools import partial

from PySide6.QtCore import QPoint
from PySide6.QtGui import QAction

from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import Offer, possible
from raftviz.core.session import selection
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.panels.history.branch_controller import BranchController
from raftviz.ui.stage.offer_menu import offer_entries

_BRANCH = ("futures", "how-likely", "open-branch", "bookmark")

_MORE: dict[type, tuple[str, ...]] = {
    selection.PickedServer: (
        "type-request",
        "take-over",
        "change-members",
        "load",
        "server-variants",
    ),
    selection.PickedClient: ("type-request", *_BRANCH),
    selection.PickedEntry: ("open-branch", "bookmark"),
    selection.PickedCommit: ("open-branch", "bookmark"),
    selection.PickedVote: ("open-branch", "bookmark"),
}

_OF_CLUSTER = ("why", "type-request", "partition", "partition-one-way", "load", "act")


def context_actions(
    context: AppContext, picked: object, buttons: Collection[str] = ()
) -> Iterator[QAction]:
    """Select a thing, and yield the entries of its context menu, except those with the ids of ``buttons``."""
    controller, actions, branches = (
        context.controller,
        context.actions,
        context.get(BranchController),
    )
    if not isinstance(picked, selection.Picked):
        offers = possible(offers_for(controller.actions.acting_moment, None))
        yield from (actions[offer.id] for offer in offers)
        yield from (actions[command] for command in _OF_CLUSTER)
        yield branches.submenu("Branch", [actions[command] for command in _BRANCH])
        return
    if (
        isinstance(picked, selection.PickedServer)
        and not controller.actions.acting_moment.staging.hides_moves
    ):
        controller.finish_playing_move()
    controller.select(picked)
    context.update_actions()
    others = (offer for offer in controller.actions.offers if offer.id not in buttons)
    yield from offer_entries(
        others, controller.actions.take, context.window, partial(_command_of, context)
    )
    separator = QAction(context.window)
    separator.setSeparator(True)
    yield separator
    if isinstance(picked, selection.PickedLink | selection.PickedSite):
        yield actions["load"]
        return
    yield actions["why"]
    if not buttons:  # The buttons are in that panel.
        yield actions["inspector"]
    more = [actions[command] for command in _MORE.get(type(picked), ())]
    if isinstance(picked, selection.PickedMessage):
        more += branches.sending_actions(picked.flight_id)
    if more:
        yield branches.submenu("More", more)


def _command_of(context: AppContext, offer: Offer) -> QAction | None:
    return (
        context.actions.get(offer.id)
        if context.controller.actions.offer(offer.id) is offer
        else None
    )


def show_all_actions(context: AppContext, at: QPoint, buttons: Collection[str] = ()) -> None:
    """Open the context menu of the selected thing, without what the ``buttons`` beside it already offer."""
    entries = context_actions(context, context.controller.selected, buttons)
    context.get(BranchController).pop_up(entries, at)

"""The offers of the cards at their places, without a widget."""

from raftviz.ui.stage.logs.moves.offers import MoveOffers, visible_cards
from raftviz.ui.stage.model.cards.moves import CardMoves


def placed_offers(state, table, grid):
    offers = CardMoves(state, table).offers(visible_cards(table, grid), adds_servers=True)
    return MoveOffers(offers, table, grid)

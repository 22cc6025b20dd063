"""The measures with which lessons and slides let the cards be arranged."""

from raftviz.ui.stage.logs.grid import LogsRoom

LOSE_OR_HOLD = "Lose or hold…"


def lesson_room(room: LogsRoom) -> LogsRoom:
    """Return the measures beside a text, which can point at any entry."""
    return room._replace(prefers_entries=True, has_narrow_ends=True, most_links=1)


def slide_room(room: LogsRoom) -> LogsRoom:
    """Return the measures for a hall."""
    return room._replace(
        fits_contents=True,
        prefers_entries=True,
        has_bar=True,
        most_links=1,
        facts_ink="text",
        has_key_of_cards=True,
    )


def mishaps_link(room: LogsRoom) -> str:
    """Return the longest text for the link below the cards that leaves space for the key."""
    if room.width < 42 * room.size:
        return "Lose…"
    return "Lose or hold a message…" if room.width >= 54 * room.size else LOSE_OR_HOLD

"""The measures with which lessons and slides let the cards be arranged."""

from raftviz.ui.stage.logs.grid import LogsRoom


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

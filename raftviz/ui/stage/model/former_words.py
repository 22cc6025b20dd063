"""The words that earlier releases drew on the stage. The pointers of users' lessons still quote them."""

from raftviz.core.sim.needs import former_wordings

REWORDED = (
    ("committed to #{index}", "committed"),
    ("committed this", "committed"),
    ("vote?", "vote {server}?"),
    ("stored", "still saving"),
    ("{count} confirmed", "{count} copy counted"),
    ("{count} confirmed", "{count} copies counted"),
    ("but has not saved it", "but its snapshot differs"),
    ("by the changed rule", "in term {term}"),
)
"""Former words and their successors, oldest first. A placeholder stands for one name, number or range."""


def wordings_of(text: str, quote: str) -> list[str]:
    """Return a drawn text and the wordings that it had in earlier releases."""
    return former_wordings(text, quote, REWORDED)

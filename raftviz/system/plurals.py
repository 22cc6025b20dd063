"""Write numbers with their nouns, such as ``1 entry`` and ``2 entries``, and ordinals such as ``2nd``."""


def plural(noun: str) -> str:
    """Return the plural of a regular English noun, such as ``entries`` for ``entry``."""
    if noun.endswith("y") and noun[-2] not in "aeiou":
        return f"{noun[:-1]}ies"
    return f"{noun}es" if noun.endswith(("s", "x", "ch", "sh")) else f"{noun}s"


def counted(number: int, noun: str) -> str:
    """Return a number with its noun, such as ``1 event`` or ``1,024 events``."""
    return f"{number:,} {noun if number == 1 else plural(noun)}"


def ordinal(number: int) -> str:
    """Return an ordinal number, such as ``2nd`` or ``11th``."""
    ending = (
        "th" if 10 <= number % 100 <= 20 else {1: "st", 2: "nd", 3: "rd"}.get(number % 10, "th")
    )
    return f"{number}{ending}"

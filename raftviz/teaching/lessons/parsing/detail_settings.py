"""Read the settings ``show`` and ``hide``, with which a lesson, a step or a slide names details."""

from collections.abc import Callable, Collection, Mapping

from raftviz.core.scenario.typed_text import comma_separated, known_word
from raftviz.core.sim.details import DETAIL_TITLES, DetailChange, Details
from raftviz.system.input_errors import ScriptError, did_you_mean

_SHELVES: Details = frozenset({"memory", "disks"})
"""The details that ``hide: shelves`` hides for a question: each server's memory and disk."""


def read_details(
    settings: Mapping[str, tuple[str, int]],
    error: Callable[[str, int], ScriptError],
    can_hide: Collection[str] = (),
) -> DetailChange:
    """Return the details that the settings name. Raises ScriptError.

    Each setting has a text, and a place for ``error``. ``can_hide`` has further words that ``hide`` accepts.
    """

    def named(key: str, known: Collection[str]) -> set[str | None]:
        text, at = settings.get(key, ("", 0))
        words = {word: known_word(word, known) for word in comma_separated(text) if word}
        for word in (word for word, found in words.items() if found is None):
            hint = did_you_mean(word, known) or f". Choose from {', '.join(known)}"
            raise error(f"unknown detail “{word}” in “{key}”{hint}", at)
        return {*words.values()}

    def details(words: set[str | None]) -> Details:
        return frozenset(title for title in DETAIL_TITLES if title in words)

    shown = details(named("show", DETAIL_TITLES))
    hidden = named("hide", (*can_hide, "shelves", *DETAIL_TITLES))
    spoiling = _SHELVES if "shelves" in hidden else frozenset()
    change = DetailChange(shown, details(hidden), named=shown, spoiling=spoiling)
    if both := change.shown & change.hidden:
        message = f"“{min(both)}” is in both “show” and “hide”; remove it from one of them"
        raise error(message, settings["hide"][1])
    return _implied(change).then(change)


def _implied(change: DetailChange) -> DetailChange:
    """Return what follows for the state machines if a text does not name them. They reveal each commit."""
    values: Details = frozenset({"values"})
    if "commit_index" in change.shown:
        return DetailChange(shown=values)
    if change.hidden & {"terms", "commits", "commit_index"}:
        return DetailChange(hidden=values)
    return DetailChange()

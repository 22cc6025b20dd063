"""The words for entries and commands in a sentence."""

from collections.abc import Sequence

from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Entry
from raftviz.raft.sentences import Mention, Phrase, about_entries, enumerated, say
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.text_rules import for_display

MOST_NAMED = 2
"""The most entries whose contents a sentence names."""

_MOST_WITH_BOOKINGS = 4


def entries_words(entries: Sequence[Entry], namesakes: Sequence[Entry] = ()) -> Phrase:
    """Return entries in a few words: “x=1 and y=2”, “x=1 (#2) and x=1 (#3)” or “5 entries”.

    An entry also gets its index if it could be taken for one of the ``namesakes``.
    """
    if len(entries) > MOST_NAMED:
        return about_entries(f"{len(entries):,} entries", entries[0].index, entries[-1].index)
    names = [*map(_entry_words, (*entries, *namesakes))]
    return enumerated(
        _naming(f"{name} (#{entry.index})" if names.count(name) > 1 else name, entry)
        for entry, name in zip(entries, names, strict=False)
    )


def distinct_entries_words(
    entries: Sequence[Entry], term: int = 0, others: Sequence[Entry] = ()
) -> Phrase:
    """Like ``entries_words``, but give the indexes of many entries, and of no-ops from before this term."""
    few = entries if len(entries) <= _MOST_WITH_BOOKINGS else ()
    bookings = {name: entry for entry in few if (name := passenger_of(entry.text))}
    commands = [entry.text for entry in few if entry.command]
    namesakes = [other for other in others if other.text in commands and other not in few]
    if len(bookings) == len(entries) > 1 and not namesakes:
        names = (_naming(for_display(name), entry) for name, entry in bookings.items())
        return say("the bookings for {passengers}", passengers=enumerated(names))
    is_ambiguous = len({*commands}) < len(commands) + len(namesakes)
    if len(entries) > MOST_NAMED and (is_ambiguous or not bookings):
        first, last = entries[0].index, entries[-1].index
        has_gaps = last - first >= len(entries)
        return (
            entries_words(entries)
            if has_gaps
            else about_entries(f"entries {first}–{last}", first, last)
        )
    if is_ambiguous:
        return entries_words(entries, namesakes)
    if sum(not (entry.command or entry.configuration) for entry in entries) > 1:
        term = entries[-1].term + 1  # Each of several no-ops needs its index.
    return enumerated(_naming(_distinct_words(entry, term), entry) for entry in entries)


def _naming(words: str, entry: Entry) -> Phrase:
    return Phrase((words,), mention=Mention("entry", (entry.index,), entry.term))


def _distinct_words(entry: Entry, term: int) -> str:
    if entry.configuration:
        return f"the membership change (#{entry.index})"
    is_old_no_op = entry.command is None and entry.term < term
    return f"the no-op (#{entry.index})" if is_old_no_op else _entry_words(entry)


def _entry_words(entry: Entry) -> str:
    if entry.command is UNKNOWN_COMMAND or entry.configuration:
        return f"entry {entry.index}"
    return quoted_command(entry.text) if entry.command else "the no-op"


def quoted_command(text: str) -> str:
    """Return a command for a sentence. It needs quotation marks, unless it looks like ``x=1`` or is a booking."""
    words = command_words(text)
    return words if passenger_of(text) or ("=" in words and " " not in words) else f"“{words}”"

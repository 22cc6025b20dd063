"""The words for servers and entries in the sentences about a consequence."""

from collections.abc import Sequence

from raftviz.raft.addresses import name
from raftviz.raft.log import Entry
from raftviz.raft.state_machine import command_words
from raftviz.system.word_lists import listed

_MOST_ENTRIES = 3


def server_words(me: int, *servers: int) -> str:
    """Return the names of servers, with a mark for the server ``me``: “S1 and S3 (you)”."""
    ordered = sorted({*servers})
    return listed(f"{name(server)} (you)" if server == me else name(server) for server in ordered)


def entries_words(entries: Sequence[Entry]) -> str:
    """Return the commands of entries, such as “x=1 and y=2”."""
    if len(entries) > _MOST_ENTRIES:
        return f"the entries {entries[0].index} to {entries[-1].index}"
    return listed(map(entry_words, entries))


def entry_words(entry: Entry, rival: Entry | None = None) -> str:
    """Return the command of an entry. Add its term if the command does not tell it from ``rival``."""
    if entry.configuration is not None:
        return f"the membership change of term {entry.term}"
    if entry.command is None:
        return f"the no-op of term {entry.term}"
    if rival is not None and command_words(rival.text) == command_words(entry.text):
        return f"{command_words(entry.text)} of term {entry.term}"
    return command_words(entry.text)

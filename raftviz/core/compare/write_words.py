"""Put the counts of writes and the longest stall into words, the same in the window and the terminal."""

from raftviz.core.compare.write_counts import Stall, WriteCounts
from raftviz.core.sim.history import Moment
from raftviz.core.sim.server_settings import client_timeout_us
from raftviz.core.sim.units import duration_words, json_ms
from raftviz.system.plurals import counted


def counts_words(counts: WriteCounts) -> str:
    """Return a clause such as “97 writes succeeded, 0 failed, and 61 have an unknown result”."""
    verb = "has" if counts.unknown == 1 else "have"
    return (
        f"{counted(counts.succeeded, 'write')} succeeded, {counts.failed:,} failed, "
        f"and {counts.unknown:,} {verb} an unknown result"
    )


def stall_words(stall: Stall) -> str:
    """Return a stall's length, such as “more than 900 ms”."""
    return stall.length_us.words(duration_words)


def is_stall_notable(stall: Stall, moment: Moment) -> bool:
    """Return whether a stall is worth telling even without a load, because a client timed out during it."""
    history, network = moment.history, moment.network
    has_clock = history.times.is_exact and not network.is_whiteboard
    is_complete = history.recording is None or history.recording.complete
    timeout_us = client_timeout_us(history.settings, network)
    return has_clock and is_complete and stall.length_us.number > timeout_us


def writes_summary(counts: WriteCounts, moment: Moment) -> str:
    """Return the counts under a load and the longest stall, or "" if neither is worth telling."""
    stall, sentences = counts.stall, []
    if counts.has_load:
        still_open = f" ({counts.open:,} still open)" if counts.open else ""
        sentences.append(f"{counts_words(counts)}{still_open}.")
    if counts.has_load or is_stall_notable(stall, moment):
        start = moment.history.times.number(stall.start_us, 0)
        sentences.append(f"Longest stall: {stall_words(stall)}, starting at {start} ms.")
    return " ".join(sentences)


def writes_as_json(counts: WriteCounts) -> dict[str, object]:
    """Return the counts as JSON data. If the stall was cut off, its length is only a lower bound."""
    stall = counts.stall
    return {
        "succeeded": counts.succeeded,
        "failed": counts.failed,
        "unknown": counts.unknown,
        "open": counts.open,
        "longest_stall": {
            "start_ms": json_ms(stall.start_us),
            "length_ms": json_ms(stall.length_us.number),
            "is_cut_off": stall.is_cut_off,
        },
    }

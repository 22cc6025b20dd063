"""A short form for the lines of a log, which needs neither a file nor a pattern.

A line is ``WRAPPER > PROGRAM; WORDS``, with the times of the wrapper and of the program. Only the
second time is required, and ``-`` means that it is missing. The words are a server such as ``S1``,
a term such as ``t2``, a host such as ``@b``, an event such as ``start``, and ``?`` if no pattern
recognizes the line.
"""

from raftviz.extras.report.observations import Writer
from raftviz.extras.report.times.line_order import LineOrder
from raftviz.extras.report.times.line_times import TIMED, LineTimes
from raftviz.extras.report.times.log_times import read_time


def ordered(*lines: str, pid: str = "") -> tuple[LineTimes, LineOrder]:
    """Return the completed times of some lines, and their order."""
    rows = LineTimes()
    for number, line in enumerate(lines, 1):
        times, _, words = line.partition(";")
        outer, _, own = times.encode().rpartition(b">")
        facts = dict(map(_fact, words.split()))
        writer = Writer(host=facts.pop("host", ""), pid=pid)
        rows.add(number, writer, read_time(own), read_time(outer), None if "?" in words else facts)
    order = LineOrder(rows)
    list(order.working())
    return rows, order


def _fact(word: str) -> tuple[str, str]:
    if word.startswith("t"):
        return "term", word[1:]
    return {"S": "server", "@": "host"}.get(word[0], "event"), word


def known_us(rows: LineTimes) -> list[int | None]:
    """Return the time of each line, or None if it is unknown."""
    pairs = zip(rows.times_us, rows.flags, strict=True)
    return [time_us if flags & TIMED else None for time_us, flags in pairs]


def times_us(*texts: str) -> list[int | None]:
    """Return the times that these texts mean, and None for ``-``."""
    return [(stamp := read_time(text.encode())) and stamp.time_us for text in texts]

"""The sentences for a program that ends, or does not answer ``init``."""

import re
from collections.abc import Sequence

_ERROR = re.compile(
    r"^(?:panic|fatal|error)\b|panicked at|\w(?:Error|Exception)\b|^Exception\b|not found$"
)
_CHANGING = re.compile(r"0x[0-9a-f]+|\d[\d/T:.,-]{6,}\d|(?<=' )\(\d+\)")
"""Addresses, times and ids, which differ between runs."""


def exit_sentence(code: int | None, lines: Sequence[str], *, is_ready: bool) -> str:
    """Return the same sentence for each crash with the same cause. ``lines`` are from standard error."""
    if code is None:
        event = "closed its standard output"
    elif code < 0:
        event = f"was killed by signal {-code}"
    else:
        event = f"exited with code {code}"
    when = "" if is_ready else " before answering “init”"
    errors = [line for line in lines if _ERROR.search(line) and not line.startswith(" ")]
    cause = f": {_CHANGING.sub('…', errors[-1]).rstrip('.:')}" if errors and code else ""
    return f"The program {event}{when}{cause}."


NO_OUTPUT = (
    "The program didn't print anything after receiving “init”. Reply with “init_ok”, and flush standard "
    "output after each line."
)
ONLY_OTHER_TEXT = (
    "The program printed other text instead of an “init_ok” message. As in Maelstrom, it must print one JSON "
    "message per line."
)
NO_INIT_OK = "The program sent messages but didn't answer “init” with “init_ok”."
OTHER_TEXT = (
    "The program printed other text between its messages, and raftviz skipped it. Print that text to standard "
    "error instead."
)
HANG = "The program hangs: it has stopped reading standard input."
HANG_AT_CLIENT = (
    "The program hangs: it has stopped reading standard input and hasn't answered any client. It must handle "
    "“read” and “write” from Maelstrom's lin-kv workload."
)
TIME_LIMIT = (
    "The check reached its time limit. It runs faster if your program starts quickly and uses election "
    "timeouts of about one second."
)
FLOOD = "The program is flooding standard output."
ODD_ID = "The program sent a message whose “msg_id” or “in_reply_to” isn't an integer."
SERVICE = (
    "The program uses Maelstrom's “{}” service, but raftviz can only check programs that implement Raft "
    "themselves."
)

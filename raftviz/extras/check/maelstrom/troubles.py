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
        event = f"was ended by signal {-code}"
    else:
        event = f"ended with exit code {code}"
    when = "" if is_ready else " before it answered “init”"
    errors = [line for line in lines if _ERROR.search(line) and not line.startswith(" ")]
    cause = f": {_CHANGING.sub('…', errors[-1]).rstrip('.:')}" if errors and code else ""
    return f"The program {event}{when}{cause}."


NO_OUTPUT = (
    "The program printed nothing after the message “init”: "
    "answer with “init_ok”, and flush the standard output after each line."
)
ONLY_OTHER_TEXT = (
    "The program printed other text instead of the message “init_ok”: "
    "it must print one JSON message in each line, as in Maelstrom."
)
NO_INIT_OK = "The program sent messages, but did not answer “init” with “init_ok”."
OTHER_TEXT = (
    "The program printed other text among its messages, which raftviz skipped: "
    "print such text to the standard error."
)
HANG = "The program hangs: it has stopped reading its standard input."
HANG_AT_CLIENT = (
    "The program hangs: it has stopped reading its standard input, and has never answered a client. "
    "It must handle “read” and “write” of Maelstrom's workload lin-kv."
)
TIME_LIMIT = (
    "The check has reached its time limit. "
    "It is faster if the program starts quickly, and has election timeouts of about one second."
)
FLOOD = "The program floods its standard output."
ODD_ID = "The program sent a message whose “msg_id” or “in_reply_to” is not an integer."
SERVICE = (
    "The program uses Maelstrom's service “{}”, but raftviz checks only programs "
    "that implement Raft themselves."
)

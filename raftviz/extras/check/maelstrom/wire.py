"""Read and write the lines of Maelstrom's protocol."""

import json
from collections.abc import Mapping
from typing import Any, NamedTuple

ID_FIELDS = ("msg_id", "in_reply_to")
SERVICES = ("lin-kv", "seq-kv", "lww-kv", "lin-tso")
KEY_DOES_NOT_EXIST = "20"
"""The code of this error. Some programs write it as a text."""


class WireMessage(NamedTuple):
    """A message whose body has a ``type``. The addresses can be any JSON value."""

    src: Any
    dest: Any
    body: Mapping[str, Any]


def address_of(server: int) -> str:
    """Return the node id of a server. Maelstrom counts from 0, and programs use this number as an index."""
    return f"n{server - 1}"


def line_of(message: WireMessage, number: int) -> bytes:
    """Return a message as a line. Maelstrom numbers all messages, and some programs need this field."""
    return json.dumps({"id": number, **message._asdict()}, separators=(",", ":")).encode()


def messages_in(line: bytes) -> list[WireMessage]:
    """Return the message in a line, or none if it has other text. Threads can print several in one line."""
    text, messages = line.decode("utf-8-sig", "replace").strip(), []
    decoder = json.JSONDecoder()
    while text:
        try:
            value, end = decoder.raw_decode(text)
        except (ValueError, RecursionError):
            return []
        match value:
            case {"dest": dest, "body": {"type": str()} as body}:
                messages.append(WireMessage(value.get("src"), dest, body))
            case _:
                return []
        text = text[end:].lstrip()
    return messages

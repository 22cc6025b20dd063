"""The forms of the names of servers: how lines write them, and how people see them."""

import re
from functools import lru_cache

from raftviz.core.recordings.address_map import is_reserved
from raftviz.core.recordings.schema import NOBODY
from raftviz.system.text_rules import LONGEST_NAME, elided, without_control_characters

_NOBODY = ("", "-", "-1", "none", "nil", "<nil>", "null", NOBODY)

_ADDRESS = re.compile(r".*:\d+")

_ID = re.compile(r"(?i:[0-9a-f]{8,}(-[0-9a-f]+)*)|(?=.+[A-Z])(?=.*[a-z])[A-Za-z0-9]{8}")
"""Hexadecimal ids, UUIDs, and the ids of NATS."""

_SERVER_FILE = re.compile(
    r"([a-z]|node|server|srv|host|member|peer|master|infra|etcd|consul|nomad|vault|nats|kafka)[-_]?\d\d?",
    re.IGNORECASE,
)

_PROGRAM_FILES = ("etcd", "k3s", "rke2", "consul", "nomad", "vault", "nats", "kafka", "server")

_LONGEST_DECIMAL_NAME = 15


@lru_cache(maxsize=4096)
def names_in(text: str) -> tuple[str, ...]:
    """Return the names of one server in a fact, such as its id and its address. A port can stand alone."""
    names = map(_plain, text.replace(" :", ":").split())
    return tuple(name for name in names if name.lower() not in _NOBODY)


@lru_cache(maxsize=1024)
def members_in(text: str) -> tuple[str, ...]:
    """Return the servers in a list of members, such as ``"n1","n2"`` or ``1:{},2:{}``."""
    return tuple(map(_plain, re.findall(r"[\w.-]+(?::\d+)?", text)))


def _plain(name: str) -> str:
    """Return a name as other lines write it."""
    name = name.strip("'\"\\").removeprefix("http://").removeprefix("https://").rstrip("/")
    # etcd writes ids as hexadecimal numbers, except in the list of the members.
    is_decimal = _LONGEST_DECIMAL_NAME + 1 < len(name) <= len(str(2**64)) and name.isdecimal()
    return f"{int(name):x}" if is_decimal else name


@lru_cache(maxsize=4096)
def form_of(name: str) -> str:
    """Return “address”, “id” for a long id that people do not remember, or “word”."""
    if _ADDRESS.fullmatch(name):
        return "address"
    return "id" if _ID.fullmatch(name) else "word"


def is_server_file(stem: str) -> bool:
    """Return whether a file is named like a server, as “n1” and “node-2” are, but “incident” is not."""
    return _SERVER_FILE.fullmatch(stem) is not None


def is_program_file(stem: str) -> bool:
    """Return whether a file has the name under which one process writes its log, such as “vault”."""
    return stem.lower() in _PROGRAM_FILES


def allowed_name(name: str) -> str:
    """Return a name that a server in a recording can have."""
    name = without_control_characters(f"server {name}" if is_reserved(name) else name)
    return elided(name, LONGEST_NAME)


def natural_order(name: str) -> list[tuple[int, str]]:
    """Return a key that sorts “n10” after “n9”."""
    parts = re.split(r"(\d{1,18})", name)
    return [(int(part), "") if part.isdecimal() else (-1, part) for part in parts]

"""Give the values in lines one form, whichever way a program writes them.

A value that cannot be read is left out, so that it is unknown and never 0.
"""

import re
from collections.abc import Callable, Mapping
from functools import lru_cache

NO_SERVER = "-"
"""The value of a fact about a server if the line says that there is no such server."""

_NOBODY = re.compile(
    r"-1|-|none|nil|<nil>|null|nobody|undefined|n/a|4294967295|18446744073709551615",
    re.IGNORECASE,
)

_ANY_ADDRESS = re.compile(r"(?:https?://)?(?:\[::\]|0\.0\.0\.0|):\d+")
"""A server listens on such an address, but all other servers can have the same one."""

_REDACTED = re.compile(
    r"""(?: x{3,} | \*+ | [<\[{(]*(?:redacted|hidden|masked|removed|snip)[>\]})]*
      | <(?:ip|host|addr)[a-z_-]*> | ip(?:[_-]?addr(?:ess)?)?(?=:)
      | (?:[\dx*]{1,4}\.){3}[x*]+ | [x*]{4,}(?:-[x*]+)+ ) (?::[\dx*]+)?""",
    re.IGNORECASE | re.VERBOSE,
)
"""What people write instead of an address or an id. They write the same for different servers."""

_MOST_DIGITS = 18

_LONGEST_ERROR = 300

_DURATION_PART = re.compile(r"(\d{1,18}(?:\.\d{1,18})?) ?(ms|us|µs|ns|h|m|s|)")

_UNITS_MS = {"h": 3_600_000, "m": 60_000, "s": 1_000, "ms": 1, "us": 1e-3, "µs": 1e-3, "ns": 1e-6}

_HOW = {
    how: re.compile(rf"(?<![\w.-])(?:{words})(?![\w-]|\.\w)")
    for how, words in {
        "name": "no such host|lookup",
        "timeout": "timeout|timed out|deadline exceeded",
        "tls": "tls|x509|certificates?|ssl",
        "refused": "refused",
        "route": "no route to host|network is unreachable|host is unreachable",
        "closed": "eof|reset by peer|broken pipe|closed",
    }.items()
}
"""The ways in which a connection can fail, with words of their errors. The first one that fits counts.

A part of a host's name, as in “db-ssl-1”, is no such word.
"""


def duration_us(text: str, unit: str = "ms") -> int | None:
    """Return a duration such as “1.5s”, “1m30s” or “300”, or None. A plain number has the given unit."""
    total, at = 0.0, 0
    while (part := _DURATION_PART.match(text, at)) and at < _LONGEST_ERROR:
        total += float(part[1]) * _UNITS_MS[part[2] or unit]
        at = part.end()
        if not part[2]:
            break
    return round(total * 1_000) if at and not text[at : at + 1].isdecimal() else None


def plain_duration(text: str, unit: str = "ms") -> str:
    """Return a duration in the form “1500ms”, or "" if the text is no duration."""
    found = duration_us(text, unit)
    return "" if found is None else f"{found / 1_000:.3f}".rstrip("0").rstrip(".") + "ms"


def plain_number(text: str) -> str:
    """Return a term or an index, or "" if the text is no such number."""
    return text if text.isascii() and text.isdecimal() and len(text) <= _MOST_DIGITS else ""


@lru_cache(maxsize=1024)
def own_names(text: str) -> str:
    """Return the names of a server without those that do not distinguish it from other servers."""
    return " ".join(
        name
        for name in text.split()
        if not (_ANY_ADDRESS.fullmatch(name) or _REDACTED.fullmatch(name))
    )


@lru_cache(maxsize=1024)
def other_names(text: str) -> str:
    """Return the names of a server, or ``NO_SERVER`` for a word that means no server, such as -1."""
    return NO_SERVER if _NOBODY.fullmatch(text.strip()) else own_names(text)


def hexadecimal(text: str) -> str:
    """Return decimal ids as hexadecimal ones."""
    return " ".join(f"{int(number):x}" for number in re.findall(r"[0-9]{1,20}", text))


def short_error(text: str) -> str:
    """Return the text of an error without the escapes of JSON, and not longer than a sentence."""
    return text[:_LONGEST_ERROR].replace("\\u003e", ">").replace('\\"', '"').strip()


def plain_facts(facts: dict[str, str], forms: Mapping[str, Callable[[str], str]]) -> dict[str, str]:
    """Bring facts into their forms, and add what follows from them. This changes ``facts``."""
    error = facts.get("error", "").lower()
    for key, form in forms.items():
        if key in facts:
            if value := form(facts[key]):
                facts[key] = value
            else:
                del facts[key]
    if error and "unreachable" in facts and "how" not in facts:
        for how, words in _HOW.items():
            if words.search(error):
                facts["how"] = how
                break
    if "candidate_index" in facts:
        own = facts.get("log_term"), facts.get("index")
        theirs = facts.pop("candidate_log_term", None), facts.pop("candidate_index")
        numbers = [int(number) for number in (*own, *theirs) if number]
        if len(numbers) == len(own) * 2 and numbers[2:] < numbers[:2]:
            facts["why"] = "log"
    return facts

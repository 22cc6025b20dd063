"""The names that users give to the servers of typed logs."""

import re
from collections.abc import Iterator

from raftviz.core.analysis.position import MOST_SERVERS, Position
from raftviz.core.analysis.typed_text import NUMBER, pattern
from raftviz.raft.addresses import standard_name
from raftviz.system.input_errors import ScriptError
from raftviz.system.word_lists import listed

SERVER_WORD = r"(?:server|node|peer|replica|process|machine)"
NAME = pattern(
    rf"""(?:(?:[snpr]|{SERVER_WORD})[ _#-]?(?P<server>{NUMBER})\b
    | (?:f|follower(?:\ ?\#|[_-])?|(?:follower|log)\ ?(?=[0-9]+\s*[:(\[|\t]))(?P<counted>{NUMBER})\b
    | (?:(?:{SERVER_WORD}|follower)\ )?(?P<letter>[a-z])\b\.?
    | [(\#]?(?P<row>{NUMBER})(?:[.)]\s+(?!\([0-9]+\))|:(?:\s+|$)|(?=\ \([^()]*\):)))"""
)

_RANGE = r"\ ?(?:[-–…]|\.{2,3})\ ?|\ to\ "
_LINK = rf"(?:{_RANGE}|,?\ and\ |\ ?[,&+=]\ ?|/)"
_PREFIX = rf"(?:{SERVER_WORD}|follower|[snprf])"
NAME_LIST = pattern(
    rf"""\b(?P<prefix>{_PREFIX}[ _-]?){NUMBER}(?:(?:{_LINK}|\ )(?P=prefix){NUMBER})++
    | \b(?P<word>{_PREFIX})s?\ ?{NUMBER}(?:{_LINK}{NUMBER})++(?=:\s+[^a-z]|:$|\ are\b)
    | \b[a-z](?:{_LINK}[a-z]\b)++(?=\s*:|\ are\b)
    | \([a-z]\)(?:{_LINK}\([a-z]\))++"""
)
"""The names of servers that share a row, such as “S1, S2”, “servers 1 to 3” or “A and B”."""

_SPELLING = pattern(
    rf"""(?:{SERVER_WORD}\ (?=[a-z][0-9]))?(?:(?P<word>{_PREFIX}|log)[ _\#-]*)?(?P<number>{NUMBER})
    | (?:(?:{SERVER_WORD}|follower)\ )?(?P<letter>[a-z])"""
)
_GIVEN_NAME = pattern(rf"(?:(?:{SERVER_WORD}|follower|log)\ )?[^\s,]+")


def names_in(name_list: re.Match[str]) -> list[str]:
    """Return each name in a match of ``NAME_LIST``. The result is empty if a range is reversed or too long."""
    word = name_list["word"] or ""
    prefix = name_list["prefix"] or (f"{word} " if word[1:] else word)
    codes: list[int] = []
    end = 0
    for member in re.finditer(NUMBER if prefix else r"\b[^\W\d]\b", name_list[0]):
        first = last = int(member[0]) if prefix else ord(member[0])
        if codes and pattern(rf"\)?(?:{_RANGE})").match(name_list[0], end):
            first = codes[-1] + 1
        if not 0 <= last - first < MOST_SERVERS:
            return []
        codes += range(first, last + 1)
        end = member.end()
    return [f"{prefix}{code}" if prefix else chr(code) for code in codes]


def short_name(name: str) -> str:
    """Return one spelling for the ways to write a name: “S1” for “Server 1” or “1”, and “A” for “(a)”."""
    parts = _SPELLING.fullmatch(name.strip("()#.: "))
    if parts is None:
        return name.upper()
    return (parts["letter"] or f"{(parts['word'] or 'S')[0]}{int(parts['number'])}").upper()


def servers_named(names: str, position: Position) -> Iterator[int]:
    """Yield the servers that a user means by a list of names. Raises ScriptError.

    The typed names come first. A standard name also counts, unless the user calls that server S and another number.
    """
    typed = {server: position.names.get(server, standard_name(server)) for server in position.logs}
    servers = {short_name(name): server for server, name in typed.items()}
    for server, name in typed.items():
        if not re.fullmatch(r"S[0-9]+", short_name(name)):
            servers.setdefault(standard_name(server), server)
    for name in _GIVEN_NAME.findall(names):
        # Beside “Node 0”, a number alone could be the typed number or the standard one.
        is_unclear = name.isdigit() and short_name(name) not in map(short_name, typed.values())
        if is_unclear or short_name(name) not in servers:
            raise ScriptError(
                f"there's no server named “{name}”. The logs belong to {listed(typed.values())}"
            )
        yield servers[short_name(name)]

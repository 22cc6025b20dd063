"""Finds ignored text that contradicts the number of typed logs.

Each majority depends on the size of the cluster, and raftviz takes the typed logs for the whole cluster. But
exercises often print only some logs, and mention the other servers in a caption or in the leader's variables.
"""

import re
from collections.abc import Iterator

from raftviz.core.analysis.position import Position
from raftviz.core.analysis.typed_names import SERVER_WORD, short_name
from raftviz.core.analysis.typed_text import NUMBER, pattern
from raftviz.raft.addresses import standard_name
from raftviz.system.text_rules import without_control_characters

MISSING_LOGS = (
    "“{text}” suggests there are more servers than logs, and the answers depend on every server. Add the "
    "other logs, using “-” for an empty one. If none are missing, delete that text."
)
EXTRA_LOGS = "“{text}” suggests there are fewer servers than logs. Write one log per server, or delete that text."

_NUMBER_WORDS = {
    word: number
    for words in (
        "two three four five six seven eight nine ten eleven",
        "zwei drei vier fünf sechs sieben acht neun",
        "两 三 四 五 六 七 八 九",
    )
    for number, word in enumerate(words.split(), 2)
}
_COUNT = (
    rf"(?<![a-z0-9.])(?<!server\ )(?<!node\ )(?P<count>{NUMBER}|{'|'.join(_NUMBER_WORDS)})(?![a-z])"
)
_SERVERS = (
    rf"(?:raft\ )?(?:(?:{SERVER_WORD}|member|voter|host)(?:e?s|n)?\b|knoten|[个台]?(?:节点|服务器))"
)
_IS = r"\ ?(?:[=:]|is|of)?\ ?"

_OTHER_NUMBER = pattern(
    r"""\b(?:terms?|index|entry|entries|command|client|figure|fig\.|exercise|question|problem|task|step|lab|part|aufgabe)
    \ (?:[0-9]+(?:\ (?:of|and|to)\ [0-9]+)?|[a-z]\b)"""
)
_OTHER_CLUSTER = pattern(
    r"\b(?:joins?|(?:is|was|are|were)\ (?:added|removed)|we\ add|would\ change)\b"
)
"""Marks a sentence about earlier or later members."""

_SIZES = (
    pattern(rf"{_COUNT}[ -]{_SERVERS}[ -](?:raft\ )?(?:cluster|system)"),
    pattern(
        rf"cluster\ (?:has|with|(?:consists\ )?of)\ {_COUNT}(?:\ {_SERVERS})?\ ?(?:$|[.,:;)]|has|is)"
    ),
    pattern(rf"(?:cluster[ _]?(?:of\ )?size|number\ of\ {_SERVERS}){_IS}{_COUNT}"),
)
"""Statements of the exact size."""

_SOME_SERVERS = (
    pattern(rf"{_COUNT}[ -]?(?:{_SERVERS}|votes)"),
    pattern(rf"(?:cluster\ of|out\ of|{_SERVERS}\ ?=)\ ?{_COUNT}(?!\ entries)"),
    # Figure 2 of the paper calls an index N.
    pattern(rf"^(?!.*(?:commit|index)).*\bn\ ?=\ ?{_COUNT}"),
)
_FOLLOWERS = pattern(rf"{_COUNT}\ (?:(?:other\ )?followers|others|(?:other|more)\ {_SERVERS})")
_MAJORITY = pattern(rf"(?:majority|quorum)(?:\ size)?\ ?(?:[=:]|is|needs|requires)\ ?{_COUNT}")
_FAILURES = pattern(rf"tolerates\ (?:up\ to\ )?{_COUNT}")
_OMISSION = pattern(
    rf"""(?:{_SERVERS}|followers?|logs?|others)\ (?:(?:is|are)\ )?
    (?:not\ (?:shown|given|listed|known)|omitted|unknown)"""
)
_ANY_OTHER = pattern(
    rf"followers|majority|(?:next|match)[ _]?index|(?:other|remaining)\ {_SERVERS}"
)
_LIST = pattern(
    r"""(?P<variable>(?:next|match)[ _]?index|members|peers|servers|config(?:uration)?|votes\w*)
    (?:\[\w*\])?[a-z =:]*?(?:[\[{(](?P<enclosed>[^\]})]+)|(?P<bare>[0-9]+(?:[, ]+[0-9]+)+))"""
)
_NAME = pattern(
    rf"\b(?:(?:[snprf]|(?:{SERVER_WORD}|follower)\ ?){NUMBER}|(?:{SERVER_WORD}|follower)\ (?-i:[A-Z])|(?-i:[B-H]))\b"
)


def size_conflict(position: Position) -> str:
    """Return the request for other logs if ignored text contradicts their number, or else an empty text."""
    count = len(position.logs)
    for text in position.unread:
        quote = without_control_characters(text)
        for sentence in re.split(r"(?<=[.?!]) ", _OTHER_NUMBER.sub("#", text)):
            if _OTHER_CLUSTER.search(sentence):
                continue
            if any(size > count for size in _least_sizes(sentence, position)):
                return MISSING_LOGS.format(text=quote)
            if any(size < count for size in _counts(sentence, *_SIZES)):
                return EXTRA_LOGS.format(text=quote)
    return ""


def _counts(sentence: str, *forms: re.Pattern[str]) -> Iterator[int]:
    for form in forms:
        for found in form.finditer(sentence):
            word = found["count"].lower()
            yield int(word) if word.isdigit() else _NUMBER_WORDS.get(word, 0)


def _least_sizes(sentence: str, position: Position) -> Iterator[int]:
    """Yield, for each hint in a sentence, how many servers the cluster has at least."""
    yield from _counts(sentence, *_SIZES, *_SOME_SERVERS)
    yield from (followers + 1 for followers in _counts(sentence, _FOLLOWERS))
    yield from (2 * majority - 2 for majority in _counts(sentence, _MAJORITY))
    yield from (2 * failures + 1 for failures in _counts(sentence, _FAILURES))
    yield from (_size_for_list(found, position) for found in _LIST.finditer(sentence))
    if _ANY_OTHER.search(sentence):
        yield 2
    names = map(short_name, _NAME.findall(sentence))
    if _OMISSION.search(sentence) or any(_lacks_log(name, position) for name in names):
        yield len(position.logs) + 1


def _size_for_list(found: re.Match[str], position: Position) -> int:
    """Return the least size for a list that has a value for each server, or for each follower."""
    text = found["enclosed"] or found["bare"]
    values = text.strip(" ,").split(",") if "," in text else re.findall(r"\b[0-9]+\b(?!:)", text)
    is_match_index = found["variable"].lower().startswith("match")
    # Clusters usually have odd sizes. A leader's own value is its last index, or it stays 0.
    if is_match_index and len(values) == len(position.logs) and len(values) % 2 == 0:
        for leader in position.leaders:
            own = values[leader - 1].strip()
            if own.isdigit() and own not in ("0", str(len(position.logs[leader]))):
                return len(values) + 1
    return len(values)


def _lacks_log(name: str, position: Position) -> bool:
    """Return whether a short name has the form of the servers' names, but belongs to none of them."""
    known = {*map(standard_name, position.logs), *map(short_name, position.names.values())}
    # A name without a number is a single letter.
    return name not in known and any(
        other[0] == name[0] if name[1:] else not other[1:] for other in known
    )

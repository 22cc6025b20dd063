"""Apply a pattern to the layers of lines, and decide which layer is the program's own line."""

import re
import string
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from raftviz.extras.report.observations import Writer
from raftviz.extras.report.patterns.log_pattern import LogPattern, SlowPatternError
from raftviz.extras.report.reading.json_lines import in_order_of, object_in
from raftviz.extras.report.reading.log_lines import RawLine
from raftviz.extras.report.reading.log_wrappers import Layer, is_own_json
from raftviz.extras.report.times.log_times import Stamp, read_time

LONGEST_MATCH = 8_000
"""The patterns of known programs look only at this number of bytes at the beginning of a line."""


class ReadLine(NamedTuple):
    """What a pattern and the wrappers say about a line."""

    number: int
    writer: Writer
    own_time: Stamp | None
    outer_time: Stamp | None
    text: bytes
    facts: Sequence[Mapping[str, str]]


def read_lines(batch: Sequence[RawLine], pattern: LogPattern) -> Iterator[ReadLine]:
    """Apply a pattern to lines. Raises SlowPatternError with the number of the line."""
    timed = [_own_time(line, pattern) for line in batch]
    choices = [
        _choices(line.layers, pattern, at) for line, (at, _) in zip(batch, timed, strict=True)
    ]
    told = facts_of(batch, pattern, choices)
    if _is_known_program(pattern):
        _drop_cut_terms(batch, told)
        _drop_cut_end(batch, told)
    for at, (line, (inside, own)) in enumerate(zip(batch, timed, strict=True)):
        chosen, facts = told.get(at, (None, ()))
        wrapped = line.layers[inside[-1] if inside else -1]
        if not inside and chosen is not None and pattern.time is not None:
            wrapped = line.layers[max(chosen, _last_named(line.layers, chosen))]
        text = line.layers[inside[-1] if inside else _last_named(line.layers, 0)].text
        outer = read_time(wrapped.time) if wrapped.time else None
        yield ReadLine(line.number, wrapped.writer, own, outer, text, facts)


def _is_known_program(pattern: LogPattern) -> bool:
    return pattern.limit_s is None and pattern.trust == "exact"


def _drop_cut_terms(
    batch: Sequence[RawLine], told: dict[int, tuple[int, Sequence[Mapping[str, str]]]]
) -> None:
    """Remove the lines that end with only the first digits of their server's term, such as 5 after 57."""
    terms: dict[tuple[Writer, str], str] = {}
    for at, (chosen, (facts, *_)) in sorted(told.items()):
        if facts.get("event") in ("start", "boundary"):
            terms.clear()
        if (term := facts.get("term")) and (server := facts.get("server")):
            layer = batch[at].layers[chosen]
            before, terms[layer.writer, server] = terms.get((layer.writer, server), ""), term
            is_shorter = len(term) < len(before) and layer.text.rstrip().endswith(term.encode())
            if is_shorter and (before.startswith(term) or str(int(before) + 1).startswith(term)):
                del told[at]


_LAST_VALUE = re.compile(rb"(?P<key>[\w-]+(?:=|: )|in term )(?P<value>[\w.:-]+)$")

_CUT_ADDRESS = re.compile(rb"(?:\d{1,3}\.){1,3}\d{0,3}:?|.*[:.-]")


def _drop_cut_end(
    batch: Sequence[RawLine], told: dict[int, tuple[int, Sequence[Mapping[str, str]]]]
) -> None:
    """Remove the last recognized line if its last value is only the beginning of a term or a name."""
    at = max(told, default=0)
    found = _LAST_VALUE.search(batch[at].layers[-1].text.rstrip()[-300:]) if told else None
    if not found or any(line.layers[-1].text.strip(b"`. \r\n") for line in batch[at + 1 :]):
        return
    key, value = found["key"], found["value"]
    facts = [fact for told_facts in told[at][1] for fact in told_facts.values()]
    if value.decode() not in " ".join(facts).split():
        return
    is_address = key.endswith(
        (b"addr=", b"address=", b"leader=", b"from=")
    ) and _CUT_ADDRESS.fullmatch(value)
    start = re.escape(found[0] if len(value) < 3 or value.isdigit() else value)
    earlier = b"\n".join(line.layers[-1].text for line in batch[:at])
    rests = set(re.findall(rb"(?<![\w.-])" + start + rb"([\w.-]*)", earlier))
    if is_address or (rests and b"" not in rests):
        del told[at]


def _last_named(layers: Sequence[Layer], first: int) -> int:
    """Return the innermost layer whose wrapper is certain, is decoded, or names a writer."""
    for at in range(len(layers) - 1, first, -1):
        if (
            layers[at].is_sure
            or layers[at].is_decoded
            or layers[at].writer != layers[at - 1].writer
        ):
            return at
    return first


def plain_text(line: RawLine) -> bytes:
    """Return a line without its wrappers, if no pattern is known."""
    return line.layers[_last_named(line.layers, 0)].text


def _first_own(layers: Sequence[Layer], pattern: LogPattern) -> int:
    """Return the outermost layer that can be the program's own line."""
    for at in range(len(layers) - 1, 0, -1):
        if layers[at].is_sure or (layers[at].is_decoded and pattern.limit_s is None):
            return at
    return 0


_TIME_AT_START = re.compile(rb"\W{0,3}\d|\{|.{0,9}\d{4}[-/]\d\d")


def _own_time(line: RawLine, pattern: LogPattern) -> tuple[list[int], Stamp | None]:
    """Return the layers in which the pattern finds a time, and the time in the innermost one."""
    inside: list[int] = []
    stamp, layers = None, line.layers
    for at in range(_first_own(layers, pattern), len(layers) if pattern.time else 0):
        layer = layers[at]
        if (
            inside
            and layer.time != layers[inside[-1]].time
            and not _TIME_AT_START.match(layer.text)
        ):
            continue  # the line only mentions another time
        try:
            found = pattern.time_in(layer.text)
        except SlowPatternError as error:
            error.at = line.number
            raise
        if found:
            inside.append(at)
            stamp = found
    return inside, stamp


def _choices(layers: Sequence[Layer], pattern: LogPattern, timed: Sequence[int]) -> Sequence[int]:
    """Return the layers that a pattern tries, the most likely one first.

    The pattern of a user can describe what looks like a wrapper. So it tries the outer layers first.
    """
    if len(layers) == 1:
        return (0,)
    first = _first_own(layers, pattern)
    own = range(first, len(layers))
    if pattern.limit_s is None:
        return timed[-1:] or own[::-1]
    return [*timed, *(at for at in own if at not in timed), *reversed(range(first))]


def facts_of(
    batch: Sequence[RawLine], pattern: LogPattern, choices: Sequence[Sequence[int]] | None = None
) -> dict[int, tuple[int, Sequence[Mapping[str, str]]]]:
    """Return the layer and the facts of each recognized line, by its place in the batch."""
    if choices is None:
        choices = [_choices(line.layers, pattern, ()) for line in batch]
    told: dict[int, tuple[int, Sequence[Mapping[str, str]]]] = {}
    waiting, attempt = list(range(len(batch))), 0
    while waiting:
        texts = [_cut(batch[at].layers[choices[at][attempt]].text, pattern) for at in waiting]
        try:
            found = dict(pattern.facts_in(texts))
            for place, text in enumerate(texts):
                if text[:1] == b"{" and _can_be_reordered(batch[waiting[place]], text):
                    facts = _best_order(text, pattern, found.get(place, []))
                    found |= {place: facts} if facts else {}
        except SlowPatternError as error:
            error.at = batch[waiting[min(error.at, len(waiting) - 1)]].number
            raise
        for place, facts in found.items():
            told[waiting[place]] = choices[waiting[place]][attempt], facts
        attempt += 1
        waiting = [at for at in waiting if at not in told and attempt < len(choices[at])]
    return told


def _cut(text: bytes, pattern: LogPattern) -> bytes:
    """Return the part of a line that a pattern looks at. It ends with a whole word and a line break."""
    if len(text) > LONGEST_MATCH and pattern.limit_s is None:
        text = text[: text.rfind(b" ", 0, LONGEST_MATCH) + 1]
    elif _is_known_program(pattern) and _is_cut_off(text):
        text = text.removesuffix("…".encode()).rstrip(b">$.").rstrip(_WORD)
    return text + b"\n"


_WORD = (string.ascii_letters + string.digits + ".").encode()

_CUT_MARK = re.compile(r"\d[a-f]*(?:[>$]|\.\.\.|…)$".encode())
"""Pagers, editors and people end a line with these marks if its rest is missing."""


def _is_cut_off(text: bytes) -> bool:
    """Return whether the last word of a line can be incomplete."""
    if text[-1:].isalnum():
        return (text.count(b'"') - text.count(b'\\"')) % 2 == 1
    return text[-1:] != b"}" and bool(_CUT_MARK.search(text[-20:]))


def _can_be_reordered(line: RawLine, text: bytes) -> bool:
    """Return whether a tool can have changed the order of the keys in a line."""
    layers = line.layers
    is_restored = len(layers) > 1 and layers[-1].is_decoded and b'\\"' not in layers[-2].text[:80]
    return is_restored or not is_own_json(text) or b'":{"A' in text


def _best_order(
    text: bytes, pattern: LogPattern, facts: list[Mapping[str, str]]
) -> list[Mapping[str, str]]:
    """Return what a JSON line says if its keys have the order that an expression expects."""
    if facts and pattern.limit_s is not None:
        return facts
    fitting = [
        line_pattern.expression.pattern
        for part, group in pattern.lines
        if part in text
        for line_pattern in group
    ]
    expressions = [line for line in fitting if line.count('":') > 1]
    told = object_in(text) if expressions else None
    texts = [in_order_of(expression, told) + b"\n" for expression in expressions] if told else []
    others = (found for _, found in pattern.facts_in(texts)) if texts else ()
    return max((facts, *others), key=lambda found: sum(map(len, found)))

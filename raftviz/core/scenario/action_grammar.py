"""Read and write actions, such as ``crash S1``.

The fields of an action determine its syntax: after the first word, the values of the fields follow.
``SYNTAX`` describes how each type of field is written. Scenarios, lessons and saved sessions use the
same syntax.
"""

import math
import re
from collections.abc import Callable, Iterable, Sequence
from functools import cache, partial
from types import NoneType
from typing import Any, get_args

import attrs

from raftviz.core.scenario.tokens import (
    COMMAND_ENDS,
    Token,
    TokenStream,
    tokenize,
)
from raftviz.core.scenario.typed_text import keyword, spellings
from raftviz.core.scenario.variant_codes import variant_of, variant_text
from raftviz.core.sim.actions import action as fields
from raftviz.core.sim.actions.action import (
    ROLES,
    Action,
    Groups,
    MessageSelector,
    OptionValue,
    Target,
)
from raftviz.core.sim.actions.clients import Request
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.actions.types import BY_WORD, CHANGEABLE, ON_SITE_BY_WORD, SetOption, Wake
from raftviz.core.sim.decisions.decision import BY_INDEX, DECISIONS, DELETE, NO_ENTRY
from raftviz.core.sim.links.network import LONGEST_DEADLINE_US, MOST_LOAD
from raftviz.core.sim.links.reach import Mishap
from raftviz.core.sim.links.sites import NO_SITES, Sites, site_text
from raftviz.core.sim.server_settings import (
    CLOCK_SPEEDS,
    LONGEST_SETTING_US,
    SHORTEST_TIMER_US,
    option_title,
    speed_words,
)
from raftviz.core.sim.units import duration_text, ms_words, span_words
from raftviz.raft.addresses import STANDARD_NAMING, Naming, standard_name
from raftviz.raft.state_machine import command_words, passenger_of
from raftviz.system.plain_text import QUOTES
from raftviz.system.plurals import counted, ordinal
from raftviz.system.word_lists import listed


@attrs.frozen
class FieldSyntax:
    """How people write the value of a field.

    ``usage`` stands for the value in descriptions of the syntax, and ``example`` is a typical value.
    ``read`` parses the value in a scenario, and ``write`` returns its text. ``say`` describes the value
    in a sentence. If the value ``names_servers``, ``say`` also receives the ``naming`` of the run.

    If the syntax belongs to several fields, ``read`` returns a tuple with their values.
    """

    usage: str
    example: str
    read: Callable[[TokenStream], Any]
    write: Callable[..., str]
    say: Callable[..., str]
    names_servers: bool = False


def target_text(target: Target) -> str:
    """Return the target of an action as text, such as ``S3``, ``leader`` or ``"the old leader"``."""
    if isinstance(target, int):
        return standard_name(target)
    return target if target in (*ROLES, "*") else f'"{target}"'


def targets_text(targets: Sequence[Target]) -> str:
    """Return several targets as text, such as ``S1 S2``."""
    return " ".join(map(target_text, targets))


def link_text(source: Target, target: Target, *, both: bool = True) -> str:
    """Return a link as text: ``S1 <-> S2``, or ``S1 -> S2`` if ``both`` is False."""
    return f"{target_text(source)} {'<->' if both else '->'} {target_text(target)}"


def selector_text(selector: MessageSelector) -> str:
    """Return the description of a message as text, such as ``2nd AppendEntries S1 -> S2``."""
    order = f"{ordinal(selector.nth)} " if selector.nth > 1 else ""
    return f"{order}{selector.kind} {link_text(selector.source, selector.target, both=False)}"


def command_text(command: str) -> str:
    """Return a command for the state machine as text. If necessary, add quotation marks."""
    words = command.split(" ")
    plain = all(word.split() == [word] and word[0] not in f"#{QUOTES}" for word in words)
    ends = any(keyword(word) in COMMAND_ENDS for word in words)
    return command if plain and not ends else f'"{command}"'


def percent_text(probability: float) -> str:
    """Return a probability as text, such as ``12.5%``."""
    return f"{probability * 100:.8f}".rstrip("0").rstrip(".") + "%"


def span_text(span: tuple[int, int]) -> str:
    """Return a range of durations as text: ``10ms..15ms``, or ``10ms`` if both ends are equal."""
    low, high = map(duration_text, span)
    return low if low == high else f"{low}..{high}"


def server_words(target: Target, naming: Naming) -> str:
    """Return a server as text: “S3”, “the leader” or “a follower”."""
    if isinstance(target, int):
        return naming.name(target)
    return "the leader" if target == "leader" else f"a {target}"


def _servers_words(targets: Iterable[Target], naming: Naming) -> str:
    """Return several servers as text: “S1, S2 and S4”."""
    return listed(server_words(target, naming) for target in targets)


def link_words(source: Target, target: Target, both: bool, naming: Naming) -> str:  # noqa: FBT001 - a field of actions
    """Return the ends of a link: “between S1 and S2”, or “from S1 to S2”."""
    between = ("between", "and") if both else ("from", "to")
    return (
        f"{between[0]} {server_words(source, naming)} {between[1]} {server_words(target, naming)}"
    )


def _partition_words(groups: Groups, one_way: bool, naming: Naming) -> str:  # noqa: FBT001 - a field of actions
    sides = [_servers_words(group, naming) for group in groups]
    if one_way:
        return f"block all messages from {sides[0]} to {sides[1]}"
    if len(sides) > 2:
        return f"split the servers into {len(sides)} groups: {'; '.join(sides)}"
    return f"separate {sides[0]} from {sides[1] if len(sides) == 2 else 'the other servers'}"


def _message_words(choice: MessageSelector, naming: Naming) -> str:
    """Return the description of a message: “a heartbeat from S1 to S2”."""
    kind = KIND_WORDS[choice.kind]
    article = "an" if kind[0] in "AI" else "a"
    source, target = (
        "" if end == "*" else f" {word} {server_words(end, naming)}"
        for word, end in (("from", choice.source), ("to", choice.target))
    )
    return f"{article if choice.nth == 1 else f'the {ordinal(choice.nth)}'} {kind}{source}{target}"


def _read_times(line: TokenStream, *, what: str, least_us: int) -> tuple[int, int]:
    """Read a range of durations for a setting of servers. ``what`` is the name of the setting."""
    line.join_values()
    word = line.take(f"{what}, such as 100ms")
    limits = (
        f"{what} must be between {duration_text(least_us)} and {duration_text(LONGEST_SETTING_US)}"
    )
    span = None if word.keyword.startswith("-") else line.span(word, math.inf)
    if span is None or span[0] < least_us or span[1] > LONGEST_SETTING_US:
        raise line.error(f"{limits}, not {word}", word)
    return span


def _read_time(line: TokenStream, *, what: str, least_us: int) -> int:
    word = line.peek()
    low, high = _read_times(line, what=what, least_us=least_us)
    if low != high:
        raise line.error(
            f"{what} can't be a range. Use a single duration, such as {duration_text(low)}.", word
        )
    return low


def read_speed(line: TokenStream, word: Token | None = None) -> float:
    """Read the speed of a clock from ``word``, or else from the next word of the line."""
    word = word or line.take("a clock speed, such as 120%")
    match = re.fullmatch(r"([\d.]+)%", "".join(spellings(word.text)))
    if match is None or not CLOCK_SPEEDS[0] <= float(match[1]) / 100 <= CLOCK_SPEEDS[1]:
        low, high = map(percent_text, CLOCK_SPEEDS)
        limits = f"the clock speed must be a percentage between {low} and {high}"
        raise line.error(f"{limits}, not {word}", word)
    return round(float(match[1]) / 100, 10)


def _read_interval(line: TokenStream) -> int:
    if line.accept("off"):
        return 0
    if not line.accept("every"):
        raise line.error("expected “off” or an interval, such as “every 100ms”")
    return line.interval()


def read_load(line: TokenStream, word: Token | None = None) -> int:
    """Read the writes per second of a load from ``word``, or else from the next word. ``off`` means 0."""
    word = word or line.take("the writes per second, such as 20, or “off”")
    return 0 if word.keyword == "off" else line.count(0, MOST_LOAD, word=word)


def read_deadline(line: TokenStream, word: Token | None = None) -> int:
    """Read the deadline of a load's writes from ``word``, or else from the next word."""
    word = word or line.take("a deadline, such as 1s")
    if not SHORTEST_TIMER_US <= (deadline_us := line.duration(word)) <= LONGEST_DEADLINE_US:
        low, high = map(duration_text, (SHORTEST_TIMER_US, LONGEST_DEADLINE_US))
        raise line.error(f"the deadline must be between {low} and {high}, not {word}", word)
    return deadline_us


def _read_members(line: TokenStream) -> tuple[Target, ...]:
    line.split_links()
    voters = [line.server()]
    while (word := line.peek()) is not None and word.keyword not in ("as", "to", "up", "but"):
        voters.append(line.server())
    return tuple(voters)


def _read_whole_site(line: TokenStream) -> str:
    line.accept("site")
    return line.site()


def _read_switch(line: TokenStream) -> bool:
    word = line.take("“on” or “off”")
    if word.keyword not in ("on", "off"):
        raise line.error(f"expected “on” or “off”, but found {word}", word)
    return word.keyword == "on"


def _read_last_index(line: TokenStream) -> int:
    if not line.accept("to"):
        raise line.error("expected “to” followed by an entry's index, as in “up to 2”")
    return line.count(0, _HIGHEST_RESEED, "an entry's index")


def _read_mishap(line: TokenStream) -> Mishap:
    known = listed((f"“{mishap}”" for mishap in Mishap), "or")
    verb, noun = line.take(known), line.take(known)
    try:
        return Mishap(f"{verb.keyword} {noun.keyword}")
    except ValueError:
        raise line.error(f"expected {known}, but found “{verb.text} {noun.text}”", verb) from None


def _read_variant(line: TokenStream) -> tuple[str, bool]:
    word = line.peek()
    variant = line.variant()
    # In a lesson, a code can replace the name of a bug that students must find. Then the event must
    # not show the name of the bug either.
    return variant, word is not None and not variant_of(word.keyword)


def _option_text(option: OptionValue) -> str:
    return "on" if option is True else str(option or "off")


def _read_option(line: TokenStream) -> tuple[str, OptionValue]:
    word = line.take("an option, such as “pre_vote”")
    option = word.keyword
    if option not in CHANGEABLE:
        raise line.unknown(f"unknown option “{word.text}”", word, CHANGEABLE)
    if option == "sessions":
        return option, line.count_or_off()
    values = {_option_text(choice): choice for choice in CHANGEABLE[option]}
    known = ", ".join(values)
    choice = line.take(f"one of: {known}")
    if choice.keyword not in values:
        message = f"“{choice.text}” isn't a valid value for “{option}”. Choose one of: {known}."
        raise line.error(message, choice)
    return option, values[choice.keyword]


def _read_reseed(line: TokenStream) -> tuple[int, bool]:
    return line.count(1, _HIGHEST_RESEED), bool(line.accept("fresh-timers"))


def _read_decision(line: TokenStream) -> tuple[str, int]:
    word = line.take("a decision, such as “vote yes”")
    name = word.keyword.replace("_", "-")
    if name not in DECISIONS:
        raise line.error(f"unknown decision {word}. Choose one of: {', '.join(DECISIONS)}.", word)
    if name in BY_INDEX:
        is_none = name == DELETE and line.accept("none")
        least, expected = int(name == DELETE), "an entry's index"
        return name, NO_ENTRY if is_none else line.count(least, _HIGHEST_RESEED, expected)
    answer = line.take("“yes” or “no”")
    if answer.keyword not in ("yes", "no"):
        raise line.error(f"the answer to “{name}” must be “yes” or “no”, not {answer}", answer)
    return name, int(answer.keyword == "yes")


def _decision_text(name: str, answer: int) -> str:
    if name not in BY_INDEX:
        return f"{name} {'yes' if answer else 'no'}"
    return f"{name} {'none' if name == DELETE and answer == NO_ENTRY else answer}"


_HIGHEST_RESEED = 10**12

_CLIENT = FieldSyntax(
    "CLIENT",
    "C1",
    TokenStream.client,
    "C{}".format,
    lambda number, naming: naming.name(-number),
    names_servers=True,
)

SYNTAX: dict[tuple[object, ...], FieldSyntax] = {
    (Target,): FieldSyntax(
        "SERVER", "S2", TokenStream.server, target_text, server_words, names_servers=True
    ),
    (fields.Targets,): FieldSyntax(
        "SERVERS", "S1 S2 S3 S4", _read_members, targets_text, _servers_words, names_servers=True
    ),
    (fields.Receivers,): FieldSyntax(
        "SERVERS", "S1 S3", _read_members, targets_text, _servers_words, names_servers=True
    ),
    (fields.SiteName,): FieldSyntax("SITE", "Rome", TokenStream.site, site_text, str),
    # With the word “site”, the text can be read without knowing the cluster's sites.
    (fields.WholeSite,): FieldSyntax(
        "[site] SITE", "site Oslo", _read_whole_site, lambda site: f"site {site_text(site)}", str
    ),
    (fields.Switch,): FieldSyntax("on   (or off)", "on", _read_switch, _option_text, _option_text),
    (fields.Flag,): FieldSyntax("", "", lambda _: True, lambda _: "", lambda _: ""),
    (fields.LastIndex,): FieldSyntax(
        "to INDEX", "to 2", _read_last_index, "to {}".format, "to entry {}".format
    ),
    (Mishap,): FieldSyntax(
        "MISHAP", "lose response", _read_mishap, str, lambda mishap: mishap.words
    ),
    (fields.Learners,): FieldSyntax(
        "SERVERS   (or none)",
        "S4 S5",
        lambda line: () if line.accept("none") or line.accept("off") else _read_members(line),
        lambda learners: targets_text(learners) or "none",
        lambda learners, naming: _servers_words(learners, naming) if learners else "none",
        names_servers=True,
    ),
    (Target, Target, bool): FieldSyntax(
        "SERVER -> SERVER   (or <-> for both directions)",
        "S1 -> S2",
        TokenStream.link,
        lambda source, target, both: link_text(source, target, both=both),
        link_words,
        names_servers=True,
    ),
    (fields.Link,): FieldSyntax(
        "SERVER <-> SERVER",
        "S1 <-> S2",
        lambda line: line.link()[:2],
        lambda link: link_text(*link),
        lambda link, naming: f"the link {link_words(link[0], link[1], both=True, naming=naming)}",
        names_servers=True,
    ),
    (Groups, bool): FieldSyntax(
        "SERVERS | SERVERS …   (or -> for one direction)",
        "S1 S2 | S3 S4 S5",
        TokenStream.groups,
        lambda groups, one_way: (" -> " if one_way else " | ").join(map(targets_text, groups)),
        _partition_words,
        names_servers=True,
    ),
    (MessageSelector,): FieldSyntax(
        "[NTH] MESSAGE SERVER -> SERVER",
        "2nd AppendEntries leader -> *",
        TokenStream.choice,
        selector_text,
        _message_words,
        names_servers=True,
    ),
    (fields.Duration,): FieldSyntax(
        "DURATION", "40ms", TokenStream.duration, duration_text, ms_words
    ),
    (fields.LatencyRange,): FieldSyntax(
        "RANGE", "10..15ms", TokenStream.span, span_text, span_words
    ),
    (fields.TimeoutRange,): FieldSyntax(
        "RANGE",
        "100..110ms",
        partial(_read_times, what="the election timeout", least_us=SHORTEST_TIMER_US),
        span_text,
        span_words,
    ),
    (fields.HeartbeatInterval,): FieldSyntax(
        "DURATION",
        "80ms",
        partial(_read_time, what="the heartbeat interval", least_us=SHORTEST_TIMER_US),
        duration_text,
        ms_words,
    ),
    (fields.DiskRange,): FieldSyntax(
        "RANGE",
        "500ms",
        partial(_read_times, what="the disk write time", least_us=0),
        span_text,
        span_words,
    ),
    (fields.ApplyDelay,): FieldSyntax(
        "DURATION",
        "20ms",
        partial(_read_time, what="the delay before a server applies an entry", least_us=0),
        duration_text,
        ms_words,
    ),
    (fields.ClockSpeed,): FieldSyntax("PERCENT", "120%", read_speed, percent_text, speed_words),
    (fields.Interval,): FieldSyntax(
        "every DURATION   (or off)",
        "every 100ms",
        _read_interval,
        lambda every_us: f"every {duration_text(every_us)}" if every_us else "off",
        lambda every_us: (
            f"have a client write every {ms_words(every_us)}"
            if every_us
            else "stop the periodic writes"
        ),
    ),
    (fields.WriteRate,): FieldSyntax(
        "NUMBER   (or off)",
        "20",
        read_load,
        lambda rate: str(rate or "off"),
        lambda rate: f"send {counted(rate, 'write')} per second" if rate else "stop the load",
    ),
    (fields.Deadline,): FieldSyntax("DURATION", "1s", read_deadline, duration_text, ms_words),
    (fields.Probability,): FieldSyntax(
        "PERCENT", "10%", TokenStream.probability, percent_text, lambda part: f"{part * 100:.4g}%"
    ),
    (fields.SeedNumber, bool): FieldSyntax(
        "NUMBER [fresh-timers]",
        "17",
        _read_reseed,
        lambda number, fresh: f"{number} fresh-timers" if fresh else str(number),
        lambda number, fresh: (
            f"different random numbers (seed {number}){' and new election timeouts' if fresh else ''}"
        ),
    ),
    (fields.CommandText,): FieldSyntax(
        "COMMAND", "x=1", TokenStream.command, command_text, command_words
    ),
    (fields.RequestClient,): _CLIENT,
    (fields.AnyClient,): _CLIENT,
    (fields.OptionName, OptionValue): FieldSyntax(
        "NAME VALUE",
        "pre_vote on",
        _read_option,
        lambda option, to: f"{option} {_option_text(to)}",
        lambda option, to: f"“{option}” to “{_option_text(to)}”",
    ),
    (fields.DecisionName, fields.DecisionAnswer): FieldSyntax(
        "DECISION ANSWER",
        "accept no",
        _read_decision,
        _decision_text,
        lambda name, answer: f"“{_decision_text(name, answer)}”",
    ),
    (fields.VariantName, bool): FieldSyntax(
        "VARIANT",
        "commit_any_term",
        _read_variant,
        lambda variant, _: variant_text(variant),
        lambda variant, is_named: f"the bug “{variant}”" if is_named else "a bug",
    ),
}
"""How people write each type of field. Some syntax describes several consecutive fields.

To let actions have a field of another type, define the type in ``core/sim/actions/action.py``, and add a
row.
"""


@attrs.frozen
class ActionPart:
    """A part of an action: one field, or several fields that people write together.

    ``after`` is the word before the value, such as “by” in “delay Heartbeat S1 -> S2 by 20ms”. If an
    optional part is missing, descriptions of the action contain ``absent`` instead. In descriptions,
    ``said_after`` can replace ``after``.
    """

    names: tuple[str, ...]
    types: tuple[object, ...]
    after: str
    is_optional: bool
    absent: str = ""
    said_after: str = ""

    @property
    def syntax(self) -> FieldSyntax:
        """The syntax of the value."""
        return SYNTAX[self.types]

    @property
    def is_flag(self) -> bool:
        """Whether the part is only the word ``after``, without a value."""
        return self.types == (fields.Flag,)

    def values(self, found: Any) -> dict[str, Any]:
        """Return the value of each field. ``found`` is a tuple if the part has several fields."""
        return dict(zip(self.names, found if len(self.names) > 1 else (found,), strict=True))

    def text(self, act: Action, write: Callable[..., str], after: str = "") -> str:
        """Return this part as text, or an empty text if the action does not have it."""
        values = [getattr(act, name) for name in self.names]
        if self.is_flag:
            return self.after if values[0] else ""
        return "" if values[0] is None else f"{after or self.after} {write(*values)}".lstrip()


def parts_of(kind: type[Action]) -> tuple[ActionPart, ...]:
    """Return the parts of an action, in the order in which people write them."""
    return _parts_of(kind)  # type: ignore[arg-type]  # mypy believes that classes have no hash


@cache
def _parts_of(kind: type[Action]) -> tuple[ActionPart, ...]:
    left, parts = list(attrs.fields(kind)), []
    while left:
        types = [_type_without_none(field.type) for field in left]
        count = next(n for n in range(len(left), 0, -1) if tuple(types[:n]) in SYNTAX)
        first, after = left[0], left[0].metadata.get("after", "")
        names = tuple(field.name for field in left[:count])
        is_optional = first.default is not attrs.NOTHING
        absent, said = (first.metadata.get(key, "") for key in ("absent", "said_after"))
        parts.append(ActionPart(names, tuple(types[:count]), after, is_optional, absent, said))
        del left[:count]
    return tuple(parts)


def _type_without_none(type_: object) -> object:
    """Return the type ``T`` for the type ``T | None``."""
    types = get_args(type_)
    return types[0] if NoneType in types else type_


def usage_of(kind: type[Action]) -> str:
    """Return the syntax of an action, such as ``request COMMAND [to SERVER] [from CLIENT]``."""
    parts = ((f"{part.after} {part.syntax.usage}".strip(), part) for part in parts_of(kind))
    pieces = [(f"[{text}]" if p.is_optional else text).partition("   ") for text, p in parts]
    remarks = "".join(gap + remark for _, gap, remark in pieces)
    return " ".join((kind.word, *(syntax for syntax, _, _ in pieces))) + remarks


def example_of(kind: type[Action]) -> str:
    """Return an example of an action, such as ``request x=1 to S2 from C1``."""
    parts = (
        f"{part.after} {part.syntax.example}".lstrip()
        for part in parts_of(kind)
        if not part.is_flag
    )
    return " ".join((kind.word, *parts))


def act_from_text(
    text: str,
    servers: int,
    machine: str = "",
    naming: Naming = STANDARD_NAMING,
    sites: Sites = NO_SITES,
) -> Action:
    """Parse an action, such as ``crash S1``, for a cluster with this number of servers.

    If a person has typed the action, pass the cluster's state machine as ``machine``, such as ``map``. Then a command
    that is unknown or looks mistyped is an error. Clients can also be called by their names in ``naming``. Raises
    ScriptError with the column of the first wrong word.
    """
    line = TokenStream(tokenize(text, 1), 1, len(text) + 1, servers, machine)
    line.client_names, line.sites = naming.clients, sites
    act = read_act(line)
    line.end()
    for error in (*line.warnings, *line.typing_errors):
        raise error
    return act


def read_act(line: TokenStream) -> Action:
    """Parse the action at the current position of the line."""
    word = line.take("an action, such as “crash leader”")
    kind = BY_WORD.get(word.keyword)
    if kind is None:
        raise line.unknown(f"unknown action “{word.text}”", word, BY_WORD)
    if kind.word in ON_SITE_BY_WORD and line.is_at_site():
        kind = ON_SITE_BY_WORD[kind.word]
    values: dict[str, Any] = {}
    left = [*parts_of(kind)]
    if any(part.after == "->" for part in left):
        line.split_links()
    while part := next((part for part in left if not part.after or line.accept(part.after)), None):
        left.remove(part)
        values |= part.values(part.syntax.read(line))
    if missing := [part.after for part in left if not part.is_optional]:
        raise line.error(f"expected “{missing[0]}”, as in “{example_of(kind)}”")
    return kind(**values)


def act_to_text(act: Action) -> str:
    """Return an action as text, such as ``crash S1``. ``act_from_text`` is the inverse."""
    parts = (part.text(act, part.syntax.write) for part in parts_of(type(act)))
    return " ".join(filter(None, (act.word, *parts)))


def shown_statement(act: Action, naming: Naming) -> str:
    """Return ``act_to_text`` for the screen. A booking names its passenger, and so needs no client."""
    if isinstance(act, Request) and passenger_of(act.command):
        act = attrs.evolve(act, client=None)
    text, names = act_to_text(act), {standard_name(at): name for at, name in naming.clients.items()}
    return " ".join(names.get(word, word) for word in text.split(" "))


def act_phrase(act: Action, naming: Naming, **said: str) -> str:
    """Describe an action in plain English, such as “crash the leader”.

    ``said`` contains other descriptions of some fields, by the name of the field.
    """
    words = {}
    for part in parts_of(type(act)):
        syntax = part.syntax
        say = partial(syntax.say, naming=naming) if syntax.names_servers else syntax.say
        text = said.get(part.names[0]) or part.text(act, say, part.said_after) or part.absent
        words[part.names[0]] = f" {text}" if text and part.is_optional else text
    if isinstance(act, Wake) and act.only_waits:
        return f"have {words['client']} wait without retrying"
    if isinstance(act, SetOption) and isinstance(act.value, bool):
        return f"turn {option_title(act.name)} {'on' if act.value else 'off'}{words['server']}"
    return act.phrase.format(**words) or " ".join((act.word, *words.values()))

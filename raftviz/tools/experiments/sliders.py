"""A slider: the values of one setting with which a scenario runs again."""

import re

import attrs

from raftviz.core.scenario.action_grammar import read_act, read_speed
from raftviz.core.scenario.cluster_grammar import SETTINGS, Setting, read_settings
from raftviz.core.scenario.syntax_tree import (
    ActionStatement,
    NumberedStatement,
    OpenBranch,
    Scenario,
)
from raftviz.core.scenario.tokens import Token, TokenStream, tokenize
from raftviz.core.scenario.typed_text import range_ends
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.server_settings import speed_words
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import duration_text, in_ms, ms_words, span_words
from raftviz.raft.addresses import standard_name
from raftviz.system.input_errors import ScriptError

MOST_POSITIONS = 100
"""The maximum number of values of a slider."""

_USUAL_STEPS = 20
"""If a range names no step, it has at most this number of steps."""

_CLOCK = Setting("clock", "clock", read_speed, speed_words)
"""The speed of a clock. Only an action can set it, whereas a ``cluster`` line cannot."""

_SETTINGS = {setting.key: setting for setting in (*SETTINGS, _CLOCK)}


@attrs.frozen
class Slider:
    """The ``values`` of a setting as in a ``cluster`` line, and their ``texts`` for the window.

    A *position* is an index of ``values``. ``numbers`` are the places of the values on the axis of a
    curve: milliseconds for durations, and the upper end for ranges. If ``server`` is not 0, only
    this server gets the setting. ``default_step`` is the step of a range without “by”, if it skips values.
    """

    setting: str
    label: str
    values: tuple[str, ...]
    texts: tuple[str, ...]
    numbers: tuple[float, ...]
    server: int = 0
    default_step: str = ""

    @property
    def is_switch(self) -> bool:
        """Whether the only values are “off” and “on”, in this order."""
        return self.values == ("off", "on")

    def applied(self, scenario: Scenario, position: int) -> Scenario:
        """Return the scenario with one of the values. An action that this adds has the line 0."""
        value, settings = self.values[position], scenario.settings
        if not self.server:
            return attrs.evolve(scenario, settings=_with_value(settings, self.setting, value))
        word = self.setting.replace("_", "-")
        action = word if word in acts.BY_WORD else f"option {self.setting}"
        words = tokenize(f"{action} {value} for {standard_name(self.server)}", 0)
        added = ActionStatement(read_act(TokenStream(words, 0, 0, self.server)))
        statements = [*scenario.statements]
        statements.insert(server_starts(scenario).get(self.server, 0), NumberedStatement(added, 0))
        return attrs.evolve(scenario, statements=tuple(statements))

    def is_replaced_by(self, act: acts.Action) -> bool:
        """Return whether an action gives all servers of this slider another value of its setting."""
        setting = act.name if isinstance(act, acts.SetOption) else act.word.replace("-", "_")
        return setting == self.setting and tuple(act.targets) in ((), (self.server,))

    def read_position(self, line: TokenStream) -> int:
        """Read one of the values, and return its position."""
        word = line.take(f"a value for “{self.setting}”")
        text, _ = _shown(_SETTINGS[self.setting], line, Token(word.keyword, word.column))
        if text not in self.texts:
            known = ", ".join(self.values)
            raise line.error(
                f"{word} isn't one of the slider's values. Choose one of: {known}.", word
            )
        return self.texts.index(text)


def server_starts(scenario: Scenario) -> dict[int, int]:
    """Return for each server that a slider can name how many statements run before the server exists.

    If a later branch creates servers, one name can mean several of them. Then return only the initial servers.
    """
    initial = dict.fromkeys(range(1, scenario.settings.servers + 1), 0)
    starts, has_forked = dict(initial), False
    for count, placed in enumerate(scenario.statements, 1):
        match placed.statement:
            case OpenBranch(start=start) if start is not None:
                has_forked = True
            case ActionStatement(act=act) if act.creates_server:
                if has_forked:
                    return initial
                starts[len(starts) + 1] = count
    return starts


def read_slider(line: TokenStream, settings: Settings, *, is_list: bool = False) -> Slider:
    """Read ``SETTING VALUES [by STEP] [for SERVER] ["LABEL"]``. Raises ScriptError.

    A single range gives the ends of the slider. But with ``is_list``, it is one value if the setting
    accepts ranges.
    """
    split_values(line)
    first = line.take("a setting, such as pipeline")
    setting = _SETTINGS.get(first.keyword)
    if setting is None:
        raise line.unknown(f"unknown setting {first}", first, _SETTINGS)
    takes_ranges = isinstance(getattr(settings, setting.field, None), tuple)
    words, default_step = _read_values(line, first, takes_ranges=takes_ranges, is_list=is_list)
    server = line.server() if line.accept("for") else 0
    if not isinstance(server, int):
        raise line.error("expected a server name, such as S3", line.words[line.at - 1])
    if server and setting.key == "sessions":
        raise line.error("the session limit is the same on every server. Remove “for”.", first)
    if not server and setting is _CLOCK:
        raise line.error("each server has its own clock, so add a server, such as “for S1”.", first)
    label = line.quoted("a label") if line.peek() else setting.key.replace("_", " ")
    line.end()
    texts, numbers = zip(*(_shown(setting, line, word) for word in words), strict=True)
    if None in numbers or len(set(numbers)) < len(numbers):
        numbers = tuple(range(len(words)))
    values = tuple(word.text for word in words)
    slider = Slider(setting.key, label, values, texts, numbers, server, default_step)
    for position, word in enumerate(words):
        try:
            slider.applied(Scenario(settings), position)
        except ScriptError as error:
            where = f"{first} can't be {word} for a single server: " if server else ""
            raise line.error(where + error.message, word) from error
    return slider


def _read_values(
    line: TokenStream, first: Token, *, takes_ranges: bool, is_list: bool
) -> tuple[list[Token], str]:
    """Read the values of the setting ``first``: a list, or a range with an optional step.

    Return the values and the ``default_step``.
    """
    words, default_step = [], ""
    while (word := line.peek()) and not word.quoted and word.keyword not in ("by", "for"):
        words.append(Token(line.take("a value").keyword, word.column))
    if not words:
        raise line.error(f"the {first} setting has no values. List some, as in “pipeline=1,2,4”.")
    step = line.take("a step") if line.accept("by") else None
    if step or (len(words) == 1 and range_ends(words[0].text) and not (is_list and takes_ranges)):
        words, default_step = _expanded(line, words, step)
    if len(words) > MOST_POSITIONS:
        raise line.error(f"a setting can have at most {MOST_POSITIONS} values", words[0])
    for word in words:
        if range_ends(word.text) and not takes_ranges:
            raise line.error(f"{first} can't take a range like {word} as a value", word)
    return words, default_step


def split_values(line: TokenStream) -> None:
    """Split the rest of a line at commas and equals signs, and join the two ends of each range."""
    line.join_values()
    words = []
    for word in line.words[line.at :]:
        parts = re.finditer(r"[^,=]+", word.text)
        words += [word] if word.quoted else [Token(p[0], word.column + p.start()) for p in parts]
    line.words[line.at :] = words


def _with_value(settings: Settings, key: str, value: str) -> Settings:
    word = Token(f"{key}={value}", 0)
    return read_settings(TokenStream([word], 0, 0, settings.servers), word, settings)


def _shown(setting: Setting, line: TokenStream, word: Token) -> tuple[str, float | None]:
    """Return the text of a value for the window, and its place on an axis if it is a number."""
    value = setting.read(line, word)
    if isinstance(value, tuple):
        return span_words((value[0], value[1])), in_ms(value[1])
    if isinstance(value, int) and value and setting.field.endswith("_us"):
        return ms_words(value), in_ms(value)
    return setting.write(value), float(value) if isinstance(value, int | float) else None


def _expanded(line: TokenStream, words: list[Token], step: Token | None) -> tuple[list[Token], str]:
    """Return the values of a range of whole numbers, whole percentages or durations, with both ends.

    Also return the ``default_step``.
    """
    word = words[0]
    ends = range_ends(word.text)
    if ends is None or len(words) > 1:
        raise line.error("“by” must follow a single range, as in “10..200ms by 10ms”", word)
    percent = "%" if ends[1].endswith("%") else ""
    is_duration = ends[1][-1].isalpha()

    def number(text: str, column: int) -> int:
        end = Token(text.removesuffix(percent), column)
        return line.duration(end) if is_duration else line.count(0, word=end)

    def written(value: int) -> str:
        return duration_text(value) if is_duration else f"{value}{percent}"

    low, high = (number(end, word.column) for end in ends)
    if low >= high:
        raise line.error(
            f"invalid range {word}. The first value must be smaller than the second.", word
        )
    round_sizes = (digit * 10**power for power in range(12) for digit in (1, 2, 5))
    size = next(size for size in round_sizes if size * _USUAL_STEPS >= high - low)
    numbers = range((low // size + 1) * size, high, size)
    if step:
        if not (size := number(step.text, step.column)):
            raise line.error("the step must be greater than 0", step)
        numbers = range(low + size, high, size)
    values = (low, *numbers[:MOST_POSITIONS], high)
    default_step = "" if step or size == 1 else written(size)
    return [Token(written(value), word.column) for value in values], default_step

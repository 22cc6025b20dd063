"""Read a study: a scenario with lines that add sliders and say what to measure.

Files, commands and messages call a study a “story”.
"""

import operator
import re
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import attrs

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.syntax_tree import ActionStatement, Scenario
from raftviz.core.scenario.tokens import Token, TokenStream, tokenize
from raftviz.core.scenario.typed_text import keyword
from raftviz.core.sim.actions import types as acts
from raftviz.resources import asset_path
from raftviz.tools.experiments.measures import MEASURES
from raftviz.tools.experiments.sliders import Slider, read_slider, server_starts, split_values

Positions = tuple[int, ...]
"""For each slider, the index of one of its values."""

STUDY_WORDS = ("slider", "show", "measure", "timers", "seeds", "prepare", "goal", "about", "omits")
"""The first words of the lines that a study adds to a scenario."""

_TYPICAL_SEEDS = {"latency": 1, "split-votes": 504, "pre-vote": 23}
"""For each ready study that depends on chance, a seed whose results are near the medians of its curve."""

_ELECTION_SETTINGS = frozenset({"latency", "election_timeout", "pre_vote", "check_quorum"})

_COMPARISONS = {
    "<=": operator.le,
    "<": operator.lt,
    ">=": operator.ge,
    ">": operator.gt,
    "==": operator.eq,
}


@attrs.frozen
class GoalLimit:
    """A part of a goal, such as ``tickets <= 150ms``."""

    measure: str
    comparison: str
    limit: int

    def holds(self, values: Mapping[str, int | None]) -> bool:
        """Return whether a run with these numbers meets the limit."""
        value = values[self.measure]
        return value is not None and bool(_COMPARISONS[self.comparison](value, self.limit))


@attrs.frozen
class SliderStudy:
    """A scenario that runs again for each position of its sliders.

    The timeline and all numbers cover ``start_us`` to ``end_us``. If ``end_us`` is 0, they end with the
    scenario. The first of the ``measures`` gives the headline and the curve. ``seeds`` is the number of
    runs for each point of the curve, or 0 for no curve. ``omits`` says what the model leaves out.
    """

    scenario: Scenario = attrs.field(hash=False)
    sliders: tuple[Slider, ...] = ()
    start_us: int = 0
    end_us: int = 0
    chosen_measures: tuple[str, ...] = ()
    shows_timers: bool = False
    seeds: int = 0
    chosen_positions: tuple[Positions, ...] = ()
    goal: tuple[GoalLimit, ...] = ()
    about: str = ""
    omits: str = ""

    @property
    def measures(self) -> tuple[str, ...]:
        """The results to show. By default, they are about the clients, or else about the election."""
        if self.chosen_measures:
            return self.chosen_measures
        return ("tickets", "requests") if self.has_clients else ("leader", "elections")

    @property
    def has_clients(self) -> bool:
        """Whether clients send requests, at least at some position of the sliders."""
        varies_clients = any(slider.setting == "requests" for slider in self.sliders)
        return varies_clients or _has_clients(self.scenario)

    @property
    def is_about_elections(self) -> bool:
        """Whether the study shows timers, and neither varies nor counts the messages of a leader."""
        return (
            self.shows_timers
            and all(slider.setting in _ELECTION_SETTINGS for slider in self.sliders)
            and {"requests", "messages"}.isdisjoint(self.measures)
        )

    @property
    def title(self) -> str:
        """The title of the scenario."""
        return self.scenario.title

    @property
    def prepared(self) -> tuple[Positions, ...]:
        """The positions for pages and handouts. By default, each slider moves to its end in turn."""
        return self.chosen_positions or tuple(
            tuple(len(slider.values) - 1 if slider is moved else 0 for slider in self.sliders)
            for moved in (None, *self.sliders)
        )

    @property
    def start(self) -> Positions:
        """The positions at which the sliders begin."""
        return self.prepared[0]

    def positions_text(self, positions: Positions) -> str:
        """Return a text such as “requests on the way: 8, entries in a request: 1”."""
        pairs = zip(self.sliders, positions, strict=True)
        return ", ".join(f"{slider.label}: {slider.texts[position]}" for slider, position in pairs)

    def read_positions(self, line: TokenStream) -> Positions:
        """Read one value for each slider."""
        split_values(line)
        return tuple(slider.read_position(line) for slider in self.sliders)


def _has_clients(scenario: Scenario) -> bool:
    for placed in scenario.statements:
        match placed.statement:
            case ActionStatement(act=acts.Request()):
                return True
            case ActionStatement(act=acts.SetRequests() as act) if act.every_us:
                return True
    return bool(scenario.settings.requests_us)


def shipped_studies() -> dict[str, Path]:
    """Return the names and paths of the ready studies. The number before each name gives their order."""
    paths = sorted(asset_path("stories").glob("*.story"))
    return {path.stem.partition("-")[2]: path for path in paths}


def shipped_study(name: str) -> SliderStudy:
    """Return the ready study with a name from ``shipped_studies``."""
    return read_study(shipped_studies()[name].read_text(encoding="utf-8"))


def typical_study(name: str) -> SliderStudy:
    """Return a ready study with a seed that gives typical results.

    The seed in its file cannot change, because points of homework and results of commands depend on it.
    """
    study = shipped_study(name)
    settings = study.scenario.settings
    settings = attrs.evolve(settings, seed=_TYPICAL_SEEDS.get(name, settings.seed))
    return attrs.evolve(study, scenario=attrs.evolve(study.scenario, settings=settings))


def is_study_line(source: str) -> bool:
    """Return whether a line begins with one of the ``STUDY_WORDS``."""
    return any(word in STUDY_WORDS for word in keyword(source).split()[:1])


def read_study(text: str, *, is_for_class: bool = False) -> SliderStudy:
    """Read a study. A plain scenario is a study without sliders. Raises ScriptError."""
    lines = text.splitlines()
    own = {number: source for number, source in enumerate(lines, 1) if is_study_line(source)}
    rest = ("" if number in own else source for number, source in enumerate(lines, 1))
    scenario = parse_scenario("\n".join(rest), is_for_class=is_for_class)
    return with_lines(SliderStudy(scenario), own.items())


def with_lines(study: SliderStudy, lines: Iterable[tuple[int, str]]) -> SliderStudy:
    """Return a study with these numbered lines. They replace its lines of the same kinds.

    Raises ScriptError.
    """
    by_word: dict[str, list[TokenStream]] = {word: [] for word in STUDY_WORDS}
    for number, source in lines:
        servers = len(server_starts(study.scenario))
        line = TokenStream(tokenize(source, number), number, len(source) + 1, servers)
        if line.words:
            first = line.take("a word")
            if first.keyword not in by_word:
                raise line.unknown(
                    f"a line in a story can't start with {first}", first, STUDY_WORDS
                )
            by_word[first.keyword].append(line)
    for word, group in by_word.items():
        if group:
            study = _with_group(study, word, group)
        for line in group:
            line.end()
    return study


def _with_group(study: SliderStudy, word: str, lines: list[TokenStream]) -> SliderStudy:
    """Return the study with all lines that begin with the same word."""
    line = lines[-1]
    if len(lines) > 1 and word in ("show", "measure", "seeds"):
        raise line.error(f"a story can only have one “{word}” line", line.words[0])
    changes: dict[str, Any]
    match word:
        case "slider":
            changes = {"sliders": _read_sliders(study, lines), "chosen_positions": ()}
        case "show":
            start_us, end_us = line.span()
            if start_us == end_us:
                raise line.error("expected a start and an end, such as 0..500ms", line.words[1])
            changes = {"start_us": start_us, "end_us": end_us}
        case "measure":
            split_values(line)
            changes = {
                "chosen_measures": (
                    _read_measure(line),
                    *(_read_measure(line) for _ in line.words[2:]),
                )
            }
        case "timers":
            changes = {"shows_timers": True}
        case "seeds":
            changes = {"seeds": line.count(0, 1_000)}
        case "prepare":
            changes = {"chosen_positions": tuple(map(study.read_positions, lines))}
        case "goal":
            changes = {"goal": tuple(limit for line in lines for limit in read_goal(line))}
        case _:
            changes = {word: " ".join(line.quoted("some text") for line in lines)}
    return attrs.evolve(study, **changes)


def _read_sliders(study: SliderStudy, lines: list[TokenStream]) -> tuple[Slider, ...]:
    sliders: dict[tuple[str, int], Slider] = {}
    for line in lines:
        slider = read_slider(line, study.scenario.settings)
        if len(set(slider.texts)) < max(2, len(slider.texts)):
            raise line.error(
                "a slider needs at least two values, with no duplicates", line.words[2]
            )
        if (slider.setting, slider.server) in sliders:
            raise line.error(f"“{slider.setting}” already has a slider", line.words[1])
        if len(sliders) == 2:
            raise line.error("a story can have at most two sliders", line.words[0])
        sliders[slider.setting, slider.server] = slider
    return tuple(sliders.values())


def _read_measure(line: TokenStream) -> str:
    word = line.take("a measure, such as tickets")
    if word.keyword not in MEASURES:
        raise line.error(f"unknown measure {word}. Choose one of: {', '.join(MEASURES)}.", word)
    return word.keyword


def read_goal(line: TokenStream) -> tuple[GoalLimit, ...]:
    """Read a goal such as ``tickets <= 150ms and requests <= 6``. Raises ScriptError."""
    line.words[line.at :] = [
        Token(part[0], word.column + part.start())
        for word in line.words[line.at :]
        for part in re.finditer(r"[<>=]+|[^<>=]+", keyword(word.text))
    ]
    limits: list[GoalLimit] = []
    while not limits or line.accept("and"):
        measure = _read_measure(line)
        sign = line.take("a comparison, such as <=")
        if sign.text not in _COMPARISONS:
            raise line.error(f"expected one of {', '.join(_COMPARISONS)} but found {sign}", sign)
        limit = line.count(0) if MEASURES[measure].noun else line.duration()
        limits.append(GoalLimit(measure, sign.text, limit))
    return tuple(limits)

"""The language of situations: each line is a step. ``X`` is the tested server."""

import re
from collections.abc import Callable, Mapping
from enum import StrEnum
from typing import Any

import attrs

from raftviz.extras.check.program import Ability
from raftviz.extras.check.situations.situation_network import TESTED, SituationNetwork
from raftviz.raft.log import Command


class RaftPart(StrEnum):
    """A part of Raft that an unfinished program can lack."""

    HEARTBEATS = "heartbeats"
    ENTRIES = "entries"


Need = Ability | RaftPart


@attrs.frozen
class SituationStep:
    """A line of a situation."""

    text: str
    perform: Callable[[SituationNetwork], None]
    needs: frozenset[Need]

    @property
    def waits(self) -> bool:
        """Whether the step takes at least an election timeout."""
        return any(word in self.text for word in ("elect", "X campaigns", "while"))


def _server(text: str) -> int:
    return TESTED if text == "X" else int(text[1:])


_ARGUMENTS: Mapping[str, tuple[str, Callable[[str], Any]]] = {
    "SERVERS": (r"(?:S\d|X)(?: (?:S\d|X))*", lambda text: [*map(_server, text.split())]),
    "SERVER": (r"S\d", _server),
    "COMMANDS": (r"x=\d+(?: x=\d+)*", lambda text: [*map(Command, text.split())]),
    "COMMAND": (r"x=\d+", Command),
    "STEPS": (r".+", str),
}
_PLACEHOLDER = re.compile("|".join(_ARGUMENTS))


@attrs.frozen
class StepForm:
    """A kind of step, such as ``SERVER asks SERVERS``. ``function`` takes the trial and the arguments."""

    form: str
    needs: frozenset[Need]
    function: Callable[..., None]

    def parse(self, text: str, parse_step: Callable[[str], SituationStep]) -> SituationStep | None:
        """Return the step if the text has this form. ``STEPS`` are other steps, joined by “, ”."""
        pattern = _PLACEHOLDER.sub(lambda word: f"({_ARGUMENTS[word[0]][0]})", self.form)
        match = re.fullmatch(pattern, text)
        if match is None:
            return None
        needs, arguments = self.needs, []
        for kind, part in zip(_PLACEHOLDER.findall(self.form), match.groups(), strict=True):
            if kind == "STEPS":
                inner = [*map(parse_step, part.split(", "))]
                needs = needs.union(*(step.needs for step in inner))
                arguments.append(inner)
            else:
                arguments.append(_ARGUMENTS[kind][1](part))
                needs |= {RaftPart.ENTRIES} if kind.startswith("COMMAND") else set()
        return SituationStep(text, lambda trial: self.function(trial, *arguments), needs)


def form(text: str, *needs: Need) -> Callable[[Callable[..., None]], StepForm]:
    """Return a decorator that turns a function into a kind of step."""
    return lambda function: StepForm(text, frozenset(needs), function)

"""Questions that students answer with clicks on servers, log entries or messages.

The lesson's file lists the objects, so the meaning of a stored answer does not depend on a run. The answer is
the index of one object, or else a sum of powers of two: the first object counts 1, the second 2, the third 4.
"""

import ast
from collections.abc import Iterable, Mapping
from itertools import groupby
from string import ascii_uppercase
from typing import Literal

import attrs

from raftviz.core.scenario.condition_parser import Condition, Variable, parse_condition
from raftviz.core.scenario.raft_facts import entry_at
from raftviz.core.scenario.value_types import ENTRY, MESSAGE, SERVER
from raftviz.core.session.selection import Picked, PickedEntry, PickedMessage, PickedServer
from raftviz.core.sim.actions.targets import is_of_kind
from raftviz.core.sim.details import Details
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.core.sim.state_view import StateView, StoredEntry
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.system.word_lists import listed
from raftviz.teaching.lessons.model.cases import CaseQuestion
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.model.questions import Option, Question
from raftviz.teaching.lessons.model.requirements import requirement_of

MOST_TARGETS = 30
"""The scripts of shared pages calculate with 31 bits."""

NONE = "None of them"

_SHOWN_BY: dict[str, Details] = {
    "is_committed": frozenset({"commits", "commit_index", "values"}),
    "can_be_lost": frozenset({"commits", "commit_index", "values"}),
    "value": frozenset({"values"}),
    "last_applied": frozenset({"values"}),
    "next_index": frozenset({"indexes"}),
    "match_index": frozenset({"indexes"}),
}
"""The details of the stage that show the value of a field or a function."""


@attrs.frozen
class ServerTarget:
    """A server that students can click."""

    server: int

    def text(self, naming: Naming = STANDARD_NAMING) -> str:
        """Return the name of the server."""
        return naming.name(self.server)

    def picked(self, _: StateView) -> Picked | None:
        """Return the object on the stage."""
        return PickedServer(self.server)

    def variable(self, _: StateView | None) -> Variable:
        """Return the meaning of ``it``: the server in the state in which the question is judged."""
        return Variable(SERVER, lambda scene: scene.hosts[self.server])


@attrs.frozen
class EntryTarget:
    """A log entry that students can click."""

    server: int
    index: int

    def text(self, naming: Naming = STANDARD_NAMING) -> str:
        """Return a name such as “S2 entry 3”."""
        return f"{naming.name(self.server)} entry {self.index}"

    def _find(self, asked: StateView) -> StoredEntry | None:
        return entry_at(asked, asked.hosts[self.server], self.index)

    def picked(self, asked: StateView) -> Picked | None:
        """Return the object on the stage, or None if the log does not contain the entry."""
        entry = self._find(asked)
        return PickedEntry(entry.server, entry.index, entry.term) if entry else None

    def variable(self, asked: StateView | None) -> Variable:
        """Return the meaning of ``it``: the entry at the time of the question, also after it is deleted."""
        entry = self._find(asked) if asked else None
        return Variable(ENTRY, lambda _: entry)


@attrs.frozen
class MessageTarget:
    """A message that students can click. ``earlier`` messages in flight have the same description."""

    kind: str
    source: int
    target: int
    earlier: int = 0

    def text(self, naming: Naming = STANDARD_NAMING) -> str:
        """Return a name such as “RequestVote S5 → S3”."""
        number = f" ({self.earlier + 1})" if self.earlier else ""
        return f"{self.kind} {naming.name(self.source)} → {naming.name(self.target)}{number}"

    def _find(self, asked: StateView) -> Flight | None:
        flights = [
            flight
            for _, flight in sorted(asked.flights.items())
            if (flight.source, flight.target) == (self.source, self.target)
            and is_of_kind(flight.message, self.kind)
        ]
        return flights[self.earlier] if self.earlier < len(flights) else None

    def picked(self, asked: StateView) -> Picked | None:
        """Return the object on the stage, or None if no such message is in flight."""
        flight = self._find(asked)
        return PickedMessage(flight.id) if flight else None

    def variable(self, asked: StateView | None) -> Variable:
        """Return the meaning of ``it``: the message that was in flight at the time of the question."""
        flight = self._find(asked) if asked else None
        return Variable(MESSAGE, lambda _: flight)


Target = ServerTarget | EntryTarget | MessageTarget


@attrs.frozen(kw_only=True)
class PointQuestion(Question):
    """A question with one option for each target. An option is right if ``where`` is true of its target."""

    targets: tuple[Target, ...]
    where: Condition
    asks_for_all: bool
    """Whether students mark all right targets. Otherwise, exactly one target is right."""

    @property
    def kind(self) -> Literal["choose", "several"]:
        """Whether the student chooses one option, or marks any number of them."""
        return "several" if self.asks_for_all else "choose"

    @property
    def answering_details(self) -> Details:
        """The details from which students could read the answer. A prediction can need all details."""
        nodes = ast.walk(self.where.tree) if self.where.tree and not self.is_simulated else ()
        names = (requirement_of(node).name for node in nodes)
        return frozenset(detail for word in names for detail in _SHOWN_BY.get(word, ()))

    def asked_in(self, scene: StateView) -> "PointQuestion":
        """Return the question about the entries or messages that this state contains."""
        text, servers = self.where.text, len(scene.hosts)
        options = []
        for option, target in zip(self.options, self.targets, strict=True):
            if target.picked(scene):
                condition = parse_condition(text, servers, it=target.variable(scene))
                options.append(attrs.evolve(option, condition=condition))
            else:
                options.append(option)
        return attrs.evolve(self, options=tuple(options))

    def _known_answer_in(self, scene: StateView) -> float | None:
        """Return the answer that is correct in this state. Call this on the result of ``asked_in``."""
        if not self.asks_for_all:
            return super()._known_answer_in(scene)
        return sum(
            1 << at for at, option in enumerate(self.options) if option.condition.evaluate(scene)
        )

    def choices(
        self,
        servers: int,
        student: str = "",  # noqa: ARG002 - the order is that of the stage
        naming: Naming = STANDARD_NAMING,
    ) -> dict[float, str]:
        """Return the values and names of the targets, and the value for no target if students can choose it."""
        named = {value: target.text(naming) for value, target in targets_of(self, servers).items()}
        return named | ({0.0: NONE} if self.asks_for_all else {})

    def is_part_of(self, choice: float, answer: float | None) -> bool:
        """Return whether an answer contains one of the ``choices``."""
        if self.asks_for_all and choice and answer is not None and answer > 0:
            return bool(int(choice) & int(answer))
        return super().is_part_of(choice, answer)

    def is_offered(self, answer: float) -> bool:
        """Return whether a student can give this answer."""
        count = len(self.targets)
        return answer == int(answer) and 0 <= answer < (1 << count if self.asks_for_all else count)


_NEVER = Condition("False", lambda _: False)


def options_of(
    targets: tuple[Target, ...], line: int, ideas: Mapping[Target, WrongIdea]
) -> tuple[Option, ...]:
    """Return an option for each target. None of them is right before ``asked_in`` has found its target."""
    return tuple(Option(target.text(), _NEVER, line, idea=ideas.get(target)) for target in targets)


def without_answers(secrecy: Secrecy, questions: Iterable[Question]) -> Secrecy:
    """Return a secrecy that also hides the details from which students could read these answers."""
    shown = (
        question.answering_details for question in questions if isinstance(question, PointQuestion)
    )
    return secrecy.without(frozenset().union(*shown))


def targets_of(question: Question, servers: int) -> dict[float, Target]:
    """Return the objects on the stage with which students answer a question, by their values."""
    if isinstance(question, PointQuestion):
        is_sum = question.asks_for_all
        return {
            float(1 << at if is_sum else at): target for at, target in enumerate(question.targets)
        }
    numbers = range(1, servers + 1) if question.kind == "point" else ()
    return {float(server): ServerTarget(server) for server in numbers}


def marked_words(question: Question, servers: int, answer: float) -> str:
    """Return the objects of an answer in a few words, such as “entries 4 and 5 of S2”."""
    targets = targets_of(question, servers).items()
    marked = (target for value, target in targets if question.is_part_of(value, answer))
    names: list[str] = []
    for log, group in groupby(
        marked, lambda target: isinstance(target, EntryTarget) and target.server
    ):
        if not log:
            names += (target.text() for target in group)
            continue
        indexes = [str(target.index) for target in group if isinstance(target, EntryTarget)]
        noun = "entries" if indexes[1:] else "entry"
        names.append(f"{noun} {listed(indexes)} of {STANDARD_NAMING.name(log)}")
    return listed(names) if names else "none"


def mistaken_marks(question: Question, servers: int, answer: float, correct: float) -> str:
    """Say which of several marks were too many, and which were missing."""
    given, right = int(answer), int(correct)
    parts = ("The correct answer doesn't include", given & ~right), ("You missed", right & ~given)
    return " ".join(
        f"{start} {marked_words(question, servers, marks)}." for start, marks in parts if marks
    )


def lettered_choices(question: Question, servers: int) -> dict[float, str]:
    """Return the answers for a class, by their values. They have letters, unless they name objects in the picture."""
    if isinstance(question, CaseQuestion):
        return question.numbered_moves
    choices = question.choices(servers)
    if targets_of(question, servers) or len(choices) > len(ascii_uppercase):
        return choices
    # All lines of code move to the right with the first one.
    return {
        value: f"{letter})  {choices[value]}".replace("\n", "\n    ")
        for letter, value in zip(ascii_uppercase, choices, strict=False)
    }

"""The blocks of a lesson that ask the student to predict or to decide, and their answers."""

import re
from hashlib import blake2b
from typing import Literal

import attrs

from raftviz.core.explain.rule_checks import decision_text
from raftviz.core.scenario.condition_parser import Condition
from raftviz.core.scenario.raft_facts import UnknownAnswerError
from raftviz.core.sim.actions.action import MessageSelector
from raftviz.core.sim.actions.targets import KIND_WORDS
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.core.sim.state_view import StateView
from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.messages import (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)
from raftviz.teaching.lessons.model.blocks import Block
from raftviz.teaching.lessons.model.first_wordings import first_wording
from raftviz.teaching.lessons.model.ideas import WrongIdea

_DECIDED_MESSAGES = (
    AppendEntriesRequest,
    AppendEntriesResponse,
    RequestVoteRequest,
    RequestVoteResponse,
)


@attrs.frozen
class Option:
    """One answer to a multiple-choice question. It is the correct answer if ``condition`` is true."""

    text: str
    condition: Condition
    line: int
    belief: str = ""
    """If the answer is wrong, the name of a variant: a version of Raft with a bug, in which the
    answer would be correct. It can be empty.
    """
    because: str = ""
    """If the answer is wrong, this can explain why, for example what the chosen code would do."""
    source: str = attrs.field(default="", kw_only=True, repr=False, eq=False)
    """The text as it stands in a file, with its escapes."""
    hashed_suffix: str = attrs.field(default="", kw_only=True, repr=False, eq=False)
    """The settings that earlier releases took for text. Browsers store answers under a hash that has them."""
    idea: WrongIdea | None = attrs.field(default=None, kw_only=True, repr=False, eq=False)
    """If the answer is wrong, the author's run in which it fails. It replaces a ``belief``."""
    was: str = attrs.field(default="", kw_only=True, repr=False)
    """The first wording, if the answer was reworded."""

    @property
    def first_text(self) -> str:
        """The words under which the answer is stored. Students read ``text``."""
        return self.was or self.text


@attrs.frozen
class Question(Block):
    """A question that asks the student to predict what happens.

    To find the correct answer, the lesson continues the simulation until ``until`` is true, but at
    most for ``within_us``. The correct answer is the option whose condition is then true. If the
    question has no options, the correct answer is the value of ``answer``. ``because`` explains the
    correct answer.
    """

    question: str
    id: str
    """The id under which a student's answer is stored. Each question of a lesson has a different id."""
    options: tuple[Option, ...]
    because: str
    answer: Condition | None = None
    until: Condition | None = None
    within_us: int = 0
    asks_whether: bool = False
    """Whether this is a yes-or-no question. The lesson file contains its condition in a line
    ``check``.
    """
    is_shuffled: bool = True
    """Whether the options are in a different order for each student."""
    lesson: str = ""
    """The name of another lesson that explains the answer, or an empty text."""
    about_bug: str = ""
    """If the question is about the hidden bug, this says whether the answers are ``rules``,
    ``repairs`` or ``code``. For all other questions, it is empty.
    """
    is_marked: bool = False
    """Whether the author has marked the correct answer without a condition. It is correct in every run."""
    stop_at: Condition | None = None
    """Playback stops when this condition is true, and the explanation appears. None means the deciding event."""
    allows_retry: bool = False
    """Whether the question stays open after a wrong answer. Only the first answer counts."""
    own_server: int = 0
    """The server whose knowledge is all that students see until they answer, or 0."""
    is_guess: bool = False
    """Whether students cannot know the answer yet, so that a wrong answer is no mistake."""
    lists_suspects: bool = False
    """Whether the options are rules of Raft, which students read before they search for the hidden bug."""
    was: str | None = attrs.field(default=None, kw_only=True, repr=False)
    """The first wording, if the author has reworded the question."""
    cause: str = attrs.field(default="", kw_only=True, repr=False)
    """The author's sentence about why a wrong answer goes wrong. It replaces the generated one."""

    @property
    def first_question(self) -> str:
        """The words under which the question is stored. Students read ``question``."""
        return self.was or self.question

    def viewpoint_at(self, moment: Moment) -> Viewpoint | None:
        """Return what students see while the question is asked, or None if they see all servers."""
        if not self.own_server:
            return None
        # Only the whiteboard has a single message that arrives next.
        flights = moment.state.flights.values() if moment.network.is_whiteboard else ()
        arriving = (
            flight.id
            for flight in flights
            if flight.target == self.own_server and isinstance(flight.message, _DECIDED_MESSAGES)
        )
        return Viewpoint(self.own_server, min(arriving, default=-1))

    @property
    def is_simulated(self) -> bool:
        """Whether the simulation continues after the student's answer, before the correct answer appears."""
        return self.within_us > 0

    @property
    def kind(self) -> Literal["choose", "several", "point", "number", "decide"]:
        """Whether the student chooses options, points at a server, enters a number, or decides."""
        if self.answer is None:
            return "choose"
        is_server = re.fullmatch(r"leader|S\d+|server\(.*\)", self.answer.text.strip())
        return "point" if is_server else "number"

    def asked_in(self, scene: StateView) -> "Question":  # noqa: ARG002 - for subclasses
        """Return the question as it is asked in this state. Its ``answer_in`` also judges later states."""
        return self

    def is_offered(self, answer: float) -> bool:
        """Return whether a student can give this answer."""
        return self.kind != "choose" or answer in range(len(self.options))

    def is_part_of(self, choice: float, answer: float | None) -> bool:
        """Return whether an answer contains one of the ``choices``."""
        return choice == answer

    def answer_in(self, scene: StateView) -> float | None:
        """Return the answer that is correct in this state of the cluster, or None if there is no single one."""
        try:
            return self._known_answer_in(scene)
        except UnknownAnswerError:
            return None

    def _known_answer_in(self, scene: StateView) -> float | None:
        if self.answer is None:
            right = [
                at for at, option in enumerate(self.options) if option.condition.evaluate(scene)
            ]
            return right[0] if len(right) == 1 else None
        value = self.answer.evaluate(scene)
        if isinstance(value, Host):
            return value.id
        return float(value) if isinstance(value, bool | int | float) else None

    def choices(
        self, servers: int, student: str = "", naming: Naming = STANDARD_NAMING
    ) -> dict[float, str]:
        """Return the values and texts of the answers, in the order in which ``student`` sees them.

        If the student must enter a number, the result is empty.
        """
        if self.kind == "point":
            return {float(server): naming.name(server) for server in range(1, servers + 1)}
        return {float(at): self.options[at].text for at in self.order(student)}

    def source_of(self, answer: str) -> str:
        """Return the text of an answer with its escapes, for use within Markdown."""
        sources = {option.text: option.source for option in self.options}
        return sources.get(answer) or answer

    def order(self, student: str = "") -> list[int]:
        """Return the indexes of the options in the order in which ``student`` sees the options.

        On handouts, and if a whole class answers together, ``student`` is empty. The order depends
        only on a hash of the first wordings, so it is the same on every computer.
        """

        def rank(at: int) -> bytes:
            key = "\0".join((student, self.first_question, self.options[at].first_text))
            return blake2b(key.encode(), digest_size=8).digest()

        places = list(range(len(self.options)))
        return sorted(places, key=rank) if self.is_shuffled else places

    def accepts(self, answer: float, correct: float | None) -> bool:
        """Return whether an answer is right if the correct answer is ``correct``."""
        return answer == correct

    @property
    def facts(self) -> tuple[str, ...]:
        """Sentences that students read before the question, because the answer depends on them."""
        return ()

    @property
    def brief_facts(self) -> tuple[str, ...]:
        """The sentences that a class needs beside the picture, which shows the other ``facts``."""
        return ()

    def belief(self, answer: float) -> str:
        """Return the variant of Raft in which this wrong answer would be correct, or an empty text."""
        at = int(answer)
        return self.options[at].belief if 0 <= at < len(self.options) else ""

    def idea(self, answer: float) -> WrongIdea | None:
        """Return the author's run in which this wrong answer fails, or None."""
        at = int(answer)
        return self.options[at].idea if 0 <= at < len(self.options) else None

    def why_wrong(self, answer: float) -> str:
        """Return the explanation why this answer is wrong, or an empty text."""
        at = int(answer)
        return self.options[at].because if 0 <= at < len(self.options) else ""


@attrs.frozen(kw_only=True)
class DecisionQuestion(Question):
    """A question in which the student makes the decision of the server that receives ``message``.

    The answers are those of ``OpenDecision.answers``. They depend on the run, so the block in a step has
    none. When the lesson reaches the block, it waits for the message for at most ``within_us``, and then
    asks the copy that ``posed`` returns.
    """

    message: MessageSelector
    decision_name: str = ""
    """One of ``DECISIONS``, or an empty text for the obvious decision about the message."""
    own_question: str = ""
    """The author's question, which replaces the generated one."""
    decision: OpenDecision | None = attrs.field(default=None, hash=False)
    """The decision in the student's run. It is None before the question is posed."""
    servers: int = 0
    own_because: str = ""
    """The author's explanation. In a posed question, ``because`` begins with Raft's reason."""

    def posed(self, decision: OpenDecision, servers: int) -> "DecisionQuestion":
        """Return the question about this decision, in a cluster with this number of servers."""
        text = decision_text.question_text(decision, self.own_question)
        because = f"{decision_text.verdict_text(decision)} {self.because}".strip()
        linked = self.linked_text and str(decision_text.question_text(decision, self.linked_text))
        return attrs.evolve(
            self,
            question=str(text),
            linked_text=linked,
            because=because,
            decision=decision,
            servers=servers,
        )

    @property
    def first_question(self) -> str:
        """The first wording of the author's question or of the generated one, with what ``posed`` adds."""
        own = self.own_question if self.was is None else self.was
        if (decision := self.decision) is None:
            return own or self.question
        sender = STANDARD_NAMING.name(decision.flight.source)
        asked = first_wording("decisions", decision.name, "").format(sender=sender)
        added = first_wording("decisions", f"after {decision.name}", "").format(term=decision.term)
        return f"{own or asked} {added}".rstrip()

    def viewpoint_at(self, moment: Moment) -> Viewpoint | None:  # noqa: ARG002
        """Return the viewpoint of the decision."""
        return self.decision.viewpoint if self.decision else None

    @property
    def kind(self) -> Literal["decide"]:
        """The student decides."""
        return "decide"

    @property
    def facts(self) -> tuple[str, ...]:
        """Who the student is, what this server knows, and what the message says."""
        if (decision := self.decision) is None:
            return ()
        return (
            f"You're deciding for {STANDARD_NAMING.name(decision.server.id)}.",
            *map(str, decision_text.known_facts(decision, self.servers)),
            str(decision_text.arrival_text(decision)),
        )

    @property
    def brief_facts(self) -> tuple[str, ...]:
        """Who the class is, and what this server has already decided."""
        if self.decision is None:
            return ()
        return self.facts[0], *map(str, decision_text.premises(self.decision))

    def answer_in(self, scene: StateView) -> float | None:  # noqa: ARG002
        """Return Raft's answer, or None if the message has not come."""
        return None if self.decision is None else float(self.decision.right)

    def choices(
        self,
        servers: int,  # noqa: ARG002
        student: str = "",  # noqa: ARG002
        naming: Naming = STANDARD_NAMING,  # noqa: ARG002
    ) -> dict[float, str]:
        """Return the answers for a vote, a handout or a page. Exactly one of them is right."""
        answers = self.decision.answers if self.decision else ()
        equal = self.decision.equal if self.decision else ()
        return {float(answer): self.words(answer) for answer in answers if answer not in equal}

    def accepts(self, answer: float, correct: float | None) -> bool:
        """Return whether an answer is ``correct``, or has the same effect."""
        decision = self.decision
        return answer == correct or bool(
            decision and correct == decision.right and answer in decision.equal
        )

    def is_offered(self, answer: float) -> bool:
        """Return whether the decision has this answer."""
        return self.decision is None or self.decision.is_possible(answer)

    def words(self, answer: float) -> str:
        """Return the text of an answer."""
        if self.decision is None or not self.decision.is_possible(answer):
            return f"{answer:g}"
        return str(decision_text.answer_text(self.decision, int(answer)))


def message_words(message: MessageSelector) -> str:
    """Return the description of a message without an article, such as “vote request from S5 to S3”."""
    ends = (("from", message.source), ("to", message.target))
    return KIND_WORDS[message.kind] + "".join(
        f" {word} {STANDARD_NAMING.name(end) if isinstance(end, int) else f'the {end}'}"
        for word, end in ends
        if end != "*"
    )

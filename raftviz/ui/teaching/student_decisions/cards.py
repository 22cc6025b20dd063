"""The card that asks for a decision, and the card that judges the answer."""

from collections.abc import Callable

from PySide6.QtWidgets import QLabel, QWidget

from raftviz.core.explain.rule_checks import decision_text as words
from raftviz.core.session.selection import PickedEntry
from raftviz.core.sim.decisions.decision import BY_INDEX, COMMIT, DELETE, OpenDecision
from raftviz.raft.addresses import name
from raftviz.raft.messages import AppendEntriesRequest
from raftviz.teaching.rounds.other_answer import other_answer
from raftviz.ui.base.qt.announcements import announce, name_in_parts
from raftviz.ui.base.session.controller import SessionController
from raftviz.ui.base.session.explained_event import DECISION_CAPTION
from raftviz.ui.base.session.picture_form import PictureAnswers, PictureForm
from raftviz.ui.base.session.picture_question import Reach
from raftviz.ui.base.widgets.answer_forms import AnswerForm, ListForm, SelectedAnswer
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import (
    EXPLANATION_SCALE,
    PROSE_SCALE,
    READING_SCALE,
    TASK_SCALE,
    text_label,
)
from raftviz.ui.base.widgets.layouts import column_layout

INSTRUCTIONS = {
    DELETE: "Click the first entry to delete, or choose here:",
    COMMIT: "Click the last entry to commit, or choose here:",
}


class DecisionCard(QWidget):
    """Asks for a decision: about an entry on the stage, and otherwise with a list.

    The stage shows the server and the message, so the card puts them into words only on request.
    ``question`` replaces the usual question, and ``label`` the widget that shows it.
    """

    def __init__(
        self,
        controller: SessionController,
        decision: OpenDecision,
        on_answer: Callable[[int], object],
        question: str = "",
        selected: SelectedAnswer | None = None,
        *,
        label: QWidget | None = None,
    ) -> None:
        super().__init__()
        self.decision, self._on_answer = decision, on_answer
        title = f"You are {name(decision.server.id)}"
        question = question or str(words.question_text(decision))
        servers = len(controller.session.moment.servers)
        sentences = *words.known_facts(decision, servers), words.arrival_text(decision)
        description = " ".join(map(str, sentences))
        self.setAccessibleName(title)
        self.setAccessibleDescription(f"{description} {question}")
        self.facts = text_label(
            " ".join(map(str, words.unseen_facts(decision, servers))), scale=READING_SCALE
        )
        self.description = text_label(description)
        self.form = self._form(controller, selected or SelectedAnswer())
        self.link = link_button("Describe the picture in words", self._describe)
        self.link.setProperty("inline", "true")
        column_layout(
            self,
            text_label(f"{title}, so you only see what this server knows.", tone="accent"),
            self.facts,
            label or text_label(question, scale=TASK_SCALE, bold=True),
            self.form,
            FlowRow(self.link),
            self.description,
            margins=0,
            spacing=8,
        )
        self.facts.setVisible(bool(self.facts.text()))
        self.description.hide()
        controller.show_given_caption(DECISION_CAPTION)

    def _form(self, controller: SessionController, selected: SelectedAnswer) -> AnswerForm:
        decision = self.decision
        if decision.name in BY_INDEX:
            answers, instruction = entry_answers(decision), INSTRUCTIONS[decision.name]
            return PictureForm(controller, answers, instruction, selected, self._answer)
        controller.ask_on_picture(None)  # The marks of an earlier question are about other rows.
        texts = {float(at): str(words.answer_text(decision, at)) for at in decision.answers}
        return ListForm(texts, selected, self._answer)

    def _describe(self) -> None:
        self.description.setVisible(self.description.isHidden())
        if not self.description.isHidden():
            announce(self, self.description.text())

    def _answer(self, answer: float) -> None:
        self.withdraw()
        self._on_answer(int(answer))

    def withdraw(self) -> None:
        """Remove the question from the stage."""
        if isinstance(self.form, PictureForm):
            self.form.lease.withdraw()


def entry_answers(decision: OpenDecision) -> PictureAnswers:
    """Return the entries to delete from or commit up to. The last committed one means “nothing new”."""
    indexes, nothing = decision.answers, decision.answers[-1]
    me, message = decision.server, decision.flight.message
    terms = {entry.index: entry.term for entry in me.log if entry.index in indexes}
    if decision.name == COMMIT and isinstance(message, AppendEntriesRequest):
        terms |= {entry.index: entry.term for entry in message.entries if entry.index in indexes}
    reach: Reach = "from" if decision.name == DELETE else "up to"
    none = "delete nothing" if decision.name == DELETE else "nothing new"
    return PictureAnswers(
        {PickedEntry(me.id, at, terms[at]): at for at in sorted(terms)},
        lambda answer: none if answer == nothing else f"{reach} entry {answer:.0f}",
        none=nothing,
        reach=reach,
    )


def verdict_label(line: str, *, is_right: bool | None = None) -> QLabel:
    """Return the one line about a student's answer. With a verdict, it has a color."""
    tone = {None: "strong", True: "good", False: "broken"}[is_right]
    label = text_label(line, tone=tone, scale=PROSE_SCALE)
    label.setProperty("verdict", "true")
    if is_right is None:
        return label
    label.setAccessibleDescription("Correct" if is_right else "Incorrect")
    # Screen readers can skip the tick and the cross.
    verdict, answer = f"{label.accessibleDescription()}.", line.lstrip("✓✗ ")
    name_in_parts(label, verdict, "" if answer == verdict else answer)
    return label


def decision_verdict(decision: OpenDecision, answer: int, line: str = "") -> QLabel:
    """Return the verdict on a decision, by default with the answer. Only an unsafe answer is red."""
    line = line or words.verdict_line(decision, answer)
    label = verdict_label(line, is_right=words.verdict_sign(decision, answer))
    if not (decision.is_right(answer) or decision.is_unsafe(answer)):
        label.setProperty("tone", "strong")
    return label


class VerdictCard(QWidget):
    """Says whether an answer is right, unsafe, harmless or too careful.

    Raft's reason counts the message, so the card ``explains`` only while the stage shows its arrival.
    If an author's reason follows, the card leaves out its own.
    """

    def __init__(
        self,
        decision: OpenDecision,
        answer: int,
        *,
        explains: bool,
        note: str = "",
        has_reason: bool = True,
    ) -> None:
        super().__init__()
        self.title = decision_verdict(decision, answer)
        reason = (
            str(words.verdict_text(decision, answer, has_reason=has_reason)) if explains else ""
        )
        self.reason = text_label(reason, scale=EXPLANATION_SCALE)
        notes = [text_label(note, tone="accent", scale=READING_SCALE)] if note else []
        column_layout(self, self.title, *notes, self.reason, margins=0, spacing=10)
        self.reason.setVisible(bool(reason))
        self.setAccessibleName(f"{words.verdict_title(decision, answer)}. {reason}".strip())


def what_if_links(decision: OpenDecision, show: Callable[[], object]) -> list[QWidget]:
    """Return the link that follows a right answer, unless every answer is right."""
    answer = other_answer(decision)
    if answer is None:
        return []
    tip = f"Show what happens if you {decision.deed(answer)}"
    link = link_button("What if I hadn't?", show, tip=tip)
    link.setProperty("inline", "true")
    return [FlowRow(link)]

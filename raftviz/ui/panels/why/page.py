"""The page *Why?*: a question, its answer, one diagram and the rule, beside the other questions."""

from functools import partial
from html import escape
from itertools import zip_longest

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QMenu, QWidget

from raftviz.core.explain.causes.causality_index import CausalityIndex, causality_indexes
from raftviz.core.explain.findings.election_start import is_win
from raftviz.core.explain.pages.answer import WhyAnswer, WhyQuestion
from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.navigation import subject_at
from raftviz.core.explain.pages.questions import questions_at
from raftviz.core.offers.listing import offers_for
from raftviz.core.offers.offer import Offer, possible
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import RULES
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import Picked, PickedClient, PickedEvent, Subject, is_unsent
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Secrecy
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.question_source import question_source
from raftviz.ui.base.theme.fonts import changed_font
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import link_button, mark_command, small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.glossary_label import GlossaryLabel
from raftviz.ui.base.widgets.indexed_panel import IndexedView
from raftviz.ui.base.widgets.labels import EXPLANATION_SCALE, READING_SCALE, LinkLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.base.widgets.question_list import QuestionLink, QuestionList
from raftviz.ui.panels.why.sentence_row import SentenceRow
from raftviz.ui.panels.why.subjects import caption_subject, first_subject
from raftviz.ui.stage.diagram.events.causes import why_scope
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from raftviz.ui.stage.offer_menu import take_or_choose

ANSWER_FIRST = "Answer the question first. The explanation might reveal the answer."
FIND_IT_YOURSELF = "An explanation would give away the rule. Go back and try Show where, or Hint."
NO_EVENT = "Nothing has happened yet that explains this. Step forward or ask about something else."

_MOST_SENTENCES, _MOST_CAUSES = 3, 2
_LEAST_DIAGRAM_HEIGHT = 160

_LIST_WIDTH, _WIDTH_WITH_LIST = 17, 68
"""In line heights: the question list's width, and the page width below which it is a menu."""


class WhyPage(IndexedView[CausalityIndex]):
    """Answers a question about the open run. Asking never changes the displayed time.

    After a step, the page explains the new sentence of the caption. It closes when the user plays or acts.
    """

    SLICE = 3_000  # finding the causes of an event takes longer than reading it

    likelihood_wanted = Signal(int)
    """Emitted with the event in which a server won an election, to ask how likely this was."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(causality_indexes)
        self._context, self._controller = context, context.controller
        self._theme = LIGHT
        self.answer: WhyAnswer | None = None
        self._asked: list[Subject] = []
        """The questions through which *Back* and *Forward* lead."""
        self._place = 0
        self._asked_at: object = None
        self._answered: object = None
        """All that the shown answer depends on."""
        self._announcement = QTimer(self, singleShot=True)
        self._announcement.timeout.connect(lambda: announce(self, self.spoken_text))
        self._create_answer()
        self._create_list()
        self._lay_out()
        self.setFocusPolicy(Qt.FocusPolicy.ClickFocus)
        self._controller.playback_changed.connect(self._follow_playback)
        self._controller.actions.acted.connect(self._close)

    def _create_answer(self) -> None:
        self.title = GlossaryLabel()
        self.title.setWordWrap(True)
        self.title.setMinimumWidth(1)
        self.title.setFont(changed_font(self.title.font(), EXPLANATION_SCALE, bold=True))
        self.title.word_wanted.connect(self.word_wanted)
        self.diagram = DiagramView(self._theme)
        self.diagram.empty_text = ""
        self.diagram.setMinimumHeight(_LEAST_DIAGRAM_HEIGHT)
        self.diagram.event_chosen.connect(self._ask_on)
        self.sentences = [SentenceRow(at + 1) for at in range(_MOST_SENTENCES)]
        for row in self.sentences:
            row.event_chosen.connect(self._ask_on)
            row.label.word_wanted.connect(self.word_wanted)
        self.what_follows = text_label(scale=READING_SCALE)
        self.what_follows.setTextFormat(Qt.TextFormat.PlainText)
        self.what_follows.setMinimumWidth(1)
        self._repetition: Offer | None = None
        self.ask_again = small_button(
            "ask-again", "Retry", self._ask_again, "Send the request again."
        )
        self.rule = LinkLabel(wordWrap=True)
        self.rule.setMinimumWidth(1)
        self.rule.setTextInteractionFlags(
            Qt.TextInteractionFlag.LinksAccessibleByMouse
            | Qt.TextInteractionFlag.LinksAccessibleByKeyboard
        )
        self.rule.linkActivated.connect(self.rule_wanted)
        self.rule.setProperty("tone", "muted")

    def _create_list(self) -> None:
        self.list = QuestionList()
        self.list.asked.connect(self._choose)
        tutor = self._context.actions["copy-for-tutor"]
        self.tutor_link = QuestionLink("Another question? Copy this run for a tutor")
        self.tutor_link.clicked.connect(tutor.trigger)
        mark_command(self.tutor_link, "copy-for-tutor")
        tutor.enabledChanged.connect(self.tutor_link.setVisible)
        self._side = QWidget()
        heading = text_label(self.list.accessibleName(), tone="muted", bold=True)
        heading.setIndent(6)
        links = column_layout(None, self.list, self.tutor_link, margins=0, spacing=0)
        column_layout(self._side, heading, links, None, margins=(0, 6, 0, 0), spacing=6)
        self.tutor_link.setVisible(tutor.isEnabled())
        self.more = small_button("questions", "Questions…", self._open_menu, heading.text())

    def _lay_out(self) -> None:
        self.back = link_button("‹ Back", lambda: self.turn(-1), tip="Show the previous question.")
        self.leave = link_button("Back to the cluster", self._close, tip="Close this page (Esc).")
        self.go = link_button("Go to this event", self.go_to_event)
        self.likely = link_button("How likely was this?", self._ask_how_likely)
        for button in (self.back, self.leave, self.go, self.likely):
            button.setProperty("accent", "true")
        row, column = partial(row_layout, None, spacing=12), partial(column_layout, spacing=6)
        answer = column(
            None,
            *self.sentences,
            (self.diagram, 1),
            self.what_follows,
            self.rule,
            FlowRow(self.ask_again, self.go, self.likely, spacing=12),
        )
        top = row(self.back, (self.title, 1), self.more, self.leave)
        column(self, top, (row((answer, 1), self._side), 1), margins=(18, 10, 16, 6))

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._place_list()

    def _place_list(self) -> None:
        line, has_questions = self.fontMetrics().height(), bool(self.list.questions)
        is_wide = self.width() >= _WIDTH_WITH_LIST * line
        self._side.setFixedWidth(_LIST_WIDTH * line)
        self._side.setVisible(has_questions and is_wide)
        self.more.setVisible(has_questions and not is_wide)

    def _open_menu(self) -> None:
        menu = QMenu(self)
        menu.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        for link in (*self.list.links, self.tutor_link):
            if link.isHidden():
                continue
            entry = menu.addAction(literal(link.text()), link.click)
            entry.setCheckable(link.isChecked())
            entry.setChecked(link.isChecked())
        menu.popup(self.more.mapToGlobal(self.more.rect().bottomLeft()))

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._theme = theme
        self.diagram.set_theme(theme)
        for row in self.sentences:
            row.set_theme(theme)
        self._place_list()

    # Ask

    @property
    def subject(self) -> Subject | None:
        """What the page explains."""
        return self._asked[self._place] if self._asked else caption_subject(self._controller)

    def look_at(self, thing: object) -> None:
        """Explain an item, such as an event, a passenger or a field. None stands for the caption."""
        self._asked, self._place = [thing] if isinstance(thing, Subject) else [], 0
        self._controller.pause()
        self._renew()

    def _ask_on(self, event: int) -> None:
        self.setFocus()  # The clicked button can disappear.
        self._choose(PickedEvent(event))

    def _choose(self, chosen: Subject) -> None:
        if (subject := self.subject) is not None and subject != chosen:
            self._asked[self._place :] = subject, chosen
            self._place += 1
            self._renew()

    def ask_about_cause(self) -> None:
        """Ask about the sentence that has the focus, or else about the first one with a cause."""
        rows = [row for row in self.sentences if row.number.hasFocus()] or self.sentences
        if causes := [row.cause for row in rows if row.cause is not None]:
            self._ask_on(causes[0])

    def can_turn(self, step: int) -> bool:
        """Return whether there is a next question, or a previous one if ``step`` is -1."""
        return 0 <= self._place + step < len(self._asked)

    def turn(self, step: int) -> None:
        """Show the next question, or the previous one if ``step`` is -1."""
        self._place += step
        self.setFocus()  # The clicked button can disappear.
        self._renew()

    # Leave

    def go_to_event(self) -> None:
        """Show the cluster right after the explained event."""
        if answer := self.answer:
            self._close()
            self.event_wanted.emit(answer.event)

    def _ask_how_likely(self) -> None:
        if answer := self.answer:
            self._close()
            self.likelihood_wanted.emit(answer.event)

    def _ask_again(self) -> None:
        if offer := self._repetition:
            take_or_choose(offer, self._controller.actions.take, self, self.ask_again)

    def _follow_playback(self) -> None:
        if self._controller.session.playback.playing:
            self._close()

    def _close(self) -> None:
        if self._context.arrangement.is_requested(PanelId.WHY):
            self._context.hide_panel(PanelId.WHY)

    # Follow the session

    def show_session(self, session: Session) -> None:
        """Forget the questions about another time. Another run must not appear behind the page."""
        is_other = self._session not in (None, session)
        if (position := (session.branch, session.count)) != self._asked_at:
            self._asked_at, self._asked, self._place = position, [], 0
        super().show_session(session)
        if is_other:
            self._close()

    def show_seen(self, *, seen: bool) -> None:
        """Pause when the page opens. Keep its questions only while another page covers it."""
        if seen:
            self._controller.pause()
        elif not self._context.arrangement.is_requested(PanelId.WHY):
            self._asked, self._place = [], 0
            self._show_progress("")
        super().show_seen(seen=seen)

    def _read(self, moment: Moment) -> None:
        if moment.secrecy.hides_explanations:
            self._show_notice(ANSWER_FIRST)
        elif moment.secrecy.hides_rafts_rules:
            self._show_notice(FIND_IT_YOURSELF)
        elif self._context.is_panel_shown(PanelId.WHY):  # A slide can refuse the page.
            super()._read(moment)

    def _read_slice(self, moment: Moment) -> CausalityIndex | None:
        return question_source(self._context).read_slice(moment, self.SLICE)

    def _show_moment(self, moment: Moment, causality: CausalityIndex) -> None:
        subject = self.subject
        selected, checker = self._controller.selected, self._controller.session.checker
        answered = moment, subject, selected, self._place, self._theme
        if answered == self._answered:
            return
        listed = partial(questions_at, causality, moment, checker=checker)
        questions = (listed(selected) or listed(None)) if moment.count else []
        if isinstance(subject, Picked):
            own = [] if is_unsent(subject, moment) else listed(subject)
            subject = first_subject(own) if own else subject_at(moment, subject)
        if isinstance(subject, PickedEvent) and moment.count <= subject.number < len(moment.branch):
            moment = moment_after(moment, subject.number + 1)
        answer = None if subject is None else answer_for(causality, moment, subject, checker)
        if answer is None:
            self._show_notice(NO_EVENT)
        else:
            self._show_answer(answer, moment, causality)
        title = self.title.words
        alike = (it for it in questions if it.subject == subject or str(it.title) == title)
        self._show_list(questions, next(alike, None))
        self._answered = answered
        self._context.update_actions()

    # Show the answer

    @property
    def words(self) -> tuple[str, str]:
        """The question, and its answer together with the text about the consequences."""
        texts = *(row.label.words for row in self.sentences), self.what_follows.text()
        return self.title.words, " ".join(filter(None, texts))

    @property
    def spoken_text(self) -> str:
        """The question and its answer, for screen readers."""
        return " ".join(self.words).strip()

    def _show_list(self, questions: list[WhyQuestion], current: WhyQuestion | None = None) -> None:
        self.list.show_questions(questions, current)
        self._place_list()

    def _show_progress(self, text: str) -> None:
        self.answer = self._answered = None
        self.title.say(text)
        self.diagram.show_scopes([])
        self.back.setVisible(self.can_turn(-1))
        for row in self.sentences:
            row.show_sentence("", None)
        self.what_follows.clear()
        self._show_list([])
        for widget in (self.what_follows, self.ask_again, self.rule, self.go, self.likely):
            widget.hide()

    def _show_notice(self, text: str) -> None:
        if text != self.title.words:
            self._announcement.start()
        self._show_progress(text)

    def _show_answer(self, answer: WhyAnswer, moment: Moment, causality: CausalityIndex) -> None:
        def leads_on(event: int) -> bool:
            """Return whether an event has an answer to a question other than the shown one."""
            checker = self._controller.session.checker
            other = answer_for(causality, moment, PickedEvent(event), checker)
            return other is not None and other.question != answer.question

        if answer != self.answer:
            self._announcement.start()
        self.answer = answer
        self.title.say(str(answer.question))
        self.diagram.show_scopes([why_scope(moment, answer)])
        is_numbered = not (answer.roll_call or answer.steps)  # Steps have their own numbers.
        # If a sentence tells only the explained event, a click asks about its evidence.
        lines = answer.roll_call.lines if answer.roll_call else ()
        evidence = [line.events[-1] for line in lines if line.events][: _MOST_CAUSES + 1]
        for row, sentence in zip_longest(self.sentences, answer.sentences):
            told = sentence.events[:_MOST_CAUSES] if sentence else ()
            cause = next(filter(leads_on, (*told, *evidence)), None) if told else None
            row.show_sentence(
                str(sentence.text) if sentence else "", cause, is_numbered=is_numbered
            )
        self.what_follows.setText(str(answer.what_follows))
        self.what_follows.setVisible(bool(answer.what_follows))
        self._offer_repetition(answer.idle_client)
        self._show_rule(answer.rule, moment.secrecy)
        self.back.setVisible(self.can_turn(-1))
        self.go.setVisible(answer.event != self._controller.caption.event)
        is_simulated = not moment.history.is_recording
        self.likely.setVisible(is_simulated and is_win(moment.branch[answer.event]))

    def _offer_repetition(self, client: int) -> None:
        offers = (
            offers_for(self._controller.actions.acting_moment, PickedClient(client))
            if client
            else ()
        )
        self._repetition = next((it for it in possible(offers) if it.id == "ask-again"), None)
        self.ask_again.setVisible(self._repetition is not None)

    def _show_rule(self, rule_id: str, secrecy: Secrecy) -> None:
        if rule := RULES.get(rule_id):
            link = f'<a href="{rule.id}">Rule and code</a>'
            self.rule.show_html(f"{escape(f'{rule.label}: {rule.text_for(secrecy)}')} {link}")
        self.rule.setVisible(rule is not None)

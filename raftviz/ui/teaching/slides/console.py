"""The teacher's screen: the note, the cluster, the next slide, the clock, the poll and the right answer."""

from PySide6.QtCore import Qt, QTime, QTimer
from PySide6.QtGui import QCloseEvent, QPixmap, QResizeEvent
from PySide6.QtWidgets import QLabel, QWidget

from raftviz.system.platforms.keyboard import native_keys
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.blocks import Notes
from raftviz.teaching.lessons.model.pointing import lettered_choices
from raftviz.teaching.lessons.running.answers import answer_prose
from raftviz.teaching.slides.slide_notes import note_of_slide
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.screens import identity_of
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.stylesheet import palette_of, sheet_of
from raftviz.ui.base.theme.theme import Theme
from raftviz.ui.base.widgets.buttons import link_button, push_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import PageArea, column_layout, row_layout
from raftviz.ui.base.widgets.markdown import rich_text
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.teaching.lessons.cards.boxes import StepCard, linked_label
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.lessons.polls.widgets import PollForm
from raftviz.ui.teaching.slides.console_stage import ACTIONS, ConsoleStage
from raftviz.ui.teaching.slides.picture_view import PictureView
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.switches import SWITCHES
from raftviz.ui.teaching.slides.talk_texts import PLAYS_STORY, forward_text, progress_text
from raftviz.ui.teaching.slides.what_if.bar import WhatIfBar

_COMMANDS = (
    "present-next", "present-back", "present", "next-part", "blank", "spotlight", "poll",
    "leave-mode", "swap-screens", "add-slide", "what-if", "keys", "speaker-note", *SWITCHES,
)  # fmt: skip
"""The commands whose shortcuts also work on the teacher's screen."""

AT_END = "Press Esc twice to end the presentation."

IS_PRIVATE = (
    "If only you can see this screen, show your notes and the right answers here. raftviz remembers your "
    "choice. If this is the projector, click “Swap screens.”"
)

_COPY_MS = 150
"""The delay until the picture on the projector is copied, so that the class sees a change first."""

_LINES_FOR_PICTURES = 32
"""The height of the window, in lines of text, from which the small pictures fit below the cluster."""


def note_of(plans: ClassPlans, lessons: LessonController) -> str:
    """Return the notes of the current slide and of the lesson's step, in Markdown."""
    show, run = plans.show, lessons.run
    texts = []
    if show is not None:
        prepared = show.cache.get(show.slide.content)
        texts += [show.cache.problem_of(show.slide), note_of_slide(show.slide, prepared)]
    if run is not None and (show is None or show.is_visible) and not lessons.hides_solutions:
        texts += [block.text for block in run.current.step.all(Notes)]
    return "\n\n".join(filter(None, texts))


class Console(QWidget):
    """A window for the teacher's screen, while the main window is on the projector.

    No program can tell which screen is the projector. So the notes and the right answer stay hidden until
    the teacher has asked for them on this screen.
    """

    def __init__(self, context: AppContext, plans: ClassPlans, theme: Theme) -> None:
        """Create the teacher's screen for the open plan. It accepts the same keys for slides as the main window."""
        super().__init__(windowTitle="Teacher's screen — raftviz")
        show, actions = plans.show, context.actions
        assert show is not None
        self._context, self._plans, self._show, self._theme = context, plans, show, theme
        self._lessons = lessons = context.get(LessonController)
        # Otherwise, a long word could make the window larger than the screen, which is fatal on Wayland.
        self.setMinimumSize(context.window.minimumSize())
        self.setPalette(palette_of(theme))
        self.setStyleSheet(sheet_of(theme))
        self._copying = QTimer(self, singleShot=True, interval=_COPY_MS)
        self._copying.timeout.connect(self._copy_projector)
        self.addActions([actions[command] for command in (*_COMMANDS, *ACTIONS)])
        self.time, self._clock = text_label(bold=True, wraps=False), text_label(tone="muted")
        self.title = text_label(scale=1.3, bold=True)
        self.note, self.status = linked_label(lessons, scale=1.2), text_label(tone="accent")
        self.following, self.keys = text_label(bold=True), text_label(tone="muted")
        self.sentence, self.page = text_label(), PictureView()
        self._picture, self._preview = QLabel(), QLabel()
        self._poll_card = StepCard("Poll", asks=True)
        self._asked: object = None
        self._poll_parts: list[QWidget] = []
        self.poll: PollForm | None = None
        self.answer, self._because = text_label(bold=True), text_label()
        self.cluster = ConsoleStage(context, theme)
        self.bar = WhatIfBar(context, show.detours, self.cluster.stage)
        self.bar.line.set_points(self.title.font().pointSizeF())
        self._answer_card = StepCard("Right answer (only you see this)")
        self._answer_card.add(self.answer, self._because)
        self._answered: object = None
        page, notes = QWidget(), PageArea()
        self.show_notes = push_button("Show my notes", self.toggle_notes)
        self._privacy_card = StepCard("Your notes are hidden")
        self._privacy_card.add(text_label(IS_PRIVATE), self.show_notes)
        cards = self._privacy_card, self._answer_card, self._poll_card
        column_layout(page, *cards, self.note, None, margins=(0, 0, 8, 0), spacing=14)
        notes.setWidget(page)
        for widget in (notes, self.note):  # After a poll, Qt would scroll to the focused note.
            widget.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        restart = link_button("Restart clock", show.restart_clock)
        head = row_layout(None, self.time, restart, None, self._clock, spacing=16)
        left = column_layout(None, self.title, (notes, 1), spacing=12)
        now, then = (text_label(text, tone="muted") for text in ("On the projector", "Next slide"))
        self.pictures = pictures = QWidget()
        row_layout(
            pictures,
            column_layout(None, now, self._picture, None),
            column_layout(None, then, self._preview, None),
            (column_layout(None, None, self.following, None), 1),
            margins=0,
            spacing=16,
        )
        right = column_layout(
            None, (self.cluster, 1), (self.page, 1), self.sentence, pictures, spacing=12
        )
        buttons = [
            push_button(text, actions[command].trigger, tip=actions[command].toolTip())
            for text, command in (
                ("‹ Back", "present-back"),
                ("Forward ›", "present-next"),
                ("Next slide", "next-part"),
                ("Swap screens", "swap-screens"),
                ("End", "present"),
            )
        ]
        for button in (*buttons, restart, self.show_notes):
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        foot = row_layout(None, *buttons[:3], (self.keys, 1), *buttons[3:])
        middle = row_layout(None, (left, 2), (right, 3), spacing=24)
        column_layout(self, head, (middle, 1), self.bar, self.status, foot, margins=16, spacing=8)
        self._connect_signals()

    def _connect_signals(self) -> None:
        context, plans, lessons, show = self._context, self._plans, self._lessons, self._show
        self._signals = (
            plans.changed,
            lessons.changed,
            show.ticked,
            show.slide_shown,
            show.detours.changed,
            show.wrong_answer.changed,
            self.bar.choices_changed,
            context.controller.playback_changed,
        )
        for signal in self._signals:
            signal.connect(self.refresh)
        context.controller.explained_moment_changed.connect(self._show_sentence)
        lessons.audience.slide_text_changed.connect(self._show_sentence)
        plans.slide_shown.connect(self.status.clear)
        for said in (context.controller.said, show.detours.refused):
            said.connect(self.status.setText)

    @property
    def _is_private(self) -> bool:
        return self._context.preferences.private_screen == identity_of(self.screen())

    def toggle_notes(self) -> None:
        """Show or hide the notes and the right answer on this screen, even in later classes."""
        screen = "" if self._is_private else identity_of(self.screen())
        self._context.preferences.private_screen = screen
        self.refresh()

    @guarded
    def refresh(self) -> None:
        """Show the current slide and the time."""
        show = self._show
        if self._plans.show is not show:
            return
        self.time.setText(progress_text(show))
        self._clock.setText(QTime.currentTime().toString("hh:mm"))
        self.title.setText("  ·  ".join(filter(None, (show.slide.title, show.detours.warning))))
        self.keys.setText(self._keys_text)
        self._show_sentence()
        note = note_of(self._plans, self._lessons) or "*This slide has no notes.*"
        if (html := rich_text(note, self._theme, {})) != self.note.text():
            set_html(self.note, html)
        self.note.setVisible(self._is_private)
        self._privacy_card.setVisible(not self._is_private)
        following = show.following
        self.following.setText(following.title[:80] if following else "This is the last slide.")
        preview = show.cache.previews.get(following.content) if following else None
        self._preview.setPixmap(self._fitted(preview) if preview else QPixmap())
        slide = None if show.is_at_end else show.visible_slide
        has_cluster = show.shows_cluster or (slide is not None and slide.has_cluster)
        self.bar.setVisible(has_cluster or self.bar.choices is not None)
        self.cluster.setVisible(show.shows_cluster)
        self.page.show_picture(show.picture, show.slide.title)
        self._show_poll()
        self._show_answer()
        self._copying.start()

    @property
    def _keys_text(self) -> str:
        show = self._show
        key = f"{native_keys('Page Down')}: {forward_text(show)}."
        if show.is_at_end:
            key = AT_END
            if show.number + 1 < len(show.slides):
                key += f" {native_keys('F12')} shows the backup slides."
        elif show.wrong_answer.offers_story:
            key += f" {PLAYS_STORY}."
        how = "press /" if show.detours.is_voting() else "click a server"
        return f"{key} To try something else, {how}." if show.shows_cluster else key

    def _show_sentence(self) -> None:
        """Repeat the sentence of the slide, because the teacher faces the class."""
        text = self._lessons.audience.slide_text
        sentence = str(self._context.controller.given_caption_text) or (
            text.sentence if text else ""
        )
        if self._show.detours.current:
            sentence = self._context.controller.caption.headline.sentence
        self.sentence.setText(sentence)
        self.sentence.setVisible(bool(sentence) and not self._show.is_only_title)

    def _fitted(self, picture: QPixmap) -> QPixmap:
        ratio = self.devicePixelRatioF()
        smooth = Qt.TransformationMode.SmoothTransformation
        fitted = picture.scaledToHeight(round(0.14 * self.height() * ratio), smooth)
        fitted.setDevicePixelRatio(ratio)
        return fitted

    @guarded
    def resizeEvent(self, event: QResizeEvent) -> None:
        """On a low screen, give the room of the small pictures to the cluster."""
        lines = event.size().height() / self.fontMetrics().lineSpacing()
        self.pictures.setVisible(lines >= _LINES_FOR_PICTURES)

    @guarded
    def closeEvent(self, event: QCloseEvent) -> None:
        """End the presenter mode, which removes this window."""
        event.ignore()
        self._context.actions["present"].trigger()

    def remove(self) -> None:
        """Hide and delete the window."""
        self.hide()
        self._copying.stop()
        for signal in self._signals:
            signal.disconnect(self.refresh)
        self.deleteLater()

    @guarded
    def _copy_projector(self) -> None:
        if not self._context.controller.session.playback.playing:
            self._picture.setPixmap(self._fitted(self._context.window.grab()))

    def _show_answer(self) -> None:
        """Show the right answer to the question that the class sees, until the projector shows it, too."""
        shown = self._show.shown if self._show.is_visible else None
        step = shown.run.current if shown and shown.run else None
        waiting = step.hidden_answer if step else None
        question = step.question if step else None
        if waiting:
            question = waiting.question
        self._answer_card.setVisible(question is not None and self._is_private)
        if shown is None or question is None or self._answered == (shown, question, bool(waiting)):
            return
        # Keep the first result. After an experiment of the teacher, the slide returns to the question.
        self._answered = shown, question, bool(waiting)
        value = waiting.correct.value if waiting else shown.correct_answer(question)
        self.answer.setText(
            "None of the answers is right in this run."
            if value is None
            else answer_prose(question, value)
        )
        self._because.setText(without_markup(question.because))
        self._because.setVisible(bool(question.because))

    def _show_poll(self) -> None:
        run = self._lessons.run
        takes_votes = self._show.awaits_vote and not (
            self._show.wrong_answer.is_active or self._show.detours.current
        )
        question = run.current.question if run and takes_votes else None
        asked = (question, run.progress.poll.first) if run and question else None
        answers = lettered_choices(question, run.lesson.servers) if run and question else {}
        self._poll_card.setVisible(bool(answers))
        if asked == self._asked:
            return
        for part in self._poll_parts:
            part.hide()
            part.deleteLater()
        self._asked, self._poll_parts, self.poll = asked, [], None
        if question is not None and answers:
            self.poll = poll = PollForm(answers, self._lessons)
            task = text_label(poll.task, tone="muted")
            self._poll_parts = [text_label(question.question, bold=True), poll, task]
            self._poll_card.add(*self._poll_parts)
            self.activateWindow()
            poll.setFocus(Qt.FocusReason.TabFocusReason)

"""What a case adds to the stage: the messages of the shown move below it, and the diagram that can cover it."""

from html import escape

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtWidgets import QFrame, QScrollArea, QWidget

from raftviz.teaching.lessons.model.cases import CaseMove, CaseQuestion
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import set_html
from raftviz.ui.stage.diagram.widgets.moves_view import MovesView
from raftviz.ui.stage.widget import Stage
from raftviz.ui.teaching.lessons.control.controller import LessonController

DIAGRAM, CARDS = "Diagram", "Cards"

_MARGINS = 14, 0, 10, 6

_MOST_LINES = 7
"""More lines of messages scroll, so that the cards keep their room."""


def messages_html(move: CaseMove, theme: Theme) -> str:
    """Return a table with a row for each line of a move's messages."""
    if not move.messages:
        return f'<span style="color: {theme.muted}">No messages were sent.</span>'
    rows = (
        f'<tr><td style="white-space: nowrap"><b>{escape(line.link)}</b>&nbsp;&nbsp;</td>'
        f'<td style="color: {theme.muted}">{escape(line.kind)}&nbsp;&nbsp;</td>'
        f"<td>{escape(line.fields)}{f' <b>({line.fate})</b>' if line.fate else ''}</td></tr>"
        for line in move.messages
    )
    return f'<table cellspacing="1">{"".join(rows)}</table>'


class CaseDetails(QFrame):
    """Stands below the stage during a case. It has the same height for all moves, so the cards keep their places."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._lessons, self._controller = context.get(LessonController), context.controller
        self._stage, self._theme = context.get(Stage), LIGHT
        self._measured: tuple[object, ...] = ()
        self.diagram = MovesView(LIGHT)
        self.diagram.setParent(self._stage)
        self.diagram.hide()
        self.title, self.messages = text_label(tone="strong", wraps=False), text_label()
        self.messages.setAlignment(Qt.AlignmentFlag.AlignTop)
        tip = "Switch between the server cards and a diagram of the moves up to this one."
        self.switch = small_button("case-diagram", DIAGRAM, self._toggle, tip)
        self._area = QScrollArea(widgetResizable=True)
        self._area.setFrameShape(QFrame.Shape.NoFrame)
        self._area.setAccessibleName("Messages in the selected move")
        self._area.setWidget(self.messages)
        head = row_layout(None, self.title, None, self.switch, margins=0)
        column_layout(self, head, self._area, margins=_MARGINS, spacing=0)
        card = self._stage.parentWidget()
        assert isinstance(card, QWidget)
        layout = card.layout()
        assert layout is not None
        layout.addWidget(self)
        self._stage.installEventFilter(self)
        self._controller.state_changed.connect(self._follow_session)

    @property
    def _case(self) -> CaseQuestion | None:
        """The case that the stage shows. A presented slide has its own list of messages."""
        run = self._lessons.run
        is_shown = (
            run
            and run.session is self._controller.session
            and not self._lessons.audience.sees_slide
        )
        return run.current.case if run and is_shown else None

    def follow(self, theme: Theme) -> None:
        """Appear or disappear for the current step."""
        if theme is not self._theme:
            self._theme = theme
            self.diagram.set_theme(theme)
        self._follow_session()

    def _toggle(self) -> None:
        self._show_diagram(shown=self.diagram.isHidden())
        self._follow_session()

    def _show_diagram(self, *, shown: bool) -> None:
        self.switch.setText(CARDS if shown else DIAGRAM)
        self.diagram.setGeometry(self._stage.rect())
        self.diagram.setVisible(shown)
        self.diagram.raise_()

    def _follow_session(self) -> None:
        case, session = self._case, self._controller.session
        self.setVisible(bool(case and case.moves))
        if case is None or not case.moves:
            self._show_diagram(shown=False)
            return
        self._reserve_room(case)
        at = self._lessons.run.current.shown_move(session.cursor) if self._lessons.run else None
        self.title.setText("No move selected" if at is None else f"Messages in move {at + 1}")
        set_html(self.messages, "" if at is None else messages_html(case.moves[at], self._theme))
        if not self.diagram.isHidden():
            self.diagram.first = case.moves[0].first
            self.diagram.show_session(session)

    def _reserve_room(self, case: CaseQuestion) -> None:
        width = self._stage.width() - _MARGINS[0] - _MARGINS[2]
        if self._measured == (case.moves, width, self.font()):
            return
        self._measured, sample, heights = (case.moves, width, self.font()), text_label(), []
        sample.setFont(self.font())
        for move in case.moves:
            set_html(sample, messages_html(move, self._theme))
            heights.append(sample.heightForWidth(width))
        self._area.setFixedHeight(
            min(max(heights), _MOST_LINES * (self.fontMetrics().height() + 2))
        )

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:  # noqa: ARG002
        """Follow the size of the stage."""
        if event.type() == QEvent.Type.Resize:
            self.diagram.setGeometry(self._stage.rect())
            self._follow_session()
        return False

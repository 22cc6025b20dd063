"""The buttons with the answers, beside the server for which a student decides."""

from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.base.widgets.buttons import OptionButton
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.stage.ring.touch.placement import free_place
from raftviz.ui.stage.ring.widget import ClusterCanvas


class AnswerButtons(QWidget):
    """Shows the buttons of the diagram's question, if they cover nothing.

    The panel that asks has the same answers, so the keyboard does not stop here.
    """

    def __init__(self, canvas: ClusterCanvas) -> None:
        super().__init__(canvas)
        self._canvas = canvas
        self.buttons: list[OptionButton] = []
        self._column = column_layout(self, margins=0, spacing=4)
        self.setAttribute(Qt.WidgetAttribute.WA_NoMousePropagation)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.hide()
        canvas.renewed.connect(self._follow)

    def _press(self, place: int) -> None:
        if question := self._canvas.answers.question:
            question.buttons[place].press()

    @guarded
    def _follow(self) -> None:
        question, moment = self._canvas.answers.question, self._canvas.moment
        texts = (
            [button.text for button in question.buttons]
            if question and question.correct is None
            else []
        )
        viewpoint = moment.secrecy.viewpoint if moment else None
        picture = self._canvas.picture if texts and viewpoint else None
        box = None
        if picture and viewpoint and picture.message(viewpoint.flight_id):
            self._show_texts(texts)
            room = Box(0, 0, self._canvas.width(), self._canvas.height())
            box = free_place(picture, viewpoint.server, (self.width(), self.height()), room)
        if box is not None:
            self.move(round(box.x), round(box.y))
        self.setVisible(box is not None)

    def _show_texts(self, texts: list[str]) -> None:
        for place in range(len(self.buttons), len(texts)):
            button = OptionButton("")
            button.setProperty("floating", "true")
            button.setProperty("picture_answer", "true")
            button.setFocusPolicy(Qt.FocusPolicy.NoFocus)
            button.clicked.connect(partial(self._press, place))
            self._column.addWidget(button)
            self.buttons.append(button)
        for place, button in enumerate(self.buttons):
            button.setVisible(place < len(texts))
            button.setText(texts[place] if place < len(texts) else "")
        self.adjustSize()

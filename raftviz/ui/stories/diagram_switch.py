"""Shows either the diagrams of a story or its cards, with a button that switches between them."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QEvent, QSize, Qt, Signal
from PySide6.QtWidgets import QWidget

from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.stylesheet import set_style_property
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.buttons import tool_button
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.stage.diagram.events.page_nouns import page_nouns
from raftviz.ui.stage.diagram.events.scope import DiagramScope
from raftviz.ui.stage.diagram.layout.pages import story_pages
from raftviz.ui.stage.diagram.widgets.page_tabs import PageTabs
from raftviz.ui.stage.diagram.widgets.view import DiagramView
from raftviz.ui.stories.ending_diagrams import SHOW_CARDS, SHOW_DIAGRAM, SHOW_OTHER_RUN

_ARRANGING = QEvent.Type.Show, QEvent.Type.Resize, QEvent.Type.FontChange


class DiagramSwitch(QWidget):
    """Until the user chooses, it shows the diagrams if they fit, and otherwise the ``cards``.

    Diagrams that are too wide get pages, and open on the page with the decision, or else the ending.
    """

    arranged = Signal()
    """Emitted when the choice of the shown pictures may have changed."""

    def __init__(self, cards: QWidget, *, tells_omitted: bool = True) -> None:
        super().__init__()
        self._tells_omitted = tells_omitted
        self.cards, self.diagram = cards, DiagramView(LIGHT)
        self._scopes: Sequence[DiagramScope] = ()
        self._wants_cards: bool | None = None
        self._side = 0
        self._pages: Sequence[Sequence[DiagramScope]] = ()
        self._chosen_section: int | None = None
        """The first sentence of the page that the user has chosen. It outlasts other cuts."""
        self.tabs = PageTabs()
        self.tabs.page_chosen.connect(self.show_page)
        self.switch = tool_button(SHOW_CARDS, tip="Switch between the messages and the logs")
        self.other_run = tool_button(SHOW_OTHER_RUN, tip="There's only room for one diagram")
        self.switch.clicked.connect(lambda: self.choose(cards=cards.isHidden()))
        self.other_run.clicked.connect(self._show_other_run)
        for button, name in ((self.switch, "cards-or-diagram"), (self.other_run, "other-run")):
            button.setObjectName(name)
            button.setProperty("compact", "true")
        self.other_ending = text_label()
        """While only one of two diagrams is shown, the line about the other run."""
        self._buttons = QWidget()
        row_layout(self._buttons, self.other_run, self.switch, margins=0, spacing=6)
        for part in (cards, self.tabs, self.diagram, self.other_ending, self._buttons):
            part.setParent(self)

    def show_scopes(self, scopes: Sequence[DiagramScope]) -> None:
        """Show another story, and forget what the user has chosen."""
        self._scopes, self._side = scopes, 0
        self._wants_cards = self._chosen_section = None
        self._arrange()

    def choose(self, *, cards: bool) -> None:
        """Show the cards or the diagrams. A diagram that is too high scrolls."""
        self._wants_cards = cards
        self._arrange()

    def set_font_px(self, font_px: int) -> None:
        """Set the text size of the diagrams, for a slide."""
        self.diagram.font_px = font_px
        self.tabs.setStyleSheet(f"font-size: {font_px}px")
        self.tabs.setFocusPolicy(Qt.FocusPolicy.NoFocus)  # All keys belong to the talk.
        self._arrange()

    def show_page(self, page: int) -> None:
        """Show the page with this index."""
        self._chosen_section = self._sections_before(page)
        self._show_page(page)
        self.arranged.emit()

    def has_page(self, step: int) -> bool:
        """Return whether the shown diagrams have a next page for 1, or a previous page for -1."""
        return self.tabs.isVisible() and 0 <= self.tabs.page + step < len(self._pages)

    @property
    def omitted_side(self) -> int | None:
        """The index of the diagram that has no room beside the shown one, or None."""
        return 1 - self._side if self.other_run.isVisible() else None

    def _show_other_run(self) -> None:
        self._side = 1 - self._side
        self._show_page(self.tabs.page)
        self.arranged.emit()

    def _arrange(self) -> None:
        if not (self.isVisible() and self._scopes):
            return
        shows_cards = self._wants_cards
        if not shows_cards:
            fits = self._show_whole() or self._show_pages()
            shows_cards = not fits and self._wants_cards is None
        if shows_cards:
            self._place(self.cards)
        self.cards.setVisible(shows_cards)
        self.diagram.setVisible(not shows_cards)
        self.tabs.setVisible(not shows_cards and len(self._pages) > 1)
        self.arranged.emit()

    def _show_whole(self) -> bool:
        self._pages = [self._scopes]
        return self._show_page(0)

    def _show_pages(self) -> bool:
        """Cut the diagrams into pages. Return whether the page that is then shown fits."""
        self._pages = story_pages(self._scopes, *self.diagram.room)
        if len(self._pages) == 1:
            self._pages = [self._scopes]
            return False
        scope, section = self._scopes[0], self._chosen_section
        if section is None:
            section = scope.story.section_of(scope.focus or scope.end.count) - 1
        later = range(1, len(self._pages))
        return self._show_page(sum(self._sections_before(page) <= section for page in later))

    def _sections_before(self, page: int) -> int:
        return sum(max(len(it.story.stops) for it in scopes) - 1 for scopes in self._pages[:page])

    def _show_page(self, page: int) -> bool:
        """Show the diagrams together, or else one at a time. Return whether each of them is whole."""
        pages = self._pages
        self.tabs.show_pages(
            page, len(pages), lambda at: page_nouns(pages[at][self._side]) if pages[1:] else ()
        )
        self._place(self.diagram)
        self.diagram.earlier_sections = self._sections_before(page)
        self.diagram.page_scopes = [partial(list, scopes) for scopes in pages]
        self.diagram.show_only(None)
        self.diagram.show_scopes(pages[page])
        if self.diagram.fits():
            return True
        # To gain height, the button shares the row in which the diagram explains a selection.
        self.diagram.resize(self.width(), self.height() - self.diagram.y())
        self.diagram.row_margin = self._buttons.width()
        if (fits := self.diagram.fits()) or len(self._scopes) == 1:
            return fits
        can_take_turns = self._show_alone(1 - self._side)
        return self._show_alone(self._side) and can_take_turns

    def _show_alone(self, side: int) -> bool:
        self._place(self.diagram, self._scopes[1 - side])
        self.diagram.show_only(side)
        return self.diagram.fits()

    def _place(self, picture: QWidget, omitted: DiagramScope | None = None) -> None:
        """Place a picture above the buttons, and above the line about an ``omitted`` diagram."""
        self.switch.setText(SHOW_DIAGRAM if picture is self.cards else SHOW_CARDS)
        self.switch.setAccessibleName(self.switch.text())
        self.other_run.setVisible(omitted is not None)
        line, size = self.other_ending, self._buttons.sizeHint()
        line.setText(
            f"{omitted.heading.title}: {omitted.heading.text}"
            if self._tells_omitted and omitted and omitted.heading.text
            else ""
        )
        set_style_property(line, "tone", omitted.heading.tone if omitted else "")
        left = self.width() - size.width()
        height = max(size.height(), line.heightForWidth(left) if line.text() else 0)
        top = self.height() - height
        self.diagram.row_margin = 0
        has_tabs = picture is self.diagram and len(self._pages) > 1
        self.tabs.setGeometry(0, 0, self.width(), self.tabs.sizeHint().height() if has_tabs else 0)
        picture.setGeometry(0, self.tabs.height(), self.width(), top - self.tabs.height())
        line.setGeometry(0, top, left, height)
        self._buttons.setGeometry(left, self.height() - size.height(), size.width(), size.height())

    @guarded(default=QSize())
    def minimumSizeHint(self) -> QSize:
        return QSize(1, self.cards.minimumSizeHint().height() + self.switch.sizeHint().height())

    @guarded(default=False)
    def event(self, event: QEvent) -> bool:
        """Choose again what fits, when the room or the text size changes."""
        if event.type() in _ARRANGING:
            self._arrange()
        return super().event(event)

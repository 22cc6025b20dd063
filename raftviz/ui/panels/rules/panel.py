"""The rule book panel: the steps of the last decision, the rules of Raft, and their code."""

from collections.abc import Callable, Mapping
from functools import partial

import attrs
from PySide6.QtCore import Qt
from PySide6.QtGui import QAction, QTextCursor
from PySide6.QtWidgets import QListView

from raftviz.core.explain.bug_text import bug_sentence
from raftviz.core.reference.glossary import words_in
from raftviz.core.reference.rulebook import RULES, fired
from raftviz.core.reference.source_code import SourceMissingError, source_of, without_docstring
from raftviz.core.session.branch_index import EventIndex, Indexes
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.raft import rules as functions
from raftviz.system.platforms.keyboard import native_keys
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import mono_font
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import action_button, tool_button
from raftviz.ui.base.widgets.glossary_label import word_link, word_of, word_tip
from raftviz.ui.base.widgets.indexed_panel import IndexedView
from raftviz.ui.base.widgets.labels import LinkLabel, text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.one_scroll_bar import OneScrollBar
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.base.widgets.whole_contents import list_height, page_height
from raftviz.ui.panels.rules.list import ROW_OF, Heat, RulesList, Standing, standings
from raftviz.ui.panels.rules.steps import StepsPage

NO_RULE = "Select a rule first: click it, or use the arrow keys."
FIRST_TIME = "No earlier event uses this rule."

_KEPT_FOR_STEPS = 0.4
"""The steps keep room that they no longer need, up to this share of the height. So the list stays calm."""


class RulesView(IndexedView[EventIndex]):
    """The steps of the explained event, the list of rules, and the code of the selected rule or step."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(lambda _: Indexes(partial(EventIndex, fired)))
        self._controller = context.session
        self._stepped: Moment | None = None
        """The moment whose steps are shown."""
        self._function: Callable[..., object] | None = None
        """The function of the step that the user has clicked. Its code replaces the list of rules."""
        self._theme: Theme = LIGHT
        self._playing = self._hid_bug = False
        self._shown: tuple[object, ...] = ()
        self._highest_steps = 0
        self._broken: tuple[str, ...] = ()
        self.steps = StepsPage()
        self.steps.code_wanted.connect(self._show_function)
        self.list = RulesList(self.turn)
        self.code = PageBrowser("Code of the rule", margin=12)
        self.code.setVisible(False)
        self._note = text_label(tone="muted")
        self._note.setContentsMargins(14, 8, 14, 2)
        self._words = LinkLabel()
        self._words.setWordWrap(True)
        self._words.setProperty("tone", "muted")
        self._words.setContentsMargins(14, 4, 14, 0)
        self._words.setTextInteractionFlags(
            Qt.TextInteractionFlag.LinksAccessibleByMouse
            | Qt.TextInteractionFlag.LinksAccessibleByKeyboard
        )
        self._words.linkActivated.connect(lambda link: self.word_wanted.emit(word_of(link)))
        self._words.linkHovered.connect(lambda link: self._words.setToolTip(word_tip(link)))
        self._words.hide()
        self._fill(context.actions)
        self.list.selectionModel().currentChanged.connect(self._show_words)
        self.list.selectionModel().currentChanged.connect(self._show_code)
        self.list.selectionModel().currentChanged.connect(self._reveal_rule)

    def _fill(self, actions: Mapping[str, QAction]) -> None:
        self.area = OneScrollBar(
            (self.steps, self._height_of_steps),
            (self.list, self._height_of_list),
            (self.code, lambda: page_height(self.code)),
        )
        for page in (self.steps, self.code):
            page.document().documentLayout().documentSizeChanged.connect(self.area.fit)
        self.list.verticalScrollBar().rangeChanged.connect(self._refit_list)
        self.switch = tool_button(
            "Code", tip=native_keys("Show the Python code of the selected rule   Ctrl+U")
        )
        self.switch.setCheckable(True)
        self.switch.toggled.connect(self._switch_code)
        last, following = (action_button(actions[id_]) for id_ in ("rule-last", "rule-next"))
        row = row_layout(None, last, following, None, self.switch, margins=6, spacing=6)
        self.broken = text_label(tone="strong")
        self.broken.setContentsMargins(14, 2, 14, 2)
        self.broken.hide()
        column_layout(
            self, self._note, self.broken, (self.area, 1), self._words, row, margins=0, spacing=0
        )
        self.setFocusProxy(self.list)

    # Show the rules

    def show_session(self, session: Session) -> None:
        """Highlight the rules that the servers used in the last event."""
        self._playing = session.playback.playing
        super().show_session(session)

    def _show_steps(self) -> None:
        """Show the steps of the event that the sentence below the stage explains."""
        moment = self._controller.explained_moment
        moment = attrs.evolve(moment, time_us=moment.branch.time_at(moment.count))
        if moment != self._stepped or moment.hides_bug != self._hid_bug:
            self._stepped, self._hid_bug = moment, moment.hides_bug
            self.steps.show_moment(moment, self._theme)

    def _height_of_steps(self) -> int:
        needed = page_height(self.steps)
        self._highest_steps = max(self._highest_steps, needed)
        kept = min(self._highest_steps, round(_KEPT_FOR_STEPS * self.height()))
        return max(needed, kept if self.code.isHidden() else 0)

    def _height_of_list(self) -> int:
        """Return the height of all rules. Above the code, the list shows only the selected rule."""
        if self.code.isHidden() or self.list.rule is None:
            return list_height(self.list)
        return self.list.visualRect(self.list.currentIndex()).height()

    def _refit_list(self) -> None:
        self.area.fit()
        if not self.code.isHidden():
            self.list.scrollTo(self.list.currentIndex(), QListView.ScrollHint.PositionAtTop)

    def _reveal_rule(self) -> None:
        """Scroll to the selected rule."""
        self.area.fit()
        if self.list.rule is not None and not self.list.isHidden():
            index = self.list.currentIndex()
            self.list.scrollTo(index)
            self.area.reveal(self.list, self.list.visualRect(index).center().y())

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of ``theme``."""
        self._theme = theme
        self.list.set_theme(theme)
        if self._stepped is not None:
            self.steps.show_moment(self._stepped, theme)
        self._show_code()

    def _show_words(self) -> None:
        """Show links to the glossary for the technical terms in the selected rule."""
        words = words_in(self.list.rule.text) if self.list.rule is not None else []
        self._words.setVisible(bool(words))
        links = (word_link(entry, entry.word) for entry in words)
        self._words.show_html(f"Glossary: {' · '.join(links)}")

    def _reset(self) -> None:
        self._shown = ()

    def _show_progress(self, text: str) -> None:
        assert self._moment is not None
        self._show_standings(self._moment, {}, text)

    def _show_moment(self, moment: Moment, index: EventIndex) -> None:
        self._show_standings(moment, standings(index, moment), "")

    def _show_standings(self, moment: Moment, seen: dict[str, Standing], text: str) -> None:
        self._note.setText(text)
        self._note.setVisible(bool(text))
        self._show_steps()
        self._show_broken(moment)
        self.list.rules.set_standings(seen)
        here = (moment.branch, moment.count)
        if seen and here != self._shown:
            self._shown = here
            if not self._playing:
                self._bring_into_view(seen)

    def _show_broken(self, moment: Moment) -> None:
        """Show which bugs the user has turned on, and the code of the selected rule with these bugs."""
        self.broken.setText(bug_sentence(moment))
        if moment.named_variants != self._broken:
            self._broken = moment.named_variants
            self.broken.setVisible(bool(self._broken))
            self._show_code()

    def _bring_into_view(self, seen: Mapping[str, Standing]) -> None:
        """Scroll to a rule that a server used in the last event.

        If such a rule is already visible, do nothing.
        """
        rows = [ROW_OF[rule] for rule, standing in seen.items() if standing.heat is Heat.NOW]
        model, area = self.list.model(), self.list.viewport().rect()
        places = [self.list.visualRect(model.index(row, 0)) for row in rows]
        if rows and self.code.isHidden() and not any(area.contains(place) for place in places):
            self.list.scrollTo(model.index(rows[0], 0), QListView.ScrollHint.PositionAtCenter)

    # Handle user actions

    def look_at(self, thing: object) -> None:
        """Select a rule by its id and scroll to it."""
        if isinstance(thing, str) and thing in ROW_OF:
            self._show_list()
            self.list.setCurrentIndex(self.list.model().index(ROW_OF[thing], 0))
            self._reveal_rule()

    def _show_function(self, name: str) -> None:
        """Show the code of the function that a step has called, and select a rule that it implements."""
        function = getattr(functions.RULES, name)
        last = self._stepped.last if self._stepped is not None else None
        used = fired(last) if last is not None else ()
        self.look_at(next(rule for rule in (*used, *RULES) if function in RULES[rule].code))
        self._function = function
        self.list.hide()
        self._words.hide()
        self.switch.setChecked(True)
        self._show_code()
        self.area.fit()
        self.area.reveal(self.code, 0)

    def _show_list(self) -> None:
        self._function = None
        self.list.show()
        self._show_words()
        self._show_code()

    def turn(self, where: str) -> None:
        """Go to another event in which a server used the selected rule.

        If ``where`` is ``"last"``, go to the previous event. Otherwise, go to the next
        event.
        """
        rule, moment = self.list.rule, self._moment
        if rule is None or moment is None:
            self.said.emit(NO_RULE)
            return
        index = self._indexes.of(moment.branch)
        is_back = where == "last"
        number = (
            index.last(rule.id, moment.count - 1)
            if is_back
            else index.following(rule.id, moment.count)
        )
        if number is not None:
            self.event_wanted.emit(number)
        elif is_back:
            self.said.emit(FIRST_TIME)
        else:
            self._controller.go_on_until(lambda record: rule.id in fired(record))

    def toggle_code(self) -> None:
        """Show or hide the code of the selected rule."""
        self.switch.toggle()

    def _switch_code(self, shown: bool) -> None:  # noqa: FBT001 - a slot
        self.code.setVisible(shown)
        last = self._moment.last if self._moment is not None else None
        if shown and self.list.rule is None and last is not None:
            self.look_at((*fired(last), *RULES)[0])
        if shown:
            self._show_code()
        else:
            self._show_list()
        self._reveal_rule()

    def _show_code(self) -> None:
        # The code needs the room of the steps, unless it belongs to one of them.
        self.steps.setVisible(self.code.isHidden() or self._function is not None)
        if self.code.isHidden():
            return
        rule = self.list.rule
        if rule is None:
            self.code.setHtml("Select a rule to see its code.")
            return
        # Pygments is slow to import, so it is loaded only when code is shown.
        from raftviz.ui.base.widgets.python_code import colored  # noqa: PLC0415 - imports Pygments

        self.code.setFont(mono_font(8.5))
        things = rule.code if self._function is None else (self._function,)
        self.code.setHtml("".join(self._piece(thing, colored) for thing in things))
        self.code.moveCursor(QTextCursor.MoveOperation.Start)

    def _piece(self, thing: Callable[..., object], colored: Callable[..., str]) -> str:
        try:
            sources = [source_of(function) for function in self._followed(thing)]
        except SourceMissingError as error:
            return f"<p>{error}.</p>"
        # Beside the steps, the panel has room only for the statements of the function.
        is_short = self._function is not None
        pieces = (
            colored(without_docstring(source) if is_short else source, self._theme, wraps=True)
            for source in sources
        )
        return "<p><b>A bug is enabled. The servers use this code instead:</b></p>".join(pieces)

    def _followed(self, thing: Callable[..., object]) -> list[Callable[..., object]]:
        """Return the function that implements a rule of Raft.

        If the user has turned on a bug that changes this rule, also return the function with the
        bug.
        """
        if not self._broken:
            return [thing]
        from raftviz.core.reference.variant_pages import followed  # noqa: PLC0415 - needed only for enabled bugs

        variant = followed(thing, self._broken)
        return [thing] if variant is None else [thing, variant.replacement]

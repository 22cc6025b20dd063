"""The dialog in which the user searches commands and texts."""

import sqlite3
import time
from collections.abc import Generator, Iterable, Iterator
from html import escape
from itertools import chain

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, QUrl
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QHeaderView, QLineEdit, QTreeWidget, QTreeWidgetItem

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.questions import QUESTIONS_GUIDE, raft_questions
from raftviz.core.session.selection import Subject
from raftviz.system.platforms.keyboard import key_text
from raftviz.teaching.lookup.articles import GROUPS, Article, guide_title
from raftviz.teaching.lookup.index import ArticleIndex
from raftviz.teaching.lookup.wording import title_key
from raftviz.ui.base.qt.announcements import announce
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.qt.reader_events import report_new_rows, without_reader_events
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, obstacle_of
from raftviz.ui.base.session.question_source import question_source
from raftviz.ui.base.widgets.buttons import push_button
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.dialog import Dialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout, row_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.base.widgets.safe_html import PageBrowser
from raftviz.ui.help.opening import show_guides
from raftviz.ui.home.controller import HomeController
from raftviz.ui.shell.command_search import find_commands, matches_title
from raftviz.ui.shell.hidden_answers import is_question_open
from raftviz.ui.shell.palette import contents
from raftviz.ui.shell.palette.ranking import ranked_results

_WIDTH, _HEIGHT = 1100, 600
"""The size of the command palette in pixels, at the normal text size."""

_LONGEST_QUESTION = 400

_LONG_TEXT, _PAUSE_MS = 16, 120
"""A text with more characters than this is searched when the user pauses."""

_SLICE_S = 0.002
"""Reading the texts pauses after this time in seconds, so that the user can type."""

_TYPING_MS = 600
"""Screen readers speak the first result after the user has stopped typing for this time."""

WATCH_IT, START_LESSON = "Watch it", "Start lesson"
NOTHING_FOUND = "Nothing matches your search. Try another word."
NO_GOOD_MATCH = (
    "None of the Raft questions is a good match. Try different words, or browse a chapter:"
)
ONLY_ENGLISH = "Search only knows English. Try English words, or browse a chapter:"
QUESTION_IS_OPEN = "Until you answer the question, search only shows text from the glossary."
OPENS_WHY = "The Why? page answers this question about your run."
ONLY_COMMANDS = "Search can only find commands because your Python's SQLite is missing FTS5."


def _result_list() -> QTreeWidget:
    rows = QTreeWidget(columnCount=2)
    rows.setHeaderHidden(True)
    rows.setRootIsDecorated(False)
    rows.setAccessibleName("Results")
    rows.header().setStretchLastSection(False)
    rows.header().setSectionResizeMode(0, QHeaderView.ResizeMode.Stretch)
    rows.header().setSectionResizeMode(1, QHeaderView.ResizeMode.ResizeToContents)
    return rows


class CommandPalette(Dialog):
    """A dialog that answers questions, and finds commands."""

    @without_reader_events()
    def __init__(self, commands: Iterable[WindowCommand], context: AppContext) -> None:
        super().__init__("Search", context.window, width=_WIDTH, height=_HEIGHT)
        self._commands = contents.with_offers(commands, context)
        self._disabled = {
            name for name, action in context.actions.items() if not action.isEnabled()
        }
        self._is_question_open = is_question_open(context)
        self._context = context
        self.line = QLineEdit(placeholderText="Ask about Raft, type a command, or paste logs")
        self.line.setAccessibleName("Search for a command or topic")
        self.line.installEventFilter(self)
        self.rows = _result_list()
        self.about = PageBrowser("Preview of the selected result", margin=12)
        self.open_button = push_button("Open", self._run_current)
        self.open_button.setAutoDefault(False)
        self.watch_button = push_button(WATCH_IT, self._watch)
        self.watch_button.setAutoDefault(False)
        self.about.anchorClicked.connect(self._open_chapter)
        buttons = row_layout(None, None, self.watch_button, self.open_button, spacing=8)
        pane = column_layout(None, (self.about, 1), buttons, spacing=8)
        self.note = text_label(QUESTION_IS_OPEN, tone="muted")
        parts = self.line, self.note, (row_layout(None, (self.rows, 5), (pane, 4), spacing=10), 1)
        column_layout(self, *parts, margins=(16, 16, 16, 14), spacing=8)
        self.note.setVisible(self._is_question_open)
        self._pause = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._pause.timeout.connect(lambda: self._fill(self.line.text()))
        self.finished.connect(self._pause.stop)
        self.typing = QTimer(self, singleShot=True, interval=_TYPING_MS)
        self.typing.timeout.connect(self._announce_current)
        self.finished.connect(self.typing.stop)
        self._connect_input()
        # Apply the style sheet now. Otherwise, Qt would calculate the size of the rows without it.
        self.rows.ensurePolished()
        self.results: list[Article] = []
        self._items: list[QTreeWidgetItem] = []
        """The row of each result. The other rows are headings."""
        self._advice = ""
        """Why the results may not be what the user is looking for."""
        self._has_chosen = False
        """Whether the user has selected one of the listed results."""
        self._index: ArticleIndex | None = None
        """The index, as soon as it answers questions."""
        self.is_reading = True
        """Whether the index still lacks some texts."""
        self._subjects: dict[Article, Subject] = {}
        """For each search result that is a *Why?* question, the subject that it asks about."""
        self._questions = question_source(context)
        self._questions.slice_due.connect(self._read_questions)
        self._indexing = self._update_index()
        steps = BackgroundTask(self, time.monotonic, slice_s=_SLICE_S)
        self.finished.connect(steps.stop)
        steps.begin(self._indexing)
        self._fill("")

    def _connect_input(self) -> None:
        self.line.textEdited.connect(self._search_soon)
        self.line.returnPressed.connect(self._confirm)
        self.rows.itemActivated.connect(lambda *_: self._run_current())
        self.rows.itemClicked.connect(self._handle_click)
        self.rows.itemPressed.connect(lambda *_: self._handle_choice())
        self.rows.currentItemChanged.connect(lambda *_: self._handle_choice())

    def _update_index(self) -> Generator[None, None, None]:
        """Give the index the texts that the user may see now, in short steps. The answers come first."""
        try:
            index = contents.window_index(self._context)
        except sqlite3.OperationalError:
            self.note.setText(ONLY_COMMANDS)
            self.note.show()
        else:
            index.hide_all()
            yield from index.adding(map(contents.command_article, self._commands.values()))
            yield from index.adding(contents.first_articles(self._context))
            self._index = index
            for articles in contents.later_articles(self._context):
                yield
                yield from index.adding(articles)
        self.is_reading = False
        if self._index is not None and self.line.text():
            self._append_late_results()

    def _read_questions(self) -> None:
        if self.isVisible() and self.line.text() and self._questions.read_on():
            self._append_late_results()

    def _questions_of_moment(self) -> list[Article]:
        if self._is_question_open or self._context.get(HomeController).is_shown:
            return []
        found = {
            Article("Why", "", str(question.title), OPENS_WHY): question.subject
            for question in self._questions.searchable()
        }
        self._subjects |= found
        return [*found]

    def _append_late_results(self) -> None:
        """Complete the list without moving a row, because the user may be about to click it."""
        groups = self._find(self.line.text())
        found = {article: article for articles in groups.values() for article in articles}
        # A word of the glossary now has its lesson.
        self.results = [found.get(article, article) for article in self.results]
        is_aiming = self.open_button.underMouse() or self.watch_button.underMouse()
        with without_reader_events():
            self._append(groups)
            if found and not (self._has_chosen or is_aiming):
                self.rows.setAutoScroll(False)
                self._select(self.results.index(next(iter(found))))
                self.rows.setAutoScroll(True)
            self._describe()
        report_new_rows(self.rows)
        self.typing.start()

    def _read_answers(self) -> None:
        for _ in self._indexing:
            if self._index is not None:
                break

    def finish_index(self) -> None:
        """Read all remaining texts now."""
        for _ in self._indexing:
            pass

    def _find(self, typed: str) -> dict[str, list[Article]]:
        """Return the results by their headings."""
        self._advice = ""
        if not self._is_question_open and (logs := contents.pasted_logs(typed)):
            return {GROUPS["Logs"]: logs}
        typed = typed[:_LONGEST_QUESTION]
        recent = self._context.preferences.recent_commands
        matching = find_commands(typed, self._listed_commands(typed), recent)
        ranked = ranked_results(
            typed,
            matching,
            self._index,
            self._disabled,
            is_question_open=self._is_question_open,
            of_moment=self._questions_of_moment() if typed else (),
        )
        if ranked.is_foreign:
            self._advice = ONLY_ENGLISH
        elif ranked.lacks_answer:
            self._advice = NO_GOOD_MATCH
        return self._with_panels(ranked.groups)

    def _with_panels(self, groups: dict[str, list[Article]]) -> dict[str, list[Article]]:
        """Add the commands of the panels to which the listed answers lead."""
        listed = [*chain(*groups.values())]
        runs = (article.run for article in listed if article.kind == "Question")
        for id_ in dict.fromkeys(run.target for run in runs if run and run.kind == "Command"):
            if (command := contents.command_article(self._commands[id_])) not in listed:
                groups.setdefault(GROUPS["Command"], []).append(command)
        return groups

    def _listed_commands(self, typed: str) -> Iterator[WindowCommand]:
        """Yield the commands that can run, and those whose whole name was typed, which say why they can't.

        A single word is probably a topic.
        """
        key = title_key(typed)
        for id_, command in self._commands.items():
            if id_ not in self._disabled or (" " in key and key in map(title_key, command.names)):
                yield command

    def _search_soon(self, typed: str) -> None:
        if len(typed) > _LONG_TEXT and not self.is_reading:
            self._pause.start()
        else:
            self._fill(typed)

    def _finish_search(self) -> None:
        if self._pause.isActive():
            self._fill(self.line.text())

    def _fill(self, typed: str) -> None:
        self._pause.stop()
        if typed and self._index is None:
            self._read_answers()
        with without_reader_events():
            self.results, self._items = [], []
            self.rows.clear()
            self._append(self._find(typed))
            self._select(0)
            self._has_chosen = False
            self._describe()
        report_new_rows(self.rows)
        if typed:
            self.typing.start()

    def _append(self, groups: dict[str, list[Article]]) -> None:
        """Add the results that are not listed yet, with their headings."""
        bold = self.rows.font()
        bold.setBold(True)
        for title, articles in groups.items():
            if missing := [article for article in articles if article not in self.results]:
                heading = QTreeWidgetItem(self.rows, [title])
                heading.setFlags(Qt.ItemFlag.NoItemFlags)
                heading.setFont(0, bold)
                self.results += missing
                self._items += map(self._add_row, missing)

    def _add_row(self, article: Article) -> QTreeWidgetItem:
        item = QTreeWidgetItem(self.rows, [article.title, article.place])
        item.setData(
            0, Qt.ItemDataRole.AccessibleDescriptionRole, f"{article.kind}: {article.text}"
        )
        if article.kind == "Command":
            item.setText(1, "   ".join(map(key_text, self._commands[article.target].shown_keys)))
        elif article.kind == "Guide" and article.title != (guide := guide_title(article.target)):
            item.setText(1, guide)
        return item

    @property
    def _number(self) -> int:
        item = self.rows.currentItem()
        return next((at for at, other in enumerate(self._items) if other is item), -1)

    @property
    def current(self) -> Article | None:
        """The result in the selected row. If no row is selected, this is None."""
        return self.results[self._number] if self._number >= 0 else None

    def _select(self, number: int) -> None:
        if self._items:
            self.rows.setCurrentItem(self._items[number])

    def _handle_choice(self) -> None:
        self._has_chosen = True
        self._describe()

    def _describe(self) -> None:
        article = self.current
        paragraphs: list[str] = []
        self.open_button.setVisible(article is not None and article.kind != "Command")
        self.watch_button.setVisible(bool(article and article.run) and not self._is_question_open)
        if article and (run := article.run):
            texts = {"Lesson": START_LESSON, "Command": f"Open {run.title}"}
            self.watch_button.setText(texts.get(run.kind, WATCH_IT))
        if self._advice and self._number <= 0 and not self.is_reading:
            chapters = dict.fromkeys(
                escape(question.chapter) for question in raft_questions().values()
            )
            links = (f'<a href="#{chapter}">{chapter}</a>' for chapter in chapters)
            paragraphs += self._advice, " · ".join(links) + "<br>"
        elif article is None:
            paragraphs.append("Searching…" if self.is_reading else NOTHING_FOUND)
        if article is not None:
            title = " · ".join(filter(None, (article.title, article.place)))
            for heading, text in ((title, article.text), *article.sections):
                paragraphs += [f"<b>{escape(heading)}</b>", *map(escape, text.splitlines())]
            if article.kind == "Command" and (action := self._context.actions.get(article.target)):
                paragraphs.append(escape(obstacle_of(action)))
        style = "margin: 0 0 8px 0; line-height: 125%"
        self.about.setHtml("".join(f'<p style="{style}">{text}</p>' for text in paragraphs))

    def _announce_current(self) -> None:
        """Let screen readers speak the selected result, because the focus stays in the search field."""
        self.typing.stop()
        lines = [line.strip() for line in self.about.toPlainText().splitlines()]
        if article := self.current:
            lines.insert(0, f"{article.kind}, {self._number + 1} of {len(self.results)}")
        announce(self, " ".join(with_full_stop(line) for line in lines if line))

    def _open_chapter(self, url: QUrl) -> None:
        self._leave()
        show_guides(self._context, QUESTIONS_GUIDE, url.fragment())

    def _handle_click(self, item: QTreeWidgetItem) -> None:
        """Run a command. A text is only selected, so that the user can read it here."""
        if item in self._items and self.current is not None and self.current.kind == "Command":
            self._run_current()
        else:
            self.line.setFocus()

    def _confirm(self) -> None:
        """Open the same result, however fast the user has typed. The name of a command needs no index."""
        self._finish_search()
        article = self.current
        command = self._commands[article.target] if article and article.kind == "Command" else None
        if not (self._has_chosen or (command and matches_title(self.line.text(), command))):
            self.finish_index()
        self._run_current()

    def _run_current(self) -> None:
        if (article := self.current) is None:
            return
        self._leave()
        if article in self._subjects:
            self._context.show_in_panel(PanelId.WHY, self._subjects[article])
        elif article.kind == "Command" and article.target not in self._context.actions:
            self._commands[article.target].run(self._context)
        else:
            contents.open_article(self._context, article)

    def _watch(self) -> None:
        context, typed, article = self._context, self.line.text(), self.current
        home = context.get(HomeController)
        was_home = home.is_shown

        def search_again() -> None:
            if was_home:
                home.show()
            context.actions["palette"].trigger()
            [*context.window.findChildren(CommandPalette)][-1].restore(typed, article)

        if article is not None and article.run is not None:
            self._leave()
            contents.watch(context, article.run, search_again)

    def restore(self, typed: str, selected: Article | None) -> None:
        """Show an earlier search again."""
        self.finish_index()
        self.line.setText(typed)
        self._fill(typed)
        if selected in self.results:
            self._select(self.results.index(selected))

    def _leave(self) -> None:
        self.accept()
        self._context.window.activateWindow()

    @guarded(default=False)
    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """If the user presses the up or down key in the search field, select another row."""
        if isinstance(event, QKeyEvent) and event.type() == QEvent.Type.KeyPress:
            step = {Qt.Key.Key_Down: 1, Qt.Key.Key_Up: -1}.get(Qt.Key(event.key()), 0)
            if step:
                self._finish_search()
            if step and self.current is not None:
                self._select((self._number + step) % len(self.results))
                self._announce_current()
                return True
        return super().eventFilter(watched, event)

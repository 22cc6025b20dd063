"""The page *Figure 2*: the user changes lines on the left, and gets their verdict on the right.

The changes belong to the page. They reach a run only through the buttons below the verdict.
"""

from collections.abc import Callable, Generator
from functools import partial

from PySide6.QtCore import QUrl, Signal

from raftviz.core.explain.event_words.bug_text import title_of
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.rulebook import RULES, FigureBox, Rule, rule_of
from raftviz.core.reference.rulebook.differences import PAPER_OPTIONS
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.variants import EnableVariant
from raftviz.raft.variants import known_variant
from raftviz.tools.search.verdict.judge import judge
from raftviz.tools.search.verdict.model import Verdict
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.base.activities import Activities, Resume
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import action_button, link_button
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.glossary_label import word_of
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.base.widgets.panel import View
from raftviz.ui.base.widgets.place_frame import GAP
from raftviz.ui.base.widgets.plain_text import set_plain
from raftviz.ui.panels.rules.alternatives import ChangeFacts
from raftviz.ui.panels.rules.articles import LESSON_SCHEME, QUESTION_SCHEME, changes_html, rule_html
from raftviz.ui.panels.rules.choice import Changes, actions_for, changes_of, left_out_text
from raftviz.ui.panels.rules.figure import FigureSheet
from raftviz.ui.panels.rules.game import RuleGame
from raftviz.ui.panels.rules.paper_options import paper_switch, used_beyond
from raftviz.ui.panels.rules.runs import RunButtons
from raftviz.ui.panels.rules.searches import SearchStrip
from raftviz.ui.panels.rules.size_strip import SizeStrip
from raftviz.ui.panels.rules.trace_panel import shown_trace
from raftviz.ui.panels.rules.verdict_card import RuleVerdictCard

EMPTY = (
    "Click a line of Figure 2 and pick a different rule to see if Raft is still safe. If it isn't, a "
    "short story shows what goes wrong."
)
NO_VERDICT = "No verdict yet"

_SLICE_S = 0.012
"""The search pauses so often that typing stays smooth."""


class RulesView(View):
    """The page. ``why_hidden`` returns why the verdict on some changes must wait, or an empty text."""

    question_wanted = Signal(str)
    """Emitted with the title of a question about Raft whose answer the user wants to read."""
    lesson_wanted = Signal(str)
    """Emitted with the id of the lesson about a line or a bug."""

    def __init__(self, context: AppContext, why_hidden: Callable[[Changes], str]) -> None:
        super().__init__(context.panels[PanelId.RULES].page)
        self._context, self._why_hidden, self._theme = context, why_hidden, LIGHT
        self.changes: Changes = ()
        self.verdict: Verdict | None = None
        """The verdict on ``changes``. It is None while it is calculated or hidden."""
        self._is_rounded = False
        """Whether the user has asked about whole-number division."""
        self._size: int | None = None
        self._size_verdict: Verdict | None = None
        """The verdict on the size that the user has chosen in the strip."""
        self.rule: Rule | None = None
        """The rule of the rule book that the page shows instead of the verdict."""
        self._shows_code = self._is_seen = False
        self._server: int | None = None
        self._hidden = ""
        self._run: tuple[object, ...] = ()
        """The open run and its changes, as the page has last seen them."""
        self._secrets: tuple[object, ...] = ()
        self._judging = BackgroundTask(self, context.controller.clock, slice_s=_SLICE_S)
        context.controller.pause()  # Pausing lights lines, which would have to be wrapped again.
        game = RuleGame(context)
        self._create_sheet(ChangeFacts(game.is_solved, why_hidden))
        self.searches = SearchStrip(context, lambda: bool(why_hidden(self.changes)))
        self.buttons = RunButtons(context, game)
        self._create_card()
        row_layout(self, (self.sheet, 9), (self.card, 11), margins=0, spacing=GAP)
        self.setFocusProxy(self.sheet)
        context.get(Activities).add_part(self._note_choice)
        self._judge()  # Otherwise, Qt would first arrange all the parts that this call hides.

    def _create_sheet(self, facts: ChangeFacts) -> None:
        self.sheet = FigureSheet(self, facts, self._theme)
        requests = self.sheet.requests
        requests.chosen.connect(self._choose)
        requests.code_wanted.connect(self._show_article)
        requests.lesson_wanted.connect(self.lesson_wanted)
        requests.exercise_wanted.connect(self._open_exercise)
        self.sheet.trace_button.clicked.connect(self._show_trace)
        self.sheet.beyond.paper_button.clicked.connect(self._follow_paper)
        self._show_cluster()

    def _create_card(self) -> None:
        self.code_link = link_button("Code", self.toggle_code)
        self.random_link = link_button("Random search", partial(self.search, exhaustive=False))
        self.exhaustive_link = link_button(
            "Exhaustive search", partial(self.search, exhaustive=True)
        )
        self._uses = FlowRow(
            *(action_button(self._context.actions[id_]) for id_ in ("rule-last", "rule-next"))
        )
        links = self.code_link, self.random_link, self.exhaustive_link, self.buttons.apply
        self._links = FlowRow(*links)
        self.sizes = SizeStrip()
        self.sizes.chosen.connect(self._choose_size)
        self.card = RuleVerdictCard(
            self, self.searches, self.buttons, self._uses, self._links, self.sizes
        )
        self.card.evidence.chosen.connect(self._show)
        self.card.division_button.clicked.connect(self._toggle_division)
        self.card.close_button.clicked.connect(self._close)
        self.card.article.anchorClicked.connect(self._follow)

    @property
    def shown_verdict(self) -> Verdict | None:
        """The verdict for the chosen size and kind of division, or None while it is calculated or hidden."""
        return self._size_verdict if self._size else self._general_verdict

    @property
    def _general_verdict(self) -> Verdict | None:
        return self.verdict.rounded if self.verdict and self._is_rounded else self.verdict

    @property
    def _shown_changes(self) -> Changes:
        """The changes with the chosen kind of division."""
        general = self._general_verdict
        return general.changes if general and self._is_rounded else self.changes

    # Follow the window

    def show_session(self, session: Session) -> None:
        """Take the changes of the open run when they change, and follow its secrets."""
        moment = session.moment
        if self._is_seen:
            self._show_cluster()
        if (run := (session.history, changes_of(moment, None))) != self._run:
            self._run = run
            self._replace(run[1])
        if (secrets := (moment.secrecy, moment.hides_bug)) != self._secrets:
            self._secrets = secrets
            self.check_secrecy()

    def _show_cluster(self) -> None:
        session = self._context.controller.session
        self.sheet.show_used(used_beyond(session.moment))
        trace = shown_trace(self._context.controller)
        deciding = trace.deciding.rule if trace and trace.deciding else ""
        self.sheet.light(trace.lights(session.moment.naming) if trace else {}, deciding)
        name = session.moment.naming.name(trace.server) if trace else ""
        set_plain(self.sheet.light_key, name and f"{name} just ran the blue lines.")
        self.sheet.beyond.show_switch(paper_switch(session))

    def _note_choice(self) -> Resume | None:
        """Let the page return with the user's choice, which another run replaces."""
        return partial(self._replace, self.changes) if self.changes else None

    def show_seen(self, *, seen: bool) -> None:
        """Search only while the page is visible. The user's choice stays when the page closes."""
        was_seen, self._is_seen = self._is_seen, seen
        if not seen:
            moment = self._context.controller.session.moment
            if self._server and self.changes == changes_of(moment, self._server):
                self._replace(changes_of(moment, None))
            self._judging.stop()
            self._server = None
        elif not was_seen:
            self._context.controller.pause()  # The page hides the stage and the play bar.
            self._show_cluster()
            self._judge()
        self._context.update_actions()

    def check_secrecy(self) -> None:
        """Hide or show the verdict, because a question has been asked or answered."""
        if self._why_hidden(self.changes) != self._hidden:
            self._judge()
        elif self._is_seen:
            self.sheet.show_changes(self.changes)  # Each alternative can have its own secret.
            self._show()

    def set_theme(self, theme: Theme) -> None:
        """Apply a theme."""
        self._theme = self.sizes.theme = theme
        for part in (self.sheet, self.card.evidence, self.card.bar, self.searches.bar):
            part.set_theme(theme)
        self._show()

    def let_go(self) -> None:
        """Stop all searches."""
        self._judging.stop()
        self.searches.job.stop()

    # Requests of other features

    def look_at(self, thing: object) -> None:
        """Show a change, a line, a box, or the changes of the server with this number. A line's id also opens its code."""
        rule = str(thing)
        if isinstance(thing, FigureBox):
            self.sheet.reveal_box(thing)
        elif isinstance(thing, Rule):
            self.sheet.reveal(thing)
        elif isinstance(thing, int):
            self._server = thing
            self._replace(changes_of(self._context.controller.session.moment, thing))
        elif rule in RULES:
            self._show_article(rule)
            self.sheet.reveal(RULES[rule])
        elif (variant := known_variant(str(thing))) and (line := rule_of(variant.name)):
            self._replace((variant.name,))
            self.sheet.reveal(line)

    def _show_article(self, rule: str) -> None:
        self.rule = RULES[rule]
        self._show()

    def describe(self, change: str) -> None:
        """Show a change with its verdict, its description and its code."""
        self.look_at(change)
        self._shows_code = True
        self._show()

    def watch(self, change: str) -> None:
        """Play the story of a change. If it has none, search for a counterexample and open it."""
        self.look_at(change)
        if self.verdict is not None and self.verdict.story is not None:
            self.buttons.play.click()
        elif not self._hidden:
            self.searches.begin(self.changes, exhaustive=False, opens_result=True)

    def search(self, *, exhaustive: bool) -> None:
        """Start the random or the exhaustive search for the changes."""
        if not (self._hidden or self.sheet.has_error):
            self.rule = None
            self.searches.begin(self._shown_changes, exhaustive=exhaustive)
            self._show()

    def toggle_code(self) -> None:
        """Show the description and the code of the changes, or the verdict again."""
        self._shows_code, self.rule = not (self._shows_code or self.rule), None
        self._show()

    # Judge the changes

    def _replace(self, changes: Changes) -> None:
        self.sheet.stop_writing()
        self._shows_code, self._is_rounded, self._size = False, False, None
        self._choose(changes)

    def _choose(self, changes: Changes) -> None:
        if changes != self.changes or self.sheet.has_error:
            self._discard_verdict()
        self.changes, self.rule = changes, None
        self._shows_code = self._shows_code and bool(changes)
        self._judge()
        self._context.update_actions()

    def _discard_verdict(self) -> None:
        self.verdict, self._is_rounded, self._size = None, False, None
        self.searches.clear()

    def _choose_size(self, size: int | None) -> None:
        self._size, self._size_verdict, self._shows_code = size, None, False
        self._judge()

    def _toggle_division(self) -> None:
        self._is_rounded = not self._is_rounded
        self.searches.clear()
        general = self._general_verdict
        self._choose_size(self._size if general and general.sizes else None)

    def _judge(self) -> None:
        """Show the stored verdict, or begin to calculate one."""
        self._judging.stop()
        self.sheet.show_changes(self.changes)
        self._hidden = self._why_hidden(self.changes)
        if self._hidden:
            self._discard_verdict()
        elif self.changes and not self.sheet.has_error and self.verdict is None:
            self.verdict = stored_verdict(self.changes)
            if self.verdict is None and self._context.is_panel_shown(PanelId.RULES):
                self._judging.begin(self._calculate())
        elif self._size and self._size_verdict is None:
            self._judging.begin(self._calculate())
        self._show()

    def _calculate(self) -> Generator[None, None, None]:
        if self._size:
            self._size_verdict = yield from judge(self._shown_changes, self._size)
        else:
            self.verdict = yield from judge(self.changes)
        self._show()

    # Show the state

    def _show(self) -> None:
        card, session = self.card, self._context.controller.session
        secrecy, has_error = session.spoilers.secrecy, self.sheet.has_error
        # While a question is asked, the lines of the figure could answer it, too.
        is_asked = bool(self._hidden) and secrecy.hides_explanations
        rule = None if is_asked else self.rule
        is_judged = bool(self.changes) and not (rule or self._hidden or has_error)
        verdict, general = (
            (self.shown_verdict, self._general_verdict) if is_judged else (None, None)
        )
        card.show_division(verdict, is_rounded=is_judged and self._is_rounded)
        self._show_words(rule)
        write: Callable[[int], str] | None = None
        if rule is not None:
            html = rule_html(rule, self.changes, self._theme)
            write = lambda _: html  # noqa: E731 - the same text for each width
        elif is_judged and self._shows_code:
            write = partial(changes_html, self._shown_changes, self._theme)
        card.show_body(verdict, write)
        card.bar.setVisible(is_judged and verdict is None)
        self.sizes.show_sizes(general.sizes if general and not write else (), self._size)
        if (
            self.sheet.isHidden() != is_asked
        ):  # Otherwise, a new page would wrap its lines too early.
            self.sheet.setHidden(is_asked)
        self.searches.setVisible(bool(self.searches.told.text()) and rule is None)
        self.buttons.show_answer(
            self._shown_changes, card.evidence.answer, self._size, self._server
        )
        self._uses.setVisible(rule is not None)
        for widget in (self.buttons, self.random_link, self.exhaustive_link):
            widget.setVisible(is_judged)
        self.code_link.setText("Back to the verdict" if write else "Code")
        self.code_link.setVisible(is_judged or bool(rule and self.changes))
        can_act = not (session.obstacle(EnableVariant) or session.moment.hides_bug or is_asked)
        differs = any(actions_for(self._shown_changes, session.moment, self._server))
        self.buttons.apply.setVisible(can_act and differs and not (rule or has_error))
        # Unlike ``differs``, this comparison tells nothing about a hidden bug.
        is_edited = {*self.changes} != {*changes_of(session.moment, self._server)}
        self.sheet.unapplied.setVisible(is_edited and not can_act)
        for row in (self.buttons, self._links):
            row.updateGeometry()  # Otherwise, the row would get its height only after a frame.

    def _show_words(self, rule: Rule | None) -> None:
        if rule is not None:
            self.card.show_text(rule.label, "", "")
        elif self._hidden:
            titles = " ".join(f"{title_of(change)}." for change in self.changes)
            self.card.show_text(NO_VERDICT, self._hidden, titles)
        elif self.sheet.has_error:
            self.card.show_text(NO_VERDICT, "Fix your condition first.")
        elif not self.changes:
            self.card.show_text("Change a rule", EMPTY)
        elif self.shown_verdict is None:
            self.card.show_text("Checking if it's still safe…", "")
        else:
            note = left_out_text(self.changes, self._context.controller.session.moment)
            self.card.show_verdict(self.shown_verdict, note)

    def _follow(self, url: QUrl) -> None:
        link = url.toString()
        if link.startswith(LESSON_SCHEME):
            self.lesson_wanted.emit(link.removeprefix(LESSON_SCHEME))
        elif link.startswith(QUESTION_SCHEME):
            self.question_wanted.emit(url.path())
        else:
            self.word_wanted.emit(word_of(link))

    # Leave the page

    def _show_trace(self) -> None:
        self._context.arrangement.uncover_stage()
        self._context.show_panel(PanelId.TRACE)

    def _open_exercise(self, function: str) -> None:
        self._context.arrangement.uncover_stage()
        self._context.show_in_panel(PanelId.WRITE_RAFT, function)

    def _follow_paper(self) -> None:
        controller, opener = self._context.controller, self._context.get(SessionOpener)
        if (switch := paper_switch(controller.session)) is None:
            return
        if switch.actions:
            self._close()
            controller.actions.dispatch(switch.actions[-1], after=switch.actions[:-1])
            return

        def start() -> None:
            self._context.arrangement.uncover_stage()
            opener.restart_with(PAPER_OPTIONS, f"This cluster runs without {switch.turned_off}.")

        opener.leave_lesson_to("start a new cluster", "Start a cluster", start)

    def _close(self) -> None:
        self._context.show_panel(PanelId.CLUSTER)

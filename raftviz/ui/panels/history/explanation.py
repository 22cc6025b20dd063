"""The open explanation in *History*: the reason and the rule of an event, with its causes and effects."""

from collections import Counter
from collections.abc import Iterator
from html import escape
from itertools import takewhile

from PySide6.QtCore import Qt, Signal

from raftviz.core.explain.captions.hidden_ideas import shown_page
from raftviz.core.explain.causes.causality_index import CausalityIndex, causality_indexes
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.findings.election_start import is_win
from raftviz.core.explain.pages.navigation import NavigationHistory
from raftviz.core.explain.pages.page import MAX_LINKS_SHOWN, ExplanationPage, PageLink, ReasonText
from raftviz.core.explain.pages.page_builder import build_page
from raftviz.core.explain.pages.repetitions import without_repetitions
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.selection import PickedEvent, PickedViolation, Subject
from raftviz.core.session.session import Session
from raftviz.core.sim.events import Acted, Woke
from raftviz.core.sim.history import Moment
from raftviz.system.plurals import counted
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.glossary_label import SCHEME, with_words, word_of, word_tip
from raftviz.ui.base.widgets.indexed_panel import IndexedView
from raftviz.ui.base.widgets.labels import LinkLabel
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.panels.history.cause_diagram import CauseDiagram
from raftviz.ui.panels.history.deciding_rule import rule_html
from raftviz.ui.panels.history.rows import Kind, Row
from raftviz.ui.stage.diagram.events.causes import event_scope, violation_scope
from raftviz.ui.stage.diagram.events.scope import DiagramScope

_MORE_STEPS = 50
"""The number of rows that a click on “and … more” adds. A partition can have more than 10,000 effects."""

ANSWER_FIRST = "Answer the question first. The explanation could reveal the answer."
WHOLE_DIAGRAM = "Whole diagram"
_EFFECTS = "Effects"
_BACK, _GO, _LIKELY, _RULE, _ENLARGE = "#back", "#go", "#likely", "#rule", "#enlarge"


class Explanation(IndexedView[CausalityIndex]):
    """Shows the reason for an event or a violation. The list shows its ``rows``.

    It closes when the user plays on, performs an action, or goes back to a time before the event.
    """

    SLICE = 3_000  # finding the causes of an event takes longer than reading it

    changed = Signal()
    """Emitted when the explanation has opened, closed or got another text."""
    likelihood_wanted = Signal(int)
    """Emitted with the event in which a server won an election, to ask how likely this was."""

    def __init__(self) -> None:
        super().__init__(causality_indexes)
        self.walk = NavigationHistory()
        self.page: ExplanationPage | None = None
        self.shows_rule = False
        """Whether an event has its rule and its steps. The explanation then follows the displayed time."""
        self.caption = -1, ""
        """The event of the caption, and the whole text if the caption has no room for it."""
        self.theme = LIGHT
        self._shown: tuple[object, ...] = ()
        self._added: Counter[object] = Counter()
        """For each heading, the number of further rows that the user has asked for."""
        self._win: int | None = None
        self._without_causes = ""
        self.diagram = CauseDiagram()
        """The list places it above this widget, because it needs the whole width."""
        self.label = LinkLabel(wordWrap=True)
        self.label.setMinimumWidth(1)
        self.label.setAlignment(Qt.AlignmentFlag.AlignTop)
        self.label.setTextInteractionFlags(
            Qt.TextInteractionFlag.LinksAccessibleByMouse
            | Qt.TextInteractionFlag.LinksAccessibleByKeyboard
        )
        self.label.linkActivated.connect(self._follow)
        self.label.linkHovered.connect(lambda link: self.label.setToolTip(word_tip(link)))
        column_layout(self, self.label, margins=0)

    # Move between explanations

    def look_at(self, thing: object) -> None:
        """Explain an item, such as an event, a message or a field. The displayed time does not change."""
        if isinstance(thing, Subject):
            self.walk = self.walk.visit(thing)
            self._renew()

    def turn(self, step: int) -> None:
        """Show the next explanation, or the previous one if ``step`` is -1."""
        self.walk = self.walk.go_to(self.walk.place + step)
        self._renew()

    def shut(self) -> None:
        """Close the explanation."""
        self.shows_rule = False
        self.turn(-self.walk.place)

    def go_there(self) -> None:
        """Show the cluster right after the explained event."""
        if self.page is not None:
            self.event_wanted.emit(self.page.event)

    def show_more(self, heading: object) -> None:
        """Show more of the causes or effects below a heading."""
        self._added[heading] += _MORE_STEPS
        self.changed.emit()

    def _follow(self, link: str) -> None:
        if link == _BACK:
            self.turn(-1)
        elif link == _GO:
            self.go_there()
        elif link == _LIKELY:
            self.likelihood_wanted.emit(self._win)
        elif link == _ENLARGE and self.page is not None:
            self.diagram.enlarge(str(self.page.title))
        elif link == _RULE:
            self.shows_rule = True
            self._renew()
        elif link.startswith(SCHEME):
            self.word_wanted.emit(word_of(link))
        else:
            self.rule_wanted.emit(link)

    # Follow the session

    def _current_moment(self, session: Session) -> Moment:
        before, moment = self._moment, super()._current_moment(session)
        if before and moment.history is before.history and moment.branch is not before.branch:
            shared, self.caption = moment.branch.shared_with(before.branch), (-1, "")
            self.walk = self.walk.without_missing(lambda subject: _is_before(subject, shared))
        is_outdated = before and self.page and _is_outdated(self.page.event, before, moment)
        if is_outdated or session.playback.playing:
            self.walk = self.walk.go_to(0)
        return moment

    def _reset(self) -> None:
        self.walk, self.caption = NavigationHistory(), (-1, "")

    def _read(self, moment: Moment) -> None:
        """Read the causes of events only while they are shown."""
        if self.walk.subject is None:
            self._show_progress("")
        elif moment.secrecy.hides_explanations:
            self._show_progress(ANSWER_FIRST)
        else:
            super()._read(moment)

    def _show_progress(self, text: str) -> None:
        if self.page is not None or text != self.label.accessibleName():
            self._shown = ()
            self.diagram.offer(None)
            self._show(None, escape(text), text)

    def _show_moment(self, moment: Moment, causality: CausalityIndex) -> None:
        subject = self.walk.subject
        assert self._session is not None
        assert subject is not None
        if not isinstance(subject, PickedEvent | PickedViolation):
            self._explain_selection(moment, causality, subject)
            return
        violations = self._session.checker.violations
        events = moment.branch, moment.count, len(moment.branch), len(violations)
        shown = events, subject, self.walk.place, moment.secrecy, self.shows_rule, self.theme
        if shown == self._shown:
            return
        self._shown = shown
        page = build_page(causality, moment, subject, violations)
        if page is None:
            self.shut()
            return
        page = shown_page(without_repetitions(page), moment)
        if self.page is None or page.subject != self.page.subject:
            self._added.clear()
        self._win = _explained_win(moment, page.subject)
        self._without_causes = _text_without_causes(moment, page.subject)
        self.diagram.set_theme(self.theme)
        self.diagram.offer(self._diagram_scope(page, moment, causality))
        texts = page.title, page.about, *(told.sentence for told in page.reasons)
        self._show(page, self._html(page, moment), " ".join(str(text) for text in texts if text))

    def _diagram_scope(
        self, page: ExplanationPage, moment: Moment, causality: CausalityIndex
    ) -> DiagramScope | None:
        """Return what the diagram above a page can show. The steps of a rule take its place."""
        assert self._session is not None
        if self.shows_rule or page.event >= len(moment.branch):
            return None
        checker, end = self._session.checker, moment_after(moment, page.event + 1)
        latest = reversed(checker.violations_at(moment.branch, end.count))
        own = [*takewhile(lambda violation: violation.event == page.event, latest)]
        if isinstance(page.subject, PickedEvent):
            return event_scope(causality, end, own)
        violation = checker.violations[page.subject.place]
        return violation_scope(causality, end, violation) if violation in own else None

    def _explain_selection(
        self, moment: Moment, causality: CausalityIndex, picked: Subject
    ) -> None:
        """Show the event that explains a field, an entry, a message or a vote, or say that there is none."""
        number = event_of(causality, moment, picked)
        self.walk = self.walk.without_missing(lambda subject: subject != picked)
        if number is None:
            self.said.emit("No earlier event explains this.")
            self.shut()
        else:
            self.walk = self.walk.go_to(len(self.walk.steps))
            self.look_at(PickedEvent(number))

    def _show(self, page: ExplanationPage | None, html: str, text: str) -> None:
        self.page = page
        self.label.show_html(html)
        self.label.setAccessibleName(text)
        self.changed.emit()

    # Write the explanation

    def _html(self, page: ExplanationPage, moment: Moment) -> str:
        rule = ""
        if isinstance(page.subject, PickedEvent):
            rule = rule_html(moment_after(moment, page.subject.number + 1), self.theme)
        offers = (
            (_BACK, "Back", self.walk.place > 1),
            (_GO, "Go to this event", page.event != moment.count - 1),
            (_RULE, "Rule and steps", bool(rule) and not self.shows_rule),
            (_ENLARGE, WHOLE_DIAGRAM, self.diagram.scope is not None),
            (_LIKELY, "How likely was this?", self._win is not None),
        )
        event, caption = self.caption
        paragraphs = (
            f"<b>{with_words(str(page.title))}</b>",
            with_words(caption) if event == page.event else "",
            *([rule] if rule and self.shows_rule else map(_reason_html, page.reasons)),
            page.about and f"<small>{escape(str(page.about))}</small>",
            " · ".join(f'<a href="{link}">{text}</a>' for link, text, can in offers if can),
        )
        return "".join(f'<p style="margin: 3px 0">{text}</p>' for text in paragraphs if text)

    def rows(self, number: int, term: int) -> Iterator[Row]:
        """Yield the rows of the explanation, which stands at the event ``number`` in this term."""
        page = self.page
        yield Row(Kind.REASON, self.label.accessibleName(), number, self.label.text(), term=term)
        if page is None:
            return
        if isinstance(page.subject, PickedViolation):
            lists = {"Events that together violate the property": page.causes}
        else:
            lists = {
                "Causes": page.causes or (PageLink(self._without_causes),),
                _EFFECTS: page.effects,
            }
        for heading, links in lists.items():
            kind, most = (Kind.EFFECT, 0) if heading == _EFFECTS else (Kind.CAUSE, MAX_LINKS_SHOWN)
            shown = links[: most + self._added[heading]]
            if shown:
                yield Row(Kind.HEADING, heading, number, term=term)
            for link in shown:
                yield Row(
                    kind, str(link.words), number, link.target, "", str(link.about), term=term
                )
            if rest := len(links) - len(shown):
                text = f"and {rest:,} more" if shown else f"Show {counted(rest, 'effect')}"
                yield Row(Kind.MORE, text, number, heading, term=term)


def _text_without_causes(moment: Moment, subject: Subject) -> str:
    event = moment.branch[subject.number].event if isinstance(subject, PickedEvent) else None
    if isinstance(event, Acted):
        return "You or a scenario performed this action, so no earlier event caused it."
    if isinstance(event, Woke):
        return "The client writes at regular intervals."
    return "No earlier event caused this event."


def _reason_html(told: ReasonText) -> str:
    """Return a reason as HTML, with links to the glossary and to its rule."""
    words = [escape(section) for section in told.sections]
    if told.rule:
        words = [f'<a href="{escape(told.rule)}">{section}</a>' for section in words]
    sentence = with_words(str(told.sentence)) or "See"
    return f"{sentence}&nbsp; {' · '.join(words)}" if words else sentence


def _is_outdated(event: int, before: Moment, moment: Moment) -> bool:
    """Return whether a change of the displayed time makes the explanation of an event outdated.

    This is the case after an action, or if the event has not happened yet at the new time.
    """
    if event == moment.count - 1:
        return False
    if moment.count < before.count:
        return event >= moment.count
    last = moment.last
    return moment.count > before.count and last is not None and isinstance(last.event, Acted)


def _explained_win(moment: Moment, subject: Subject) -> int | None:
    """If a page is about the event in which a leader won, return the number of this event."""
    if not isinstance(subject, PickedEvent) or moment.history.is_recording:
        return None
    return subject.number if is_win(moment.branch[subject.number]) else None


def _is_before(subject: Subject, count: int) -> bool:
    """Return whether an explanation is about one of the first ``count`` events."""
    return isinstance(subject, PickedEvent) and subject.number < count

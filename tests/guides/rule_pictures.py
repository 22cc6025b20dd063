"""Draws *Raft in ten pictures*. Each picture is the deciding part of the run that its link plays."""

import re
from collections.abc import Mapping
from unittest.mock import patch

import attrs
from PySide6.QtWidgets import QWidget

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.core.changes.detection import kinds_of
from raftviz.core.properties.properties import COMMITTED_ENTRIES_KEPT
from raftviz.core.reference.questions import SUMMARY_GUIDE, raft_questions
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.sim.secrecy.rules import NO_SECRETS
from raftviz.tools.search.verdict.adapted import with_moves
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.shell.main_window import MainWindow
from raftviz.ui.stage.diagram.events.draft import DiagramDraft
from raftviz.ui.stage.diagram.events.messages import ended_flight
from raftviz.ui.stage.diagram.events.model import (
    SHORTFALL,
    TILE_FORMS,
    Diagram,
    EventMark,
    LaneNote,
    LaneSign,
)
from raftviz.ui.stage.diagram.events.scope import DiagramFilter, DiagramHeading
from raftviz.ui.stage.diagram.widgets import view as diagram_view
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule
from tests.guides.tables import GUIDES

SIZE, FONT_PX = (940, 345), 16
"""A window of 1366 pixels shows this width. The words stay legible in a window of 1024 pixels."""

_GUIDE = (GUIDES / f"{SUMMARY_GUIDE}.md").read_text("utf-8")
_HARMS = {name: harm for harm, name in re.findall(r"!\[(.+)\]\(.+/(.+)\.png\)", _GUIDE)}

RULE_LINKS = dict(
    zip(_HARMS, (rule.link for rule in raft_questions(SUMMARY_GUIDE).values()), strict=True)
)
"""The link *Watch it* for the name of each picture."""

StoryEvent = tuple[int, Kind]
"""The first change of a kind in a move. Moves are counted from 1."""


@attrs.frozen
class Excerpt:
    """What a picture shows of a story."""

    first_move: int
    words: str
    """What the server does wrong."""
    values: Mapping[StoryEvent, str] = attrs.field(factory=dict)
    """Notes that take their numbers from the ``message``, and from the ``server`` before it decides."""
    mistake: StoryEvent | None = None
    """The wrong decision, unless it is the first difference from Raft's run."""
    last: StoryEvent | None = None
    """The last change of a log. The picture ends after the next event, which saves it."""
    names_terms: bool = False
    """Whether the terms of entries decide, so that each tile needs its number."""
    omits_repair: bool = False
    """Whether the picture follows only index 1, without the leader's search for a matching entry."""


_TERMS = "request's term {message.term} %s own term {server.current_term}"
_LAST_TERMS = "S{message.candidate_id}'s last term {message.last_log_term} %s own last term {server.log.last_term}"

EXCERPTS = {
    "second-vote": Excerpt(
        1, "votes again",
        {(2, Kind.VOTE): "already voted for itself in term {server.current_term}"},
    ),
    "leader-stays": Excerpt(2, "doesn't step down", {(2, Kind.VOTE): _TERMS % ">"}),
    "forgotten-vote": Excerpt(1, "doesn't save this vote", mistake=(1, Kind.VOTE)),
    "early-ticket": Excerpt(
        2, "answers right away", {(2, Kind.APPEND): "1 copy, needs 2"}
    ),
    "stale-request": Excerpt(
        4, "accepts", {(6, Kind.DELETION): _TERMS % "<"}, last=(6, Kind.DELETION)
    ),
    "unchecked-log": Excerpt(
        8, "accepts without the check",
        {
            (9, Kind.COPY): "preceding entry #{message.prev_log_index}: "
            "t{message.prev_log_term} at the leader ≠ t{server.log.last_term} here"
        },
        last=(9, Kind.COPY), names_terms=True,
    ),
    "outdated-leader": Excerpt(
        4, "votes for a log that's behind", {(4, Kind.VOTE): _LAST_TERMS % "<"},
        last=(6, Kind.DELETION), names_terms=True,
    ),
    "old-entry": Excerpt(
        6, "counts copies of an old entry",
        {
            (6, Kind.COMMIT): "entry's term {server.log.last_term} < own term {server.current_term}",
            (7, Kind.VOTE): _LAST_TERMS % ">",
        },
        last=(8, Kind.DELETION), names_terms=True, omits_repair=True,
    ),
    "repeated-booking": Excerpt(
        2, "executes request 1 again",
        {(2, Kind.APPEND): "request {message.command.serial}"},
    ),
    "stale-read": Excerpt(5, "answers without asking a majority"),
}  # fmt: skip


def _with_term(sign: LaneSign) -> LaneSign:
    """Add its term to a tile. The term of a server is spelled out, so that the two look different."""
    if sign.form in TILE_FORMS:
        return sign._replace(text=f"{sign.text} t{sign.term}")
    return sign._replace(text=f" term {sign.term}") if sign.form == "term" else sign


class RuleDraft(DiagramDraft):
    """The diagram of an excerpt, with its values."""

    def __init__(self, name: str) -> None:
        link, excerpt = RULE_LINKS[name], EXCERPTS[name]
        verdict = with_moves(stored_verdict([link.place]), link.moves)
        story = of_changed_rule(link.place, NO_SECRETS, verdict=verdict)
        whole = story.endings[0].titled_scope
        branch, starts = whole.end.branch, [0, *(move.end for move in verdict.story.moves)]

        def number_of(move: int, kind: Kind) -> int:
            events = range(starts[move - 1], starts[move])
            return next(number for number in events if kind in kinds_of(branch[number]))

        first = starts[excerpt.first_move - 1]
        focus = number_of(*excerpt.mistake) if excerpt.mistake else whole.focus
        end = moment_after(whole.end, number_of(*excerpt.last) + 2) if excerpt.last else whole.end
        found = story.run.checker.violations_at(branch, end.count)
        harms = *story.run.harms, COMMITTED_ENTRIES_KEPT
        culprit = branch[focus].after.server
        self._names_terms = excerpt.names_terms
        self._values = {number_of(*event): text for event, text in excerpt.values.items()}
        if values := story.endings[-1].scope.other.values:
            self._values.setdefault(whole.focus, values)
        scope = attrs.evolve(
            whole,
            heading=DiagramHeading("Without this rule", _HARMS[name]),
            first=first,
            past=first,
            end=end,
            is_staged=True,  # The guide's sentence names the actions.
            story=attrs.evolve(whole.story, stops=()),
            violations=tuple(violation for violation in found if violation.property in harms),
            filter=DiagramFilter(
                entry=culprit.log.slice(1, 1)[0] if excerpt.omits_repair else None
            ),
            focus=focus,
            focus_words=f"the mistake: S{culprit.id} {excerpt.words}",
            other=attrs.evolve(whole.other, instead=None, unsent=(), values=""),
        )
        super().__init__(scope)
        # The last response is still on its way, which says nothing about the rule.
        self.arrows = [arrow for arrow in self.arrows if arrow.end is not None]
        marks = (mark for mark in self.marks if mark.kind is not SHORTFALL)
        self.marks = [self._with_values(self._with_terms(mark)) for mark in marks]

    def diagram(self, since: int = 0, *, joins_elections: bool = False) -> Diagram:
        diagram = super().diagram(since, joins_elections=joins_elections)
        starts = {lane: self._with_terms(mark) for lane, mark in diagram.starts.items()}
        return attrs.evolve(diagram, starts=starts)

    def _with_terms(self, mark: EventMark) -> EventMark:
        signs = map(_with_term, mark.signs)
        return attrs.evolve(mark, signs=tuple(signs)) if self._names_terms else mark

    def _with_values(self, mark: EventMark) -> EventMark:
        if mark.number not in self._values:
            return mark
        record = self.scope.end.branch[mark.number]
        message, server = ended_flight(record).message, record.before.server
        text = self._values[mark.number].format(message=message, server=server)
        # Two notes would cover an arrow, so the values replace all words but those of a commit.
        notes = (note for note in mark.notes if note.form != "words" or mark.kind is Kind.COMMIT)
        return attrs.evolve(mark, notes=(*notes, LaneNote("values", text)))


def rule_picture(name: str, window: MainWindow) -> QWidget:
    frame, draft = QWidget(), RuleDraft(name)
    view = diagram_view.DiagramView(window.looks.theme, FONT_PX)
    view.setParent(frame)
    view.resize(*SIZE)
    with patch.object(diagram_view, "draft_of", return_value=draft):
        view.show_scopes([draft.scope])
    assert view.sheet is not None
    assert view.sheet.is_whole, name
    frame.resize(view.width(), round(view.sheet.height) + 6)
    return frame

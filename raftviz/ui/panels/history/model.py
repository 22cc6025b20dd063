"""Choose the rows of *History* for the displayed branch."""

from collections.abc import Hashable

from raftviz.core.explain.captions.caption import Caption
from raftviz.core.explain.captions.hidden_ideas import shown_chronicle
from raftviz.core.explain.history.chronicle import MOST_LINES, Chronicle
from raftviz.core.explain.history.chronicle_lines import ChronicleLine
from raftviz.core.session.branch_tree import shape_of
from raftviz.core.session.milestone_index import moment_after
from raftviz.core.session.moves import rests
from raftviz.core.session.session import Session
from raftviz.core.session.waves import Wave, wave_at
from raftviz.core.sim.history import Branch
from raftviz.ui.panels.history.rows import (
    HistoryRowKind,
    Row,
    history_rows,
    line_of,
    mark_rows,
    move_rows,
    with_last_significant,
)


class HistoryModel:
    """Remembers how far the user has seen each branch and what is unfolded, and makes the rows for this."""

    def __init__(self) -> None:
        self._chronicle: Chronicle | None = None
        self._reached: dict[Branch, int] = {}
        """For each branch, the largest number of events that was displayed."""
        self.unfolded: set[Hashable] = set()
        self.most_lines = MOST_LINES
        self._board_count: int | None = None
        """The position on the whiteboard, where the row of a move grows with its events."""
        self._told: list[ChronicleLine] | None = None
        """The lines from which the rows were made."""
        self._rows: list[Row] = []
        self._moves: list[Row] = []
        self._marks: list[Row] = []
        self._listed: tuple[object, ...] = ()

    @property
    def is_reading(self) -> bool:
        """Whether the lines are missing, because the events have not been read yet."""
        return self._told is None

    @property
    def has_forks(self) -> bool:
        """Whether a row leads to another branch."""
        return any(row.kind is HistoryRowKind.FORK for row in self._marks)

    def update(self, session: Session) -> bool:
        """Make the rows of the displayed branch. Return whether its title or its forks can have changed."""
        moment, history = session.moment, session.history
        last = next(moment.branch.act_numbers(0, moment.known_count), -1)
        shape = shape_of(history, session.known_bookmarks, 0)
        lines = self._lines(session)
        reached = self._seen_count(session)
        last_seen = next(moment.branch.act_numbers(0, reached), -1)
        # When the last move ends, its title says what it did.
        has_ended = rests(moment_after(moment, moment.known_count))
        listed = moment.branch, last, last_seen, has_ended, shape, moment.secrecy
        if has_changed := listed != self._listed:
            self._listed, self._told = listed, None
            self._moves, self._marks = [*move_rows(moment, reached)], [*mark_rows(session)]
        board_count = moment.count if moment.network.is_whiteboard else None
        if lines is None or lines is not self._told or board_count != self._board_count:
            self._told, self._board_count = lines, board_count
            self._rows = history_rows(moment, lines or [], self._moves, self._marks)
        return has_changed

    def _lines(self, session: Session) -> list[ChronicleLine] | None:
        """Return the chronicle, with the later lines that lead back. Return None until the events are read."""
        chronicle, moment, branch = self._chronicle, session.moment, session.branch
        if chronicle is None or chronicle.milestones is not session.milestones:
            chronicle, self._reached = None, {}
        # The lines of the clock stay the same while the whiteboard is displayed.
        is_prepared = session.staging.is_prepared
        tells_waves = not is_prepared if session.is_on_whiteboard else session.tells_waves
        tells_waves = tells_waves and not moment.secrecy.hides_explanations
        if (
            chronicle is None
            or chronicle.branch is not branch
            or chronicle.tells_waves != tells_waves
        ):
            chronicle = self._chronicle = Chronicle(
                session.milestones, branch, tells_waves=tells_waves
            )
            self.unfolded, self.most_lines = set(), MOST_LINES
        reached = self._reached[branch] = max(self._reached.get(branch, 0), moment.count)
        lines = None
        for count in dict.fromkeys((min(reached, moment.known_count), moment.count)):
            if session.milestones.is_near(branch, count):
                lines = chronicle.lines(moment_after(moment, count), self.unfolded, self.most_lines)
                if not (lines and lines[0].stands_for_earlier and lines[0].number >= moment.count):
                    break
        return lines and shown_chronicle(lines, moment)

    def wave(self, session: Session, number: int) -> Wave | None:
        """Return the wave of an event, as far as the user has seen it."""
        if not (self._chronicle and self._chronicle.tells_waves and number < len(session.branch)):
            return None
        moment = moment_after(session.moment, number + 1)
        if moment.network.is_whiteboard:
            return None
        until = self._seen_count(session)
        violations = session.checker.violations_at(session.branch, until)
        return wave_at(moment, {violation.event for violation in violations}, until)

    def _seen_count(self, session: Session) -> int:
        return min(self._reached.get(session.branch, 0), session.moment.known_count)

    def marked_rows(self, session: Session, caption: Caption | None) -> tuple[list[Row], int]:
        """Return the rows with a line for the caption, and the count that marks this line."""
        rows = self._rows
        told = caption.explained if caption and not self.is_reading else None
        if not (caption and told and told.branch is session.branch and told.count <= session.count):
            return rows, session.count
        shown = caption.wave or session.wave_of(told)
        has_seen_more = self._seen_count(session) > session.count
        wave = self.wave(session, told.count - 1) if has_seen_more else shown
        if caption.headline.is_violation:  # The line of its wave can be about a harmless event.
            wave = None
        if (marked := line_of(rows, told.count - 1, wave)) >= 0:
            return rows, rows[marked].number + 1
        return with_last_significant(rows, caption, shown), told.count

"""Chooses the event that the text below the stage explains."""

from collections.abc import Callable, Sequence
from functools import lru_cache

import attrs
from PySide6.QtCore import QObject, QTimer, Signal

from raftviz.core.explain.captions.caption import (
    Caption,
    argument_caption,
    event_caption,
    narrated_caption,
    shown_caption,
    wave_caption,
)
from raftviz.core.explain.events.outcomes import Headline
from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.core.explain.findings.still_true import is_outdated
from raftviz.core.explain.majorities.argument import MajorityArgument, argument_lasts
from raftviz.core.explain.pages.waiting_clients import waiting_note, waiting_reasons
from raftviz.core.properties.properties import Violation
from raftviz.core.session.caption_event import CaptionEvent
from raftviz.core.session.narration import CaptionNote
from raftviz.core.session.significance import age_us
from raftviz.core.session.undo import Cursor
from raftviz.core.session.waves import Wave
from raftviz.core.sim.history import Moment
from raftviz.core.sim.secrecy.rules import Viewpoint
from raftviz.core.sim.units import ms
from raftviz.raft.sentences import Text, paragraph
from raftviz.system.wide_text import estimated_words
from raftviz.ui.base.session.player import SessionPlayer

DECISION_CAPTION = "You can only see what your server knows."
"""Replaces the usual sentence, which would repeat the message. It ends with the viewpoint."""

_OLD_CAPTION_US = ms(300)
"""At this age, an event gives way to the reason why clients still wait."""


class ExplainedEventFollower(QObject):
    """Follows the milestones of a player's session.

    After a long jump, it reads the milestones in the background, and then calls ``refresh``.
    """

    changed = Signal()
    """Emitted when another event must be explained."""

    def __init__(self, player: SessionPlayer, refresh: Callable[[], None]) -> None:
        super().__init__(player)
        self._player, self._refresh = player, refresh
        self._caption_event = CaptionEvent(is_outdated)
        self.given_caption: Text = ""
        """A text that replaces the sentence about the event."""
        self._rest: object = None
        """While raftviz rests, everything on which its caption depends."""
        self._resting_caption: Caption | None = None
        self._worded_caption = lru_cache(maxsize=1)(
            lambda wave, violations, _wording: wave_caption(wave, violations)
        )
        self._asked: tuple[MajorityArgument, Moment] | None = None
        """The argument that the user has asked for, and when."""
        self._waiting = ""
        """Why clients wait, if this replaces the sentence about the event."""
        self._quiet_at: Cursor | None = None
        """The position at which a step of the user has found no further significant event."""
        self._viewpoint: Viewpoint | None = None
        self._is_reading = False
        """Whether too many milestones up to the displayed time are unread, after a long jump."""
        self._reader = QTimer(self, interval=0)
        self._reader.timeout.connect(self._read_milestones)
        self._caption_event.follow(
            player.session, 0.0
        )  # a saved session does not begin at its start
        self._note = self._current_note()

    @property
    def moment(self) -> Moment:
        """The state of the simulation after the explained event."""
        return self.caption.explained or self._caption_moment

    @property
    def caption(self) -> Caption:
        """The sentence below the stage, and its subject."""
        caption, staging = self._chosen_caption(), self._player.session.staging
        return caption if staging.offers_why else attrs.evolve(caption, is_summary=True)

    def _chosen_caption(self) -> Caption:
        session = self._player.session
        if self._asked:
            return argument_caption(*self._asked)
        if self._is_reading:
            return event_caption(session.moment, session.violations)
        caption = self._resting_caption or shown_caption(
            session, self._caption_moment, self.given_caption, self._wave_caption
        )
        self._resting_caption = caption if self._rest else None
        if self._note and not (self.given_caption or caption.headline.is_violation):
            return narrated_caption(caption, self._note)
        if not self.given_caption and self._is_before_story:
            opening = paragraph(f"Press Play to watch “{session.title}”.", caption.phrase)
            return Caption(Headline(opening, ""), NO_SUBJECT, is_summary=True)
        if self._waiting and not (self.given_caption or caption.headline.is_violation):
            return Caption(Headline(self._waiting, "§8"), NO_SUBJECT)
        return caption

    @property
    def _is_before_story(self) -> bool:
        """Whether a scenario with a title and with notes waits before its first event."""
        session = self._player.session
        if session.count or session.playback.playing or not session.title:
            return False
        return bool(session.narration.notes(session.moment))

    @property
    def words_to_read(self) -> int:
        """The number of words for which an auto-pause must last. An author's text does not change there."""
        if self.given_caption or not self._player.session.tells_waves:
            return 0
        if self._note:
            return self._note.words
        return estimated_words(str(self.caption.headline.lines[0]))

    def _wave_caption(self, wave: Wave, violations: Sequence[Violation]) -> Caption:
        """Return the caption of a wave. It is kept, because each frame asks for it."""
        history = wave.end.history
        wording = wave.end.naming, history.hidden_variants, history.is_bug_hunt
        return self._worded_caption(wave, tuple(violations), wording)

    def _current_note(self) -> CaptionNote | None:
        """Return the scenario's note for this time. During playback, it stays until a later event is told."""
        session = self._player.session
        if not session.playback.playing or session.is_on_whiteboard:
            note = session.narration.note_at(session.moment)
            wave = session.wave_of(session.moment) if note and session.is_on_event else None
            # A note is about significant events, so it would hide what this step shows.
            return None if wave and wave.has_only_side_events else note
        note = session.narration.latest_note(session.moment)
        return note if note and self._caption_moment.count <= note.last_count else None

    def note_quiet(self) -> None:
        """After a step has found no further significant event, tell why clients wait."""
        self._quiet_at = self._player.session.cursor
        self.follow()

    def _why_clients_wait(self) -> str:
        session = self._player.session
        if self._quiet_at and self._quiet_at == session.cursor:
            return waiting_reasons(session.moment)
        self._quiet_at = None
        note = waiting_note(session.moment)
        return (
            note if note and age_us(self._caption_moment, session.moment) > _OLD_CAPTION_US else ""
        )

    @property
    def tells_argument(self) -> bool:
        """Whether the sentence is an argument that the user has asked for."""
        return self._asked is not None

    def show_argument(self, argument: MajorityArgument | None) -> None:
        """Tell an argument until something else happens. None returns to the explained event."""
        if argument or self._asked:
            self.follow()  # The selection can change before this object has heard of another branch.
            self._asked = (argument, self._player.session.moment) if argument else None
            self.changed.emit()

    def choose_again(self) -> None:
        """Choose the caption again, because the progress of a lesson or the given caption has changed."""
        self._resting_caption = None
        self.changed.emit()

    @property
    def _caption_moment(self) -> Moment:
        if self._is_reading or self._player.session.spoilers.secrecy.hides_cluster:
            return self._player.session.moment
        return self._caption_event.moment(self._player.session)

    def follow(self) -> None:
        """Choose the event for the displayed time."""
        session, was_reading = self._player.session, self._is_reading
        if self.given_caption == DECISION_CAPTION and not session.spoilers.secrecy.hides_cluster:
            self.given_caption = ""
        asked = self._asked
        if asked and not argument_lasts(*asked, session.moment):
            self._asked = None
        hidden_bugs = session.history.hidden_variants, session.history.is_bug_hunt
        rest = (
            (session.cursor, session.spoilers.secrecy, session.staging, hidden_bugs)
            if session.is_at_rest
            else None
        )
        has_other_rest, self._rest = rest != self._rest, rest
        if has_other_rest:
            self._resting_caption = None
        self._is_reading = not session.milestones.is_near(session.branch, session.count)
        if self._is_reading:
            self._reader.start()
            self.changed.emit()
            return
        viewpoint = session.spoilers.secrecy.viewpoint
        is_deciding, self._viewpoint = viewpoint or self._viewpoint, viewpoint
        has_other_event = self._caption_event.follow(session, self._player.clock())
        if has_other_event:
            self._asked = None
        note, self._note = self._note, self._current_note()
        has_other_text = asked is not self._asked or note is not self._note
        has_other_sentence = has_other_event or has_other_rest or has_other_text
        waiting, self._waiting = self._waiting, self._why_clients_wait()
        if has_other_sentence or was_reading or is_deciding or waiting != self._waiting:
            self.changed.emit()

    def _read_milestones(self) -> None:
        """Read the next part. Updating the panels gets its own turn of the event loop."""
        session = self._player.session
        if session.milestones.is_read(session.branch, session.count):
            self._reader.stop()
            self._refresh()
        else:
            session.milestones.read_on(session.branch)

    def forget_captions(self) -> None:
        """Clear the cache, which would keep a closed run in memory."""
        self._worded_caption.cache_clear()

    def stop(self) -> None:
        """Stop reading in the background."""
        self._reader.stop()

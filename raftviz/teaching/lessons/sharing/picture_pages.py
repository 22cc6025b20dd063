"""Choose what an exported picture shows: the displayed moment of a session."""

from collections.abc import Sequence

import attrs

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.properties.properties import Violation
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.session.session import Session
from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import Phrase, as_phrase
from raftviz.teaching.lessons.sharing.shared_run import sides_of


@attrs.frozen
class PictureSide:
    """A stage, and the sentence below it. If ``is_violation`` is true, the sentence is about a violation."""

    moment: Moment
    violations: Sequence[Violation]
    phrase: Phrase = attrs.field(converter=as_phrase)
    is_violation: bool
    subject: SentenceSubject = NO_SUBJECT
    is_logs_only: bool = False

    @property
    def sentence(self) -> str:
        """The text of the sentence."""
        return str(self.phrase)


PicturePage = tuple[PictureSide, ...]
"""One stage, or the two stages of a comparison."""


def shown_page(session: Session) -> PicturePage:
    """Return the displayed moment of a session."""
    return tuple(map(_side, sides_of(session)))


def logs_only(page: PicturePage) -> PicturePage:
    """Return a page without its rings, like the figures of the Raft paper."""
    return tuple(attrs.evolve(side, is_logs_only=True) for side in page)


def _side(cursor: HistoryCursor) -> PictureSide:
    caption = shown_caption(cursor, cursor.told_moment)
    return PictureSide(
        cursor.moment,
        cursor.staged_violations,
        caption.phrase,
        caption.headline.is_violation,
        caption.subject,
    )

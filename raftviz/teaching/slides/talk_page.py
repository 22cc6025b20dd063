"""Give the page of a run the stops that the run has as a talk."""

from collections.abc import Generator

import attrs

from raftviz.core.session.session import Session
from raftviz.teaching.lessons.sharing.shared_run import CaptionedStop, SharedRun
from raftviz.teaching.slides.chapters import chapters_of


def adding_talk_stops(run: SharedRun) -> Generator[None, None, SharedRun]:
    """Return a whole run with the stops of its chapters, if its author has written a caption or chosen stops.

    Other bookmarks only name moments, so their page plays without stops.
    """
    session = run.stretches[0].cursor
    if not run.is_whole or run.passages or run.stretches[1:] or not isinstance(session, Session):
        return run
    stops: list[CaptionedStop] = []
    is_talk = False
    for chapter in chapters_of(session):
        slide = yield from chapter.preparing()
        stops += slide.captioned_stops(slide.stops)
        if chapter.opening or chapter.captions or chapter.marks is not None:
            is_talk = True
    return attrs.evolve(run, stops=tuple(stops)) if is_talk else run

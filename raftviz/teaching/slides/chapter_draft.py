"""The chapters of a run in the slide editor. Each change goes into the run at once, as an edit that can be undone."""

from collections.abc import Generator, Sequence
from typing import Any

import attrs

from raftviz.core.scenario.statement_grammar import MAX_BRANCHES
from raftviz.core.session import edits
from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.session import Session
from raftviz.core.session.stop_marks import StopMark
from raftviz.core.session.undo import EditError, checked_name, checked_note, free_name
from raftviz.system.generators import result_of
from raftviz.teaching.slides.chapters import TalkChapter, chapters_of, whole_talk
from raftviz.teaching.slides.prepared_slide import PreparedSlide
from raftviz.teaching.slides.story import Story, StoryStep
from raftviz.teaching.slides.story_draft import StoryDraft


class ChapterDraft(StoryDraft):
    """A chapter as the editor draws it."""

    @property
    def can_ask(self) -> bool:
        """A run's file has no polls."""
        return False


@attrs.frozen(eq=False)
class ChapterStory(Story):
    """One chapter with the steps at the indexes ``shown``. ``number`` tells it from the other chapters."""

    number: int
    shown: tuple[int, ...]
    talk: PreparedSlide
    marks: Sequence[StopMark | None]

    def is_proposal(self, step: StoryStep) -> bool:
        """Return whether the lecturer hasn't written the step's caption."""
        mark = self.marks[step.index]
        return mark is not None and not mark.caption

    def layout_of(self, step: StoryStep) -> PreparedSlide:  # noqa: ARG002
        """All chapters share the layout of the whole talk."""
        return self.talk

    @property
    def steps(self) -> list[StoryStep]:
        """The steps that have a card."""
        return [StoryStep(self.parts[0], at, f"{self.number}.{at}") for at in self.shown]


class TalkDraft:
    """Reads and changes the chapters of the shown branch. All changes raise EditError."""

    def __init__(self, session: Session) -> None:
        self._session = session
        self._drawn = Session(session.history, session.checker)
        """Drawing a step moves this session, and not the one in the window."""
        self.chapters: list[TalkChapter] = []
        self.marks: list[list[StopMark | None]] = []
        """For each chapter, the marks of its steps."""

    def reading(self) -> Generator[None, None, None]:
        """Find the chapters and their steps as the run has them now."""
        self.chapters, self.marks = chapters_of(self._session, proposes=True), []
        for chapter in self.chapters:
            self.marks.append([mark for _, mark in (yield from chapter.finding_steps())])

    @property
    def versions(self) -> list[object]:
        """For each chapter, a value that changes with each of its edits."""
        return [*zip((chapter.bookmark for chapter in self.chapters), self.marks, strict=True)]

    def draft(self, number: int) -> ChapterDraft:
        """Return a chapter with all its steps."""
        chapter = self.chapters[number]
        return ChapterDraft(chapter, result_of(chapter.preparing(self._drawn)), chapter, None, ())

    def whole(self) -> PreparedSlide:
        """Return all chapters as one slide."""
        return result_of(whole_talk(self.chapters).preparing(self._drawn))

    def accept(self) -> None:
        """Store the proposals, so that the talk has the stops that the editor shows."""
        if {*self._all_marks()} != {*self._session.stop_marks}:
            self._store("choose the stops", self._session.bookmarks)

    def keep(self, number: int, index: int, *, is_kept: bool) -> None:
        """Leave out a step, or put it back."""
        mark = self.marks[number][index]
        if mark is None:
            raise EditError("to leave out the start of this chapter, first delete its caption")
        others = (other for other in self.marks[number] if other is not mark)
        if not is_kept and not any(other is None or other.is_kept for other in others):
            raise EditError("a chapter needs at least one stop")
        changed = attrs.evolve(mark, is_kept=is_kept)
        title = "put a stop back" if is_kept else "leave out a stop"
        self._store(title, self._session.bookmarks, old=mark, new=changed)

    def reword(self, number: int, index: int, text: str) -> None:
        """Give a step the lecturer's caption. An empty text restores the usual one."""
        caption, mark = checked_note(text, "caption"), self.marks[number][index]
        if mark is None or not (index or self.chapters[number].opening):
            self._describe(number, "edit a caption", caption=caption)
        else:
            changed = attrs.evolve(mark, caption=caption)
            self._store("edit a caption", self._session.bookmarks, old=mark, new=changed)

    def rename(self, number: int, title: str) -> None:
        """Change the title of a chapter."""
        own = self.chapters[number].bookmark
        taken = {other.name for other in self._session.bookmarks if other is not own}
        self._describe(number, "rename a chapter", name=checked_name(title, taken, "title"))

    def annotate(self, number: int, note: str) -> None:
        """Change the private note of a chapter."""
        self._describe(number, "edit a note", note=checked_note(note))

    def _describe(self, number: int, title: str, **texts: Any) -> None:
        old, bookmarks = self.chapters[number].bookmark, self._session.bookmarks
        new = attrs.evolve(old, **texts)
        if not any(other is old for other in bookmarks):  # An introduction has no bookmark yet.
            new = attrs.evolve(new, name=free_name(new.name, {other.name for other in bookmarks}))
            bookmarks = old, *bookmarks
        self._store(title, tuple(new if other is old else other for other in bookmarks))

    def _all_marks(self) -> tuple[StopMark, ...]:
        session = self._session
        others = (mark for mark in session.stop_marks if not mark.bookmark().is_on(session.branch))
        return *others, *(mark for marks in self.marks for mark in marks if mark)

    def _store(
        self,
        title: str,
        bookmarks: tuple[Bookmark, ...],
        *,
        old: StopMark | None = None,
        new: StopMark | None = None,
    ) -> None:
        marks = tuple(new if new and mark is old else mark for mark in self._all_marks())
        if len(marks) + len(bookmarks) > MAX_BRANCHES:
            raise EditError(f"a run's file can't store more than {MAX_BRANCHES:,} stops")
        edits.change_talk(self._session, title, bookmarks, marks)
        result_of(self.reading())

"""Present a run as a talk: each bookmark begins a chapter, which is a slide that shows the run itself."""

from bisect import bisect_right
from collections.abc import Generator, Sequence
from itertools import pairwise

import attrs

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.edits import UNTITLED_CHAPTER, bookmarks_on
from raftviz.core.session.milestones import MilestoneKind
from raftviz.core.session.session import Session
from raftviz.core.session.stop_marks import StopMark
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.host import Host
from raftviz.raft.reasons import REJECT_MISMATCH, REJECT_MISSING
from raftviz.raft.server import Follower, Leader
from raftviz.teaching.lessons.markup.markdown import as_markdown
from raftviz.teaching.slides.chapter_choices import ChapterChoices
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.prepared_slide import PreparedSlide, Stop
from raftviz.teaching.slides.slide_runs import SlideRun
from raftviz.teaching.slides.stop_choices import StopChoices
from raftviz.teaching.slides.story_outline import user_actions
from raftviz.teaching.slides.story_steps import STEP_NAME, outlining, state_sentence, step_sentence

_TITLES: dict[type, str] = {
    acts.Request: "A client's request",
    acts.Crash: "{server} crashes",
    acts.Restart: "{server} restarts",
    acts.Timeout: "A timeout",
    acts.Partition: "A partition",
    acts.Isolate: "A server is cut off",
    acts.Heal: "The network heals",
}

_REPAIRS = MilestoneKind.CATCH_UP, MilestoneKind.OVERWRITE


@attrs.frozen(eq=False, kw_only=True)
class TalkChapter(Slide):
    """The part of a run from ``start`` to ``end``. The run isn't copied, so it keeps its file and its undo stack."""

    session: Session
    start: Cursor
    end: Cursor
    captions: tuple[Stop, ...]
    """The sentences that an author has written for this part. They replace the steps that raftviz would choose."""
    opening: str
    """The sentence at the start, or an empty text."""
    bookmark: Bookmark
    is_first: bool
    """Any later chapter starts with the picture that the class has just seen."""
    marks: tuple[StopMark, ...] | None
    """The lecturer's choices on this branch, or None if the talk makes every stop."""

    @property
    def content(self) -> tuple[str, ...]:
        """Tells the chapters of a talk apart."""
        return self.title, f"{self.start.count} to {self.end.count}"

    def preparing(self, shown: Session | None = None) -> Generator[None, None, PreparedSlide]:
        """Find the stops in small steps. The run doesn't move, because it may be showing another chapter.

        ``shown`` is another session with the same history, for a slide that must never move the run.
        """
        stops, removed = [], set[str]()
        for number, (step, mark) in enumerate((yield from self.finding_steps()), 1):
            sentence = (mark and mark.caption) or step.sentence
            sentence = sentence or step_sentence(
                self.session, step.cursor, is_brief=self.marks is not None
            )
            stops.append(Stop(step.cursor, name=f"story step {number}", sentence=sentence))
            if mark and not mark.is_kept:
                removed.add(stops[-1].name)
        session = shown or self.session
        if len(removed) == len(stops):  # A changed past has taken the kept stops away.
            removed.remove(stops[0].name)
        choices = StopChoices(removed=frozenset(removed))
        slide = PreparedSlide(session, choices, None, SlideRun(session, self.start, self.end))
        slide.add(stops)
        return slide

    def finding_steps(self) -> Generator[None, None, list[tuple[Stop, StopMark | None]]]:
        """Return each possible stop with its choice. The start has none if its bookmark holds its caption."""
        first, later, branch = (
            Stop(self.start, sentence=self.opening),
            self.captions,
            self.end.branch,
        )
        if not later:
            counts = yield from self._finding_counts()
            later = tuple(Stop(Cursor(branch, count, branch.time_at(count))) for count in counts)
        if self.marks is None:
            return [(stop, None) for stop in (first, *later)]
        choices = ChapterChoices(self.session, self.end, self.marks)
        steps: list[tuple[Stop, StopMark | None]]
        if self.captions:
            steps = [(stop, choices.of_caption(stop.cursor)) for stop in later]
        else:
            marks = choices.of_events(self.start, [stop.cursor for stop in later])
            steps = [*zip(later, marks, strict=True)]
            if later:
                steps[-1:] = self._ending(later[-1], marks[-1], choices)
        opening = None
        if not self.opening:  # The last event belongs to the previous chapter.
            first = Stop(self.start, sentence=state_sentence(self.session, self.start))
            opening = choices.of_state(self.start, "opening", is_proposed=self.is_first)
            if not any(mark and mark.is_kept for _, mark in steps):
                opening = attrs.evolve(opening, is_kept=True)
        elif self.opening != self.bookmark.caption:
            opening = choices.of_caption(self.start)
        return [(first, opening), *steps]

    def _ending(
        self, last: Stop, mark: StopMark, choices: ChapterChoices
    ) -> list[tuple[Stop, StopMark]]:
        """Tell the last step over the picture of the chapter's end, unless a later election outdates its words."""
        session, end = self.session, self.end
        rest = session.milestones.between(end.branch, last.cursor.count, end.count)
        if any(told.kind is MilestoneKind.CAMPAIGN for told in rest):
            outcome = Stop(end, sentence=state_sentence(session, end))
            return [(last, mark), (outcome, choices.of_state(end, "outcome", is_proposed=True))]
        return [(Stop(end, sentence=step_sentence(session, last.cursor, is_brief=True)), mark)]

    def _finding_counts(self) -> Generator[None, None, list[int]]:
        """Return the counts of each action and its results, and of what leads to a win or a repair."""
        session, branch = self.session, self.end.branch
        counts = sorted((yield from outlining(session, self.start, self.end)))
        timeouts: dict[int, int] = {}
        rejections: dict[int, int] = {}
        cause_of_step: dict[int, int] = {}
        for told in session.milestones.between(branch, self.start.count, self.end.count):
            record, step = branch[told.number], bisect_right(counts, told.number)
            server = record.part
            if told.kind is MilestoneKind.CAMPAIGN:
                timeouts[server] = told.number + 1
            elif record.has(REJECT_MISSING, REJECT_MISMATCH):
                rejections.setdefault(server, told.number + 1)
            elif told.kind is MilestoneKind.WIN and server in timeouts:
                cause_of_step[step] = timeouts.pop(server)
            elif told.kind in _REPAIRS and server in rejections:
                cause_of_step[step] = rejections.pop(server)
        return sorted({*counts, *cause_of_step.values()})


def chapters_of(session: Session, *, proposes: bool = False) -> list[TalkChapter]:
    """Return the chapters of the shown branch. What happens before the first one only sets up the cluster.

    If the run has choices, or with ``proposes``, raftviz proposes whatever the lecturer hasn't chosen.
    """
    branch = session.branch
    marks = [mark for mark in bookmarks_on(session, branch) if not STEP_NAME.fullmatch(mark.name)]
    if not marks:
        return []
    end = Cursor(branch, len(branch), session.end_of(branch))
    notes = session.narration.notes(Moment(session.history, branch, end.count, int(end.time_us)))
    captions = [
        Stop(Cursor(branch, note.mark.count, note.mark.time_us), sentence=str(note.phrase))
        for note in notes
    ]
    if captions and captions[0].cursor.count < marks[0].count:
        marks.insert(0, Bookmark(branch, 0, branch.begins_us, session.title or "Introduction"))
    starts = [Cursor(branch, mark.count, mark.time_us) for mark in marks]
    if not captions and not session.is_on_whiteboard:
        starts = [*map(_before_actions, starts, (0, *(mark.count for mark in marks)))]
    chosen = tuple(mark for mark in session.stop_marks if mark.bookmark().is_on(branch))
    is_edited = proposes or bool(session.stop_marks)
    chapters = []
    for mark, (start, following) in zip(marks, pairwise((*starts, end)), strict=True):
        # A caption at the next bookmark opens the next chapter.
        limit = following.count + (1 if following is end else 0)
        own = [stop for stop in captions if start.count <= stop.cursor.count < limit]
        opening = own.pop(0).sentence if own and own[0].cursor.count == start.count else ""
        chapter = TalkChapter(
            0,
            _proposed_title(mark, start, following) if is_edited else mark.name,
            as_markdown(mark.note),
            session=session,
            start=start,
            end=following,
            captions=tuple(own),
            opening=opening or mark.caption,
            bookmark=mark,
            is_first=mark is marks[0],
            marks=chosen if is_edited else None,
        )
        chapters.append(chapter)
    return chapters


def _proposed_title(mark: Bookmark, start: Cursor, end: Cursor) -> str:
    """Name a chapter after its first action, unless the lecturer has named it."""
    if UNTITLED_CHAPTER.fullmatch(mark.name):
        for number in user_actions(end.branch, start.count, end.count):
            event = end.branch[number].event
            if isinstance(event, ActionPerformed) and type(event.act) in _TITLES:
                return _TITLES[type(event.act)].format(server=_server_words(end.branch, number))
    return mark.name


def _server_words(branch: Branch, number: int) -> str:
    """Name the server of an action by the role that it had when it was last running."""
    for at in range(number, -1, -1):
        host = branch[at].before
        if branch[at].part == branch[number].part and isinstance(host, Host) and host.is_up:
            if isinstance(host.server.role, Leader):
                return "The leader" if at == number else "The old leader"
            return "A follower" if isinstance(host.server.role, Follower) else "A candidate"
    return "A server"


def whole_talk(chapters: Sequence[TalkChapter]) -> TalkChapter:
    """Return one chapter that spans all of them, so that they can share its layout."""
    captions = tuple(caption for chapter in chapters for caption in chapter.captions)
    return attrs.evolve(chapters[0], title="", end=chapters[-1].end, captions=captions)


def _before_actions(start: Cursor, earliest: int) -> Cursor:
    """Move a start before the actions of the same instant. People often crash a server first, and then name it."""
    first = max(earliest, start.branch.count_at(int(start.time_us) - 1))
    actions = user_actions(start.branch, first, start.count)
    return attrs.evolve(start, count=min(actions, default=start.count))

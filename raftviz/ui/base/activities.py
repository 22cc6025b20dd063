"""The owner of the window's one current activity, such as a lesson or a class.

Opening a session begins a new run, unless a feature opens it ``within`` its own activity. So no tile,
link or file can bypass the owner. Before a new activity begins, the owner asks each *part* of the
window to put away what it shows. The part returns a function that brings it back. Therefore, a
feature never checks what else is open.

The home page suspends the activity, too. But the parts are put away only when another activity
begins, because a real cluster must keep running, and most visits end with the way back.

Within an activity, the stage has one owner at a time. A replay only borrows the stage, with
``show_aside``, and ``leave_aside`` gives it back to that owner.
"""

from collections.abc import Callable, Hashable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from enum import Enum
from itertools import filterfalse
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QCoreApplication, QEvent, QObject, Qt, Signal

from raftviz.core.reference.panel_titles import panel_title
from raftviz.core.session.session import Session, is_fresh
from raftviz.core.sim.units import duration_words
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.base.files.controller import KEPT, UNTITLED, DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext

if TYPE_CHECKING:
    from raftviz.files.session_file import SessionFile

_MOST_SUSPENDED = 5
"""Besides this number of the latest occupations, only the last one with each activity waits."""

Resume = Callable[[], object]
"""A function that brings back what a part of the window has put away."""


class Activity(Enum):
    """What the window can be used for. The value completes the words “Back to”."""

    RUN = "your run"
    """A cluster, a whiteboard or a recording, also in a comparison or with a taken-over server."""
    LESSON = "the lesson"
    CHALLENGE = "the challenge"
    TEST = "the test"
    PRACTICE = "the round"
    CLASS = "the class"
    EXERCISE = "Write Raft"
    LOGS = "the log files"
    PAGE = "the page"
    """A page that needs no run, such as a guide. It becomes a run when the user plays its cluster."""


LESSON_ACTIVITIES = (Activity.LESSON, Activity.CHALLENGE, Activity.TEST, Activity.PRACTICE)
_UNNAMED_ACTIVITIES = (Activity.RUN, Activity.PAGE)
"""The activities that get their title from the open run or page."""


@attrs.frozen
class Occupation:
    """One use of an activity, such as a certain lesson. Without a title, there is nothing to return to."""

    activity: Activity
    title: str = attrs.field(default="", eq=False)
    subject: Hashable = None
    """Tells apart uses of an activity that have the same title, for example by their files."""
    keeps_secrets: Callable[[], bool] = attrs.field(default=lambda: False, eq=False)
    """Returns whether the home page and its pages must hide answers about Raft meanwhile."""


WRITE_RAFT = Occupation(Activity.EXERCISE, Activity.EXERCISE.value, Activity.EXERCISE)


@attrs.frozen(eq=False)
class StageOwner:
    """What a lesson or a slide show does between ``take_stage`` and ``return_stage``."""

    uncovered: Callable[[], object] = lambda: None
    """Called when a replay or a comparison may have given the stage back."""
    plays_vote: Callable[[], bool] = lambda: False
    """Plays the wrong answer of a class before the right one. Returns whether it does."""


@attrs.frozen(eq=False)
class Suspension:
    """An occupation that waits, with the functions that bring back its parts."""

    occupation: Occupation
    run: "SessionFile | None"
    """The user's own run. A lesson or a slide opens its run by itself."""
    resumes: list[Resume]


class Activities(QObject):
    """Knows the current activity, and the suspended ones."""

    changed = Signal()
    """Emitted when an ``Occupation``, such as a certain lesson, has begun or ended."""

    def __init__(
        self,
        context: AppContext,
        filing: DocumentController,
        stage_batch: Callable[[], AbstractContextManager[None]],
    ) -> None:
        """Create the owner. ``stage_batch`` is the method ``batch`` of the window's stage."""
        super().__init__(context.window)
        self._stage_batch = stage_batch
        self._context, self._controller, self._filing = context, context.controller, filing
        self._parts: list[Callable[[], Resume | None]] = []
        self.is_at_home = False
        self.following: Activity | None = None
        """While the parts are put away, the activity that comes next."""
        self._begun = Occupation(Activity.RUN)
        self.suspended: list[Suspension] = []
        """What the user can return to, the latest first."""
        self._is_continuing = False
        self.stage_owner = StageOwner()
        self._controller.session_closing.connect(self._begin_run)
        # Queued, because whoever ends a replay may go on to show another session.
        for signal in (self._controller.aside_left, self._controller.comparing.changed):
            signal.connect(self._uncover, Qt.ConnectionType.QueuedConnection)

    def add_part(self, suspend: Callable[[], Resume | None]) -> None:
        """Add a function that puts away what a feature shows. Later parts leave first, and return last."""
        self._parts.append(suspend)

    @property
    def occupation(self) -> Occupation:
        """What the window shows, or what the home page covers."""
        begun, filing = self._begun, self._filing
        if begun.activity not in _UNNAMED_ACTIVITIES:
            return begun
        if not is_fresh(filing.session) or filing.has_file:
            unnamed = f"Your run at {duration_words(filing.session.time_us)}"
            return Occupation(Activity.RUN, unnamed if filing.title == UNTITLED else filing.title)
        page = self._context.arrangement.page
        return Occupation(Activity.PAGE, panel_title(page), page) if page else begun

    @property
    def current(self) -> Activity:
        """The activity that the user sees. The home page counts as a page."""
        return Activity.PAGE if self.is_at_home else self.occupation.activity

    @property
    def shown_title(self) -> str:
        """The title of the visible page or run, or "" on the home page."""
        arrangement, session = self._context.arrangement, self._controller.session
        if self.is_at_home:
            return ""
        if (page := arrangement.page) and arrangement.covers_stage(page):
            return panel_title(page)
        if session is not self._controller.own_session and session.title:
            return session.title
        if self._filing.title == UNTITLED and self._begun.activity not in _UNNAMED_ACTIVITIES:
            return self._begun.title or UNTITLED
        return self._filing.title

    def last(self, activity: Activity) -> Suspension | None:
        """Return the latest suspended occupation with an activity, if there is one."""
        return next((left for left in self.suspended if left.occupation.activity is activity), None)

    def can_resume(self, activity: Activity) -> bool:
        """Return whether an occupation with this activity is suspended."""
        return self.last(activity) is not None

    @property
    def keeps_secrets(self) -> bool:
        """Whether the user has left an unfinished test, or other work that gives points."""
        occupations = self._begun, *(left.occupation for left in self.suspended)
        return any(occupation.keeps_secrets() for occupation in occupations)

    # Begin an activity

    @contextmanager
    def within(self, occupation: Occupation | None = None) -> Iterator[None]:
        """Let a block open sessions for an occupation, by default the current one. Suspend any other."""
        with self._context.actions.batch(), self.switching() if occupation else nullcontext():
            if occupation is not None:
                if occupation != self._begun:
                    self._suspend(occupation.activity)
                self.adopt(occupation)
            before, self._is_continuing = self._is_continuing, True
            try:
                yield
            finally:
                self._is_continuing = before

    @contextmanager
    def switching(self) -> Iterator[None]:
        """Lay out the stage only once, although it passes through many sizes between two activities."""
        with self._stage_batch():
            yield
            # The pending layouts of the window decide the final size of the stage.
            QCoreApplication.sendPostedEvents(None, QEvent.Type.LayoutRequest.value)

    def begin(self, occupation: Occupation, show: Callable[[], object] = nothing) -> None:
        """Begin an occupation on a new cluster, unless ``show`` opens another run at once.

        A run that cannot be kept, such as a real cluster, stays open.
        """
        can_leave, is_modified = self._filing.keep_silently(), self._filing.is_modified
        self._suspend(occupation.activity)
        self.adopt(occupation)
        left = self._controller.session
        show()
        if can_leave and self._controller.session is left:
            with self.within():
                self._controller.open(Session.of_settings(FIRST_CLUSTER))
            self._controller.show_status(KEPT if is_modified else "")

    def begin_exercise(self) -> None:
        """Begin *Write Raft*, unless the user is occupied with it already."""
        if self._begun != WRITE_RAFT:
            self.begin(WRITE_RAFT)

    def begin_page(self) -> None:
        """Call this before showing something that needs no run. From the home page, it is a new activity."""
        if self.is_at_home:
            self.begin(Occupation(Activity.PAGE))

    def adopt(self, occupation: Occupation) -> None:
        """Make what the window shows a part of an occupation, which replaces its suspended version."""
        self._begun = occupation
        self.suspended = [left for left in self.suspended if left.occupation != occupation]
        self.changed.emit()

    def _begin_run(self) -> None:
        if not self._is_continuing:
            self._suspend(Activity.RUN)

    def take_stage(self, owner: StageOwner) -> None:
        """Replace the owner of the stage."""
        self.stage_owner = owner

    def return_stage(self, owner: StageOwner) -> None:
        """Leave the stage without an owner, unless another one has taken it meanwhile."""
        if self.stage_owner is owner:
            self.stage_owner = StageOwner()

    def _uncover(self) -> None:
        self.stage_owner.uncovered()

    # Suspend and resume

    def _suspend(self, following: Activity) -> None:
        before, self.following = self.following, following
        occupation, run = self.occupation, self._filing.own_run
        parts = *self._parts, self._context.arrangement.suspend, self._controller.suspend
        with self._stage_batch():
            resumes = [resume for suspend in reversed(parts) if (resume := suspend())]
        self._begun, self.following = Occupation(Activity.RUN), before
        if occupation.title and (run or occupation.activity is not Activity.RUN):
            self._keep(Suspension(occupation, run, resumes[::-1]))

    def _keep(self, new: Suspension) -> None:
        def is_outdated(old: Suspension) -> bool:
            if old.occupation.activity is new.occupation.activity is Activity.RUN:
                return old.run is new.run
            return old.occupation == new.occupation

        self.suspended = [new, *filterfalse(is_outdated, self.suspended)]
        older = self.suspended[_MOST_SUSPENDED:]
        self.suspended[_MOST_SUSPENDED:] = [
            left for left in older if left is self.last(left.occupation.activity)
        ]

    def resume(self, activity: Activity) -> None:
        """Return to the latest suspended occupation with an activity, if there is one."""
        if suspension := self.last(activity):
            self.return_to(suspension)

    def return_to(self, suspension: Suspension) -> None:
        """Suspend the current occupation, and continue a suspended one."""

        @self.switching()
        def go_back() -> None:
            self.suspended.remove(suspension)
            self._suspend(suspension.occupation.activity)
            self._begun = suspension.occupation
            with self.within():
                if suspension.run is not None:
                    self._filing.take(suspension.run)
                elif suspension.occupation.activity not in LESSON_ACTIVITIES:
                    self._controller.open(Session.of_settings(FIRST_CLUSTER))
                for resume in suspension.resumes:
                    resume()
            self._context.update_actions()

        self._filing.keep_before(go_back)

    def end(self, *activities: Activity) -> None:
        """If one of these activities is the current one, note that its feature has closed it."""
        if self._begun.activity in activities:
            self._begun = Occupation(self._begun.activity)
            self.changed.emit()

    def forget_run(self, session: Session) -> None:
        """Offer no way back to a suspended run, so that its memory can be freed."""
        self.suspended = [
            left for left in self.suspended if not (left.run and left.run.session is session)
        ]

    def forget(self, *activities: Activity) -> None:
        """Offer no way back to the suspended occupations with these activities."""
        self.suspended = [
            left for left in self.suspended if left.occupation.activity not in activities
        ]

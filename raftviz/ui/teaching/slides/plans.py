"""Opens class plans, changes their slides, and saves each change at once."""

from collections.abc import Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import attrs
from PySide6.QtCore import QObject, Signal

from raftviz.files.scenario_files import file_name_for, path_exists
from raftviz.raft.cluster import Options
from raftviz.system.atomic_write import write_atomically
from raftviz.system.input_errors import ScriptError
from raftviz.system.unused_path import unused_path
from raftviz.ui.base.activities import (
    Activities,
    Activity,
    Occupation,
    Resume,
)
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.qt.file_watcher import FileWatcher
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.missing_font import missing_font_message
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.slides.slide_history import PlanVersion, SlideHistory

if TYPE_CHECKING:
    from raftviz.teaching.slides.class_plan import ClassPlan, Slide
    from raftviz.teaching.slides.needed_files import FileCopy
    from raftviz.ui.teaching.slides.slide_show import SlideShow

# Imports inside functions make the window open faster.
# ruff: noqa: PLC0415

_NEW_TITLE = "My class"


@attrs.frozen
class _SuspendedClass:
    """A class plan that was left for another activity. ``list_slides`` opens the plan again."""

    list_slides: Resume
    slides: Sequence["Slide"]
    options: Options | None


class ClassPlans(QObject):
    """Stores the open class plan and its file."""

    changed = Signal()
    """Emitted when the slides or the current slide have changed, or the plan was opened or closed."""
    opened = Signal()
    """Emitted when a plan was opened or begun, so that the window lists its slides."""
    slide_shown = Signal()
    """Emitted when the window must show the title and the panels of another slide."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context = context
        self.plan: ClassPlan | None = None
        self.path: Path | None = None
        self.show: SlideShow | None = None
        """Shows the slides of the plan, or the chapters of a presented run. Otherwise, it is None."""
        self.spare_folder: Path | None = None
        """The folder in which a plan is saved if the teacher's folder cannot be written."""
        self.is_presenting = False
        self.selected = 0
        """The index of the selected slide in the list. With -1, new slides come first."""
        self.history = SlideHistory(context.controller, self._restore)
        self._data = b""
        """The contents of the file when it was last read or written."""
        self._watcher = FileWatcher(self)
        self._watcher.changed.connect(self._reread)
        self._activities = context.get(Activities)
        self._activities.add_part(self._suspend)
        self._occupation = Occupation(Activity.CLASS)
        self._suspended: dict[Occupation, _SuspendedClass] = {}
        context.get(SessionOpener).class_options = self._class_options

    @property
    def _waiting_talk(self) -> _SuspendedClass | None:
        """The class that the teacher left while presenting, for example to show a new cluster."""
        left = self._activities.last(Activity.CLASS) if self.is_presenting else None
        return self._suspended.get(left.occupation) if left else None

    @property
    def reachable_slides(self) -> Sequence["Slide"]:
        """The slides of the open plan, or else those of the interrupted presentation."""
        source = self.show or self._waiting_talk
        return source.slides if source else ()

    def open_slide(self, number: int) -> None:
        """Show one of the ``reachable_slides``."""
        self.fetch_suspended()
        if self.show is not None:
            self.show.jump_to(number)

    def _class_options(self) -> Options | None:
        source = self.show or self._waiting_talk
        return source.options if source and not self._activities.is_at_home else None

    @property
    def folder(self) -> Path | None:
        """The folder that contains the plan's file."""
        return self.path and self.path.parent

    def own_folder(self) -> Path:
        """Return the folder in which the next change is saved. Raises OSError."""
        own = self._own_path()
        return own[0].parent if own else self._context.preferences.folder_for_own_files()

    @property
    def lesson_folders(self) -> list[Path]:
        """The folders with the teacher's lessons to which the plan can link."""
        beside = [self.path.parent] if self.path else []
        return [*beside, *self._context.preferences.lesson_folders]

    def open(self, name: str, *, number: int = 0, keeps_run: bool = False) -> None:
        """Open the class plan in this file at the slide with this index. If the file has an error, say so.

        With ``keeps_run``, only list the slides.
        """
        from raftviz.teaching.slides.class_plan import editable_bytes, read_plan
        from raftviz.teaching.slides.slide_notes import former_captions_notice

        try:
            data = editable_bytes(Path(name))
            plan = read_plan(data)
        except (OSError, ScriptError) as error:
            message = f"Couldn't open the class plan {name}: {_reason(error)}"
            self._context.controller.show_open_failure(with_full_stop(message))
            return
        context = self._context

        def list_slides(at: int) -> "SlideShow":
            self._remember(Path(name).absolute(), data)
            for path in self._own_path():
                context.preferences.add_recent(str(path))
            return self._take(plan, at)

        with context.actions.batch(), self._activities.switching(), context.holding_layout():
            if keeps_run:
                self.close()
                list_slides(len(plan.slides) - 1)
            else:
                occupation = Occupation(Activity.CLASS)
                self._activities.begin(occupation, lambda: list_slides(number).open(number))
                if self.show and self.show.is_only_title:  # The new cluster cleared the status bar.
                    self.show.tell_problem()
        if message := missing_font_message(plan.text):
            self._say(message)
        path, preferences = Path(name).absolute(), self._context.preferences
        can_tell = not self.is_presenting and str(path) not in preferences.explained_plans
        if can_tell and (notice := former_captions_notice(plan.slides, path.parent)):
            preferences.explained_plans += (str(path),)
            answers = [("close", "Close", nothing)]
            ConfirmDialog(
                "Some notes are now private.", notice, answers, self._context.window
            ).open()

    def begin_talk(self) -> None:
        """If no plan is open and the user's run has bookmarks, show its chapters as slides."""
        from raftviz.teaching.slides.chapters import chapters_of

        controller = self._context.controller
        session, cursor = controller.session, controller.session.cursor
        is_own = not (session.staging.is_lesson or session.history.is_live or session.compared)
        if self.show is None and is_own and (chapters := chapters_of(session)):
            controller.pause()
            show = self._show_slides(chapters, 0)
            show.ended.connect(partial(controller.travel, partial(session.restore_cursor, cursor)))

    @property
    def shows_chapters(self) -> bool:
        """Whether the user is presenting the chapters of a run."""
        return self.show is not None and self.plan is None

    def end_talk(self) -> None:
        """If the slides are the chapters of a run, return to this run."""
        if self.shows_chapters:
            self.close()

    def close(self) -> None:
        """Close the class plan. The cluster or the lesson of the current slide stays open."""
        if self.show is not None:
            self.show.end()
            self.plan = self.path = self.show = None
            self._watcher.watch(None)
            self.history = SlideHistory(self._context.controller, self._restore)
            self._activities.end(Activity.CLASS)
            self.changed.emit()
            self.slide_shown.emit()

    def _suspend(self) -> Resume | None:
        self.end_talk()
        if self.show is None or self.plan is None:
            return None
        plan, path, data, history = self.plan, self.path, self._data, self.history
        position = self.show.position()

        def list_slides() -> None:
            self._remember(path, data)
            self.history = history
            self._take(plan, position.number).continue_from(position)
            self._reread()

        def resume() -> None:
            list_slides()
            if self.show is not None and position.stop is not None:
                self.show.open(self.show.number, position.stop)

        suspended = _SuspendedClass(list_slides, self.show.slides, self.show.options)
        self.close()
        self._suspended[self._occupation] = suspended
        return resume

    def fetch_suspended(self) -> None:
        """If no plan is open, list the slides of the suspended class beside the run, which can become a slide."""
        if self.show is None and (left := self._activities.last(Activity.CLASS)):
            self._suspended.pop(left.occupation).list_slides()

    def start_cluster(self) -> None:
        """Ask for a new cluster, and play it beside the slides."""
        self._context.get(SessionOpener).new_cluster(then=self.fetch_suspended)

    def next_slide(self) -> None:
        """Skip the rest of the current slide."""
        if self.show is not None:
            self.show.has_begun = True
            self.show.next_slide()

    def _take(self, plan: "ClassPlan", number: int) -> "SlideShow":
        self.plan = plan
        self._adopt()
        return self._show_slides(plan.slides, number)

    def _show_slides(self, slides: Sequence["Slide"], number: int) -> "SlideShow":
        from raftviz.ui.teaching.slides.slide_show import SlideShow

        if self.show is None:
            self.show = SlideShow(
                self._context, lambda: self.folder, lambda: self.is_presenting, self
            )
            self.show.changed.connect(self.changed)
            self.show.slide_shown.connect(self.slide_shown)
            self.opened.emit()
        self.show.take(slides, number)
        return self.show

    def _adopt(self) -> None:
        """Make the open plan the current activity, identified by its file or undo history."""
        if self.plan is not None:
            subject = self.path.resolve() if self.path else self.history
            self._occupation = Occupation(Activity.CLASS, self.plan.title, subject)
            self._activities.adopt(self._occupation)

    def _remember(self, path: Path | None, data: bytes) -> None:
        self.path, self._data = path, data
        self._watcher.watch(path)

    @guarded
    def _reread(self) -> None:
        """If another program has changed the file, take its slides. After an error, keep the old slides."""
        from raftviz.teaching.slides.class_plan import read_plan, read_plan_bytes

        if self.path is None or self.show is None:
            return
        try:
            if (data := read_plan_bytes(self.path)) != self._data:
                plan, self._data = read_plan(data), data
                self.history.clear()  # An older version would delete the changes by hand.
                self._take(plan, min(self.show.number, len(plan.slides) - 1))
        except (OSError, ScriptError) as error:
            self._say(f"Couldn't reload the slides from {self.path.name}: {_reason(error)}")

    # Change the plan

    def begin(self, slide: "Slide") -> str:
        """Begin a new plan with this slide, and show the slide. See ``change``."""
        self._activities.begin(Occupation(Activity.CLASS))
        refusal = self.add(slide)
        if self.show is not None:
            self.show.open(0)
        return refusal

    def add(self, *added: "Slide", title: str = "") -> str:
        """Insert slides after the selected one. If no plan is open, begin a new plan. See ``change``."""
        slides, at = (self.show.slides, self.selected + 1) if self.show else ((), 0)
        return self.change(
            (*slides[:at], *added, *slides[at:]),
            max(0, at - 1 if self.is_presenting else at),
            title,
        )

    def change(self, slides: Sequence["Slide"], number: int, title: str = "") -> str:
        """Replace the slides or the title, and save the plan. ``number`` is the new current slide.

        Return why the plan refuses these slides, or an empty text.
        """
        old, old_number = self.plan, self.show.number if self.show else 0
        folder = self.folder
        if refusal := self._replace(slides, number, title):
            return refusal
        if old is not None and (new := self.plan) is not None:
            # The copy of an included plan keeps its own title.
            before = PlanVersion(old.slides, old_number, old.title if title else new.title, folder)
            self.history.add(before, PlanVersion(new.slides, number, new.title, self.folder))
            self._context.update_actions()
        return ""

    def _restore(self, version: PlanVersion) -> None:
        is_renamed = self.plan is not None and self.plan.title != version.title
        slides = version.slides
        with suppress(OSError):  # Saving the plan reports a folder that cannot be written.
            slides = _moved(slides, version.folder, self.folder)
        self._replace(slides, version.number, version.title if is_renamed else "")

    def _replace(self, slides: Sequence["Slide"], number: int, title: str) -> str:
        from raftviz.teaching.slides.class_plan import MAX_SLIDES, ClassPlan, read_plan
        from raftviz.teaching.slides.lesson_copies import with_lessons

        old = self.plan or ClassPlan(_NEW_TITLE, ())
        is_shipped = self.path is not None and self.path not in self._own_path()
        title = title or (f"{old.title[:60]} (my copy)" if is_shipped else "")
        plan = old.renamed(title) if title else old
        plan = with_lessons(attrs.evolve(plan, slides=tuple(slides)), self.lesson_folders)
        data = plan.text.encode()
        try:
            plan = read_plan(data)
        except ScriptError as error:
            is_full = len(slides) > MAX_SLIDES
            reason = f"it can't have more than {MAX_SLIDES} slides" if is_full else error.message
            self._say(refusal := f"Couldn't change the class plan: {reason}")
            return refusal
        self._take_saved(plan, number)
        self._save(plan.title, data)
        return ""

    def _take_saved(self, plan: "ClassPlan", number: int) -> None:
        """Replace the plan. If the displayed slide has other stops, or now contains its lesson, open it again."""
        old_slide = self.show.slide if self.show and self.show.is_visible else None
        show = self._take(plan, number)
        if old_slide and not show.is_visible and _subject(old_slide) == _subject(show.slide):
            show.open(number)

    def ask_for_file(self) -> None:
        """Ask for a file name, and save the plan to this file."""
        from raftviz.teaching.slides.class_plan import ENDING

        assert self.plan is not None
        name, kinds = f"{file_name_for(self.plan.title)}{ENDING}", f"Class plans (*{ENDING})"
        self._context.ask_for_new_file("Save class plan", kinds, name, self.save_as)

    def save_as(self, path: Path) -> None:
        """Save the plan to another file, and continue with this file. Copy the files that the plan needs."""
        from raftviz.teaching.slides.class_plan import read_plan
        from raftviz.teaching.slides.lesson_copies import with_lessons
        from raftviz.ui.teaching.lessons.writing.copy_question import confirm_copies, copied_text

        assert self.plan is not None
        data = with_lessons(self.plan, self.lesson_folders).text.encode()
        filing = self._context.get(DocumentController)

        def save(copies: Sequence["FileCopy"]) -> None:
            written: list[FileCopy] = []

            def write() -> None:
                self._write(path, data, copies)
                written.extend(copies)
                if self.plan and self.show and self._data != self.plan.text.encode():
                    self._take_saved(read_plan(self._data), self.show.number)

            self._context.save_file(path, write)
            if written:
                self._say(f"Saved the class plan to {path}. {copied_text(written)}")

        needed = self._copies_for(path.absolute().parent, self._context.preferences.lesson_folders)
        confirm_copies(
            needed, lambda *parts: filing.ask(*parts, ("cancel", "Cancel", nothing)), save
        )

    def _copies_for(self, target: Path, lesson_folders: Sequence[Path] = ()) -> list["FileCopy"]:
        """Return the files that the plan needs and that the folder ``target`` lacks."""
        from raftviz.teaching.slides.needed_files import copies_for_pictures, copies_for_plan

        assert self.plan is not None
        folders = [*(path.parent for path in self._own_path()), *lesson_folders]
        copies = copies_for_plan(self.plan, [*dict.fromkeys(folders)], target)
        # Each raftviz finds the included lessons, but pictures must be beside the plan.
        pictures = copies_for_pictures(self.plan.slides, self.folder, target) if self.folder else []
        needed = {copy.target: copy for copy in (*copies, *pictures)}.values()
        # If the name of a picture is taken, ``_write`` gives its copy another name.
        return [copy for copy in needed if not (copy.replaces and copy in pictures)]

    def _write_new(self, folder: Path, title: str, data: bytes) -> str:
        """Write the plan to a new file. Return sentences about the files that it needs. Raises OSError."""
        from raftviz.teaching.slides.class_plan import ENDING
        from raftviz.teaching.slides.needed_files import names_text
        from raftviz.ui.teaching.lessons.writing.copy_question import copied_text

        needed = self._copies_for(folder)
        copies = [copy for copy in needed if not copy.replaces]
        others = names_text(copy for copy in needed if copy not in copies)
        self._write(unused_path(folder / f"{file_name_for(title)}{ENDING}", ENDING), data, copies)
        kept = (
            others
            and f"That folder already had different files with these names, so the plan now shows those: {others}."
        )
        return f"{copied_text(copies)} {kept}".strip()

    def _write(self, path: Path, data: bytes, copies: Sequence["FileCopy"] = ()) -> None:
        from raftviz.teaching.slides.class_plan import read_plan

        for copy in copies:
            copy.write()
        plan = read_plan(data)
        slides = _moved(plan.slides, self.folder, path.parent)
        has_other_links = slides != plan.slides
        if has_other_links:
            data = attrs.evolve(plan, slides=slides).text.encode()
        write_atomically(path, data)
        self._remember(path, data)
        if has_other_links and (show := self.show):
            was_open = show.is_open
            self._take_saved(read_plan(data), show.number)
            if was_open and not show.is_open:
                show.open(show.number)
        self._adopt()
        self._context.preferences.add_recent(str(path))

    def _own_path(self) -> list[Path]:
        from raftviz.teaching.lessons.library.catalog import is_bundled

        return [] if self.path is None or is_bundled(self.path) else [self.path]

    def _save(self, title: str, data: bytes) -> None:
        """Write the plan to its file. If this fails, or would delete changes by hand, write a new file."""
        from raftviz.teaching.slides.class_plan import read_plan_bytes

        def spare_folder() -> Path:
            assert self.spare_folder is not None
            self.spare_folder.mkdir(parents=True, exist_ok=True)
            return self.spare_folder

        fault = ""
        try:
            for path in self._own_path():
                if not path_exists(str(path)) or read_plan_bytes(path) == self._data:
                    self._write(path, data)
                    self._say(f"Saved the class plan to {path}")
                    return
                fault = f"Another program changed {path.name}. "
        except OSError as error:
            fault = f"Couldn't write to {self.path}: {_reason(error)}. "
        folders = self._context.preferences.folder_for_own_files, spare_folder
        for folder in folders[: 2 if self.spare_folder else 1]:
            try:
                about = self._write_new(folder(), title, data)
            except OSError as error:
                fault = fault or f"Couldn't write to your lessons folder: {_reason(error)}. "
            else:
                self._say(f"{fault}Saved the class plan to {self.path}. {about}".rstrip())
                return
        self._say(f"{fault}To keep your slides, click More below the list and choose “Save as…”")
        if not self.is_presenting:
            self._context.get(DocumentController).ask(
                "Couldn't save the class plan.",
                f"{fault}Save the plan somewhere else, or you'll lose your changes when you close it.",
                ("save-elsewhere", "Save as…", self.ask_for_file),
                ("close", "Continue without saving", nothing),
            )

    def _say(self, words: str) -> None:
        self._context.controller.show_status(with_full_stop(words))


def _moved(
    slides: "tuple[Slide, ...]", folder: Path | None, target: Path | None
) -> "tuple[Slide, ...]":
    """Return the slides to save in ``target`` for a plan that was in ``folder``. Raises OSError."""
    from raftviz.teaching.slides.needed_files import with_pictures_in

    return with_pictures_in(target, slides, folder or target) if target else slides


def _subject(slide: "Slide") -> object:
    return slide.lesson or attrs.evolve(slide, stops=None).content


def _reason(error: Exception) -> str:
    return str(getattr(error, "strerror", None) or error)

"""Opens the strip: for what the window has played, or for a slide of the plan."""

from collections.abc import Callable, Generator
from functools import partial
from pathlib import Path

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.moves import is_within_move
from raftviz.core.sim.details import USUAL_DETAILS
from raftviz.files.scenario_files import path_exists
from raftviz.system.generators import result_of
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.slides import slide_runs
from raftviz.teaching.slides.chapter_draft import TalkDraft
from raftviz.teaching.slides.class_plan import Slide
from raftviz.teaching.slides.preparation import lesson_slide
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.story import Story
from raftviz.teaching.slides.story_backup import SaveLocation, StoryBackup
from raftviz.teaching.slides.story_draft import Drafting, StoryDraft, played_story, reading_story
from raftviz.ui.base.files.controller import DocumentController, nothing
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import as_sentence
from raftviz.ui.teaching.lessons.control.controller import LessonController
from raftviz.ui.teaching.slides.editor.chapter_dialog import ChapterStrip
from raftviz.ui.teaching.slides.editor.dialog import PLAYED, StoryStrip, description_of
from raftviz.ui.teaching.slides.plans import ClassPlans
from raftviz.ui.teaching.slides.slide_forms import TextSlideDialog, is_text_slide
from raftviz.ui.teaching.slides.what_if.kept_slide import picture_settings, what_if_title


def _sources(context: AppContext, plans: ClassPlans) -> dict[str, Callable[[], Drafting]]:
    """Pause the run, and return what a new slide can show of it. The usual choice comes first."""
    controller, lessons = context.controller, context.get(LessonController)
    controller.pause()
    session, run = context.get(DocumentController).session, lessons.run
    show = plans.show if plans.show and plans.show.is_visible else None
    if show and controller.session is not session:
        show.detours.begin()  # The consequence of a vote, too.
    if detour := show.detours.current if show else None:
        session, run = detour, None
    if is_within_move(controller.session.moment) or detour:
        controller.finish_move()
    # The history and the selection are nearly always open, and need too much room on a projector.
    shown = context.arrangement.shown
    omitted = PanelId.LESSON, PanelId.HISTORY, PanelId.SELECTION, PanelId.WHY
    visible = [panel for panel in shown if panel not in omitted]
    settings = {"panels": ", ".join(visible), "select": slide_runs.picked_text(controller.selected)}
    settings["show"] = ", ".join(sorted(session.spoilers.secrecy.shown_details - USUAL_DETAILS))
    if show and show.shown:
        settings.update(picture_settings(show.shown, session))
    title = session.title or "The cluster"
    if show and detour:
        title = show.detours.title or what_if_title(detour) or show.slide.title
    sources: dict[str, Callable[[], Drafting]] = {}
    if run is not None and lessons.source is not None and lessons.series is None:
        for slide in (lesson_slide(run.lesson, run.current.step), lesson_slide(run.lesson)):
            reading = partial(reading_story, slide, plans.folder, plans.lesson_folders)
            sources[description_of(slide)] = reading
    return sources | {PLAYED: partial(played_story, session, title, settings)}


def keep_story(context: AppContext, plans: ClassPlans) -> None:
    """Show the story so far in the strip. In a talk, add it at once, because the class sees the window."""
    keep = partial(_keep, context, plans)
    if plans.is_presenting or not _is_unsolved(context.get(LessonController).active.student_run):
        keep()
        return
    context.get(DocumentController).ask(
        "Open the slide editor?",
        "The editor might give away answers you haven't found yet.",
        ("open", "Open editor", keep),
        ("cancel", "Cancel", nothing),
    )


def _is_unsolved(run: LessonRun | None) -> bool:
    """Return whether the user works on a test or a bug hunt."""
    if run is None or run.is_finished:
        return False
    return run.lesson.is_test or bool(run.lesson.candidates)


def _keep(context: AppContext, plans: ClassPlans) -> None:
    sources, found = _sources(context, plans), list[StoryDraft | Slide]()

    def reading() -> Generator[None, None, None]:
        draft = yield from next(iter(sources.values()))()
        found.append((yield from draft.finishing()) if plans.is_presenting else draft)

    def add(*slides: Slide) -> str:
        plans.fetch_suspended()
        return plans.add(*slides)

    def show() -> None:
        if isinstance(story := found[0], Slide):
            add(story)
        else:
            context.open_dialog(
                StoryStrip(context, Story((story,)), add, sources, SaveLocation(plans.path))
            )

    context.run_task(
        "Loading the story…",
        reading(),
        done=show,
        failed=lambda error: context.controller.show_status(f"Couldn't save the story: {error}."),
        failures=(SlideError,),
    )


def edit_chapters(context: AppContext) -> None:
    """Let the lecturer edit the chapters of the open run."""
    context.controller.pause()
    talk = TalkDraft(context.controller.session)

    def show() -> None:
        if talk.chapters:
            strip = ChapterStrip(context, talk)
            context.controller.session_closing.connect(strip.close_with_run)
            context.open_dialog(strip)
        else:
            context.controller.show_status("This branch has no chapters yet. Add a bookmark first.")

    context.run_task("Reading the chapters…", talk.reading(), done=show)


def edit_slide(context: AppContext, plans: ClassPlans, number: int) -> None:
    """Let the teacher edit the slide with this index. A slide without stops has only a form."""
    show = plans.show
    assert show is not None
    slide = show.slides[number]
    save, location = partial(_replace_slide, plans, slide, number), SaveLocation(plans.path, number)
    draft: StoryDraft | None = None
    question: Question | None = None

    def reading() -> Generator[None, None, None]:
        nonlocal draft, question
        if slide.lesson or is_text_slide(slide):  # The cache refuses the lessons of open homework.
            prepared = yield from show.cache.fresh(slide)
            if prepared and prepared.slide_run and prepared.slide_run.prediction:
                question = prepared.slide_run.prediction.question
        if (slide.lesson or slide.directives) and not is_text_slide(slide):
            draft = yield from reading_story(slide, plans.folder, plans.lesson_folders)

    def ask(error: Exception | None = None) -> None:
        if draft is not None:
            context.open_dialog(StoryStrip(context, Story((draft,)), save, {}, location))
            return
        dialog = TextSlideDialog(context, slide, save, question)
        if error:
            dialog.show_fault(error)
        context.open_dialog(dialog)

    context.run_task("Opening the slide…", reading(), done=ask, failed=ask, failures=(SlideError,))


def _replace_slide(plans: ClassPlans, old: Slide, number: int, *changed: Slide) -> str:
    slides = plans.show.slides if plans.show else ()
    if 0 <= number < len(slides) and slides[number].text.strip() == old.text.strip():
        return plans.change((*slides[:number], *changed, *slides[number + 1 :]), number)
    # The slide or the plan has changed meanwhile, so keep both versions.
    return plans.add(*changed)


def restore_story(context: AppContext, plans: ClassPlans, path: Path) -> None:
    """Open the story in an automatic copy, and its class plan. The window keeps its run."""
    try:
        backup = StoryBackup.read(path.read_bytes())
        # During a background task, the next automatic copy would delete the draft.
        story = result_of(backup.restoring(context.preferences.lesson_folders))
    except (OSError, SlideError) as error:
        context.get(DocumentController).ask(
            "Couldn't restore the story you were editing.",
            as_sentence(str(getattr(error, "strerror", None) or error)),
            ("close", "Close", nothing),
        )
        return
    location, original = backup.location, backup.original
    if location.plan and location.plan != plans.path and path_exists(str(location.plan)):
        plans.open(str(location.plan), keeps_run=True)
    save: Callable[..., str] = plans.add
    sources = {}
    if location.number is None:
        reading = partial(reading_story, original, plans.folder, plans.lesson_folders)
        sources[description_of(original)] = reading
    else:
        save = partial(_replace_slide, plans, original, location.number)
    context.open_dialog(StoryStrip(context, story, save, sources, location, is_restored=True))

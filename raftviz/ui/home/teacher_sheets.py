"""The sheets for teachers: their four jobs with their recent files, and the classes that they can give."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path

from PySide6.QtWidgets import QWidget

from raftviz.core.scenario.syntax_tree import BookmarkStatement
from raftviz.files.document_kind import DocumentKind, is_assignment_page, kind_of_file
from raftviz.files.scenario_files import UnreadableError, path_exists, read_scenario
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.library.catalog import classes_folder, plans_in
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan, read_plan_bytes
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.sizes import CAPTION_PX
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.home.entrances import CLASSES, ENTRANCES, MORE, TEACH
from raftviz.ui.home.job_sheets import command_tile
from raftviz.ui.home.sheet import HomeRequests, HomeSheet, shortened, text_button
from raftviz.ui.home.tiles import GAP, Tile, TileGrid, heading_label, note_label
from raftviz.ui.teaching.slides.plans import ClassPlans

PLANS = {
    "raft-in-ten-minutes": ("Raft in ten minutes", "A write, a crash, and a partition."),
    "class-of-45-minutes": ("First class", "How Raft works, in one lecture."),
    "second-class": ("Second class", "Why Raft is safe."),
    "third-class": ("Third class", "Clients, reads, snapshots and membership."),
    "figure-8": ("Figure 8", "The logs in five pictures, plus a poll."),
    "figure-7": ("Figure 7", "Seven different logs, plus a poll."),
}
"""A title and a sentence for each class plan that comes with raftviz."""


def teach_sheet(context: AppContext, wanted: HomeRequests) -> HomeSheet:
    """Return the sheet with a tile for each job of a teacher, and the recent files beside them."""
    entrance = ENTRANCES[TEACH]
    sheet = HomeSheet(TEACH, entrance.title, entrance.about, wanted)
    jobs = [
        command_tile(context.actions[id_], wanted, is_large=True) for id_ in entrance.sections[""]
    ]
    sheet.main_button = jobs[0]
    card = QWidget()
    heading = heading_label("Recent files", CAPTION_PX)
    files = column_layout(card, heading, margins=(18, 4, 0, 12), spacing=3)
    for path in _recent(context, DocumentKind.CLASS_PLAN, DocumentKind.EXAM, DocumentKind.SCENARIO):
        if kind_of_file(path) is DocumentKind.SCENARIO and not _is_demo(path):
            continue
        show = partial(_open, context, wanted, path)
        button = text_button("recent", shortened(path.name), show, str(path))
        button.setProperty("accent", "true")
        files.addLayout(row_layout(None, button, None))
    if files.count() == 1:
        files.addWidget(note_label("Your classes, demos, assignments and exams will appear here."))
    files.addStretch(1)
    more = text_button(MORE, "More ›", partial(wanted.sheet.emit, MORE), ENTRANCES[MORE].about)
    more.setProperty("accent", "true")
    body = row_layout(None, (TileGrid(jobs, narrowest=200, most=3), 3), (card, 1), spacing=GAP)
    add_items(sheet.column, (body, 1), row_layout(None, more, None), None)
    return sheet


def classes_sheet(context: AppContext, wanted: HomeRequests) -> HomeSheet:
    """Return the sheet on which a teacher begins a class plan, or opens one."""
    about, up = "Slides with a live cluster", (TEACH, ENTRANCES[TEACH].title)
    sheet, plans = HomeSheet(CLASSES, "Teach a class", about, wanted, up), context.get(ClassPlans)
    about = "Write your first slide, then add lessons and moments from a run."
    new = Tile("new-plan", "New class plan…", about, partial(_begin_plan, context))
    about = "Turn each page of your PDF into a slide, then add live slides in between."
    deck = Tile("own-slides", "Use your own slides…", about, partial(_begin_with_deck, context))
    sheet.add_section("Ready to present", [_ready_tile(plans, name) for name in PLANS])
    sheet.add_section("Prepare your own", [deck.arrange(), new.arrange()])
    if own := [*_own_plans(context)]:
        sheet.add_section("Your class plans", own)
    sheet.column.addStretch(1)
    return sheet


def _ready_tile(plans: ClassPlans, name: str) -> Tile:
    path, (title, about) = classes_folder() / f"{name}.plan.md", PLANS[name]
    minutes = sum(slide.minutes for slide in _plan_in(path).slides)
    return Tile(name, title, f"{minutes} min · {about}", partial(plans.open, str(path))).arrange()


def _own_plans(context: AppContext) -> Iterator[Tile]:
    """Yield a tile for each recent plan, and for each plan in the teacher's folder, except assignments."""
    stored = (path for folder in context.preferences.lesson_folders for path in plans_in(folder))
    for path in dict.fromkeys((*_recent(context, DocumentKind.CLASS_PLAN), *stored)):
        plan, show = _plan_in(path), partial(context.get(ClassPlans).open, str(path))
        if not plan.has_points:
            yield Tile(path.name, plan.title, path.name, show).arrange()


def _recent(context: AppContext, *kinds: DocumentKind) -> list[Path]:
    paths = map(Path, filter(path_exists, context.preferences.recent))
    return [path for path in paths if kind_of_file(path) in kinds]


def _is_demo(path: Path) -> bool:
    """Return whether a file is a saved run with chapters, without simulating it."""
    try:
        scenario = read_scenario(str(path))
    except UnreadableError:
        return False
    statements = (placed.statement for placed in scenario.statements)
    return scenario.events > 0 and any(
        isinstance(it, BookmarkStatement) and it.name for it in statements
    )


def _plan_in(path: Path) -> ClassPlan:
    """Return the plan in a file. After an error, return an empty plan: opening the file shows the reason."""
    try:
        return read_plan(read_plan_bytes(path))
    except (OSError, ScriptError):
        return ClassPlan(path.name, ())


def _open(context: AppContext, wanted: HomeRequests, path: Path) -> None:
    """Open a file. An assignment opens for editing, unless it is a page or the user's own homework."""
    from raftviz.ui.teaching.slides.assignment_dialog import AssignmentDialog  # noqa: PLC0415 - rarely needed

    is_homework = is_assignment_page(path) or str(path) == context.preferences.homework
    if not is_homework and _plan_in(path).has_points:
        editor = AssignmentDialog(context)
        editor.load(path)
        context.open_dialog(editor)
    else:
        wanted.file.emit(str(path))


def _begin_with_deck(context: AppContext) -> None:
    from raftviz.ui.teaching.slides.deck_import import ask_for_decks  # noqa: PLC0415 - rarely needed

    ask_for_decks(context)


def _begin_plan(context: AppContext) -> None:
    from raftviz.ui.teaching.slides.slide_forms import TextSlideDialog  # noqa: PLC0415 - rarely needed

    context.open_dialog(TextSlideDialog(context, Slide(2, ""), context.get(ClassPlans).begin))

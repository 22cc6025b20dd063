"""The commands that save or copy a page, a picture or an animation."""

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft.server import Leader
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import Run, WindowCommand, requires
from raftviz.ui.teaching.lessons.control.controller import LessonController

# These commands are rarely needed, so import their modules when they run.
# ruff: noqa: PLC0415


def _has_elected(record: Record) -> bool:
    return isinstance(record.after, Host) and isinstance(record.after.server.role, Leader)


def _export(kind: str) -> Run:
    def run(context: AppContext) -> None:
        from raftviz.ui.teaching.export.dialog import ask_for_export

        if not _can_share(context) and context.controller.session.history.is_repeatable:
            # A cluster that has not started has nothing to show.
            context.controller.go_on_until(_has_elected)
        ask_for_export(context, kind)

    return run


def _copy_picture(context: AppContext) -> None:
    from raftviz.ui.teaching.export.saving import copy_stage

    copy_stage(context)


def _export_diagram(*, saves: bool) -> Run:
    """Return a command that exports the visible diagram. Without one, it asks for a part of the run."""

    def run(context: AppContext) -> None:
        from raftviz.ui.panels.compare.controller import CompareController
        from raftviz.ui.stage.diagram.widgets.view import DiagramView
        from raftviz.ui.teaching.export import saving
        from raftviz.ui.teaching.export.picture import PicturePainter

        views = (view for view in context.window.findChildren(DiagramView) if view.can_export)
        view = max(views, key=lambda view: view.export_priority, default=None)
        if view is None or (sheet := view.sheet) is None:
            _export("diagram")(context)
            return
        why = context.panels[PanelId.WHY].view
        heading = why.words if why is not None and view is why.diagram else ("", "")
        compared = context.get(CompareController).view
        if compared is not None and view is compared.diagrams:
            heading = compared.words
        painter = PicturePainter(
            saving.chosen_theme(context), present=view.present, heading=heading
        )
        if saves:
            title = context.controller.session.title
            saving.ask_to_save_picture(context, sheet, title, painter, view.page_sheets)
        else:
            saving.copy_picture(context, sheet, painter, painter.content(sheet))

    return run


@requires("The simulation hasn't started yet. Press Space to start it.")
def _has_events(context: AppContext) -> bool:
    return len(context.controller.session.branch) > 0


@requires(_has_events.hint)
def _can_share(context: AppContext) -> bool:
    return _has_events(context) or context.get(LessonController).run is not None


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "export-dialog", "Export…", "File", (),
        "Copy or save a picture or diagram for your slides, or export an animation, web page or recording.",
        _export("picture"),
    ),
    WindowCommand(
        "share", "Export web page…", "File", ("Ctrl+Shift+X",),
        "Share this run, comparison, lesson or step as a single file that plays in any browser.",
        _export("page"), _can_share, short="Export…",
    ),
    WindowCommand(
        "export-picture", "Export picture…", "File", ("Shift+Z",),
        "Save the cluster or its message diagram as a PDF, SVG or PNG file to use in slides or elsewhere.",
        _export("picture"),
    ),
    WindowCommand(
        "export-animation", "Export animation…", "File", ("Ctrl+Shift+E",),
        "Save part of the simulation as an animated GIF.",
        _export("animation"), _has_events,
    ),
    WindowCommand(
        "copy-picture", "Copy as picture", "Edit", ("Alt+Shift+X",),
        "Copy the picture and its caption, ready to paste into a slide.",
        _copy_picture,
    ),
    WindowCommand(
        "copy-diagram", "Copy diagram", "Edit", (),
        "Copy the sequence diagram (message chart) to the clipboard.",
        _export_diagram(saves=False),
    ),
    WindowCommand(
        "save-diagram", "Save diagram…", "File", (),
        "Save the sequence diagram (message chart) as a PNG, SVG or PDF file. A PDF can hold all of its pages.",
        _export_diagram(saves=True),
    ),
    WindowCommand(
        "copy-animation", "Copy as animation…", "Edit", ("Ctrl+Alt+G",),
        "Copy part of the simulation to the clipboard as an animated GIF.",
        _export("animation"), _has_events,
    ),
)  # fmt: skip

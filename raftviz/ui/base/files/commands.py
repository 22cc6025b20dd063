"""The commands that open, save and export files."""

from pathlib import Path

from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.recent_menu import RecentMenu
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.qt.image_file import save_png
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.command_type import WindowCommand, requires


@requires(
    "This recording is already a file. To write it to another file, choose “Export recording…”."
)
def _can_be_saved(context: AppContext) -> bool:
    """Return whether the open session can be saved. Recordings can only be exported."""
    session = context.get(DocumentController).session
    return session.is_real_cluster or not session.is_recording


@requires("Only simulations can be copied as text. You can export this cluster as a recording.")
def _can_be_copied(context: AppContext) -> bool:
    return not context.get(DocumentController).session.is_recording


def _save_picture(context: AppContext) -> None:
    """Ask for a file name, and save a screenshot of the window."""

    def save(path: Path) -> None:
        context.save_file(path, lambda: save_png(context.window.grab(), path))

    context.ask_for_new_file("Save screenshot", "PNG (*.png)", "raftviz.png", save)


COMMANDS: tuple[WindowCommand, ...] = (
    WindowCommand(
        "new", "New cluster…", "File", ("Ctrl+N",),
        "Start a new cluster with the number of servers and the settings that you choose.",
        lambda c: c.get(SessionOpener).new_cluster(),
    ),
    WindowCommand(
        "new-whiteboard", "Empty whiteboard", "File", (), "Start five servers that wait for your moves.",
        lambda c: c.get(SessionOpener).new_whiteboard(),
    ),
    WindowCommand(
        "cluster-size", "Number of servers…", "Cluster", (),
        "Start a new cluster with three, five, seven or another number of servers.",
        lambda c: c.get(SessionOpener).new_cluster(on_whiteboard=c.controller.session.is_on_whiteboard),
    ),
    WindowCommand(
        "open", "Open…", "File", ("Ctrl+O",),
        "Open a scenario, saved run, recording, page, lesson, class plan, exam or homework, or log files or their folder.",
        lambda c: c.get(SessionOpener).open(),
    ),
    WindowCommand(
        "open-folder", "Open a folder of logs…", "File", ("Alt+Shift+F",),
        "Open the logs of a Raft cluster in a folder and its subfolders. Other files are skipped.",
        lambda c: c.get(SessionOpener).open_folder(),
    ),
    WindowCommand(
        "recent", "Recent files", "File", ("Ctrl+Shift+O",),
        "Open one of the files that you used recently.",
        lambda c: c.get(RecentMenu).open(),
    ),
    WindowCommand(
        "save", "Save", "File", ("Ctrl+S",),
        "Save the run: all branches, bookmarks and notes, and the displayed time. For a real cluster, save a "
        "recording of its events.",
        lambda c: c.get(DocumentController).save(), _can_be_saved,
    ),
    WindowCommand(
        "save-as", "Save as…", "File", ("Ctrl+Shift+S",),
        "Save the run to another file.",
        lambda c: c.get(DocumentController).save_as(), _can_be_saved,
    ),
    WindowCommand(
        "copy-session", "Copy run as text", "Edit", ("Ctrl+Shift+C",),
        "Copy the run to the clipboard as text, for example to send it by email.",
        lambda c: c.get(DocumentController).copy(), _can_be_copied,
    ),
    WindowCommand(
        "paste-session", "Paste run or log", "Edit", ("Ctrl+V",),
        "Open a run, the logs of an exercise, or the lines of a log file from the clipboard.",
        lambda c: c.get(SessionOpener).paste(),
    ),
    WindowCommand(
        "export", "Export recording…", "File", ("Ctrl+E",),
        "Write all events to a recording. raftviz can open this file later, and other programs can read it as "
        "JSON Lines. You can also write a log for ShiViz, a program that draws the logs of distributed systems.",
        lambda c: c.get(DocumentController).export(),
    ),
    WindowCommand(
        "picture", "Save screenshot…", "Edit", ("Ctrl+Alt+S",),
        "Save a screenshot of the window.",
        _save_picture,
    ),
)  # fmt: skip

"""The process that ``saving`` starts. It runs a command of raftviz, or opens a window with ``show FILE``.

Unlike ``python3 -m raftviz``, it never installs packages or changes to another Python.
"""

import os
import sys
from contextlib import redirect_stdout

from raftviz.cli.exit_codes import exit_on_any_error, exit_on_errors_in_qt
from raftviz.cli.open_window import need_libraries
from raftviz.cli.output import exit_with_error
from raftviz.system.garbage_collection import relax_gc

# Qt can be imported only after ``need_libraries``, and a window needs no commands.
# ruff: noqa: PLC0415

NO_SCREEN = "no display was found. To see the run, save it as an .html or .png file."


@exit_on_any_error()
@exit_on_errors_in_qt()
def main() -> None:
    """Do what the arguments of the process say."""
    relax_gc()
    if sys.argv[1] == "show":
        sys.exit(_show(sys.argv[2]))
    from raftviz.cli.commands import main as commands

    with redirect_stdout(sys.stderr):  # Only raftviz's own warnings reach the standard output.
        commands.main(prog_name="raftviz", obj=sys.__stdout__)


def _show(name: str) -> int:
    """Show a run as a session without a file, because the file is temporary. Return the exit status.

    Print a line when the file is no longer needed, and Qt has found the screen.
    """
    need_libraries()
    from raftviz.files.startup_document import open_session
    from raftviz.ui.qapplication import application, dead_display_sentence, has_screen

    if fault := dead_display_sentence() if has_screen() else NO_SCREEN:
        exit_with_error(fault)
    from raftviz.ui.startup import show_session

    session = open_session(name)
    session.go_to_end()
    application(screen=True)
    print("open", flush=True)  # noqa: T201 - for the other process
    os.dup2(sys.stderr.fileno(), sys.stdout.fileno())  # the other process closes the pipe now
    return show_session(session, play=False)


if __name__ == "__main__":
    main()

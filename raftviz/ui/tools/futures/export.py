"""Copies the table of *Outcomes*, or saves it as a CSV file."""

from functools import partial
from pathlib import Path

from PySide6.QtGui import QGuiApplication

from raftviz.system.atomic_write import write_atomically
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.tools.futures.contents import copied_text, csv_text
from raftviz.ui.tools.futures.inquiry import Inquiry


def copy_table(context: AppContext, inquiry: Inquiry | None) -> None:
    """Put the table on the clipboard, if there is one."""
    if inquiry is not None:
        QGuiApplication.clipboard().setText(copied_text(inquiry))
        context.controller.show_status("Copied the table.")


def save_table(context: AppContext, inquiry: Inquiry | None) -> None:
    """Ask for a file and write the table to it, if there is one."""
    if inquiry is None:
        return
    data = csv_text(inquiry).encode("utf-8-sig")

    def save(path: Path) -> None:
        context.save_file(path, partial(write_atomically, path, data))

    context.ask_for_new_file("Save table", "CSV table (*.csv)", "outcomes.csv", save)

"""Waits until the panel has simulated all futures."""

from PySide6.QtWidgets import QApplication

from raftviz.ui.tools.futures.panel import FuturesView


def finish(view: FuturesView) -> None:
    while view.job.runs:
        view.job.look()
    QApplication.processEvents()

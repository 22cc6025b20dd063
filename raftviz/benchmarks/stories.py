"""Measure the time from a move of a slider until *Try a setting* has painted the new run."""

import time
from collections.abc import Iterator
from functools import partial
from statistics import median

from PySide6.QtWidgets import QApplication

from raftviz.benchmarks.workload import Figures, seconds
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.syntax_tree import Scenario
from raftviz.system.garbage_collection import relax_gc
from raftviz.tools.experiments.studies import SliderStudy, shipped_studies, typical_study
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.qapplication import application
from raftviz.ui.tools.experiments.study_page import StudySheet

_SIZE = 1320, 600
"""The size of a study in a window of 1366 × 768 pixels."""

_FRAME_MS = 1_000 / 60


def measure(moves: int = 32) -> Figures:
    """Measure each ready study. The baseline is its simulation alone."""
    application(screen=False)
    relax_gc()
    return {name: measure_study(typical_study(name), moves) for name in shipped_studies()}


def measure_study(study: SliderStudy, moves: int) -> Figures:
    """Move the first slider through its positions, and return processor times in ms."""
    sheet = StudySheet(study)
    sheet.view.set_theme(LIGHT)
    sheet.resize(*_SIZE)
    sheet.show()
    QApplication.processEvents()
    while sheet.view.curve is not None and sheet.view.curve.is_simulating:
        QApplication.processEvents()

    def redraw() -> None:
        slider = sheet.sliders.sliders[0]
        slider.setValue((slider.value() + 1) % (slider.maximum() + 1))
        sheet.controller.finish()
        for _ in range(2):  # pyqtgraph paints in the second round.
            QApplication.processEvents()

    redraws_ms, simulations_ms = [], []
    for _ in range(moves):
        redraws_ms.append(1_000 * seconds(redraw, time.process_time))
        simulate = partial(_simulate, sheet.controller.result.runner.scenario)
        simulations_ms.append(1_000 * seconds(simulate, time.process_time))
    sheet.close()
    sheet.deleteLater()
    return {
        "redraw_ms": median(redraws_ms),
        "slowest_ms": max(redraws_ms),
        "simulation_ms": median(simulations_ms),
        "target_ms": 3 * median(simulations_ms) + _FRAME_MS,
    }


def _simulate(scenario: Scenario) -> None:
    ScenarioRunner(scenario).play()


def lines(figures: Figures) -> Iterator[str]:
    """Return a line of text for each study."""
    for name, times in figures.items():
        yield (
            "story {name}: redrawn in {redraw_ms:.1f} ms (median), {slowest_ms:.1f} ms at most; its simulation "
            "takes {simulation_ms:.1f} ms, so the target is {target_ms:.1f} ms"
        ).format(name=name, **times)

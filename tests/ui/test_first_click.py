"""What raftviz loads until the cluster of the home page has reacted to a click, and until all tools are ready."""

import subprocess
import sys

import pytest

pytestmark = pytest.mark.slow

_START = """
import os, pathlib, sys
from PySide6.QtCore import QSettings
from raftviz.ui import startup
startup.data_folder = lambda: pathlib.Path(sys.argv[1])
startup.saved_settings = lambda: QSettings(sys.argv[1] + "/settings", QSettings.Format.IniFormat)
startup.dead_display_sentence = lambda: None
app = startup.application(screen=False)
window = startup.show_home_page()
window.resize(1600, 1000)
page = window.findChild(startup.HomePage)
page.start_cluster(lambda: 0.0)
app.processEvents()
page.cluster.crash.click()
app.processEvents()
assert page.cluster.restart.isVisible()
print(*sys.modules)
startup.build_behind_home_page(window)
print(*sys.modules, flush=True)
os._exit(0)
"""


@pytest.fixture(scope="module")
def loaded(tmp_path_factory: pytest.TempPathFactory) -> list[list[str]]:
    command = [sys.executable, "-c", _START, str(tmp_path_factory.mktemp("data"))]
    return [line.split() for line in subprocess.check_output(command, text=True).splitlines()]


@pytest.mark.parametrize(
    "module", ["numpy", "raftviz.raft.variants", "raftviz.ui.teaching.lessons.control.controller"]
)
def test_the_first_click_does_not_wait_for_a_large_module(
    loaded: list[list[str]], module: str
) -> None:
    assert module not in loaded[0]


@pytest.mark.parametrize(
    "module",
    [
        "numpy",
        "markdown_it",
        "raftviz.core.analysis.typed_row",
        "raftviz.teaching.lessons.model.lesson",
        "raftviz.ui.stage.diagram.layout.pages",
    ],
)
def test_the_tools_do_not_wait_for_a_large_module(loaded: list[list[str]], module: str) -> None:
    assert module not in loaded[1]


@pytest.mark.long
def test_the_search_does_not_import_the_slides() -> None:
    code = "import sys, raftviz.ui.shell.palette.dialog; print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    assert "raftviz.ui.teaching.slides.slide_show" not in modules


@pytest.mark.long
def test_the_search_and_the_sliders_do_not_import_the_library_for_plots() -> None:
    code = (
        "import sys, raftviz.ui.shell.palette.answer_runs, raftviz.ui.tools.experiments.study_page,"
        "raftviz.ui.teaching.lessons.column.step_sliders; print(*sys.modules)"
    )
    modules = subprocess.check_output([sys.executable, "-c", code], text=True).split()
    assert "pyqtgraph" not in modules

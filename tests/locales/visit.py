"""A program that opens the home page, a lesson, and the plots of the file that its argument names."""

import sys

from raftviz.cli.exit_codes import exit_on_errors_in_qt
from raftviz.system.garbage_collection import relax_gc
from raftviz.ui import startup
from raftviz.ui.screenshot import dispose, image_of


@exit_on_errors_in_qt()
def visit(name: str) -> None:
    relax_gc()
    window = startup.show_home_page()
    startup.start_home_cluster(window)
    startup.build_behind_home_page(window)
    image_of(window)

    window.home.open_lesson("a-leader-falls")
    image_of(window)
    assert window.panels["lessons"].view.isVisible()

    window.opener.open_path(name)
    window.context.show_panel("plots")
    image_of(window)
    assert window.panels["plots"].view.canvas.isVisible()

    sys.stdout.write(window.windowTitle())
    dispose(window)


if __name__ == "__main__":
    visit(sys.argv[1])

"""Two virtual screens for Qt. The second one is small, and has negative coordinates and another scale factor."""

import os
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from pathlib import Path


@contextmanager
def virtual_screens() -> Iterator[None]:
    """Give the screens of ``screens.json`` to a QApplication that is created in this block.

    Qt ends the process if the path of this file has a colon, or a letter such as Ü. So Qt starts in the file's folder,
    and gets only its name. Child processes can start in any folder, so they get the default screen.
    """
    os.environ["QT_QPA_PLATFORM"] = "offscreen:configfile=screens.json"
    try:
        with chdir(Path(__file__).parent):
            yield
    finally:
        os.environ["QT_QPA_PLATFORM"] = "offscreen"

"""A program that converts SVG files to PNG, with limited time and memory.

Each line of the input is an SVG file in Base64, and each line of the output is a PNG file in
Base64. Before these lines, the program prints the IDs of its process and thread when it is ready.

``teaching/lessons/parsing/pictures.py`` starts this program as a separate process, because Qt can need hours to
paint an SVG file. A process can be ended, but a call of Qt cannot be interrupted.
"""

import base64
import os
import sys
import threading

from PySide6.QtCore import QBuffer, QIODevice
from PySide6.QtGui import QFontDatabase, QImage, QImageWriter

from raftviz.system.platforms.desktop import NO_FONT_STATUS, NoFontError
from raftviz.system.platforms.processes import (
    disable_crash_reports,
    limit_memory,
    limit_processor_time,
)
from raftviz.teaching.lessons.parsing.pictures import PAINTER_CPU_S, PAINTER_MEMORY
from raftviz.ui.qapplication import application


def main() -> None:
    """Convert each SVG file of the input. Stop at the first file that cannot be converted."""
    try:
        application(screen=False)  # Qt can paint text only if an application exists.
    except NoFontError:
        sys.exit(NO_FONT_STATUS)
    QFontDatabase.families()  # The time to load the fonts must not count.
    disable_crash_reports()
    limit_memory(PAINTER_MEMORY)
    limit_processor_time(PAINTER_CPU_S)
    # In a virtual environment on Windows, the parent knows only the ID of a launcher.
    print(os.getpid(), threading.get_native_id(), flush=True)  # noqa: T201 - for the parent process
    for line in sys.stdin.buffer:
        image, png = QImage.fromData(base64.b64decode(line)), QBuffer()
        if image.isNull() or not png.open(QIODevice.OpenModeFlag.WriteOnly):
            return
        QImageWriter(png, b"PNG").write(image)
        print(base64.b64encode(png.data().data()).decode(), flush=True)  # noqa: T201 - the result


if __name__ == "__main__":
    main()

"""The notice about Qt and PDFium, for the dialog *About* and for the licenses of the app."""

from PySide6 import __version__ as pyside_version
from PySide6.QtCore import qVersion


def library_notice() -> tuple[str, ...]:
    """Return paragraphs that name the running version of Qt, its source, and the libraries in it."""
    source = (
        f"raftviz uses Qt {qVersion()} and PySide6 {pyside_version} with Shiboken, unchanged and under the LGPL, "
        f"version 3. You can replace their files. Their source code is the tag v{qVersion()} of "
        f"https://code.qt.io/qt/qt5.git and the tag v{pyside_version} of https://code.qt.io/pyside/pyside-setup.git."
    )
    parts = (
        "Qt contains ICU, libjpeg-turbo, libtiff, libwebp, libpng, zlib, FreeType, HarfBuzz, PCRE2 and smaller "
        "libraries. This software is based in part on the work of the Independent JPEG Group and of the FreeType Team. "
        "pypdfium2 and PDFium draw PDF pages. The app has the notices of all these libraries in its folder “licenses”."
    )
    return source, parts

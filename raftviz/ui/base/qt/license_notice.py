"""The notice about Qt and PDFium, for the dialog *About* and for the licenses of the app."""

from PySide6 import __version__ as pyside_version
from PySide6.QtCore import qVersion


def library_notice() -> tuple[str, ...]:
    """Return paragraphs that name the running version of Qt, its source, and the libraries in it."""
    source = (
        f"raftviz uses unmodified copies of Qt {qVersion()} and PySide6 {pyside_version} with Shiboken under "
        "the LGPL, version 3. You can replace their files. Their source code is available at tag "
        f"v{qVersion()} of https://code.qt.io/qt/qt5.git and tag v{pyside_version} of "
        "https://code.qt.io/pyside/pyside-setup.git."
    )
    parts = (
        "Qt includes ICU, libjpeg-turbo, libtiff, libwebp, libpng, zlib, FreeType, HarfBuzz, PCRE2 and some "
        "smaller libraries. This software is based in part on the work of the Independent JPEG Group and of "
        "the FreeType Team. PDF pages are rendered by pypdfium2 and PDFium. You'll find the notices for all "
        "these libraries in the app's “licenses” folder."
    )
    return source, parts

"""Find the assets, guides, and lessons that come with raftviz.

In a clone, ``assets``, ``docs``, and ``lessons`` are next to the ``raftviz`` folder. In an installed
package, they're in ``raftviz/_data``.
"""

import os
from pathlib import Path

PACKAGE_FOLDER = Path(__file__).resolve().parent
"""The folder of the package ``raftviz``."""

DATA_VARIABLE = "RAFTVIZ_DATA"
"""This environment variable can name a folder whose ``assets`` or ``lessons`` replace those of raftviz."""

_ROOTS = (PACKAGE_FOLDER / "_data", PACKAGE_FOLDER.parent)


class MissingDataError(FileNotFoundError):
    """An asset or a lesson of raftviz is missing."""


def asset_path(*parts: str) -> Path:
    """Return the path of a file or folder in ``assets``."""
    return _find("assets", *parts)


def docs_path(*parts: str) -> Path:
    """Return the path of a file or folder in ``docs``."""
    return _find("docs", *parts)


def lesson_path(*parts: str) -> Path:
    """Return the path of a file or folder in ``lessons``."""
    return _find("lessons", *parts)


def _find(*parts: str) -> Path:
    own = os.environ.get(DATA_VARIABLE)
    for root in (Path(own), *_ROOTS) if own else _ROOTS:
        path = root.joinpath(*parts)
        if path.exists():
            return path
    places = " or ".join(str(root) for root in _ROOTS)
    raise MissingDataError(f"{'/'.join(parts)} is missing in {places}. Install raftviz again")

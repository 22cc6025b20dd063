"""The lessons that tests see.

Many tests use a lesson only as material, and know its steps and answers. So raftviz sees a sample course, in which
the small files in ``SAMPLES`` replace those with the same names. Tests of what students really get use the fixture
``shipped``, and must not name a step of the lessons 1 to 19.
"""

import atexit
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path
from tempfile import mkdtemp

import pytest

from raftviz.resources import DATA_VARIABLE
from raftviz.teaching.lessons.library.catalog import LessonFile, read_listed_file
from raftviz.teaching.lessons.parsing.outline import shipped_files

SAMPLES = Path(__file__).parent / "data" / "sample-course"

_CLONE = Path(__file__).resolve().parent.parent


def use_sample_course() -> None:
    """Let this process and its children see the sample course."""
    folder = Path(mkdtemp(prefix="raftviz-course-")).resolve()
    atexit.register(shutil.rmtree, folder, ignore_errors=True)
    shutil.copytree(_CLONE / "lessons", folder / "lessons")
    shutil.copytree(SAMPLES, folder / "lessons", dirs_exist_ok=True)
    os.environ[DATA_VARIABLE] = str(folder)


@contextmanager
def shipped_course() -> Iterator[None]:
    """Let raftviz see the lessons that it comes with."""
    with pytest.MonkeyPatch.context() as patch:
        patch.delenv(DATA_VARIABLE, raising=False)
        yield


@cache
def shipped_lessons() -> list[LessonFile]:
    """Return the lessons and challenges that come with raftviz, beginning with the course."""
    with shipped_course():
        return [read_listed_file(path) for path in shipped_files()]

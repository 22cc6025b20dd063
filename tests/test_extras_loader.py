"""Tests that raftviz works without its extras."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest


@pytest.mark.long
def test_without_the_extras_the_window_plays_a_lesson(clone: Path, tmp_path: Path) -> None:
    for folder in ("raftviz", "assets", "docs", "lessons"):
        shutil.copytree(clone / folder, tmp_path / folder, ignore=shutil.ignore_patterns("extras"))
    table = tmp_path / "raftviz" / "extras_loader" / "__init__.py"
    table.write_text(re.sub(r'.*"raftviz\.extras\..*\n', "", table.read_text("utf-8")), "utf-8")
    program = (
        "from importlib.util import find_spec; assert not find_spec('raftviz.extras')\n"
        "from raftviz.cli.entry_point import main; main()"
    )
    words = ["screenshot", "lesson.png", "--lesson", "a-leader-falls", "--step", "3"]
    result = subprocess.run(
        [sys.executable, "-c", program, *words],
        cwd=tmp_path,
        env=os.environ | {"PYTHONPATH": str(tmp_path)},
        capture_output=True,
        check=False,
    )
    assert b"Traceback" not in result.stderr, result.stderr
    assert (tmp_path / "lesson.png").is_file(), result.stderr

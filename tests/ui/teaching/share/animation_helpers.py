"""Helpers and samples that `test_animation.py` shares with other tests."""

from pathlib import Path

from click.testing import CliRunner, Result
from PIL import Image, ImageSequence

from raftviz.cli.commands import main


def export(*arguments: object) -> Result:
    return CliRunner().invoke(main, ["export", *map(str, arguments)])


def durations_ms(path: Path) -> list[int]:
    with Image.open(path) as animation:
        return [frame.info["duration"] for frame in ImageSequence.Iterator(animation)]

"""Exports animations, and reads the durations of their frames."""

from pathlib import Path

from click.testing import CliRunner, Result
from PIL import Image, ImageSequence

from raftviz.cli.commands import main


def export(*arguments: object) -> Result:
    return CliRunner().invoke(main, ["export", *map(str, arguments)])


def durations_ms(path: Path) -> list[int]:
    with Image.open(path) as animation:
        return [frame.info["duration"] for frame in ImageSequence.Iterator(animation)]

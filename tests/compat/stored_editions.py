"""Finds the files that earlier releases have written, and the results that they have computed. Never change either.

The release 0ecc9d418 has written edition 12 in ``homework-12``, 617546f48 edition 13, 91967e0ec edition 14, and
f08607112 edition 15.
To test a further edition, store files with the same names, and add its number to ``EDITIONS``.
Edition 16, which 8950c632a has written, has only one sample of each kind of work, so it isn't among them.
"""

import json
import shutil
from functools import cache
from pathlib import Path
from typing import Any

import pytest

EDITIONS = (12, 13, 14, 15)

REBUILT_LESSONS = (
    "a-leader-falls",
    "replicating-a-command",
    "repairing-a-follower",
    "who-may-lead",
    "what-is-committed",
    "what-must-be-on-disk",
    "pre-vote-and-check-quorum",
    "snapshots",
)
"""These lessons were rebuilt after edition 15, so no stored place in them has moves to keep."""

SAMPLES = {
    15: {
        *("a-leader-falls", "replicating-a-command", "what-is-committed"),
        *("week", "steps", "three-steps"),
        *("my-raft-in-ten-minutes", "my-stories", "Lesson 6"),
        "my-stage-and-panels",
    }
}
"""The lessons, assignments, plans and slides that each change replays. An edition's other entries are ``long`` tests."""


def _folder(edition: int) -> Path:
    return Path(__file__).parents[1] / "data" / f"homework-{edition}"


@cache
def stored(edition: int, name: str) -> Any:
    """Return the results in one of the JSON files."""
    return json.loads((_folder(edition) / f"{name}.json").read_text(encoding="utf-8"))


def unpacked(edition: int, name: str, folders: pytest.TempPathFactory) -> Path:
    """Return a folder with the files of an archive. All tests share it, so no test may store work there."""
    folder = folders.getbasetemp() / f"edition-{edition}-{name}"
    if not folder.exists():
        shutil.unpack_archive(_folder(edition) / f"{name}.zip", folder)
    return folder


def with_keys(name: str, *keys: str, editions: tuple[int, ...] = EDITIONS) -> pytest.MarkDecorator:
    """Run a test for each ``edition`` and each entry of a JSON file. ``keys`` names a parameter for each level."""
    rows = [((edition,), stored(edition, name)) for edition in editions]
    for _ in keys:
        rows = [((*path, key), value[key]) for path, value in rows for key in value]
    return pytest.mark.parametrize(("edition", *keys), [case(*path) for path, _ in rows])


def case(edition: int, *keys: str) -> Any:
    """Return a test's parameters. They're marked ``long`` if the edition has a sample without any of the keys."""
    is_long = edition in SAMPLES and SAMPLES[edition].isdisjoint(keys)
    return pytest.param(edition, *keys, marks=pytest.mark.long if is_long else ())

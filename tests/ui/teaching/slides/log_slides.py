"""Opens the logs of a cluster, and adds a moment of them as a slide."""

import json
from pathlib import Path

import pytest

from raftviz.core.session.session import Session
from tests.ui.teaching.slides.class_window import choose_in_strip, dialog_of, press
from tests.ui.user import Person

LINES = (
    (0, 1, "became follower at term 1"),
    (0, 2, "became follower at term 1"),
    (0, 3, "became follower at term 1"),
    (2, 1, "became candidate at term 2"),
    (3, 1, "became leader at term 2"),
    (30, 1, "became follower at term 3"),
    (30, 2, "became candidate at term 3"),
    (30, 3, "became follower at term 3"),
    (31, 2, "became leader at term 3"),
    (50, 2, "became follower at term 4"),
)


@pytest.fixture
def logs(person: Person, tmp_path: Path) -> Session:
    for second, server, words in LINES:
        line = {"level": "info", "ts": f"2026-03-04T10:00:{second:02}.000000Z", "logger": "raft"}
        with (tmp_path / f"n{server}.log").open("a") as file:
            line["msg"] = f"{f'a{server}' * 8} {words}"
            print(json.dumps(line, separators=(",", ":")), file=file)
    person.window.opener.open_paths(sorted(map(str, tmp_path.glob("*.log"))))
    assert person.session.branch.time_at(len(LINES)) == 50_000_000
    return person.session


def add_and_open(person: Person, until: str = "") -> None:
    before = person.session
    press(person, "add-slide")
    if until:
        choose_in_strip(dialog_of(person), "run-on", until)
    dialog_of(person).submit()
    person.window.filing.let_go()
    person.window.class_plans.show.open(0, -1)
    assert person.session is not before

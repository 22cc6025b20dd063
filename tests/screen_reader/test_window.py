"""Another process reads and operates the real window through AT-SPI, as a screen reader does."""

import re

import pytest

from tests.desktop_programs import wait_for
from tests.screen_reader.desktop import open_raftviz
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION

PLAN = """---
title: My class
---

- 5 min: Welcome.
- 5 min: [Predict](lesson:mine#who-will-lead).
"""

CUT_LINK = """---
title: A cut link
servers: 3
---
# The cut
```{do}
cut S1 <-> S3
```
```{point} Choose the servers that reach all the others.
servers: all
where: it == S2
because: Each server reaches S2.
```
# End
That is all.
"""

ORCA_QUEUE = 50
"""Orca discards events if more than this number are waiting."""

ORCA_43 = "object:state-changed:focused", "object:property-change:accessible-description"
"""Some of the events for which this version of Orca registers."""
ORCA_45 = *ORCA_43, "object:announcement"
ORCA_46 = *ORCA_45, "object:attributes-changed"


@pytest.fixture(autouse=True)
def no_python_errors(capfd):
    """Fail if raftviz has printed an error and continued, as guarded methods and PySide do."""
    yield
    errors = capfd.readouterr().err
    assert not re.search("Traceback|RuntimeWarning", errors), errors


def has_server(names):
    return any(name.startswith("S1, ") for name in names)


def shown_time(names):
    return next(name for name in names[names.index("Time") :] if re.match(r"\d.*s$", name))


def test_the_home_page_can_be_read():
    with open_raftviz() as reader:
        reader.expect("S1, ")
        names = reader.walk()
        assert has_server(names)
        assert any(name.startswith("Learn Raft · ") for name in names)


def test_the_window_behind_the_home_page_is_built_silently():
    with open_raftviz() as reader:
        reader.expect("S1, ")
        reader.press("ctrl+p")  # The search needs the whole window.
        reader.expect("Results")
        assert not [event for event in reader.events() if event["kind"] == "StateChanged:selected"]


def test_the_search_tells_its_result_without_an_event_for_each_row():
    with open_raftviz("why-agree") as reader:
        reader.expect("Current step")
        reader.press("ctrl+p")
        reader.expect("Results")
        before = len(reader.events())
        reader.press(*"quit", window="^Search")
        reader.expect_at_focus("Quit")
        assert len(reader.events()) - before < ORCA_QUEUE
        reader.expect("Quit")


def test_a_question_can_be_answered_from_what_the_focus_says(tmp_path):
    (tmp_path / "cut.md").write_text(CUT_LINK, encoding="utf-8")
    with open_raftviz(tmp_path / "cut.md") as reader:
        reader.expect("Choose the servers")
        reader.press("Tab")
        reader.expect_at_focus("The link between S1 and S3 is cut")
        reader.press("space")
        reader.expect_at_focus("Marked")
        before = len(reader.events())
        reader.press("Tab", "Return")
        reader.expect_at_focus("Each server reaches S2")
        assert len(reader.events()) - before < ORCA_QUEUE


@pytest.mark.parametrize(
    ("events", "kind"),
    [(ORCA_45, "PropertyChange:accessible-description"), (ORCA_46, "Announcement:")],
)
def test_each_version_of_orca_gets_a_text_in_one_way(tmp_path, events, kind):
    (tmp_path / "cut.md").write_text(CUT_LINK, encoding="utf-8")
    with open_raftviz(tmp_path / "cut.md", events=events) as reader:
        reader.expect("Choose the servers")
        reader.press("Tab")
        reader.expect_at_focus("The link between S1 and S3 is cut")
        reader.press("space")

        def kinds_of_events():
            kinds = [event["kind"] for event in reader.events() if "Marked" in str(event["value"])]
            assert kinds
            return kinds

        assert wait_for(kinds_of_events) == [kind]


def test_a_lesson_can_be_read_after_the_tab_key():
    with open_raftviz("why-agree") as reader:
        reader.expect("S1")
        reader.press(*["Tab"] * 12)
        names = reader.walk()
        assert "S1" in names  # without the role, which this step hides
        assert "Current step" in names


def test_a_playing_cluster_can_be_read_and_a_server_crashed(tmp_path):
    (tmp_path / "three.raft").write_text("raft 1\ncluster 3 seed=7\n", encoding="utf-8")
    with open_raftviz(tmp_path / "three.raft") as reader:
        before = reader.expect("S1, ")

        def walk_at_a_later_time():
            # The name of the time changes once a second, and a walk can be faster.
            names = reader.walk()
            assert shown_time(names) != shown_time(before)
            return names

        assert has_server(wait_for(walk_at_a_later_time))
        reader.act("S2, ", "Crash")
        reader.expect("S2, crashed")


def test_a_slide_can_be_read(tmp_path):
    (tmp_path / "mine.md").write_text(HEAD + CRASH + PREDICTION, encoding="utf-8")
    (tmp_path / "class.plan.md").write_text(PLAN, encoding="utf-8")
    with open_raftviz(tmp_path / "class.plan.md") as reader:
        reader.expect("Slides")
        reader.press("F11", "Next")
        reader.expect("Will S1 lead again?")
        names = reader.walk()
        assert "Will S1 lead again?" in names
        assert has_server(names)

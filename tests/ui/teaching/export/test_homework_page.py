"""What the page of an assignment contains. ``tests/browsers/test_homework_page.py`` uses it with a finger."""

from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

from raftviz.ui.teaching.export.page_html import cover_html
from raftviz.ui.teaching.export.stage_pictures import FINGER_PX
from tests.teaching.lessons import point_lessons, sample_lessons
from tests.teaching.lessons.sample_ideas import CURE
from tests.ui.teaching.export.homework_pages import (
    OWN_LESSON,
    TWO_TASKS,
    WRITES,
    write_homework,
)
from tests.ui.teaching.export.pages import block_of

pytestmark = pytest.mark.usefixtures("qapp")

RIVALS = """
# Rivals

```{do}
timeout S4
timeout S5
```

```{decide}
message: RequestVote S5 -> S4
```
"""


def parts_of(
    folder: Path, items: str = OWN_LESSON, lesson: str = point_lessons.LESSON
) -> list[Any]:
    write_homework(folder / "page.html", items, lesson)
    steps = block_of(folder / "page.html", "data")["items"][0]["variants"][0]["steps"]
    return [part for step in steps for part in step["parts"]]


def drawn_texts(folder: Path, picture: dict[str, Any]) -> list[list[Any]]:
    """Return what each symbol of a picture on the page draws."""
    data = block_of(folder / "page.html", "data")
    symbols = (data["symbols"][data["spots"][spot][0]] for spot in picture["spots"])
    return [[data["parts"][part][1] for part in symbol[5]] for symbol in symbols]


@pytest.mark.slow
def test_servers_messages_and_entries_can_be_tapped(tmp_path):
    asking = [part for part in parts_of(tmp_path) if "question" in part]
    assert [len(part["rest"]["targets"]) for part in asking] == [5, 3, 6]


@pytest.mark.slow
def test_servers_can_be_tapped_on_a_whiteboard(tmp_path):
    parts = parts_of(tmp_path, "- 1 point: [Win](lesson:a-leader-falls#which-server-can-win)")
    assert [target["value"] for target in parts[0]["rest"]["targets"]] == [1, 2, 4, 8, 16]


@pytest.mark.slow
def test_a_finger_fits_on_each_entry_of_a_long_log(tmp_path):
    head = point_lessons.HEAD.replace("1,1,2,2", "1,1" + ",2" * 18)
    lesson = head + point_lessons.ENTRIES.replace("S2 1-4, S4 1-2", "S2 1-20")
    targets = parts_of(tmp_path, lesson=lesson)[0]["rest"]["targets"]
    assert [right["x"] - left["x"] >= FINGER_PX for left, right in pairwise(targets)] == [True] * 19


def test_without_entries_the_rows_show_the_votes(tmp_path):
    step = "# Term\n```{predict} Which server leads?\nanswer: leader\nuntil: any_leader\n```\n"
    lesson = f"---\ntitle: Empty\nservers: 5\ncluster: no_op=off\nshow: voted_for\n---\n{step}"
    picture = parts_of(tmp_path, lesson=lesson)[0]["playback"][-1]
    assert "· voted for S" in str(drawn_texts(tmp_path, picture))


def test_a_prediction_has_no_caption_about_an_earlier_event(tmp_path):
    assert parts_of(tmp_path, lesson=sample_lessons.HEAD + WRITES)[0]["rest"]["caption"] == ""


@pytest.mark.slow
def test_a_candidate_who_is_asked_for_a_vote_sees_its_own_vote(tmp_path):
    lesson = "---\ntitle: Rivals\nservers: 5\nshow: voted_for\n---\n" + RIVALS
    assert "voted for S4" in str(
        drawn_texts(tmp_path, parts_of(tmp_path, lesson=lesson)[0]["rest"])
    )


def test_the_key_is_no_plain_text(tmp_path):
    parts = parts_of(tmp_path, lesson=point_lessons.HEAD + point_lessons.SERVERS)
    assert "three votes" in str(parts)
    assert "three votes" not in (tmp_path / "page.html").read_text(encoding="ascii")


def test_a_highlighted_entry_has_a_frame(tmp_path):
    plain = point_lessons.HEAD + point_lessons.SERVERS
    framed = plain.replace("```{point}", "```{watch}\nhighlight: S2 3\n```\n\n```{point}")
    without, with_frame = (parts_of(tmp_path, lesson=text)[0]["rest"] for text in (plain, framed))
    assert len(with_frame["spots"]) == len(without["spots"]) + 1


def test_a_frame_ends_with_its_passage(tmp_path):
    plain = point_lessons.HEAD + point_lessons.SERVERS
    framed = plain.replace("```{point}", "```{watch}\nhighlight: S2 3\n```\n\n```{point}")
    without, after = (parts_of(tmp_path, lesson=text)[-1]["rest"] for text in (plain, framed))
    assert len(after["spots"]) == len(without["spots"])


def test_a_missing_panel_is_named(tmp_path):
    lesson = f"{point_lessons.HEAD}{point_lessons.SERVERS}\n```{{watch}}\npanels: plots\n```\n"
    assert "Plots" in str(parts_of(tmp_path, lesson=lesson)[0]["texts"])


def test_the_bar_of_an_operation_gets_its_response_only_after_the_answer(tmp_path):
    part = parts_of(tmp_path, lesson=sample_lessons.HEAD + WRITES)[0]
    assert [
        str(picture["panels"]).count("“ok”") for picture in (part["rest"], part["playback"][-1])
    ] == [
        1,
        2,
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Look at the [values](view:state-machines).", "→ 41"),
        ("Look at the [fields](view:inspector).", "x=42"),
        ("Look at the timeline.", "Timeline"),
    ],
)
def test_a_question_has_the_panel_to_which_its_text_refers(tmp_path, text, shown):
    lesson = sample_lessons.HEAD + WRITES.replace("Look at the [bars](view:clients).", text)
    assert shown in str(parts_of(tmp_path, lesson=lesson)[0]["rest"]["panels"])


def test_a_text_between_two_tasks_follows_the_playback_of_the_first(tmp_path):
    parts = parts_of(tmp_path, lesson=sample_lessons.HEAD + WRITES + TWO_TASKS)[2:]
    assert [str(part["texts"]).count("is down") for part in parts] == [0, 1, 1]


def test_committed_entries_keep_their_terms(tmp_path):
    end = parts_of(tmp_path, lesson=sample_lessons.HEAD + WRITES)[-1]["rest"]
    # A state machine with one value has only one figure and one text.
    texts = [symbol for symbol in drawn_texts(tmp_path, end) if len(symbol) > 2]
    # A tile of the committed log has its index instead of its term.
    in_cards = [tile for tile in texts if not str(tile[1]).startswith("#")]
    assert {"t2" in tile for tile in in_cards if {"x=41", "x=42"} & {*tile}} == {True}


@pytest.mark.slow
def test_a_wrong_idea_plays_at_once(tmp_path):
    question = parts_of(tmp_path, lesson=sample_lessons.HEAD + CURE)[0]["question"]
    (story,) = (choice["consequence"] for choice in question["choices"] if "consequence" in choice)
    assert question["playsAtOnce"]
    assert (len(story["playback"]), story["endings"][0]["caption"]) == (3, "The client waits.")


@pytest.mark.slow
def test_a_wrong_belief_has_a_run_that_ends_in_harm(tmp_path):
    question = "```{predict} Can S5 win?\n- [ ] Yes `believes: no_log_check`\n- [x] No\nbecause: Its log is behind.\n```\n"
    part = parts_of(tmp_path, lesson=f"{point_lessons.HEAD}\n# Logs\n\n{question}")[0]
    (wrong,) = (choice for choice in part["question"]["choices"] if "belief" in choice)
    assert wrong["belief"]["playback"][-1]["isHarm"]


@pytest.mark.slow
class TestDecision:
    ITEM = "- 1 point: [Vote](lesson:a-leader-falls#at-most-one-leader)"

    def test_only_the_wrong_answer_has_a_harm(self, tmp_path):
        question = parts_of(tmp_path, self.ITEM)[0]["question"]
        (wrong,) = (choice for choice in question["choices"] if "consequence" in choice)
        assert wrong["value"] not in question["right"]
        assert wrong["consequence"]["endings"][0]["isHarm"]
        assert "wins term" in wrong["consequence"]["diagrams"][0]["words"]

    def test_the_other_servers_appear_only_after_the_answer(self, tmp_path):
        part = parts_of(tmp_path, self.ITEM)[0]
        assert "leader" not in part["rest"]["words"]
        assert "leader" in part["playback"][-1]["words"]

    def test_notes_for_teachers_are_omitted(self, tmp_path):
        assert "Let the students" not in str(parts_of(tmp_path, self.ITEM))


def test_homework_for_the_window_says_how_to_get_raftviz() -> None:
    assert b'id="getting-raftviz"' in cover_html("Week 3", {})


def test_a_step_ends_with_its_lines_of_figure_2(tmp_path):
    lesson = point_lessons.HEAD + point_lessons.SERVERS + "\n```{rules}\nvote-once\n```\n"
    *asking, last = parts_of(tmp_path, lesson=lesson)
    assert "Vote only once per term" not in str(asking)
    assert "Vote only once per term" in str(last["texts"])

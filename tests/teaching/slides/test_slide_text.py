"""Each stop of a slide has one text."""

from pathlib import Path

from raftviz.teaching.slides.class_plan import read_plan
from raftviz.teaching.slides.slide_text import SlideText, slide_text
from tests.teaching.slides.prepared_slides import prepared

LESSON = """---
title: Mine
servers: 3
---

# One

{text}

```{{play}} S1 crashes.
crash S1
```

Two servers remain.
"""


def texts_of(folder: Path, text: str, stops: str = "") -> list[SlideText]:
    (folder / "mine.md").write_text(LESSON.format(text=text), encoding="utf-8")
    plan = f"---\ntitle: A\n---\n\n- 1 min: [A](lesson:mine)\n\n{stops}"
    slide, texts = prepared(read_plan(plan.encode()).slides[0], folder), []
    for stop in slide.stops:
        slide.restore(stop)
        texts.append(slide_text(slide, stop))
    return texts


def test_a_stop_says_only_what_is_new_without_instructions(tmp_path: Path) -> None:
    texts = texts_of(tmp_path, "Three *servers* run. {window: Click a server.}")
    assert texts == [SlideText("Three servers run."), SlideText("S1 crashes. Two servers remain.")]


def test_the_sentence_of_the_teacher_replaces_the_lesson(tmp_path: Path) -> None:
    stops = "  ```{stops}\n  one 1: Mine.\n  ```\n"
    assert texts_of(tmp_path, "Three servers run.", stops)[0] == SlideText("Mine.")


def test_a_list_stands_beside_the_picture(tmp_path: Path) -> None:
    text = texts_of(tmp_path, "- First.\n- Second.")[0]
    assert (text.given_caption, text.is_beside) == ("", True)


def test_a_short_text_stands_where_a_later_long_text_will_stand(tmp_path: Path) -> None:
    stops = f"  ```{{stops}}\n  one 2: {'A long sentence. ' * 50}\n  ```\n"
    first = texts_of(tmp_path, "Three servers run.", stops)[0]
    assert (first.given_caption, first.sentence, first.is_wide) == ("", "Three servers run.", True)


def test_a_sentence_about_a_button_is_omitted(tmp_path: Path) -> None:
    text = "Three servers run. [“Crash”](button:S1 Crash) stops one. All are followers."
    assert texts_of(tmp_path, text)[0].given_caption == "Three servers run. All are followers."


def test_the_lines_of_figure_2_come_with_the_last_stop(tmp_path: Path) -> None:
    first, last = texts_of(tmp_path, "Three servers run.\n```{rules}\nwin\n```")
    assert "Win only with a majority" not in str(first)
    assert "Win only with a majority" in last.blocks[-1].text

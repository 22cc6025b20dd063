"""The labels that a step gives to servers, from the lesson's file to each picture."""

from html import escape
from itertools import combinations

import pytest
from PySide6.QtGui import QImage, QPainter

from raftviz.core.session.detour import Detour
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.parsing.editions import edition_of
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.sharing.shared_run import shared_step
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.stage.model.cards.table import logs_table
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring.frames import cluster_picture
from raftviz.ui.stage.ring.painter import Painter
from raftviz.ui.teaching.lessons.handouts.handout_picture import picture_html
from tests.ui.stage.descriptions import row_words, summary
from tests.ui.teaching.export.pages import everything_in, write_page

DECISION = "```{do}\nreach S1 -> S2\n```\n```{decide}\nmessage: RequestVote S1 -> S2\n```\n"
FIRST_LINE = 11


def text_with(labels="S2: the voter", work=""):
    head = "---\ntitle: T\nseed: 1\nstart: |\n  whiteboard on\n  elect S1\n---\n"
    directive = "" if labels is None else f"```{{labels}}\n{labels}\n```\n"
    return f"{head}# One\nBefore.\n{directive}\nAfter.\n{work}\n# Two\nLook.\n"


def run_with(*parts):
    return LessonRun(read_lesson(text_with(*parts), "t"))


def test_labels_keep_the_edition():
    assert edition_of(text_with().encode()) == edition_of(text_with(None).encode())


def test_labels_keep_the_blocks():
    assert run_with().current.step.blocks == run_with(None).current.step.blocks


def test_labels_end_with_their_step():
    run = run_with()
    run.next()
    assert run.session.moment.staging.labels == ()


def test_spaces_and_capitals_of_a_line_do_not_matter():
    assert run_with(" s3 :  has  #2\n\nS1：L").current.step.labels == ((1, "L"), (3, "has #2"))


@pytest.mark.parametrize(
    ("labels", "offset", "cause"),
    [
        ("", -1, "one line per server"),
        ("the voter", 0, "one line per server"),
        ("S6: L", 0, "unknown server “S6”"),
        ("S1:", 0, "empty"),
        ("S1: \u200b", 0, "empty"),
        ("S1: a\u202eb", 0, "202E"),
        ("S1: the voter of the leader", 0, "the limit is 16"),
        ("S1: L\ns1: M", 1, "two labels"),
        ("S1: L\n```\n```{labels}\nS2: M", 2, "already has"),
    ],
)
def test_a_bad_label_is_an_error_in_its_line(labels, offset, cause):
    with pytest.raises(ScriptError, match=cause) as error:
        run_with(labels)
    assert error.value.line == FIRST_LINE + offset


@pytest.mark.parametrize("work", ["", DECISION])
def test_the_card_and_screen_readers_have_the_label(work):
    state = stage_state(run_with("S2: the voter", work).session.moment)
    row = next(row for row in logs_table(state).rows if row.server == 2)
    for words in (row.head.label, str(row_words(state, row)), summary(state.moment)):
        assert "the voter" in words


@pytest.mark.parametrize("size", [(260, 500), (400, 560), (800, 400)])
def test_labels_and_a_tally_do_not_cover_each_other(size):
    run = run_with("\n".join(f"S{server}: the voter" for server in range(1, 6)))
    picture = cluster_picture(still_frame(run.session.moment), size)
    boxes = [box for _, box in picture.plan.server_labels] + [sign.box for sign in picture.tallies]
    assert len(boxes) == 6
    assert not any(first.touches(second) for first, second in combinations(boxes, 2))


@pytest.mark.parametrize("server", range(1, 6))
@pytest.mark.parametrize("width", range(260, 400, 20))
def test_the_tail_of_a_tally_crosses_no_label(server, width):
    text = text_with(f"S{server}: you").replace("elect S1", f"elect S{server}")
    picture = cluster_picture(
        still_frame(LessonRun(read_lesson(text, "t")).session.moment), (width, 590)
    )
    ((_, label),), (tally,) = picture.plan.server_labels, picture.tallies
    assert not label.meets(tally.tail[:2], tally.tail[2:])


@pytest.mark.parametrize(("label", "count"), [("you", 0), ("the voter", 1)])
def test_the_deciding_server_reads_you_only_once(label, count):
    moment = run_with(f"S2: {label}", DECISION).session.moment
    picture = cluster_picture(still_frame(moment), (400, 560))
    assert [text for text, _ in picture.plan.server_labels] == [label]
    assert picture.server(2).face.lines.count("you") == count


@pytest.mark.usefixtures("qapp")
def test_the_ring_is_painted_again_if_only_a_label_changes():
    painter, images = Painter(LIGHT, "", 1), []
    for labels in ("S2: L", None):
        picture = cluster_picture(still_frame(run_with(labels).session.moment), (400, 400))
        images.append(QImage(400, 400, QImage.Format.Format_RGB32))
        with QPainter(images[-1]) as p:
            painter.paint(p, picture)
    assert images[0] != images[1]


def test_a_detour_from_a_slide_keeps_the_labels():
    assert Detour(run_with().session).moment.staging.label_of(2) == "the voter"


@pytest.mark.usefixtures("qapp")
def test_a_handout_has_a_label_as_text():
    assert escape('"><b>{L}') in picture_html(run_with('S2: "><b>{L}').session.moment)


@pytest.mark.slow
@pytest.mark.usefixtures("qapp")
def test_a_page_has_the_label(tmp_path):
    page = write_page(tmp_path / "a.html", shared_step(run_with().lesson, 0))
    assert '"the voter"' in everything_in(page)

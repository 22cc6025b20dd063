"""Each place that wraps or shortens an author's text can do so in Chinese."""

from PySide6.QtWidgets import QPushButton

from raftviz.core.explain.captions.caption import Caption
from raftviz.core.explain.events.outcomes import Headline
from raftviz.core.explain.events.subject import NO_SUBJECT
from raftviz.teaching.slides.slide_text import _without_buttons
from raftviz.ui.base.theme.geometry import Box, text_width
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.base.widgets.answer_forms import ListForm, SelectedAnswer, choice_button
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.lesson_check.step_height import _text_height
from raftviz.ui.stage.caption.widget import CaptionWidget
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.pieces import NoteLook
from raftviz.ui.stage.model.cards.notes import RowNote
from raftviz.ui.teaching.homework.grade_tables import _heading
from tests.ui.fixed_typeface import FixedTypeface

TEXT = (
    "不会，因为每一台服务器都必须参加投票，而已经崩溃的服务器在重新启动之前无法回答任何投票请求。"
)


def test_an_answer_shows_its_whole_text(qtbot):
    button = choice_button(TEXT)
    qtbot.addWidget(button)
    width_of = button.fontMetrics().horizontalAdvance
    button.resize(width_of(TEXT) // 2, 30)
    button.show()
    lines = QPushButton.text(button).splitlines()
    assert max(map(width_of, lines)) < button.width()
    assert "".join(lines) == TEXT


def test_the_button_that_confirms_names_a_long_answer(qtbot):
    form = ListForm({0: TEXT * 2}, SelectedAnswer(0), print)
    qtbot.addWidget(form)
    assert TEXT in form.confirm.text()


def test_a_caption_without_room_ends_with_an_ellipsis(qtbot):
    qtbot.addWidget(widget := CaptionWidget())
    widget.resize(300, widget.height())
    widget.show_caption(Caption(Headline(TEXT * 9, ""), NO_SUBJECT))
    sentence = widget.headline
    assert sentence.text().startswith(TEXT[:5])
    assert sentence.text().endswith("…")


def test_the_note_of_a_card_has_several_lines():
    look = NoteLook(RowNote((TEXT,)), 12)
    labels = draw_look(look, Box(0, 0, 200, 60), LIGHT, FixedTypeface())
    assert "".join(label.text for label in labels) == TEXT


def test_a_column_of_grades_stays_narrow():
    *lines, _ = _heading(TEXT, 1).splitlines()
    assert max(map(len, lines)) <= 20
    assert "".join(lines) == TEXT


def test_the_estimated_width_has_a_square_for_each_character():
    assert text_width(TEXT, 10) >= 10 * len(TEXT)


def test_the_estimated_height_of_a_step_counts_each_line():
    assert _text_height("票" * 50, 105, (10, 1)) == 5


def test_a_slide_omits_only_the_sentence_about_a_button():
    assert _without_buttons(f"{TEXT}请按[播放](button:play)。{TEXT}") == TEXT * 2


def test_a_sentence_gets_no_second_full_stop():
    assert with_full_stop(TEXT) == TEXT

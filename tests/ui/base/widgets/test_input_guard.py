"""No input field throws away what the user has typed."""

import re

from PySide6.QtWidgets import QToolTip, QWidget

from raftviz.ui.base.widgets.input_guard import TOO_LONG, LimitedField, check_fields

CUTS_TEXT = re.compile(
    r"max_?length\W*[=(:]|inputMask|Q(Int|Double|RegularExpression)Validator", re.IGNORECASE
)


def test_no_field_has_a_limit_that_drops_characters(clone):
    folders = "raftviz/ui", "raftviz/extras/check/window", "raftviz/extras/report/window"
    found = [
        file.name
        for folder in folders
        for file in (clone / folder).rglob("*")
        if file.suffix in (".py", ".js", ".html") and CUTS_TEXT.search(file.read_text("utf-8"))
    ]
    assert found == [], "Let the model refuse the text, or use a LimitedField."


def test_a_text_that_is_too_long_stays_and_the_form_names_the_limit(qtbot):
    form, field = QWidget(), LimitedField(5)
    field.setParent(form)
    qtbot.addWidget(form)
    form.show()
    field.insert("too long")
    assert (check_fields(form), field.text()) == (False, "too long")
    assert QToolTip.text() == TOO_LONG.format(8, 5)
    field.setText("short")
    assert check_fields(form)


def test_a_longer_text_from_a_file_is_acceptable(qtbot):
    field = LimitedField(5, "from a file")
    qtbot.addWidget(field)
    assert field.hasAcceptableInput()

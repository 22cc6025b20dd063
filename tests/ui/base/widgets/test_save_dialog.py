"""Tests of the dialog that asks for the name of a new file."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QComboBox, QFileDialog, QPushButton, QWidget

from raftviz.ui.base.theme.stylesheet import sheet_of
from raftviz.ui.base.theme.theme import DARK, LIGHT
from raftviz.ui.base.widgets.dialog import ConfirmDialog
from raftviz.ui.base.widgets.save_dialog import CANNOT_WRITE, SaveDialog

PICTURES = ("PNG (*.png)", "SVG (*.svg)")


@pytest.fixture
def parent(qtbot):
    widget = QWidget()
    qtbot.addWidget(widget)
    return widget


def visible(parent, kind):
    (dialog,) = (dialog for dialog in parent.findChildren(kind) if dialog.isVisible())
    return dialog


def choose(parent, path, kinds=PICTURES, **options):
    """Choose a name and the last file type. Return a list that receives the names of the saved files."""
    saved = []
    savers = dict.fromkeys(kinds, lambda path: saved.append(path.name))
    SaveDialog(parent, "Save", savers, **options).open(path, kinds[-1])
    visible(parent, QFileDialog).accept()
    return saved


@pytest.mark.parametrize(
    ("typed", "kinds", "name"),
    [
        ("a", PICTURES, "a.svg"),
        ("a.PNG", PICTURES, "a.PNG"),
        ("v1.2", PICTURES, "v1.2.svg"),
        ("a.htm", ["Page (*.html)"], "a.htm"),
        ("a", ["Plans (*.plan.md)"], "a.plan.md"),
        ("a.txt", ["Runs (*.raft)"], "a.txt"),
    ],
)
def test_a_name_gets_a_suffix_only_if_it_needs_one(parent, tmp_path, typed, kinds, name):
    assert choose(parent, tmp_path / typed, kinds) == [name]


@pytest.mark.parametrize(
    ("suffix", "kind"), [(".jpg", "png"), (".mp4", "gif"), (".docx", "pdf"), (".xlsx", "csv")]
)
def test_the_suffix_of_another_format_is_refused(parent, tmp_path, suffix, kind):
    assert choose(parent, tmp_path / f"a{suffix}", [f"Files (*.{kind})"]) == []
    assert visible(parent, ConfirmDialog).question == CANNOT_WRITE.format(suffix)


def test_an_own_file_can_need_its_suffix(parent, tmp_path):
    assert choose(parent, tmp_path / "a.pdf", ["Plans (*.plan.md)"], needs_suffix=True) == []


def test_after_a_refusal_the_dialog_suggests_a_name_that_fits(parent, tmp_path):
    saved = choose(parent, tmp_path / "a.jpg")
    visible(parent, ConfirmDialog).findChild(QPushButton, "rename").click()
    visible(parent, QFileDialog).accept()
    assert saved == ["a.svg"]


@pytest.mark.parametrize(("answer", "names"), [("replace", ["a.svg"]), ("cancel", [])])
def test_an_added_suffix_replaces_a_file_only_after_a_question(parent, tmp_path, answer, names):
    (tmp_path / "a.svg").touch()
    saved = choose(parent, tmp_path / "a")
    visible(parent, ConfirmDialog).findChild(QPushButton, answer).click()
    assert saved == names


@pytest.mark.parametrize("theme", [LIGHT, DARK])
def test_the_list_of_file_types_has_an_arrow(parent, tmp_path, theme):
    parent.setStyleSheet(sheet_of(theme))
    SaveDialog(parent, "Save", dict.fromkeys(PICTURES, print)).open(tmp_path / "a.png")
    image = parent.findChild(QComboBox, "fileTypeCombo").grab().toImage()
    end = range(image.width() - 18, image.width() - 3)
    assert theme.text.lower() in {image.pixelColor(x, image.height() // 2).name() for x in end}


def test_the_only_suffix_is_not_added_without_a_question(parent, tmp_path):
    """The system's own dialog asks only about the typed name."""
    (tmp_path / "a.raft").touch()
    saved = []
    SaveDialog(parent, "Save", {"Runs (*.raft)": saved.append}).open(tmp_path / "a")
    dialog = visible(parent, QFileDialog)
    dialog.fileSelected.emit(dialog.selectedFiles()[0])
    assert (saved, visible(parent, ConfirmDialog).question) == ([], "Replace “a.raft”?")


@pytest.mark.parametrize("ending", [".raft", ".plan.md"])
def test_the_suggested_name_is_unused(parent, tmp_path, ending):
    for name in ("a", "a-2"):
        (tmp_path / f"{name}{ending}").touch()
    SaveDialog(parent, "Save", {f"Files (*{ending})": print}).open(tmp_path / f"a{ending}")
    (suggested,) = visible(parent, QFileDialog).selectedFiles()
    assert suggested.endswith(f"/a-3{ending}")


@pytest.mark.parametrize(
    ("first", "chosen"), [("save", "save"), ("replace", "cancel"), ("discard", "cancel")]
)
def test_enter_never_chooses_an_answer_that_deletes_work(parent, qtbot, first, chosen):
    answered = []
    answers = [(id_, id_, lambda id_=id_: answered.append(id_)) for id_ in (first, "cancel")]
    dialog = ConfirmDialog("Really?", "", answers, parent)
    dialog.open()
    qtbot.keyClick(dialog.focusWidget(), Qt.Key.Key_Return)
    assert answered == [chosen]

"""Orca finds each announcement at the object that has the focus."""

import pytest
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QApplication, QListWidget, QPushButton, QWidget

from raftviz.ui.base.qt.accessibility import Thing, install
from raftviz.ui.base.qt.reader_focus import reader_focus, say_entered, say_selected
from raftviz.ui.base.theme.geometry import Box


class Picture(QWidget):
    """Paints two servers, and contains a button and a list."""

    names = "S1", "S2"

    def __init__(self):
        super().__init__(accessibleName="Picture", accessibleDescription="A link is cut.")
        self.button, self.list = QPushButton("Next", self), QListWidget(self)

    def accessible_things(self):
        return [Thing(name, f"{name}\nup", Box(0, 0, 9, 9), lambda: None) for name in self.names]

    def select(self, name):
        say_selected(self, name)
        QApplication.processEvents()

    def say(self, *texts):
        for text in texts:
            reader_focus().say(self, text)
        reader_focus().deliver()


@pytest.fixture
def picture(qtbot):
    install()
    picture = Picture()
    qtbot.addWidget(picture)
    with qtbot.waitActive(picture):
        picture.show()
        picture.activateWindow()
    picture.setFocus()
    return picture


@pytest.fixture
def sent(monkeypatch):
    """The kind of each event, with the name and the description of its object."""
    events = []

    def record(event):
        texts = QAccessible.Text.Name, QAccessible.Text.Description
        events.append((event.type().name, *map(event.accessibleInterface().text, texts)))

    monkeypatch.setattr(QAccessible, "isActive", lambda: True)
    monkeypatch.setattr(QAccessible, "setActive", lambda _: None)
    monkeypatch.setattr(QAccessible, "updateAccessibility", record)
    return events


@pytest.fixture
def orca_46(monkeypatch):
    monkeypatch.setattr("raftviz.ui.base.qt.reader_focus.reader_speaks_announcements", lambda: True)


@pytest.mark.usefixtures("orca_46")
def test_orca_46_gets_announcements_instead_of_descriptions(picture, sent):
    picture.button.setFocus()
    picture.say("Wrong.")
    picture.say("Wrong.")
    assert sent == [("Announcement", "Next", "")] * 2


@pytest.mark.usefixtures("orca_46")
def test_orca_46_leaves_a_vanished_object_before_an_announcement(picture, sent):
    picture.select("S2")
    picture.names = ("S1",)
    picture.say("Correct.")
    assert sent[1:] == [(kind, "Picture", "A link is cut.") for kind in ("Focus", "Announcement")]


def test_waiting_texts_describe_the_focused_button(picture, sent):
    picture.button.setFocus()
    picture.say("Correct.", "Go on.")
    assert sent == [(kind, "Next", "Correct. Go on.") for kind in ("Focus", "DescriptionChanged")]


def test_a_button_gets_its_own_description_back(picture):
    picture.button.setAccessibleDescription("Opens a step.")
    picture.button.setFocus()
    picture.say("Wrong.")
    picture.say("Correct.")
    picture.setFocus()
    assert picture.button.accessibleDescription() == "Opens a step."


def test_a_text_describes_the_focused_server(picture, sent):
    picture.select("S2")
    picture.say("Correct.")
    assert sent[-1] == ("DescriptionChanged", "S2", "Correct.")


def test_a_waiting_text_does_not_move_to_the_next_server(picture, sent):
    picture.select("S1")
    reader_focus().say(picture, "Marked.")
    picture.select("S2")
    assert sent[-2:] == [("DescriptionChanged", "S1", "Marked."), ("Focus", "S2", "up")]


def test_the_picture_takes_focus_and_text_from_a_vanished_object(picture, sent):
    picture.select("S2")
    picture.names = ("S1",)
    picture.say("Correct.")
    assert sent[1:] == [("Focus", "Picture", "Correct.")]


def test_a_text_is_a_notification_while_a_list_has_the_focus(picture, sent):
    picture.list.setFocus()
    picture.say("Correct.")
    assert sent == [("ObjectShow", "Correct.", "")]


def test_only_the_first_object_describes_an_entered_picture(picture, sent):
    say_entered(picture)
    for name in ("S1", "S1", "S2", "S1"):
        picture.select(name)
    assert [description for *_, description in sent] == ["A link is cut. up", "up", "up"]

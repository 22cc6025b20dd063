"""Helpers and samples that `test_fair_points.py` shares with other tests."""

from raftviz.ui.teaching.homework.item_list import ItemList
from tests.ui.teaching.homework.homework_window import shown
from tests.ui.user import Person


def state(person: Person, number: int):
    person.window.homework.bar.list.click()
    items = shown(person, ItemList)
    items.reject()
    return items.states[number]

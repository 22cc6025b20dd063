"""A batch performs each update of a widget once, in a fixed order."""

import pytest

from raftviz.ui.base.session.view_updates import UpdateOrder, ViewUpdates


class Widgets:
    def __init__(self):
        self.views, self.shown = ViewUpdates(), []

    def show_given_caption(self):
        if not self.views.postpone(self.show_given_caption, UpdateOrder.CAPTION):
            self.shown.append("caption")
            self.show_result()

    def show_result(self):
        if not self.views.postpone(self.show_result, UpdateOrder.RESULT):
            self.shown.append("result")


def test_nested_batches_perform_each_update_once_and_in_order():
    widgets = Widgets()
    with widgets.views.batch():
        with widgets.views.batch():
            widgets.show_result()
            widgets.show_given_caption()
        widgets.show_given_caption()
    assert widgets.shown == ["caption", "result"]


def test_an_error_in_a_batch_loses_no_update():
    widgets = Widgets()

    def fail():
        with widgets.views.batch():
            widgets.show_given_caption()
            raise KeyError

    with pytest.raises(KeyError):
        fail()
    widgets.show_result()
    assert widgets.shown == ["caption", "result", "result"]

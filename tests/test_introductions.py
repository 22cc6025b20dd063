"""The largest packages introduce their words, and the examples in these introductions are true."""

import doctest
import importlib

import pytest

MOST_LINES = 45

INTRODUCED = (
    "cli", "live", "raft",
    "core.analysis", "core.explain.pages", "core.explain.event_words", "core.properties",
    "core.recordings", "core.scenario", "core.session", "core.sim", "core.sim.actions",
    "teaching.slides", "teaching.homework", "teaching.lessons.parsing",
    "teaching.lessons.progress", "teaching.lessons.running",
    "ui.base.widgets", "ui.shell", "ui.stage.diagram.events", "ui.stage.diagram.layout",
    "ui.stage.logs", "ui.stage.model", "ui.stage.model.cards", "ui.stage.ring", "ui.stage.timeline",
    "ui.teaching.slides", "ui.teaching.lessons.column", "ui.teaching.lessons.control",
    "ui.teaching.export",
)  # fmt: skip


@pytest.fixture(params=INTRODUCED)
def package(request):
    return importlib.import_module(f"raftviz.{request.param}")


def test_the_examples_of_an_introduction_give_the_printed_results(package):
    assert doctest.testmod(package, optionflags=doctest.NORMALIZE_WHITESPACE).failed == 0


def test_an_introduction_fits_on_one_screen(package):
    assert len(package.__doc__.splitlines()) <= MOST_LINES

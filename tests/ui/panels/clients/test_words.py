"""The chart of the clients shows the value that was read, even if the bar is short."""

from raftviz.ui.panels.clients.layout import OperationBar, OperationsLayout
from raftviz.ui.panels.clients.model import ChartOperation, SendAttempt
from raftviz.ui.panels.clients.words import placed_words

WIDTH, TEXT = 300.0, 60.0


def lefts(*spans: tuple[float, float]) -> list[float]:
    """Return where the texts of reads begin, if their bars have these ends in one row."""
    read = ChartOperation(0, -1, 1, "get x", [], answer=5, result="42")
    bars = tuple(OperationBar(read, 0, x0, x1, waits=False, tries=()) for x0, x1 in spans)
    placed = [*placed_words(OperationsLayout((-1,), bars, ()), WIDTH, lambda _: TEXT)]
    assert all(read.result in text for _, text, _ in placed)
    return [left for _, _, left in placed]


def test_a_long_bar_contains_its_text() -> None:
    (left,) = lefts((100, 200))
    assert 100 < left < 200 - TEXT


def test_the_text_of_a_short_bar_stands_after_it() -> None:
    (left,) = lefts((100, 110))
    assert 110 < left < WIDTH - TEXT


def test_at_the_end_of_the_chart_the_text_stands_before_the_bar() -> None:
    (left,) = lefts((280, 290))
    assert 0 < left < 280 - TEXT


def test_a_gap_between_two_bars_gets_only_one_text() -> None:
    assert len(lefts((190, 200), (280, 290))) == 1


def test_a_bar_can_say_how_long_the_response_took() -> None:
    sent = [SendAttempt(0, 8_000, 1)]
    read = ChartOperation(0, -1, 1, "get x", sent, 5, 40_000, "42", shows_wait=True)
    bar = OperationBar(read, 0, 0, 100, waits=False, tries=())
    ((_, text, _),) = placed_words(OperationsLayout((-1,), (bar,), ()), WIDTH, lambda _: TEXT)
    assert text == "get x → 42 in 32 ms"

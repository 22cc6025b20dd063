"""Tells a teacher what the class will see after each wrong answer to a decision."""

from collections.abc import Generator
from time import perf_counter

from PySide6.QtWidgets import QWidget

from raftviz.core.session.session import Session
from raftviz.teaching.lessons.model.questions import DecisionQuestion
from raftviz.teaching.lessons.sharing.shared_run import Prediction
from raftviz.teaching.slides.slide_runs import SlideRun
from raftviz.tools.consequences.consequence import Kind, find_consequence
from raftviz.ui.base.widgets.chunked_task import BackgroundTask
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout

_PAUSE_MS = 30
"""The search leaves half of the time to the pictures of the strip."""

_RESULTS: dict[Kind, str] = {"harm": "harm", "delay": "a delay", "none": "no harm or delay"}


class DecisionPreview(QWidget):
    """Searches in the background."""

    def __init__(self) -> None:
        super().__init__()
        self.search = BackgroundTask(self, perf_counter, pause_ms=_PAUSE_MS)
        self.label = text_label(tone="muted")
        self._asked: tuple[object, ...] = ()
        column_layout(self, self.label, margins=0)

    def show_slide_run(self, slide_run: SlideRun | None) -> None:
        """Begin the search if a slide asks a new decision. For other questions, show nothing."""
        prediction = slide_run.prediction if slide_run else None
        if not (slide_run and prediction and isinstance(prediction.question, DecisionQuestion)):
            self.search.stop()
            self._asked = ()
        elif (asked := (prediction.known.count, prediction.question.question)) != self._asked:
            self._asked = asked
            self.label.setText("Trying the wrong answers…")
            self.search.begin(self._searching(slide_run.session, prediction))
        self.setVisible(bool(self._asked))

    def _searching(self, session: Session, prediction: Prediction) -> Generator[None, None, None]:
        posed = prediction.question
        assert isinstance(posed, DecisionQuestion)
        assert posed.decision is not None
        sentences = []
        for answer, words in posed.choices(posed.servers).items():
            if answer != prediction.correct:
                found = yield from find_consequence(
                    session.checker, prediction.asked, posed.decision, int(answer)
                )
                sentences.append(f"The wrong answer “{words}” leads to {_RESULTS[found.kind]}.")
        self.label.setText(" ".join(sentences))

"""Uses the controls of *Outcomes*, and waits for its runs."""

from PySide6.QtWidgets import QApplication, QComboBox, QLabel, QPushButton

from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.session.session import Session
from raftviz.ui.tools.futures.panel import OutcomesView

CRASH = "cluster 5 seed=7\nuntil leader\nat 600ms crash leader\n"


def session_of(text: str) -> Session:
    session = Session.of_scenario(parse_scenario(f"raft 1\n{text}"))
    session.go_to_end()
    return session


def finish(view: OutcomesView) -> None:
    while view.job.runs:
        view.job.look()
    QApplication.processEvents()


def pick(box: QComboBox, text: str) -> None:
    assert box.findText(text) >= 0
    box.setCurrentText(text)
    box.activated.emit(box.currentIndex())


def answers(view: OutcomesView, question: str = "") -> dict[str, QPushButton]:
    """Return the visible counts below the questions that begin with these words, by their titles."""
    found, is_wanted, column = {}, False, view.counts.layout()
    for part in (column.itemAt(at).widget() for at in range(column.count())):
        if part.isHidden():
            continue
        if isinstance(part, QLabel):
            is_wanted = part.text().startswith(question)
        elif is_wanted:
            found |= {it.text().partition(":")[0]: it for it in part.findChildren(QPushButton)}
    return found

"""The workbench's two menus: the list of exercises, and what else the student can do with their code."""

from collections.abc import Callable
from functools import partial

from PySide6.QtGui import QAction
from PySide6.QtWidgets import QMenu, QPushButton

from raftviz.teaching.write_raft.exercises import (
    ERROR,
    EXERCISES,
    MARKS,
    SURVIVED,
    UNTRIED,
    VIOLATES,
    exercise_of,
)
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.plain_text import literal
from raftviz.ui.teaching.write_raft.controller import LabController
from raftviz.ui.teaching.write_raft.version_list import VersionList


def menu_button(id_: str, tip: str, fill: Callable[[QMenu], None]) -> QPushButton:
    """Return a button whose menu is filled each time it opens."""
    button = QPushButton()
    button.setObjectName(id_)
    button.setToolTip(tip)
    button.setAccessibleDescription(tip)
    menu = QMenu(button)
    menu.aboutToShow.connect(menu.clear)
    menu.aboutToShow.connect(partial(fill, menu))
    button.setMenu(menu)
    return button


def fill_exercises(lab: LabController, menu: QMenu) -> None:
    """List the exercises with their states, and then the file's other rules."""
    lab.keeper.save()
    numbers = {rule: f"{number}. " for number, rule in enumerate(EXERCISES, 1)}
    for rule in dict.fromkeys([*EXERCISES, *(lab.file.rules if lab.file else ())]):
        mark, state = _state_of(lab, rule)
        title = f"{MARKS[mark]}  {numbers.get(rule, '')}{exercise_of(rule).title}\t{state}"
        action = _add(menu, title, partial(lab.choose, rule))
        if rule == lab.rule:
            menu.setDefaultAction(action)
            menu.setActiveAction(action)


def _state_of(lab: LabController, rule: str) -> tuple[str, str]:
    """Return a key of ``MARKS`` and the words for an exercise's state."""
    if rule in lab.solved:
        return SURVIVED, "solved"
    if lab.file is None or not lab.file.code(rule).strip():
        return UNTRIED, ""
    outcome = lab.attacks.outcome_of(rule)
    if outcome and not outcome.is_earlier and outcome.result.verdict in (VIOLATES, ERROR):
        return VIOLATES, "failed"
    return UNTRIED, "started"


def fill_file_menu(context: AppContext, menu: QMenu) -> None:
    """List the commands for the student's file."""
    lab, check = context.get(LabController), context.actions["check-implementation"]
    lab.keeper.save()
    file = lab.file
    if file is not None:
        versions = _add(
            menu, "Earlier versions…", lambda: context.open_dialog(VersionList(context))
        )
        versions.setEnabled(file.is_editable(lab.rule))
        _add(menu, "Open in my own editor", lab.open_own_editor)
    _add(menu, "Open another file…", lab.files.ask_to_open)
    _add(menu, "New file…", partial(lab.files.ask_for_name, "New file", lab.create_file))
    menu.addSeparator()
    if file is not None:
        _add(menu, f"{'Restart' if lab.cluster.is_shown else 'Run'} my cluster", lab.show_cluster)
        written = file.rules.get(lab.rule)
        duel = _add(menu, "Start a duel with this function", lab.offer_duel)
        duel.setEnabled(bool(written and written.is_written and not file.fault))
    _add(menu, check.text(), check.trigger)


def _add(menu: QMenu, text: str, run: Callable[[], object]) -> QAction:
    action = menu.addAction(literal(text))
    action.triggered.connect(lambda _=False: run())
    return action

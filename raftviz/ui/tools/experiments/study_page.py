"""The page *Try a setting*, on which the user chooses a ready study and drags its sliders."""

from functools import partial

from PySide6.QtWidgets import QSizePolicy, QWidget

from raftviz.core.properties.checker import Checker
from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.session.session import Session
from raftviz.files.session_file import SessionFile
from raftviz.system.generators import result_of
from raftviz.tools.experiments.studies import SliderStudy, shipped_studies, typical_study
from raftviz.tools.experiments.sweep import StudyResult
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.session.modes import Mode
from raftviz.ui.base.theme.theme import LIGHT, Theme
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import READING_SCALE, text_label
from raftviz.ui.base.widgets.layouts import add_items, column_layout, row_layout
from raftviz.ui.base.widgets.panel import View, shrinking_area
from raftviz.ui.tools.experiments.study_controller import StudyController
from raftviz.ui.tools.experiments.study_sliders import StudySliders
from raftviz.ui.tools.experiments.study_view import StudyView, timeline_key

_CLICK = "Click the timeline to watch that moment."


class StudySheet(QWidget):
    """One study: its sliders and its curve on the left, and its texts and timelines on the right."""

    def __init__(self, study: SliderStudy) -> None:
        super().__init__()
        self.controller = StudyController(study, parent=self)
        self.sliders = StudySliders(self.controller)
        self.view = StudyView(self.controller, places_curve=False)
        left, right = QWidget(), QWidget()
        column = column_layout(left, self.sliders, None, margins=(0, 0, 6, 0), spacing=4)
        if (curve := self.view.curve) is not None:
            curve.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Maximum)
            add_items(column, 8, (curve, 100), curve.caption)
        column_layout(
            right,
            text_label(study.about, scale=READING_SCALE),
            (self.view, 1),
            text_label(f"{timeline_key(study)} {_CLICK}", tone="muted"),
            text_label(f"What the model leaves out: {study.omits}", tone="muted"),
            margins=(0, 0, 6, 0),
        )
        self._area = shrinking_area(right)
        row_layout(self, (shrinking_area(left), 3), (self._area, 7), margins=0, spacing=24)
        self.setFocusProxy(self.sliders)
        for button in (self.view.keep_button, self.view.remove_button):
            button.clicked.connect(lambda: self.setFocus())  # noqa: PLW0108 - drops the argument
        self.controller.moved.connect(self._scroll_to_run)

    def _scroll_to_run(self) -> None:
        """Show the current run, which a kept run can push out of a low window."""
        self._area.ensureWidgetVisible(self.view.timeline, 0, 0)


class StudyPage(View):
    """Shows one of the ready studies. Each study keeps its positions and its comparison."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context, self._theme = context, LIGHT
        self._studies = {name: typical_study(name) for name in shipped_studies()}
        self._sheets: dict[str, StudySheet] = {}
        self._watched: Session | None = None
        """The run that this page has opened, until the user returns to the page."""
        self.buttons = {
            name: small_button(name, study.title, partial(self.choose, name), "")
            for name, study in self._studies.items()
        }
        row = FlowRow(*self.buttons.values(), spacing=4)
        self._column = column_layout(self, row, margins=(12, 6, 6, 10), spacing=14)
        self.choose(next(iter(self._studies)))

    def choose(self, name: str) -> None:
        """Show the ready study with this name."""
        for other, button in self.buttons.items():
            button.setCheckable(True)
            button.setChecked(other == name)
        for sheet in self._sheets.values():
            sheet.hide()
        if name not in self._sheets:
            sheet = self._sheets[name] = StudySheet(self._studies[name])
            sheet.view.open_wanted.connect(self._open_run)
            self._column.addWidget(sheet, 1)
        self.sheet = self._sheets[name]
        self.sheet.view.set_theme(self._theme)
        self.sheet.show()
        self.setFocusProxy(self.sheet)
        self.setFocus()

    def show_session(self, session: Session) -> None:
        """Do nothing, because a study does not depend on the open session."""

    def set_theme(self, theme: Theme) -> None:
        """Apply the colors of ``theme``."""
        self._theme = theme
        self.sheet.view.set_theme(theme)

    def show_seen(self, *, seen: bool) -> None:
        """Pause the open run, because this page hides its stage and its play bar."""
        if seen:
            self._watched = None
            self._context.controller.pause()

    def _open_run(self, result: StudyResult, time_us: int) -> None:
        """Open a copy of a run, so that the user's actions do not change the timelines on this page."""
        title = f"{result.study.title} ({result.study.positions_text(result.positions)})"
        session = Session.of_player(result.runner, Checker(result.history))
        session.title = title
        session.seek(time_us)
        file, opener = SessionFile(session), self._context.get(SessionOpener)
        result_of(file.writing())
        open_copy = partial(opener.open_text, file.written, "the run", self._show_stage, tells=True)
        opener.leave_lesson_to("watch this run", "Watch run", open_copy)

    def _show_stage(self) -> None:
        context = self._context
        context.controller.pause()
        context.show_panel(PanelId.CLUSTER)
        self._watched = context.controller.session
        back = partial(context.show_panel, PanelId.TRY_A_SETTING)
        context.modes.enter(
            Mode(
                "Back to “Try a setting”", lambda: context.controller.session is self._watched, back
            )
        )
        context.update_actions()

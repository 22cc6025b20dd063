"""The random and the exhaustive search for the changes on the page. They run in another process."""

from collections.abc import Callable

from PySide6.QtWidgets import QWidget

from raftviz.system.plurals import counted
from raftviz.tools.search.exhaustive.bounds import default_bounds
from raftviz.tools.search.results import SHRINKING, SearchFinding, SearchProgress, stopped
from raftviz.tools.search.run_plan import NO_VARIANT, VARIANT_SEPARATOR
from raftviz.tools.search.search_process import SearchFailed, SearchRequest
from raftviz.ui.base.files.controller import Then, nothing
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.widgets.background_job import BackgroundJob, ThinProgressBar
from raftviz.ui.base.widgets.buttons import link_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.panels.rules.choice import Changes

NO_PROOF = "Finding nothing doesn't prove that the rules are safe."


class SearchStrip(QWidget):
    """The progress and the result of a search. Without a search, it is hidden."""

    def __init__(self, context: AppContext, is_secret: Callable[[], bool]) -> None:
        super().__init__()
        self._context, self.is_secret = context, is_secret
        self.job = BackgroundJob()
        self.job.setParent(self)
        self.job.progressed.connect(self._show_progress)
        self.job.ended.connect(self._end)
        self.finding: SearchFinding | None = None
        """The counterexample that the last search has found."""
        self._request, self._progress = SearchRequest(NO_VARIANT), SearchProgress()
        self._opens_result = False
        self.told, self.bar = text_label(), ThinProgressBar("Search progress")
        self.bar.setRange(0, 0)
        self.stop_button = link_button("Stop the search", self.stop)
        self.open_button = link_button("Open the counterexample", self.open_found)
        self.share_button = link_button(
            "Export web page…", lambda: self.open_found(context.actions["share"].trigger)
        )
        buttons = self.stop_button, self.open_button, self.share_button
        for button in buttons:
            button.setProperty("accent", "true")
        column_layout(self, self.bar, self.told, FlowRow(*buttons), margins=0, spacing=4)

    def begin(self, changes: Changes, *, exhaustive: bool, opens_result: bool = False) -> None:
        """Search for a run in which these changes violate a property."""
        variant = VARIANT_SEPARATOR.join(changes) or NO_VARIANT
        self._request = SearchRequest(variant, exhaustive, *default_bounds(changes))
        self.finding, self._progress, self._opens_result = None, SearchProgress(), opens_result
        self.job.begin(self._request)
        self._show("Starting the search…")

    def stop(self) -> None:
        """Stop the search, but keep the shortest counterexample that it has found so far."""
        self.job.stop()
        self._opens_result = False
        self._end(stopped(self._progress, self._request.variant))

    def clear(self) -> None:
        """Stop the search and remove its result, because they are about other changes."""
        self.job.stop()
        self.finding = None
        self._show("")

    def open_found(self, then: Then = nothing) -> None:
        """Open the counterexample, and then call ``then``."""
        opener, finding = self._context.get(SessionOpener), self.finding
        if finding is not None:
            opener.leave_lesson_to(
                "open the counterexample", "Open", lambda: opener.open_found(finding, then)
            )

    def _show(self, text: str) -> None:
        self.told.setText(text)
        self.setVisible(bool(text))
        for widget in (self.bar, self.stop_button):
            widget.setVisible(self.job.runs)
        for button in (self.open_button, self.share_button):
            button.setVisible(self.finding is not None)
        self._context.update_actions()

    def _show_progress(self, progress: SearchProgress) -> None:
        self._progress = progress
        if progress.phase == SHRINKING:
            words = "Found a violation. Removing unnecessary actions"
            words += f": {counted(progress.acts, 'action')} left." if progress.acts else "…"
        elif self._request.exhaustive:
            states, steps = counted(progress.states, "state"), counted(progress.depth, "step")
            words = f"Explored {states}, up to {steps} from the start."
        else:
            words = f"Tried {counted(progress.runs, 'run')}. The search takes up to a minute."
        self.told.setText(words)

    def _end(self, news: SearchFinding | SearchFailed) -> None:
        if self.is_secret():  # The result could answer an open question.
            self.clear()
            return
        if isinstance(news, SearchFailed):
            self._show(with_full_stop(f"The search failed: {news.sentence}"))
        else:
            self.finding = news if news.found else None
            self._show(news.says if news.found else f"{news.says} {NO_PROOF}")
        if not self.isVisible():
            self._context.controller.show_status(self.told.text())
        if self._opens_result:
            self.open_found()

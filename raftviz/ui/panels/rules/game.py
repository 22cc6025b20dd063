"""*Break it yourself* and *Compare with Raft*: the runs in which a user tries a changed rule."""

from collections.abc import Iterable
from functools import partial

from PySide6.QtCore import QObject

from raftviz.core.reference.panel_titles import PanelId
from raftviz.tools.search.verdict.level import Level
from raftviz.tools.search.verdict.model import Safety, VerdictAnswer
from raftviz.tools.search.verdict.story import story_beside_raft
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.panels.rules.level_bar import LevelBar


class RuleGame(QObject):
    """Opens these runs, and knows which changes the user has broken."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context.window)
        self._context = context
        self.bar: LevelBar | None = None
        """The goal above the stage. It exists after the first ``start``."""

    @staticmethod
    def can_start(answer: VerdictAnswer) -> bool:
        """Return whether moves on the whiteboard are known that do harm with the changes of an answer."""
        story = answer.story
        return answer.safety is Safety.UNSAFE and story is not None and not story.is_timed

    def is_solved(self, changes: Iterable[str]) -> bool:
        """Return whether the user has ever done harm with exactly these changes."""
        return _level_name(changes) in self._context.preferences.solved_rules

    def start(self, answer: VerdictAnswer) -> None:
        """Open a whiteboard with the changes of an answer, for which ``can_start`` holds."""
        story = answer.story
        assert story is not None

        def begin() -> None:
            if self.bar is None:
                self.bar = LevelBar(self._context)
                self.bar.solved.connect(self._keep_tick)
            self._context.controller.end()
            self.bar.begin(Level(story))

        self._context.get(SessionOpener).open_text(story.setup, "the whiteboard", begin)

    def _keep_tick(self) -> None:
        changes = self._context.controller.session.history.settings.variants
        if not self.is_solved(changes):
            self._context.preferences.solved_rules += (_level_name(changes),)

    def beside_raft(self, answer: VerdictAnswer) -> None:
        """Open the story of an answer beside the same actions with Raft's rules."""
        assert answer.story is not None
        context = self._context

        def lead_back() -> None:
            context.controller.comparing.way_back = partial(context.show_panel, PanelId.RULES)

        context.get(SessionOpener).open_text(
            story_beside_raft(answer.story), "the story", lead_back
        )


def _level_name(changes: Iterable[str]) -> str:
    return "; ".join(sorted(changes))

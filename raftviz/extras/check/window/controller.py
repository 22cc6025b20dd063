"""Performs what the user asks of a check: choosing the program, and watching its findings."""

from pathlib import Path

import attrs
from PySide6.QtCore import QObject, Signal

from raftviz.core.reference.panel_titles import PanelId
from raftviz.core.reference.variant_pages import description_parts
from raftviz.extras.check.report import Finding, Report
from raftviz.extras.check.report_text import summary
from raftviz.extras.check.window.dialog import TargetDialog
from raftviz.extras.check.window.runs import CheckRuns
from raftviz.extras.check.window.target import CheckTarget
from raftviz.files.session_file import SessionFile
from raftviz.files.trace_files import RecordingOpening
from raftviz.raft.variants import VARIANTS
from raftviz.system.atomic_write import write_atomically
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.tools.search.verdict.story import story_beside_raft
from raftviz.ui.base.activities import (
    WRITE_RAFT,
    Activities,
    Activity,
)
from raftviz.ui.base.files.controller import DocumentController
from raftviz.ui.base.files.editor import edit_file
from raftviz.ui.base.files.session_opener import SessionOpener
from raftviz.ui.base.files.trust import ask_to_run
from raftviz.ui.base.session.app_context import AppContext


class CheckController(QObject):
    """Starts checks of the user's program, and opens their findings on the stage."""

    changed = Signal()
    """Emitted when the panel must show something else."""

    def __init__(self, context: AppContext, parent: QObject) -> None:
        super().__init__(parent)
        self._context = context
        self._filing, self._opener = context.get(DocumentController), context.get(SessionOpener)
        self.runs = CheckRuns(self)
        self.runs.changed.connect(self.changed)
        self.runs.ended.connect(self._tell_verdict)
        self.effects: dict[str, str] = {}
        """What a variant can cause, for the variants about which the user has asked."""
        self.editor_note = ""
        """How to open the mapping file without raftviz, until the next report."""

    # Choose the program

    def ask_for_target(self) -> None:
        """Ask which program to check, and suggest the previous one."""
        last = next(iter(self._confirmed()), None)
        self._context.open_dialog(TargetDialog(last, self.check, self._context.window))

    def check(self, target: CheckTarget) -> None:
        """Check a program. If the user has not confirmed it yet, first ask whether it can run."""
        if any(map(target.runs_same_code, self._confirmed())):
            self._begin(target)
            return
        ask_to_run(
            self._context.window,
            target.name,
            target.folder,
            "this program now, and again whenever you save one of its files",
            lambda: self._begin(target),
        )

    def _confirmed(self) -> list[CheckTarget]:
        known = map(CheckTarget.from_text, self._context.preferences.own_programs)
        return [target for target in known if target is not None]

    def _begin(self, target: CheckTarget) -> None:
        self._context.preferences.add_own_program(target.text)
        self.runs.begin(target)
        self._context.get(Activities).begin_exercise()
        self._context.show_panel(PanelId.WRITE_RAFT)

    def check_again(self) -> None:
        """Check the same program again."""
        if self.runs.target is not None:
            self.runs.begin(self.runs.target)

    def close(self) -> None:
        """Stop checking the program, so that the panel shows the exercises."""
        self.runs.close()

    def let_go(self) -> None:
        """End all processes, because the window closes."""
        self.runs.let_go()

    def _tell_verdict(self, report: Report) -> None:
        """Show the verdict in the status bar, because the panel can be hidden."""
        self.editor_note = ""
        self._context.controller.show_status(summary(report))
        self.changed.emit()

    # Correct the mapping

    def edit_mapping(self) -> None:
        """Open the mapping file in the user's editor. If there is none, first save raftviz's draft."""
        target, report = self.runs.target, self.runs.report
        if target is None or report is None:
            return
        if target.mapping is not None and target.mapping.is_file():
            self.editor_note = edit_file(target.mapping)
            self.changed.emit()
            return
        self._context.ask_for_new_file(
            "Save mapping",
            "Mapping files (*.toml)",
            str(target.folder / "raftviz-mapping.toml"),
            lambda path: self._context.save_file(
                path, lambda: self._save_draft(attrs.evolve(target, mapping=path), report.mapping)
            ),
        )

    def _save_draft(self, target: CheckTarget, draft: str) -> None:
        assert isinstance(target.mapping, Path)
        write_atomically(target.mapping, draft.encode())
        self._context.preferences.add_own_program(target.text)
        self.runs.follow(target)
        self.edit_mapping()

    # Watch a finding

    def watch(self, finding: Finding) -> None:
        """Play the messages that show a finding."""
        from raftviz.extras.check.recording import recording_of  # noqa: PLC0415 - slow to import

        opening = RecordingOpening(finding.situation, recording_of(finding))

        def show() -> None:
            opening.session.seek(0)
            with self._context.get(Activities).within(WRITE_RAFT):
                self._filing.take(SessionFile(opening.session))
            self._context.show_panel(PanelId.WRITE_RAFT)
            self._context.controller.play()

        self._filing.keep_before(lambda: self._opener.read(opening, "the recording", show))

    def _play_story(self) -> None:
        """Play the story that has opened. When its comparison closes, the findings return."""
        controller, activities = self._context.controller, self._context.get(Activities)
        controller.comparing.way_back = lambda: activities.resume(Activity.EXERCISE)
        controller.play()

    def show_effect(self, name: str) -> None:
        """Say what a variant can cause, and play the story of its verdict."""
        verdict, effect = stored_verdict([name]), description_parts(VARIANTS[name])[2]
        if verdict is None or verdict.story is None:
            remark = "This bug only slows the cluster down, so there's no run to watch."
        else:
            remark = "This run shows raftviz's own servers, not your program."
            text = story_beside_raft(verdict.story)
            self._opener.open_text(text, "the story", self._play_story)
        self.effects[name] = f"{effect} {remark}"
        self.changed.emit()

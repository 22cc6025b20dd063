"""The list from which a student brings back an earlier version of a function."""

from functools import partial

from raftviz.teaching.write_raft.code_history import ATTACKED, OUTSIDE, SOLVED, TYPED, CodeVersion
from raftviz.ui.base.files.recent_menu import short_time
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.widgets.buttons import push_button, small_button
from raftviz.ui.base.widgets.dialog import ScrollingDialog
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import row_layout
from raftviz.ui.teaching.write_raft.controller import LabController

_TITLES = {
    SOLVED: "Solved",
    ATTACKED: "Attacked",
    TYPED: "Typed here",
    OUTSIDE: "Read from the file",
}
_NONE_YET = "There are no earlier versions yet. raftviz keeps one whenever your code is attacked or replaced."


class VersionList(ScrollingDialog):
    """Shows the earlier versions of the shown function, the latest first."""

    def __init__(self, context: AppContext) -> None:
        self._lab = lab = context.get(LabController)
        super().__init__(f"Earlier versions of {lab.rule}", context.window, width=600)
        self.versions = lab.file.earlier_versions(lab.rule) if lab.file else []
        about = "If you bring one back, your current code will be kept here, too."
        close = push_button("Close", self.reject)
        self.fill(text_label(about if self.versions else _NONE_YET), foot=(None, close))
        for version in self.versions:
            title = _TITLES[version.kind]
            title += f", {short_time(version.time_s)}" if version.time_s else ""
            button = small_button("bring-back", "Bring back", partial(self._choose, version), "")
            button.setAccessibleDescription(f"{title}: {version.code}")
            code = text_label(version.code.rstrip())
            code.setFont(mono_font(CODE_POINTS))
            self.fill(8, row_layout(None, (text_label(title, bold=True), 1), button), code, foot=())
        self.fill(None, foot=())
        close.setDefault(True)

    def _choose(self, version: CodeVersion) -> None:
        self.accept()
        self._lab.bring_back({version.rule: version.code})

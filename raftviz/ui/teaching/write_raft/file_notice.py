"""The note below the editor that says why the student's code isn't saved or isn't running."""

import re
from collections.abc import Callable
from functools import partial

import attrs
from PySide6.QtWidgets import QWidget

from raftviz.system.word_lists import listed
from raftviz.ui.base.widgets.buttons import small_button
from raftviz.ui.base.widgets.flow_row import FlowRow
from raftviz.ui.base.widgets.labels import text_label
from raftviz.ui.base.widgets.layouts import column_layout
from raftviz.ui.base.widgets.plain_text import with_full_stop
from raftviz.ui.teaching.write_raft.controller import LabController

NO_PRINTING = (
    "print() shows nothing here, because your function runs thousands of times. "
    "To see a value, use “raise ValueError(value)”."
)
_PRINTS = re.compile(r"^[^#\n]*\bprint\(", re.MULTILINE)


@attrs.frozen
class _Notice:
    """``buttons`` has the ids of the buttons."""

    text: str = ""
    buttons: tuple[str, ...] = ()
    tone: str = "broken"


class FileNotice(QWidget):
    """Shows the most urgent problem with the file or the shown function, and what to do about it."""

    def __init__(self, lab: LabController) -> None:
        super().__init__()
        self._lab = lab
        self._shown: _Notice | None = None
        self._content = QWidget()
        self._column = column_layout(self, self._content, margins=0)
        files = lab.files
        self._buttons: dict[str, tuple[str, Callable[[], object]]] = {
            "open-own-file": ("Open my file", files.open_usual_file),
            "own-editor": ("Open in my own editor", lab.open_own_editor),
            "other-file": ("Open another file…", files.ask_to_open),
            "restore-file": ("Restore the file", lab.keeper.create),
            "save-copy": (
                "Save a copy…",
                partial(files.ask_for_name, "Save a copy", lab.save_copy),
            ),
            "bring-back": ("Bring my code back", partial(self._answer, wants_it_back=True)),
            "keep-file": ("Continue without it", partial(self._answer, wants_it_back=False)),
        }

    def _answer(self, *, wants_it_back: bool) -> None:
        if file := self._lab.file:
            replaced, file.replaced = file.replaced, {}
            self._lab.bring_back(replaced if wants_it_back else {})
            self._lab.changed.emit()

    def refresh(self, *, tells_mistake: bool) -> None:
        """Show the present problem. A syntax error only counts if the student has asked for an attack."""
        notice = _notice(self._lab, tells_mistake=tells_mistake)
        if notice == self._shown:
            return
        self._shown = notice
        parts: list[QWidget] = [text_label(notice.text, tone=notice.tone)]
        if notice.buttons:
            buttons = (small_button(id_, *self._buttons[id_], "") for id_ in notice.buttons)
            parts.append(FlowRow(*buttons))
        self._content.hide()
        self._content.deleteLater()
        self._content = QWidget()
        column_layout(self._content, *parts, margins=0, spacing=6)
        self._column.addWidget(self._content)
        self._content.show()
        self.setAccessibleName(notice.text)
        self.setVisible(bool(notice.text))


def _notice(lab: LabController, *, tells_mistake: bool) -> _Notice:
    file, rule = lab.file, lab.rule
    if file is None:
        return _Notice("Open your file to start writing.", ("open-own-file",), tone="")
    name = file.path.name
    if file.fault:
        text = f"{_sentence(file.fault, name)} What you type here is kept until the file is fixed."
        return _Notice(f"{text} {lab.editor_note}".strip(), ("own-editor", "other-file"))
    if tells_mistake and (mistake := file.mistakes.get(rule)):
        return _Notice(f"Line {mistake.line}: {with_full_stop(str(mistake))}")
    if file.write_error:
        text = f"{_sentence(file.write_error, name)} Your code is kept, but it can't run until it's saved."
        return _Notice(text, ("save-copy",))
    if file.replaced:
        text = f"{name} no longer has the code you typed here for {listed([*file.replaced])}."
        return _Notice(text, ("bring-back", "keep-file"), tone="")
    return _remark(lab)


def _remark(lab: LabController) -> _Notice:
    """Return what's worth knowing about a file that nothing keeps from being saved."""
    file, rule = lab.file, lab.rule
    assert file is not None
    name = file.path.name
    if file.is_deleted:
        text = f"{name} was moved or deleted. If you keep typing, raftviz will create it again."
        return _Notice(text, ("restore-file", "other-file"))
    if lab.editor_note:
        return _Notice(lab.editor_note, tone="")
    if not file.is_editable(rule):
        text = f"{name} defines {rule} without “def”, so you can only change it in your own editor."
        return _Notice(text, ("own-editor",), tone="")
    if lab.cluster.is_shown and lab.cluster.failures:
        failed, failure = next(iter(lab.cluster.failures.items()))
        return _Notice(
            f"Line {failure.line}: {with_full_stop(failure.message)} Your cluster will use Raft's "
            f"own {failed} until you save again."
        )
    if file.function(rule).is_repeated:
        text = f"{name} defines {rule} more than once. This is the last one, which Python uses."
        return _Notice(text, tone="muted")
    return _Notice(NO_PRINTING, tone="muted") if _PRINTS.search(file.code(rule)) else _Notice()


def _sentence(clause: str, name: str) -> str:
    """Turn an error's text into a sentence, without changing the case of the file's name."""
    return with_full_stop(clause if clause.startswith(name) else clause[0].upper() + clause[1:])

"""The text field of the lesson editor."""

from PySide6.QtGui import QTextCursor

from raftviz.teaching.lessons.parsing.outline import front_matter_lines, split_title, step_headings
from raftviz.ui.base.widgets.numbered_text import NumberedTextEdit


class LessonTextEdit(NumberedTextEdit):
    """Edits the text of a lesson."""

    def __init__(self) -> None:
        super().__init__("Lesson text")

    def insert_part(self, part: str, step: str | None = None) -> None:
        """Insert text at the end of the step with the title ``step``. The user can undo this.

        If there is no such step, use the step that contains the cursor.
        """
        lines = self.source.split("\n")
        # A line of the front matter can begin with “#”, too.
        front = front_matter_lines(lines)[1]
        headings = [(line, split_title(text)[0]) for line, text in step_headings(lines, front)]
        line = max(self.textCursor().blockNumber() + 1, headings[0][0] if headings else 0)
        line = next((start for start, title in headings if title == step), line)
        end = next((start - 1 for start, _ in headings if start > line), len(lines))
        while end > 1 and not lines[end - 1].strip():
            end -= 1
        cursor = self.cursor_at(end)
        cursor.movePosition(QTextCursor.MoveOperation.EndOfBlock)
        cursor.insertText(f"\n\n{part.strip()}")
        self.go_to(cursor)

"""Shows texts exactly as they are written, without interpreting HTML in them.

By default, Qt interprets text that looks like HTML, and loads the files to which the HTML refers.
Names and notes can come from untrusted files, so this would be unsafe.
"""

from PySide6.QtGui import Qt
from PySide6.QtWidgets import QApplication, QLabel

PLAIN_SHEET = """
QLabel, QToolTip { qproperty-textFormat: PlainText; }
QLabel[html="true"] { qproperty-textFormat: RichText; }
"""


def install() -> None:
    """Make all labels and tooltips show plain text by default. A second call has no effect."""
    application = QApplication.instance()
    if isinstance(application, QApplication) and PLAIN_SHEET not in application.styleSheet():
        application.setStyleSheet(PLAIN_SHEET)


def set_html(label: QLabel, html: str) -> None:
    """Show HTML in a label. The caller must escape all text from files."""
    _set(label, html, Qt.TextFormat.RichText)


def set_plain(label: QLabel, text: str) -> None:
    """Show plain text in a label, even if the label showed HTML before."""
    _set(label, text, Qt.TextFormat.PlainText)


def _set(label: QLabel, text: str, form: Qt.TextFormat) -> None:
    label.setProperty("html", form is Qt.TextFormat.RichText)  # The style sheet uses this property.
    if label.textFormat() is not form:
        label.clear()
        label.setTextFormat(form)
    label.setText(text)


def literal(text: str) -> str:
    """Escape “&” in the text of a button, a tab, a menu entry or the label of a field.

    Otherwise, Qt would use the next letter as a shortcut. ``WrappingButton`` and the functions that
    create buttons and labels escape their text themselves.
    """
    return text.replace("&", "&&")


def with_full_stop(words: str) -> str:
    """If a text does not end with a punctuation mark, add a full stop."""
    return words if not words or words[-1] in ".?!…。？！।؟" else f"{words}."


def as_sentence(words: str) -> str:
    """Return the message of an error with a capital first letter and a full stop."""
    return with_full_stop(words[:1].upper() + words[1:])

"""Colors Python code, as HTML or in an editor."""

from functools import lru_cache
from html import escape

from pygments import highlight
from pygments.formatters.html import HtmlFormatter
from pygments.lexers.python import PythonLexer
from pygments.style import Style
from pygments.token import Comment, Keyword, Name, Number, Operator, String, Token
from PySide6.QtGui import QColor, QFont, QSyntaxHighlighter, QTextCharFormat, QTextDocument

from raftviz.core.reference.source_code import Source
from raftviz.ui.base.qt.qt_guard import guarded
from raftviz.ui.base.theme.fonts import CODE_POINTS, mono_font
from raftviz.ui.base.theme.theme import Theme


def colored(source: Source, theme: Theme) -> str:
    """Return Python code as HTML, with its file, its line number and the colors of a theme."""
    where = escape(f"{source.path}, line {source.line}")
    heading = f'<p style="margin: 10px 0 2px 0; color: {theme.muted}">{where}</p>'
    return heading + code_block(source.text, theme)


def code_block(
    code: str, theme: Theme, *, on_slide: bool = False, points: float = CODE_POINTS
) -> str:
    """Return Python code as HTML in which long lines are wrapped. On a slide, it grows with the text."""
    font = mono_font(points)
    size = "medium" if on_slide else f"{font.pointSizeF():g}pt"
    style = f"font-family: '{font.family()}'; font-size: {size}"
    return (
        f'<pre style="margin: 0; white-space: pre-wrap; {style}">{_highlighted(code, theme)}</pre>'
    )


class PythonHighlighter(QSyntaxHighlighter):
    """Colors the code in an editor, one line at a time."""

    def __init__(self, document: QTextDocument, theme: Theme) -> None:
        super().__init__(document)
        self._lexer, self._style = PythonLexer(), _style(theme)

    def set_theme(self, theme: Theme) -> None:
        """Use the colors of a theme."""
        self._style = _style(theme)
        self.rehighlight()

    @guarded
    def highlightBlock(self, text: str) -> None:
        position = 0
        for _, token, word in self._lexer.get_tokens_unprocessed(text):
            style, form = self._style.style_for_token(token), QTextCharFormat()
            form.setForeground(QColor(f"#{style['color']}"))
            form.setFontItalic(style["italic"])
            if style["bold"]:
                form.setFontWeight(QFont.Weight.Bold)
            length = len(word.encode("utf-16-le", "replace")) // 2  # Qt counts an emoji twice.
            self.setFormat(position, length, form)
            position += length


def _highlighted(code: str, theme: Theme) -> str:
    return str(highlight(code, PythonLexer(), _formatter(theme))).rstrip("\n")


@lru_cache(maxsize=8)
def _formatter(theme: Theme) -> HtmlFormatter:  # type: ignore[type-arg]
    return HtmlFormatter(nowrap=True, noclasses=True, style=_style(theme))


def _style(theme: Theme) -> type[Style]:
    """Return the theme's colors for Python code, in the format of Pygments."""
    # Green and blue have meanings in the panels that show code.
    keyword, literal = f"bold {theme.branch(1)}", theme.branch(2)
    styles = {
        Token: theme.text,
        Keyword: keyword,
        Operator.Word: keyword,
        Keyword.Constant: keyword,
        Name.Function: f"bold {theme.text}",
        Name.Class: f"bold {theme.text}",
        Name.Decorator: theme.muted,
        String: literal,
        String.Doc: f"italic {theme.muted}",
        String.Affix: literal,
        Number: literal,
        Comment: f"italic {theme.muted}",
    }
    return type("ThemeStyle", (Style,), {"styles": styles, "background_color": theme.surface})

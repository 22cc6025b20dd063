"""Paints a box of Figure 2 in large type, for the projector and for PDF pages."""

from collections.abc import Container, Iterator
from html import escape

from PySide6.QtCore import QRectF
from PySide6.QtGui import QFont, QPainter, QTextDocument

from raftviz.core.reference.rulebook import FigureBox, Rule
from raftviz.teaching.slides.figure_boxes import BOXES, VARIABLES, Chapters, ShownBox, step_number
from raftviz.ui.base.theme.chart_style import colored, pen
from raftviz.ui.base.theme.theme import Theme, blend
from raftviz.ui.panels.rules.rich_buttons import MARKER, with_identifiers
from raftviz.ui.panels.rules.trace_html import DECIDED, style_sheet, unbroken_html

LEAST_PX = 18
"""Rather than use smaller text, a box leaves out details."""

BOX_SHARE = 0.34
"""The part of a slide's width that a box takes beside the picture."""

_MOST_PX, _TINY_PX = 28, 8

_OVERVIEW_COLUMNS = (
    ("state", "append_entries"),
    ("request_vote", "all_servers", "followers"),
    ("candidates", "leaders"),
)


def box_document(box: ShownBox, area: QRectF, theme: Theme, zoom: float = 1.0) -> QTextDocument:
    """Return the fullest wording that fits an area, in the largest size that fits."""
    document = QTextDocument(documentMargin=1)
    document.setDefaultStyleSheet(
        f"{style_sheet(theme)} td {{ padding: 2px 6px }} code {{ font-style: italic }}"
        f".bar {{ color: {theme.surface}; background-color: {theme.muted} }}"
        f".ran {{ background-color: {blend(theme.surface, MARKER, 0.22)} }}"
    )
    document.setTextWidth(area.width())

    def fits(size: int) -> bool:
        font = QFont()
        font.setPixelSize(round(size * zoom))
        document.setDefaultFont(font)
        return document.size().height() <= area.height()

    for html in _wordings(box):
        document.setHtml(html)
        if fits(LEAST_PX):
            break
    next(filter(fits, range(_MOST_PX, _TINY_PX, -1)), None)
    return document


def paint_box(painter: QPainter, area: QRectF, document: QTextDocument, theme: Theme) -> None:
    """Paint the result of ``box_document`` in its frame."""
    painter.save()
    colored(painter, pen(theme.muted, 1), theme.surface).drawRect(area.adjusted(0, 0, -1, -1))
    painter.translate(area.topLeft())
    document.drawContents(painter)
    painter.restore()


def _wordings(box: ShownBox) -> Iterator[str]:
    """Yield the box with ever fewer details. The deciding line keeps its exact words the longest."""
    if box.is_overview:
        yield _overview(box)
        return
    rules = [rule for chapter in box.chapters for rule in chapter.rules]
    ids, steps = [rule.id for rule in rules], [rule.id for rule in rules if not rule.fields]
    yield _html(box, ids, ids)
    if box.is_whole:
        return
    yield _html(box, ids, steps)
    yield _html(box, ids, [id_ for id_ in steps if id_ in box.lines])
    yield _html(box, ids, [box.deciding])
    yield _html(box, steps, [box.deciding])
    if box.lines:
        yield _html(box, box.lines, [box.deciding])


def _overview(box: ShownBox) -> str:
    """Return all boxes side by side, with the names of the variables and the titles of the steps."""
    columns = [[row for name in it for row in _summary(BOXES[name])] for it in _OVERVIEW_COLUMNS]
    columns[0].append(f'<td class="muted"><br>{box.source}</td>')
    return _table(["".join(f'<td width="33%">{_table(rows)}</td>' for rows in columns)])


def _summary(chapters: Chapters) -> Iterator[str]:
    first = chapters[0]
    yield _bar(first.heading if first.box is FigureBox.SERVERS else first.box)
    for chapter in chapters:
        if names := [f"`{VARIABLES[rule.id]}`" for rule in chapter.rules if rule.id in VARIABLES]:
            yield f"<td>{escape(chapter.heading)}: {with_identifiers(', '.join(names))}</td>"
        else:
            yield from (f"<td>{_title(rule)}</td>" for rule in chapter.rules if not rule.fields)


def _bar(title: str) -> str:
    return f'<td class="bar" align="center"><b>{title}</b></td>'


def _table(rows: list[str]) -> str:
    return f'<table width="100%" cellspacing="0"><tr>{"</tr><tr>".join(rows)}</tr></table>'


def _title(rule: Rule) -> str:
    return with_identifiers(f"{step_number(rule)}. {rule.title}" if rule.number else rule.title)


def _html(box: ShownBox, listed: Container[str], detailed: Container[str]) -> str:
    rows = [_bar(box.title), f'<td class="muted">{box.source}</td>']
    if box.status:
        rows.append(f"<td>{escape(box.status)}</td>")
    for chapter in box.chapters:
        if rules := [rule for rule in chapter.rules if rule.id in listed]:
            rows.append(f'<td><b class="muted">{escape(chapter.heading)}</b></td>')
            rows += (_line(rule, box, is_detailed=rule.id in detailed) for rule in rules)
    return _table(rows)


def _line(rule: Rule, box: ShownBox, *, is_detailed: bool) -> str:
    decides, values = rule.id == box.deciding, unbroken_html(box.lines.get(rule.id, ""))
    title = _title(rule)
    if is_detailed:
        words = with_identifiers(" ".join(rule.for_beginners.paragraphs()))
        text = f"<b>{title}.</b> {words}"
    elif rule.fields:
        text = f"{title}: {with_identifiers(', '.join(rule.fields))}"
    elif rule.id in VARIABLES:
        text = f"<code>{VARIABLES[rule.id]}</code>: {title}"
    else:
        text = title
    if decides:
        text = f'<b class="set">▶ {DECIDED}:</b> {text}'
    if values and is_detailed:
        text += f'<br><span class="set">{values}</span>'
    tint = "decided" if decides else "ran" if rule.id in box.lines else ""
    return f'<td class="{tint}">{text}</td>'

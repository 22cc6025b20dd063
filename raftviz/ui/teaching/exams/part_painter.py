"""Paints one part of a question: the situation at the left, and the space for the answer at the right."""

from PySide6.QtCore import QRectF

from raftviz.raft.addresses import standard_name
from raftviz.raft.log import Log
from raftviz.teaching.exams.puzzle_part import PuzzlePart
from raftviz.teaching.exams.question_part import MOST_ENTRIES, ExamPart, Given, Values
from raftviz.ui.stage.model.cards.heads import RowHead
from raftviz.ui.teaching.exams.paper import CENTER, TOP, Paper
from raftviz.ui.teaching.exams.rows import printed_rows, printed_tiles

_INDENT, _PICTURE, _LOGS, _GAP = 26, 366, 270, 18
_FIELD, _FIELD_HEIGHT, _ENTRIES_AT = 24, 20, 166
_TEXT_LINE, _WRITING_LINE = 17, 25


def paint_part(
    paper: Paper, box: QRectF, letter: str, part: ExamPart | PuzzlePart, *, is_key: bool
) -> None:
    """Paint a part. The key has the answer where the sheet has lines to write on."""
    paper.text(QRectF(box.left(), box.top(), _INDENT, _TEXT_LINE), f"({letter})", bold=True)
    if isinstance(part, PuzzlePart):
        rows = {}
        for server, terms in enumerate(part.logs, 1):
            head = RowHead(standard_name(server))
            if server in part.down:
                head = RowHead(head.name, "crashed", is_crashed=True, form="crashed")
            rows[head] = Log.of_terms(*terms)
        paper.pieces(box.left() + _INDENT, box.top(), printed_rows(rows))
        box = box.adjusted(_INDENT + _LOGS + _GAP, 0, 0, 0)
        top = _paint_puzzle_answer(paper, box, part, is_key=is_key)
    else:
        _paint_given(paper, box.left() + _INDENT, box.top(), part.given)
        box = box.adjusted(_INDENT + _PICTURE + _GAP, 0, 0, 0)
        top = _paint_decision(paper, box, part, is_key=is_key)
    if is_key:
        rest = QRectF(box.left(), top + 5, box.width(), box.bottom() - top - 5)
        paper.text(rest, f"Rule (1 pt): {part.rule}\nDeciding fact (1 pt): {part.reason}", 12, TOP)
        return
    lines = int((box.bottom() - top) // _WRITING_LINE)
    for line in range(1, lines + 1):
        y, left = top + line * (box.bottom() - top) / lines, box.left()
        if line == 1:
            left = paper.text(QRectF(left, y - 14, 60, _TEXT_LINE), "Reason:", 12).right() + 5
        paper.line(left, box.right(), y, 0.4)


def _paint_puzzle_answer(paper: Paper, box: QRectF, part: PuzzlePart, *, is_key: bool) -> float:
    """Paint the question and the field for the answer. Return where they end."""
    paper.text(QRectF(box.left(), box.top(), box.width(), _TEXT_LINE), part.prompt, 12)
    field = QRectF(box.left(), box.top() + _TEXT_LINE + 2, box.width(), _WRITING_LINE)
    paper.frame(field)
    paper.text(field, part.answer if is_key else "", 13, CENTER, bold=True)
    return field.bottom()


def _listed(values: Values) -> str:
    return ",  ".join(f"{name} = {value}" for name, value in values)


def _paint_given(paper: Paper, left: float, y: float, given: Given) -> None:
    role = f"{given.role}, {given.servers} servers" if given.servers else given.role
    first = QRectF(left, y, _PICTURE, _TEXT_LINE)
    first.setLeft(paper.text(first, f"{given.server} ({role}):", 12, bold=True).right() + 6)
    paper.text(first, _listed(given.state), 12)
    lines = [f"{name}:  {value}" for name, value in given.further]
    if given.votes:
        lines.append(f"votes so far: {', '.join(given.votes)}")
    elif given.progress:
        lines.append(f"matchIndex:  {_listed(given.progress)}")
    is_crowded = len(lines) > 1 and given.log is not None
    spacing, above_log, below_log, height = (
        (14, 5, 3, 38) if is_crowded else (_TEXT_LINE, -2, 8, 46)
    )
    y += spacing
    for line in lines:
        paper.text(QRectF(left, y, _PICTURE, _TEXT_LINE), line, 12)
        y += spacing
    if given.log is not None:
        rows = printed_rows({RowHead(given.server, "log"): Log.of_terms(*given.log)})
        y = paper.pieces(left, y + above_log, rows)
    _paint_message(paper, QRectF(left, y + below_log, _PICTURE, height), given)


def _paint_message(paper: Paper, box: QRectF, given: Given) -> None:
    paper.frame(box, 0.7, 6)
    title = QRectF(box.left() + 7, box.center().y() - 18, box.width() - 14, _FIELD_HEIGHT)
    paper.text(
        QRectF(title.left(), box.bottom() - _FIELD_HEIGHT, title.width(), _TEXT_LINE),
        _listed(given.fields),
        12,
    )
    if given.entries is not None:
        title.setWidth(_ENTRIES_AT - 14)
        rest = QRectF(box.left() + _ENTRIES_AT, title.top(), 150, _FIELD_HEIGHT)
        label = paper.text(rest, "entries =" if given.entries else "no entries", 12)
        paper.pieces(label.right() + 6, title.top(), printed_tiles(given.entries))
    paper.text(title, f"{given.message} from {given.sender}", 12, bold=True)


def _paint_decision(paper: Paper, box: QRectF, part: ExamPart, *, is_key: bool) -> float:
    """Paint the question and the fields for the decision. Return where they end."""
    answer, top = part.answer, box.top()
    label = QRectF(box.left(), top, box.width() - 94, _TEXT_LINE)
    if isinstance(answer, tuple):
        left = box.right() - MOST_ENTRIES * _FIELD
        paper.text(QRectF(box.left(), top, left - box.left() - 4, 32), part.given.prompt, 12)
        terms = (*(answer if is_key else ()), *[""] * MOST_ENTRIES)[:MOST_ENTRIES]
        for at, term in enumerate(terms):
            field = QRectF(left + at * _FIELD, top + 12, _FIELD, _FIELD_HEIGHT)
            paper.frame(field)
            paper.text(field, str(term), 13, CENTER, bold=True)
            paper.text(QRectF(field.left(), top - 1, _FIELD, 13), str(at + 1), 10, CENTER)
        return top + 12 + _FIELD_HEIGHT
    if isinstance(answer, bool):
        for word, left, is_right in (("yes", 88, answer), ("no", 36, not answer)):
            square = QRectF(box.right() - left, top + 2, 12, 12)
            paper.frame(square)
            paper.text(
                QRectF(square.right() + 5, top, 28, _TEXT_LINE), word, 12, bold=is_key and is_right
            )
            if is_key and is_right:
                paper.cross(square)
    else:
        width = 100 if isinstance(answer, str) else 44
        label.setWidth(box.width() - width - 6)
        field = QRectF(box.right() - width, top - 2, width, 22)
        paper.frame(field)
        paper.text(field, str(answer) if is_key else "", 15, CENTER, bold=True)
    paper.text(label, part.given.prompt, 12)
    return top + _FIELD_HEIGHT

"""Draw the figures of the ready classes: ``python -m tests.guides.class_figures``.

Each figure is a page of a PDF file. Plans name the pages by their numbers, so add further pages at the end.
The figures of the proof are also SVG files, which a lesson can show.
"""

from collections.abc import Sequence
from pathlib import Path

from PySide6.QtCore import QMarginsF, QPointF, QRectF, QSize, QSizeF, Qt
from PySide6.QtGui import (
    QColor,
    QFont,
    QFontDatabase,
    QGuiApplication,
    QImage,
    QPageSize,
    QPainter,
    QPainterPath,
    QPdfWriter,
    QPen,
)

from raftviz.ui.base.qt.svg_file import svg_bytes
from raftviz.ui.base.theme.theme import LIGHT
from tests.guides.figure_canvas import FONT, HEIGHT, INK, MARGIN, MUTED, WIDTH, Canvas
from tests.guides.proof_figures import BUILD_UPS, CARD_SIZE, FIGURES, Figure, draw_summary_card

CLASSES = Path(__file__).parents[2] / "lessons" / "classes"

ACCENT, TINT = LIGHT.accent, LIGHT.raised
LEFT, CENTER = Qt.AlignmentFlag.AlignLeft, Qt.AlignmentFlag.AlignHCenter

ROLES = {
    "Follower": "responds\nto requests",
    "Candidate": "starts a term\nand asks for votes",
    "Leader": "sends entries\nand heartbeats",
}
APPEND_ENTRIES = {
    "term": "the leader's term",
    "leaderId": "so followers know where to redirect clients",
    "prevLogIndex": "the index of the entry before the new ones",
    "prevLogTerm": "the term of that entry",
    "entries": "the new entries (none in a heartbeat)",
    "leaderCommit": "the leader's commit index",
}
APPEND_ENTRIES_RESPONSE = {
    "term": "the follower's term",
    "success": "false if the request's term is stale, or if the\nprevious entry is missing or doesn't match",
}
REQUEST_VOTE = {
    "term": "the term the candidate is trying to win",
    "candidateId": "the server asking for the vote",
    "lastLogIndex": "the index of the candidate's last entry",
    "lastLogTerm": "the term of that entry",
}
REQUEST_VOTE_RESPONSE = {
    "term": "the voter's term",
    "voteGranted": "false if the request's term is stale,\nif the voter chose another server in this term,\n"
    "or if the voter's log is more up-to-date\n(compare last terms first, then lengths)",
}
GUARANTEES = {
    "Election Safety": "Each term has at most one leader.",
    "Leader Append-Only": "A leader only appends to its log.\nIt never overwrites or deletes its entries.",
    "Log Matching": "If two logs share an entry (same index and\nterm), they're identical up to that entry.",
    "Leader Completeness": "Once an entry is committed,\nthe leader of every later term has it.",
    "State Machine Safety": "No two servers ever apply different\nentries at the same index.",
}
REASONS = {
    "Election Safety": (
        "at most one leader per term",
        (
            "A server votes once per term and saves its vote.\nIt takes a majority to win, and majorities overlap."
        ),
    ),
    "Leader Append-Only": (
        "a leader's log only grows",
        "This is a rule in itself: only followers delete entries.",
    ),
    "Log Matching": (
        "identical up to a shared entry",
        "A term's only leader creates one entry per index.\nFollowers check the previous entry.",
    ),
    "Leader Completeness": (
        "later leaders have\nevery committed entry",
        (
            "Committing takes a majority for an entry from\nthe leader's own term. A later leader needs a vote\n"
            "from that majority. By the voting rule, its log\ncontains the voter's or comes from a newer leader\n"
            "that also had the entry (by induction)."
        ),
    ),
    "State Machine Safety": (
        "same index, same command",
        (
            "Servers only apply committed entries, in order.\nBy Leader Completeness, no leader replaces them."
        ),
    ),
}
"""For each guarantee, what it says in short, and the rules that yield it (§5.2 to §5.4.3)."""

MORE_RULES = {
    "Duplicate requests": "Don't execute the same request twice.\nReply with the result stored in the session.",
    "Linearizable reads": "Commit your no-op first. For each read, check\nwith a majority and apply up to the "
    "readIndex.",
    "Snapshots": "Only replace applied entries. Keep the last index\nand term, the sessions, and the members.",
    "Membership changes": "Under C_old,new, get a majority of each list.\nOr make single-server changes, one "
    "at a time.",
}

ENTRY_WIDTH, ENTRY_HEIGHT, ENTRY_STEP = 104, 64, 116


def write(
    painter: QPainter,
    box: QRectF,
    text: str,
    *,
    size: int = 30,
    color: str = INK,
    bold: bool = False,
    align: Qt.AlignmentFlag = LEFT,
) -> None:
    font = QFont(FONT)
    font.setPixelSize(size)
    font.setBold(bold)
    painter.setFont(font)
    painter.setPen(QColor(color))
    painter.drawText(box, align | Qt.AlignmentFlag.AlignVCenter | Qt.TextFlag.TextDontClip, text)


def draw_title(painter: QPainter, title: str) -> None:
    painter.fillRect(0, 0, WIDTH, HEIGHT, QColor(LIGHT.surface))
    write(painter, QRectF(MARGIN, 24, WIDTH - 2 * MARGIN, 64), title, size=40, bold=True)


def draw_card(painter: QPainter, box: QRectF) -> None:
    painter.setPen(Qt.PenStyle.NoPen)
    painter.setBrush(QColor(TINT))
    painter.drawRoundedRect(box, 14, 14)


def draw_arrow(painter: QPainter, *points: tuple[float, float]) -> None:
    """Draw an arrow through the points."""
    path = QPainterPath()
    path.addPolygon([QPointF(*point) for point in points])
    painter.strokePath(path, QPen(QColor(ACCENT), 4, j=Qt.PenJoinStyle.RoundJoin))
    head = QPainterPath()
    head.addPolygon([QPointF(7, 0), QPointF(-15, -11), QPointF(-15, 11)])
    painter.save()
    painter.translate(*points[-1])
    painter.rotate(-path.angleAtPercent(1))
    painter.fillPath(head, QColor(ACCENT))
    painter.restore()


def draw_roles(painter: QPainter) -> None:
    draw_title(painter, "The three roles")
    for left, (role, job) in zip((48, 500, 952), ROLES.items(), strict=True):
        draw_card(painter, QRectF(left, 250, 280, 170))
        name_box, job_box = QRectF(left, 262, 280, 60), QRectF(left, 322, 280, 84)
        write(painter, name_box, role, size=38, color=ACCENT, bold=True, align=CENTER)
        write(painter, job_box, job, size=26, color=MUTED, align=CENTER)
    transitions = (
        ("starts or restarts", (188, 152), [(188, 182), (188, 240)]),
        ("times out", (414, 322), [(334, 352), (490, 352)]),
        ("times out again", (640, 152), [(700, 244), (700, 182), (580, 182), (580, 240)]),
        ("wins a\nmajority", (866, 302), [(786, 352), (942, 352)]),
        (
            "hears from this term's leader\nor sees a higher term",
            (445, 534),
            [(640, 426), (640, 484), (250, 484), (250, 430)],
        ),
        ("sees a higher term", (640, 650), [(1092, 426), (1092, 620), (126, 620), (126, 430)]),
    )
    for cause, (x, y), points in transitions:
        draw_arrow(painter, *points)
        write(painter, QRectF(x - 250, y - 50, 500, 100), cause, align=CENTER)


def draw_request(
    painter: QPainter, title: str, ends: Sequence[str], *messages: dict[str, str]
) -> None:
    """Draw a request and its response as two cards. ``ends`` are the request's sender and receiver."""
    draw_title(painter, title)
    top = 112
    for fields, (sender, receiver) in zip(messages, (ends, ends[::-1]), strict=True):
        heights = [58 + 41 * meaning.count("\n") for meaning in fields.values()]
        card = QRectF(230, top, WIDTH - MARGIN - 230, sum(heights) + 24)
        draw_card(painter, card)
        middle = card.center().y()
        write(painter, QRectF(MARGIN, middle - 72, 160, 44), sender, color=MUTED, align=CENTER)
        draw_arrow(painter, (MARGIN + 80, middle - 22), (MARGIN + 80, middle + 18))
        write(painter, QRectF(MARGIN, middle + 28, 160, 44), receiver, color=MUTED, align=CENTER)
        top += 12
        for (name, meaning), height in zip(fields.items(), heights, strict=True):
            write(painter, QRectF(254, top, 250, 58), name, color=ACCENT, bold=True)
            write(painter, QRectF(516, top, 700, height), meaning)
            top += height
        top += 36


def draw_rules(painter: QPainter, title: str, rules: dict[str, str]) -> None:
    """Fill a page with a card for each rule."""
    draw_title(painter, title)
    step = 585 / len(rules)
    for row, (name, meaning) in enumerate(rules.items()):
        card = QRectF(MARGIN, 112 + step * row, WIDTH - 2 * MARGIN, step - 12)
        draw_card(painter, card)
        write(painter, card.adjusted(24, 0, 0, 0), name, size=32, color=ACCENT, bold=True)
        write(painter, card.adjusted(424, 0, 0, 0), meaning, size=32)


def draw_log(painter: QPainter, left: int, top: int, server: str, terms: Sequence[int]) -> None:
    """Draw a server's name and its entries, of which the first begins at ``left``."""
    write(painter, QRectF(left - 64, top, 60, ENTRY_HEIGHT), server, size=32, bold=True)
    for column, term in enumerate(terms):
        box = QRectF(left + column * ENTRY_STEP, top, ENTRY_WIDTH, ENTRY_HEIGHT)
        Canvas(painter).entry(box, term)


def draw_proof_step(
    painter: QPainter, card: QRectF, claim: str, terms: Sequence[int], reason: str
) -> int:
    """Draw a card in which S1 copies its last entry to S2. Return where the logs begin."""
    draw_card(painter, card)
    text_left, left = card.left() + 24, int(card.left()) + 88
    write(painter, QRectF(text_left, 172, card.width(), 56), claim, color=ACCENT, bold=True)
    for column in range(len(terms)):
        box = QRectF(left + column * ENTRY_STEP, 228, ENTRY_WIDTH, 40)
        write(painter, box, f"#{column + 1}", size=26, color=MUTED, align=CENTER)
    draw_log(painter, left, 270, "S1", terms)
    draw_log(painter, left, 410, "S2", terms)
    middle = left + (len(terms) - 1) * ENTRY_STEP + ENTRY_WIDTH / 2
    draw_arrow(painter, (middle, 340), (middle, 398))
    write(painter, QRectF(text_left, 556, card.width(), 132), reason, size=28)
    return left


def label_entries(painter: QPainter, left: int, columns: range, label: str) -> None:
    """Draw a bracket with a label below some entries of the lower log."""
    start = left + columns[0] * ENTRY_STEP
    end = left + columns[-1] * ENTRY_STEP + ENTRY_WIDTH
    painter.setPen(QPen(QColor(MUTED), 3))
    painter.drawPolyline(
        [QPointF(start, 484), QPointF(start, 494), QPointF(end, 494), QPointF(end, 484)]
    )
    write(painter, QRectF(start, 498, end - start, 40), label, size=26, align=CENTER)


def draw_log_matching(painter: QPainter) -> None:
    draw_title(painter, "Why Log Matching holds")
    claim = GUARANTEES["Log Matching"].replace("\n", " ")
    write(painter, QRectF(MARGIN, 92, WIDTH - 2 * MARGIN, 56), claim)

    reason = "A term has at most one leader,\nwhich creates at most one entry\nper index. Entries never move."
    card = QRectF(MARGIN, 164, 520, 532)
    left = draw_proof_step(painter, card, "1. This entry is the same", (1, 1, 2), reason)
    label_entries(painter, left, range(2, 3), "created once")

    reason = (
        "Empty logs match. S2 only appends #4 if\nboth logs have t2 at #3 (prevLogTerm).\nSo every append "
        "preserves the guarantee."
    )
    card = QRectF(588, 164, 644, 532)
    left = draw_proof_step(painter, card, "2. So are all earlier entries", (1, 1, 2, 3), reason)
    for column in range(3):
        box = QRectF(left + column * ENTRY_STEP, 334, ENTRY_WIDTH, 76)
        write(painter, box, "=", size=44, color=MUTED, bold=True, align=CENTER)
    label_entries(painter, left, range(2), "by induction")
    label_entries(painter, left, range(2, 3), "checked")
    label_entries(painter, left, range(3, 4), "new")


def draw_reasons(painter: QPainter) -> None:
    draw_title(painter, "The rules behind each guarantee")
    top = 92
    for name, (meaning, rules) in REASONS.items():
        lines = max(2, len(rules.splitlines()))
        card = QRectF(MARGIN, top, WIDTH - 2 * MARGIN, 41 * lines + 10)
        draw_card(painter, card)
        height = 36 * len(meaning.splitlines())
        name_box = QRectF(MARGIN + 20, card.center().y() - (height + 42) / 2, 360, 42)
        write(painter, name_box, name, color=ACCENT, bold=True)
        meaning_box = QRectF(name_box.left(), name_box.bottom(), 360, height)
        write(painter, meaning_box, meaning, size=26, color=MUTED)
        draw_arrow(painter, (480, card.center().y()), (444, card.center().y()))
        write(painter, card.adjusted(452, 0, 0, 0), rules)
        top += card.height() + 6


def page_size(width: int) -> QPageSize:
    size = QSizeF(width, HEIGHT)
    return QPageSize(size, QPageSize.Unit.Point, matchPolicy=QPageSize.SizeMatchPolicy.ExactMatch)


def pdf_writer(path: Path, title: str) -> QPdfWriter:
    writer = QPdfWriter(str(path))
    writer.setTitle(title)
    writer.setResolution(72)
    writer.setPageSize(page_size(WIDTH))
    writer.setPageMargins(QMarginsF())
    return writer


def write_overview(path: Path) -> None:
    writer = pdf_writer(path, "Raft's roles, requests, and guarantees")
    with QPainter(writer) as painter:
        draw_roles(painter)
        writer.newPage()
        title, ends = "AppendEntries and its response", ("leader", "follower")
        draw_request(painter, title, ends, APPEND_ENTRIES, APPEND_ENTRIES_RESPONSE)
        writer.newPage()
        title, ends = "RequestVote and its response", ("candidate", "voter")
        draw_request(painter, title, ends, REQUEST_VOTE, REQUEST_VOTE_RESPONSE)
        writer.newPage()
        draw_rules(painter, "The five guarantees", GUARANTEES)
        writer.newPage()
        draw_log_matching(painter)
        writer.newPage()
        draw_reasons(painter)
        writer.newPage()
        draw_rules(painter, "Summary: Four more rules", MORE_RULES)


def write_proof(path: Path) -> None:
    writer = pdf_writer(path, "The proof of Leader Completeness")
    with QPainter(writer) as painter:
        for page, figure in enumerate(FIGURES):
            if page:
                writer.setPageSize(page_size(figure.width))
                writer.newPage()
            figure.draw(Canvas(painter))
        for figure, lines in BUILD_UPS:
            writer.newPage()
            figure.draw(Canvas(painter, lines))


def svg_of(figure: Figure) -> bytes:
    size = QSize(figure.width, HEIGHT)
    return svg_bytes(size, lambda painter: figure.draw(Canvas(painter)), figure.title)


def write_summary_card(path: Path) -> None:
    """Write the card as PNG, because a lesson with an SVG file starts a process whenever it opens."""
    scale = 0.75  # At this size, a page of a handout has room for the card and the step's text.
    image = QImage(QSize(*CARD_SIZE) * scale, QImage.Format.Format_ARGB32)
    image.fill(Qt.GlobalColor.transparent)
    with QPainter(image) as painter:
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.scale(scale, scale)
        draw_summary_card(Canvas(painter))
    image.save(str(path))


if __name__ == "__main__":
    application = QGuiApplication(["class_figures", "-platform", "offscreen"])
    if not QFontDatabase.hasFamily(FONT):
        raise SystemExit(f"Install the font {FONT}. The text doesn't fit in any other font.")
    write_overview(CLASSES / "raft-overview.pdf")
    write_proof(CLASSES / "raft-proof.pdf")
    for proof_figure in FIGURES:
        (CLASSES / "proof" / f"{proof_figure.name}.svg").write_bytes(svg_of(proof_figure))
    write_summary_card(CLASSES / "proof" / "summary-card.png")

"""The figures that prove Leader Completeness (§5.4.3). ``class_figures`` writes them to files.

Each figure makes one point, and says it in the sentences at its bottom. All steps use one example:
S1 commits ★ in term T = 4, S3 is the voter, and S5 is the supposed leader of term U = 7.
"""

from collections.abc import Callable, Sequence

import attrs
from PySide6.QtCore import QRectF

from raftviz.ui.base.theme.theme import LIGHT, blend
from tests.guides.figure_canvas import (
    BLUE,
    GREEN,
    HEIGHT,
    INK,
    LEFT,
    MARGIN,
    MUTED,
    RED,
    RIGHT,
    WIDTH,
    Canvas,
    Relation,
    around,
    middles,
)

T, U = 4, 7
CARD, GOLD, GOLD_EDGE = LIGHT.raised, LIGHT.ticket, LIGHT.ticket_edge
INNER_WIDTH = WIDTH - 2 * MARGIN

FIGURE_8 = {
    "(c)": ((1, 2, 4), (1, 2), (1, 2), (1,), (1, 3)),
    "(d)": ((1, 3), (1, 3), (1, 3), (1, 3), (1, 3)),
    "(e)": ((1, 2, 4), (1, 2, 4), (1, 2, 4), (1,), (1, 3)),
}
"""The terms in the logs of S1 to S5."""

VOTER_LOG = (1, 2, 2)
CANDIDATES = (
    ((1, 3), True, "higher last term"),
    ((1, 2, 2), True, "same last term, at least as long"),
    ((1, 2), False, "same last term, but shorter"),
    ((1, 1, 1, 1), False, "lower last term"),
)
"""For each candidate, its log, whether it may get the vote, and why."""

CLAIM = "*If entry ★ is committed in its own\nterm T, every later leader has ★.*"
SUMMARY = (
    ("1", "Suppose not. Let U be the *first* term\nafter T whose leader is missing ★."),
    ("2", "One majority stored ★, and one elected\nU's leader. They share a *voter*."),
    ("3", "The voter *stored ★ before it voted*,\nsince after voting it rejects term T."),
    ("4", "The voter *kept ★*, because every\nleader in between had ★."),
    ("", "To get that vote, U's leader needed a log\nthat was at least as up-to-date:"),
    ("5", "With the *same last term*, it was at least\nas long, so it contained the voter's log."),
    ("6", "With a *higher last term*, its last entry\ncame from a leader in between."),
)
"""The lines of the last figure, each with the number of its step. Only the narrow card breaks them."""

CONTRADICTION = "*Either way, U's leader has ★\nby Log Matching. Contradiction.*"
EARLIER_ENTRIES = (
    "*Earlier entries are safe too.* By Log Matching,",
    "any log with ★ also has every entry before ★.",
)
CONCLUSION = (
    "*State Machine Safety follows.* Servers only apply committed entries,",
    "and no later leader replaces them. *So every ticket stays valid.*",
)
CARD_SIZE = 760, 1060


@attrs.frozen
class Figure:
    """A page with a title, a picture and sentences. ``name`` is the name of its SVG file."""

    name: str
    title: str
    draw_picture: Callable[[Canvas], None]
    sentences: Sequence[str] = ()
    width: int = WIDTH
    picture_lines: int = 0
    """The number of lines in the picture, which come before the ``sentences``."""

    @property
    def stops(self) -> list[int]:
        """For each stop of a talk, how many lines it reveals. A sentence with two lines comes at once."""
        numbered = enumerate(self.sentences, self.picture_lines + 1)
        ends = (number for number, line in numbered if line.rstrip("*").endswith("."))
        return [*range(self.picture_lines + 1), *ends]

    def draw(self, canvas: Canvas) -> None:
        canvas.box(QRectF(0, 0, self.width, HEIGHT), LIGHT.surface, radius=0)
        canvas.text(MARGIN, 56, f"*{self.title}*", 40, align=LEFT)
        self.draw_picture(canvas)
        for row, sentence in enumerate(self.sentences, -len(self.sentences)):
            if canvas.lines > self.picture_lines + len(self.sentences) + row:
                canvas.text(MARGIN, HEIGHT + 48 * row, sentence, 32, align=LEFT)


def draw_figure_8(canvas: Canvas) -> None:
    canvas.box(QRectF(MARGIN, 104, 340, 480), CARD)
    canvas.box(QRectF(484, 104, 748, 480), CARD)
    canvas.text(436, 316, "*then*")
    canvas.arrow((402, 352), (472, 352), INK)
    canvas.line([(858, 130), (858, 316)], LIGHT.link, 3)
    canvas.line([(858, 388), (858, 558)], LIGHT.link, 3)
    canvas.text(858, 350, "*or*", 34)
    panels = (
        ("(c)", 218, (1, 4), "t2 on a majority", "t2 is not committed", INK, (1, 3)),
        ("(d)", 662, (5, 5), "S5 wins term 5", "t2 is lost", RED, (1, 5)),
        ("(e)", 1054, (1, 4), "t4 on a majority", "t2 is committed", GREEN, (2, 3)),
    )
    for part, x, (leader, term), heading, result, color, (framed, copies) in panels:
        canvas.text(x, 138, f"*{part}* {heading}", 30)
        for row, log in enumerate(FIGURE_8[part]):
            y = 218 + 66 * row
            canvas.server(x - 124, y, f"S{row + 1}", 23, term if row + 1 == leader else 0)
            for column, entry_term in enumerate(log):
                box = around(x - 48 + 84 * column, y, 68, 50)
                canvas.entry(box, entry_term, solid=(part, row) == ("(e)", 0))
        canvas.box(QRectF(x - 89 + 84 * framed, 185, 82, 66 * copies), edge=color)
        canvas.text(x, 550, f"*{result}*", 30, color)
    canvas.text(WIDTH - MARGIN, 60, "dark: known to be committed", 26, MUTED, RIGHT)


def draw_terms(canvas: Canvas, *, last_lacks: bool) -> None:
    """Draw the leaders of the terms 4 to 7 along an axis."""
    canvas.arrow((MARGIN, 178), (WIDTH - MARGIN, 178), LIGHT.faint)
    canvas.text(WIDTH - MARGIN, 136, "terms", color=MUTED, align=RIGHT)
    for term, x in enumerate((178, 462, 746, 1030), T):
        lacks = last_lacks and term == U
        name = {T: "T = ", U: "U = " if lacks else ""}.get(term, "")
        canvas.text(x, 136, f"*term {name}{term}*", 32, RED if lacks else INK)
        canvas.line([(x, 178), (x, 214)], LIGHT.faint, 3)
        canvas.disc(x, 178, 11, RED if lacks else LIGHT.term(term).solid)
        card = around(x, 322, 260, 216)
        canvas.box(card, LIGHT.broken_soft if lacks else CARD, RED if lacks else "", dashed=lacks)
        canvas.crown(x - 74, 252, 19)
        canvas.text(x - 44, 252, "its leader", align=LEFT)
        verb = "commits" if term == T else "doesn't have" if lacks else "has"
        canvas.text(x, 296, f"*{verb}*", 32, RED if lacks else INK)
        canvas.star(x, 372, 44, missing=lacks)


def draw_theorem(canvas: Canvas) -> None:
    draw_terms(canvas, last_lacks=False)
    canvas.text(1200, 306, "*…*", 38, MUTED)
    canvas.bracket(48, 308, 460, "*given*")
    canvas.bracket(332, 1232, 460, "*to prove*", BLUE)


def draw_assumption(canvas: Canvas) -> None:
    draw_terms(canvas, last_lacks=True)
    canvas.bracket(48, 876, 460, "*these leaders all have ★*")
    canvas.bracket(900, 1160, 460, "*the first without ★*", RED)


def draw_voting_rule(canvas: Canvas) -> None:
    def draw_row(y: float, name: str, log: Sequence[int], fill: str) -> None:
        canvas.box(around(WIDTH / 2, y, INNER_WIDTH, 80), fill)
        canvas.text(72, y, name, 30, align=LEFT)
        for column, term in enumerate(log):
            canvas.entry(around(290 + 90 * column, y, 74, 52), term)
        canvas.box(around(200 + 90 * len(log), y, 88, 66), edge=INK)

    draw_row(146, "*a voter*", VOTER_LOG, LIGHT.accent_soft)
    canvas.text(632, 146, "compares the last entries", 30, align=LEFT)
    for row, (log, gets_vote, reason) in enumerate(CANDIDATES):
        y = 260 + 90 * row
        draw_row(y, "a candidate", log, CARD)
        if canvas.lines >= 2:
            canvas.verdict(652, y, good=gets_vote)
            canvas.text(688, y, reason, 30, GREEN if gets_vote else RED, LEFT)


def draw_server(canvas: Canvas, x: float, y: float, number: int, radius: float) -> None:
    """Draw a server in the color of its part in the proof. S1 and S5 lead at different times, so neither has a crown."""
    if color := {1: LIGHT.term(T).solid, 5: RED}.get(number):
        canvas.disc(x, y, radius, color)
        canvas.text(x, y, f"*S{number}*", 33, LIGHT.surface)
    else:
        canvas.server(x, y, f"S{number}", radius)


def draw_majorities(canvas: Canvas) -> None:
    stored, voted = QRectF(MARGIN, 112, 712, 320), QRectF(520, 192, 712, 320)
    canvas.box(stored, GOLD, radius=40)
    canvas.box(voted, LIGHT.accent_soft, radius=40)
    canvas.box(stored.intersected(voted), blend(GOLD, LIGHT.accent_soft, 0.5), radius=40)
    canvas.box(stored, edge=GOLD_EDGE, radius=40)
    canvas.box(voted, edge=BLUE, radius=40)
    canvas.text(80, 152, "*in term T, a majority stored ★*", 32, LIGHT.on_ticket, LEFT)
    canvas.text(1200, 472, "*later, in term U, a majority voted for S5*", 32, BLUE, RIGHT)
    for number, x in enumerate((168, 404, 640, 876, 1112), 1):
        draw_server(canvas, x, 298, number, 52)
        if number in (1, 2, 3, 5):
            canvas.star(x + 52, 332, 27, missing=number == 5)
    canvas.text(168, 392, "T's leader", 30)
    if canvas.lines >= 3:
        canvas.text(640, 392, "*the voter*", 34)
    canvas.text(1112, 392, "U's leader", 30, RED)


def draw_order(canvas: Canvas) -> None:
    store, vote = "*stores ★ in term T*", ("*votes in term U*", "its term rises to U")
    orders = (
        (112, True, "possible", (store, "accepts T's leader"), vote),
        (324, False, "impossible", vote, (store, "rejects T's leader")),
    )
    is_decided = canvas.lines >= 2
    for top, possible, verdict, *events in orders:
        y = top + 98
        is_ruled_out = is_decided and not possible
        canvas.box(
            QRectF(MARGIN, top, INNER_WIDTH, 196), LIGHT.broken_soft if is_ruled_out else CARD
        )
        if is_decided:
            canvas.verdict(96, y, good=possible)
            canvas.text(130, y, f"*{verdict}*", 32, GREEN if possible else RED, LEFT)
        else:
            canvas.text(130, y, "*possible?*", 32, align=LEFT)
        canvas.arrow((350, y), (1208, y))
        canvas.text(1208, y + 36, "time", color=MUTED, align=RIGHT)
        for x, (event, effect) in zip((530, 930), events, strict=True):
            color = RED if event == store and is_ruled_out else INK
            canvas.disc(x, y, 14, color)
            canvas.text(x, y - 50, event, 34, color)
            if canvas.lines >= (2 if event == store else 1):
                canvas.text(x, y + 50, effect, 30, color)
    if is_decided:
        canvas.line([(770, 374), (1090, 374)], RED, 3)


def draw_keeping(canvas: Canvas) -> None:
    y = 392
    canvas.box(QRectF(120, y - 36, 980, 72), GOLD, GOLD_EDGE, 36)
    canvas.line([(MARGIN, y), (120, y)], MUTED, 5)
    canvas.arrow((1102, y), (WIDTH - MARGIN, y))
    canvas.text(WIDTH - MARGIN, y - 38, "time", color=MUTED, align=RIGHT)
    if canvas.lines >= 3:
        canvas.text(610, y, "*the voter has ★ on disk the whole time*", 32, LIGHT.on_ticket)
    senders = (
        (156, T, "T's leader\nhas ★", "*stores ★*"),
        (383, 3, "a leader from\nbefore term T", "rejects the\nstale term"),
        (610, 5, "term 5's leader\nhas ★", "no conflict\nup to ★"),
        (837, 6, "term 6's leader\nhas ★", "no conflict\nup to ★"),
    )
    for x, term, sender, event in senders:
        color = LIGHT.term(term).solid if term >= T else LIGHT.faint
        canvas.crown(x, 122, 17)
        canvas.disc(x, 152, 24, color)
        canvas.text(x, 204, sender, color=INK if term >= T else MUTED)
        canvas.arrow((x, 270), (x, y - 42), color)
        if term == T or canvas.lines >= 2:
            canvas.text(x, y + 66, event, 30, INK if term >= T else MUTED)
    canvas.disc(1064, 152, 24, RED)
    canvas.text(1064, 204, "candidate\nin term U", color=RED)
    canvas.arrow((1064, y - 44), (1064, 268), BLUE)
    canvas.text(1064, y + 66, "*votes*", 30, BLUE)


def log_box(index: int, y: float) -> QRectF:
    return around(340 + 118 * index, y, 104, 58)


def draw_log(canvas: Canvas, y: float, owner: str, log: Sequence[int], star: int = 3) -> None:
    """Draw a card with a log, in which ★ has the index ``star``."""
    canvas.box(around(WIDTH / 2, y, INNER_WIDTH, 76), CARD)
    canvas.text(72, y, owner, 30, align=LEFT)
    for index, term in enumerate(log, 1):
        canvas.entry(log_box(index, y), term, starred=index == star)


def draw_matching(canvas: Canvas, y: float, length: int) -> None:
    """Show that the logs above and below ``y`` are equal up to the index ``length``."""
    canvas.text(392, y, "*Log Matching*", 26, BLUE, RIGHT)
    for index in range(1, length + 1):
        canvas.relation(log_box(index, y).center().x(), y, "=", BLUE)


def draw_contradiction(canvas: Canvas, y: float, log: Sequence[int]) -> None:
    """Draw the log that the leader of U must have, although step 1 says that it lacks ★."""
    draw_log(canvas, y, "*U's leader*", log)
    canvas.box(log_box(3, y).adjusted(-6, -6, 6, 6), edge=RED)
    canvas.text(1208, y, "*must have ★*", color=RED, align=RIGHT)


def draw_equal_terms(canvas: Canvas) -> None:
    canvas.text(
        MARGIN,
        108,
        "U's leader was the candidate. How did its last term compare with the voter's?",
        align=LEFT,
    )
    for column, case in enumerate(("lower: no vote", "*equal: this step*", "higher: step 6")):
        box, is_shown = QRectF(MARGIN + 400 * column, 132, 384, 44), column == 1
        canvas.box(box, BLUE if is_shown else CARD, radius=22)
        canvas.text(box.center().x(), 154, case, color=LIGHT.on_accent if is_shown else MUTED)
    draw_log(canvas, 230, "*the voter*", (1, 2, 4, 5))
    canvas.text(1208, 230, "when it votes", color=MUTED, align=RIGHT)
    if canvas.lines >= 2:
        draw_matching(canvas, 286, 4)
    if canvas.lines >= 1:
        draw_log(canvas, 342, "*term 5's leader*", (1, 2, 4, 5, 5))
        canvas.text(1208, 342, "created each t5", color=MUTED, align=RIGHT)
    if canvas.lines >= 4:
        draw_matching(canvas, 398, 5)
        draw_contradiction(canvas, 454, (1, 2, 4, 5, 5))


def draw_inequalities(canvas: Canvas, terms: Sequence[int], first_reason: str) -> None:
    """Draw T ≤ the voter's last term < the last term of the leader of U < U, with the reasons."""
    columns = (104, 448, 832, 1176)
    canvas.text(columns[0], 178, f"*T = {terms[0]}*", 38)
    canvas.text(columns[3], 178, f"*U = {terms[3]}*", 38)
    for at, owner in ((1, "the voter's"), (2, "the candidate's")):
        canvas.text(columns[at], 118, f"{owner} last term", 27)
        canvas.entry(around(columns[at], 178, 104, 58), terms[at])
    relations: Sequence[tuple[Relation, str, bool]] = (
        ("≤", first_reason, terms[0] <= terms[1]),
        ("<", "lower gets no vote,\nand equal was step 5", terms[1] < terms[2]),
        ("<", "a candidate's entries\nare from earlier terms", terms[2] < terms[3]),
    )
    for x, (relation, reason, holds) in zip(middles(columns), relations, strict=True):
        color = BLUE if holds else RED
        canvas.disc(x, 178, 36, LIGHT.accent_soft if holds else LIGHT.broken_soft)
        canvas.relation(x, 178, relation, color)
        if canvas.lines >= 1:
            canvas.text(x, 242, reason, 30, color)
        if not holds:
            canvas.verdict(x - 44, 152, good=False)


def draw_higher_term(canvas: Canvas) -> None:
    draw_inequalities(canvas, (T, 5, 6, U), "the voter has ★,\nwhich is from term T")
    if canvas.lines >= 2:
        draw_log(canvas, 360, "*term 6's leader*", (1, 2, 4, 6))
        canvas.text(1208, 360, "created t6", color=MUTED, align=RIGHT)
    if canvas.lines >= 3:
        draw_matching(canvas, 420, 4)
        draw_contradiction(canvas, 480, (1, 2, 4, 6))


def draw_question(canvas: Canvas) -> None:
    stored, voted = QRectF(MARGIN, 98, 774, 288), QRectF(186, 202, 666, 374)
    canvas.box(stored, GOLD, radius=24)
    canvas.box(voted, LIGHT.accent_soft, radius=24)
    canvas.box(stored.intersected(voted), blend(GOLD, LIGHT.accent_soft, 0.5), radius=24)
    canvas.box(stored, edge=GOLD_EDGE, radius=24)
    canvas.box(voted, edge=BLUE, radius=24)
    canvas.text(117, 180, "*these\nthree\nstore\n★*", 32, LIGHT.on_ticket)
    canvas.text(820, 432, "*these four vote for S5*", 32, BLUE, RIGHT)
    for row, log in enumerate(FIGURE_8["(c)"]):
        y = 156 + 92 * row
        draw_server(canvas, 240, y, row + 1, 31)
        for column, term in enumerate(log):
            canvas.entry(around(344 + 116 * column, y, 104, 62), term, starred=term == 2)
    canvas.text(642, 156, "T's leader", 30, align=LEFT)
    canvas.text(528, 340, "*the voter*", 30, align=LEFT)
    canvas.text(528, 524, "later, U's leader", 30, RED, LEFT)


def draw_answer(canvas: Canvas) -> None:
    draw_inequalities(canvas, (T, 2, 3, 5), "*false:* ★ is from\nterm 2, not term T")
    draw_log(canvas, 380, "*S3, the voter*", (1, 2), star=2)
    draw_log(canvas, 476, "*S5, U's leader*", (1, 3), star=0)
    canvas.text(664, 380, "stored ★ first and kept it", 30, align=LEFT)
    canvas.text(664, 476, "*gets the vote without ★*", 30, RED, LEFT)


def draw_summary(canvas: Canvas) -> None:
    canvas.box(QRectF(MARGIN, 96, INNER_WIDTH, 62), GOLD)
    canvas.text(72, 127, CLAIM.replace("\n", " "), 32, align=LEFT)
    for row, (number, step) in enumerate(SUMMARY):
        if canvas.lines <= row:
            return
        y = 188 + 45 * row
        if number:
            canvas.disc(72, y, 20, BLUE)
            canvas.text(72, y, f"*{number}*", color=LIGHT.on_accent)
        canvas.text(110, y, step.replace("\n", " "), 30, align=LEFT)
    if canvas.lines > len(SUMMARY):
        canvas.text(110, 503, CONTRADICTION.replace("\n", " "), 30, RED, LEFT)
    if canvas.lines <= len(SUMMARY) + 1:
        return
    canvas.box(QRectF(MARGIN, 532, INNER_WIDTH, 64), CARD)
    for column, term in enumerate((1, 2, 4)):
        box = around(120 + 104 * column, 564, 94, 48)
        canvas.entry(box, term, starred=term == T, solid=True)
    canvas.text(408, 564, "*Earlier entries are safe too,* by Log Matching.", 30, align=LEFT)


def draw_summary_card(canvas: Canvas) -> None:
    """Draw the last figure for the narrow column of a lesson, which has its own numbers for the steps."""
    width, height = CARD_SIZE
    canvas.box(QRectF(0, 0, width, height), CARD, radius=24)
    canvas.box(QRectF(16, 16, width - 32, 112), GOLD)
    canvas.text(width / 2, 50, CLAIM, 34)
    canvas.line([(48, 172), (48, 860)], LIGHT.link)
    for row, (_, step) in enumerate(SUMMARY):
        canvas.disc(48, 172 + 98 * row, 10, BLUE)
        canvas.text(80, 172 + 98 * row, step, 32, align=LEFT)
    canvas.disc(48, 858, 10, RED)
    canvas.text(80, 858, CONTRADICTION, 32, RED, LEFT)
    canvas.box(QRectF(16, 944, width - 32, 100), LIGHT.surface)
    canvas.text(width / 2, 974, "\n".join(EARLIER_ENTRIES), 30)


FIGURES = (
    Figure(
        "commit-rule",
        "Figure 8: The commit rule",
        draw_figure_8,
        (
            "*A leader only counts copies of entries from its own term.*",
            "Committing such an entry commits all earlier entries too.",
        ),
    ),
    Figure(
        "theorem",
        "The theorem: Leader Completeness",
        draw_theorem,
        (
            CLAIM.replace("\n", " "),
            "We'll use Log Matching: if two logs have an entry with the same",
            "index and term, they're identical up to that entry.",
        ),
    ),
    Figure(
        "voting-rule",
        "The voting rule",
        draw_voting_rule,
        (
            "*A server only votes for a log that's at least as up-to-date as its own.*",
            "It compares last terms first. If they're equal, it compares lengths.",
        ),
    ),
    Figure(
        "step-1",
        "Step 1: Suppose a later leader is missing the entry",
        draw_assumption,
        (
            "*Let U be the first term after T whose leader is missing ★.*",
            "That means every leader in between has ★.",
            "Leaders never delete their entries, so U's leader was elected without ★.",
        ),
    ),
    Figure(
        "step-2",
        "Step 2: The two majorities share a voter",
        draw_majorities,
        (
            "To commit ★, T's leader needed copies on a majority.",
            "To win, U's leader needed votes from a majority.",
            "*At least one server is in both majorities. Let's call it the voter.*",
        ),
    ),
    Figure(
        "step-3",
        "Step 3: The voter stored the entry before it voted",
        draw_order,
        (
            "Once the voter has voted, its term is at least U, which is higher than T.",
            "From then on, it rejects every request from T's leader.",
            "*So the voter must have stored ★ before it voted.*",
        ),
    ),
    Figure(
        "step-4",
        "Step 4: The voter kept the entry until it voted",
        draw_keeping,
        (
            "Only followers delete entries, and only if there's a conflict with a leader.",
            "Every leader in between has ★ (step 1) and the same entries before it.",
            "*So the voter still has ★ when it votes.*",
        ),
    ),
    Figure(
        "step-5",
        "Step 5: Equal last terms lead to a contradiction",
        draw_equal_terms,
        (
            "By Election Safety, the same leader created the last entry in both logs.",
            "By Log Matching, both logs are prefixes of that leader's log.",
            "By the voting rule, U's leader has a log at least as long as the voter's.",
            "*So U's leader has ★, which contradicts step 1.*",
        ),
    ),
    Figure(
        "step-6",
        "Step 6: A higher last term leads to a contradiction",
        draw_higher_term,
        (
            "So a leader between T and U created the candidate's last entry.",
            "That leader had ★ (step 1) and appended the new entry after ★.",
            "*By Log Matching, U's leader has ★, which again contradicts step 1.*",
        ),
    ),
    Figure(
        "question",
        "Try the proof on Figure 8 (c)",
        draw_question,
        (
            "*S1 breaks the commit rule:* it commits t2 (★)",
            "in term *T = 4*. S5 still wins term *U = 5* without ★.",
        ),
        width=900,
    ),
    Figure(
        "answer",
        "Step 6 needs an entry from the leader's own term",
        draw_answer,
        (
            "S5's last entry is from a later term than ★, but an earlier term than T.",
            "Step 1 doesn't cover leaders before T, and term 3's leader didn't have ★.",
            "*That's why a leader only counts copies of entries from its own term.*",
        ),
    ),
    Figure("summary", "The whole proof", draw_summary, CONCLUSION, picture_lines=len(SUMMARY) + 2),
)
"""The complete figures, in the order of the first pages."""

BUILD_UPS = tuple(
    (figure, lines) for figure in FIGURES if figure.name != "question" for lines in figure.stops
)
"""The later pages, each with the number of lines it reveals. A poll shows its figure at once."""

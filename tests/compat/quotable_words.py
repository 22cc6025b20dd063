"""The labels and buttons that a lesson can quote, collected from sample runs in a fixed typeface.

``tests/golden/quotable-words.txt`` has one example of each, in lines such as ``card button: Crash``.
Regenerating only adds lines, so it can't hide a forgotten row in ``compat/former_words.py``.
"""

import re
from collections.abc import Iterable, Iterator
from random import Random
from unittest.mock import patch

import attrs

from raftviz.compat import former_words
from raftviz.compat.quotes import read_quote
from raftviz.core.offers.listing import offers_for
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.details import LEVELS
from raftviz.core.sim.history import Moment
from raftviz.core.sim.needs import BLANK, has_quote
from raftviz.core.sim.secrecy.rules import OPEN_QUESTION, Secrecy
from raftviz.teaching.lessons.model.need_words import _TOOL_IDS
from raftviz.ui.base.theme.primitives import Label
from raftviz.ui.base.theme.theme import LIGHT
from raftviz.ui.shell.command_table import COMMANDS
from raftviz.ui.stage.logs.glyphs import draw_look
from raftviz.ui.stage.logs.grid import LogsRoom
from raftviz.ui.stage.model.cards.moves import CardMoves
from raftviz.ui.stage.model.cards.offers import VisibleCards
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.model.state import stage_state
from raftviz.ui.stage.ring import shapes
from raftviz.ui.stage.ring.frames import cluster_picture
from tests.core.sim.whiteboards import COMMITTED, FIGURE_8_D, board, play
from tests.golden.regenerate import golden_path
from tests.ui.fixed_typeface import FixedTypeface
from tests.ui.stage.diagram import sheets
from tests.ui.stage.logs.tables import pieces, table_at
from tests.ui.stage.random_runs import random_sale

RECORDED = golden_path("quotable-words")

_OLDER_ROWS = 59
"""These rows are older than the record, so they can't explain why a recorded text is gone."""

_REMOVED = "removed"
_NAME = re.compile(r"\b(?:Ann|Bob|Cy|Dan|Eve|Fay|[A-Z]?\d+)\b(?:,? S\d)*|\d+|\b[xyz](?==)")


def button_lines() -> set[str]:
    """Return the buttons of cards and of a selected server, and the commands that have a button."""
    lines = {f"command button: {command.short}" for command in COMMANDS if command.short}
    lines |= {f"tool button: {it.title}" for it in COMMANDS if it.id in _TOOL_IDS.values()}
    for moment in _whiteboard_moments():
        moves = CardMoves(stage_state(moment), table_at(moment))
        for width in (2000, 100):
            cards = VisibleCards([*moment.servers], range(1, 6), has_buttons=True, line=width)
            offers = moves.offers(cards, adds_servers=True)
            lines |= {f"card button: {' '.join(offer.words)}" for offer in offers if offer.words}
        for server in moment.servers:
            offers = offers_for(moment, PickedServer(server))
            lines |= {f"server button: {offer.label}" for offer in offers if offer.has_button}
    return lines


def label_lines() -> set[str]:
    """Return the labels of the cards, the ring and the diagram."""
    scopes = [*map(sheets.of_correct_raft, range(len(sheets.EXTENSIONS)))]
    scopes += map(sheets.on_whiteboard, range(4))
    lines, sale = set(), random_sale(Random(1))
    for scope in scopes:
        lines.update(_lines("diagram", sheets.labels_of(sheets.sheet_of(scope, width=6000))))
    ends = [Moment(sale.history, sale.branch, len(sale.branch), sale.time_us)]
    secrecies = Secrecy(), Secrecy(details=LEVELS[-1]), OPEN_QUESTION
    for end in (*ends, *(scope.end for scope in scopes)):
        for number in range(1, 16):
            moment = sheets.moment_at(end, end.count * number // 15)
            lines.update(_stage_lines(attrs.evolve(moment, secrecy=secrecies[number % 3])))
    return lines.union(*map(_stage_lines, _whiteboard_moments()))


def recorded_lines() -> list[str]:
    return RECORDED.read_text(encoding="utf-8").splitlines()


def extended_record() -> str:
    """Return the recorded lines, with an example of each label and button that they don't have yet."""
    recorded = recorded_lines()
    known = {*map(_shape, recorded)}
    drawn = {_shape(line): line for line in sorted(button_lines() | label_lines(), reverse=True)}
    added = (line for shape, line in drawn.items() if shape not in known)
    return "".join(f"{line}\n" for line in sorted((*recorded, *added)))


def missing_rows(recorded: Iterable[str], drawn: set[str]) -> str:
    """Return advice about each recorded text that a lesson's quote would no longer find, or else ""."""
    rows = tuple((old, new or _REMOVED) for old, new in former_words.REWORDED[_OLDER_ROWS:])
    shapes_drawn = {*map(_shape, drawn)}
    with patch.object(former_words, "REWORDED", rows):
        lost = [it for it in recorded if _shape(it) not in shapes_drawn and not _has_row(it, drawn)]
        proposals = "\n".join(map(_proposed_row, lost))
    if not lost:
        return ""
    return (
        "Lessons can quote these texts, but raftviz no longer draws them. Add a row for each at the end of "
        'REWORDED in raftviz/compat/former_words.py. Write names and numbers like {server}, and "" for a '
        f"removed text. If a text only left the sample runs, delete its line in {RECORDED.name}.\n"
    ) + proposals


def _proposed_row(line: str) -> str:
    place, _, text = line.partition(": ")
    latest = read_quote(place.rpartition(" ")[2], text).wordings[-1]
    return f'    ("{latest}", "the new words"),  # {place}'


def _has_row(line: str, drawn: set[str]) -> bool:
    place, _, text = line.partition(": ")
    quote = read_quote(place.rpartition(" ")[2], text)
    texts = [_REMOVED, *(it.partition(": ")[2] for it in drawn if it.startswith(f"{place}: "))]
    successors = (re.sub(r"\d+", BLANK, it) for it in (*quote.wordings[1:], *quote.guesses))
    return any(_REMOVED in new or has_quote(it, new) for new in successors for it in texts)


def _shape(line: str) -> str:
    return _NAME.sub("9", line).casefold().removesuffix("…")


def _whiteboard_moments() -> Iterator[Moment]:
    for script in FIGURE_8_D, f"{COMMITTED}; pause S4; elect S2; elect S3; compact S1":
        session = board()
        for move in script.split(";"):
            yield play(session, move).moment


def _stage_lines(moment: Moment) -> Iterator[str]:
    typeface = FixedTypeface()
    for piece in pieces(moment, room=LogsRoom(1800, 1000)):
        yield from _lines("card", draw_look(piece.look, piece.box, LIGHT, typeface))
    for shape, _, _ in shapes.whole(cluster_picture(still_frame(moment), (900, 900))):
        yield from _lines("ring", shape.draw(LIGHT, typeface))


def _lines(place: str, drawing: Iterable[object]) -> Iterator[str]:
    """Yield each part of each label that has a word and isn't cut off."""
    for label in drawing:
        for part in label.text.split(" · ") if isinstance(label, Label) else ():
            if re.search(r"[^\W\d]{2}", _NAME.sub("", part)) and "…" not in part:
                yield f"{place} text: {part.strip(' ·')}"

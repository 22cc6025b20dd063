"""Finds the events that a sentence of a story names, and looks for them in the sentence's column of a diagram."""

import re

from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.stage.diagram.events.model import NETWORK
from tests.ui.stage.diagram.picture import notes_of

_SERVERS = r"S\d+(?:(?:, | and )S\d+)*"

_SYMBOLS = {
    r"wins?|becomes? the leader": {Kind.WIN},
    r"steps? down": {Kind.STEP_DOWN},
    r"commits?(?! up to)": {Kind.COMMIT},
    r"crash(es)?|stops with an error": {Kind.CRASH, Kind.SHUTDOWN},
    r"restarts?": {Kind.RESTART},
    r"times? out(?! and doesn't start)": {Kind.ELECTION, Kind.PRE_ELECTION},
}
_FORMS = {
    r"votes? for(?<!its vote for)(?<!your vote for)": {"yes"},
    r"refuses?|rejects?": {"no"},
    r"deletes? (?!nothing)\w+|loses?": {"struck"},
    r"(takes?|installs?) a snapshot": {"snapshot"},
    r"gives? .* tickets?|answers?": {"ticket"},
    r"changes? the membership": {"tile", "unsaved"},
    r"forgets? \w+ term|moves? to term": {"term"},
    r"accepts?|skips? .* without checking": {"yes", "tile", "unsaved"},
}
_WORDS = {
    r"forgets? \w+ vote": "vote",
    r"stays? (the )?leader": "stays leader",
    r"doesn't start an election": "no election",
    r"(marks?|learns? that) .* committed|commit up to": "commit",
}
VERBS = [*_SYMBOLS, *_FORMS, *_WORDS]
"""The patterns of all verbs whose events must be drawn."""


def _lanes(text):
    return [*map(int, re.findall(r"S(\d+)", text))]


class SentenceColumn:
    """What is drawn in the column of one sentence."""

    def __init__(self, sheet, section):
        self._sheet, self._section = sheet, section
        self._places = places = sheet.panels[0].places
        left, right = sheet.borders[section - 1 : section + 1]
        self._marks = [placed for placed in places.marks if left <= placed.box.x < right]
        self._arrows = [
            it.arrow for it in places.arrows if it.path[0][0] < right and it.path[-1][0] >= left
        ]

    def claims(self, text):
        """Yield each event that a text names, and whether it is drawn."""
        text = re.sub(r"\b[Yy]ou\b", f"S{self._places.diagram.scope.story.you}", text)
        for sentence in re.split(r"(?<=[.:]) ", re.sub(r"“.*?”", "a command", text)):
            if subject := re.match(_SERVERS, sentence):
                for lane in _lanes(subject[0]):
                    yield from (
                        (f"S{lane} {verb}", is_drawn)
                        for verb, is_drawn in self._deeds(lane, sentence)
                    )
            else:
                yield from ((sentence, is_drawn) for is_drawn in self._happenings(sentence))

    def _parts(self, lane):
        return [
            part
            for it in self._marks
            if it.mark.lane == lane
            for part in (*(sign for sign, _ in it.signs), *notes_of(self._places, it))
        ]

    def _has(self, lane, forms):
        return any(part.form in forms for part in self._parts(lane))

    def _has_explained_tick(self, lane):
        """A dense story labels only the first of several equal commit ticks."""
        ticks = [
            it
            for it in self._places.marks
            if any(sign.kind is Kind.KNOWN_COMMIT for sign, _ in it.signs)
        ]
        labeled = [it for it in ticks if any("commit" in note.text for note, _ in it.notes)]
        return any(
            it.mark.lane == lane and it in self._marks and first.mark.number < it.mark.number
            for it in ticks
            for first in labeled
        )

    def _deeds(self, lane, sentence):
        def named(table):
            return [
                (verb[0], value)
                for pattern, value in table.items()
                if (verb := re.search(rf" (?:{pattern})\b", sentence))
            ]

        parts = self._parts(lane)
        for verb, kinds in named(_SYMBOLS):
            yield verb, any(part.form == "symbol" and part.kind in kinds for part in parts)
        for verb, forms in named(_FORMS):
            yield verb, self._has(lane, forms)
        for verb, words in named(_WORDS):
            has_tick = words == "commit" and self._has_explained_tick(lane)
            yield verb, has_tick or any(words in part.text for part in parts)
        for sent in re.finditer(rf"(?:(cop(?:y|ies)|sends?) .*? to|asks?) ({_SERVERS})", sentence):
            for other in _lanes(sent[2]):
                has_arrow = any(arrow.lanes == (lane, other) for arrow in self._arrows)
                yield (
                    sent[0],
                    has_arrow
                    and (not sent[0].startswith("cop") or self._has(other, {"tile", "unsaved"})),
                )
        if won := re.search(rf"wins? .*?with (?:a vote|votes) from ({_SERVERS})", sentence):
            yield from ((won[0], self._has_voted(voter, lane)) for voter in _lanes(won[1]))

    def _has_voted(self, voter, winner):
        """A vote can stand in an earlier column, or in the state with which its lane starts."""
        places = self._places
        asked = {it.arrow.goal for it in places.arrows if it.arrow.lanes == (winner, voter)}
        return any(
            (sign.text == "yes" and placed.mark.spot in asked)
            or sign.text == f"voted for S{winner}"
            for placed in (*places.starts, *places.marks)
            if placed.mark.lane == voter
            for sign, _ in placed.signs
        )

    def _happenings(self, sentence):
        if re.search(r"asks S\d+ for a seat|^A client (asks|sends)", sentence):
            # On the clock, a request arrives only while the next sentence lets time pass.
            is_last = self._section + 1 == len(self._sheet.borders)
            column = (
                self if self._marks or is_last else SentenceColumn(self._sheet, self._section + 1)
            )
            yield column._has(_lanes(sentence)[0], {"tile", "unsaved", "request"})
        elif re.search(r"reaches S\d", sentence):
            arrived = [
                it
                for it in self._arrows
                if it.lanes[1] == _lanes(sentence)[-1] and it.fate == "arrived"
            ]
            yield any(arrow.note or "delayed" not in sentence for arrow in arrived)
        elif re.match(r"Heal|Cut|We separate", sentence):
            yield bool(self._parts(NETWORK))
        elif "corrupts" in sentence:
            yield any("disk" in part.text for part in self._parts(_lanes(sentence)[0]))
        elif "is lost" in sentence:
            yield any(it.fate == "lost" for it in self._arrows) or any(
                it.mark.kind is Kind.LOST_MESSAGE for it in self._marks
            )
        elif "retries the booking" in sentence:
            yield any(
                "retry" in note.text for it in self._marks for note in notes_of(self._places, it)
            )

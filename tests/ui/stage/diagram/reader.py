"""A student who sees only the picture of correct Raft, reads it from left to right, and doubts each result."""

import re
from collections import Counter
from math import inf
from typing import NamedTuple

import attrs

from raftviz.core.changes.change import INTERRUPTIONS
from raftviz.core.changes.change import ChangeKind as Kind
from raftviz.ui.stage.diagram.events.model import TILE_FORMS

_NAMES = r"((?:old )?S\d+(?:(?:,| \+ new) S\d+)*)(?: \(out of (\d+) member)?"

_RESULTS = {
    "vote": "wins[^:]*",
    "cop": "commits[^:]*",
    "pre-vote": "pre-votes",
    "confirmation": "confirmations",
}
"""For each thing that is counted, the words before the names of the servers."""


def _lanes_in(names):
    return {*map(int, re.findall(r"S(\d+)", names))}


class MissingEvidenceError(AssertionError):
    """The picture makes correct Raft look illegal."""


class SeenEntry(NamedTuple):
    """A gap or a snapshot shows no ``term``, and a tile for several entries shows no ``text``."""

    term: int | None
    text: str | None


@attrs.define
class SeenServer:
    term: int = 0
    role: str = ""
    role_since: float = -inf
    log: dict = attrs.Factory(dict)
    compacted: int = 0
    committed: int = 0
    stored: list = attrs.Factory(list)
    """Each index and term that the lane has had, with its mark."""


def require(is_evident, doubt, mark):
    if not is_evident:
        raise MissingEvidenceError(f"{doubt}: {mark}")


class DiagramReader:
    """Reads a picture. ``checked`` counts the results whose evidence it has found."""

    def __init__(self, picture):
        self._picture, self._past, self.checked = picture, [], Counter()
        self.servers = {lane: SeenServer() for lane in picture.ends}
        for mark in picture.marks:
            (self._start if mark.is_start else self._read)(mark, self.servers[mark.lane])
            self._past.append(mark)
        for lane, tiles in picture.ends.items():
            server = self.servers[lane]
            indexes = {at for at in picture.columns if at in server.log and at > server.compacted}
            require(indexes == tiles.keys(), "the lane ends with other entries", lane)
            require(
                all(server.log[at].term in (None, tiles[at]) for at in tiles),
                "the lane ends with other terms",
                lane,
            )

    def _start(self, mark, server):
        for sign in mark.signs:
            if sign.indexes:
                self._store(sign, mark, server)
            elif sign.form == "term":
                server.term = sign.term
            elif sign.kind is Kind.WIN or sign.text in ("leader", "candidate", "pre-candidate"):
                server.role = sign.text or "leader"

    def _read(self, mark, server):
        checks = {
            Kind.PRE_ELECTION: self._ask, Kind.ELECTION: self._campaign, Kind.WIN: self._win,
            Kind.COMMIT: self._commit, Kind.STEP_DOWN: self._step_down,
        }  # fmt: skip
        for sign in mark.signs:
            if sign.form == "struck":
                self._delete(sign, mark, server)
            elif sign.form in TILE_FORMS:
                self._check_origin(sign, mark, server)
                self._store(sign, mark, server)
            elif sign.kind in checks:
                checks[sign.kind](sign, mark, server)
            elif sign.kind is Kind.CRASH:
                server.role, server.committed = "", 0
            elif sign.form == "term" or (sign.form == "yes" and sign.term):
                server.term = sign.term
        if "confirm" in mark.words and "needs" not in mark.words:
            self._confirm(mark, server)
        self._check_senders(mark)
        self._learn_commit(mark, server)
        for ticket in mark.texts("ticket"):
            self._check_ticket(ticket.removesuffix(" (resent)"), mark, server)

    # Logs

    def _store(self, sign, mark, server):
        require(
            sign.form == "snapshot" or sign.indexes[0] == len(server.log) + 1,
            "a tile does not continue its log",
            mark,
        )
        entry = SeenEntry(sign.term, None if sign.indexes[1:] else sign.text)
        if sign.form in ("snapshot", "gap"):
            entry = SeenEntry(None, None)
        if sign.form == "snapshot":
            server.compacted = sign.indexes[-1]
        server.log |= dict.fromkeys(sign.indexes, entry)
        server.stored += [(index, entry.term, mark) for index in sign.indexes]

    def _tiles_of(self, lane, index, term):
        return [
            mark
            for at, own, mark in self.servers[lane].stored
            if at == index and (own == term or None in (own, term))
        ]

    def _check_origin(self, sign, mark, server):
        last = sign.indexes[-1]
        is_own = (
            last in server.log
            if sign.form == "snapshot"
            else (server.role, server.term) == ("leader", sign.term)
        )
        is_sent = any(
            line.is_from_edge
            or any(tile.box.x < line.left for tile in self._tiles_of(line.source, last, sign.term))
            for line in self._picture.lines_into(mark)
        )
        require(is_own or is_sent or mark.has(*INTERRUPTIONS), "an entry comes from nowhere", mark)

    def _delete(self, sign, mark, server):
        for index in sign.indexes:
            entry = server.log.pop(index, None)
            require(
                entry and entry.term in (None, sign.term), "a struck tile was never stored", mark
            )
        server.compacted = min(server.compacted, sign.indexes[0] - 1)
        is_overruled = any(line.term > sign.term for line in self._picture.lines_into(mark))
        is_replaced = any(map(mark.texts, ("tile", "unsaved", "snapshot")))
        require(
            (is_overruled and is_replaced) or mark.has(*INTERRUPTIONS),
            "nothing causes a deletion",
            mark,
        )
        self.checked["deletion"] += 1

    # Counts

    def _is_heard(self, answer, result):
        """Return False if the response of a sign is drawn, but has not arrived before a result."""
        lines = [line for line in self._picture.lines_from(answer) if line.target == result.lane]
        return all("duplicate" in line.token for line in lines) or any(
            line.has_head and line.right <= result.box.x + result.box.w for line in lines
        )

    def _answers(self, result, since, term=None):
        """Yield the marks whose responses have come back, for the requests that were sent after ``since``."""
        for mark in self._past:
            for line in self._picture.lines_into(mark):
                is_asked = (
                    line.source == result.lane and line.left >= since and term in (None, line.term)
                )
                if is_asked and self._is_heard(mark, result):
                    yield mark

    def _agreed_before_start(self, result, fact, replies):
        starts = {
            mark.lane for mark in self._past if f"{fact} S{result.lane}" in mark.texts("fact")
        }
        return starts | {
            line.source
            for line in self._picture.lines
            if line.target == result.lane
            and line.has_head
            and line.right <= result.box.x + result.box.w
            and re.match(replies, line.token)
        }

    def _learn_commit(self, mark, server):
        if learned := re.search(r"#(\d+)\)? committed", mark.words):
            server.committed = int(learned[1])
        elif learned := re.search(r"marks (.+?) committed", mark.words):
            named = (at for at, entry in server.log.items() if entry.text == learned[1])
            server.committed = min(
                (at for at in named if at > server.committed), default=server.committed
            )

    def _check_senders(self, mark):
        """Check that thick arrows come from no other servers than those that a result counts."""
        senders, named = self._picture.senders_into(mark), re.findall(f": {_NAMES}", mark.words)
        numbers = re.findall(r"(\d+) (?:old|new|vote|pre-vote|cop|confirmation|of \d)", mark.words)
        if named and not numbers:
            lanes = _lanes_in(" ".join(names for names, _ in named))
            require(senders == lanes - {mark.lane}, "the arrows differ from the names", mark)
        elif numbers and not named:
            require(len(senders) <= sum(map(int, numbers)), "a result has too many arrows", mark)

    def _is_majority(self, mark, noun, others):
        """Return whether a mark counts a majority, whose lanes have agreed and have thick arrows into it."""
        senders = self._picture.senders_into(mark)
        if named := re.search(rf"{_RESULTS[noun]}: {_NAMES}", mark.words):
            groups = [_lanes_in(group) for group in named[1].split("+")]
            is_seen = set().union(*groups) <= {mark.lane, *(others & senders)}
            members = int(named[2] or len(self.servers))
            return is_seen and (bool(groups[1:]) or len(groups[0]) > members / 2)
        seen = len({mark.lane, *(others & senders)})
        if joint := re.search(rf"(\d+) old and (\d+) new {noun}", mark.words):
            return seen >= max(map(int, joint.groups()))
        said = re.search(rf"(\d+) {noun}\w*(?: from (\d+))?", mark.words)
        said = said or re.search(r"(\d+) of (\d+)", mark.words)
        if noun == "cop" and not said:  # The thick arrows are the count.
            return seen > len(self.servers) / 2
        return bool(said) and int(said[2] or len(self.servers)) / 2 < int(said[1]) <= seen

    # Roles

    def _ask(self, _sign, mark, server):
        server.role, server.role_since = "pre-candidate", mark.box.x

    def _campaign(self, sign, mark, server):
        is_told = any("time out" in line.token for line in self._picture.lines_into(mark))
        is_after_pre_votes = server.role == "pre-candidate" or "pre-vote" in mark.words
        if is_after_pre_votes and not (is_told or "failed" in mark.words):
            willing = {
                it.lane
                for it in self._answers(mark, -inf, sign.term)
                if "would vote" in it.texts("yes")
            }
            willing |= self._agreed_before_start(mark, "would vote for", r"I would\b")
            require(
                self._is_majority(mark, "pre-vote", willing), "an election lacks pre-votes", mark
            )
            self.checked["election after pre-votes"] += 1
        server.role, server.role_since, server.term = "candidate", mark.box.x, sign.term

    def _win(self, sign, mark, server):
        if not mark.words.startswith("leads"):  # An author can appoint a leader.
            require(
                (server.role, server.term) == ("candidate", sign.term),
                "a winner was no candidate",
                mark,
            )
            voters = {
                it.lane
                for it in self._answers(mark, server.role_since, sign.term)
                if "yes" in it.texts("yes")
            }
            if server.role_since == -inf:
                voters |= self._agreed_before_start(mark, "voted for", "yes")
            require(self._is_majority(mark, "vote", voters), "a win lacks votes", mark)
            self.checked["win"] += 1
        server.role, server.role_since, server.term = "leader", mark.box.x, sign.term

    def _step_down(self, _sign, mark, server):
        require(server.role == "leader", "a server steps down without having led", mark)
        hears_term = any(line.term > server.term for line in self._picture.lines_into(mark))
        has_left = "not a voter" in mark.words and server.committed
        times_out = "no majority" in mark.words or mark.has(Kind.ELECTION, Kind.PRE_ELECTION)
        require(hears_term or has_left or times_out, "nothing causes a step down", mark)
        server.role = ""
        self.checked["step down"] += 1

    # Commits and clients

    def _commit(self, _sign, mark, server):
        require(server.role == "leader", "a server commits without leading", mark)
        named = re.search(
            r"commits (?:[^:,]+ (?:via|&) )?([^:]+?)(?::|, | \((?!S\d)|$)", mark.words
        )
        meant = (
            [
                at
                for at, entry in server.log.items()
                if entry.text in (None, named[1]) or re.fullmatch(rf"#\d+–{at}", named[1])
            ]
            if named
            else [*server.log][-1:]
        )
        proven = [
            index
            for index in meant
            if index > server.committed
            and server.log[index].term in (None, server.term)
            and self._is_majority(mark, "cop", {*self._confirmers(mark, index, server.term)})
        ]
        require(proven, "a commit lacks copies", mark)
        server.committed = min(proven)
        self.checked["commit"] += 1

    def _confirmers(self, result, index, term):
        """Yield the lanes that have a tile, and whose response to it or to a later request has come back."""
        answers = [*self._answers(result, -inf, term)]
        for lane in self.servers:
            for tile in self._tiles_of(lane, index, term):
                if tile.is_start or any(
                    it.lane == lane and it.box.x >= tile.box.x for it in answers
                ):
                    yield lane

    def _check_ticket(self, ticket, mark, server):
        is_read = re.match(r"read\b|\d+ seats? sold", ticket)
        commits = mark.has(Kind.COMMIT) or "committed" in mark.words
        if "confirmation" in mark.words or (is_read and not commits):
            require(self._is_read_checked(mark, server), "a read lacks its check", mark)
            self.checked["read"] += 1
            return
        is_repeated = any("retry" in text for text in mark.texts("request"))
        if named := re.fullmatch(r"ok: (.{1,9})|(\w+): seat \d+", ticket):
            text = named[1] or named[2]
            own = [at for at, entry in server.log.items() if entry.text == text]
            require(
                own or any(entry.text is None for entry in server.log.values()),
                "a ticket lacks its entry",
                mark,
            )
            commits = commits or min(own, default=inf) <= server.committed
        require(commits or is_repeated, "a ticket lacks its commit", mark)
        self.checked["ticket"] += 1

    def _is_read_checked(self, mark, server):
        if "lease" in mark.words:
            return server.role == "leader"
        if "confirmation" not in mark.words:  # A follower has asked its leader.
            return any(
                line.is_from_edge
                or any(
                    re.search("confirmation|lease", it.words)
                    for it in self._past
                    if it.is_at(line.source, line.left)
                )
                for line in self._picture.lines
                if line.target == mark.lane
                and line.has_head
                and "read #" in line.token
                and line.left < mark.box.x
            )
        return True

    def _confirm(self, mark, server):
        """Check that a majority has answered heartbeats that were sent after the first waiting read."""
        asked = [it.box.x for it in self._past if it.lane == mark.lane and it.texts("request")]
        asked += [
            it.right - 1
            for it in self._picture.lines
            if it.target == mark.lane and "read index?" in it.token
        ]
        waited = any(it.lane == mark.lane and "read pending" in it.words for it in self._past)
        since = -inf if waited else min(asked, default=mark.box.x)
        others = {
            it.lane
            for it in self._answers(mark, since, server.term)
            if any(sign.text for sign in it.signs)
        }
        if waited:
            others |= self._agreed_before_start(mark, "confirmed", "ok|leader|stored|rejects")
        require(self._is_majority(mark, "confirmation", others), "a read lacks confirmations", mark)

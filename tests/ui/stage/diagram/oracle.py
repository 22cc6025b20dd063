"""Checks a sheet of diagrams against the records. It uses neither ``core.changes`` nor the diagram's own searches."""

import re
from itertools import combinations, pairwise

from raftviz.core.sim.events import Delivered, Lost, Wrote
from raftviz.core.sim.host import Host
from raftviz.raft import messages as raft
from raftviz.raft.server import Candidate, Leader, PreCandidate
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.messages import NEVER_SENT, NOT_SENT, WAITS_FOR_DISK
from tests.ui.stage.diagram.sheets import labels_of


def check_sheet(sheet):
    assert sheet.panels
    for panel, other in zip(sheet.panels, reversed(sheet.panels), strict=True):
        check_diagram(panel.places.diagram, other.places.diagram.scope.end)
        check_positions(panel.places)
    check_labels(sheet)


def check_diagram(diagram, other_end=None):
    end = diagram.scope.end
    assert all(0 <= number < end.count for number in diagram.events)
    assert len({arrow.flight.id for arrow in diagram.arrows}) == len(diagram.arrows)
    for arrow in diagram.arrows:
        if arrow.fate == "unsent":
            _check_stub(arrow, end, other_end)
        else:
            _check_arrow(arrow, end)
        _check_token(arrow)
    for mark in diagram.marks:
        _check_mark(mark, end)
        _check_majority(mark, diagram)


def _waits(flight, host):
    writes = host.disk.writes if isinstance(host, Host) else ()
    return any(
        to == flight.target and message is flight.message
        for write in writes
        for to, message in write.messages
    )


def _sends(record, flight):
    return any(it.message is flight.message and it.target == flight.target for it in record.flights)


def _check_arrow(arrow, end):
    flight, origin = arrow.flight, end.branch[arrow.origin]
    sent = [(it.source, it.target, it.message) for it in end.branch[flight.cause].flights]
    assert (flight.source, flight.target, flight.message) in sent, arrow
    assert arrow.origin == flight.cause or (
        _waits(flight, origin.after) and not _waits(flight, origin.before)
    ), arrow
    endings = [
        (number, "lost" if isinstance(record.event, Lost) else "arrived")
        for number, record in enumerate(end.branch.records(0, end.count))
        if record.ended == flight.id and not getattr(record.event, "waits", False)
    ]
    assert [(arrow.end, arrow.fate)] == (endings or [(None, "flying")]), (arrow, endings)


def _check_stub(arrow, end, other_end):
    flight, origin = arrow.flight, end.branch[arrow.origin]
    assert origin.part == flight.source, arrow
    if arrow.note == NOT_SENT:
        assert _sends(other_end.branch[arrow.origin], flight), arrow
        assert all(it.target != flight.target for it in origin.flights), arrow
        return
    assert _waits(flight, origin.after), arrow
    assert not any(_sends(it, flight) for it in end.branch.records(arrow.origin, end.count)), arrow
    assert arrow.note == (
        WAITS_FOR_DISK if _waits(flight, end.state.hosts[flight.source]) else NEVER_SENT
    ), arrow


def _check_token(arrow):
    message, label = arrow.flight.message, arrow.words.label
    assert arrow.words.entries == tuple(getattr(message, "entries", ())), arrow
    if arrow.flight.unknown & {"success", "vote_granted"}:
        assert label == "response", arrow
    elif isinstance(message, raft.RequestVoteResponse):
        assert label in (("yes",) if message.vote_granted else ("no", f"term {message.term}")), (
            arrow
        )
    elif isinstance(message, raft.AppendEntriesResponse):
        accepts, rejects = (
            ("ok", "leader", f"#{message.match_index}"),
            ("rejects", f"term {message.term}"),
        )
        assert label in (accepts if message.success else rejects), arrow


def _facts(record):
    """Return for each kind of mark its words, and whether they are true of an event."""
    before, after, event = record.before, record.after, record.event
    old, new, term = before.server, after.server, after.server.current_term
    led, leads = (isinstance(it.role, Leader) and "role" not in after.unknown for it in (old, new))
    loses = any(
        it.index >= new.log.snapshot_index and new.log.term_at(it.index) != it.term
        for it in old.log
    )
    gains = old.log.term_at(new.log.last_index) != new.log.last_term
    commits, compacts = (
        new.commit_index > old.commit_index,
        new.log.snapshot_index != old.log.snapshot_index,
    )
    statuses, receives = (before.status_word, after.status_word), isinstance(event, Delivered)
    return {
        "CRASH": ("crashes", statuses[0] != statuses[1] == "crashed"),
        "interrupted": ("crashes mid-write", statuses[1] == "crashed" and before.disk.writes),
        "PAUSE": ("pauses", statuses == ("up", "paused")),
        "RESTART": ("restarts", statuses == ("crashed", "up")),
        "RESUME": ("resumes", statuses == ("paused", "up")),
        "WIN": (f"wins( term {term})?", leads and (not led or term != old.current_term)),
        "STEP_DOWN": ("steps down", led and not leads),
        "ELECTION": (
            rf"starts term {term}|times out|\d+ timeouts",
            isinstance(new.role, Candidate) and (term > old.current_term or new.role != old.role),
        ),
        "PRE_ELECTION": (
            r"times out|\d+ timeouts",
            isinstance(new.role, PreCandidate) and not receives,
        ),
        "GIVE_UP": (
            "gives up",
            isinstance(old.role, Candidate) and not isinstance(new.role, Candidate),
        ),
        "TERM": (f"moves to term {term}", term > old.current_term),
        "VOTE": (
            f"votes for S{new.voted_for}|votes again",
            receives and event.flight.source == new.voted_for,
        ),
        "LOST_VOTE": ("forgets its vote", old.voted_for and not new.voted_for),
        "APPEND": ("", gains and leads),
        "COPY": ("appends", gains),
        "DELETION": (r"deletes|replaces #\d+", loses),
        "LOST_ENTRIES": ("loses entries", loses),
        "COMMIT": (f"copies|commits #{new.commit_index}", commits and (led or leads)),
        "KNOWN_COMMIT": (f"marks #{new.commit_index} committed", commits),
        "SNAPSHOT": ("snapshot", compacts),
        "INSTALL": ("installs", compacts and receives),
        "FINISHED_WRITE": ("writes|not saved", isinstance(event, Wrote)),
        "saved": ("saved", isinstance(event, Wrote) and before.disk.durable != after.disk.durable),
        "unsaved": ("not saved", new.persistent != after.disk.durable),
        "same log": ("appends nothing|rejects|refuses|ignored(: old term)?", not gains),
        "same vote": ("keeps its (old )?vote|no vote", new.voted_for == old.voted_for),
        "no vote": ("no vote", not new.voted_for),
        "same term": ("keeps its term|no election", term == old.current_term),
        "still leads": ("stays leader", led and leads),
        "no win": ("does not win", led or not leads),
        "no commit": ("no commit", not commits),
        "no deletion": ("deletes nothing", not loses),
    }


def _is_true_value(words, record):
    server, writes = record.after.server, record.after.disk.writes
    log, started = server.log, sum(it not in record.before.disk.writes for it in writes)
    sent = [(it.target, it.message) for it in record.flights]
    sent += [pair for write in writes for pair in write.messages]
    if found := re.fullmatch(r"sends (\w+) (\d+)", words):
        field = re.sub(r"([A-Z])", r"_\1", found[1]).lower()
        return any(getattr(message, field, None) == int(found[2]) for _, message in sent)
    if found := re.fullmatch(r"(seat \d+|[a-z]): (\w+)", words):
        return str(server.replica.values.get(found[1], "empty")) == found[2]
    return words in (
        f"has term {server.current_term}",
        f"#{log.last_index} has term {log.last_term}",
        *(f"session {it.command.session}" for it in [*log][-1:] if it.command),
        f"compacted up to #{log.snapshot_index}",
        f"applied up to #{server.last_applied}",
        ("does not save", "begins to save", f"saves in {started} parts")[min(started, 2)],
        *(["saves first" if writes[-1].messages else "sends first"] if started else []),
        "sends to " + ", ".join(sorted({f"S{target}" for target, _ in sent if target > 0})),
    )


def _check_mark(mark, end):
    record = end.branch[mark.number]
    if mark.lane and not record.part:
        assert record.event.note, mark
        assert mark.lane == record.event.act.target, mark
        assert mark.kind.name == "DETAIL", mark
        return
    assert mark.lane == max(record.part, 0), mark
    if not mark.lane:
        assert isinstance(record.event.flight.message, raft.ClientResponse), mark
        assert record.before.operation != record.after.operation, mark
        return
    facts = _facts(record)
    assert mark.kind.name not in facts or facts[mark.kind.name][1], mark
    for words in filter(None, re.split(r", (?!S\d)", mark.words.partition(" with ")[0])):
        assert _is_true_value(words, record) or any(
            is_true and re.fullmatch(pattern, words) for pattern, is_true in facts.values()
        ), mark
    log = (record.before if mark.kind.name == "DELETION" else record.after).server.log
    if not mark.tile:
        assert mark.term in (0, record.after.server.current_term), mark
    elif not log.snapshot_index:
        assert {*re.findall(r"x=\w+", mark.tile)} <= {
            it.command.text for it in log if it.command
        }, mark


def _counted(mark, branch):
    """Return for each server that was counted for a win or a commit the event of its response."""
    result, counted = branch[mark.number].after.server, {}
    for number, record in enumerate(branch.records(0, mark.number + 1)):
        if record.part != mark.lane or record.after.server.current_term != result.current_term:
            continue
        if not record.after.is_up and record.after.status_word != "paused":
            counted.clear()
        if (
            not isinstance(record.event, Delivered)
            or record.before.server.role == record.after.server.role
        ):
            continue
        flight = record.event.flight
        if mark.kind.name == "WIN":
            counts = (
                isinstance(flight.message, raft.RequestVoteResponse) and flight.message.vote_granted
            )
        else:
            counts = (
                getattr(flight.message, "success", False)
                and flight.message.match_index >= result.commit_index
            )
        if counts:
            counted.setdefault(flight.source, number)
    return counted


def _check_majority(mark, diagram):
    if mark.kind.name not in ("WIN", "COMMIT"):
        return
    counted, ends = (
        _counted(mark, diagram.scope.end.branch),
        {arrow.end for arrow in diagram.arrows},
    )
    assert len({number in ends for number in counted.values()}) < 2, (mark, counted)
    if counted and (names := mark.words.partition(" with ")[2]):
        assert names.split(", ") == [f"S{server}" for server in sorted(counted)], mark


def check_positions(places):
    xs, ys = places.xs, places.ys
    assert all(xs[one] < xs[other] for one, other in pairwise(places.diagram.events))
    for placed in places.marks:
        assert Box.around(xs[placed.mark.number], ys[placed.mark.lane], 0.1, 0.1).contains(
            *placed.symbol.at(0.5, 0.5)
        )
    for placed in places.arrows:
        arrow = placed.arrow
        assert placed.path[0] == (xs[arrow.origin], ys[max(arrow.flight.source, 0)])
        reaches = placed.path[-1] == (xs.get(arrow.end), ys[max(arrow.flight.target, 0)])
        assert reaches == (arrow.fate == "arrived"), arrow


def check_labels(sheet, present=None):
    boxes = [
        (it.text, Box(it.x, it.y - 0.75 * it.size, it.width, 0.9 * it.size))
        for it in labels_of(sheet, present)
    ]
    whole = Box(0, 0, sheet.width, sheet.height)
    for text, box in boxes:
        assert all(whole.contains(*corner) for corner in box.corners), (text, box)
    for (text, box), (other_text, other) in combinations(boxes, 2):
        assert not box.touches(other), (text, other_text)

"""Checks a sheet of diagrams against the records. It uses neither ``core.changes`` nor the diagram's own searches."""

import re
from itertools import combinations, pairwise
from math import dist, isclose

import attrs

from raftviz.core.sim.events import ActionPerformed, Delivered, Lost, Wrote
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.links.network import Network
from raftviz.raft import messages as raft
from raftviz.raft.server import Candidate, Leader, PreCandidate
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.diagram.events.messages import NEVER_SENT, NOT_SENT, WAITS_FOR_DISK
from raftviz.ui.stage.diagram.events.model import DOT, NETWORK, SHORTFALL, TILE_FORMS
from tests.ui.stage.diagram.picture import tears_and_tints, words_in
from tests.ui.stage.diagram.sheets import labels_of

_NUMBER = r"(\d+ old and )?\d+( (new )?[a-z-]+)?"
_NAMES = r"(pre-votes: |confirmations: )?(old )?S\d+((,| \+ new) S\d+)*"
_COUNT = rf"({_NUMBER}( of \d+| from \d+ members?)?|{_NAMES}( \(out of \d+ members?\))?)"


def check_sheet(sheet):
    assert sheet.panels
    for panel, other in zip(sheet.panels, reversed(sheet.panels), strict=True):
        check_diagram(panel.places.diagram, other.places.diagram.scope.end)
        check_positions(panel.places)
        check_covering(panel.places)
        check_mixed_tokens(panel.places)
        check_earlier_responses(sheet, panel.places)
        check_partitions(sheet, panel.places)
    check_labels(sheet)


def check_diagram(diagram, other_end=None):
    end = diagram.scope.end
    assert all(diagram.since <= mark.number < end.count for mark in diagram.marks)
    assert len({arrow.flight.id for arrow in diagram.arrows}) == len(diagram.arrows)
    for arrow in diagram.arrows:
        if arrow.fate == "unsent":
            _check_stub(arrow, end, other_end)
        else:
            _check_arrow(arrow, diagram)
        _check_token(arrow)
    for mark in diagram.marks:
        if rest := _without_action_name(mark, end.branch[mark.number]):
            _check_mark(rest, end)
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


def _is_joined_follow_up(arrow, diagram):
    """Return whether a request begins at a later response to its sender, and no mark stands between them."""
    cause, origin = arrow.flight.cause, diagram.scope.end.branch[arrow.origin]
    is_next = not any(cause < mark.number < arrow.origin for mark in diagram.marks)
    return cause < arrow.origin and is_next and origin.part == arrow.flight.source


def _check_arrow(arrow, diagram):
    end = diagram.scope.end
    flight, origin = arrow.flight, end.branch[arrow.origin]
    sent = [(it.source, it.target, it.message) for it in end.branch[flight.cause].flights]
    assert (flight.source, flight.target, flight.message) in sent, arrow
    assert (
        arrow.origin == flight.cause
        or _is_joined_follow_up(arrow, diagram)
        or (_waits(flight, origin.after) and not _waits(flight, origin.before))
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
    message = arrow.flight.message
    label, term = re.fullmatch(r"(.*?)(?:,? term (\d+))?", arrow.label).groups()
    assert {arrow.term, int(term or 0)} <= {0, getattr(message, "term", 0)}, arrow
    assert label.startswith("copy") == bool(getattr(message, "entries", ())), arrow
    if arrow.flight.unknown & {"success", "vote_granted"}:
        assert label == "response", arrow
    elif isinstance(message, raft.RequestVoteResponse):
        assert label == ("yes" if message.vote_granted else "no"), arrow
    elif isinstance(message, raft.AppendEntriesResponse):
        stored = "still saving" if arrow.note in (WAITS_FOR_DISK, NEVER_SENT) else "stored"
        assert label in (("ok", "leader", stored) if message.success else ("rejects", "no")), arrow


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
    hints = [it.message.leader_id for it in record.flights if type(it.message) is raft.NotLeader]
    return {
        "CRASH": ("crashes", statuses[0] != statuses[1] == "crashed"),
        "interrupted": ("crashes mid-write", statuses[1] == "crashed" and before.disk.writes),
        "PAUSE": ("pauses", statuses == ("up", "paused")),
        "RESTART": ("restarts", statuses == ("crashed", "up")),
        "RESUME": ("resumes", statuses == ("paused", "up")),
        "WIN": (
            rf"(wins|leads)( term {term})?(: {_COUNT})?",
            leads and (not led or term != old.current_term),
        ),
        "STEP_DOWN": ("steps down(: .+)?", led and not leads),
        "ELECTION": (
            f"starts term {term}|times out|{_COUNT}",
            isinstance(new.role, Candidate)
            and (
                term > old.current_term or new.role != old.role or (record.flights and not receives)
            ),
        ),
        "PRE_ELECTION": (
            "times out",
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
        "unconfirmed": (
            "leadership not confirmed",
            leads and receives and isinstance(event.flight.message, raft.ClientRequest),
        ),
        "APPEND": ("", gains and leads),
        "COPY": ("appends", gains),
        "DELETION": (r"deletes|replaces #\d+", loses),
        "LOST_ENTRIES": ("loses entries", loses),
        "COMMIT": (
            rf"commits( [^:]+)?(: {_COUNT})?( \(along with .+\))?",
            commits and (led or leads),
        ),
        "KNOWN_COMMIT": (f"marks (#{new.commit_index}|[^#].*) committed", commits),
        "SNAPSHOT": ("snapshot", compacts),
        "INSTALL": ("installs", compacts and receives),
        "FINISHED_WRITE": ("writes|not saved", isinstance(event, Wrote)),
        "saved": ("saved", isinstance(event, Wrote) and before.disk.durable != after.disk.durable),
        "unsaved": ("not saved", new.persistent != after.disk.durable),
        "same log": (
            "appends nothing|(rejects|refuses|ignored)(: .+)?|rejects the change",
            not gains,
        ),
        "same vote": ("keeps its (old )?vote|no vote", new.voted_for == old.voted_for),
        "no vote": ("no vote", not new.voted_for),
        "same term": ("keeps its term|no election", term == old.current_term),
        "still leads": ("stays leader", led and leads),
        "no win": ("doesn't win", led or not leads),
        "no commit": (f"doesn't commit|{_COUNT}|but earlier term", not commits),
        "read": (f"{_COUNT}|has a lease|reads locally", led and record.flights),
        "transfer": ("starts transfer|transfer fails", led),
        "redirect": ("not the leader", not leads),
        "hint": ("|".join(f"redirects to S{it}" for it in hints), hints),
        "no answer": ("doesn't respond yet", all(it.target > 0 for it in record.flights)),
        "DISK_REPLACED": ("loses its disk", before.disk != after.disk),
        "damage": ("disk damaged", after.disk.bad_bits),
        "SHUTDOWN": ("shuts down", not after.is_up),
        "unchecked": ("starts inside my snapshot|(so )?not checked", receives),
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
        f"is in term {server.current_term}",
        f"#{log.last_index} is from term {log.last_term}",
        *(f"session {it.command.session}" for it in [*log][-1:] if it.command),
        f"compacted up to #{log.snapshot_index}",
        f"commit index drops to {server.commit_index}"
        if server.commit_index < record.before.server.commit_index
        else "commit index doesn't drop",
        f"applied up to #{server.last_applied}",
        ("doesn't save", "starts saving", f"saves in {started} parts")[min(started, 2)],
        *(["saves first" if writes[-1].messages else "sends first"] if started else []),
        "sends to " + ", ".join(sorted({f"S{target}" for target, _ in sent if target > 0})),
    )


def _names_action(words, record):
    """Return whether some words are the name of the action in an event, or of the drop of its message."""
    event = record.event
    if isinstance(event, Lost):
        return words == event.why == "dropped"
    if not isinstance(event, ActionPerformed) or event.note:
        return False
    names = {
        "timeout": "forced timeout",
        "variant-on": "rules change",
        "variant-off": "rules change",
    }
    if event.act.word == "wake" and isinstance(event.act.target, int):
        names["wake"] = f"{words.partition(' retries')[0]} retries with S{event.act.target}"
    if event.act.word in names:
        return words == names[event.act.word]
    if event.act.word in ("crash", "restart", "pause", "resume"):
        return False
    verb = (event.act.phrase or event.act.word).split()[0]
    is_link = event.act.word in ("partition", "heal", "cut", "restore")
    if is_link and (record.before.groups, record.before.cuts) != (
        record.after.groups,
        record.after.cuts,
    ):
        return False
    return (
        verb.startswith("{")
        or words.startswith((f"{event.act.word} ", f"{verb} "))
        or (event.act.word == "wake" and words.startswith("let "))
    )


def _without_action_name(mark, record):
    """Return a mark without the true name of its action, or None if it says nothing else."""
    if not (mark.notes and _names_action(mark.notes[-1].text, record)):
        return mark
    if mark.notes[1:] or mark.signs not in ((), (DOT,)):
        return attrs.evolve(mark, notes=mark.notes[:-1])
    lane = record.event.flight.target if isinstance(record.event, Lost) else record.part
    assert mark.lane == max(lane, NETWORK), mark
    return None


def _check_mark(mark, end):
    record = end.branch[mark.number]
    if mark.lane == NETWORK:
        assert isinstance(record.after, Network), mark
        assert (record.before.groups, record.before.cuts) != (
            record.after.groups,
            record.after.cuts,
        ), mark
    elif mark.kind is SHORTFALL:
        if mark.words.endswith("so far"):
            assert isinstance(end.state.hosts[mark.lane].server.role, Candidate | PreCandidate), (
                mark
            )
        else:
            assert mark.lane in (record.event.flight.source, record.event.flight.target), mark
    elif mark.kind.name == "LOST_MESSAGE":
        assert isinstance(record.event, Lost), mark
        assert mark.lane == max(record.event.flight.source, record.event.flight.target), mark
    elif "failed" in mark.words or (mark.kind.name == "TERM" and not mark.notes):
        server = end.history.host_at(end.branch, mark.lane, mark.number + 1).server
        assert {sign.term for sign in mark.signs} <= {0, server.current_term}, mark
    elif record.part < 0:
        assert mark.lane in [flight.target for flight in record.flights], mark
    elif not record.part:
        assert record.event.note, mark
        assert mark.lane == record.event.act.target, mark
        assert mark.kind.name in ("DETAIL", "REDIRECT"), mark
    else:
        assert mark.lane == record.part, mark
        if isinstance(record.before, Host) and not record.creates_server:
            _check_words(mark, record)
            _check_signs(mark, record, end)


def _check_words(mark, record):
    facts = _facts(record)
    for kind in (mark.kind, *(sign.kind for sign in mark.signs)):
        assert kind.name not in facts or facts[kind.name][1], mark
    if any(sign.form == "no" for sign in mark.signs):
        return  # Its words are the recorded reason, which the tests of messages check.
    for words in filter(None, re.split(r", (?!S\d)", mark.words.partition(", including ")[0])):
        assert _is_true_value(words, record) or any(
            is_true and re.fullmatch(pattern, words) for pattern, is_true in facts.values()
        ), mark


def _check_signs(mark, record, end):
    sent = [flight.message for flight in record.flights]
    sent += [message for write in record.after.disk.writes for _, message in write.messages]
    answers = {getattr(it, "success", getattr(it, "vote_granted", False)) for it in sent}
    for sign in mark.signs:
        if sign.form in TILE_FORMS:
            log = shown_log(record.before if sign.form == "struck" else record.after)
            entries = log.slice(sign.indexes[0], sign.indexes[-1])
            assert sign.indexes[-1] <= log.last_index, mark
            assert all(sign.term in (0, entry.term) for entry in entries), mark
            assert {*re.findall(r"x=\w+", sign.text)} <= {
                it.command.text for it in entries if it.command
            }, mark
        elif sign.kind.name == "KNOWN_COMMIT":
            server = record.after.server
            terms = (
                it.log.term_at(min(server.commit_index, it.log.last_index))
                for it in (record.before.server, server)
            )
            assert sign.term in (0, *terms), mark
        else:
            assert sign.term in (0, record.after.server.current_term), mark
        if sign.form in ("yes", "no") and sent and not end.history.is_recording:
            assert (sign.form == "yes") in answers, mark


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


NAMED_MAJORITY = r"(wins|commits)[^:]*: (S\d+(, S\d+)*)"
COUNTED_MAJORITY = r": (\d+) (votes|copies)$"


def _check_majority(mark, diagram):
    if mark.kind.name not in ("WIN", "COMMIT") or diagram.scope.filter.servers:
        return
    end = diagram.scope.end
    counted, ends = _counted(mark, end.branch), {arrow.end for arrow in diagram.arrows}
    assert {number for number in counted.values() if number >= diagram.since} <= ends, (
        mark,
        counted,
    )
    is_known = not end.variants and (counted or not end.history.is_recording)
    if is_known and (said := re.search(NAMED_MAJORITY, mark.words)):
        voters = {*map(int, re.findall(r"\d+", said[2]))} - {mark.lane}
        assert voters == counted.keys() or (" of " in mark.words and voters < counted.keys()), mark
        drawn = {(at if at >= diagram.since else -1, lane) for at, lane in mark.counted}
        assert drawn >= {(counted[it] if counted[it] >= diagram.since else -1, it) for it in voters}
    if counted and not end.variants and (said := re.search(COUNTED_MAJORITY, mark.words)):
        assert int(said[1]) - len(counted) in (0, 1), (mark, counted)


def check_positions(places):
    """Check the order on each lane, along each arrow, and around each result and each change of the network."""
    ys, boxes = places.ys, {placed.mark.spot: placed.box for placed in places.marks}
    assert boxes.keys() == {mark.spot for mark in places.diagram.marks}
    for one, later in combinations(sorted(places.marks, key=lambda it: it.mark.number), 2):
        is_border = any(it.mark.is_result or it.mark.lane == NETWORK for it in (one, later))
        if one.mark.number < later.mark.number and (is_border or one.mark.lane == later.mark.lane):
            assert one.box.x < later.box.x, (one.mark, later.mark)
    for (_, lane), box in boxes.items():
        assert lane == NETWORK or box.contains(box.x + 1, ys[lane])
    for placed in places.arrows:
        arrow, (start, *_, tip) = placed.arrow, placed.path
        assert all(one[0] <= other[0] for one, other in pairwise(placed.path)), arrow
        assert isclose(start[1], ys[arrow.flight.source]), arrow
        assert arrow.start not in boxes or boxes[arrow.start].contains(*start), arrow
        if arrow.fate == "arrived" and arrow.goal in boxes:
            assert boxes[arrow.goal].grown(0.1, 0.1).contains(*tip), arrow
    drawn = {placed.arrow for placed in places.arrows}
    for arrow in {*places.diagram.arrows} - drawn:
        if arrow.is_implied:
            _check_implied(arrow, places.diagram)
        else:
            assert (arrow.is_response, arrow.fate, arrow.note) == (True, "arrived", ""), arrow


def _check_implied(arrow, diagram):
    """Check that a rival's message without an arrow deposes no leader, and that a pill names a refused rival."""
    assert arrow.fate != "lost", arrow
    assert not arrow.note, arrow
    if arrow.end is not None:
        assert not _facts(diagram.scope.end.branch[arrow.end])["STEP_DOWN"][1], arrow
    if arrow.end is not None and not arrow.is_response:
        source, target = arrow.lanes
        pill = next(it for it in diagram.marks if it.lane == target and it.number >= arrow.end)
        (whom,) = (sign.whom for sign in pill.signs if sign.form == "no")
        assert f"S{source}" in re.findall(r"S\d+", whom), arrow


def check_earlier_responses(sheet, places):
    """Check that a response that arrived before the diagram has a stub with its name, and no line from its lane."""
    diagram, font = places.diagram, sheet.sizes.font
    assert all(link.arrival[0] >= diagram.since for link in places.links), "an arrow is drawn twice"
    labels = [it for it in labels_of(sheet) if it.text.endswith(" responded earlier")]
    for placed in places.marks:
        mark, stub = placed.mark, places.stubs.get(placed.mark.spot)
        earlier = {lane for at, lane in mark.counted if at < diagram.since and lane in places.ys}
        assert bool(stub) == bool(earlier), mark
        if stub:
            words = words_in(stub.label, labels)
            named = {*map(int, re.findall(r"S(\d+)", words))}
            assert named == earlier or words.startswith(f"{len(earlier)} servers"), (words, mark)
            assert placed.box.contains(*stub.path[-1]), mark
            assert dist(*stub.path) < 2 * font, mark


def check_partitions(sheet, places):
    """Check at each mark that the drawn tears or tints group the lanes as the network does."""
    tears, tints = tears_and_tints(sheet)
    end, ys = places.diagram.scope.end, {lane: y for lane, y in places.ys.items() if lane > 0}
    for placed in (it for it in places.marks if it.mark.lane != NETWORK and it.signs):
        network = end.history.network_at(end.branch, placed.mark.number + 1)
        x = placed.box.x + min(placed.box.w, placed.box.h) / 2 + 0.1
        walls = [y for left, right, y in tears if left <= x < right]
        colors = {lane: [it for box, it in tints if box.contains(x, y)] for lane, y in ys.items()}
        for upper, lower in combinations(ys, 2):
            is_torn = any(ys[upper] < y < ys[lower] for y in walls)
            if network.groups and network.is_parted(upper, lower):
                assert is_torn or colors[upper] != colors[lower], ("no partition", placed.mark)
            else:
                assert not is_torn, ("a tear splits a side", placed.mark)
                assert colors[upper] == colors[lower], ("a side has two tints", placed.mark)


def check_covering(places):
    """Check that no note, sign or cross covers another one, and no note or sign covers a counted response."""
    marks, radius = (*places.starts, *places.marks), 0.25 * places.sizes.font
    parts = [pair for placed in marks for pair in placed.signs]
    parts += [pair for placed in (*marks, *places.arrows) for pair in placed.notes]
    parts += [("stub", stub.label) for stub in places.stubs.values()]
    _check_counted_lines(places)
    lost = (placed for placed in places.arrows if placed.arrow.fate == "lost")
    parts += [("cross", Box.around(*placed.path[-1], radius, radius)) for placed in lost]
    for (part, box), (other_part, other) in combinations(parts, 2):
        assert not box.touches(other), (part, other_part)


def check_mixed_tokens(places):
    """Check that where requests with different contents begin together, each token names its own receivers."""

    def content(arrow):
        return type(arrow.flight.message), raft.carries_data(arrow.flight.message)

    requests = [it for it in places.arrows if not it.arrow.is_response]
    for placed in (it for it in requests if it.notes and it.arrow.origin >= places.diagram.since):
        beside = [it.arrow for it in requests if it.arrow.start == placed.arrow.start]
        alike = [it for it in beside if content(it) == content(placed.arrow)]
        if alike != beside:
            names = {*placed.notes[0][0].text.rpartition(" → ")[2].split(", ")}
            assert f"S{placed.arrow.lanes[1]}" in names, placed
            assert names <= {f"S{it.lanes[1]}" for it in alike}, placed


def _check_counted_lines(places):
    marks = *places.starts, *places.marks
    counted = {arrival for placed in marks for arrival in placed.mark.counted}
    paths = [placed.path for placed in places.arrows if placed.arrow.arrival in counted]
    notes = [pair for placed in (*marks, *places.arrows) for pair in placed.notes]
    notes += [("stub", stub.label) for stub in places.stubs.values()]
    for path in (*paths, *(line.path for line in (*places.links, *places.stubs.values()))):
        passed = (it for it in marks if not any(it.box.contains(*path[end]) for end in (0, -1)))
        for part, box in (*notes, *(pair for placed in passed for pair in placed.signs)):
            assert not any(box.meets(*line) for line in pairwise(path)), (part, path)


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

"""Compares the tokens with the fields of the simulator's messages, without the code that words them."""

import re
from collections.abc import Iterator

from msgspec.structs import replace

from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.sim.events import Wrote
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED
from raftviz.core.sim.links.partition import groups_of
from raftviz.raft import messages as raft
from raftviz.raft.extensions.reasons import REFUSE_PRE_VOTE_LEADER
from raftviz.ui.base.theme.geometry import Box
from raftviz.ui.stage.ring.link_curves import has_long_labels, tokens_have_words
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.token_faces import token_face, with_badges

_REQUESTS = {
    raft.RequestVoteRequest: "vote?",
    raft.PreVoteRequest: "pre-vote?",
    raft.TimeoutNowRequest: "time out",
    raft.ReadIndexRequest: "read index?",
    raft.InstallSnapshotRequest: "snapshot",
}


def token_faults(
    ring: ClusterPicture, moment: Moment, subject: SentenceSubject = NO_SUBJECT
) -> list[str]:
    """Describe each token that does not say what its message contains.

    Among more than eight tokens, exactly those that the sentence is not about must be small.
    They have no tag, unless they are heartbeats.
    A token with a tag must be small, too, if its words would fit nowhere on its curve.
    """
    has_words = ring.plan.has_labels and tokens_have_words(ring.plan)
    small = set()
    if sum(not sign.face.is_dot for sign in ring.messages) > 8:
        small = {*moment.state.flights} - _messages_of(subject, moment)
    faults = []
    for sign in ring.messages:
        flight = moment.state.flights[sign.id]
        is_cramped = has_words and _is_cramped(ring, sign, flight, moment)
        is_shrunk, has_room = (
            sign.id in small and ring.plan.has_labels,
            has_words and not is_cramped,
        )
        found = [*_faults(sign.face, flight, moment, has_room and not is_shrunk, is_shrunk)]
        # While tokens shrink or grow, they can still have their previous form.
        previous = _faults(sign.face, flight, moment, has_room and is_shrunk, not is_shrunk)
        if not ring.has_changing_tokens or any(previous):
            faults += [f"{fault}: “{sign.face.words}” for {flight.message}" for fault in found]
    return faults


def _is_cramped(ring, sign, flight, moment) -> bool:
    """Return whether a token has a short tag, and a server or a tally would cover each place of its long form."""
    look, tag = sign.trajectory.look, _tag(flight, moment)
    if not tag or sign.face.tag != tag.replace("term ", "t") or sign.face.is_routine:
        return False
    words = look.words
    if words.long_label and has_long_labels(ring.plan):
        words = replace(words, label=words.long_label)
    face = token_face(look.shape, flight.message.term, words, sign.face.font)
    face = with_badges(face, tag, is_held=sign.face.is_held)
    places = (Box.around(*at, face.half_w + 1, face.half_h + 1) for at in look.curve.points(32))
    return all(
        not ring.plan.is_free(box) or any(box.touches(tally.box) for tally in ring.tallies)
        for box in places
    )


def _messages_of(subject, moment) -> set[int]:
    """Return the ids of the messages that a sentence names, or that its events sent, also after a write."""
    events, ids = {subject.number, *subject.wave}, {*(subject.messages or ())}
    for number in range(max(0, min(events)), moment.count):
        record = moment.branch[number]
        if number in events or (isinstance(record.event, Wrote) and record.cause in events):
            ids |= {flight.id for flight in record.flights if flight.cause == number}
    return ids


def _faults(face, flight, moment, has_words, is_shrunk) -> Iterator[str]:
    message, request = flight.message, _request_of(flight, moment)
    if face.is_request != type(message).__name__.endswith("Request"):
        yield "fill"
    tag = "" if is_shrunk and not face.is_routine else _tag(flight, moment)
    if not has_words:
        tag = tag.replace("term ", "t")
    if face.tag != ("" if tag == face.text else tag):
        yield "tag"
    if face.is_routine:
        heartbeat = request if getattr(message, "success", False) else message
        if heartbeat and getattr(heartbeat, "entries", True):
            yield "dot"
    else:
        is_isolated = any(
            {*group} in ({flight.source}, {flight.target})
            for group in groups_of(tuple(moment.state.hosts), moment.network)
        )
        is_small = is_isolated and isinstance(message, raft.PreVoteRequest) and not face.text
        # Between a tear and a leader, a token can lack the room for its words.
        if _is_cut(flight, moment) and "Vote" not in type(message).__name__:
            is_small = not face.text and not _indexes(face, getattr(message, "entries", ()))
        yield from _content_faults(face, flight, request, moment, has_words and not is_small)


def _content_faults(face, flight, request, moment, has_words) -> Iterator[str]:
    message = flight.message
    entries = getattr(message, "entries", ())
    mark, texts = _expected(flight, request, moment)
    if has_words:
        if _indexes(face, entries) != [entry.index for entry in entries]:
            yield "tiles"
        if not all(map(_is_true_tile, face.tiles, entries)):
            yield "command"
        if not (_is_client_text(face.text, message) if texts is None else face.text in texts):
            yield "text"
    elif face.is_request:
        has_tile = bool(entries) or isinstance(message, raft.InstallSnapshotRequest)
        mark = "" if has_tile else "ask"
        if bool(face.tiles) != has_tile:
            yield "tiles"
    elif isinstance(message, raft.ClientResponse):
        mark = "yes"
    if face.mark != mark:
        yield "mark"


def _is_true_tile(tile, entry) -> bool:
    """Return whether the words after the index of a tile, if it has any, come from the command of its entry."""
    name = tile.text.partition(" ")[2].removesuffix("…")
    return bool(entry.configuration) or name in (entry.text if entry.command else "no-op")


def _indexes(face, entries=()) -> list[int]:
    """A tile without an index must stand in the place of an entry that changes the members."""
    indexes = []
    for text in (tile.text for tile in face.tiles if tile.text):
        if text.startswith("#"):
            ends = re.findall(r"\d+", text.split()[0])
            indexes += range(int(ends[0]), int(ends[-1]) + 1)
        else:
            at = len(indexes)
            is_change = at < len(entries) and entries[at].configuration
            indexes.append(entries[at].index if is_change else 0)
    return indexes


def _is_cut(flight, moment) -> bool:
    is_lost = getattr(flight, "caught", flight).lost_why == "cut"
    return is_lost and moment.network.is_cut(flight.source, flight.target)


def _tag(flight, moment) -> str:
    term, host = getattr(flight.message, "term", 0), moment.state.hosts.get(flight.target)
    if not term or host is None or _is_cut(flight, moment):
        return ""
    receiver = host.disk.durable if host.status is CRASHED else host.server
    return f"term {term}" if term < receiver.current_term else ""


def _request_of(flight, moment):
    """Return the message whose arrival made the sender create this one, or None."""
    created = None
    for number in range(flight.cause, -1, -1):
        record = moment.branch[number]
        if record.part == flight.source > 0:
            waiting = (sent for write in record.before.disk.writes for _, sent in write.messages)
            if not any(sent is flight.message for sent in waiting):
                created = getattr(record.event, "flight", None)
                break
    return created and created.message


def _is_stale(request, response, moment) -> bool:
    term = getattr(response.message, "term", 0)
    # A pre-vote asks for the next term, so an equal term is too low already. But a leader is the first reason.
    if isinstance(request, raft.PreVoteRequest) and request.term == term:
        return not moment.branch[response.cause].has(REFUSE_PRE_VOTE_LEADER)
    return getattr(request, "term", term) < term


def _expected(flight, request, moment) -> tuple[str, set[str] | None]:
    """Return the mark, and the texts that are right. The texts of clients have their own check."""
    message, target = flight.message, flight.target
    term = getattr(message, "term", 0)
    is_stale = _is_stale(request, flight, moment)

    def refusal(*words):
        return "no", {f"term {term}"} if is_stale else {*words}

    match message:
        case raft.AppendEntriesRequest():
            found = "", {"leader?" if message.round and not message.entries else ""}
        case raft.AppendEntriesResponse(success=True):
            found = "yes", {f"#{message.match_index}" if request.entries else "leader"}
        case raft.AppendEntriesResponse():
            found = refusal("rejects")
        case raft.RequestVoteResponse() | raft.PreVoteResponse():
            is_pre_vote = isinstance(message, raft.PreVoteResponse)
            words = {"would vote", "I would"} if is_pre_vote else {"yes"}
            found = ("yes", words) if message.vote_granted else refusal("no", f"no to S{target}")
        case raft.InstallSnapshotResponse():
            found = (
                refusal("") if is_stale else ("yes", {"snapshot" if message.installed else "part"})
            )
        case raft.ReadIndexResponse():
            found = "yes", {f"read #{message.read_index}"}
        case raft.NotLeader(leader_id=leader):
            found = "no", {f"ask {moment.naming.name(leader)}" if leader else "not leader"}
        case raft.ClientRequest() | raft.ClientResponse():
            found = "", None
        case _:
            found = "", _request_texts(message)
    return found


def _request_texts(message) -> set[str]:
    texts = {_REQUESTS[type(message)]}
    if isinstance(message, raft.RequestVoteRequest):
        texts.add(f"vote for S{message.candidate_id}?")
    return texts


def _is_client_text(text, message) -> bool:
    if isinstance(message, raft.ClientRequest):
        true = re.sub(r"^(\w+)=$", r"delete \1", message.command.text)
        true = re.sub(r"^register \d+$", "open a session", true)
    else:
        true = message.result or "not set"
    return text[:-1].split(" is ")[-1] in true if text.endswith("…") else text.endswith(true)

"""The legend: every symbol of the window with its meaning.

A test checks that the legend contains all kinds of symbols.
"""

import re
from collections.abc import Iterator

import attrs

from raftviz.core.sim.host import Status
from raftviz.ui.base.theme.entry_tile import TileLook
from raftviz.ui.base.theme.message_symbols import SHAPES
from raftviz.ui.base.theme.snapshot_frame import SnapshotLook
from raftviz.ui.help.legend_samples import SAMPLES, Sample
from raftviz.ui.stage.logs.pieces import (
    AppliedLook,
    BandLook,
    BlockLook,
    CapsuleLook,
    CardLook,
    FlagLook,
    FoldLook,
    Look,
    MachineLook,
    PlaneLook,
    PointerLook,
    ProgressLook,
    QueueLook,
    SavingLook,
    SessionsLook,
    ShelfLook,
)
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.ring.message_data import MessageLook
from raftviz.ui.stage.ring.picture import ClusterPicture

_TEXT = """\
Servers
term | Term | Each term has a number and a color, which you'll see on servers, messages, log entries, and
    the timeline. The colors repeat every six terms, so check the number if you're unsure.
role:follower | Follower | A pale disc. The server's card also shows its role.
role:candidate | Candidate | A hexagon: the server is asking for votes. The tally next to it counts them.
tally | Tally | The server is waiting for a majority: for votes, for copies of an entry such as #7, or for
    confirmation that it's still the leader. There's one slot for each server it needs, and a slot fills
    when a response arrives. In joint consensus, one row counts the old members and another counts the new
    ones. During a question, the empty slots are hidden and the tally says “so far”. If it already includes
    the arriving response, it says “with this copy”.
role:leader | Leader | A solid disc with a gold crown.
role:pre-candidate | Pre-candidate | A hexagon with a thin outline: the server is asking whether it could
    win before it becomes a candidate. No one has voted yet.
role:learner | Learner | The server receives all log entries but can't vote yet.
role:not a member | Not a member | An empty disc: the server's own log doesn't list it as a member, or its
    removal is committed and it reads “removed”. A removed server that doesn't know this can still become a
    candidate.
timer:election | Election timeout | The arc shows how long the server has until it times out. When the arc
    is gone, the server starts an election. With CheckQuorum, a leader has an arc too. When that one is
    gone, the leader steps down unless a majority has responded.
status:crashed | Crashed | Gray, with a dotted outline and a dark bar. The server has lost everything in
    memory, but not what's on its disk.
status:paused | Paused | The server isn't running, but it keeps what's in memory. Messages to it wait until
    you resume it.
broken | Harm | A red outline: the server is violating one of Raft's properties. Its card says how.
selected | Selected | A blue outline marks what you've selected.
highlighted | Subject | A dark outline marks what the caption or the current lesson step is talking about.
groups | Two majorities | Each tinted area is a group of servers, such as a majority or the old voters. A
    server in both groups has a dark outline, and the caption explains why that matters. A “possible
    majority” is only an example, not a group that has voted. When you use the clock, these areas only appear
    with the Majorities detail, or when you ask why an entry is safe.

Messages between servers
lane | Message | A token travels along a curve. Its tip and the arrowhead point to the receiver. On a small
    ring, tokens only show ?, ✓, ✗, or a tile. Select a message to see its fields. A faint message is still
    on its way, but the caption isn't about it.
outdated | Stale term | A tag shows the message's term if the receiver may have a higher one. Among many
    messages, tokens that lose their words lose their tags, too.
lost | Lost message | A cross marks where the message was lost.
shape:vote | RequestVote request | A candidate asks for a vote. Requests are solid.
shape:granted | Vote granted | A server votes for the candidate. Responses are white.
shape:refused, shape:pre_refused | Vote rejected | A server says no to a vote or pre-vote request. “✗ no to
    S2” names the candidate, and “✗ term 3” means the server is already in term 3.
shape:stack | AppendEntries request | The leader sends log entries. Each tile shows an entry's index and
    command, colored by term. If there's no room, the tiles only show indexes.
shape:dot | Heartbeat | A dot: an AppendEntries request with no entries. The response is a small ring. If a
    read is waiting on the heartbeat, they're labeled “leader?” and “✓ leader”.
shape:accepted | AppendEntries response | The follower has stored all entries up to this index.
shape:rejected | AppendEntries rejected | The follower rejected the request, for example because the logs
    don't match. “✗ term 3” means it's already in term 3.
shape:pre_vote | PreVote request | A server asks whether it would get a vote.
shape:pre_granted | Pre-vote granted | The server would get the vote.
shape:crown | TimeoutNow request | The leader tells another server to start an election right away, so it
    can become the next leader.
shape:lens | ReadIndex request | To answer a read, a follower asks the leader for the index of the last
    committed entry.
shape:lens_answer | ReadIndex response | The index of the last committed entry. The follower applies that
    entry before answering the client.
shape:box | InstallSnapshot request | The leader sends part of its snapshot.
shape:received | InstallSnapshot response | The follower has received part of the snapshot.
held | Held | Two bars: the message won't move until you release it.

Clients
client | Client | A small figure. A client sends one command at a time. It stays in the picture with its
    yellow receipt until another client gets a response. A client with one passenger takes that passenger's
    name, and its ticket goes to the seat map.
client:broken | Broken receipt or torn ticket | A red receipt or ticket: what the client was told
    contradicts the other red symbols.
client:waiting | Waiting | The client has sent this server a command and is waiting for the response. If the
    server has deleted the command, the client's name is crossed out. Clients can reach every side of a
    partition, unless a site is isolated.
client:load | Load | One figure stands for all of a load's clients in a site. It counts the writes that
    succeeded (“ok”), failed, ended with an unknown result, or are still waiting.
shape:ask | Write or read | A client sends a command to a server.
shape:done | Response | The cluster has executed the command. For a read, the response includes the value.
shape:hint | Not the leader | A response from a server that isn't the leader. If it knows who the leader is,
    it says so.

Links
link | Link | A faint line between two servers that carries their messages. Links aren't drawn in large
    clusters, in the view of a single server, or in recordings with no information about the network.
link:dotted | Link to a crashed server | A dotted line. The crashed server doesn't receive any messages.
side | Partition | No message between servers can cross the tear, but one that's already past it still
    arrives. Each side shows how many servers it has and whether it can elect a leader and commit entries.
    Its servers' cards have the same tint. “Still” and “yet” mean that a membership change is in progress
    and could change the answer. If raftviz isn't sure, for example because of slow links or a bug, a side
    only shows its size.
site | Site | A gray area around the servers of one data center, zone, or region. Its name says if it has
    crashed or is isolated, and its clients stand next to the name. The time between two sites is a round
    trip: there and back.
cut:both | Cut link | A break with two bars: every message on this link is lost.
cut:one way | Link cut in one direction | An arrow that ends at two bars: messages going that way are lost.
    Messages going the other way still arrive.
slow:both, slow:one way | Slow or lossy link | A wave: this link is slower than the rest of the network, or it
    loses more messages. Click it to see its latency and loss.

Bugs
rules | Enabled bug | Servers are running a version of Raft with this bug. Click this label in the picture
    to enable or disable bugs.

Cards
card | Card | Each server has a card. Its symbol, role, term, and vote are on the left, its log is in the
    middle, and its state machine is on the right. A leader's card has a border in the color of its term.
machine | State machine | The server's newest values, each with its seat or key. “…” stands for values that
    don't fit. A crashed server has lost its state machine.
machine:session | Sessions | The serial number and result of each client's last request. A duplicate points
    to its row and gets the same result. An expired session is crossed out.
cell:committed | Committed log | The band above the cards names every committed entry. A tile
    that isn't one of them has a “≠”. The servers can't see the band. If a bug commits two entries
    at the same index, both turn red.
cell:differs | Differs from the committed log | A dimmed tile with “≠”: a different entry is committed at
    this index.
cell:seats | Seat map | The plane holds the tickets that passengers have received, or the newest ones if they
    don't all fit. A torn ticket is red, and so are two tickets for the same seat.
cell:confirmed | Client was told | In a run without seats, a small ticket marks each index whose result has
    reached its client.
cell:known | Committed | A solid tile with a padlock: this server knows the entry is committed.
    The tile shows the entry's term and command.
cell:open | Not known to be committed | A pale tile: either the entry isn't committed, or this server
    doesn't know that it is.
cell:hidden | Commits are hidden | An empty tile: the picture isn't showing whether this server knows the
    entry is committed, for example during a question. A disk doesn't know about any commits.
cell:crashed | On a crashed server | A gray, dotted tile: the entry is on disk, but the server has forgotten
    which entries are committed.
cell:no-op | No-op | An entry with no command. Each leader starts its term with one. In a narrow column, it
    only shows its term.
cell:members | New members | The tile lists the voters, with any learners in brackets. A “joint” tile has
    both the old and new voters. A narrow tile only shows the change, such as “+S4”. While the servers
    disagree, each card points to the list it's using.
cell:skipped | Duplicate | The server had already executed this command, so it skipped the duplicate. A
    small tile shows ↺ instead of the word.
cell:struck | Deleted | The server just deleted this entry. If it was replaced, it appears below the new
    entry.
cell:harmed | Entries in conflict | Red entries contradict each other, or they contradict a red receipt or
    ticket. This never happens when Raft is implemented correctly.
cell:fold | Folded entries | Scroll to see these entries. If a log ends here, the label shows its last
    index.
cell:snapshot | Snapshot | A snapshot of the state machine has replaced these entries. The frame shows the
    last entry's index and term, along with the stored values, sessions, and members.
snapshot:part | Partial snapshot | A bar shows how much of the leader's snapshot has arrived.
cell:memory | Not on disk yet | A striped entry, term, or vote would be lost in a crash.
shelf | Memory and disk | When the topic is disks, each card has two shelves. A crash clears the memory, and
    a restart reloads it from the disk.
shelf:write | Write | The outline fills up as the server writes. Until it's done, the disk keeps its old
    values, and any entry being deleted is marked with a bar.
shelf:queue | Waiting for the disk | The server will send these messages once its write finishes. The oldest
    is closest to the bar, and identical ones are shown with a count.
line:waits | What a server is waiting for | A card's last line says how many more votes or acknowledgments
    the server needs. It also lists the servers that have agreed, unless a tally already does. A leader
    counts itself once it has saved the entry. The same line shows what the server just decided.
line:voters | Members | During a membership change, the first line below a log lists the voters according to
    that log. If all the servers agree, only one card shows the list.
mark:match_index | matchIndex | The leader knows that this follower's log matches its own up to this
    entry. Select the leader to see this mark.
mark:next_index | nextIndex | The next entry the leader will send this follower. Select the leader to see
    this mark.
mark:read_index | Read | The flag sits just after the read index and shows the client's name. Each condition
    for answering is marked as met (check mark), waiting (ring), or skipped (dash).
mark:applied | Applied | While a server is handling a read, this bar shows how much of its log it has
    applied.

Message diagram
diagram:lane | Lane | One server's events, from left to right, in the color of its term. Heartbeats and
    retries that don't change anything are left out. Click an arrow or mark to see why it happened.
diagram:start | Starting state | Each lane starts with the term, log, and role its server already has.
diagram:comb | Comb | When there's no room for arrows, requests sent together share one line, with a branch
    to each receiver. A response without an arrow arrived but wasn't counted toward any result.
diagram:answers | Yes, no | The server grants or rejects a request, such as a vote request. A “no” comes
    with its reason. When candidates compete, rejected requests have no arrow, and each answer names its
    candidate.
diagram:roles | Timeout, win, step down | The server starts an election (hexagon), becomes leader (crown),
    or steps down.
diagram:entries | Append, delete | The server appends an entry to its log or deletes one.
diagram:count | Commit, count | A padlock: the leader commits entries. Each commit or win shows which
    servers were counted, or how many. Their responses are drawn as thick arrows.
diagram:tick | Small check mark | A follower learns that entries are committed. Not all of these messages
    are drawn.
diagram:shortfall | Too few responses | A hollow dot: the server has counted fewer votes, copies, or
    confirmations than it needs.
diagram:ticket | Ticket | The server sends this result to a client. A “resent” ticket is the same ticket,
    not a second one.
diagram:request | Request | A bar on a client's lane runs from its first request to the answer. A dashed bar
    means there's no answer yet.
diagram:storage | Save, snapshot | The server saves to disk or stores a snapshot.
diagram:faults | Crash, pause, restart | A server's lane is dotted while it isn't running.
diagram:cross | Cross | The message is lost, so this server never receives it.
diagram:stub | Not sent | A dashed line: the server hasn't sent this response.

Timeline
band:follower | Follower | A thin line in the term's color: the server is a follower.
band:candidate | Candidate | A striped band: the server is a candidate.
band:leader | Leader | A thick band: the server is a leader.
band:pre_candidate | Pre-candidate | A dotted band: the server is asking whether it could win an election.
band:learner | Learner | A thick dashed line: the server is a learner, so it can't vote.
band:not_a_member | Not a member | A thin dashed line: the server isn't part of the cluster.
band:crashed | Crashed | A dotted line: the server has crashed.
band:paused | Paused | An empty band: the server is paused.
arrow:entries, arrow:vote_request, arrow:client_request, arrow:other | Request | An arrow from sender to
    receiver. The more entries the request carries, the thicker the arrow.
arrow:entries_answer, arrow:vote_granted, arrow:other_answer | Response | A thin line back to whoever sent
    the request.
arrow:client_answer | Result | A green dot: a client got the result of its command.
arrow:vote_refused, arrow:entries_refused, arrow:client_refused | Rejection | A thin line ending in a bar: a
    server rejected a request.
arrow:heartbeat, arrow:heartbeat_answer | Heartbeat | A faint line: a heartbeat or its response. The
    timeline hides heartbeats when you zoom far out.
stream | Many messages | A colored area: there are too many messages to draw as arrows. Zoom in to see them.
timer_bar | Election timer | A gray bar: the server is waiting for a leader or for votes. A dot marks where
    it timed out. A paler end shows how much time a winner or voter had left.
fate:lost | Lost | A line ending in a cross between two rows: the message was lost.
fate:held | Held | Two bars and a dotted line: the message won't arrive until you release it.
split | Partition | Gray areas: the network is partitioned. The largest group of servers has the faintest
    tint.
act | Action | Something you or a scenario did, such as crashing a server.
"""
"""The titles of groups, and the rows of the legend: ids of symbols, name and meaning."""


@attrs.frozen(eq=False)
class LegendRow:
    """A row of the legend: a symbol with its name and its meaning.

    ``kinds`` are the ids of the symbols that this row explains. The row shows the first one.
    """

    kinds: tuple[str, ...]
    title: str
    words: str

    @property
    def sample(self) -> Sample:
        """A picture of the symbol."""
        return SAMPLES[self.kinds[0]]


def _row(text: str) -> str | LegendRow:
    kinds, *texts = " ".join(text.split()).split(" | ")
    return LegendRow(tuple(kinds.split(", ")), *texts) if texts else kinds


LEGEND = tuple(map(_row, re.findall(r"^\S.*(?:\n .*)*", _TEXT, re.MULTILINE)))
"""The titles and the rows of the legend, from top to bottom."""

TITLES = {kind: row.title for row in LEGEND if isinstance(row, LegendRow) for kind in row.kinds}
"""The name of each symbol, by its id."""


def rows_for(picture: ClusterPicture) -> tuple[str | LegendRow, ...]:
    """Return the rows of the legend, beginning with the symbols that the cluster diagram shows now."""
    kinds = set(kinds_in(picture))
    shown = [row for row in LEGEND if isinstance(row, LegendRow) and kinds.intersection(row.kinds)]
    others = [row for row in LEGEND if row not in shown]
    # Omit the titles of groups without other rows.
    following = zip(others, (*others[1:], ""), strict=True)
    rest = [
        row
        for row, after in following
        if isinstance(row, LegendRow) or isinstance(after, LegendRow)
    ]
    return "In the picture now", *shown, *rest


def client_kind(client: ClientState) -> str:
    """Return the id of the row that explains a client."""
    if client.is_broken:
        return "client:broken"
    if client.load:
        return "client:load"
    return "client:waiting" if client.command else "client"


def kinds_in(picture: ClusterPicture) -> Iterator[str]:
    """Yield the ids of the symbols in a cluster diagram. Some of these ids have no row in the legend."""
    yield from ("term", "timer:election", "highlighted")
    for face in (server.face for server in picture.servers):
        yield "role:not a member" if face.is_excluded else f"status:{face.status.value}"
        if face.status is not Status.CRASHED:
            yield f"role:{face.role}"
        if face.is_broken:
            yield "broken"
    yield from (kind_of(sign.trajectory.look) for sign in picture.messages)
    yield from ("outdated" for sign in picture.tokens if sign.face.tag)
    yield from ("tally" for _ in picture.tallies)
    for sign in picture.clients:
        yield client_kind(sign.client)
    for link in picture.links:
        if link.is_faulty:
            yield f"{'cut' if link.kind == 'cut' else 'slow'}:{'one way' if link.one_way else 'both'}"
    yield from ("link:dotted" if is_dotted else "link" for _, is_dotted in picture.idle_links.lines)
    parts = {
        "lane": picture.curves,
        "lost": picture.losses,
        "side": picture.sides,
        "site": picture.sites,
    }
    yield from (
        kind
        for kind, signs in {**parts, "rules": picture.rules, "groups": picture.groups}.items()
        if signs
    )


def kind_of(look: MessageLook) -> str:
    """Return the id of the row that explains a message."""
    if look.token.is_held:
        return "held"
    if look.shape not in SHAPES:
        return "lane"
    return "shape:dot" if look.token.is_routine else f"shape:{look.shape}"


_ROWS_OF_LOOKS: dict[type, str] = {
    BandLook: "cell:committed",
    PlaneLook: "cell:seats",
    BlockLook: "cell:snapshot",
    SnapshotLook: "cell:snapshot",
    FoldLook: "cell:fold",
    ProgressLook: "snapshot:part",
    ShelfLook: "shelf",
    SavingLook: "shelf:write",
    QueueLook: "shelf:queue",
    CardLook: "card",
    MachineLook: "machine",
    SessionsLook: "machine:session",
    FlagLook: "mark:read_index",
    AppliedLook: "mark:applied",
}


def kinds_of_piece(look: Look) -> Iterator[str]:
    """Yield the ids of the rows that explain a piece of the logs. Some of these ids have no row."""
    match look:
        case TileLook():
            has = {
                f"cell:{look.commit}": not look.is_crashed,
                "cell:crashed": look.is_crashed,
                "cell:differs": look.differs,
                "cell:no-op": look.is_no_op,
                "cell:members": look.is_configuration,
                "cell:skipped": look.is_skipped,
                "cell:struck": look.is_struck,
                "cell:harmed": look.is_harmed,
                "cell:memory": look.is_in_memory,
            }
            yield from filter(has.get, has)
        case CapsuleLook(lines=()):
            yield "cell:confirmed"
        case PointerLook():
            yield f"mark:{look.name}"
        case _ if type(look) in _ROWS_OF_LOOKS:
            yield _ROWS_OF_LOOKS[type(look)]

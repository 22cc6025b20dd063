"""The legend: every symbol of the window with its meaning.

A test checks that the legend contains all kinds of symbols.
"""

import re
from collections.abc import Iterator

from raftviz.core.sim.host import Status
from raftviz.system.immutable import value
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.teaching.help.legend_samples import SAMPLES, Sample

_TEXT = """\
Servers
term | Term | Each term has a color and a number. Servers, messages, log entries and the timeline
    use the same colors. There are six colors, so term 7 has the color of term 1 again.
role:follower | Follower | A thin outline: the server is a follower.
role:candidate | Candidate | A dashed outline: the server asks for votes.
role:leader | Leader | A thick outline and a crown: the server is a leader.
lease | Lease | A thin ring inside the outline: the leader has a lease, so it can answer read
    requests without asking the followers.
role:pre-candidate | Pre-candidate | An outline of dashes and dots: before the server becomes a
    candidate, it asks whether it could win an election.
role:learner | Learner | A double outline: the server receives all log entries, but does not vote
    yet.
role:not a member | Not a member | Four arcs: the server does not belong to the cluster. You can add
    it.
voters | Old and new members | During joint consensus, each member has a small circle. The left half
    is filled for old members, and the right half for new members. Elections and commits need a
    majority of the old members and a majority of the new members.
timer:election | Election timeout | The arc around a server shows the time until its election
    timeout. When the arc has disappeared, the server starts an election.
timer:heartbeat | Heartbeat interval | The arc around the leader shows the time until the leader
    sends the next heartbeats.
status:crashed | Crashed | A dotted gray outline: the server has crashed. It has lost the data in
    its memory, but not the data on its disk.
status:paused | Paused | A pause symbol: the server does not run, but it keeps the data in its
    memory. Messages to the server wait until you resume it.
unwritten | Not on disk yet | A small triangle: the server is still writing data to its disk. If the
    server crashed now, this data would be lost.
broken, tone:broken | Violated property | A red outline and an exclamation mark: the server violates
    a property of Raft. The text beside the server is the name of this property.
tone:accent | Differs | A badge: the server has a setting that the other servers do not have, such as
    a slow disk. The inspector lists all its settings.
selected | Selected | A ring around the server: you have selected this server. The inspector shows
    its state, and actions such as Crash apply to it.
highlighted | Highlighted | A colored background: the current lesson step, or the event that a panel
    explains, is about this server.

Votes for a candidate
pip:granted | Granted | This server has voted for the candidate.
pip:refused | Rejected | This server did not vote for the candidate, for example because its log is
    more up-to-date.
pip:coming | Pending | The vote request or its response is on its way.
pip:cannot | Unreachable | The vote of this server cannot arrive, for example because the server has
    crashed or a message was lost.
pip:pre-vote | Pre-vote | An empty circle: this server would vote for the candidate, but it has not
    voted yet.

Messages between servers
shape:vote | RequestVote request | A candidate asks for a vote.
shape:granted | Vote granted | A server votes for the candidate.
shape:refused | Vote rejected | A server does not vote for the candidate, and says why.
shape:stack | AppendEntries request | The leader sends log entries. The tiles are the first of them.
shape:dot | Heartbeat | A dot without words: an AppendEntries request without log entries. Its
    response is a small ring.
shape:accepted | AppendEntries response | The follower stores all entries up to this
    index.
shape:rejected | AppendEntries rejected | The follower rejected the
    request, for example because the logs differ.
shape:pre_vote | PreVote request | A server asks whether it would get a vote.
shape:pre_granted | Pre-vote granted | The server would get the vote.
shape:pre_refused | Pre-vote rejected | The server would not get the vote.
shape:crown | TimeoutNow request | The leader tells another server to start an election immediately,
    so that this server becomes the next leader.
shape:lens | ReadIndex request | To answer a read request, a follower asks the leader for the index
    of the last committed entry.
shape:lens_answer | ReadIndex response | The index of the last committed entry. The follower applies
    this entry before it answers the client.
shape:box | InstallSnapshot request | The leader sends a part of its snapshot.
shape:received | InstallSnapshot response | The follower has received a part of the snapshot.
route | Receiver | The arrow leads from the sender of a message to its receiver.
tail | Direction | The tail of a message points back to the sender.
lost | Lost | The message leaves its path and disappears. The cross shows where it was lost.
held | Held | Two bars: the message does not move until you release it.
jump | Delivered early | You or a scenario delivered the message early. The dashed arrow shows the
    part of the path that the message skipped.

Clients
client | Client | A client sends one request at a time.
client:waiting | Waiting | A command below the client's name: the client has sent this command and
    waits for the response. A dashed line connects the client to the server.
shape:ask | Request | A client sends a command to a server.
shape:done | Response | The cluster has executed the command. For a read, the response has the
    value.
shape:hint | Not the leader | A response from a server that is not the leader. If this server knows
    the leader, the response contains the name of the leader.

Links
cut:both | Cut link | All messages on this link are lost.
cut:one way | Link cut in one direction | Messages in the direction of the arrow are lost. Messages
    in the other direction arrive.
wall, tone:good | Partition | The dashed line separates servers that cannot exchange messages. The
    label of each side says how many members this side has, and whether it can commit entries.

Bugs
rules | Enabled bug | Servers run a version of Raft with this bug. Click this label in the
    diagram to enable or disable bugs.

Logs
cell:committed | Committed entries | Entries on the gray band are committed, even if their server
    does not know this yet. An entry without a term has the term of the entry before it.
cell:uncommitted | Uncommitted entry | A dashed border: the entry is not committed. The text shows
    the entry's term and command.
cell:no-op | No-op | A narrow entry without a command. Each leader begins its term with one.
cell:members | New members | An entry that changes the members of the cluster. A filled dot is a
    member that can vote. A ring is a learner, which cannot vote. During joint consensus, the
    upper row shows the old members, and the lower row shows the new members.
mark:slot | On its way | A request with this entry is in flight. The entry lands here if the
    follower accepts the request.
mark:copies | Copies | A dot for each copy that the entry needs. The leader knows of the filled
    ones. “Old term”: the leader commits this entry only together with an entry of its own term.
mark:check | Consistency check | The follower has compared this entry with the leader's entry. A
    check mark means that both have the same term. After a cross, the follower rejects the request.
cell:struck | Deleted | A request in flight will delete this entry. After the deletion, the entry
    falls out of its row.
cell:crashed | Crashed | Gray entries: the server has crashed, but these entries are still on its
    disk.
cell:fold | Folded entries | Scroll to see these entries. If a log ends among them, the text shows
    its last index.
cell:snapshot | Snapshot | A snapshot of the state machine replaces these entries.
cell:memory | Only in memory | A small triangle: the entry is not on the server's disk yet. If the
    server crashed now, the entry would be lost.
mark:commit_index | commit_index | The server knows that the entries before this bracket are
    committed.
mark:match_index | match_index | The leader knows that this follower's log matches the leader's log
    up to this entry. Select the follower to see it.
mark:next_index | next_index | The next entry that the leader will send to this follower. Select the
    follower to see it.

Timeline
band:follower | Follower | A thin line in the color of the term: the server is a follower.
band:candidate | Candidate | A hatched band: the server is a candidate.
band:leader | Leader | A thick band: the server is a leader.
band:pre_candidate | Pre-candidate | A dotted band: the server asks whether it could win an
    election.
band:learner | Learner | A thick dashed line: the server is a learner, which does not vote.
band:not_a_member | Not a member | A thin dashed line: the server does not belong to the cluster.
band:crashed | Crashed | A dotted line: the server has crashed.
band:paused | Paused | An empty band: the server is paused.
arrow:entries, arrow:vote_request, arrow:client_request, arrow:other | Request | An arrow from the
    sender of a request to its receiver. The timeline shows the messages that matter, such as the
    deciding vote. Zoom in to see all messages.
arrow:entries_answer, arrow:vote_granted, arrow:client_answer, arrow:other_answer | Response | A
    dashed arrow from the receiver of a request back to its sender.
arrow:vote_refused, arrow:entries_refused | Rejection | A dashed line that ends in a bar: a server
    rejected a request.
arrow:heartbeat, arrow:heartbeat_answer | Heartbeat | A thin, pale line: a heartbeat or the response
    to it.
fate:lost | Lost | A line that ends in a red cross between two rows: the message was lost.
fate:held | Held | Two bars and a dotted line: the message does not arrive until you release it.
split | Partition | Gray areas: the network is partitioned. The largest group of servers has the
    weakest tint.
act | Action | You or a scenario performed an action, such as a crash.
fork:own | Beginning of this branch | Events after this line belong to this branch only.
fork:other | Another branch begins | Both branches share the events before this line.
"""
"""The titles of groups, and the rows of the legend: ids of symbols, name and meaning."""


@value(eq=False)
class Row:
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


def _row(text: str) -> str | Row:
    kinds, *texts = " ".join(text.split()).split(" | ")
    return Row(tuple(kinds.split(", ")), *texts) if texts else kinds


LEGEND = tuple(map(_row, re.findall(r"^\S.*(?:\n .*)*", _TEXT, re.MULTILINE)))
"""The titles and the rows of the legend, from top to bottom."""

TITLES = {kind: row.title for row in LEGEND if isinstance(row, Row) for kind in row.kinds}
"""The name of each symbol, by its id."""


def rows_for(picture: ClusterPicture) -> tuple[str | Row, ...]:
    """Return the rows of the legend, beginning with the symbols that the cluster diagram shows now."""
    kinds = set(kinds_in(picture))
    shown = [row for row in LEGEND if isinstance(row, Row) and kinds.intersection(row.kinds)]
    others = [row for row in LEGEND if row not in shown]
    # Omit the titles of groups without other rows.
    following = zip(others, (*others[1:], ""), strict=True)
    rest = [row for row, after in following if isinstance(row, Row) or isinstance(after, Row)]
    return "In the diagram now", *shown, *rest


def kinds_in(picture: ClusterPicture) -> Iterator[str]:
    """Yield the ids of the symbols in a cluster diagram. Some of these ids have no row in the legend."""
    yield "term"
    for server in picture.servers:
        face, leads = server.face, server.face.role == "leader"
        yield f"status:{face.status.value}"
        if face.status is not Status.CRASHED:
            yield f"role:{face.role}"
        if server.timer is not None:
            yield "timer:heartbeat" if leads else "timer:election"
        yield from (
            kind for kind in ("unwritten", "broken", "voters", "lease") if getattr(face, kind)
        )
    for pip in picture.pips:
        is_pre_vote = pip.picked.is_pre_vote and pip.state == "granted"
        yield "pip:pre-vote" if is_pre_vote else f"pip:{pip.state}"
    for way in picture.messages.ways:
        yield f"shape:{way.face.shape}"
        yield "held" if way.face.held else "tail"
    for client in picture.clients:
        yield "client:waiting" if client.command else "client"
    for link in picture.links:
        if link.cut is not None and not link.cut.by_partition:
            yield "cut:both" if link.cut.both else "cut:one way"
    symbols = {
        "lost": picture.lost,
        "jump": picture.jumps,
        "wall": picture.walls,
        "route": picture.routes,
    }
    yield from (kind for kind, signs in symbols.items() if signs)
    yield from ("tone:accent" for label in picture.labels if label.tone == "accent")
    if picture.rules is not None:
        yield "rules"

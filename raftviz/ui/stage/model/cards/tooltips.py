"""What the tooltips of cards and entries add to the painted values. They hide what the picture hides."""

from raftviz.core.explain.event_words.copy_tally import CopyTally, tally_of, why_uncommitted
from raftviz.core.explain.event_words.field_text import entry_words
from raftviz.core.explain.event_words.unknown_values import value_or_unknown
from raftviz.core.explain.findings.unsound_commits import unsound_committer
from raftviz.core.session.selection import PickedServer
from raftviz.core.sim.host import Host, shown_log
from raftviz.core.sim.partial_state import UNKNOWN_COMMAND
from raftviz.raft.log import Entry, Log
from raftviz.raft.sentences import Text, joined, say
from raftviz.ui.stage.model.cards.known_commits import known_commit
from raftviz.ui.stage.model.cards.table import LogRow, durable_index, leaders_of
from raftviz.ui.stage.model.cards.waits import shows_saving
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.tooltips import item_lines, visible_text


def card_details(state: StageState, row: LogRow) -> list[str]:
    """Return the lines that follow the description of a card."""
    if state.moment.secrecy.hides_cluster:
        return item_lines(state, 0, PickedServer(row.server)).splitlines()[1:]
    host = state.cluster.hosts[row.server]
    lines = [tally.words for tally in state.tallies if tally.server == row.server]
    if state.moment.secrecy.shows_known_commits:
        applied = value_or_unknown(host, "last_applied", host.server.last_applied)
        lines.append(f"lastApplied {applied}")
    return lines


def cell_details(state: StageState, row: LogRow, index: int) -> list[str]:
    """Return the lines that follow the description of an index in a row."""
    host, log = state.cluster.hosts[row.server], row.body.log
    if state.moment.secrecy.hides_cluster:
        from raftviz.core.explain.event_words.viewpoint_text import seen_entry_text  # noqa: PLC0415 - only needed for decisions

        if row.body.known is not None and index <= log.last_index:
            is_known = index <= row.body.known
            return ["You know it's committed." if is_known else "You haven't marked it committed."]
        return [seen_entry_text(state.moment, row.server, index)]
    if "log" in host.unknown or not log.snapshot_index < index <= log.last_index:
        return []
    lines = [visible_text(line, state) for line in _entry_lines(state, host, log[index])]
    return lines + copies_words(state, index, row.server)


def copy_tallies(state: StageState) -> list[CopyTally]:
    """Return the copies that each leader knows of, beginning with the leader of the highest term."""
    moment = state.moment
    leaders = leaders_of(state.cluster.hosts) if "commits" in state.details else ()
    return [tally for host in leaders if (tally := tally_of(moment, moment.committed, host))]


def copies_words(state: StageState, index: int, leader: int = 0) -> list[str]:
    """Say what this leader, or each leader, knows about the copies of its entry at ``index``."""
    return [
        visible_text(tally.words(index, state.moment.naming), state)
        for tally in copy_tallies(state)
        if leader in (0, tally.leader) and tally.first <= index <= tally.log.last_index
    ]


def _entry_lines(state: StageState, host: Host, entry: Entry) -> list[Text]:
    """Say whether an entry is committed, saved and applied, and whether the leader has another one."""
    naming, index, server = state.moment.naming, entry.index, host.server
    lines: list[Text] = []
    names_leader = state.moment.secrecy.shows_leader_names
    first = state.moment.committed.first_entry_at(index) if "commits" in state.details else None
    if first and first.term and _has_rival(shown_log(host), first):
        other = entry_words(first, naming)
        template = "Not committed. A different entry was committed at this index: {other}."
        if index <= (known_commit(state, host) or 0):
            template = (
                "{me} treats it as committed, but a different entry was committed first: {other}."
            )
        lines.append(say(template, me=naming.mention(host.id), other=other))
    elif "commits" in state.details:
        lines += _commit_words(state, host, entry), why_uncommitted(state.moment, index, entry.term)
    if shows_saving(state, host):
        lines.append(_disk_words(state, host, index))
    for leader in leaders_of(state.cluster.hosts)[:1] if names_leader else ():
        term = leader.server.log.term_at(index)
        if index > leader.server.log.snapshot_index and term != entry.term:
            held = "no entry" if term is None else say("an entry[ from <term> {term}]", term=term)
            lines.append(
                say(
                    "The leader, {leader}, has {held} at this index.",
                    leader=naming.mention(leader.id),
                    held=held,
                )
            )
    known = known_commit(state, host) or 0
    if server.last_applied < index <= known and "last_applied" not in host.unknown:
        lines.append(say("{server} hasn't applied this entry yet.", server=naming.mention(host.id)))
    return lines


def _disk_words(state: StageState, host: Host, index: int) -> str:
    if "durable" in host.unknown:
        return "The recording doesn't show whether this entry is on disk."
    if index <= durable_index(host):
        return "On disk."
    if state.moment.secrecy.hides_explanations:
        return "Not on disk yet."
    return "Not on disk yet. If the server crashed now, it would lose this entry."


def _commit_words(state: StageState, host: Host, entry: Entry) -> Text:
    """Say whether an entry is committed, and which servers know this."""
    hosts, index = state.cluster.hosts.values(), entry.index
    knowing = joined(
        ", ",
        (
            state.moment.naming.mention(other_host.id)
            for other_host in hosts
            if index <= other_host.server.commit_index
            and shown_log(other_host).slice(index, index) == (entry,)
        ),
    )
    if index <= state.moment.committed.last_index_in(shown_log(host)):
        committer = unsound_committer(state.moment, shown_log(host), index)
        if committer or not state.moment.secrecy.shows_known_commits:
            return f"{committer} committed this entry." if committer else "Committed."
        if knowing:
            return say("Committed, and this is known to {knowing}.", knowing=knowing)
        return "Committed, but none of the running servers know that."
    if knowing and state.moment.secrecy.shows_known_commits:
        return say("Not committed, but treated as committed by {knowing}.", knowing=knowing)
    if all("commit_index" not in other_host.unknown for other_host in hosts):
        return "Not committed."
    return "The recording doesn't show whether this entry is committed."


def _has_rival(log: Log, committed: Entry) -> bool:
    """Return whether a log has another entry at the index of a committed entry."""
    if not log.snapshot_index < committed.index <= log.last_index:
        return False
    entry = log[committed.index]
    if entry is committed or not entry.term:
        return False
    if entry.term != committed.term:
        return True
    return (
        UNKNOWN_COMMAND not in (entry.command, committed.command) and entry.text != committed.text
    )

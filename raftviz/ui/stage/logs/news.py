"""Tells the part of each server in what has just happened, for the note of its row."""

from collections.abc import Iterator, Sequence

from raftviz.core.explain.copy_tally import CopyTally
from raftviz.core.explain.entry_words import entries_words
from raftviz.core.explain.message_words import stage_words
from raftviz.core.explain.moves.election import Prospect, ShownElection
from raftviz.core.explain.vote_states import votes_of
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.server_cluster import with_rules
from raftviz.core.sim.viewpoint import asked_flight, has_confirmed, named_index
from raftviz.raft.messages import AppendEntriesResponse, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.rules import RULES
from raftviz.system.plurals import counted
from raftviz.ui.stage.logs.focus import LogsFocus
from raftviz.ui.stage.logs.notes import Lines
from raftviz.ui.stage.logs.replication import ConsistencyCheck
from raftviz.ui.stage.logs.vote_notes import vote_lines
from raftviz.ui.stage.model.state import StageState

OLD_TERM = "old term: not counted"


def news_of(
    state: StageState,
    focus: LogsFocus,
    election: ShownElection | None,
    tallies: Sequence[CopyTally],
) -> dict[int, Lines]:
    """Return the lines of each server that has voted, checked or deleted entries, or counted copies."""
    news = dict(_copies(state, focus, tallies))
    if focus.check and "terms" in state.details:
        news[focus.check.follower] = (_check_words(focus.check),)
    for deletion in focus.deletions:
        news[deletion.server] = (f"{deletion.verb} {entries_words(deletion.entries)}",)
    return news | dict(_votes(state, election)) if election else news


def _check_words(check: ConsistencyCheck) -> str:
    if check.found is None:
        return f"✗ has no entry {check.index}"
    if check.matches:
        return f"✓ has entry {check.index} of term {check.term}"
    return f"✗ entry {check.index} has term {check.found}, not {check.term}"


def _votes(state: StageState, election: ShownElection) -> Iterator[tuple[int, Lines]]:
    """Yield the answers of the voters with their reasons, and the defeat of the candidate."""
    naming, secrecy = state.moment.naming, state.moment.secrecy
    candidate = naming.name(election.candidate)
    for voter, answer in election.answers.items():
        if answer.is_granted and secrecy.is_slide:  # The head of the row shows this vote.
            continue
        yield voter, vote_lines(state.moment, answer)
    if not state.is_whiteboard or election.prospect in (Prospect.OPEN, Prospect.WON):
        return
    if secrecy.hides_conclusions:  # Only count the answers that the other rows show.
        refusals = sum(not answer.is_granted for answer in election.answers.values())
        if 2 * refusals >= (servers := len(state.cluster.hosts)):
            lines = f"{candidate} is not elected", f"{refusals} of {servers} refused"
            yield election.candidate, lines
    elif not election.is_going_on:
        when = " now" if election.prospect is Prospect.UNREACHABLE else ""
        yield election.candidate, (f"{candidate} cannot win{when}",)


def _copies(
    state: StageState, focus: LogsFocus, tallies: Sequence[CopyTally]
) -> Iterator[tuple[int, Lines]]:
    """Yield how many copies a leader knows of, for its entry that the sentence is about."""
    for tally in tallies:
        index = tally.next_to_commit if tally.leader in focus.servers else 0
        for entry in focus.entries[-1:]:
            if entry.index >= tally.first and tally.log.term_at(entry.index) == entry.term:
                index = entry.index
        # In a committed column, the count of an old leader would seem to be about a committed entry.
        if not index or index <= state.moment.committed.last_index:
            continue
        variants = state.moment.network.variants_of(tally.leader)
        rules = with_rules(state.moment.history.settings.cluster, variants, {}).rules
        has_other_rule = rules.leader_commit_index is not RULES.leader_commit_index
        is_changed = has_other_rule or rules.replicated_index is not RULES.replicated_index
        if tally.is_old(index) and not has_other_rule:
            if "terms" in state.details:
                yield tally.leader, (f"entry {index}", OLD_TERM)
            continue
        copies = [*tally.copies(index)]
        # Until the leader has saved its own copy, there is nothing to count. A class counts the tiles.
        if any(known for known, _ in copies) and not state.moment.secrecy.is_slide:
            ages = (" old", " new") if copies[1:] else (" confirmed",)
            counts = (
                f"{known}{age}" if is_changed else f"{known}{age}, needs {needed}"
                for age, (known, needed) in zip(ages, copies, strict=True)
            )
            title = f"#{index} confirmed by" if copies[1:] else f"copies of entry {index}"
            yield tally.leader, (title, *counts)


def seen_news(state: StageState, you: int) -> dict[int, Lines]:
    """Return what a deciding server knows: counted votes, confirmed entries, and the fields of its message."""
    flight, hosts = asked_flight(state.moment), state.cluster.hosts
    news: dict[int, Lines] = {
        host.id: (f"has confirmed up to #{host.server.log.last_index}",)
        for host in hosts.values()
        if has_confirmed(host)
    }
    counts_votes = flight is None or isinstance(flight.message, RequestVoteResponse)
    if counts_votes and (votes := votes_of(hosts[you].server)):
        news |= dict.fromkeys(votes.granted, ("✓ voted for you",))
        news |= dict.fromkeys(votes.refused, ("✗ refused",))
        news[you] = (f"{counted(len(votes.granted), 'vote')} so far",)
    if flight and flight.source in hosts:
        is_vote = isinstance(flight.message, RequestVoteResponse)
        earlier = news.get(flight.source, ()) if is_vote else ()
        news[flight.source] = *earlier, *_message_lines(state, flight)
    return news


def _message_lines(state: StageState, flight: Flight) -> Lines:
    words = stage_words(state.moment, flight, has_terms="terms" in state.details)
    text, values = words.text, [line.brief for line in words.values]
    if (index := named_index(flight)) is not None:
        # The tiles show the entries of a request, and the one that its first value names.
        is_vote = isinstance(flight.message, RequestVoteRequest)
        kind = "asks for your vote" if is_vote else "no new entries"
        has_entries = getattr(flight.message, "entries", ())
        return *(() if has_entries else (kind,)), *values[bool(index) :]
    if isinstance(flight.message, RequestVoteResponse):
        text = f"vote: {text}"
    elif isinstance(flight.message, AppendEntriesResponse) and not flight.message.success:
        text = "no: rejected"
    return (f"sends “{text}”",)

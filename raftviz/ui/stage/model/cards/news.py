"""Tells the part of each server in what has just happened, for the note of its row."""

from collections.abc import Iterator

from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.explain.event_words.message_words import stage_words
from raftviz.core.explain.findings.election import Prospect, ShownElection, election_at
from raftviz.core.explain.findings.relevance import has_had_leader
from raftviz.core.explain.findings.vote_states import votes_of
from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.decisions.decision import COMMIT, LEAD, READ
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.moment_counts import counts_at
from raftviz.core.sim.quorum_counts import Counted
from raftviz.core.sim.secrecy.viewpoint import asked_flight, has_confirmed, named_index
from raftviz.raft import messages as raft
from raftviz.raft import reasons as why
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.system.plurals import counted
from raftviz.ui.stage.model.cards.consistency_checks import ConsistencyCheck
from raftviz.ui.stage.model.cards.focus import LogsFocus
from raftviz.ui.stage.model.cards.notes import SPARE_VOTE, Lines
from raftviz.ui.stage.model.cards.vote_notes import vote_lines
from raftviz.ui.stage.model.cards.waits import DefeatPart, NotePart
from raftviz.ui.stage.model.state import StageState
from raftviz.ui.stage.model.tallies import LABELS, WITH_ARRIVING, arriving_agreement


def news_of(
    state: StageState, focus: LogsFocus, election: ShownElection | None
) -> dict[int, Lines]:
    """Return the lines of each server that has voted, or has checked or deleted entries."""
    news: dict[int, Lines] = {}
    for stale in focus.stale_requests if "terms" in state.details else ():
        leader, terms = (
            state.moment.naming.name(stale.leader),
            f"{stale.their_term} vs. {stale.term}",
        )
        words = f"✗ {leader}'s term is stale ({terms})", f"✗ stale term ({terms})"
        news[stale.follower] = (NotePart(*words),)
    for check in focus.checks if "terms" in state.details else ():
        whole, short = _check_wordings(check)
        # An author's text can rely on the words of this note.
        is_fixed = state.moment.staging.is_lesson or state.kept.has(("note", (whole,)))
        news[check.follower] = (whole if is_fixed else NotePart(whole, short),)
    for deletion in focus.deletions:
        lines = (f"{deletion.verb} {entries_words(deletion.entries)}",)
        if state.tells(("note", lines)):
            count = counted(len(deletion.entries), "entry")
            is_quoted = state.kept.has(("note", lines))
            shorter = () if is_quoted else (f"{deletion.verb} {count}", deletion.verb)
            news[deletion.server] = (NotePart(*lines, *shorter),)
    if election is None:
        return news
    present = dict(_votes(state, election))
    decided = news | {server: present[server] for server in focus.servers if server in present}
    if _is_open(state, election):
        defeats = dict(_defeats_of_rivals(state, election))
        return defeats | present | dict(_votes_for_rivals(state, election)) | decided
    moment = state.moment
    return news | {
        voter: lines
        for voter, lines in present.items()
        if election.answers[voter].number == moment.count - 1 or state.kept.has(("note", lines))
    }


def _is_open(state: StageState, election: ShownElection) -> bool:
    """Return whether the votes of an election still matter. On the whiteboard, those of the last move do."""
    hosts = state.all_hosts  # A lesson can hide the candidate.
    server = hosts[election.candidate].server
    if state.is_whiteboard or state.harm.servers:
        return True
    is_asking = type(server.role) is Candidate and server.current_term == election.term
    return is_asking and not has_had_leader(state.moment, hosts, election.term)


def _votes_for_rivals(state: StageState, election: ShownElection) -> Iterator[tuple[int, Lines]]:
    """Yield the votes for the other candidates of a term."""
    moment = state.moment
    if state.has_brief_notes or election.prospect is Prospect.WON:
        return
    for rival, host in state.cluster.hosts.items():
        is_asking = (
            type(host.server.role) is Candidate and host.server.current_term == election.term
        )
        if is_asking and rival != election.candidate:
            for voter, answer in election_at(moment, rival, election.term).answers.items():
                if answer.is_granted:
                    yield voter, vote_lines(state, answer)


def shows_check(state: StageState, check: ConsistencyCheck, focus: LogsFocus) -> bool:
    """Return whether the cards tell a consistency check. An author who shows the indexes shows it, too."""
    if (
        check.leader,
        check.index,
        check.term,
    ) in focus.of_verdict or state.moment.staging.tells_checks:
        return True
    return state.moment.secrecy.features("indexes") or state.tells(
        ("note", _check_wordings(check)[:1])
    )


def _check_wordings(check: ConsistencyCheck) -> tuple[str, str]:
    """Return the result of a consistency check, and its wording for a narrow card."""
    refusal = why.REJECT_MISSING if check.found is None else why.REJECT_MISMATCH
    sign, row = ("✓", words_for(why.STORE_ENTRIES)) if check.matches else ("✗", words_for(refusal))
    values = {"index": check.index, "term": check.term, "found": check.found}
    return (
        f"{sign} {row.note.format_map(values)}",
        f"{sign} {row.cases['narrow'].format_map(values)}",
    )


def _votes(state: StageState, election: ShownElection) -> Iterator[tuple[int, Lines]]:
    """Yield the answers of the voters with their reasons, and the defeat of the candidate."""
    naming = state.moment.naming
    for voter, answer in election.answers.items():
        if answer.is_granted and state.has_brief_notes:
            continue  # The head of the row shows this vote.
        is_spare = answer.is_granted and _has_won_without(state, election, naming.name(voter))
        reply = vote_lines(state, answer)
        yield voter, (*reply, SPARE_VOTE) if is_spare else reply
    yield from _defeat(state, election)


def _defeats_of_rivals(state: StageState, election: ShownElection) -> Iterator[tuple[int, Lines]]:
    """Yield the defeats of the other candidates, so that a new election doesn't seem to revive them."""
    for rival, host in state.cluster.hosts.items() if state.is_whiteboard else ():
        if rival != election.candidate and host.is_up and type(host.server.role) is Candidate:
            yield from _defeat(state, election_at(state.moment, rival, host.server.current_term))


def _defeat(state: StageState, election: ShownElection) -> Iterator[tuple[int, Lines]]:
    """Yield the note of a candidate that has lost its election on the whiteboard."""
    secrecy, candidate = state.moment.secrecy, state.moment.naming.name(election.candidate)
    is_lost = election.prospect not in (Prospect.OPEN, Prospect.WON)
    if secrecy.hides_reasoning or not (state.is_whiteboard and is_lost):
        return
    if secrecy.hides_conclusions:  # Only count the answers that the other rows show.
        if refusals := _deciding_refusals(state, election):
            yield election.candidate, (f"{candidate} isn't elected", refusals)
    elif not election.is_going_on:
        when = " now" if election.prospect is Prospect.UNREACHABLE else ""
        yield election.candidate, (DefeatPart(f"{candidate} can't win{when}"),)


def _deciding_refusals(state: StageState, election: ShownElection) -> str:
    """Return a text such as “3 of 5 refused”, if the other voters are too few to elect the candidate."""
    rules, candidate = ElectionRules.at(state.moment), state.all_hosts[election.candidate].server
    refusing = {voter for voter, answer in election.answers.items() if not answer.is_granted}
    count = rules.count(candidate, state.all_hosts.keys() - refusing)
    if rules.can_win(candidate, count.agreed, refusing):
        return ""
    nouns = (" old voters", " new voters") if count.members.outgoing else ("",)
    for noun, group in zip(nouns, count.groups, strict=True):
        if group.missing != 0 and (refused := refusing.intersection(group.voters)):
            return f"{len(refused)} of {len(group.voters)}{noun} voted no"
    return ""


def _has_won_without(state: StageState, election: ShownElection, voter: str) -> bool:
    """Return whether the ring names the votes with which the candidate has won, and this voter is absent."""
    winner = election.candidate
    if state.named_tallies.get(winner) != LABELS[Counted.VOTES]:
        return False
    rows = next(tally.rows for tally in state.tallies if tally.server == winner)
    return election.prospect is Prospect.WON and not any(
        row.empty or voter in row.names for row in rows
    )


def seen_news(state: StageState, you: int) -> dict[int, Lines]:
    """Return what a deciding server knows: counted votes, confirmed entries, and the fields of its message."""
    flight, hosts = asked_flight(state.moment), state.cluster.hosts
    news: dict[int, Lines] = {
        host.id: (f"acknowledged up to #{host.server.log.last_index}",)
        for host in hosts.values()
        if has_confirmed(host)
    }
    counts_votes = flight is None or isinstance(flight.message, raft.RequestVoteResponse)
    if counts_votes and (votes := votes_of(hosts[you].server)):
        for what, count in counts_at(state.moment, hosts[you]).items():
            verb = "voted" if what is Counted.VOTES else "would vote"
            news |= dict.fromkeys(count.agreed, (f"✓ {verb} for you",))
            news |= dict.fromkeys(votes.refused, ("✗ voted no",))
            arriving = arriving_agreement(state.moment, count)
            total = counted(len({*count.agreed, arriving} - {0}), what.value)
            news[you] = (f"{total} {WITH_ARRIVING if arriving else 'so far'}",)
    if flight and flight.source in hosts:
        is_vote = isinstance(flight.message, raft.RequestVoteResponse)
        earlier = news.get(flight.source, ()) if is_vote else ()
        news[flight.source] = *earlier, *_message_lines(state, flight)
    me, viewpoint = hosts[you].server, state.moment.secrecy.viewpoint
    decision = viewpoint.decision if viewpoint else ""
    if flight and decision == READ:
        news = _read_news(me, flight)
    if decision in (LEAD, COMMIT, READ) and (members := me.log.configuration) and members.outgoing:
        lists = {"old": members.outgoing, "new": members.voters}
        for voter in filter(members.has_vote, hosts):
            kinds = " and ".join(kind for kind in lists if voter in lists[kind])
            news[voter] = *news.get(voter, ()), f"{kinds} voter"
    return news


def _read_news(leader: Server, flight: Flight) -> dict[int, Lines]:
    """Return which responses a leader has for its oldest read."""
    tasks = leader.role.tasks if isinstance(leader.role, Leader) else None
    if not (tasks and tasks.reads and isinstance(flight.message, raft.AppendEntriesResponse)):
        return {}
    read = tasks.reads[0]
    confirmed = (server for server, number in tasks.confirmed.items() if number >= read.round)
    news: dict[int, Lines] = dict.fromkeys(confirmed, ("✓ replied for this read",))
    when = "after" if flight.message.round >= read.round else "before"
    news[flight.source] = f"was asked {when} the read", *news.get(flight.source, ())
    return news


def _message_lines(state: StageState, flight: Flight) -> Lines:
    words = stage_words(state.moment, flight, has_terms="terms" in state.details)
    text, values = words.text, words.values
    if (index := named_index(flight)) is not None:
        # The tiles show the entries of a request, and the one that its first value names.
        is_vote = isinstance(flight.message, raft.RequestVoteRequest)
        kind = "asking for your vote" if is_vote else "no new entries"
        has_tile = index > 0 and "log_checks" not in state.moment.secrecy.untaught
        shown = values[1:] if has_tile else values
        return *(() if raft.entries_of(flight.message) else (kind,)), *shown
    if isinstance(flight.message, raft.RequestVoteResponse):
        text = f"vote: {text}"
    elif isinstance(flight.message, raft.AppendEntriesResponse) and not flight.message.success:
        text = "rejected"
    elif words.names_stored_index:
        text = f"success: {text}"
    return (f"sends “{text}”",)

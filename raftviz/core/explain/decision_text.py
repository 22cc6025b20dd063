"""The words with which a student is asked to make a decision of a server.

They contain only what the server knows. For each kind of decision, they always name the same values, so
that the choice of facts gives no answer away. Only if both logs are empty, they omit the logs.
If the harm of an answer depends on the term in which the server acts, the answer names this term.
"""

from itertools import groupby

from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.links.network import Flight
from raftviz.raft import messages
from raftviz.raft.addresses import STANDARD_NAMING, name
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.server import Candidate, Leader, Server, role_name
from raftviz.raft.state_machine import command_words

_QUESTIONS = {
    d.VOTE: "Do you vote for {sender}?",
    d.ACCEPT: "Do you accept the request?",
    d.DELETE: "Where do you start to delete entries?",
    d.COMMIT: "Up to which entry do you commit?",
    d.LEAD: "Do you become the leader?",
    d.STEP_DOWN: "Do you step down?",
    d.SAVE: "Must you write to your disk before you respond?",
}

_NO_AND_YES = {
    d.VOTE: ("No, I refuse", "Yes, I vote for {sender} in term {term}"),
    d.ACCEPT: ("No, I reject it", "Yes, I accept it in term {term}"),
    d.LEAD: ("No, I stay a candidate", "Yes, I lead"),
    d.STEP_DOWN: ("No, I lead term {term}", "Yes, I become a follower"),
    d.SAVE: ("No, I respond at once", "Yes, I write first"),
}

_MOST_NAMED = 3
"""The most entries of a request that are named one by one."""


def question_text(decision: OpenDecision, own_question: str = "") -> str:
    """Return the question, such as “Do you vote for S5?”. A lesson can have its ``own_question``."""
    question = own_question or _QUESTIONS[decision.name].format(sender=name(decision.flight.source))
    if decision.name == d.STEP_DOWN:
        return f"{question} If you stay, you lead term {decision.term}."
    return question


def answer_text(decision: OpenDecision, answer: int) -> str:
    """Return the text of an answer, such as “Yes, I vote for S5 in term 2”."""
    if decision.name == d.DELETE:
        return f"From entry {answer}" if answer else "I delete nothing"
    if decision.name == d.COMMIT:
        return f"Up to entry {answer}" if answer > decision.server.commit_index else "Nothing new"
    return _NO_AND_YES[decision.name][answer].format(
        sender=name(decision.flight.source), term=decision.term
    )


def verdict_title(decision: OpenDecision, answer: int) -> str:
    """Return what kind of answer this is, such as “Unsafe”."""
    if decision.is_right(answer):
        return "Correct"
    if decision.why_harmless(answer):
        return "Safe here, but not Raft's rule"
    return "Unsafe" if decision.is_unsafe(answer) else "Too careful: also a mistake"


def verdict_text(decision: OpenDecision) -> str:
    """Return Raft's answer and its reason, with the values of this decision."""
    return f"Raft would {decision.deed(decision.right)}, because {decision.reason()}."


def arrival_text(decision: OpenDecision) -> str:
    """Return what the message says, with its values."""
    return message_text(decision.flight, decision.name, decision.server)


def message_text(flight: Flight, decision: str, receiver: Server) -> str:
    """Return ``arrival_text`` for the decision with this name. Without a name, it has all values."""
    sender, message = name(flight.source), flight.message
    match message:
        case AppendEntriesRequest(term=term) if d.has_no_entries(message, receiver):
            return f"{sender}, the leader of term {term}, sends a heartbeat."
        case RequestVoteRequest(term=term, last_log_index=index, last_log_term=last_term):
            last = f" Its last entry has index {index} and term {last_term}."
            log = last if index else " Its log is empty." * bool(receiver.log.last_index)
            return f"{sender} asks for your vote in term {term}.{log}"
        case RequestVoteResponse(term=term, vote_granted=granted):
            role, is_current = receiver.role, granted and term == receiver.current_term
            is_repeated = (
                is_current and isinstance(role, Candidate) and flight.source in role.granted
            )
            return f"{sender} {'gives you' if granted else 'refuses you'} its vote{' again' * is_repeated}. The response has term {term}."
        case AppendEntriesRequest():
            return _entries_text(sender, message, names_commit=decision in (d.COMMIT, ""))
        case messages.AppendEntriesResponse(term=term, success=True, match_index=index):
            stored = f"confirms your log up to entry {index}" if index else "accepts your heartbeat"
            return f"{sender} {stored}. The response has term {term}."
    assert isinstance(message, messages.AppendEntriesResponse)
    return f"{sender} rejects your request. The response has term {message.term}."


def _entries_text(sender: str, request: AppendEntriesRequest, *, names_commit: bool) -> str:
    entries, index = request.entries, request.prev_log_index
    what = " and ".join(map(_entry_text, entries)) or "a heartbeat"
    if len(entries) > _MOST_NAMED:
        what = f"the entries {entries[0].index} to {entries[-1].index}"
    before = f"The previous entry has index {index} and term {request.prev_log_term}"
    commit = f" Its commit index is {request.leader_commit}." * names_commit
    return f"{sender}, the leader of term {request.term}, sends {what}. {before if index else 'No entry comes before'}.{commit}"


def _entry_text(entry: Entry) -> str:
    return f"entry {entry.index} ({command_words(entry.text)}, term {entry.term})"


def known_facts(decision: OpenDecision, servers: int) -> tuple[str, ...]:
    """Return sentences about the state of the server that the decision can depend on."""
    me, role = decision.server, decision.server.role
    article = "the" if isinstance(role, Leader) else "a"
    facts = [f"You are {article} {role_name(me)} in term {me.current_term}."]
    if decision.name in (d.VOTE, d.SAVE):
        vote = "yourself" if me.voted_for == me.id else name(me.voted_for)
        facts.append(
            f"You have voted for {vote} in this term."
            if me.voted_for
            else "You have not voted in this term."
        )
    has_entries = not d.has_no_entries(decision.flight.message, me)
    if has_entries and decision.name in (d.VOTE, d.SAVE):
        facts.append(_last_entry_text(me))
    elif has_entries and decision.name in (d.ACCEPT, d.DELETE, d.COMMIT):
        facts.append(_terms_text(me))
    if decision.name == d.LEAD and isinstance(role, Candidate):
        others = role.granted - {me.id}
        pronoun = "those" if len(others) > 1 else "that"
        votes = f" and {pronoun} of {STANDARD_NAMING.names(others)}" if others else ""
        facts.append(f"The cluster has {servers} servers. So far, you have your own vote{votes}.")
    if decision.name == d.COMMIT:
        facts.append(f"Your commit index is {me.commit_index}.")
    if decision.name == d.COMMIT and isinstance(role, Leader):
        facts.append(f"The cluster has {servers} servers. {_copies_text(me.id, role)}")
    elif decision.name in (d.DELETE, d.COMMIT):
        facts.append("You accept the request.")
    if decision.name == d.SAVE:
        is_vote = isinstance(decision.flight.message, RequestVoteRequest)
        facts.append(
            f"You {'decide about the vote' if is_vote else 'handle the request'} as Raft does."
        )
    return (*facts,)


def _last_entry_text(server: Server) -> str:
    log = server.log
    if not log.last_index:
        return "Your log is empty."
    return f"Your last entry has index {log.last_index} and term {log.last_term}."


def _terms_text(server: Server) -> str:
    """Return the terms of the last entries, such as “entries 1–2 of term 1, entry 3 of term 4”."""
    runs = [[*run] for _, run in groupby(server.log, lambda entry: entry.term)][-_MOST_NAMED:]
    if not runs:
        return _last_entry_text(server)
    spans = (
        f"entries {run[0].index}–{run[-1].index}" if run[1:] else f"entry {run[0].index}"
        for run in runs
    )
    parts = (f"{span} of term {run[0].term}" for span, run in zip(spans, runs, strict=True))
    return f"Your log has {', '.join(parts)}."


def _copies_text(me: int, role: Leader) -> str:
    by_index: dict[int, list[int]] = {}
    for server, index in sorted(role.match_index.items()):
        if server != me and index:
            by_index.setdefault(index, []).append(server)
    parts = [f"{STANDARD_NAMING.names(by_index[at])} up to entry {at}" for at in sorted(by_index)]
    return (
        f"Confirmed so far: {'; '.join(parts)}."
        if parts
        else "No follower has confirmed an entry so far."
    )

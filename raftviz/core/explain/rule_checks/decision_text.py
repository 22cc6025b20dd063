"""The words with which a student is asked to make a decision of a server.

They contain only what the server knows. For each kind of decision, they always name the same values, so
that the choice of facts gives no answer away. Only if both logs are empty, they omit the logs.
If the harm of an answer depends on the term in which the server acts, the answer names this term.
"""

from itertools import groupby

from raftviz.core.explain.event_words.entry_words import entries_words
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.decisions.decision import OpenDecision
from raftviz.core.sim.links.network import Flight
from raftviz.core.sim.members import role_in_cluster
from raftviz.raft import messages
from raftviz.raft.addresses import mention, mentions
from raftviz.raft.log import Entry
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest, RequestVoteResponse
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import (
    NOTHING_SAID,
    Ideas,
    Phrase,
    about_entries,
    about_message,
    as_phrase,
    capitalized,
    enumerated,
    joined,
    needing,
    paragraph,
    say,
)
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.raft.state_machine import command_words

_QUESTIONS = {
    d.VOTE: "Do you <vote> for {sender}?",
    d.ACCEPT: "Do you accept the request?",
    d.DELETE: "Where do you start deleting entries?",
    d.COMMIT: "How far do you <commit>?",
    d.LEAD: "Do you become the <leader>?",
    d.STEP_DOWN: "Do you step down?",
    d.SAVE: "Do you have to write to disk before you respond?",
    d.EXECUTE: "Do you execute this command?",
    d.READ: "Do you answer the read now?",
    d.KEEP: "Which entries stay in your log?",
}

NO_AND_YES = {
    d.VOTE: ("No, I don't", "Yes, I <vote> for {sender} in <term> {term}"),
    d.ACCEPT: ("No, I reject it", "Yes, I accept it in <term> {term}"),
    d.DELETE: ("I don't delete anything", "From {answer:entry}"),
    d.COMMIT: ("Nothing new", "Up to {answer:entry}"),
    d.LEAD: ("No, I stay a <candidate>", "Yes, I'm the leader"),
    d.STEP_DOWN: ("No, I keep leading in <term> {term}", "Yes, I become a <follower>"),
    d.SAVE: ("No, I respond right away", "Yes, I write first"),
    d.EXECUTE: ("No, I skip it", "Yes, I execute it"),
    d.READ: ("No, I wait", "Yes, I answer"),
    d.KEEP: ("None of them", "The entries after the snapshot"),
}

_MOST_NAMED = 3
"""The most entries of a request that are named one by one."""


def question_text(decision: OpenDecision, own_question: str = "") -> Phrase:
    """Return the question, such as “Do you vote for S5?”. A lesson can have its ``own_question``."""
    question = as_phrase(own_question) or say(
        _QUESTIONS[decision.name], sender=mention(decision.flight.source)
    )
    if decision.name == d.STEP_DOWN:
        template = "If you don't, you'll be the leader in <term> {term}."
        return paragraph(question, say(template, term=decision.term))
    return question


def answer_text(decision: OpenDecision, answer: int) -> Phrase:
    """Return the text of an answer, such as “Yes, I vote for S5 in term 2”."""
    template = NO_AND_YES[decision.name][1 if is_yes(decision, answer) else 0]
    return say(template, sender=mention(decision.flight.source), term=decision.term, answer=answer)


def is_yes(decision: OpenDecision, answer: int) -> bool:
    """Return whether an answer gets the second text in ``NO_AND_YES``."""
    return answer > (decision.server.commit_index if decision.name == d.COMMIT else 0)


def verdict_title(decision: OpenDecision, answer: int) -> str:
    """Return what kind of answer this is, such as “Unsafe”."""
    if answer == decision.right:
        return "Correct"
    if answer in decision.equal:
        return "The log ends up the same this time, but Raft never deletes a matching entry"
    if decision.why_harmless(answer):
        return "Safe here, but not Raft's rule"
    return "Unsafe" if decision.is_unsafe(answer) else "Safe, but too careful"


def answer_line(answer: str, *, is_right: bool | None = None) -> str:
    """Return the line that repeats a student's answer. With a verdict, it has a tick or a cross."""
    sign = {True: "✓ ", False: "✗ ", None: ""}[is_right]
    return f"{sign}You answered “{answer}”."


def verdict_sign(decision: OpenDecision, answer: int) -> bool | None:
    """Return True for a tick and False for a cross. An answer that only has the right effect gets neither."""
    return None if answer in decision.equal else answer == decision.right


def verdict_line(decision: OpenDecision, answer: int) -> str:
    """Return the ``answer_line`` of a decision, with the kind of mistake."""
    is_right = verdict_sign(decision, answer)
    line = answer_line(str(answer_text(decision, answer)), is_right=is_right)
    return line if is_right else f"{line} {verdict_title(decision, answer)}."


def verdict_text(
    decision: OpenDecision, answer: int | None = None, *, has_reason: bool = True
) -> Phrase:
    """Return what Raft does and why. It begins with “You” if ``answer`` is right, or else “In Raft, you would”.

    Without the reason, there's nothing to add to a right answer.
    """
    if answer == decision.right and not has_reason:
        return NOTHING_SAID
    return say(
        "{you} {deed}. {reason}." if has_reason else "{you} {deed}.",
        you="You were right to" if answer == decision.right else "In Raft, you would",
        deed=decision.deed(decision.right),
        reason=capitalized(decision.reason()),
    )


def arrival_text(decision: OpenDecision) -> Phrase:
    """Return what the message says, with its values."""
    return message_text(decision.flight, decision.name, decision.server, decision.untaught)


def message_text(flight: Flight, decision: str, receiver: Server, untaught: Ideas) -> Phrase:
    """Return ``arrival_text`` for the decision with this name. Without a name, it has all values."""
    if decision not in (d.VOTE, d.ACCEPT, d.STEP_DOWN):  # The others depend on indexes.
        untaught = frozenset()
    sentences = _message_sentences(flight, decision, receiver, untaught)
    return about_message(sentences.without(*untaught - {"terms"}), flight.id)


def _message_sentences(  # noqa: PLR0911 - one return per message
    flight: Flight, decision: str, receiver: Server, untaught: Ideas
) -> Phrase:
    sender, message = mention(flight.source), flight.message
    match message:
        case AppendEntriesRequest(term=term) if d.has_no_entries(message, receiver):
            return say(
                "{sender}, the <leader> of <term> {term}, sends a <heartbeat>.",
                sender=sender,
                term=term,
            )
        case RequestVoteRequest(term=term, last_log_index=index, last_log_term=last_term):
            request = say(
                "{sender} asks for your <vote> in <term> {term}.", sender=sender, term=term
            )
            last = say(
                "Its last entry has index {index} and <term> {term}.", index=index, term=last_term
            )
            empty = "Its log is empty." if receiver.log.last_index else ""
            return paragraph(request, needing("log_checks", last if index else empty))
        case RequestVoteResponse(term=term, vote_granted=granted):
            role, is_current = receiver.role, granted and term == receiver.current_term
            is_repeated = (
                is_current and isinstance(role, Candidate) and flight.source in role.granted
            )
            verb = "<votes>" if granted else "refuses to <vote>"
            again = " again" if is_repeated else ""
            return say(
                "{sender} {verb} for you{again}. Its response is from <term> {term}.",
                sender=sender,
                verb=say(verb),
                again=again,
                term=term,
            )
        case messages.InstallSnapshotRequest():
            return say(
                "{sender}, the <leader> of <term> {term}, sends a snapshot up to {index:entry}.",
                sender=sender,
                term=message.term,
                index=message.last_included_index,
            )
        case AppendEntriesRequest():
            return _entries_text(
                sender, message, untaught, names_commit=decision in (d.COMMIT, d.EXECUTE, "")
            )
        case messages.AppendEntriesResponse(term=term, success=True, match_index=index):
            stored = (
                say("acknowledges your log up to {index:entry}", index=index)
                if index
                else say("accepts your <heartbeat>")
            )
            return say(
                "{sender} {stored}. Its response is from <term> {term}.",
                sender=sender,
                stored=stored,
                term=term,
            )
    assert isinstance(message, messages.AppendEntriesResponse)
    return say(
        "{sender} rejects your request. Its response is from <term> {term}.",
        sender=sender,
        term=message.term,
    )


def _entries_text(
    sender: Phrase, request: AppendEntriesRequest, untaught: Ideas, *, names_commit: bool
) -> Phrase:
    entries, index = request.entries, request.prev_log_index
    what = enumerated(map(_entry_text, entries)) or say("a <heartbeat>")
    if entries and "log_checks" in untaught:
        what = entries_words(entries)
    elif len(entries) > _MOST_NAMED:
        first, last = entries[0].index, entries[-1].index
        what = about_entries(f"entries {first}–{last}", first, last)
    before = say(
        "The previous entry has index {index} and <term> {term}.",
        index=index,
        term=request.prev_log_term,
    )
    commit = say("The leader's <commit> index is {index}.", index=request.leader_commit)
    return paragraph(
        say(
            "{sender}, the <leader> of <term> {term}, sends {what}.",
            sender=sender,
            term=request.term,
            what=what,
        ),
        needing("log_checks", before if index else "There's no previous entry."),
        commit if names_commit else "",
    )


def _entry_text(entry: Entry) -> Phrase:
    return say(
        "{index:entry} ({command}, <term> {term})",
        index=entry.index,
        command=command_words(entry.text),
        term=entry.term,
    )


def known_facts(decision: OpenDecision, servers: int) -> tuple[Phrase, ...]:
    """Return sentences about the state of the server that the decision can depend on."""
    me, role = decision.server, decision.server.role
    word = role_in_cluster(me, decision.members)
    article = {"leader": "the ", "not a member": ""}.get(word, "a ")
    template = (
        "You're {article}{role} in <term> {term}."
        if article
        else "You're {role}, and your <term> is {term}."
    )
    facts = [say(template, article=article, role=word, term=me.current_term)]
    if decision.name in (d.VOTE, d.SAVE):
        vote = "yourself" if me.voted_for == me.id else mention(me.voted_for)
        facts.append(
            say("You've already <voted> for {vote} in this <term>.", vote=vote)
            if me.voted_for
            else say("You haven't <voted> in this <term>.")
        )
    has_entries = not d.has_no_entries(decision.flight.message, me)
    if decision.name in (d.VOTE, d.ACCEPT) and "log_checks" in decision.untaught:
        has_entries = False
    if has_entries and decision.name in (d.VOTE, d.SAVE):
        facts.append(_last_entry_text(me))
    elif has_entries and decision.name in (d.ACCEPT, d.DELETE, d.COMMIT, d.KEEP):
        message = decision.flight.message
        brings_entries = isinstance(message, AppendEntriesRequest) and bool(message.entries)
        facts.append(_terms_text(me, is_past=brings_entries and decision.name == d.COMMIT))
    if decision.name == d.LEAD and isinstance(role, Candidate):
        others = role.granted - {me.id}
        noun = "votes" if len(others) > 1 else "one"
        votes = (
            say(" and {noun} from {servers}", noun=noun, servers=mentions(others)) if others else ""
        )
        facts.append(
            say(
                "{size} So far, you have your own <vote>{votes}.",
                size=_size_text(decision.members, servers),
                votes=votes,
            )
        )
        if role.refused:
            facts.append(say("{servers} voted no.", servers=mentions(role.refused)))
    if decision.name == d.COMMIT:
        facts.append(say("Your <commit> index is {commit_index}.", commit_index=me.commit_index))
    if decision.name == d.COMMIT and isinstance(role, Leader):
        facts.append(
            paragraph(
                _size_text(decision.members, servers),
                _copies_text(me.id, role),
            )
        )
    if decision.name == d.READ:
        facts.append(_size_text(decision.members, servers))
    return *facts, *premises(decision)


def premises(decision: OpenDecision) -> tuple[Phrase, ...]:
    """Return what the server has already decided about the message, and its sessions or its waiting read.

    No picture shows this.
    """
    if decision.execution:
        return _session_facts(decision.execution)
    if decision.read:
        return _read_facts(decision.read, decision.server, decision.flight.source)
    if decision.name == d.KEEP:
        request = decision.flight.message
        assert isinstance(request, messages.InstallSnapshotRequest)
        template = "You install the snapshot, which ends with {index:entry} from <term> {term}."
        return (say(template, index=request.last_included_index, term=request.last_included_term),)
    is_leader = isinstance(decision.server.role, Leader)
    if decision.name == d.DELETE or (decision.name == d.COMMIT and not is_leader):
        return (say("You accept the request."),)
    if decision.name == d.SAVE:
        is_vote = isinstance(decision.flight.message, RequestVoteRequest)
        deed = say("decide how to <vote>") if is_vote else "handle the request"
        return (say("You {deed} the way Raft does.", deed=deed),)
    return ()


def _session_facts(due: d.DueCommand) -> tuple[Phrase, ...]:
    command = due.command
    entry = say(
        "This message lets you apply {index:entry} ({command}), which is request {serial} from {client}.",
        index=due.index,
        command=command_words(command.text),
        serial=command.serial,
        client=due.owner(command.session_key),
    )
    serials = {command.session_key: 0, **due.sessions}
    named = sorted([*serials][:_MOST_NAMED], key=abs)
    rows = (
        f"request {serials[key]} from {due.owner(key)}"
        if serials[key]
        else f"nothing from {due.owner(key)} yet"
        for key in named
    )
    more = ", among others" if len(serials) > len(named) else ""
    return entry, say("Your session table shows {rows}.", rows=" and ".join(rows) + more)


def _read_facts(read: d.WaitingRead, me: Server, sender: int) -> tuple[Phrase, ...]:
    term = me.log.term_at(read.applied)
    return (
        say(
            "A read is waiting. Its read index is {index}, so the answer has to include everything up to that "
            "entry. After this response, your last applied index is {applied}{term}.",
            index=read.pending.index,
            applied=read.applied,
            term=say(" (an entry from <term> {term})", term=term) if term else "",
        ),
        say(
            "So far, {servers} responded to requests you sent after the read arrived.",
            servers=mentions(read.confirmed) if read.confirmed else "none of your followers",
        ),
        say(
            "Now {sender} responds to a request you sent {when} the read arrived.",
            sender=mention(sender),
            when="after" if read.is_fresh else "before",
        ),
    )


def unseen_facts(decision: OpenDecision, servers: int) -> tuple[Phrase, ...]:
    """Return those of the ``known_facts`` that the picture does not show."""
    counts = decision.name in (d.LEAD, d.COMMIT, d.READ)
    members = _members_text(decision.members, servers) if counts else None
    return (members, *premises(decision)) if members else premises(decision)


def _members_text(members: Configuration, servers: int) -> Phrase | None:
    if members.outgoing:
        old, new = mentions(members.outgoing), mentions(members.voters)
        return say("The old voters are {old}. The new voters are {new}.", old=old, new=new)
    if members.members != members.voters:
        return say("The voters are {voters}.", voters=mentions(members.voters))
    if len(members.voters) < servers:
        return say("The cluster is now just {voters}.", voters=mentions(members.voters))
    return None


def _size_text(members: Configuration, servers: int) -> Phrase:
    return _members_text(members, servers) or say(
        "The cluster has {servers} servers.", servers=servers
    )


def _last_entry_text(server: Server) -> Phrase:
    log = server.log
    if not log.last_index:
        return say("Your log is empty.")
    return say(
        "Your last entry has index {index} and <term> {term}.",
        index=log.last_index,
        term=log.last_term,
    )


def _terms_text(server: Server, *, is_past: bool) -> Phrase:
    """Return the terms of the last entries, such as “entries 1–2 of term 1, entry 3 of term 4”.

    The log ``is_past`` if the picture already shows the entries of the request in it.
    """
    runs = [[*run] for _, run in groupby(server.log, lambda entry: entry.term)][-_MOST_NAMED:]
    entries = enumerated(_span_text(run[0], run[-1]) for run in runs)
    if is_past:
        return say("Before this request, you had {entries}.", entries=entries or "no entries")
    if not runs:
        return _last_entry_text(server)
    return say("Your log has {entries}.", entries=entries)


def _span_text(first: Entry, last: Entry) -> Phrase:
    span = f"entry {first.index}" if first is last else f"entries {first.index}–{last.index}"
    return about_entries(
        say("{span} from <term> {term}", span=span, term=first.term), first.index, last.index
    )


def _copies_text(me: int, role: Leader) -> Phrase:
    by_index: dict[int, list[int]] = {}
    for server, index in sorted(role.match_index.items()):
        if server != me and index:
            by_index.setdefault(index, []).append(server)
    parts = [
        say("{servers} up to {at:entry}", servers=mentions(by_index[at]), at=at)
        for at in sorted(by_index)
    ]
    if not parts:
        return say("No <follower> has acknowledged any entries yet.")
    copies = joined("; ", parts)
    return say("Acknowledged so far: {copies}.", copies=copies)

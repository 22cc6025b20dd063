"""The box *Rules for Servers* of Figure 2."""

from collections.abc import Callable

from raftviz.core.reference.rulebook.rule import Chapter, FigureBox, Rule, changes, sends
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.raft import messages, rules
from raftviz.raft.algorithm import handle_server_message
from raftviz.raft.apply import apply_committed
from raftviz.raft.client_commands import accept_command
from raftviz.raft.commit import advance_commit_index
from raftviz.raft.election import count_vote, handle_request_vote, start_election
from raftviz.raft.follower import handle_append_entries, step_down
from raftviz.raft.leader import become_leader, send_heartbeats
from raftviz.raft.reasons import START_ELECTION
from raftviz.raft.replication_requests import append_entries_request, next_requests
from raftviz.raft.replication_responses import backtrack_next_index, count_copy
from raftviz.raft.server import Candidate, Follower


def _times_out_as(role: type) -> Callable[[Record], bool]:
    return lambda record: (
        record.has(START_ELECTION)
        and isinstance(record.before, Host)
        and isinstance(record.before.server.role, role)
    )


_ALL_SERVERS = (
    Rule(
        "apply",
        "Apply committed entries in order",
        "While `commitIndex` > `lastApplied`, add 1 to `lastApplied` and apply `log[lastApplied]` to your state "
        "machine.",
        (apply_committed,),
        seen_in=changes(lambda was, now: was.last_applied < now.last_applied),
        section="§5.3",
        lesson="replicating-a-command",
    ),
    Rule(
        "step-down",
        "Step down when you see a higher term",
        "If any request or response has `term` > `currentTerm`, set `currentTerm` = `term` and become a follower.",
        (step_down, rules.adopts_term, rules.steps_down, rules.vote_in_term, handle_server_message),
        implied="Do this first, clear `votedFor`, and then handle the message. A former leader starts its election "
        "timer, and a former follower or candidate doesn't restart it. An equal or lower term doesn't make a "
        "leader step down.",
        lesson="terms-and-heartbeats",
    ),
)

_FOLLOWERS = (
    Rule(
        "respond",
        "Answer candidates and leaders",
        "Reply to every RequestVote and AppendEntries, as their boxes describe.",
        (handle_append_entries, handle_request_vote),
        seen_in=sends(messages.AppendEntriesResponse, messages.RequestVoteResponse),
        section="§5.2",
        implied="Candidates and leaders answer these requests in the same way.",
        lesson="a-leader-falls",
    ),
    Rule(
        "hear-leader",
        "Restart your timer when you hear from the leader",
        "Restart your election timer on every AppendEntries from the current leader.",
        (handle_append_entries, rules.timer_after_rejection),
        implied="Restart it even if you reject the request because your log doesn't match, but not if its term is "
        "stale. The current leader is whoever sends an AppendEntries with `term` = `currentTerm`.",
        lesson="terms-and-heartbeats",
        is_added=True,
    ),
    Rule(
        "time-out",
        "Become a candidate when your timer runs out",
        "If you go a whole election timeout without getting an AppendEntries from the current leader or "
        "granting a vote, become a candidate.",
        (start_election,),
        seen_in=_times_out_as(Follower),
        section="§5.2",
        implied="Each time you restart the timer, pick the timeout at random, for example from 150 to 300 ms.",
        lesson="a-leader-falls",
    ),
)

_CANDIDATES = (
    Rule(
        "start-election",
        "Start an election in a new term",
        "Add 1 to `currentTerm`, set `votedFor` to yourself, and restart your election timer.",
        (
            start_election,
            rules.election_term,
            rules.vote_request_recipients,
            rules.timer_for_election,
            rules.last_log,
        ),
        section="§5.2",
        lesson="a-leader-falls",
    ),
    Rule(
        "request-votes",
        "Ask for votes",
        "Send RequestVote to all the other servers at once, with the index and term of your last entry.",
        (start_election, rules.vote_request_recipients, rules.last_log),
        seen_in=sends(messages.RequestVoteRequest),
        section="§5.2",
        lesson="a-leader-falls",
    ),
    Rule(
        "count-votes",
        "Count each voter only once",
        "Keep the set of servers that replied `voteGranted` = true.",
        (count_vote, rules.add_vote, rules.has_won),
        implied="Each election starts a new set, with just your own vote. Count only responses from `currentTerm`, "
        "and only while you're a candidate.",
        lesson="a-leader-falls",
        is_added=True,
    ),
    Rule(
        "win",
        "Win only with a majority of votes",
        "Once more than half of all the servers have voted for you, become leader.",
        (rules.quorum, rules.wins_at_once, become_leader, rules.begins_with_no_op),
        implied="Crashed servers still count toward the total. If you're the only server, your own vote is enough.",
        lesson="a-leader-falls",
        teaches_implied=True,
    ),
    Rule(
        "follow-leader",
        "Follow the winner of the election",
        "If an AppendEntries arrives from the leader of `currentTerm`, become a follower.",
        (handle_append_entries, rules.log_with_new_leader, rules.follows_despite_mismatch),
        implied="Do this even if you reject the request because your log doesn't match.",
        lesson="split-votes",
    ),
    Rule(
        "time-out-again",
        "Try again if nobody wins",
        "If your election timer runs out again, start another election.",
        (start_election, rules.timer_for_election),
        seen_in=_times_out_as(Candidate),
        section="§5.2",
        implied="Pick a new random timeout, so the vote doesn't split the same way.",
        lesson="split-votes",
        teaches_implied=True,
    ),
)

_LEADERS = (
    Rule(
        "heartbeat",
        "Send heartbeats",
        "As soon as you win, send an empty AppendEntries to all followers at once. Keep sending these heartbeats "
        "while you're idle, so that nobody's election timer runs out.",
        (send_heartbeats, rules.heartbeat_to, start_election),
        section="§5.2",
        implied="The interval has to be much shorter than the election timeout, for example 50 ms. A leader has no "
        "election timer. Every follower needs an AppendEntries in each interval, even while you're waiting "
        "for its response.",
        lesson="terms-and-heartbeats",
    ),
    Rule(
        "take-command",
        "Append each command with the current term",
        "When a client sends a command, append it to `log[]` as an entry from `currentTerm`.",
        (accept_command, rules.entry_term),
        implied="A leader never deletes or overwrites its own entries. Reads are commands too. Answering one from "
        "your own state can return a stale value.",
        lesson="replicating-a-command",
    ),
    Rule(
        "answer-committed",
        "Return a result only after committing and applying",
        "Once you've applied a client's entry (`lastApplied` ≥ its index), send the client the result.",
        (rules.may_answer, rules.answers_by_index, apply_committed),
        seen_in=sends(messages.ClientResponse),
        section="§5.3, §8",
        implied="Remember the entry's index and term. If the entry you apply at that index has another term, another "
        "leader has replaced it, so don't send its result.",
        lesson="replicating-a-command",
    ),
    Rule(
        "send-entries",
        "Send each follower what it's missing",
        "If your last log index ≥ a follower's `nextIndex`, send it an AppendEntries with the entries from "
        "`nextIndex` on. One request can carry several.",
        (append_entries_request, rules.prev_log_term, next_requests, rules.last_to_send),
        seen_in=lambda record: any(
            messages.entries_of(flight.message) for flight in record.flights
        ),
        section="§5.3",
        implied="Set `prevLogIndex` = `nextIndex` − 1, even in a heartbeat. If you don't get a response, retry.",
        lesson="repairing-a-follower",
    ),
    Rule(
        "count-copies",
        "Count only what a follower acknowledges",
        "If a follower replies `success` = true, update its `matchIndex` and `nextIndex`.",
        (rules.match_index_after_success, rules.next_index_after_success, count_copy),
        implied="Set `matchIndex` = that request's `prevLogIndex` + its number of entries, but never lower it. Then "
        "set `nextIndex` = `matchIndex` + 1. Use only responses from `currentTerm`. If you can't tell which "
        "request a response answers, have the follower send that index back.",
        lesson="repairing-a-follower",
    ),
    Rule(
        "back-off",
        "Go back after a rejection",
        "If a follower replies `success` = false because its log doesn't match, subtract 1 from its `nextIndex` "
        "and retry.",
        (rules.back_off, rules.skips_terms, rules.next_index_after_rejection, backtrack_next_index),
        implied="Never go below its `matchIndex` + 1. Ignore a rejection of an older request, such as one that you've "
        "already backed up for.",
        lesson="repairing-a-follower",
    ),
    Rule(
        "commit",
        "Commit only what's stored on a majority",
        "Look for an index N > `commitIndex` where a majority of servers have `matchIndex` ≥ N and "
        "`log[N].term` = `currentTerm`. If you find one, set `commitIndex` = N.",
        (rules.leader_commit_index, rules.replicated_index, advance_commit_index),
        implied="Take the highest such N. Your own log counts toward the majority. Look again whenever a `matchIndex` "
        "rises or you've saved an entry.",
        lesson="replicating-a-command",
    ),
    Rule(
        "own-term-only",
        "Commit an old entry only with a new one",
        "If an entry's term < `currentTerm`, a majority isn't enough, because a later leader could still "
        "overwrite it. Wait until a majority has an entry from `currentTerm`, then commit that entry and "
        "everything before it.",
        (rules.leader_commit_index,),
        lesson="what-is-committed",
        is_added=True,
    ),
)

CHAPTERS = (
    Chapter(FigureBox.SERVERS, "All servers", _ALL_SERVERS),
    Chapter(FigureBox.SERVERS, "Followers", _FOLLOWERS),
    Chapter(FigureBox.SERVERS, "Candidates", _CANDIDATES),
    Chapter(FigureBox.SERVERS, "Leaders", _LEADERS),
)

"""Why Raft needs its rules. The search quotes single sentences, so each is a complete answer."""

from collections.abc import Mapping

PURPOSES: Mapping[str, str] = {
    "current-term": (
        "Raft needs terms as a logical clock: each election increases the term, and each message carries it, so "
        "servers recognize and reject stale leaders and messages. currentTerm must be on disk, because a server that "
        "forgets its term can vote twice in a term. A term has no fixed length or limit: a leader stays in its role "
        "until it fails or sees a higher term."
    ),
    "voted-for": (
        "votedFor must be on disk, because a server that forgets its vote in a restart can vote twice and elect a "
        "second leader. votedFor is reset only when the term increases, because a reset within a term allows a second "
        "vote, and keeping it longer blocks elections."
    ),
    "log": (
        "A log can occur only if its terms never decrease and it has no gaps, but it can skip terms in which an "
        "election failed or no entry reached it. Two logs can exist together only if they are equal up to each entry "
        "that they have in common."
    ),
    "persist-first": (
        "A server must save currentTerm, votedFor and its log to disk (fsync) before each response that depends on "
        "them, because others count its vote or copy even after a crash. Only currentTerm, votedFor and the log must "
        "be persistent, with term and vote in one atomic write, because a server can learn all other state again after "
        "a restart. A server may persist in the background, or batch several changes in one fsync, only if each "
        "response waits for its write."
    ),
    "restart": (
        "A crashed follower or candidate does not stop the cluster while a majority runs: the leader retries until it "
        "restarts and catches up. If all servers crash at once, no committed entry is lost, because the logs are on "
        "disk, and a majority elects a leader after the restart. A server must not return without its vote or a part "
        "of its log, because others rely on both, so after a lost disk, it joins as a new member."
    ),
    "commit-index": (
        "commitIndex need not be on disk, because a server learns it again from the leader after a restart: a low "
        "value only delays commands, but one that is too high breaks safety."
    ),
    "last-applied": (
        "Committing differs from applying: commitIndex marks the entries that cannot be lost, and lastApplied, which "
        "follows it, those that the state machine has executed. A restarted server rebuilds its state machine from its "
        "snapshot and the committed entries, so lastApplied must be persistent only if the state machine is."
    ),
    "next-index": (
        "A leader needs both nextIndex and matchIndex: nextIndex is an optimistic guess of what to send next, and "
        "matchIndex is what the follower has confirmed, which decides commits. A wrong nextIndex costs only time: if "
        "it is too high, the consistency check fails, and if it is too low, the follower receives entries again."
    ),
    "match-index": (
        "matchIndex starts at 0, because a value that is too high can commit an entry without a majority."
    ),
    "refuse-old-leader": (
        "An old leader can lack committed entries, so followers reject its requests by their lower term, and their "
        "response makes it step down. A partition can leave two leaders, but no split brain: the old one on the "
        "minority side cannot commit, while the majority elects a new one and keeps working. When a partition heals, "
        "the old leader returns, sees the higher term and steps down, and the new leader overwrites the uncommitted "
        "writes that the minority accepted."
    ),
    "entries-match": (
        "A follower accepts entries only if its log matches prevLogIndex and prevLogTerm, so by induction, logs have "
        "no gaps, and two with a common entry are identical up to it."
    ),
    "replace-entries": (
        "A follower deletes a conflicting entry and all after it, which is safe because the leader has all committed "
        "entries, so only uncommitted ones are overwritten. A follower can have more entries than the leader, or "
        "different ones, because an old leader crashed before it committed them, and the new one overwrites them."
    ),
    "keep-committed": (
        "A committed entry is never lost or undone, even if the leader crashes before it tells the followers, because "
        "only a server with this entry can win an election."
    ),
    "store-entries": (
        "A follower must not truncate its log after prevLogIndex without a conflict, because a late or duplicate "
        "AppendEntries request would delete confirmed entries that the leader still counts."
    ),
    "follower-commits": (
        "A follower commits only up to the minimum of leaderCommit and the last new entry, because the rest of its log "
        "can be from an old leader. Followers learn that an entry is committed from leaderCommit (the leader's commit "
        "index), which the next AppendEntries request or heartbeat carries."
    ),
    "vote-once": (
        "Two leaders can exist at the same time only in different terms, because each server votes once per term, and "
        "any two majorities share a server. A server votes for the first candidate that asks with an up-to-date log, "
        "not for the best one, and cannot vote twice or change its vote until a higher term."
    ),
    "up-to-date": (
        "A new leader has all committed entries, because every majority of voters contains a server with each of them, "
        "which rejects candidates without it. A server that is behind or missing entries can win an election only if "
        "these are uncommitted: a majority must find its log at least as up-to-date as their own. The longest log, "
        "with the most entries, does not always win: voters compare the last term before the length, because a long "
        "log can end with uncommitted entries of an old term. A high currentTerm does not help a server with an "
        "outdated log to become the leader, because voters reject a candidate whose log is less up-to-date than their "
        "own. Voters compare the last entry instead of commitIndex, because a server can have a committed entry "
        "without knowing it."
    ),
    "grant-vote": (
        "A voter resets its election timer so that the candidate has time to win, but not when it rejects a request, "
        "or an outdated candidate could delay all others."
    ),
    "apply": (
        "State machines stay equal only if they execute the same commands in the same order, so commands must be "
        "deterministic: the leader puts random values and the time into the entry. A follower applies an entry only "
        "after it learns of the commit, not when it receives it, because it could still be overwritten."
    ),
    "step-down": (
        "A leader steps down when it sees a higher term, because it is elected for one term, and another server may "
        "lead the newer one. An isolated or flaky server increases its term with each timeout, so when it returns, its "
        "higher term deposes a healthy leader, which PreVote prevents by asking a majority before any increase."
    ),
    "ignore-stale": (
        "A late response describes a vote or a log of an earlier term, so counting it could elect a leader or commit "
        "an entry without a majority. Messages that are lost, or arrive late, twice or out of order, do no harm, "
        "because servers retry, check each term and log position, and change nothing for a duplicate."
    ),
    "hear-leader": (
        "If the leader crashes, the followers notice it only by missing heartbeats, and elect a new leader after about "
        "one election timeout, during which the cluster is unavailable. Choose a value for the election timeout of at "
        "least ten round trips (the broadcast time), but far below the time between failures: the paper suggests 150 "
        "to 300 ms. Elections keep repeating if the timeout is too short for the network, and a timeout that is too "
        "high delays the recovery from a crash. Distant servers or a slow network need a longer election timeout and "
        "commit later, because each write waits for a round trip to a majority. Servers need no synchronized clocks, "
        "because terms order the events and safety does not depend on timing: only leases need clocks of similar "
        "speed."
    ),
    "start-election": (
        "To elect a new leader, a follower whose timeout expires becomes a candidate: it increases its term, so that "
        "all can vote again, votes for itself, and wins with a majority. Election timeouts are random so that one "
        "server usually asks first and wins before the others time out, which makes split votes rare. If two servers "
        "become candidates at once and split the votes, neither gets a majority, so they time out and try again in a "
        "higher term, where random timeouts make another tie unlikely. A candidate that loses an election becomes a "
        "follower when it hears from a leader of its own or a higher term, and otherwise times out and tries again. "
        "All servers of a new cluster start as followers, and the first one that times out starts the election of the "
        "first leader. In theory, split votes can repeat forever, because no consensus algorithm can guarantee "
        "progress without assumptions about timing (FLP), but random timeouts soon end them."
    ),
    "win": (
        "A candidate needs a majority of all servers, running or not (three votes of five, four of six), because any "
        "two majorities share a server, so only one can win a term. Three or four servers tolerate at most one "
        "failure, five or six two, and seven three, because a majority must keep running: an even number is no better. "
        "If a majority is lost, such as three of five servers, or no side of a partition has one, the cluster elects "
        "no leader and commits no write until enough servers return. A cluster can run with two servers, or one, but "
        "it then needs all for a majority, so it stops if the leader or the follower fails."
    ),
    "heartbeat": (
        "Heartbeats show that the leader is alive, so their interval must be well below the election timeout, such as "
        "half of it, or needless elections start. An isolated leader, or one that can send but not receive, keeps its "
        "role but cannot commit, until it learns of a higher term or CheckQuorum makes it step down."
    ),
    "take-command": (
        "A term has one leader, which only appends and never deletes or changes its own entries, so index and term "
        "identify an entry and its command. Raft needs a leader because one server can simply order all commands, "
        "which is easy to understand, but limits the throughput: to scale, systems split their data among several "
        "clusters. When a client sends a write, the leader appends it to its log, replicates it with AppendEntries, "
        "commits it when a majority has stored it, applies it, and only then tells the client. An uncommitted entry of "
        "a client's write survives when its leader crashes only if a later leader has it, and is otherwise overwritten "
        "and lost, so the client must retry."
    ),
    "send-entries": (
        "A slow follower that is behind catches up because the leader sends all missing entries from nextIndex on, or "
        "its snapshot (InstallSnapshot) if it has already discarded them. Sending one entry or many per AppendEntries "
        "request affects only the speed, because the follower checks each request."
    ),
    "back-off": (
        "To repair a follower's log that does not match, the leader decreases nextIndex after each rejection until it "
        "finds where both agree, and the follower then replaces the rest with the leader's entries."
    ),
    "commit": (
        "An entry is committed, with all before it, when the leader that created it has replicated it to a majority, "
        "because each later leader needs a vote from this majority. The leader waits only for a majority, including "
        "itself, not for all followers, so a slow or crashed one delays nothing, and a commit takes one round trip and "
        "a disk write. More servers tolerate more failures, but make writes slower, because the leader sends each "
        "entry to all of them, so most clusters have three or five."
    ),
    "own-term-only": (
        "A leader cannot commit an entry of an earlier term by counting copies, even on a majority, because a server "
        "with a higher last term could still win and overwrite it (Figure 8). A new leader appends a no-op at once, "
        "because entries of previous terms get committed only indirectly, together with one of its own term, and reads "
        "wait for this. An entry keeps its original term when a later leader replicates it, so that index and term "
        "identify it in all logs."
    ),
    "compact": (
        "So that the log does not grow forever, a server can delete old entries once they are committed, applied and "
        "covered by a snapshot on its disk. Each server, leader or follower, takes snapshots by itself, usually when "
        "its log reaches a certain size: doing it too often wastes disk bandwidth, and too rarely slows restarts. A "
        "snapshot contains the state machine with the client sessions, the members, and the last included index and "
        "term, which the consistency check of the next entry needs."
    ),
    "name-leader": (
        "A client finds the leader by sending its request to any server: a follower accepts no write, but redirects "
        "the client to the leader, and after a timeout, the client tries another server."
    ),
    "ask-again": (
        "A client receives no answer if the response is lost, or if the leader crashes before it responds, so the "
        "client retries until a leader answers. "
        "After a timeout, a client cannot know whether its command was committed, so it retries with the same serial "
        "number, by which the servers recognize a duplicate. To stop a retried command from running twice, each "
        "carries a client ID and a serial number, and the state machine answers a duplicate with the saved result "
        "(exactly once)."
    ),
    "append-configuration": (
        "A running cluster adds or removes a server without downtime by committing a configuration entry, one server "
        "at a time, because the old and the new majority then overlap. Changing several members at once could give the "
        "old and the new cluster separate majorities and two leaders, so joint consensus first requires a majority of "
        "both for elections and commits. To replace a failed server, add a new one as a learner without a vote, so "
        "that its empty log blocks no commits, promote it once it has caught up, and remove the old one."
    ),
    "leave-cluster": (
        "A leader that removes itself keeps leading, without counting itself in the majority, and steps down after the "
        "commit, because it might otherwise have to be elected again. To shut down a leader for maintenance, transfer "
        "the leadership: it brings a follower up to date, which starts an election at once. A removed server gets no "
        "heartbeats, so it keeps starting elections that could disrupt the cluster, but servers ignore its vote "
        "requests while they hear from a leader."
    ),
    "confirm-leader": (
        "A leader cannot simply answer a read from its own state, because a newer leader may exist and make it stale, "
        "so it first confirms its role with heartbeats to a majority. A linearizable read needs no log entry: after "
        "committing an entry of its term, the leader notes its commitIndex (the read index), confirms its role with a "
        "majority, and answers after applying that index. A lease makes reads faster by skipping the round of heartbeats, but can return stale data "
        "if clocks drift or the leader pauses."
    ),
    "follower-read": (
        "A read from a follower can return stale data, so the follower must first ask the leader for the read index, "
        "and apply its log up to there before it answers."
    ),
}
"""The explanations, by the id of the rule. The first sentence gives the main reason."""

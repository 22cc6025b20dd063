"""The glossary: the terms of Raft, each in a few sentences, and functions that find them in texts.

The numbers of sections refer to the Raft paper, unless another source is named. ``[word]`` in a
text refers to another entry.
"""

import re
from collections.abc import Callable
from functools import cache

import attrs

from raftviz.system.plurals import plural


@attrs.frozen
class GlossaryEntry:
    """A word of the glossary, with its meaning and a section of the paper that explains it.

    ``forms`` contains other forms of the word, except its plural. ``search_words`` are other names,
    such as those in the paper. Searches find them, but they do not become links. If the word also has
    an everyday meaning, ``is_linked`` is false, and only explicit links lead to the entry.
    """

    word: str
    meaning: str
    section: str
    forms: tuple[str, ...] = ()
    search_words: tuple[str, ...] = ()
    is_linked: bool = True


GLOSSARY: tuple[GlossaryEntry, ...] = (
    GlossaryEntry(
        "acknowledgment",
        "A [follower]'s response saying that it has stored [entries] on disk. The [leader] counts "
        "acknowledgments to decide which entries are [committed].",
        "§5.3",
        ("acknowledged", "acknowledges", "acknowledge", "acknowledgement", "acknowledgements"),
    ),
    GlossaryEntry(
        "AppendEntries",
        "The request a [leader] uses to send [log] [entries] to a [follower]. A request with no entries is a "
        "[heartbeat].",
        "§5.3",
        search_words=("leaderId",),
    ),
    GlossaryEntry(
        "apply",
        "To execute a [committed] [entry]'s command on the [state machine]. Every server applies the same "
        "entries in the same order.",
        "§5.3",
        ("applied", "applying", "last_applied", "lastApplied"),
    ),
    GlossaryEntry(
        "batch",
        "Several [entries] that the [leader] sends in one request, so it needs fewer messages. Figure 2 allows "
        "this. A leader can also wait briefly, so that more commands share a request.",
        "§10.2.2 of the dissertation",
    ),
    GlossaryEntry(
        "branch",
        "In raftviz, an alternative history. When you go back in time and change something, raftviz starts a "
        "new branch and keeps the old one.",
        "raftviz",
    ),
    GlossaryEntry(
        "bug",
        "In raftviz, a mistake people often make when they implement Raft. Enable a bug, and the servers (or "
        "just one of them) act as if their code had that mistake.",
        "raftviz",
        ("variant", "variants"),
    ),
    GlossaryEntry(
        "Byzantine failure",
        "A failure where a [server] lies or breaks the rules. Raft can't tolerate this: just one such server "
        "can destroy [committed] entries. Raft assumes that servers only [crash], and that the "
        "network only loses, delays, duplicates, or reorders messages.",
        "§2",
        ("Byzantine",),
        search_words=("malicious", "BFT"),
    ),
    GlossaryEntry(
        "candidate",
        "A server that's trying to become [leader] by asking the others for their [votes]. A [follower] "
        "becomes a candidate when it doesn't hear from a leader in time.",
        "§5.2",
    ),
    GlossaryEntry(
        "CheckQuorum",
        "An option that makes a [leader] become a [follower] if it doesn't hear from a [majority] in time. It "
        "also makes servers ignore [vote] requests as long as they're hearing from a leader.",
        "§4.2.3, §6.2 of the dissertation",
    ),
    GlossaryEntry(
        "client",
        "A program that sends commands to the [cluster]'s [leader] and retries if it doesn't get a response. "
        "The picture shows its latest response as a receipt, or as a ticket if it booked a seat.",
        "§8",
    ),
    GlossaryEntry(
        "cluster",
        "The servers that work together to run one [replicated state machine]. There are usually three, five, "
        "or seven. The number is odd because four servers can't tolerate any more [crashes] than three. A "
        "cluster of 2f + 1 servers tolerates f failures, so five servers tolerate two.",
        "§2",
    ),
    GlossaryEntry(
        "commit index",
        "The [index] of the last [entry] a server knows is [committed]. It never decreases while the server "
        "is running.",
        "§5.3",
        ("commit_index", "commitIndex"),
        search_words=("leaderCommit",),
    ),
    GlossaryEntry(
        "committed",
        "An [entry] from the [leader]'s current [term] is committed once the leader knows a [majority] has "
        "stored it. That also commits every entry before it. Leaders in all later terms will have these "
        "entries, so it's safe to [apply] them.",
        "§5.3, §5.4.2",
        ("commit", "commits", "commitment"),
    ),
    GlossaryEntry(
        "committed log",
        "All the [entries] any [leader] has [committed], in order. raftviz names them in the band above "
        "the cards. The servers can't see the band. Each one only knows its own [commit index].",
        "raftviz",
    ),
    GlossaryEntry(
        "confidence interval",
        "A range that contains an unknown probability with 95% confidence. If something happens in 30 out of "
        "100 [futures], the range is 21–40%. To make it half as wide, you need four times as many futures.",
        "raftviz",
    ),
    GlossaryEntry(
        "conflict",
        "Two [entries] conflict if they have the same [index] but different [terms]. When a [follower]'s "
        "entry conflicts with the [leader]'s, the follower deletes that entry and everything after it. Then "
        "it stores the leader's entries instead.",
        "§5.3",
        ("conflicting",),
    ),
    GlossaryEntry(
        "consensus",
        "Agreement among several [servers], even when some of them crash. In [Raft], the servers agree on "
        "which commands are in their [logs] and in what order.",
        "§1, §2",
    ),
    GlossaryEntry(
        "consistency check",
        "How a [follower] makes sure its [log] matches the [leader]'s. Along with any new [entries], the "
        "leader sends the [index] and [term] of the entry just before them. If the follower doesn't have that "
        "entry, it rejects the new ones.",
        "§5.3",
        search_words=("prevLogIndex", "prevLogTerm"),
    ),
    GlossaryEntry(
        "crash",
        "A server that crashes stops suddenly and loses everything in memory. When it restarts, it still has "
        "what's on its disk, and it applies its committed entries again.",
        "§2, §5.5",
        ("crashed",),
    ),
    GlossaryEntry(
        "durable",
        "Written to disk, so it survives a [crash]. Raft assumes stable storage, which means a disk never "
        "loses this data.",
        "Figure 2",
        ("persistent", "on disk", "stable storage"),
    ),
    GlossaryEntry(
        "election",
        "How the servers choose the [leader] for a [term]. A [candidate] asks for [votes] and wins if a "
        "[majority] votes for it. Some elections end without a winner.",
        "§5.2",
        ("elected",),
    ),
    GlossaryEntry(
        "election timeout",
        "How long a [follower] waits to hear from the [leader] before starting an [election]. Each timeout is "
        "random, so two servers rarely start an election at the same time.",
        "§5.2",
    ),
    GlossaryEntry(
        "entry",
        "One item in the [log]. It holds a command for the [state machine] and the [term] in which the "
        "[leader] appended it.",
        "§5.3",
        ("log entry", "log entries"),
    ),
    GlossaryEntry(
        "follower",
        "A server that responds to requests from [leaders] and [candidates]. If its [election timeout] "
        "expires, it becomes a candidate itself.",
        "§5.1",
    ),
    GlossaryEntry(
        "future",
        "One way the simulation could continue from a given moment, using different random numbers. Run many "
        "futures to see how likely an outcome is, such as a certain server winning the [election].",
        "raftviz",
        ("futures",),
    ),
    GlossaryEntry(
        "heartbeat",
        "An [AppendEntries] request with no [entries]. The [leader] sends heartbeats regularly to keep the "
        "other servers from starting an [election].",
        "§5.2",
    ),
    GlossaryEntry(
        "index",
        "An [entry]'s position in the [log]. The first entry has index 1.",
        "§5.3",
        ("log index",),
    ),
    GlossaryEntry(
        "InstallSnapshot",
        "The request a [leader] uses to send its [snapshot] to a [follower]. It's used when the follower "
        "needs [entries] that are no longer in the leader's [log].",
        "§7",
    ),
    GlossaryEntry(
        "joint consensus",
        "A phase the [cluster] goes through while its [members] change. During this phase, elections and "
        "commits need both a [majority] of the old members and a majority of the new ones.",
        "§6",
        search_words=("Cold", "Cnew"),
    ),
    GlossaryEntry(
        "known to be committed",
        "A server knows an [entry] is [committed] once its [commit index] reaches that entry. The [leader] "
        "knows first and tells the [followers] in its next request. The entry stays committed even if every "
        "server that knows this [crashes].",
        "§5.3",
    ),
    GlossaryEntry(
        "leader",
        "The server that takes commands from [clients], appends them to its [log], and sends them to all the "
        "other servers. Each [term] has at most one leader.",
        "§5.1",
        ("leads", "lead"),
    ),
    GlossaryEntry(
        "leader completeness",
        "If an [entry] is [committed] in some [term], every [leader] in a later term has that entry in its [log].",
        "§5.4",
    ),
    GlossaryEntry(
        "leadership transfer",
        "How a [leader] passes its role to another [server]. That server first gets any [entries] it's "
        "missing, then starts an [election] right away.",
        "§3.10 of the dissertation",
        search_words=("TimeoutNow",),
    ),
    GlossaryEntry(
        "learner",
        "A [server] that receives all the [entries] but can't [vote]. A new server is a learner until it "
        "catches up with the [leader]. A server can also stay a learner to keep an extra copy of the data.",
        "§4.2.1 of the dissertation",
        search_words=("non-voting member",),
    ),
    GlossaryEntry(
        "lease",
        "A short period when no other server can become [leader], so the leader can answer reads without "
        "asking anyone. This is only safe if all clocks run at nearly the same speed. Servers also have to "
        "refuse to vote during the lease, even after a restart.",
        "§6.4.1 of the dissertation",
    ),
    GlossaryEntry(
        "linearizable",
        "A service is linearizable if each operation appears to happen at a single instant between its "
        "request and its response. That way, all [clients] see the operations in the same order.",
        "§8",
        ("linearizability",),
    ),
    GlossaryEntry(
        "liveness",
        "The ability to elect a [leader] and commit commands. Unlike [safety], it depends on timing. A "
        "[majority] has to be running, and messages have to take much less time than the [election timeout]. "
        "In the CAP theorem, Raft is CP: during a [partition], it stays consistent, but the minority side is "
        "unavailable.",
        "§2, §5.6",
        search_words=("availability", "CAP theorem"),
    ),
    GlossaryEntry(
        "log",
        "A server's list of [entries]. Raft makes sure every server's log eventually has the same [committed] entries.",
        "§2",
    ),
    GlossaryEntry(
        "log compaction",
        "Replacing the oldest [entries] in a [log] with a [snapshot] so the log doesn't grow forever.",
        "§7",
        ("compaction", "compact"),
    ),
    GlossaryEntry(
        "log matching",
        "If two [logs] have an [entry] with the same [index] and [term], they're identical up to and "
        "including that entry.",
        "§5.3",
    ),
    GlossaryEntry(
        "majority",
        "More than half of the [cluster]'s voting servers. Crashed servers still count toward the total. Any "
        "two majorities of the same servers have at least one server in common.",
        "§5.2",
        ("quorum", "quorums"),
    ),
    GlossaryEntry(
        "matchIndex",
        "For each [follower], the [index] of the last [entry] it has acknowledged. The [leader] knows that "
        "the follower's [log] matches its own up to that entry.",
        "Figure 2",
        ("match index", "match_index"),
    ),
    GlossaryEntry(
        "member",
        "A [server] that belongs to the [cluster]. Only members' [votes] count. Servers can join or leave a "
        "running cluster through a membership change.",
        "§6",
        search_words=("configuration", "membership change"),
    ),
    GlossaryEntry(
        "move",
        "One thing you do on the [whiteboard], like starting an [election] or copying an [entry] to a "
        "[follower]. The real algorithm handles the messages for each move.",
        "raftviz",
        is_linked=False,
    ),
    GlossaryEntry(
        "nextIndex",
        "For each [follower], the [index] of the next [entry] the [leader] will send it. If the follower "
        "rejects that entry, the leader decreases nextIndex.",
        "Figure 2",
        ("next index", "next_index"),
    ),
    GlossaryEntry(
        "no-op",
        "An [entry] with no command. A new [leader] appends one right away, because committing the no-op "
        "means all earlier entries are [committed] too.",
        "§8",
    ),
    GlossaryEntry(
        "parallel write",
        "An option that lets the [leader] send new [entries] while it's still writing them to its own disk. "
        "That way, a slow disk on the leader doesn't delay commits, as long as the faster servers form a "
        "[majority].",
        "§10.2.1 of the dissertation",
        ("parallel writes",),
    ),
    GlossaryEntry(
        "partition",
        "A network failure that splits the servers into groups that can't reach each other. Only a group with "
        "a [majority] can elect a [leader] and commit new [entries].",
        "§2",
        ("partitioned",),
    ),
    GlossaryEntry(
        "Paxos",
        "An older [consensus] algorithm. It's as safe as [Raft] and about as fast, but harder to understand. "
        "In Paxos, a [log] can have gaps, and any server can become [leader] and then fetch the [entries] "
        "it's missing. Raft only elects a server whose log is [up-to-date].",
        "§3, §10",
        ("Multi-Paxos",),
    ),
    GlossaryEntry(
        "pipeline",
        "A way to replicate [entries] faster. The [leader] sends the next [AppendEntries] request without "
        "waiting for a response to the previous one.",
        "§10.2.2 of the dissertation",
        ("pipelining",),
    ),
    GlossaryEntry(
        "PreVote",
        "An option that makes a server ask the others whether they would [vote] for it before it starts an "
        "[election]. The server only goes ahead if a [majority] says yes. That way, a server that comes back "
        "after a network failure doesn't disrupt the [leader].",
        "§9.6 of the dissertation",
        ("pre-vote", "pre-votes", "pre-candidate", "pre-candidates"),
    ),
    GlossaryEntry(
        "primary-backup",
        "Replication where a primary server copies its data to backups. After a failure, an operator or "
        "another service picks the next primary, and a bad choice can lose acknowledged commands. In [Raft], "
        "a [majority] elects the [leader], and every leader has all the entries [committed] in earlier terms. "
        "The paper doesn't make this comparison.",
        "§5.2, §5.4",
    ),
    GlossaryEntry(
        "Raft",
        "A [consensus] algorithm. The servers elect a [leader], which takes all commands and sends them to "
        "the others. Unlike [primary-backup], Raft replaces a failed leader without outside help. Unlike "
        "[Paxos], it only elects servers that already have every [committed] entry. Consul, etcd, and "
        "CockroachDB all use Raft.",
        "§1, §5",
    ),
    GlossaryEntry(
        "read index",
        "The [index] of the last [entry] a server has to [apply] before answering a read. It's the [leader]'s "
        "[commit index] at the time the read arrives. The leader must have [committed] an entry from its own "
        "[term], and a [majority] must confirm that it's still the leader.",
        "§6.4 of the dissertation",
    ),
    GlossaryEntry(
        "replicate",
        "To copy an [entry] from the [leader]'s [log] to the [followers]' logs.",
        "§5.3",
        ("replicated", "replication"),
    ),
    GlossaryEntry(
        "replicated state machine",
        "Several servers that each run a copy of the same [state machine], executing the same commands in the "
        "same order. Clients get responses as long as a [majority] of the servers are running and can talk to "
        "each other and to the clients.",
        "§2",
    ),
    GlossaryEntry(
        "RequestVote",
        "The request a [candidate] uses to ask for a [vote]. It includes the [index] and [term] of the "
        "candidate's last [log] [entry].",
        "§5.2, §5.4.1",
        search_words=("lastLogIndex", "lastLogTerm", "candidateId"),
    ),
    GlossaryEntry(
        "round trip",
        "The time a message takes to reach another [server], plus the time the response takes to come back. "
        "A [leader] needs one round trip to its nearest [majority] before an [entry] is [committed].",
        "§5.3, §5.6",
        search_words=("RTT",),
        is_linked=False,
    ),
    GlossaryEntry(
        "safe entry",
        "An [entry] that every [leader] in a future [term] will have and keep. Every [committed] entry is "
        "safe. An entry can be safe even before it's committed, if no server without it can ever win an "
        "[election]. Servers still don't [apply] it until it's [known to be committed].",
        "raftviz",
        search_words=("safe",),
    ),
    GlossaryEntry(
        "safety",
        "The guarantee that Raft never returns a wrong result, even when servers [crash] or messages are lost "
        "or delayed. These failures can make a result late, but they can't make it wrong.",
        "§2, §5.4",
    ),
    GlossaryEntry(
        "server",
        "A computer that runs Raft as part of the [cluster]. Each server is in one of three roles (or "
        "states): [follower], [candidate], or [leader]. In raftviz, the servers are named S1, S2, and so on.",
        "§5.1",
    ),
    GlossaryEntry(
        "session",
        "What the servers remember about a [client] so they can detect duplicates. That way, a command that's "
        "sent twice is only executed once.",
        "§6.3 of the dissertation",
        search_words=("exactly once", "duplicate", "serial number", "idempotent"),
    ),
    GlossaryEntry(
        "site",
        "A place whose [servers] can all fail together, such as a data center or an availability zone. "
        "A [cluster] survives losing a site if the servers in the other sites form a [majority].",
        "raftviz",
        search_words=("data center", "zone", "region", "failure domain"),
    ),
    GlossaryEntry(
        "snapshot",
        "A copy of the [state machine]'s data. It holds the result of all [log] [entries] up to some [index], "
        "so it can replace them. Its metadata records that index, the last entry's [term], and the cluster's "
        "[members] at that point.",
        "§7",
        search_words=("lastIncludedIndex", "lastIncludedTerm"),
    ),
    GlossaryEntry(
        "split brain",
        "A situation where two [leaders] both commit commands, which Raft prevents. During a [partition], a "
        "leader from a stale [term] may still think it's the leader. But no [majority] will accept its new "
        "[entries], so it can't commit them.",
        "§5.2",
        search_words=("two leaders",),
    ),
    GlossaryEntry(
        "split vote",
        "An [election] where the [votes] are divided among several [candidates], so none of them gets a "
        "[majority]. After a random [election timeout], a new election starts.",
        "§5.2",
    ),
    GlossaryEntry(
        "stall",
        "A period when [clients] keep sending writes but none succeeds, for example while the [cluster] "
        "replaces a crashed [leader] or can't form a [majority].",
        "raftviz",
        search_words=("downtime",),
        is_linked=False,
    ),
    GlossaryEntry(
        "state machine",
        "The part of a server that executes commands and holds the data. In raftviz, it can be a key-value "
        "store, a counter, a lock, or the seats on a flight.",
        "§2",
    ),
    GlossaryEntry(
        "step down",
        "To go back to being a [follower]. A [leader] or [candidate] steps down when it gets a message with a "
        "higher [term].",
        "§5.1",
        ("steps down", "stepped down"),
    ),
    GlossaryEntry(
        "term",
        "A period of time with at most one [leader]. Terms are numbered, and each [election] starts a new "
        "one. Servers reject requests from an earlier (stale) term.",
        "§5.1",
        ("current_term", "currentTerm"),
    ),
    GlossaryEntry(
        "two-phase commit",
        "A protocol where every participant has to agree to a transaction, so one failed participant or "
        "coordinator can block it. In [Raft], the servers all replicate the same data, so a [majority] is "
        "enough (§2). The paper doesn't make this comparison.",
        "§2",
        search_words=("2PC",),
    ),
    GlossaryEntry(
        "up-to-date",
        "When you compare two [logs], the one whose last [entry] has the higher [term] is more up-to-date. If "
        "the terms are the same, the longer log is more up-to-date. A server only votes for a [candidate] "
        "whose log is at least as up-to-date as its own.",
        "§5.4.1",
        ("up to date",),
        search_words=("election restriction",),
    ),
    GlossaryEntry(
        "vote",
        "A server's decision to support a [candidate] for [leader]. A server votes for at most one candidate "
        "per [term], and only if that candidate's [log] is at least as [up-to-date] as its own.",
        "§5.2, §5.4.1",
        ("voted", "voted_for", "votedFor"),
        search_words=("voteGranted",),
    ),
    GlossaryEntry(
        "whiteboard",
        "In raftviz, a view of the [logs] where you control the network and the timers. Nothing happens until "
        "you make a [move].",
        "raftviz",
    ),
)


@cache
def _by_form() -> dict[str, GlossaryEntry]:
    return {form.lower(): entry for entry in GLOSSARY for form in _forms(entry)}


def _forms(entry: GlossaryEntry) -> tuple[str, ...]:
    return entry.word, plural(entry.word), *entry.forms


@cache
def _pattern() -> re.Pattern[str]:
    # The longest form comes first, so that "election timeout" is found before "election".
    forms = [form for form, entry in _by_form().items() if entry.is_linked]
    forms.sort(key=len, reverse=True)
    return re.compile(rf"(?<![\w-])(?:{'|'.join(map(re.escape, forms))})(?![\w-])", re.IGNORECASE)


def entry_of(word: str) -> GlossaryEntry | None:
    """Return the glossary entry for a word, or None if the glossary does not contain the word.

    The word can also have another form, such as the plural.
    """
    return _by_form().get(word.strip().lower())


def linked(
    text: str, link: Callable[[str, GlossaryEntry], str], plain: Callable[[str], str] = str
) -> str:
    """Return a text in which the words of the glossary are links.

    Only the first occurrence of each word becomes a link. ``link`` formats the links, and ``plain``
    formats the rest of the text.
    """
    parts, at, seen = [], 0, set()
    for found in _pattern().finditer(text):
        entry = _by_form()[found.group().lower()]
        if entry.word in seen:
            continue
        seen.add(entry.word)
        parts += [plain(text[at : found.start()]), link(found.group(), entry)]
        at = found.end()
    return "".join((*parts, plain(text[at:])))


def words_in(text: str) -> list[GlossaryEntry]:
    """Return the glossary entries for the words in a text. Each entry is returned only once."""
    found: list[GlossaryEntry] = []

    def note(word: str, entry: GlossaryEntry) -> str:
        found.append(entry)
        return word

    linked(text, note)
    return found


def plain_meaning(entry: GlossaryEntry) -> str:
    """Return the explanation of a glossary entry, without the brackets that mark links."""
    return re.sub(r"\[([^\]]+)\]", r"\1", entry.meaning)


def search(typed: str) -> list[GlossaryEntry]:
    """Return the glossary entries that contain a text.

    Entries whose word contains the text come before entries whose explanation contains it.
    """
    wanted = typed.strip().lower()
    ordered = sorted(GLOSSARY, key=lambda entry: entry.word.lower())
    named = [
        e for e in ordered if any(wanted in form.lower() for form in (*_forms(e), *e.search_words))
    ]
    return named + [e for e in ordered if e not in named and wanted in e.meaning.lower()]

"""The words for replicating the log (§5.3)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.raft import reasons as why

ROWS: Rows = {
    why.LEADER_APPENDS: ReasonWords(
        "{me} appended the command as {index:entry} and is sending it to its <followers>. It's the leader of "
        "<term> {term}, so the entry gets that term.",
        exception="{me} appended the command as {index:entry} and will send it once its <followers> respond. "
        "They haven't answered its earlier requests yet. The entry is from the current <term>, {term}.",
        alone="{me} appended the command as {index:entry}. It's the leader of <term> {term}, so the entry "
        "gets that term.",
        unsent="{me} appended the command as {index:entry} and has to wait for its own disk before it can send it. "
        "The entry is from the current <term>, {term}.",
        fact="{me} appended the command as {index:entry} in <term> {term}.",
    ),
    why.GATHER: ReasonWords(
        "{me} appended the command as {index:entry} and will send it in a batch with the next ones. To send "
        "fewer messages, it waits until it has {batch} new entries, but only for a short time.",
        alone="{me} appended the command as {index:entry}. It's the leader[ of <term> {term}].",
    ),
    why.SEND_BATCH: ReasonWords(
        "{me} sent {new_entries_count} to its <followers>. It had waited a moment in case more commands arrived.",
        alone="{me} is the only server, <so> it didn't send any entries.",
        unsent="{me} has to wait for its disk before it can send {new_entries_count} to its <followers>.",
    ),
    why.NOTHING_GATHERED: ReasonWords(
        why.NOTHING_GATHERED.statement,
        alone="{me} is the only server, <so> it didn't send anything.",
    ),
    why.RESEND_ENTRIES: ReasonWords(
        "{me} sent a request to each <follower>. The network decides which requests and entries arrive. A "
        "request with no entries is a <heartbeat>.",
        unsent="{me} has to wait for its disk before it can send requests to its <followers>.",
        plain="{me} sent its next requests as <leader>. The network decides which requests and entries arrive.",
    ),
    why.STORE_ENTRIES: ReasonWords(
        "{me} appended {new_entries} from {leader}. {matching_logs}.",
        exception="{me} appended {new_entries} from {leader}, even though the two logs didn't match before "
        "that point. Raft doesn't allow this.",
        fact="{me} appended {new_entries} from {leader}.",
        note="has entry {index} from term {term}",
        result="accepts",
        cases={"narrow": "#{index} matches"},
        forbidden=("exception",),
    ),
    why.REPLACE_ENTRIES: ReasonWords(
        "{me} replaced {conflict:entry} and everything after it with {leader}'s entries. The two logs had "
        "different <terms> for {conflict:entry}. {deleted_change}. {me}'s log now ends with the new "
        "{index:entry}.",
        plain="{me} changed its log after a request from {leader}. The two logs had different <terms> for "
        "{conflict:entry}.",
        cause="{its} log{s} conflicted with {other}'s log",
        result="accepts",
    ),
    why.DELETE_ENTRIES: ReasonWords(
        "{me} deleted {index:entry} and everything after it, even though nothing in {leader}'s message "
        "conflicted with its log. Raft doesn't allow this.",
        exception="{me} deleted {index:entry} and everything after it when it became <leader>. Raft doesn't "
        "allow this.",
        fact="{me} deleted {index:entry} and everything after it when it got a message from {leader}.",
        plain="{me} deleted {index:entry} and everything after it.",
        result="accepts",
        forbidden=("usual", "exception"),
    ),
    why.DELETE_BEFORE_CONFLICT: ReasonWords(
        "{me} deleted {index:entry} and everything after it, even though its first conflict with {leader} was "
        "at {conflict:entry}. Raft doesn't allow this.",
        fact="{me} deleted {index:entry} and everything after it when it got a message from {leader}.",
        result="deletes from #{index} on",
        forbidden=("usual",),
    ),
    why.REJECT_STALE_LEADER: ReasonWords(
        "{me} rejected a message from {other}, a stale <leader> from <term> {their_term}. {me} was already[ "
        "in <term> {term}].",
        exception="{me} rejected a message from <leader> {other}, even though {other}'s <term> ({their_term}) "
        "wasn't stale. Raft would accept that message.",
        cause="{other}'s <term> ({their_term}) was stale",
        reply="your term is stale\nI'm in term {term}",
        result="rejects",
    ),
    why.REJECT_SECOND_LEADER: ReasonWords(
        "{me} was the leader[ of <term> {term}] itself, <so> it rejected a message from another <leader>. In "
        "Raft, each <term> has at most one leader.",
        reply="I'm the leader",
    ),
    why.REJECT_MISSING: ReasonWords(
        "{me} was missing {index:entry}, <so> it rejected {leader}'s request. Its log {my_log}. {me} needs "
        "{up_to} before it can append later ones.",
        changed_rule="{me} rejected {leader}'s request under its changed rule. {me} was missing {index:entry}.",
        corrected="{me} rejected {leader}'s request <because> its log is now missing {index:entry}.",
        plain="{me} rejected {leader}'s request. {me} was missing {index:entry}.",
        cause="{it} {was|were} missing {index:entry}",
        note="missing entry {index}",
        reply="I'm missing #{index}",
        result="rejects",
        cases={"narrow": "missing #{index}"},
    ),
    why.REJECT_MISMATCH: ReasonWords(
        "{cause}, <so> it rejected {leader}'s request. That entry was[ from <term> "
        "{my_term}] in {me}'s log but[ from <term> {their_term}] in {leader}'s.",
        exception="{me} rejected {leader}'s request, even though the two logs matched before the new entries. "
        "Raft would accept that request.",
        changed_rule="{me} rejected {leader}'s request under its changed rule. The request expected <term> "
        "{their_term} for {index:entry}, and {me}'s log had term {my_term}.",
        plain="{me} rejected {leader}'s request. The request expected <term> {their_term} for {index:entry}, "
        "and {me}'s log had term {my_term}.",
        cause="{it} had a different {index:entry}",
        note="entry {index} has term {found}, not {term}",
        reply="my #{index} differs",
        doubted_reply="my #{index} doesn't fit",
        result="rejects",
        cases={"narrow": "#{index} is t{found}, not t{term}"},
    ),
    why.REJECT_COMMITTED: ReasonWords(
        "{me} rejected a request <that> would have replaced {index:entry}, which is <committed>.",
        reply="#{index} is committed",
        result="rejects",
    ),
    why.BACK_OFF: ReasonWords(
        "{other}'s log didn't match, <so> {me} is retrying from {index:entry}. Each time {other} rejects a "
        "request, {me} tries an earlier entry until the two logs match.",
        plain="{other} rejected a request, <so> {me} is retrying from {index:entry}.",
        result="retries from #{index}",
    ),
    why.COUNT_COPY: ReasonWords(
        "{other} acknowledged <that> it had {up_to}.",
        fact="{other} now has a match index of {index}.",
        result="commits nothing new",
    ),
    why.IGNORE_REJECTION: ReasonWords(
        "{me} ignored a rejection from {other} <because> {other}'s match index was already {index}. That "
        "means {other} has {up_to}, so the rejection may be an old message.",
        plain="{me} ignored a rejection from {other} <because> {other}'s match index was already {index}.",
        label="ignored: already counted",
    ),
    why.NOTHING_NEW: ReasonWords(
        "{me} didn't learn anything new about {other}'s log from the response.",
        decision="{other} received {a response|responses|a response} from {me}",
    ),
}

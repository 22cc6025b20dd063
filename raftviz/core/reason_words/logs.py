"""The words for replicating the log (§5.3)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.raft import reasons as why

ROWS: Rows = {
    why.LEADER_APPENDS: ReasonWords(
        "{me} appended the command as {index:entry} and sends this entry to its <followers>. As the leader of "
        "<term> {term}, it adds this term to the entry.",
        exception="{me} appended the command as {index:entry} and will send it when its <followers> have responded. "
        "They have not responded to earlier requests yet. The entry is from the current <term> {term}.",
        alone="{me} appended the command as {index:entry}. As the leader of <term> {term}, it adds this term to the "
        "entry.",
        fact="{me} appended the command as {index:entry}, with the <term> {term}.",
        result="appends #{index}",
    ),
    why.GATHER: ReasonWords(
        "{me} appended the command as {index:entry} and will send it together with the next commands. To send fewer "
        "messages, it waits until it has {batch} new entries, but only for a short time.",
        alone="{me} appended the command as {index:entry}. It is the leader[ of <term> {term}].",
        result="appends #{index}",
    ),
    why.SEND_BATCH: ReasonWords(
        "{me} sent {new_entries_count} to its <followers>. It had waited a short time for more commands.",
        alone="{me} sent no new entries, <because> it is the only server.",
        unsent="{me} must wait for its disk before it can send {new_entries_count} to each <follower>.",
    ),
    why.NOTHING_GATHERED: ReasonWords(
        why.NOTHING_GATHERED.statement, alone="{me} sent nothing, <because> it is the only server."
    ),
    why.RESEND_ENTRIES: ReasonWords(
        "{me} sent a request to each <follower>. The network decides which requests and entries arrive. A request "
        "without entries is a <heartbeat>.",
        unsent="{me} must wait for its disk before it can send a request to each <follower>.",
        plain="{me} sent its next requests as the <leader>. The network decides which requests and entries arrive.",
    ),
    why.STORE_ENTRIES: ReasonWords(
        "{me} appended {new_entries} from {leader}. {matching_logs}.",
        exception="{me} appended {new_entries} from {leader}, although earlier entries in their logs did not match. "
        "Raft does not allow this.",
        fact="{me} appended {new_entries} from {leader}.",
        note="has entry {index} of term {term}",
        result="accepts",
        cases={"narrow": "#{index} matches"},
        forbidden=("exception",),
    ),
    why.REPLACE_ENTRIES: ReasonWords(
        "{me} replaced {conflict:entry} and all later entries with the entries of {leader}. {conflict:Entry} had "
        "different <terms> in their logs. {deleted_change}. The log of {me} now ends with the new {index:entry}.",
        plain="{me} changed its log after a request from {leader}. {conflict:Entry} had different <terms> in their "
        "logs.",
        cause="the log of {other} was different",
        result="accepts",
    ),
    why.DELETE_ENTRIES: ReasonWords(
        "{me} deleted {index:entry} and all later entries, although the message from {leader} contained no "
        "conflicting entry. Raft does not allow this.",
        exception="{me} deleted {index:entry} and all later entries when it became the <leader>. Raft does not "
        "allow this.",
        fact="{me} deleted {index:entry} and all later entries after a message from {leader}.",
        plain="{me} deleted {index:entry} and all later entries.",
        result="accepts",
        forbidden=("usual", "exception"),
    ),
    why.DELETE_BEFORE_CONFLICT: ReasonWords(
        "{me} deleted {index:entry} and all later entries, although its first conflict with {leader} was at "
        "{conflict:entry}. Raft does not allow this.",
        fact="{me} deleted {index:entry} and all later entries after a message from {leader}.",
        result="deletes from #{index} on",
        forbidden=("usual",),
    ),
    why.REJECT_STALE_LEADER: ReasonWords(
        "{me} rejected a message from {other}, the <leader> of the old <term> {their_term}. {me} was already[ in "
        "<term> {term}].",
        exception="{me} rejected a message from {other}, although the <term> {their_term} of this <leader> was not "
        "old. Raft accepts such a message.",
        cause="the request had the old <term> {their_term}",
        reply="the term is old\nI am in term {term}",
        result="rejects",
    ),
    why.REJECT_SECOND_LEADER: ReasonWords(
        "{me} rejected a message from another <leader>, <because> it was the leader[ of <term> {term}] itself. In "
        "Raft, a <term> has at most one leader.",
        reply="I am the leader",
        result="rejects, because it leads this term",
    ),
    why.REJECT_MISSING: ReasonWords(
        "{me} rejected a request from {leader}, <because> {cause}. Its log {my_log}. {me} needs {up_to} before it "
        "can append later entries.",
        changed_rule="{me} rejected a request from {leader} by its changed rule. The log of {me} lacked "
        "{index:entry}.",
        corrected="{me} rejected a request from {leader}, <because> its log now lacks {index:entry}.",
        plain="{me} rejected a request from {leader}. The log of {me} lacked {index:entry}.",
        cause="{it} lacked {index:entry}",
        note="lacks entry {index}",
        reply="I lack #{index}",
        result="rejects",
        cases={"narrow": "lacks #{index}"},
    ),
    why.REJECT_MISMATCH: ReasonWords(
        "{me} rejected a request from {leader}, <because> {cause}. It was[ from <term> {my_term}] in the log of "
        "{me}, but[ from <term> {their_term}] in the log of {leader}.",
        exception="{me} rejected a request from {leader}, although their logs matched before the new entries. Raft "
        "accepts such a request.",
        changed_rule="{me} rejected a request from {leader} by its changed rule. The request named <term> "
        "{their_term} for {index:entry}, and the log of {me} had term {my_term}.",
        plain="{me} rejected a request from {leader}. The request named <term> {their_term} for {index:entry}, and "
        "the log of {me} had term {my_term}.",
        cause="{its} {index:entry} was different",
        note="entry {index} has term {found}, not {term}",
        reply="my #{index} differs",
        doubted_reply="my #{index} does not fit",
        result="rejects",
        cases={"narrow": "#{index} differs"},
    ),
    why.REJECT_COMMITTED: ReasonWords(
        "{me} rejected a request <that> would have replaced the <committed> {index:entry}.",
        reply="#{index} is committed",
        result="rejects",
    ),
    why.BACK_OFF: ReasonWords(
        "{me} went back to {index:entry}, <because> the logs of {me} and {other} did not match. {other} had "
        "rejected a request, so {me} tries earlier entries until both logs match.",
        plain="{me} went back to {index:entry}, <because> {other} had rejected a request.",
        result="goes back to #{index}",
    ),
    why.COUNT_COPY: ReasonWords(
        "{other} confirmed <that> it stores {up_to}.",
        fact="{other} has the match index {index} now.",
        result="commits nothing new",
    ),
    why.IGNORE_REJECTION: ReasonWords(
        "{me} ignored a rejection from {other}, <because> the match index of {other} was already {index}. This "
        "means that {other} stores {up_to}, so the rejection may be an old message.",
        plain="{me} ignored a rejection from {other}, <because> the match index of {other} was already {index}.",
        label="ignored: confirmed before",
        result="ignores it",
    ),
    why.NOTHING_NEW: ReasonWords(
        "{me} learned nothing new about the log of {other} from its response.",
        decision="{other} received the response{s} of {me}",
    ),
}

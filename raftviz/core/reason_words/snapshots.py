"""The words for snapshots (§7)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.raft import reasons as why

ROWS: Rows = {
    why.COMPACT: ReasonWords(
        "{me} replaced {up_to} with a snapshot. This makes its log shorter. {me} had applied {these}, so the "
        "snapshot of its state machine contains the results.",
        exception="{me} replaced {up_to} with a snapshot, although it had not applied {index:entry} yet. Raft does "
        "not allow this.",
        plain="{me} replaced {up_to} with a snapshot.",
        result="takes a snapshot",
        forbidden=("exception",),
    ),
    why.NOTHING_TO_COMPACT: why.NOTHING_TO_COMPACT.statement,
    why.STORE_CHUNK: ReasonWords(
        "{me} has received {received_part} of the snapshot from {leader}, and waits for the rest.",
        result="keeps this part",
    ),
    why.OLDER_CHUNK: "{me} ignored a part of an old snapshot, <because> it was already receiving a newer one from "
    "{leader}.",
    why.NEXT_CHUNK: ReasonWords(
        "{me} sent the next part of its snapshot to {other}. {other} has received {received_part} so far.",
        result="sends the next part",
    ),
    why.CHUNK_MISSING: "{other} has received {received_part} of the snapshot. {me} has already sent the part that "
    "{other} needs now. If {other} does not confirm it before the next heartbeat, {me} sends it again.",
    why.SNAPSHOT_KNOWN: ReasonWords(
        "{me} did not install a snapshot, <because> it already had all entries that the snapshot replaces.",
        result="ignores the snapshot",
    ),
    why.INSTALL: ReasonWords(
        "{me} installed the snapshot of {leader}, which replaces {up_to}. The log of {leader} no longer contained "
        "the entries that {me} needed.",
        plain="{me} installed the snapshot of {leader}, which replaces {up_to}.",
        cause="the snapshot of {other} did not match {its} log{s}",
        result="installs the snapshot",
    ),
    why.INSTALL_AND_DELETE: ReasonWords(
        "{me} installed the snapshot of {leader} and deleted all entries after {index:entry}, although its log "
        "matched the snapshot. Raft does not allow this.",
        fact="{me} installed the snapshot of {leader}, which replaces {up_to}.",
        result="installs the snapshot",
        forbidden=("usual",),
    ),
}

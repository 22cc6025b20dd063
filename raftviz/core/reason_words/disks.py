"""The words for disks, crashes and restarts (Figure 2, §5.5)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions

ROWS: Rows = {
    why.ALREADY_DURABLE: ReasonWords(
        "{me} finished a write to its disk. After a crash, it will still have its <term>, its vote and its log.",
        plain="{me} finished a write to its disk.",
    ),
    extensions.RESEND_LOST_ENTRIES: ReasonWords(
        "{me} will send its log to {other} again, from {index:entry} on. {other} had rejected entries that it had "
        "confirmed before, and its disk has lost data. So {me} no longer counts the old copies of {other}.",
        result="goes back to #{index}",
    ),
    faults.CRASH: ReasonWords(
        "{me} crashed, but its <term>, its <vote> and its log are still on its disk. It lost everything else, such "
        "as its role and its commit index.",
        exception="{me} crashed and lost {lost}, <because> {why_not_on_disk}. It also lost its role and its commit "
        "index.",
        fact="{me} crashed.",
        cases={
            "without_terms": "{me} crashed.",
            "forgotten": "{me} forgot its role and its commit index, but kept its <term>, <vote> and log.",
        },
    ),
    faults.CRASH_DURING_WRITE: ReasonWords(
        "{me} crashed while it was writing {lost} to its disk. After a restart, {me} has either all of this data or "
        "none of it. Either is safe, because {me} had not confirmed the data to any other server.",
        fact="{me} crashed.",
    ),
    faults.TEAR: "{me} crashed while it was writing to its disk, and lost the new data. This is safe, because {me} "
    "had not confirmed the data to any other server.",
    faults.RESTART: ReasonWords(
        "{me} restarted with what its disk had. Raft saves the <term>, the <vote> and the log there. The server is "
        "a follower, and does not know yet which log entries are committed, because the disk does not store the "
        "commit index. When it learns this, it applies these entries again.",
        result="starts as follower",
        cases={
            "without_terms": "{me} restarted with the commands from its disk.",
            "all_saved": "{me} restarted with the <term>, the <vote> and the log from its disk.",
            "some_lost": "{me} restarted with only what its disk had: <term> {term}, {vote} and {entries}.",
            "applies_again": "It applies its entries again when it learns that they are <committed>.",
        },
    ),
    faults.START_EMPTY: ReasonWords(
        "{me} started in <term> 0 with an empty log, although {why}. Raft does not allow this.",
        fact="{me} started in <term> 0 with an empty log.",
        result="starts with an empty state",
        forbidden=("usual",),
    ),
    faults.REFUSE_START: ReasonWords(faults.REFUSE_START.statement, result="does not start"),
    faults.TORN: "The disk of {me} contained incomplete data, because {me} had crashed during a write. {me} deleted "
    "this data. This is safe, because {me} had not confirmed the data to any other server.",
    faults.WRITE_COMPLETE: "The disk of {me} contains all new data, although {me} had crashed during this write.",
    faults.WRITE_MISSING: "The disk of {me} does not contain the new data, because {me} had crashed during this "
    "write. This is safe, because {me} had not confirmed the data to any other server.",
    faults.WIPE: ReasonWords(
        "The disk of {me} was wiped, so {me} lost its <term>, its <vote> and its log. Raft assumes that a disk "
        "keeps its data. Now {me} can vote twice in a <term>, and committed entries can be lost.",
        exception="The disk of {me} was wiped, but {me} had not saved any data on it.",
        fact="The disk of {me} was wiped.",
        cases={"without_terms": "{me} lost all data on its disk."},
    ),
    faults.RESTORE_BACKUP: ReasonWords(
        "The disk of {me} was replaced by an old backup, so {me} lost all newer data. The backup has "
        "{disk_content}. Raft assumes that a disk keeps its data. Now {me} can vote twice in a <term>, and "
        "committed entries can be lost.",
        exception="The disk of {me} was replaced by its backup. No data was lost, because {me} had written nothing "
        "since the backup.",
        fact="The disk of {me} was replaced by its backup.",
    ),
    faults.BACKUP: "The disk of {me} was copied to a backup, which has {disk_content}.",
    faults.DAMAGE: ReasonWords(
        "The disk of {me} is damaged: one bit has changed. {me} will detect this when it restarts.",
        label="disk damaged",
    ),
    faults.FULL: "The disk of {me} is full, so {me} does not confirm any new data. It cannot write this data, and "
    "would lose it in a crash. A leader with a full disk still sends heartbeats.",
    faults.FREED: "The disk of {me} has free space again, so {me} can write new data and confirm it to other "
    "<servers>.",
    faults.FAIL_WRITE: "The next write to the disk of {me} will fail. {me} will then try again.",
    faults.WRITE_FAILED: "{me} failed to write to its disk, and will try again. Until the write succeeds, {me} does "
    "not confirm the new data.",
    faults.PART_WRITTEN: ReasonWords(
        "{me} finished only the first of two disk writes for its <vote> and its <term>. If it crashes now, it "
        "restarts in <term> {term} with a vote for {candidate}.",
        exception="{me} finished only the first of two disk writes for its <vote> and its <term>. If it crashes "
        "now, it restarts in <term> {term} without a vote.",
        fact="{me} finished a write to its disk.",
    ),
}

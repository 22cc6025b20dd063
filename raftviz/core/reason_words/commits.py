"""The words for committing and applying entries (§5.3, §5.4.2)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft import reasons as why

ROWS: Rows = {
    why.LEADER_COMMITS: ReasonWords(
        "{me} <committed> {up_to} <because> a majority ({holders}) stored {index:entry}. That's enough "
        "because {index:entry} is from the current <term>, {term}.",
        exception="{me} <committed> {index:entry}, even though Raft doesn't allow it. The entry has to be "
        "from the current <term> ({term}) and stored on a majority. This one is[ from <term> {entry_term}], "
        "and {stored_by}.",
        alone="{me} <committed> {up_to}. It's the only server, so its own copy is enough.",
        fact="{me} <committed> {up_to}.",
        changed_rule="{me} <committed> {up_to} under its changed rule. It knows that {index:entry} is stored "
        "on {holders}.",
        corrected="{me} <committed> {up_to}. It counted {holders}, but not all of them have {index:entry}.",
        cause="it knew a <majority> ({old}) had a copy",
        result="commits up to #{index}",
        cases={
            "joint": "it knew a <majority> of the old members ({old}) and a majority of the new ones ({new}) "
            "had a copy",
            "other_quorum": "it knew {servers} had {last}, and a <commit> needs {needed} {copies}",
            "doubted": "it counted {last} as stored on {servers}",
            "own_term": "That entry is from the current <term> ({term})",
        },
        forbidden=("exception",),
    ),
    why.COMMIT_WITHOUT_OWN_COPY: "{index:Entry} isn't on {me}'s disk yet, so {me} only counted the copies on "
    "the other <servers>. It had sent the entry without waiting for its own disk.",
    why.HOLD_COMMIT: ReasonWords(
        "{me} didn't advance its <commit> index to {index:entry}[ <because> that entry is from an earlier "
        "<term> ({entry_term})]. A majority has it, but {me} only counts copies of entries from the current "
        "<term>, {term}.",
        exception="{me} didn't <commit> {index:entry} <because> its changed rule doesn't allow it. The entry "
        "is stored on a majority.",
        plain="{me} didn't advance its <commit> index to {index:entry}.",
        label="doesn't commit",
        result="commits nothing new",
        cases={"counted": "{copies}, but earlier term"},
    ),
    why.FOLLOWER_COMMITS: ReasonWords(
        "{me} learned <that> {index:entry} had been <committed>. {leader} has committed {up_to}, so {me} can "
        "apply {these} too.",
        plain="{me} marked {index:entry} as <committed> after a request from {leader}.",
        result="can apply up to #{index}",
    ),
    why.APPLY_LATE: ReasonWords(
        "{me} applied {up_to} to its slow state machine. Until then, reads and responses to <clients> had to wait.",
        exception="{me} couldn't apply {index:entry} yet and will try again.",
    ),
    faults.FAIL_APPLY: "The next time {me} applies a command, its first attempt will fail. Then it will try again.",
}

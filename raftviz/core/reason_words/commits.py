"""The words for committing and applying entries (§5.3, §5.4.2)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft import reasons as why

ROWS: Rows = {
    why.LEADER_COMMITS: ReasonWords(
        "{me} <committed> {up_to}, <because> a majority ({holders}) stores {index:entry}. This is enough, because "
        "{index:entry} is from the current <term> {term}.",
        exception="{me} <committed> {index:entry}, although Raft does not allow this. The entry must be from the "
        "current <term> {term}, and a majority must store it. But it is[ from <term> {entry_term}], and {stored_by}.",
        alone="{me} <committed> {up_to}. It is the only server, so its own copy of an entry is enough.",
        fact="{me} <committed> {up_to}.",
        changed_rule="{me} <committed> {up_to} by its changed rule. It knows that {index:entry} is on {holders}.",
        corrected="{me} <committed> {up_to}. It counted {holders}, but not all of them store {index:entry}.",
        cause="it counted a <majority> ({old})",
        result="commits up to #{index}",
        cases={
            "joint": "of the old list and a majority ({new}) of the new list",
            "other_quorum": "it counted {last} on {servers}, and a <commit> needs {needed} {copies}",
            "doubted": "it counted {last} as stored on {servers}",
            "own_term": "This entry is from the current <term> {term}",
        },
        forbidden=("exception",),
    ),
    why.COMMIT_WITHOUT_OWN_COPY: "{index:Entry} is not on the disk of {me} yet, so {me} counted only the disks of the "
    "other <servers>. It had sent the entry without waiting for its own disk.",
    why.HOLD_COMMIT: ReasonWords(
        "{me} did not move its <commit> index to {index:entry}[, <because> this entry is from the earlier <term> "
        "{entry_term}]. A majority stores it, but {me} counts copies only for entries from the current <term> "
        "{term}.",
        exception="{me} did not <commit> {index:entry}, <because> its changed rule does not allow this. A majority "
        "stores the entry.",
        plain="{me} did not move its <commit> index to {index:entry}.",
        label="no commit",
        result="commits nothing new",
        cases={"counted": "{copies}, but old term"},
    ),
    why.FOLLOWER_COMMITS: ReasonWords(
        "{me} learned <that> {index:entry} is <committed>. {leader} has committed {up_to}, so {me} can apply "
        "{these}, too.",
        plain="{me} marked {index:entry} as <committed> after a request from {leader}.",
        result="may apply up to #{index}",
    ),
    why.APPLY_LATE: ReasonWords(
        "{me} applied {up_to} to its slow state machine. Until now, responses to <clients> and reads had to wait "
        "for it.",
        exception="{me} could not apply {index:entry} yet, and will try again.",
    ),
    faults.FAIL_APPLY: "When {me} executes its next command, the first attempt will fail. {me} will then try again.",
}

"""The words for reads (dissertation §6.4)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft.extensions import reasons as extensions

ROWS: Rows = {
    extensions.ANSWER_READS: ReasonWords(
        "{me} {answered}. A read has to see every entry that was committed when the <client> asked.",
        plain="{me} {answered}.",
        cause="a <majority> ({servers}) had confirmed its <leadership>",
        decision="{me} {answered}",
        label="",
        result="responds",
    ),
    extensions.READ_LOCALLY: ReasonWords(
        "{me} answered “{request}” without checking with the other <servers>, so the answer could be stale.",
        label="reads locally",
    ),
    extensions.READ_WITH_LEASE: ReasonWords(
        "{me} answered “{request}” right away <because> its <leader> lease was still valid. No other server "
        "can become leader during the lease, as long as the clocks are accurate enough.",
        plain="{me} answered “{request}” right away <because> it relied on its <leader> lease.",
        label="has a lease",
        result="answers the read",
    ),
    extensions.CONFIRM_LEADER: ReasonWords(
        "{me} is holding “{request}” until it has confirmed its <leadership> and applied all committed "
        "entries. It sent heartbeats to check that it's still the leader.",
        plain="{me} received “{request}” as <leader> and sent <heartbeats>.",
        result="asks its followers",
    ),
    extensions.QUEUE_READ: ReasonWords(
        "{me} will answer “{request}” after its next round of <heartbeats>. That round checks whether {me} is "
        "still the leader. The current round doesn't count because it started before the request arrived.",
        plain="{me} received “{request}” as <leader>.",
        result="asks its followers",
    ),
    extensions.ASK_READ_INDEX: ReasonWords(
        "{me} asked the <leader>, {leader}, for the index of the last committed entry. {me} will answer "
        "“{request}” once it has applied everything up to that index.",
        unsent="{me} has to wait for its disk before it can ask {leader} for a read index.",
        plain="{me} asked the <leader>, {leader}, for a read index for “{request}”.",
        cases={
            "move": "Before answering {client}, {me} asks the <leader>, {leader}, what's <committed>."
        },
    ),
    extensions.NOTE_READ_INDEX: ReasonWords(
        "{me} can answer “{request}” once it has applied {index:entry}. The leader says that entry is "
        "committed and recent enough for this read.",
        plain="{me} received read index {index} for “{request}”.",
    ),
    extensions.NO_READ_INDEX: "{me} wasn't the <leader>, <so> it ignored a read index request.",
    extensions.READ_FORGOTTEN: "{me} ignored a read index response <because> no read was waiting for it.",
    faults.END_LEASE: "{me} gave up its lease <because> the lease was based on its old <timer> settings. It "
    "will get a new one with its next heartbeats.",
}

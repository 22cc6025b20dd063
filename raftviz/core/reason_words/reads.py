"""The words for reads (dissertation §6.4)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft.extensions import reasons as extensions

ROWS: Rows = {
    extensions.ANSWER_READS: ReasonWords(
        "{me} {answered}. A read must see all entries that were committed when the <client> asked.",
        plain="{me} {answered}.",
        cause="a <majority> ({servers}) had confirmed its <leadership>",
        decision="{me} {answered}",
        label="",
        result="responds",
    ),
    extensions.READ_LOCALLY: ReasonWords(
        "{me} answered “{request}” without asking other <servers>, so the answer can be outdated.",
        label="reads locally",
    ),
    extensions.READ_WITH_LEASE: ReasonWords(
        "{me} answered “{request}” at once, <because> its lease as the <leader> was still valid. During this short "
        "time, no other server can become the leader, if the clocks are accurate enough.",
        plain="{me} answered “{request}” at once, <because> it relied on its lease as the <leader>.",
        label="has a lease",
        result="answers the read",
    ),
    extensions.CONFIRM_LEADER: ReasonWords(
        "{me} postponed “{request}” until {me} is confirmed as the <leader> and has applied all committed entries. "
        "It sent heartbeats to find out whether it is still the leader.",
        plain="{me} received “{request}” as the <leader>, and sent <heartbeats>.",
        result="asks its followers",
    ),
    extensions.QUEUE_READ: ReasonWords(
        "{me} will answer “{request}” after its next round of <heartbeats>. These heartbeats confirm that {me} is "
        "still the leader. The current round began before the request arrived, so it does not prove this.",
        plain="{me} received “{request}” as the <leader>.",
        result="asks its followers",
    ),
    extensions.ASK_READ_INDEX: ReasonWords(
        "{me} asked the <leader> {leader} for the index of the last committed entry. {me} answers “{request}” as "
        "soon as it has applied all entries up to this index.",
        unsent="{me} must wait for its disk before it can ask {leader} for a read index.",
        plain="{me} asked the <leader> {leader} for a read index for “{request}”.",
        cases={
            "move": "Before {me} answers {client}, it asks the <leader> {leader} what is <committed>."
        },
    ),
    extensions.NOTE_READ_INDEX: ReasonWords(
        "{me} can answer “{request}” as soon as it has applied {index:entry}. According to the leader, this entry "
        "is committed, and recent enough for this read.",
        plain="{me} received the read index {index} for “{request}”.",
    ),
    extensions.NO_READ_INDEX: "{me} ignored a read index request, <because> it was not the <leader>.",
    extensions.READ_FORGOTTEN: "{me} ignored a read index response, <because> no read request was waiting for it.",
    faults.END_LEASE: "{me} gave up its lease, <because> it had calculated the lease from its previous <timers>. It "
    "gets a new lease with its next heartbeats.",
}

"""The words for bugs, paused servers, the network and changed settings."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults

ROWS: Rows = {
    faults.PANIC: ReasonWords(
        "{me} stopped <because> of a bug: {why}. This cannot happen if all <servers> follow the rules of Raft.",
        exception="{me} stopped with an error: {why}. This cannot happen if all disks keep their data.",
        decision_in_story="{me} {stops|stop} with an error",
        result="stops with an error",
    ),
    faults.DECIDED: ReasonWords(
        "{me} followed your decision to {did}, but Raft would {raft}. Raft's reason is that {why}.",
        plain="{me} followed your decision to {did}.",
        cases={"suspect": "your decision for {me} to {did}, where Raft would {raft}"},
    ),
    faults.OWN_RULE: "{me} used your function {rule}, which returned {result} instead of {expected}.",
    faults.BREAK_RULE: ReasonWords(
        "This change is now enabled: {why}.", exception="This change is now enabled on {me}: {why}."
    ),
    faults.MEND_RULE: ReasonWords(
        "This change is now disabled: {why}.",
        exception="This change is now disabled on {me}: {why}.",
    ),
    faults.CREATED: "{me} started with an empty log. It is not a member until a leader adds it.",
    faults.PAUSE: "{me} was paused, so it sends nothing and processes no messages. To the other <servers>, {me} seems "
    "to have crashed.",
    faults.RESUME: "{me} was resumed, with the same state as before the pause. Even a long pause cannot make Raft "
    "lose a committed entry.",
    faults.CLOCK_RUNS: "The clock runs again: all <timers> begin, held messages continue, and waiting <clients> try "
    "again.",
    faults.HOLD: "A message was stopped on its way. It arrives only after it is released. Even a long delay cannot "
    "make Raft lose a committed entry.",
    faults.PARTITION: ReasonWords(
        "The network is partitioned[, so only a group with a <majority> <can commit> entries]. Messages between the "
        "groups are lost.",
        exception="The network is partitioned in only one direction: messages from one group of <servers> to the "
        "other group are lost. Messages in the opposite direction arrive.",
        plain="The network is partitioned.",
        cases={
            "question": "Why is the network partitioned?",
            "other_quorums": "The network is partitioned[, and a group needs {votes} to elect a <leader> and "
            "{copies} to <commit>].",
        },
    ),
    faults.HEAL: "The network is no longer partitioned: all running <servers> can reach each other. If the cluster "
    "has two leaders now, the leader with the lower <term> becomes a follower when it receives a message with the "
    "higher term.",
    faults.SET_OPTION: ReasonWords(
        "All <servers> use the new value of the option “{option}” from now on.",
        exception="{me} uses the new value of the option “{option}” from now on.",
    ),
    faults.SET_TIMING: ReasonWords(
        "All <servers> use the setting “{why}” from now on. Running <timers> and disk writes end as planned.",
        exception="{me} uses the setting “{why}” from now on. Running <timers> and disk writes end as planned.",
    ),
    faults.BAD_TIMING: "{why}. Elections can then fail or replace a working leader, but timing alone never loses a "
    "committed entry.",
    faults.LOST["loss"]: ReasonWords(
        "The network lost this message. Raft still works correctly if messages are lost.",
        cases={"fate": "was lost in the network"},
    ),
    faults.LOST["dropped"]: ReasonWords(
        "This message was dropped on purpose. To the <servers>, it seems that the network lost the message.",
        cases={"fate": "was dropped"},
    ),
    faults.LOST["cut"]: ReasonWords(
        "The link between the sender and the receiver was cut, so this message was lost. Raft still works as long "
        "as a majority of the <servers> can reach each other.",
        cases={"fate": "was lost, because the link was cut"},
    ),
    faults.LOST["crashed"]: ReasonWords(
        "This message was lost, because {me} had crashed. If {me} restarts, the leader sends {me} the missing "
        "log entries.",
        cases={"fate": "was lost, because {receiver} had crashed"},
    ),
    faults.LOST["untold"]: ReasonWords(
        "The recording does not say whether this message arrived.",
        cases={"fate": "does not appear again in the recording"},
    ),
}

"""The words for bugs, paused servers, the network and changed settings."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults

ROWS: Rows = {
    faults.PANIC: ReasonWords(
        "{me} stopped <because> of a bug: {why}. This can't happen if all <servers> follow Raft's rules.",
        exception="{me} stopped with an error: {why}. This can't happen unless a disk loses data.",
        decision_in_story="{me} {stops|stop} with an error",
    ),
    faults.DECIDED: ReasonWords(
        "{me} followed your decision to {did}, but Raft would {raft}. Raft's reason is that {why}.",
        plain="{me} followed your decision to {did}.",
        cases={"suspect": "your decision for {me} to {did}, where Raft would {raft}"},
    ),
    faults.OWN_RULE: "{me} used your {rule} function, which returned {result}.",
    faults.BREAK_RULE: ReasonWords(
        "This change is now enabled: {why}.", exception="This change is now enabled on {me}: {why}."
    ),
    faults.MEND_RULE: ReasonWords(
        "This change is now disabled: {why}.",
        exception="This change is now disabled on {me}: {why}.",
    ),
    faults.CREATED: "{me} started with an empty log. It won't be a member until a leader adds it.",
    faults.PAUSE: "{me} was paused, so it isn't sending or processing any messages. To the other <servers>, "
    "it looks as if {me} crashed.",
    faults.RESUME: "{me} resumed with the same state it had before the pause. Even a long pause can't make "
    "Raft lose a committed entry.",
    faults.CLOCK_RUNS: "The clock is running again: <timers> start, held messages move on, and waiting "
    "<clients> retry.",
    faults.HOLD: "A message is being held in flight. It won't arrive until it's released. Even a long delay "
    "can't make Raft lose a committed entry.",
    faults.PARTITION: ReasonWords(
        "The network is partitioned[, so only a group with a <majority> <can commit> entries]. Messages between the "
        "groups are lost.",
        exception="The network is partitioned in one direction only. Messages from one group of <servers> to "
        "the other are lost, but messages going the other way still arrive.",
        plain="The network is partitioned.",
        cases={
            "question": "Why is the network partitioned?",
            "other_quorums": "The network is partitioned[, and a group needs {votes} to elect a <leader> and "
            "{copies} to <commit>].",
        },
    ),
    faults.HEAL: "The partition has healed, so all running <servers> can reach each other. If there are two "
    "leaders now, the one with the lower <term> will step down as soon as it sees the higher term.",
    faults.SET_OPTION: ReasonWords(
        "All <servers> now run {with_option}.",
        exception="{me} now runs {with_option}.",
    ),
    faults.SET_TIMING: ReasonWords(
        "All <servers> now use the setting “{why}”. <Timers> and disk writes that have already started aren't "
        "affected.",
        exception="{me} now uses the setting “{why}”. <Timers> and disk writes that have already started "
        "aren't affected.",
    ),
    faults.BAD_TIMING: "{why}. That can make elections fail or replace a working leader, but timing alone can "
    "never lose a committed entry.",
    faults.LOST["loss"]: ReasonWords(
        "The network lost this message. Raft still works correctly when messages get lost.",
        cases={"fate": "was lost in the network"},
    ),
    faults.LOST["dropped"]: ReasonWords(
        "This message was dropped on purpose. To the <servers>, it looks as if the network lost it.",
        cases={"fate": "was dropped"},
    ),
    faults.LOST["cut"]: ReasonWords(
        "This message was lost because the link to its receiver was cut. Raft keeps working as long as a "
        "majority of the <servers> can reach each other.",
        cases={"fate": "was lost because the link was cut"},
    ),
    faults.LOST["crashed"]: ReasonWords(
        "This message was lost because {me} had crashed. If {me} restarts, the leader will send it any "
        "entries it missed.",
        cases={"fate": "was lost because {receiver} had crashed"},
    ),
    faults.LOST["untold"]: ReasonWords(
        "The recording doesn't say whether this message arrived.",
        cases={"fate": "doesn't appear again in the recording"},
    ),
}

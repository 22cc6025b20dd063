"""The words for changes of the members, and transfers of the leadership (§6, dissertation §3.10)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.raft.extensions import reasons as extensions

ROWS: Rows = {
    extensions.LEAVE_CLUSTER: ReasonWords(
        "{me} stepped down as the <leader>, <because> {cause}. The new list of members is committed now.",
        cause="it is no longer a voting member",
        label="steps down: not a voter",
        result="steps down",
    ),
    extensions.LEARNER_TOO_SLOW: ReasonWords(
        "{me} canceled the change of the members, <because> {slow_learners} received the log too slowly.",
        result="cancels the change",
    ),
    extensions.APPEND_CONFIGURATION: ReasonWords(
        "{me} {set_members} {members}. This list is in {index:entry}. Each server uses it as soon as this entry is "
        "in its log.",
        exception="{me} {plan_for_learners}. In {index:entry}, the members are {members}.",
        result="appends #{index}",
    ),
    extensions.CHANGE_WITHOUT_LEADER: extensions.CHANGE_WITHOUT_LEADER.statement,
    extensions.CHANGE_TOO_EARLY: ReasonWords(
        extensions.CHANGE_TOO_EARLY.statement,
        label="rejects the change",
        result="keeps the members",
    ),
    extensions.CHANGE_DURING_TRANSFER: extensions.CHANGE_DURING_TRANSFER.statement,
    extensions.NOTHING_TO_CHANGE: extensions.NOTHING_TO_CHANGE.statement,
    extensions.LEARNERS_UNCHANGED: extensions.LEARNERS_UNCHANGED.statement,
    extensions.LEARNERS_DURING_CHANGE: extensions.LEARNERS_DURING_CHANGE.statement,
    extensions.NO_VOTER_LEFT: extensions.NO_VOTER_LEFT.statement,
    extensions.CONTINUE_CHANGE: ReasonWords(
        "{me} will continue to add {learners} to the voting members. An earlier leader had begun this change, and "
        "it is in the log of {me}. But {me} must first commit an entry of its own <term>.",
        exception="{me} continues to add {learners} to the voting members. An earlier leader had begun this change, "
        "and it is in the log of {me}.",
    ),
    extensions.LEARNER_CAUGHT_UP: ReasonWords(
        "{learners} received the latest entries in less than an <election> <timeout>. This was fast enough, so {me} "
        "adds {learners} to the voting members.",
        plain="{me} decided to give {learners} a <vote>.",
    ),
    extensions.NEXT_ROUND: ReasonWords(
        "{learners} cannot <vote> yet, <because> copying the missing entries took longer than an election "
        "<timeout>. {me} now sends the entries that it has appended in the meantime.",
        result="starts another round",
    ),
    extensions.IGNORE_REMOVED: ReasonWords(
        "{me} ignored a response, <because> {other} was no longer a member of the cluster.",
        label="ignored: not a member",
    ),
    extensions.TAKE_OVER: ReasonWords(
        "{me} started an <election>[ in <term> {term}], <because> the leader {other} told it to take over the "
        "leadership. {me} became a candidate and voted for itself.",
        result="candidate in term {term}",
    ),
    extensions.START_TRANSFER: ReasonWords(
        "{me} started to hand the <leadership> to {other}. Until {other} is the leader, {me} does not process new "
        "commands.",
        label="hands over",
    ),
    extensions.TRANSFER_FAILED: ReasonWords(
        "{me} remains the <leader>, <because> {other} did not take over the leadership in time. {me} waited for an "
        "election <timeout>. Now it accepts commands again.",
        label="handover fails",
    ),
    extensions.ASK_SUCCESSOR: ReasonWords(
        "{me} told {other} to start an <election> at once, <because> {other} now has all log entries of {me}. In "
        "this way, {me} hands the leadership to {other}.",
        fact="{me} told {other} to start an <election> at once.",
        result="hands over to {other}",
    ),
    extensions.HOLD_COMMAND: "{me} does not process {the_request} yet, <because> it is handing the <leadership> to "
    "{other}.",
    extensions.TRANSFER_PENDING: extensions.TRANSFER_PENDING.statement,
    extensions.TRANSFER_REFUSED: extensions.TRANSFER_REFUSED.statement,
    extensions.TRANSFER_WITHOUT_LEADER: extensions.TRANSFER_WITHOUT_LEADER.statement,
    extensions.IGNORE_TIMEOUT_NOW: "{me} ignored the request of {other} to start an <election>, <because> an election "
    "had already begun.",
}

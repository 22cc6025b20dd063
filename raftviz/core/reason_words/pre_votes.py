"""The words for PreVote and CheckQuorum (dissertation §6.2, §9.6)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.raft.extensions import reasons as extensions

_RESTARTED = "{it} had just restarted"
_MAY_HAVE_CONFIRMED = (
    "It waits for one <election> <timeout>, because it may have confirmed a lease before its crash."
)

ROWS: Rows = {
    extensions.LOSE_QUORUM: ReasonWords(
        "{me} is no longer the <leader>, <because> it did not receive responses from a majority. It waited for them "
        "for a whole election <timeout>, and then became a follower.",
        plain="{me} is no longer the <leader>, <because> it received too few responses.",
        label="steps down: hears no majority",
        result="steps down",
    ),
    extensions.START_AFTER_PRE_VOTES: ReasonWords(
        "{me} started an <election>[ in <term> {term}], <because> a majority of the <servers> would vote for it. It "
        "became a candidate and voted for itself.",
        exception="{me} started an <election>[ in <term> {term}], <because> its changed rule needs no more "
        "pre-votes. It became a candidate and voted for itself.",
        plain="{me} started an <election>[ in <term> {term}] after the pre-<vote>.",
        cause="a <majority> would vote for it",
        result="candidate in term {term}",
    ),
    extensions.ASK_PRE_VOTES: ReasonWords(
        "{me} received no <heartbeat> in time, so it asked the other <servers> whether they would <vote> for it. If "
        "a majority answers yes, {me} starts an election[ in <term> {term}].",
        exception="{me} asked the other <servers> whether they would <vote> for it. The election <timer> of {me} "
        "was made to expire early. If a majority answers yes, {me} starts an election[ in <term> {term}].",
        retry="{me} had not won in time, so it asked the other <servers> whether they would <vote> for it now. If a "
        "majority answers yes, {me} starts an election[ in <term> {term}].",
        unsent="{me} must wait for its disk before it can ask all <servers> for pre-<votes>.",
        plain="{me} asked the other <servers> whether they would <vote> for it.",
        cause="it received no <heartbeat> in time",
        result="asks for pre-votes",
    ),
    extensions.GRANT_PRE_VOTE: ReasonWords(
        "{me} answered in the pre-<vote> <that> it would vote for {other}[ in <term> {term}]. This is not a vote "
        "yet, so {me} can still vote for another server.",
        unsent="{me} must wait for its disk before it can send its pre-<vote> to {other}.",
        result="would vote for {other}",
    ),
    extensions.REFUSE_PRE_VOTE_LEADER: ReasonWords(
        "{me} would not <vote> for {other}, <because> {working_leader}. This was the answer of {me} in the pre-vote.",
        exception="{me} would not <vote> for {other}, <because> {cause}.",
        cause="a <leader> could still be working",
        reply="we have a leader",
        result="refuses",
        after_restart={
            "sentence": "{me} would not <vote> for {other}, <because> {cause}. "
            + _MAY_HAVE_CONFIRMED,
            "cause": _RESTARTED,
            "reply": "just restarted",
        },
    ),
    extensions.REFUSE_PRE_VOTE_TERM: ReasonWords(
        "{me} would not <vote> for {other}[ in <term> {term}], <because> {why_no_vote}. This was the answer of {me} "
        "in the pre-vote.",
        plain="{me} would not <vote> for {other}. This was the answer of {me} in the pre-vote.",
        cause="{it} had already reached <term> {term}",
        reply="I am in term {my_term}",
        result="refuses",
    ),
    extensions.REFUSE_PRE_VOTE_LOG: ReasonWords(
        "{me} would not <vote> for {other}, <because> {cause} than its own. This was the answer of {me} in the "
        "pre-vote.",
        changed_rule="{me} would not <vote> for {other}, <because> its changed rule does not accept the log of "
        "{other}.",
        plain="{me} would not <vote> for {other}. This was the answer of {me} in the pre-vote.",
        cause="the log of {other} was less up-to-date",
        reply="my log is newer",
        doubted_reply="I reject your log",
        result="refuses",
    ),
    extensions.REFUSE_PRE_VOTE_GOOD_LOG: ReasonWords(
        "{me} would not <vote> for {other}, although the log of {other} was at least as up-to-date as its own. In "
        "Raft, such a log is enough.",
        fact="{me} would not <vote> for {other}. This was the answer of {me} in the pre-vote.",
        reply="I reject your log",
        result="refuses",
    ),
    extensions.COUNT_PRE_VOTE: ReasonWords(
        "{me} learned in the pre-<vote> <that> it would get the votes of {granted}. It starts an election only if "
        "these <servers> are a majority.",
        exception="{me} learned in the pre-<vote> <that> it would get the votes of {granted}.",
        result="waits for more pre-votes",
    ),
    extensions.NOTE_PRE_REFUSAL: ReasonWords(
        "{me} learned in the pre-<vote> <that> {other} would not vote for {me}. {me} starts an election only if a "
        "majority of the <servers> would vote for it.",
        plain="{me} learned in the pre-<vote> <that> {other} would not vote for {me}.",
        result="waits for more pre-votes",
    ),
    extensions.IGNORE_LATE_PRE_VOTE: ReasonWords(
        "{me} ignored a pre-<vote> response of {other}, <because> this attempt to start an election was already "
        "over.",
        result="ignores it, because that pre-vote is over",
    ),
    extensions.IGNORE_VOTE_REQUEST: ReasonWords(
        "{me} ignored the <vote> request of {other}, <because> {working_leader}. This rule is meant to keep {other} "
        "from disturbing a working leader.",
        exception="{me} ignored the <vote> request of {other}, <because> {cause}.",
        cause="a <leader> could still be working",
        decision="{me} ignored the <vote> request of {other}",
        note="a leader may exist",
        label="ignored: has a leader",
        result="ignores it",
        cases={"leads": "because I lead", "led": "because I led", "follows": "heard from {leader}"},
        after_restart={
            "sentence": "{me} ignored the <vote> request of {other}, <because> {cause}. "
            + _MAY_HAVE_CONFIRMED,
            "cause": _RESTARTED,
            "note": "just restarted",
            "label": "ignored: just restarted",
        },
    ),
}

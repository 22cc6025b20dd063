"""The words for PreVote and CheckQuorum (dissertation §6.2, §9.6)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.raft.extensions import reasons as extensions

_RESTARTED = "{it} had just restarted"
_MAY_HAVE_CONFIRMED = (
    "It waits for one <election> <timeout> because it may have confirmed a lease before it crashed."
)

ROWS: Rows = {
    extensions.LOSE_QUORUM: ReasonWords(
        "{me} didn't hear back from a majority, <so> it stepped down as <leader>. It waited a full election "
        "<timeout> and then became a follower.",
        plain="{me} stepped down as <leader> <because> it didn't get enough responses.",
        label="steps down: no majority",
        result="steps down",
    ),
    extensions.START_AFTER_PRE_VOTES: ReasonWords(
        "{me} started an <election>[ for <term> {term}] <because> a majority of the <servers> would vote for "
        "it. It became a candidate and voted for itself.",
        exception="{me} started an <election>[ for <term> {term}] <because> it had enough pre-votes under its "
        "changed rule. It became a candidate and voted for itself.",
        plain="{me} started an <election>[ for <term> {term}] after the pre-<vote>.",
        cause="a <majority> would vote for it",
        result="candidate in term {term}",
    ),
    extensions.ASK_PRE_VOTES: ReasonWords(
        "{me} didn't get a <heartbeat> in time, <so> it asked the other <servers> if they would <vote> for "
        "it. If a majority says yes, {me} will start an election[ for <term> {term}].",
        exception="{me} asked the other <servers> if they would <vote> for it. Its election <timer> was "
        "forced to expire early. If a majority says yes, {me} will start an election[ for <term> {term}].",
        retry="{me} didn't win in time, so it asked the other <servers> if they would <vote> for it now. If a "
        "majority says yes, {me} will start an election[ for <term> {term}].",
        unsent="{me} has to wait for its disk before it can ask the other <servers> for pre-<votes>.",
        plain="{me} asked the other <servers> if they would <vote> for it.",
        cause="{it} didn't get a <heartbeat> in time",
    ),
    extensions.GRANT_PRE_VOTE: ReasonWords(
        "{me} said it would <vote> for {other}[ in <term> {term}]. That's only a pre-vote, so {me} can still "
        "vote for someone else.",
        unsent="{me} has to wait for its disk before it can send its pre-<vote> to {other}.",
        result="would vote for {other}",
    ),
    extensions.REFUSE_PRE_VOTE_LEADER: ReasonWords(
        "{me} said it wouldn't <vote> for {other} <because> {working_leader}. This was only a pre-vote.",
        exception="{me} said it wouldn't <vote> for {other} <because> {cause}.",
        cause="there might still be a working <leader>",
        reply="we have a leader",
        result="refuses",
        after_restart={
            "sentence": "{me} said it wouldn't <vote> for {other} <because> {cause}. "
            + _MAY_HAVE_CONFIRMED,
            "cause": _RESTARTED,
            "reply": "just restarted",
        },
    ),
    extensions.REFUSE_PRE_VOTE_TERM: ReasonWords(
        "{me} said it wouldn't <vote> for {other}[ in <term> {term}] <because> {why_no_vote}. This was only a "
        "pre-vote.",
        plain="{me} said it wouldn't <vote> for {other}. This was only a pre-vote.",
        cause="{it} had already reached <term> {term}",
        reply="I'm in term {my_term}",
        result="refuses",
    ),
    extensions.REFUSE_PRE_VOTE_LOG: ReasonWords(
        "{me} said it wouldn't <vote> for {other} <because> {cause}. This was only a pre-vote.",
        changed_rule="{me} said it wouldn't <vote> for {other} <because> its changed rule doesn't accept "
        "{other}'s log.",
        plain="{me} said it wouldn't <vote> for {other}. This was only a pre-vote.",
        cause="{other}'s log was behind",
        reply="my log is newer",
        doubted_reply="I reject your log",
        result="refuses",
    ),
    extensions.REFUSE_PRE_VOTE_GOOD_LOG: ReasonWords(
        "{me} said it wouldn't <vote> for {other}, even though {other}'s log was at least as up-to-date as "
        "its own. In Raft, that log would be good enough.",
        fact="{me} said it wouldn't <vote> for {other}. This was only a pre-vote.",
        reply="I reject your log",
        result="refuses",
    ),
    extensions.COUNT_PRE_VOTE: ReasonWords(
        "{me} learned from the pre-<vote> <that> {granted} would vote for it. It will only start an election "
        "if those <servers> are a majority.",
        exception="{me} learned from the pre-<vote> <that> {granted} would vote for it.",
        result="waits for more pre-votes",
    ),
    extensions.NOTE_PRE_REFUSAL: ReasonWords(
        "{me} learned from the pre-<vote> <that> {other} wouldn't vote for it. {me} will only start an "
        "election if a majority of the <servers> would.",
        plain="{me} learned from the pre-<vote> <that> {other} wouldn't vote for it.",
        result="waits for more pre-votes",
    ),
    extensions.IGNORE_LATE_PRE_VOTE: ReasonWords(
        "{me} ignored {other}'s response <because> that pre-<vote> was already over.",
    ),
    extensions.IGNORE_PRE_VOTE_REQUEST: ReasonWords(
        "{me} was in <term> {term} and {other} was in term {their_term}, <so> {me} ignored {other}'s "
        "pre-<vote> request.",
        label="ignored[: other <term>]",
        result="ignores it",
    ),
    extensions.IGNORE_VOTE_REQUEST: ReasonWords(
        "{me} ignored {other}'s <vote> request <because> {working_leader}. This rule is meant to keep {other} "
        "from disrupting a working leader.",
        exception="{me} ignored {other}'s <vote> request <because> {cause}.",
        cause="there might still be a working <leader>",
        decision="{me} ignored {other}'s <vote> request",
        note="a leader may exist",
        label="ignored: has a leader",
        result="ignores it",
        cases={
            "leads": "I'm the leader",
            "led": "I was the leader",
            "follows": "heard from {leader}",
        },
        after_restart={
            "sentence": "{me} ignored {other}'s <vote> request <because> {cause}. "
            + _MAY_HAVE_CONFIRMED,
            "cause": _RESTARTED,
            "note": "just restarted",
            "label": "ignored: just restarted",
        },
    ),
}

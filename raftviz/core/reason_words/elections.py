"""The words for elections and terms (§5.1, §5.2)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions

ROWS: Rows = {
    why.WIN_ELECTION: ReasonWords(
        "{me} won the <election>[ for <term> {term}] with votes from {granted}. Those <servers> are a "
        "majority, so {me} is now the leader. It sends heartbeats right away to keep the others from starting "
        "an election.",
        exception="{me} became the <leader>[ of <term> {term}] without a majority of the votes. Raft doesn't "
        "allow this.",
        alone="{me} became the <leader>[ of <term> {term}] <because> it's the only server. Its own vote is a majority.",
        fact="{me} became the <leader>[ of <term> {term}] with votes from {granted}.",
        plain="{me} became the <leader>[ of <term> {term}].",
        result="becomes leader",
        forbidden=("exception",),
    ),
    why.START_ELECTION: ReasonWords(
        "{me} didn't get a <heartbeat> in time, <so> it started an <election>[ for <term> {term}]. When its "
        "election <timeout> expired, it became a candidate and voted for itself.",
        exception="{me} was forced to time out, <so> it started an <election>[ for <term> {term}]. When its "
        "election <timer> expired early, it became a candidate and voted for itself.",
        alone="{me} started an <election>[ for <term> {term}] <because> its election <timeout> expired. It's "
        "the only server, so its own vote is enough.",
        retry="{me} timed out before winning or hearing from a <leader>, <so> it tried again[ in <term> "
        "{term}]. When its election <timeout> expired, it stayed a candidate and voted for itself again.",
    ),
    why.STAY_LEADER: ReasonWords(
        "{me} stayed <leader> even though it moved to {other}'s higher <term> ({term}). Raft doesn't allow this.",
        exception="{me} ignored a message from {other} with a higher <term> ({term}). In Raft, {me} would "
        "become a <follower>.",
        past="{me} stayed <leader>[ in <term> {term}]",
        present="{me} {stays|stay} <leader>[ in <term> {term}]",
        note="stayed leader",
        label="stays leader",
        result="stays leader",
        forbidden=("usual",),
    ),
    why.STEP_DOWN_IN_TERM: ReasonWords(
        "{me} became a <follower> even though {other}'s request didn't have a higher <term>. In Raft, {me} "
        "would still be the <leader>.",
        result="becomes follower",
    ),
    why.RETURN_TO_TERM: ReasonWords(
        "{me} went back to <term> {term} as a <follower> after a late response from {other}. In Raft, a "
        "server's <term> never decreases.",
        result="back in term {term}",
        forbidden=("usual",),
    ),
    why.GRANT_VOTE: ReasonWords(
        "{me} <voted> for {other} <because> {other}'s log was at least as up-to-date as its own. {me} hadn't "
        "voted for anyone else[ in <term> {term}].",
        exception="{me} <voted> for {other} even though {other}'s log was behind its own. Raft doesn't allow this.",
        fact="{me} <voted> for {other}[ in <term> {term}].",
        changed_rule="{me} <voted> for {other} <because> its changed rule accepts {other}'s log.",
        note="{other} was up-to-date",
        result="votes for {other}",
        cases={
            "second_vote": "also voted for {voted_for} in term {term}",
            "check": "{me} hadn't <voted> for anyone else[ in <term> {term}], and {other}'s log was at least "
            "as up-to-date as its own[: {other}'s log {their_log}, and {me}'s {my_log}].",
        },
        forbidden=("exception",),
    ),
    why.REFUSE_VOTE_STALE_TERM: ReasonWords(
        "{me} refused to <vote> for {other}[ <because> {cause}]. {me} was already[ in <term> {term}].",
        cause="the request was stale (<term> {their_term})",
        note="term {term} was stale",
        reply="I'm in term {term}",
        result="refuses",
    ),
    why.REFUSE_VOTE_ALREADY_VOTED: ReasonWords(
        "{me} <voted> no <because> it had already voted for {candidate}[ in <term> {term}]. Each server gets "
        "only one vote per <term>.",
        changed_rule="{me} <voted> no <because> it had voted for {candidate}, and its changed rule doesn't "
        "let it vote again.",
        fact="{me} <voted> no <because> it had already voted for {candidate}.",
        cause="{it} had already voted[ in <term> {term}]",
        note="voted for {voted_for} in term {term}",
        reply="voted for {voted_for}",
        result="refuses",
        cases={
            "other_term": "voted for {voted_for} earlier",
            "witness": "it already <voted> for {whom}",
        },
    ),
    why.REFUSE_VOTE_LOG_BEHIND: ReasonWords(
        "{me} refused to <vote> for {other} <because> {cause}. {other}'s log {their_log}, and {me}'s {my_log}.",
        changed_rule="{me} refused to <vote> for {other} <because> its changed rule doesn't accept {other}'s log.",
        plain="{me} refused to <vote> for {other} <because> of what the request said about {other}'s log.",
        cause="{other}'s log was behind",
        note="my log was newer",
        reply="my log is newer",
        doubted_reply="I reject your log",
        result="refuses",
        cases={
            "longer_log": "my log is longer",
            "higher_term": "my last term is higher",
            "untaught": "I have a newer entry",
        },
    ),
    why.REFUSE_VOTE_GOOD_LOG: ReasonWords(
        "{me} refused to <vote> for {other} even though {other}'s log was at least as up-to-date as its own. "
        "In Raft, that log would be good enough.",
        fact="{me} refused to <vote> for {other}.",
        plain="{me} refused to <vote> for {other} <because> of what the request said about {other}'s log.",
        reply="I reject your log",
        result="refuses",
    ),
    why.COUNT_VOTE: ReasonWords(
        "{me} has <votes> from {granted}, but it takes {needed_votes} to win the election[ for <term> {term}].",
        exception="{me} counted {other}'s <vote> {wrongly}. Raft doesn't allow this. It takes {needed_votes} to win.",
        fact="{me} counted a <vote> from {other}[ in <term> {term}]. It takes {needed_votes} to win.",
        changed_rule="{me} has <votes> from {granted}, but that isn't enough under its changed rule.",
        plain="{me} counted a <vote> from {other}[ in <term> {term}].",
        result="waits for more votes",
        cases={"question": "Why does {me} need more <votes>?"},
        forbidden=("exception",),
    ),
    why.NOTE_REFUSAL: ReasonWords(
        "{other} didn't <vote> for {me}[ in <term> {term}]. If nobody gets a majority, a new election starts "
        "after an election <timeout>.",
        plain="{other} didn't <vote> for {me}[ in <term> {term}].",
        result="waits for more votes",
    ),
    why.STEP_DOWN: ReasonWords(
        "{me} moved to <term> {term} as a <follower>. It saw that higher <term> in a message from {other}.",
        cause="{it} saw a higher <term> ({term}) from {other}",
        result="follower in term {term}",
    ),
    why.FOLLOW_LEADER: ReasonWords(
        "{me} recognized {leader} as the <leader>. It got a message from {leader}, the leader[ of <term> "
        "{term}], so it became {leader}'s follower and reset its election <timer>.",
        cause="{it} heard from the <leader> ({other})",
        decision="{me} recognized {other} as the <leader>",
        result="follows {leader}",
    ),
    why.RESEND_VOTE_REQUESTS: ReasonWords(
        "{me} asked all the other <servers> for their <votes>. The network decides which requests arrive.",
        unsent="{me} has to wait for its disk before it can ask the other <servers> for their <votes>.",
        plain="{me} is still asking for <votes>. The network decides which requests arrive.",
    ),
    why.SEND_HEARTBEAT: ReasonWords(
        "{me} sent <heartbeats> to keep the others from starting an <election>. The leader[ of <term> {term}] "
        "does this at regular intervals.",
        alone="{me} is the only server, <so> it didn't send any <heartbeats>.",
        unsent="{me} has to wait for its disk before it can send requests to its <followers>.",
    ),
    why.HEAR_HEARTBEAT: ReasonWords(
        "{me} reset its <election> <timer> <because> it heard from {leader}, the leader[ of <term> {term}].",
        decision="{me} answered {other}'s <heartbeat>, which carried no entries",
        result="resets its timer",
        cases={"unanswered": "{me} received {other}'s <heartbeat>, which carried no entries"},
    ),
    why.IGNORE_STALE_RESPONSE: ReasonWords(
        "{me} was already in <term> {term}, <so> it ignored a stale response from <term> {their_term}.",
        label="ignored[: stale <term>]",
        result="ignores it",
    ),
    why.IGNORE_LATE_VOTE: ReasonWords(
        "{me} was no longer a candidate, <so> it ignored a response to its <vote> request.",
    ),
    why.IGNORE_LATE_ANSWER: ReasonWords(
        "{me} was no longer the <leader>, <so> it ignored a response.",
    ),
    why.FIRED_TOO_LATE: "{me} was the leader, <so> it ignored the <election> <timeout>.",
    extensions.HAS_NO_VOTE: ReasonWords(
        "{me} isn't a voting member of the cluster, <so> it didn't start an <election>.",
        result="doesn't start an election",
    ),
    extensions.DOES_NOT_CAMPAIGN: ReasonWords(
        "{me} didn't start an <election> <because> its “campaign” option is off. It still votes for other <servers>.",
        exception="{me} refused to take over as <leader> from {other} <because> its “campaign” option is off.",
        result="doesn't start an election",
    ),
    faults.APPOINTED: ReasonWords(
        "{me} starts out as the <leader>[ of <term> {term}] in this position.",
        past="{me} became the <leader>[ of <term> {term}]",
        label="leads[ <term> {term}]",
    ),
}

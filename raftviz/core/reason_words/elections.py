"""The words for elections and terms (§5.1, §5.2)."""

from raftviz.core.reason_words.row import ReasonWords, Rows
from raftviz.core.sim import fault_reasons as faults
from raftviz.raft import reasons as why
from raftviz.raft.extensions import reasons as extensions

ROWS: Rows = {
    why.WIN_ELECTION: ReasonWords(
        "{me} won the <election>[ of <term> {term}] with the votes of {granted}. These <servers> are a majority, so "
        "{me} is now the leader. It sends heartbeats at once, so that no other server starts an election.",
        exception="{me} became the <leader>[ of <term> {term}] without the votes of a majority. Raft does not allow "
        "this.",
        alone="{me} became the <leader>[ of <term> {term}], <because> it is the only server. So its own vote is a "
        "majority.",
        fact="{me} became the <leader>[ of <term> {term}] with the votes of {granted}.",
        plain="{me} became the <leader>[ of <term> {term}].",
        result="becomes leader",
        forbidden=("exception",),
    ),
    why.START_ELECTION: ReasonWords(
        "{me} started an <election>[ in <term> {term}], <because> it received no <heartbeat> in time. When its "
        "election <timeout> expired, it became a candidate and voted for itself.",
        exception="{me} started an <election>[ in <term> {term}], <because> its election <timer> was made to expire "
        "early. So it became a candidate and voted for itself.",
        alone="{me} started an <election>[ in <term> {term}], <because> its election <timeout> expired. It is the "
        "only server, so it needs only its own vote.",
        retry="{me} started an <election>[ in <term> {term}], <because> it knew of no winner of its previous "
        "election. When its election <timeout> expired again, it stayed a candidate and voted for itself.",
        result="candidate in term {term}",
    ),
    why.STAY_LEADER: ReasonWords(
        "{me} stayed the <leader>, although it moved to the higher <term> {term} of {other}. Raft does not allow "
        "this.",
        exception="{me} ignored a message from {other} with the higher <term> {term}. In Raft, {me} would become a "
        "<follower>.",
        past="{me} stayed the <leader>[ in <term> {term}]",
        present="{me} {stays|stay} the <leader>[ in <term> {term}]",
        note="stayed leader",
        label="stays leader",
        result="stays leader",
        forbidden=("usual",),
    ),
    why.STEP_DOWN_IN_TERM: ReasonWords(
        "{me} became a <follower>, although the request of {other} had no higher <term>. In Raft, {me} would stay "
        "the <leader>.",
        result="becomes follower",
    ),
    why.GRANT_VOTE: ReasonWords(
        "{me} <voted> for {other}, <because> the log of {other} was at least as up-to-date as its own. {me} had not "
        "voted for another server[ in <term> {term}].",
        exception="{me} <voted> for {other}, although the log of {other} was less up-to-date than its own. Raft "
        "does not allow this.",
        fact="{me} <voted> for {other}[ in <term> {term}].",
        changed_rule="{me} <voted> for {other}, <because> its changed rule accepts the log of {other}.",
        note="{other} was up-to-date",
        result="votes for {other}",
        cases={
            "second_vote": "also voted {voted_for} in term {term}",
            "check": "{me} had not <voted> for another server[ in <term> {term}], and the log of {other} was at "
            "least as up-to-date[: it {their_log}, and the log of {me} {my_log}].",
        },
        forbidden=("exception",),
    ),
    why.REFUSE_VOTE_STALE_TERM: ReasonWords(
        "{me} refused to <vote> for {other}[, <because> {cause}]. {me} was already[ in <term> {term}].",
        cause="the request had the old <term> {their_term}",
        note="term {term} was stale",
        reply="I am in term {term}",
        result="refuses",
    ),
    why.REFUSE_VOTE_ALREADY_VOTED: ReasonWords(
        "{me} refused its <vote>, <because> it had already voted for {candidate}[ in <term> {term}]. A "
        "server has only one vote per <term>.",
        changed_rule="{me} refused its <vote>, <because> it had voted for {candidate} and its changed rule "
        "forbids voting again.",
        fact="{me} refused its <vote>, <because> it had already voted for {candidate}.",
        cause="{it} had already voted[ in <term> {term}]",
        note="voted {voted_for} in term {term}",
        reply="voted {voted_for}",
        result="refuses",
        cases={"other_term": "voted {voted_for} earlier", "witness": "it has <voted> for {whom}"},
    ),
    why.REFUSE_VOTE_LOG_BEHIND: ReasonWords(
        "{me} refused to <vote> for {other}, <because> {cause} than its own. The log of {other} "
        "{their_log}, and the log of {me} {my_log}.",
        changed_rule="{me} refused to <vote> for {other}, <because> its changed rule does not accept the "
        "log of {other}.",
        plain="{me} refused to <vote> for {other}, <because> of what the request said about the log of "
        "{other}.",
        cause="the log of {other} was less up-to-date",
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
        "{me} refused to <vote> for {other}, although the log of {other} was at least as up-to-date as its "
        "own. In Raft, such a log is enough.",
        fact="{me} refused to <vote> for {other}.",
        plain="{me} refused to <vote> for {other}, <because> of what the request said about the log of "
        "{other}.",
        reply="I reject your log",
        result="refuses",
    ),
    why.COUNT_VOTE: ReasonWords(
        "{me} has the <votes> of {granted}, and needs {needed_votes} to win the election[ of <term> {term}].",
        exception="{me} counted the <vote> of {other} {wrongly}. Raft does not allow this. {me} needs "
        "{needed_votes} to win.",
        fact="{me} counted a <vote> of {other}[ in <term> {term}]. {me} needs {needed_votes} to win.",
        changed_rule="{me} has the <votes> of {granted}, but has not won by its changed rule.",
        plain="{me} counted a <vote> of {other}[ in <term> {term}].",
        result="waits for more votes",
        cases={"question": "Why does {me} need more <votes>?"},
        forbidden=("exception",),
    ),
    why.NOTE_REFUSAL: ReasonWords(
        "{other} did not <vote> for {me}[ in <term> {term}]. If no candidate gets a majority, a new election starts "
        "after an election <timeout>.",
        plain="{other} did not <vote> for {me}[ in <term> {term}].",
        result="waits for more votes",
    ),
    why.STEP_DOWN: ReasonWords(
        "{me} moved to <term> {term} as a <follower>. It received a message with this higher <term> from {other}.",
        cause="{other} had the higher <term> {term}",
        result="follower in term {term}",
    ),
    why.FOLLOW_LEADER: ReasonWords(
        "{me} recognized {leader} as the <leader>. It received a message from {leader}, the leader[ of <term> "
        "{term}]. So it is a follower of {leader} now, and reset its election <timer>.",
        cause="{it} heard from the <leader> {other}",
        decision="{me} recognized {other} as the <leader>",
        result="follows {leader}",
    ),
    why.RESEND_VOTE_REQUESTS: ReasonWords(
        "{me} asked all other <servers> for their <votes>. The network decides which requests arrive.",
        unsent="{me} must wait for its disk before it can ask all <servers> for their <votes>.",
        plain="{me} still asks for <votes>. The network decides which requests arrive.",
    ),
    why.SEND_HEARTBEAT: ReasonWords(
        "{me} sent <heartbeats>, so <that> no other server starts an <election>. The leader[ of <term> {term}] does "
        "this at regular intervals.",
        alone="{me} sent no <heartbeats>, <because> it is the only server.",
        unsent="{me} must wait for its disk before it can send a request to each <follower>.",
        result="sends heartbeats",
    ),
    why.HEAR_HEARTBEAT: ReasonWords(
        "{me} reset its <election> <timer>, <because> it received a message from {leader}, the leader[ of <term> "
        "{term}].",
        decision="{me} answered the <heartbeat> of {other}, which had no entries",
        result="resets its timer",
        cases={"unanswered": "{me} received the <heartbeat> of {other}, which had no entries"},
    ),
    why.IGNORE_STALE_RESPONSE: ReasonWords(
        "{me} ignored a response from the old <term> {their_term}, <because> it was already in term {term}.",
        label="ignored[: old <term>]",
        result="ignores it",
    ),
    why.IGNORE_LATE_VOTE: ReasonWords(
        "{me} ignored a response to its <vote> request, <because> it was no longer a candidate.",
        result="ignores it, because it is not a candidate",
    ),
    why.IGNORE_LATE_ANSWER: ReasonWords(
        "{me} ignored a response, <because> it was no longer the <leader>.",
        result="ignores it, because it is not the leader",
    ),
    why.FIRED_TOO_LATE: "{me} ignored the <election> <timeout>, <because> it was the leader.",
    extensions.HAS_NO_VOTE: ReasonWords(
        "{me} started no <election>, <because> it is not a voting member of the cluster.",
        result="starts no election",
    ),
    extensions.DOES_NOT_CAMPAIGN: ReasonWords(
        "{me} started no <election>, <because> its option “campaign” is off. It still votes for other <servers>.",
        exception="{me} refused to take over the <leadership> from {other}, <because> its option “campaign” is off.",
        result="starts no election",
    ),
    faults.APPOINTED: ReasonWords(
        "{me} is the <leader>[ of <term> {term}] in the given position.",
        past="{me} became the <leader>[ of <term> {term}]",
        label="leads[ <term> {term}]",
    ),
}

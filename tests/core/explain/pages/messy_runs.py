"""Runs with loss, duplication and reordering, each up to a moment whose answers are easy to get wrong."""

from raftviz.core.explain.pages.answers import answer_for
from raftviz.core.explain.pages.questions import all_questions

STALE_COPY = (
    "cluster 5 seed=11 machine=seats answer_only_asked=on loss=10% duplication=10% reordering=20%; "
    'timeout S1; until leader == S1; request "book Ann" to S1 from C1; until committed("book Ann"); '
    'partition S1 S2 | S3 S4 S5; request "book Bob" to S1 from C2; request "book Cy" to S1 from C3; '
    'run 700ms; request "book Dan" to S3 from C4; run 300ms; crash leader; heal; run 264ms'
)
"""After the heal, S1's last copies are rejected by S3, lost on the way to S4, and meet the crashed S5."""

ONE_WAY_CUT = (
    "cluster 3 seed=5 no_op=off loss=15% reordering=30% duplication=15% disk=5..20ms; timeout S1; "
    "until leader; request x=1 from C1; request y=2 from C2; run 40ms; cut S1 -> S2; crash S3; "
    "run 400ms; request x=3 from C3; restart S3; run 297ms"
)
"""S2 can't hear S1. C1 retries, and the network duplicates C3's request."""

MANY_ATTEMPTS = (
    "cluster 5 seed=3 latency=1ms pre_vote=on check_quorum=on loss=5% election_timeout=400ms..800ms "
    "heartbeat=100ms; site Oslo S1 S2 clients; site Paris S3 S4; site Rome S5; "
    "round-trip Oslo Paris 30ms; round-trip Oslo Rome 70ms; round-trip Paris Rome 50ms; timeout S1; "
    "until leader; request x=1 from C1; run 300ms; isolate Oslo; request x=2 from C2; run 1500ms; "
    "crash S5; heal; run 313ms"
)
"""The third of C2's eleven attempts makes the second entry."""


def answer_in(past, title):
    (question,) = (it for it in all_questions(past.index, past.moment) if title in str(it.title))
    return answer_for(past.index, past.moment, question.subject, None)

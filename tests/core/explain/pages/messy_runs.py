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

TWO_FAULTS = (
    "cluster 3 seed=102 loss=20% duplication=30% reordering=30% answer_only_asked=on; timeout S1; until "
    "leader; partition S1; request k1=1 to S1 from C1; run 729ms; heal; request k2=2 from C2; run 682ms; "
    "partition S3; request k3=3 to S3 from C3; request k4=4 from C4; run 236ms; crash S1; request k5=5 "
    "from C5; run 623ms"
)
"""A partition and a crash keep S2 from winning, which takes many words to say."""

TWO_PARTITIONS = (
    "cluster 5 seed=109 loss=5% duplication=20% reordering=30% no_op=off; timeout S1; until leader; crash"
    " S1; request k1=1 from C1; run 455ms; restart S1; heal; request k2=2 from C2; run 668ms; heal; run "
    "465ms; cut S5 -> S3; request k3=3 from C3; run 158ms; cut S5 -> S2; run 606ms; partition S2; request"
    " k4=4 from C4; run 191ms; partition S2 S5; request k5=5 to S2 from C5; request k6=6 from C6; run "
    "255ms"
)
"""One partition makes S1 time out, and the next one keeps blocking the leader's heartbeats."""


def answer_in(past, title):
    (question,) = (it for it in all_questions(past.index, past.moment) if title in str(it.title))
    return answer_for(past.index, past.moment, question.subject, None)

"""A lesson with an attack, a question, a ``{fix}`` and a later step."""

HEAD = """---
title: Two leaders
servers: 5
seed: 1
cluster: machine=seats no_op=off
start: |
  whiteboard on
  bookmark "start"
---
"""

ATTACK = """
# Attack

A server forgets its vote.

```{do}
variant-on vote_reset_in_term
elect S1 with S2 S3
copy S1 -> S3
```

```{until} Elect a second leader.
violated(election_safety)
```

```{solution}
elect S5 with S3 S4
```

# Vote

S5 asks you.

```{do}
branch "again" from "start"
elect S1 with S2 S3
elect S5 with S4
reach S5 -> S3
```

```{decide}
id: vote
message: RequestVote S5 -> S3
```
"""

IDEA = """```{idea} unheard
cluster 3 no_op=off
whiteboard on
- S1 wins.
  elect S1 with S2
  copy S1 -> S2
- S3 wins.
  elect S3 with S2
ending: There are two leaders.
check: violated(election_safety)
```
"""

FIX = f"""
# Fix it

Choose a rule.

{IDEA}
```{{fix}} Which rule works?
failed: No term has two leaders.
- [ ] Give up after a no `rule: vote_reset_in_term` `rule: refusal_is_veto`
  `believes: unheard` `because: A no can get lost.`
- [ ] Keep only votes for others `rule: own_vote_not_recorded` `because: A candidate votes twice.`
- [ ] Keep the vote forever `rule: vote_never_reset` `because: No one votes again.`
- [x] Keep the vote for the term
```

That's [Raft's rule](variant:vote_reset_in_term).
"""

LATER = """
# Later

S1 still leads.

```{until} Crash S1.
crashed(S1)
```

```{solution}
crash S1
```

# Summary

That's all.
"""

BODY = ATTACK + FIX + LATER
VETO, OTHERS, FOREVER, RAFTS = range(4)
FIX_STEP = 2

CLOCK_ATTACK = """
# Attack

Voters don't look at logs.

```{do}
request "book Ann" to S1
run 60ms
partition S1 S2 S3
request "book Bob" to S1
run 60ms
variant-on no_log_check
```

```{until} Elect a leader that's missing Bob's booking.
any_leader and leader.term > 1 and not has(leader, "book Bob")
```

```{solution}
crash S1
heal
timeout S4
until any_leader within 2s
```

# Fix it

Choose a rule.

```{fix} What should a voter compare?
failed: Bob keeps his seat.
- [ ] Terms `rule: up_to_date: lastLogTerm >= myLastTerm` `because: A log can be too short.`
- [ ] Lengths `rule: up_to_date: lastLogIndex >= myLastIndex` `because: A log can be too old.`
- [x] Both
```
"""

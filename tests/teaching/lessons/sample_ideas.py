"""Steps with wrong answers that a run refutes. They follow ``sample_lessons.HEAD``."""

IDEA = """```{idea} all
variant-on commit_needs_all
- S3 crashes.
  crash S3
- Two servers store a command.
  request x=1 to S1
  run 100ms
ending: The client waits.
check: copies("x=1") == 2 and not committed("x=1")
```
"""

CURE = f"""
# Find the rule

S1 leads.

{IDEA}
```{{predict}} Which servers must store an entry?
- [x] A majority
- [ ] All servers `believes: all`
```
"""

WINNERS = """
# The next leader

S3 lacks an entry.

```{do}
whiteboard on
request x=1 to S1
copy S1 -> S2
```

```{point} Suppose that S1 crashes. Which servers could win?
servers: S2, S3
where: can_win(it)
```
"""

"""Helpers and samples that `test_outlook.py` shares with other tests."""

IN_TIME = """
# In time

```{do}
request x=1 to S1
```

```{until} Crash S1 before x=1 is committed.
crashed(S1) and not committed("x=1")
```

S2 still runs.

```{solution}
crash S1
```
"""

"""Helpers and samples that `test_topic_scores.py` shares with other tests."""

QUESTION = """
# Step {id}

Text.

```{{predict}} Will S2 become the leader?
id: {id}
lesson: {lesson}
- [x] Yes
- [ ] No
check: leader == S2
```
"""

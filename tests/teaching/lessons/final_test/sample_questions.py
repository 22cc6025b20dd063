"""The template of a question in a final test."""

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

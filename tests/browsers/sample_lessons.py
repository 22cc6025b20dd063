"""A lesson that asks for a number, for the pages of assignments."""

from tests.teaching.lessons import point_lessons

NUMBER = f"""{point_lessons.HEAD}
# Term

```{{predict}} Which term will S1 lead?
answer: leader.term
until: any_leader
because: A candidate begins the next term.
```

```{{do}}
timeout S1
```
"""

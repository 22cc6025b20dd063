"""A lesson and a run with every kind of comment and note, and with each ``#`` that isn't a comment."""

SECRET = "PRIVATE"

RUN = f"""# {SECRET} before the version
raft 2  # {SECRET} after the version
title "Run #1" # {SECRET} with "an open quote
cluster 3 seed=1\t# {SECRET} after a tab
timeout S1
run 40ms
request x=#2  #{SECRET}
bookmark "Seat #3"
  # {SECRET} between a bookmark and a caption
caption Entry #4 is sent.
run 20ms
"""

LESSON = f"""---
# {SECRET} in the front matter
title: Lesson #5\t# {SECRET} after the title
about: |
  Point #6
# {SECRET} below a text
servers: 3\t# {SECRET} after a tab
seed: 1   # {SECRET} after a number
cluster: "no_op=off" # {SECRET} after quotes
goals: [term, # {SECRET} in a list
  vote]
start: |
  # {SECRET} in the start
  was: {SECRET} as it was first worded
  timeout S1 # {SECRET} after an action
  run 40ms
---
# First

Visible <!-- {SECRET} in a line --> text with `<!-- code #7 -->`.
[//]: # ({SECRET} below a paragraph)

[//]: # ({SECRET} on its own)
[comment]: <> ({SECRET}
in two lines)
[{SECRET}]: hidden

<!-- {SECRET} in paragraphs

- {SECRET} in a list

```python
{SECRET} in code
```
-->

```python
# code #8 <!-- stays -->
```

```{{watch}} # {SECRET} after a name
speed: 1/50 # {SECRET} after a setting
```

```{{idea}} none
cluster 3 # {SECRET} in an idea
- Scene #9 begins.
run 1ms # {SECRET} in a scene
ending: Nobody leads. # {SECRET} after an ending
check: not leader# {SECRET} without a space
```

```{{predict}} Who leads in try #10?
- S1 with #11 `if leader == S1 # {SECRET} in a condition`
- Nobody `if leader != S1` `believes: none` `because: See #12. <!-- {SECRET} in a reason -->`
within: 30ms # {SECRET} after a time,
  {SECRET} continued
because: Entry #13 says so. <!-- {SECRET} in an explanation -->
```

<!-- {SECRET} that delays the actions below -->

```{{do}}
# {SECRET} in actions
request y=#14 # {SECRET} after a command
bookmark "Sent"
note {SECRET} about a bookmark
```

```{{note}}
{SECRET} for the teacher
```

# Second

```{{until}} Crash server #15.
crashed(S2) # {SECRET} in a task
{SECRET} continued
```

```{{hint}} Hint #16 <!-- {SECRET} in a hint -->
```

```{{solution}}
crash S2 # {SECRET} in a solution
```

```{{predict}} Is S2 down?
- [x] Yes
- [ ] No
```

::: notes
{SECRET} in another tool's syntax
:::

# Third

```{{sliders}}
# {SECRET} in a story
cluster 3 # {SECRET} after its cluster
run 5ms
slider pipeline 1..2 "Slider #17" # {SECRET} after a slider
```
"""

CASE = f"""---
title: A case
servers: 3
cluster: no_op=off
start: |
  variant commit_any_term
  whiteboard on
---
# Find it

```{{case}} Which move broke which rule?
rules: vote-once, up-to-date, count-copies, commit # {SECRET} after rules
- elect S1 with S2 # {SECRET} after a move `because: Move #18 is legal.`
- request x=1 to S1 because: So is move #19.
- elect S3 with S2 # {SECRET} after another move
```
"""

QUESTION = f"""```{{predict}} Will S1 lead?
- [x] Yes
- [ ] No
check: leader == S1 # {SECRET} in a slide's question
within: 20ms
```
"""

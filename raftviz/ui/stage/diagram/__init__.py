"""The diagram that a teacher draws: a lane for each server, and time from left to right.

Readers assume that what is not drawn has not happened. If a diagram drops the copies before a commit,
correct Raft looks illegal. So this diagram never chooses among events. It leaves out only the heartbeats
and retries that change nothing, and what a question hides or an author has excluded.

It saves room by *folding*. A *broadcast* is the requests of one event, with their responses. What each
receiver did is a *sign* on its lane, such as “yes” or a stored tile. An open broadcast has arrows to these
signs and back. A folded one is a comb with the same signs. A *result*, such as a win or a commit,
follows from counting responses. In both forms, each counted response is a thick arrow into its
result. A comb omits the other responses, such as the late one of S3::

         open                        folded
    S1 ──(t)──────(wins)────      ──(t)─────(wins)──
           ╲      ╱   ╱              │      ╱
    S2 ─────╲─(yes)──╱──────      ───├─(yes)────────
             ╲      ╱                │
    S3 ───────(yes)─────────      ───╰─(yes)────────

A counted response that arrived before the diagram begins isn't drawn again. A *stub* into the result stands
for it: “S2 answered earlier”.

Folding must not change the story. So a message keeps its arrow if it was delayed or duplicated, or if
the comb would move it past a result, a fault or another event of its receiver. A response keeps its arrow
if it was lost, is still on its way, or does more than add to a count. Among rival candidates, only the
messages that decide have arrows (``events/rivals.py``).

If combs are not enough, labels get shorter, and the reason of a refusal moves beside its lane. A run that
is still too long gets *pages* (``layout/pages.py``). A picture of a fixed size, such as a comparison, has
none: its failed elections become one mark, and at last it begins later. Each lane starts with its server's
state, so the evidence for each result is on the sheet. Text never shrinks, but it grows into spare room.

Only the diagram of *Why?* chooses among events, and has gaps for the others (``events/answer_draft.py``).
Its lanes end in a *roll call*, which says what each server did (``layout/roll_call.py``).

Each folder is one step, and imports only from the folders before it:

1. ``events`` reads the records of a ``DiagramScope`` once, and says what happened. It knows no sizes.
2. ``layout`` gives each broadcast its form, and each thing its place. A label that finds no room moves its
   event to the right. So labels never cover each other, and the only question is whether the width suffices.
3. ``drawing`` turns the sheet into primitives, and into words for screen readers.
4. ``widgets`` shows it. Only this folder needs Qt.
"""

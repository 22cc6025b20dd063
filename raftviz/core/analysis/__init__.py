r"""Proven answers about given logs: who can win, what can be lost, and whether the logs can occur.

A *position* is the logs of a cluster as an exercise prints them, with only the term of each entry. It comes
from a simulated cluster, or from a *typed* text, in which a *row* describes one server. Prose beside the rows
is a *remark*. raftviz reads only known *facts* in it, such as "crashed", and lists the rest as *unread*.

>>> from raftviz.core.analysis import answers, position_text
>>> from raftviz.system.generators import result_of
>>> position = position_text.read_position("S1: 1 2\nS2: 1\nS3: 1")
>>> position.logs
{1: (1, 2), 2: (1,), 3: (1,)}

A *possibility* is "yes", "no" or "unknown". Each "yes" has an example that was checked by playing it forward.
Each "no" has an *objection*, which is a short argument, or a complete search. All else is "unknown", as when
the search (the *solver*) reaches its limit of work. The *origin* says whether the position can occur at all.

>>> found = result_of(answers.answers_about(position))
>>> found.origin.is_possible
True

A *candidacy* says which votes a server gets if it alone asks in a new term. S2 can win without S1.

>>> [(candidacy.server, candidacy.voters) for candidacy in found.candidacies]
[(1, (1, 2, 3)), (2, (2, 3)), (3, (2, 3))]

An *entry* is written as the log that ends with it, so ``(1, 2)`` is S1's second entry. Its *fate* is *safe*
if it cannot be lost, *doomed* if it cannot be committed, and *open* if both can still happen.

>>> [(fate.entry, fate.word) for fate in found.fates]
[((1,), 'safe'), ((1, 2), 'open')]

A *reign* is a term with a leader, who wins, appends entries and copies its log. Each example is a series of
reigns. S1's second entry can be lost if S2 wins term 3.

>>> [(reign.term, reign.leader) for reign in found.fates[1].lost.reigns]
[(3, 2)]

Read in this order:

1. ``position`` and ``reigns`` are the model, and ``answers`` collects the results.
2. ``origin`` and ``fates`` answer with ``objections`` and ``backward_search``, which uses ``log_sets``.
3. ``clusters`` converts between positions and clusters. ``demonstration`` plays reigns in the simulator.
4. ``position_text`` reads a typed text with the ``typed_`` modules. Begin with ``typed_lines`` and
   ``typed_row``. In them, a *piece* is a part of the text together with its line and column.
"""

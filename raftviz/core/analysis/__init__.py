r"""Proven answers about given logs: who can win, what can be lost, and whether the logs can occur.

A user types the logs of an exercise, or takes them from a simulated cluster. This package reads them, and
searches for leaders whose elections and entries lead to a goal, such as the loss of an entry. Each "yes" has an
example that was checked by playing it forward. Each "no" has a short argument or a complete search. All else is
"unknown", as when the search reaches its limit of work. Below, S1's second entry is lost if S2 wins term 3.

>>> from raftviz.core.analysis import answers, position_text
>>> from raftviz.system.generators import result_of
>>> position = position_text.read_position("S1: 1 2\nS2: 1\nS3: 1")
>>> position.logs
{1: (1, 2), 2: (1,), 3: (1,)}
>>> found = result_of(answers.answers_about(position))
>>> found.origin.is_possible
True
>>> [(candidacy.server, candidacy.voters) for candidacy in found.candidacies]
[(1, (1, 2, 3)), (2, (2, 3)), (3, (2, 3))]
>>> [(fate.entry, fate.word) for fate in found.fates]
[((1,), 'safe'), ((1, 2), 'open')]
>>> [(reign.term, reign.leader) for reign in found.fates[1].lost.reigns]
[(3, 2)]

Position
    The logs of a cluster, with only the term of each entry. In ``core.session``, a position is a point in time.
    If an exercise begins at a later index, raftviz assumes that entries of term 1 come before it.
Row
    The typed text about one server, such as ``S1: 1 2``. The rows can also form a table with headings.
Remark
    Prose beside the rows. raftviz reads only known words in it, such as "crashed", and lists the rest as unread.
Piece
    A part of the typed text together with its line and column, so that an error can point to it.
Entry
    The code writes an entry as the log that ends with it. So ``(1, 2)`` is S1's second entry.
Fate
    An entry is "safe" if it cannot be lost, "doomed" if it cannot be committed, and "open" if both can happen.
Reign
    A term with a leader, who wins, appends entries and copies its log. Each example is a series of reigns.
Demand
    The logs that each server may have so that the goal can be reached. The search goes backward from the goal.

Read ``position``, ``reigns`` and ``answers`` first. ``origin`` and ``fates`` answer with ``objections`` and
``backward_search``, which uses ``log_sets``. ``clusters`` and ``demonstration`` connect to the simulator.
``position_text`` reads a text with the ``typed_`` modules. Of these, begin with ``typed_lines`` and ``typed_row``.
"""

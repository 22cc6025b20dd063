r"""The ``.raft`` language: parse, write and run scenarios and saved sessions.

A scenario is a text with the settings of a cluster, and then one statement on each line. The parser splits each
line into words, and makes an object of it. A line with a mistake raises ``ScriptError``. The runner then plays
the statements on the simulator of ``core.sim``. Below, S1 times out and wins, but the last line expects S2.
The runner notes this failure, and would go on with further lines. ``trace_text`` prints the events.

>>> from raftviz.core.scenario import parser, runner, trace_text
>>> lines = ["raft 1", "cluster 3 seed=1", "timeout S1", "until leader", "expect leader == S2"]
>>> scenario = parser.parse_scenario("\n".join(lines))
>>> [type(numbered.statement).__name__ for numbered in scenario.statements]
['ActionStatement', 'RunUntilCondition', 'Expect']
>>> played = runner.ScenarioRunner(scenario)
>>> played.play()
>>> len(played.world.branch)
7
>>> [(failure.line, failure.sentence) for failure in played.failures]
[(5, "the condition “leader == S2” isn't true")]
>>> print(next(trace_text.trace_lines(played.world.branch, 6)).strip())
28.168 deliver S2 -> S1 RequestVoteResponse term=1 yes

Statement
    One line that does something to the cluster, lets time pass, or checks the cluster.
Action
    What a statement does to the cluster, such as ``timeout S1``. The actions are in ``core.sim.actions``.
Condition
    An expression about the cluster at one time, such as ``leader == S2``. It can use names (``leader``), fields
    (``S1.term``) and functions (``crashed(S1)``). Their values have types, which the parser checks.
Branch
    One timeline of numbered events. A scenario can go back to an earlier event, and begin another branch there.
Bookmark
    A name for a point in a branch, so that a later statement or the user can return to it.
Saved session
    A scenario that raftviz has written from the user's actions. Opening the file simulates them again.
Fingerprint
    A hash of the events. A saved session has it in ``trace`` lines, so raftviz notices if the run has changed.

Begin with the statements in ``syntax_tree``, and then read ``parser`` and ``runner``. Next, ``tokens`` splits
a line, and ``action_grammar``, ``cluster_grammar`` and ``statement_grammar`` read its words.
``condition_parser`` uses the tables ``condition_names``, ``condition_fields`` and ``condition_functions``.
Finally, ``report``, ``trace_text`` and ``fingerprint`` describe the result.
"""

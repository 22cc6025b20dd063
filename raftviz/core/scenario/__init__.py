r"""The ``.raft`` language: parse, write and run scenarios and saved sessions.

A *scenario* is a text with the settings of a cluster, and then one *statement* on each line. An *action* is
a statement that does something to the cluster, such as ``timeout S1``. Others let time pass, or check it.

>>> from raftviz.core.scenario import parser, runner, trace_text
>>> lines = ["raft 1", "cluster 3 seed=1", "timeout S1", "until leader", "expect leader == S2"]
>>> scenario = parser.parse_scenario("\n".join(lines))
>>> [type(numbered.statement).__name__ for numbered in scenario.statements]
['ActionStatement', 'RunUntilCondition', 'Expect']

The *runner* plays the statements on a ``World``, which is the simulated cluster. It adds the events to a
*branch*, which is one timeline. A scenario can go back to a *bookmark* (a named position), and branch there.

>>> played = runner.ScenarioRunner(scenario)
>>> played.play()
>>> len(played.world.branch)
7

A *condition* is an expression such as ``leader == S2``. It consists of *names* (``leader``), *fields*
(``S1.term``) and *functions* (``crashed(S1)``), which read a *scene*: the state of the cluster at one time.
A false ``expect`` is a *failure*, after which the run goes on. A line with a mistake raises ``ScriptError``.

>>> [(failure.line, failure.sentence) for failure in played.failures]
[(5, 'the condition “leader == S2” does not hold')]

The *trace* is the text of all events, each with its time in ms.

>>> print(next(trace_text.trace_lines(played.world.branch, 6)).strip())
28.168 deliver S2 -> S1 RequestVoteResponse term=1 yes

A *saved session* is a scenario that raftviz has written, and that it simulates again when it opens the file.
Its ``look`` line has the position that the window showed. Its ``trace`` lines have a *fingerprint*, which is
a hash of the events. So raftviz notices if the run has become different.

Read in this order:

1. ``syntax_tree`` has the statements, ``parser`` reads them, and ``runner`` plays them.
2. ``tokens`` splits a line. ``action_grammar``, ``cluster_grammar`` and ``statement_grammar`` read its words.
3. ``condition_parser`` uses the tables ``condition_names``, ``condition_fields`` and ``condition_functions``.
4. ``report``, ``trace_text`` and ``fingerprint`` describe the result.
"""

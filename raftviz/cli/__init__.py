"""The commands that users type in a terminal. They read arguments and print; other packages do the work.

Each command is a function with the decorators of the library click, and has a row in ``command_list``.
For ``raftviz run split-vote``, click finds the command ``run`` in the group ``main``. The command looks up
what kind of file the argument names, lets ``raftviz.core`` simulate it, and prints the result.
If the first word is a file instead of a command, ``main`` opens the window.

>>> from click.testing import CliRunner
>>> from raftviz.cli import commands, run_source
>>> result = CliRunner().invoke(commands.main, ["run", "split-vote"])
>>> run_source.RunSource.of(["split-vote"]).kind.name
'SCENARIO'
>>> result.exit_code, CliRunner().invoke(commands.main, ["run", "no-such-file.raft"]).exit_code
(0, 2)

Run
    The events of one cluster. They can come from the files below, or from the text logs of real servers.
Scenario
    A script of actions in a ``.raft`` file. If it comes with raftviz, like ``split-vote``, its name is enough.
Session
    A run that a user has saved in the window. The file is a scenario that raftviz has written.
Recording
    A file with each event of a run as JSON data. raftviz shows it without simulating it.
Page
    An HTML file that raftviz has exported, and that plays a run in a browser.
Lesson
    A series of steps that a student works through alone. Each step has a run.
Class plan
    The slides that a teacher shows to students. A slide can have a run. Here, "class" means the students.

Results go to the standard output, and with ``--json`` they are meant for other programs. Warnings and errors
go to the standard error. A command checks its output file, so that it can refuse to overwrite a user's work.
The exit code is 1 only if a command has found a mistake, such as a violated property. It is 2 for invalid input.

Read ``entry_point`` and ``commands`` first, and then ``runs``, which has a typical command. All commands share
``option_types``, ``file_arguments``, ``run_source``, ``output`` and ``exit_codes``. Most other modules have
the name of their command, such as ``search`` for ``raftviz search``.
"""

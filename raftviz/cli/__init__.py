"""The commands that users type in a terminal. They read arguments and print; other packages do the work.

Each *command* is a function with the decorators of the library click, and its docstring is its ``--help``.
``main`` is the group of all commands. If its first word is a file instead of a command, it opens the window.

>>> from click.testing import CliRunner
>>> from raftviz.cli import commands, run_source
>>> result = CliRunner().invoke(commands.main, ["run", "split-vote"])

A *run* is the events of one cluster. Many commands take a run from a *source*, which is one of these:

- A *scenario* is a script of actions in a ``.raft`` file. A saved *session* is a scenario that raftviz wrote.
- A *recording* has each event as JSON data, and *logs* are the text files of the servers of a real cluster.
- A *page* is a run that was exported as HTML.
- A *lesson* has a run for each of its steps, and a *class plan* has one for each of its slides.

Scenarios and lessons that come with raftviz need only their name.

>>> run_source.RunSource.of(["split-vote"]).kind.name
'SCENARIO'

A *variant* is Raft with a built-in bug. A *violation* means that a run breaks a property of Raft.
The *exit code* is 1 only if a command has found a mistake, such as a violation. It is 2 for invalid input.

>>> result.exit_code, CliRunner().invoke(commands.main, ["run", "no-such-file.raft"]).exit_code
(0, 2)

The *result* of a command goes to the standard output, and with ``--json`` it is meant for other programs.
Warnings and errors go to the standard error. An *output file* knows its kind and the inputs of the command,
so that the command can refuse to overwrite a user's work.

Read in this order:

1. ``entry_point`` starts raftviz, and ``commands`` has ``main``.
2. ``runs`` has ``raftviz run``, which is a typical command.
3. All commands share ``option_types``, ``file_arguments``, ``run_source``, ``output`` and ``exit_codes``.
4. Most other modules have the name of their command, such as ``search`` for ``raftviz search``.
"""

CLUSTER_COMMANDS = frozenset(("put", "get", "delete", "status", "members", "replace", "live"))
"""The commands for real clusters. The module ``live`` contains them, and the other commands do not import it."""

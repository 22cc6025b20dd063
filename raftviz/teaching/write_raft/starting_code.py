"""Write the Python file in which a student solves the exercises."""

import ast
import builtins
import inspect
import re
import sys
from collections.abc import Iterator
from textwrap import fill, indent, wrap

from raftviz.core.reference.source_code import source_of
from raftviz.core.sim.message_rules import correct_rule
from raftviz.raft.messages import ServerMessage
from raftviz.raft.variants import VARIANTS
from raftviz.system.platforms.terminal import quote
from raftviz.system.terminal_command import program
from raftviz.system.text_rules import without_control_characters
from raftviz.teaching.write_raft.exercises import (
    EXERCISES,
    NAMES,
    Exercise,
    exercise_of,
    sample_result,
)

_WIDTH = 88

_LOG_HELP = (
    ("log.last_index", "the last entry's index, or 0 if the log is empty"),
    ("log.last_term", "the last entry's term, or 0 if the log is empty"),
    ("log.term_at(index)", "that entry's term, or None if it's missing. At index 0, it's 0."),
    ("log[index]", "that entry, or an IndexError. The first index is 1."),
    ("for entry in log:", "each entry has entry.index, entry.term and entry.command"),
)
_NEW_LOG_HELP = (
    ("log.append(entries)", "a new log with this tuple of entries added at the end"),
    ("log.truncate_from(index)", "a new log without this entry and all later ones"),
)
"""Code that works with a ``Log``, and what it gives. The tasks explain the attributes of other types."""

_HEADER = '''"""Write Raft's rules yourself.

Each function in this file is one rule of the Raft algorithm. Replace the line "raise
NotImplementedError" with your code. Each docstring says what the function decides and
shows one call. References like (§5.2) point to sections of the Raft paper.

You can work in the app or in your own editor:

- In the app, open Write Raft, the last chapter in the list of lessons.
- In your own editor, save this file and run: {program} lab check {name}

raftviz attacks one rule at a time, using its own code for the other rules. If your rule
has a bug, you can watch a short run that shows what goes wrong.

A rule's result must depend only on its arguments. Don't modify them, and don't keep any
state between calls. You won't see anything a rule prints, so to inspect a value, raise
an exception that contains it. For example: raise ValueError(log)

Servers are numbered 1, 2, 3, and so on. Terms and log indexes also start at 1. You
can use these attributes and methods of logs and their entries:

{members}

Log() is an empty log. Log.of_terms(1, 1, 2) is a log with three entries: two from
term 1, followed by one from term 2.
"""

{imports}
'''


def starting_file(name: str) -> str:
    """Return the text of a file with all exercises. ``name`` is the name of the file."""
    is_simple = name == without_control_characters(name) and not {*name} & {*'"\\'}
    shown = quote(name) if is_simple else "FILE"
    # The path of the app can contain backslashes, which are special in a docstring.
    command = program().replace("\\", "/")
    parts = [_HEADER.format(program=command, name=shown, members=_members(), imports=_imports())]
    parts += [
        f"\n# {number}. {exercise.title}\n\n\n{starting_function(exercise)}"
        for number, exercise in enumerate(EXERCISES.values(), 1)
    ]
    return "\n".join(parts)


def type_help(rule: str) -> tuple[tuple[str, str], ...]:
    """Return code for the logs that a rule gets or returns, each piece with its meaning."""
    parameters, _, result = signature_of(rule).partition("->")
    if not re.search(r"\b(Log|Server)\b", parameters):
        return ()
    sample = "Log.of_terms(1, 1, 2)", "a log with three entries, from terms 1, 1 and 2"
    return (sample, *_LOG_HELP, *(_NEW_LOG_HELP if "Log" in result else ()))


def _members() -> str:
    return "\n".join(
        fill(meaning, _WIDTH, initial_indent=f"    {code:26}", subsequent_indent=" " * 30)
        for code, meaning in (*_LOG_HELP, *_NEW_LOG_HELP)
    )


def starting_function(exercise: Exercise) -> str:
    """Return the Python function in which a student solves an exercise: its task and sample, but no code."""
    return _function(exercise.rule, _UNWRITTEN)


def starting_code_of(rule: str, variant: str = "") -> str:
    """Return the code with which a student begins to write or repair a rule, with its imports.

    If the student repairs a bug, ``variant`` is the id of the bug. The code then contains the bug,
    but nothing that names it. Otherwise, the function raises NotImplementedError. Raises
    SourceMissingError.
    """
    code = _function(rule, _body_of(variant) if variant else _UNWRITTEN)
    modules = [correct_rule(rule).__module__]
    if variant:
        modules.append(VARIANTS[variant].replacement.__module__)
    imports = "".join(f"{line}\n" for line in sorted(_missing_imports(code, modules)))
    return f"{imports}\n\n{code}" if imports else code


def with_starting_code(text: str, rule: str, variant: str = "") -> str:
    """Add the starting code of a rule to the end of a student's file. Return the new text of the file.

    If the file already contains this code, perhaps with the student's changes, return ``text``. If
    it contains another function for the same rule, the new function replaces it, because Python
    uses the last definition. The comment above the code identifies a bug by a number, because its
    name would reveal the bug.
    """
    heading = "# Write this rule"
    if variant:
        heading = f"# Repair this rule (bug {[*VARIANTS].index(variant) + 1})"
    _, found, after = text.rpartition(heading if variant else f"\ndef {rule}(")
    if found and after.count(f"\ndef {rule}(") == bool(variant):
        return text
    code = starting_code_of(rule, variant)
    return f"{text.rstrip()}\n\n\n{heading}\n\n\n{code}"


_UNWRITTEN = "raise NotImplementedError\n"


def _function(rule: str, body: str) -> str:
    task = _task_of(rule)
    end = "\n" if "\n" in task else ""
    text = indent(f'"""{task}{end}"""\n{body}', "    ").replace("\n    \n", "\n\n")
    return f"{signature_of(rule)}\n{text}"


def _task_of(rule: str) -> str:
    """Return what a rule must do. Only rules with an exercise have a sample call."""
    exercise = exercise_of(rule)
    if not exercise.sample:
        return _wrapped(exercise.task)
    first, *rest = exercise.task.split("\n\n")
    parts = [_wrapped(f"{first.removesuffix('.')} ({exercise.section})."), *map(_wrapped, rest)]
    parts.append(sample_of(exercise))
    return "\n\n".join(parts)


def _body_of(variant: str) -> str:
    """Return the statements of a variant's function.

    Omit the docstring, because it explains the bug.
    """
    text = source_of(VARIANTS[variant].replacement).text
    (function,) = ast.parse(text).body
    assert isinstance(function, ast.FunctionDef)
    lines = text.splitlines()[function.body[1].lineno - 1 :]
    return "".join(f"{line.removeprefix('    ').partition('  # noqa')[0]}\n" for line in lines)


def _missing_imports(code: str, modules: list[str]) -> Iterator[str]:
    """Yield the imports that this code needs. Some names are available without an import."""
    named = {node.id for node in ast.walk(ast.parse(code)) if isinstance(node, ast.Name)}
    used = {name for name in named if name not in NAMES and not hasattr(builtins, name)}
    if not used:
        # Most rules need no other imports. For these rules, return before the code below, which
        # needs the source code of raftviz. Some installations do not contain the source code.
        return
    found: dict[str, str] = {}
    for module in modules:
        for node in ast.parse(inspect.getsource(sys.modules[module])).body:
            for alias in node.names if isinstance(node, ast.Import | ast.ImportFrom) else ():
                start = f"from {node.module} " if isinstance(node, ast.ImportFrom) else ""
                found[alias.asname or alias.name] = f"{start}import {alias.name}"
    yield from {found[name] for name in used & found.keys()}


def signature_of(rule: str) -> str:
    """Return the head of a rule's function, such as ``def may_vote(voted_for: int, …) -> bool:``.

    A long one has its parameters on lines of their own, because the editor doesn't wrap lines.
    """
    signature = inspect.signature(correct_rule(rule))
    head = _without_modules(f"def {rule}{signature}:")
    if len(head) <= _WIDTH:
        return head
    parameters = "".join(f"    {parameter},\n" for parameter in signature.parameters.values())
    result = inspect.formatannotation(signature.return_annotation)
    return _without_modules(f"def {rule}(\n{parameters}) -> {result}:")


def _without_modules(code: str) -> str:
    """Return a signature in which classes have their short names."""
    code = code.replace(str(ServerMessage), "ServerMessage")
    return re.sub(r"[a-z_]+[.](?=[A-Za-z_.]*[A-Z])|[a-z_]+[.](?=[a-z_]+[.])", "", code)


def sample_of(exercise: Exercise) -> str:
    """Return an exercise's sample call and its result as they would look in a Python console."""
    call = "\n...     ".join(wrap(exercise.sample, _WIDTH - 12, break_long_words=False))
    return f">>> {call}\n{sample_result(exercise)!r}"


def _wrapped(paragraph: str) -> str:
    return "\n".join(wrap(paragraph, _WIDTH - 7))


def _imports() -> str:
    modules: dict[str, list[str]] = {}
    for name, thing in NAMES.items():
        modules.setdefault(thing.__module__, []).append(name)
    return "\n".join(
        f"from {module} import {', '.join(sorted(names))}"
        for module, names in sorted(modules.items())
    )

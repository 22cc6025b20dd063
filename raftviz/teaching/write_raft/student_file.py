"""A student's file, and the drafts that aren't in it yet. Another editor can save the file at any time."""

import json
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from raftviz.system.atomic_write import write_atomically
from raftviz.system.text_file import encode_like, read_start
from raftviz.teaching.write_raft.function_text import (
    FunctionText,
    with_addition,
    with_body,
    with_function,
)
from raftviz.teaching.write_raft.rule_file import (
    RuleError,
    RuleFileError,
    WrittenRule,
    find_rules,
    read_rules,
)
from raftviz.teaching.write_raft.starting_code import starting_file, with_starting_code


class CodeDraft(NamedTuple):
    """The body that the student has typed, and the body in the file from which they began."""

    code: str
    base: str


def drafts_from_json(text: str) -> dict[str, CodeDraft]:
    """Return stored drafts by their rules, or none if the text is damaged."""
    with suppress(ValueError, TypeError, AttributeError):
        return {rule: CodeDraft(*map(str, draft)) for rule, draft in json.loads(text).items()}
    return {}


class StudentFile:
    """Edits one function at a time. It never runs the file, and only ever writes valid Python to it.

    A file that doesn't exist yet has all exercises. It's created when the first draft is saved.
    """

    def __init__(self, path: Path, drafts: Mapping[str, CodeDraft] | None = None) -> None:
        self.path = path
        self.drafts = dict(drafts or {})
        self.text = ""
        """The file's last valid text."""
        self.rules: dict[str, WrittenRule] = {}
        self.fault = ""
        """Why the file can't be read, or an empty text."""
        self.write_error = ""
        """Why the last save failed, or an empty text."""
        self.mistakes: dict[str, RuleError] = {}
        """The syntax errors that keep drafts out of the file, by rule."""
        self.is_new = not path.exists()
        self.is_deleted = False
        self._functions: dict[str, FunctionText] = {}
        self._saved: dict[str, CodeDraft] = {}
        """What was saved from here since another editor last changed the function."""
        if self.is_new:
            self._take(starting_file(path.name))
        self.read()

    def function(self, rule: str) -> FunctionText:
        """Return a rule's function in the file, or the one that a save would add."""
        if rule not in self._functions:
            self._functions[rule] = with_function(self.text, rule)[1]
        return self._functions[rule]

    def code(self, rule: str) -> str:
        """Return the body that the student is working on."""
        return self.drafts[rule].code if rule in self.drafts else self.function(rule).body

    def has_conflict(self, rule: str) -> bool:
        """Return whether the function was changed both here and in another editor."""
        draft = self.drafts.get(rule)
        if draft is None or self.fault:
            return False
        return self.function(rule).body not in (draft.base, draft.code.rstrip())

    def is_editable(self, rule: str) -> bool:
        """Return False if the file defines a rule without ``def``, as in ``quorum = has_majority``."""
        return rule not in self.rules or self.rules[rule].line == self.function(rule).line

    def rule_at(self, line: int) -> str | None:
        """Return the rule whose function contains a line, or None."""
        for rule in filter(self.is_editable, self.rules):
            if self.function(rule).line <= line <= self.function(rule).end:
                return rule
        return None

    def edit(self, rule: str, code: str) -> None:
        """Replace a rule's draft."""
        base = self.drafts[rule].base if rule in self.drafts else self.function(rule).body
        self.drafts[rule] = CodeDraft(code, base)
        self.mistakes.pop(rule, None)

    def resolve(self, rule: str, code: str) -> None:
        """End a conflict with the body that the student has chosen."""
        self.drafts.pop(rule, None)
        self.edit(rule, code)

    def read(self) -> bool:
        """Take over what another editor has saved. Return whether ``text`` has changed."""
        self.fault, self.is_deleted = "", not (self.is_new or self.path.exists())
        if self.is_new or self.is_deleted:
            return False
        try:
            text = read_rules(self.path)
            if text == self.text:
                return False
            self._take(text)
        except RuleFileError as error:
            self.fault = str(error)
            return False
        self._recover_overwritten()
        return True

    def _recover_overwritten(self) -> None:
        """If an editor has saved its stale copy of a function, turn the lost code into a conflict."""
        for rule, saved in [*self._saved.items()]:
            body = self.function(rule).body
            if body != saved.code:
                del self._saved[rule]
                if body == saved.base:
                    self.drafts.setdefault(rule, CodeDraft(saved.code, saved.code))

    def save(self) -> None:
        """Write every draft that's valid and has no conflict. The others stay drafts."""
        if not self.drafts:
            return
        self.read()
        if self.fault:
            return
        text, written = self.text, {}
        self.mistakes, self.write_error = {}, ""
        for rule, draft in [*self.drafts.items()]:
            if draft.code.rstrip() == self.function(rule).body:
                del self.drafts[rule]
            elif not self.has_conflict(rule):
                try:
                    with_body(self.text, rule, draft.code)  # The error's line is for this text.
                except RuleError as mistake:
                    self.mistakes[rule] = mistake
                else:
                    text, written[rule] = with_body(text, rule, draft.code), draft
        if (written or self.is_new) and self.write(text):
            for rule, draft in written.items():
                del self.drafts[rule]
                self._saved[rule] = CodeDraft(
                    self.function(rule).body, self._saved.get(rule, draft).base
                )

    def add_bug(self, rule: str, variant: str) -> None:
        """Add a function with a variant's bug for the student to repair, unless the file has it already."""
        self.read()
        added = with_starting_code(self.text, rule, variant).removeprefix(self.text.rstrip())
        if added.strip() and not self.fault:
            text = with_addition(self.text, added.lstrip("\n"))
            self._saved.pop(rule, None)
            if self.is_new:
                self._take(text)
            else:
                self.write(text)

    def write(self, text: str) -> bool:
        """Replace the file's text and keep its encoding. Return False and set ``write_error`` if that fails."""
        try:
            if self.is_new:
                self.path.parent.mkdir(parents=True, exist_ok=True)
                self.path.touch(exist_ok=False)  # A file that has appeared isn't confirmed.
            start = read_start(self.path, 4) if self.path.exists() else b""
            write_atomically(self.path, encode_like(text, start))
        except OSError as error:
            self.write_error = f"can't save {self.path.name}: {error.strerror or error}"
            return False
        self.is_new = self.is_deleted = False
        self.write_error = ""
        self._take(text)
        return True

    def _take(self, text: str) -> None:
        """Make a text the current one. Raises RuleFileError."""
        rules = find_rules(text, self.path.name) if text.strip() else []
        self.text, self.rules, self._functions = text, {rule.name: rule for rule in rules}, {}

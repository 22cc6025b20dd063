"""A student's file, and the drafts that aren't in it yet. Another editor can save the file at any time."""

from pathlib import Path

from raftviz.system.atomic_write import write_atomically
from raftviz.system.text_file import encode_like, read_start
from raftviz.teaching.write_raft.code_history import SOLVED, CodeHistory, CodeVersion
from raftviz.teaching.write_raft.function_text import (
    FunctionText,
    with_addition,
    with_body,
    with_function,
)
from raftviz.teaching.write_raft.rule_file import (
    RULE_NAMES,
    RuleError,
    RuleFileError,
    WrittenRule,
    find_rules,
    read_rules,
)
from raftviz.teaching.write_raft.starting_code import starting_file, with_starting_code


class StudentFile:
    """Edits one function at a time. It never runs the file, and only ever writes valid Python to it.

    A file that doesn't exist yet has all exercises. It's created when the first draft is saved.
    If another program changes a function, the file wins, and the earlier code stays in the ``history``.
    """

    def __init__(self, path: Path, history: CodeHistory) -> None:
        self.path, self.history = path, history
        self._latest = history.latest(path)
        """The version of each function that this object has seen last. Another window has its own."""
        self.drafts = {
            rule: last.code
            for rule, last in self._latest.items()
            if last.code != last.base and rule in RULE_NAMES
        }
        """The typed bodies that the file doesn't have yet, by rule."""
        self.replaced: dict[str, str] = {}
        """The typed bodies that a change of the file has replaced, by rule, until the student goes on."""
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
        self._unfinished: dict[str, set[str]] = {}
        """The stored bodies that were only a pause in typing. The next one takes their place."""
        if self.is_new:
            self._take(starting_file(path.name))
        else:
            history.claim(path)
            self.read()

    def function(self, rule: str) -> FunctionText:
        """Return a rule's function in the file, or the one that a save would add."""
        if rule not in self._functions:
            self._functions[rule] = with_function(self.text, rule)[1]
        return self._functions[rule]

    def code(self, rule: str) -> str:
        """Return the body that the student is working on."""
        return self.drafts.get(rule, self.function(rule).body)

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
        self.drafts[rule] = code
        self.mistakes.pop(rule, None)
        self.replaced.pop(rule, None)

    def bring_back(self, rule: str, code: str) -> None:
        """Make an earlier body the draft. The last saved one stays in the history."""
        self._unfinished.pop(rule, None)
        self.edit(rule, code)

    def earlier_versions(self, rule: str) -> list[CodeVersion]:
        """Return the versions of a function that differ from its present code, the latest first."""
        found: dict[str, CodeVersion] = {}
        for version in self.history.versions(rule):
            code = version.code.rstrip()
            if code not in found or version.kind == SOLVED:  # Two files can have the same code.
                found[code] = version
        found.pop(self.code(rule).rstrip(), None)
        return [*found.values()]

    def set_verdict(self, rule: str, verdict: str, instead_of: str = "") -> None:
        """Store that the file's code for a rule was attacked or solved, unless it has a third verdict."""
        version = CodeVersion(self.path, rule, self.function(rule).body)
        self.history.set_verdict(version, verdict, instead_of)

    def read(self) -> bool:
        """Take over what another program has saved. Return whether ``text`` has changed."""
        if self.is_new and self.path.exists() and self.path in self.history.files():
            self.is_new = False  # The student's other window has created it.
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
        return True

    def save(self) -> None:
        """Write every valid draft to the file. The others stay drafts, which the history has."""
        if not self.drafts:
            return
        self.read()
        drafts = {*self.drafts}
        if not self.fault:
            self._write_drafts()
        for rule in drafts:
            self._store_typed(rule)

    def _write_drafts(self) -> None:
        text, written = self.text, []
        self.mistakes, self.write_error = {}, ""
        for rule, code in [*self.drafts.items()]:
            if code.rstrip() == self.function(rule).body:
                del self.drafts[rule]
                continue
            try:
                with_body(self.text, rule, code)  # The error's line is for this text.
            except RuleError as mistake:
                self.mistakes[rule] = mistake
            else:
                text = with_body(text, rule, code)
                written.append(rule)
        if (written or self.is_new) and self.write(text):
            for rule in written:
                del self.drafts[rule]

    def add_bug(self, rule: str, variant: str) -> None:
        """Add a function with a variant's bug for the student to repair, unless the file has it already."""
        self.read()
        added = with_starting_code(self.text, rule, variant).removeprefix(self.text.rstrip())
        if added.strip() and not self.fault:
            text = with_addition(self.text, added.lstrip("\n"))
            if self.is_new or self.write(text):
                self._take(text)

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
        if self.is_new:
            self.history.claim(self.path)
        self.is_new = self.is_deleted = False
        self.write_error = ""
        self._set_text(text)
        return True

    def _set_text(self, text: str) -> None:
        rules = find_rules(text, self.path.name) if text.strip() else []
        self.text, self.rules, self._functions = text, {rule.name: rule for rule in rules}, {}

    # Keep the history

    def _take(self, text: str) -> None:
        """Continue with a text that wasn't typed here, and keep the code it replaces. Raises RuleFileError."""
        self._set_text(text)
        known = {*self.rules, *self._latest, *self.drafts}
        rules = (name for name in RULE_NAMES if name in known)
        changed = [rule for rule in rules if self.function(rule).body != self._last(rule).base]
        for rule in changed:
            self._set_aside(rule)
        stored, new = self.history.latest(self.path), []
        for rule in changed:
            body = self.function(rule).body
            if rule in stored and stored[rule].code == body:  # Another window has typed it.
                self._latest[rule] = stored[rule]._replace(base=body)
            else:
                self._latest[rule] = CodeVersion(self.path, rule, body, body)
                new.append(self._latest[rule])
        self.history.add(new)
        self.replaced = {
            rule: code
            for rule, code in self.replaced.items()
            if code.rstrip() not in ("", self.function(rule).body)
        }

    def _set_aside(self, rule: str) -> None:
        """Keep the code that was typed for a rule, because other code takes its place."""
        if rule in self.drafts:
            self._store(self._last(rule)._replace(code=self.drafts.pop(rule), is_typed=True))
        if self._last(rule).is_typed:
            self.replaced[rule] = self._last(rule).code
        self.mistakes.pop(rule, None)
        self._unfinished.pop(rule, None)

    def _store_typed(self, rule: str) -> None:
        base = self._last(rule).base if rule in self.drafts else self.function(rule).body
        self._store(CodeVersion(self.path, rule, self.code(rule), base, is_typed=True))

    def _store(self, version: CodeVersion) -> None:
        rule, last = version.rule, self._last(version.rule)
        if (version.code, version.base) == (last.code, last.base):
            return
        unfinished = self._unfinished.setdefault(rule, set())
        if _starts_over(last.code, version.code):
            unfinished.clear()
        if all(old.code != version.code for old in self.history.versions(rule)):
            unfinished.add(version.code)
        obsolete = unfinished - {version.code, version.base}
        self.history.add([version], (version._replace(code=code) for code in obsolete))
        unfinished -= obsolete
        self._latest[rule] = version

    def _last(self, rule: str) -> CodeVersion:
        return self._latest.get(rule, CodeVersion(self.path, rule))


def _starts_over(old: str, new: str) -> bool:
    """Return whether most of a body was deleted or replaced at once."""
    return _same_start(old, new) + _same_start(old[::-1], new[::-1]) < len(old) / 2


def _same_start(old: str, new: str) -> int:
    """Return the number of characters that two texts share at their start."""
    length = min(len(old), len(new))
    return next((at for at in range(length) if old[at] != new[at]), length)

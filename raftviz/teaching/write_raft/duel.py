"""A duel: one student writes a rule, and others violate a property with it in the fewest actions.

The file of a duel is Python code. Comments at its beginning name the rule, the cluster and the record.
"""

import ast
import re

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch
from raftviz.core.sim.settings import Settings
from raftviz.core.sim.units import instant_text
from raftviz.system.plurals import counted
from raftviz.teaching.write_raft.rule_file import RULE_NAMES

ALLOWED = (
    "request", "crash", "restart", "timeout", "pause", "resume", "partition", "heal", "cut", "restore",
    "drop", "duplicate", "delay", "deliver", "hold", "release",
)  # fmt: skip
"""The actions that count in a duel. None of them makes the correct algorithm violate a property."""

SIZES = (3, 4, 5)

_HEAD = re.compile(
    r"# raftviz duel: (?P<rule>\w{1,60}) with (?P<servers>[345]) servers *\n"
    r"(?:# record by (?P<player>.{0,100}?) *\n(?P<actions>(?:#   .*\n){0,999}))?"
)


@attrs.frozen
class DuelRecord:
    """The fewest actions with which a player has violated a property, as statements of a scenario."""

    player: str
    actions: tuple[str, ...]

    @property
    def text(self) -> str:
        """A text such as “3 actions by Ana”."""
        return f"{counted(len(self.actions), 'action')} by {self.player}"


@attrs.frozen
class Duel:
    """The name of a rule, the Python code that defines it, and the best attempt so far."""

    rule: str
    code: str
    servers: int = SIZES[0]
    record: DuelRecord | None = None

    @property
    def settings(self) -> Settings:
        """The cluster, which is the same for all players."""
        return Settings(servers=self.servers, seed=1)

    @property
    def text(self) -> str:
        """The text of the duel's file."""
        head = [f"# raftviz duel: {self.rule} with {self.servers} servers"]
        if self.record is not None:
            head.append(f"# record by {' '.join(self.record.player.split())}")
            head += (f"#   {' '.join(action.split())}" for action in self.record.actions)
        return "\n".join((*head, "", self.code.strip(), ""))

    def after(self, attempt: DuelRecord) -> "Duel":
        """Return the duel with a new record, if the attempt needs fewer actions."""
        is_better = self.record is None or len(attempt.actions) < len(self.record.actions)
        return attrs.evolve(self, record=attempt) if is_better else self


def read_duel(text: str) -> Duel | None:
    """Return the duel in a Python file, or None if the file is not a duel. This runs no code."""
    text = re.sub(r"\r\n?", "\n", text)  # The same code must be equal on all systems.
    head = _HEAD.match(text)
    if head is None:
        return None
    actions = tuple(line[1:].strip() for line in (head["actions"] or "").splitlines())
    record = None if head["player"] is None else DuelRecord(head["player"], actions)
    return Duel(head["rule"], text[head.end() :].strip(), int(head["servers"]), record)


def code_of_rule(text: str, rule: str) -> str:
    """Return a student's file without the other exercises, unless the remaining code calls them."""
    tree = ast.parse(text)
    others = {
        node.name: node
        for node in tree.body
        if isinstance(node, ast.FunctionDef) and node.name in RULE_NAMES and node.name != rule
    }
    kept = [node for node in tree.body if node not in others.values()]
    for node in kept:  # The list grows in this loop.
        used = [node.id for node in ast.walk(node) if isinstance(node, ast.Name)]
        kept += (others.pop(name) for name in used if name in others)
    lines = re.split(r"\r\n?|\n", text)
    for node in sorted(others.values(), key=lambda node: -node.lineno):
        del lines[_lines_of(node).start - 1 : node.end_lineno]
    return re.sub(r"\n{4,}", "\n\n\n", "\n".join(lines)).strip()


def code_to_read(duel: Duel) -> str:
    """Return all statements of a duel: first its function, then what the function can use, then imports.

    The docstrings of the file and of the function are left out, because they fill several screens.
    """
    tree, lines = ast.parse(duel.code), re.split(r"\r\n?|\n", duel.code)
    rules = [
        statement
        for statement in tree.body
        if isinstance(statement, ast.FunctionDef) and statement.name == duel.rule
    ]
    imports = [
        statement for statement in tree.body if isinstance(statement, ast.Import | ast.ImportFrom)
    ]
    others = [
        statement for statement in tree.body if statement not in rules and statement not in imports
    ]
    unread = set(range(1, len(lines) + 1))
    for owner in (tree, *rules):
        if isinstance(owner, ast.Module | ast.FunctionDef) and ast.get_docstring(owner):
            text, *rest = owner.body
            # Keep a docstring that shares a line with code.
            is_first = not lines[text.lineno - 1].encode()[: text.col_offset].strip()
            if is_first and rest and rest[0].lineno not in _lines_of(text):
                unread -= {*_lines_of(text)}
    blocks = []
    groups: list[list[ast.stmt]] = [*([statement] for statement in (*rules, *others)), [*imports]]
    for nodes in groups:
        numbers = sorted({number for node in nodes for number in _lines_of(node)} & unread)
        unread -= {*numbers}
        blocks.append("\n".join(lines[number - 1] for number in numbers))
    return "\n\n".join(filter(None, blocks))


def _lines_of(node: ast.stmt) -> range:
    """Return the numbers of the lines of a statement and of its decorators."""
    first = min(statement.lineno for statement in (node, *getattr(node, "decorator_list", ())))
    return range(first, (node.end_lineno or first) + 1)


@attrs.frozen
class DuelAttempt:
    """A player's actions up to the first violation, and the first action that is not allowed."""

    actions: tuple[str, ...]
    violated: str
    """The title of the violated property, or an empty text."""
    forbidden: str


def attempt_on(checker: Checker, branch: Branch, count: int) -> DuelAttempt:
    """Return the attempt in the first ``count`` events of a branch."""
    first = next(iter(checker.violations_at(branch, count)), None)
    records = reversed([*branch.acts(0, count if first is None else first.event + 1)])
    acts = [
        (record.time_us, record.event.act)
        for record in records
        if isinstance(record.event, ActionPerformed) and not record.event.note
    ]
    return DuelAttempt(
        tuple(f"at {instant_text(time_us)} {act_to_text(act)}" for time_us, act in acts),
        first.property.title if first else "",
        next((act.activity for _, act in acts if act.word not in ALLOWED), ""),
    )

"""Tests that modules have no mutable state, through which one run could change another run."""

import ast
from collections.abc import Iterator
from pathlib import Path

import pytest

ALLOWED = {
    # Decorators fill these tables while their module is imported.
    "teaching/lessons/parsing/bug_questions.py": {"CODE_DESCRIPTIONS", "WRONG_REPAIRS", "_EFFECTS"},
    "core/reason_words/fields.py": {"FIELDS"},
    "core/scenario/statement_grammar.py": {"STATEMENTS"},
    # Each item belongs to one object, and is deleted with this object.
    "core/scenario/condition_names.py": {"_RESPONSE_READERS"},
    "ui/base/qt/accessibility.py": {"_kept"},
    # The text size is a setting of the application, like its font.
    "ui/base/theme/fonts.py": {"_scale"},
}

# This code sees only simulations and clusters that raftviz has started. Their servers are S1, S2 and so on.
WITHOUT_RECORDINGS = (
    "core/explain/rule_checks/decision_text.py",
    "tools/consequences/",
    *(
        "core/sim/",
        "live/",
        "tools/search/",
        "tools/experiments/",
        "tools/futures/paper_trial.py",
        "teaching/slides/",
        "teaching/exams/",
        "teaching/puzzles/",
        "teaching/rounds/",
        "teaching/write_raft/",
        "cli/live.py",
        "teaching/lessons/",
    ),
    *(
        "ui/teaching/lessons/",
        "ui/teaching/student_decisions/",
        "ui/stage/ring/planned_partition.py",
    ),
)

CHANGING_METHODS = {
    *("append", "appendleft", "extend", "insert", "add", "update", "setdefault", "set"),
    *("pop", "popleft", "popitem", "remove", "discard", "clear", "sort", "reverse", "move_to_end"),
}


@pytest.fixture(scope="module")
def modules() -> dict[str, ast.Module]:
    package = Path(__file__).resolve().parent.parent / "raftviz"
    return {
        file.relative_to(package).as_posix(): ast.parse(file.read_bytes())
        for file in package.rglob("*.py")
    }


@pytest.mark.slow
def test_no_function_changes_a_variable_of_a_module_or_class(modules):
    found = {path: set(changed_variables(module)) for path, module in modules.items()}

    assert {path: names for path, names in found.items() if names} == ALLOWED


@pytest.mark.slow
def test_code_that_can_describe_a_recording_takes_the_names_from_the_run(modules):
    found = [
        path
        for path, module in modules.items()
        for node in ast.walk(module)
        if isinstance(node, ast.ImportFrom) and node.module == "raftviz.raft.addresses"
        if {"name", "names"} & {alias.name for alias in node.names}
    ]

    assert found
    assert [path for path in found if not path.startswith(WITHOUT_RECORDINGS)] == []


@pytest.mark.parametrize(
    "source",
    [
        "def f():\n global x\n x = 1",
        "x = {}\ndef f(): x[1] = 2",
        "x: list = []\ndef f(): x.append(1)",
        "x = {1: []}\ndef f(): x[1].clear()",
        "x = count()\nf = lambda: next(x)",
        "x = ContextVar('x')\ndef f(): x.set(1)",
        "from raftviz.a import x\ndef f(): x.y += 1",
        "class x:\n def f(self): x.y = 1",
        "class A:\n x = []\n def f(self): self.x.append(1)",
        "class A:\n @classmethod\n def f(cls): cls.x = 1",
    ],
)
def test_the_check_finds_each_kind_of_state(source):
    assert set(changed_variables(ast.parse(source))) == {"x"}


@pytest.mark.slow
def test_the_check_accepts_local_variables_and_attributes_of_objects():
    source = "x = {}\nclass A:\n def f(self, x):\n  x[1] = self.y = []\n  self.y.append(x)"

    assert list(changed_variables(ast.parse(source))) == []


def changed_variables(module: ast.Module) -> Iterator[str]:
    """Yield the variables of a module or of its classes that its functions change."""
    shared, of_classes, functions = set(), set(), []
    for node in module.body:
        is_class = isinstance(node, ast.ClassDef)
        if is_class or isinstance(node, ast.FunctionDef):
            shared.add(node.name)
        elif isinstance(node, ast.ImportFrom) and node.module.startswith("raftviz"):
            shared |= {alias.asname or alias.name for alias in node.names}
        else:
            shared |= assigned_in(node)
        for member in node.body if is_class else [node]:
            value = getattr(member, "value", None)
            if is_class and isinstance(value, ast.List | ast.Dict | ast.Set):
                of_classes |= assigned_in(member)
            if isinstance(member, ast.FunctionDef | ast.AsyncFunctionDef):
                functions.append(member)
            elif isinstance(value, ast.Lambda):
                functions.append(value)
    for function in functions:
        yield from changed_by(function, shared, of_classes)


def changed_by(function: ast.AST, shared: set[str], of_classes: set[str]) -> Iterator[str]:
    nodes = list(ast.walk(function))
    local = assigned_in(function) | {node.arg for node in nodes if isinstance(node, ast.arg)}
    for node in nodes:
        if isinstance(node, ast.Global):
            yield from node.names
        match path_of(changed_in(node)):
            case ["cls", attribute, *_]:
                yield attribute
            case ["self", attribute, _, *_] if attribute in of_classes:
                yield attribute
            case [variable, *_] if variable in shared and variable not in local:
                yield variable


def assigned_in(tree: ast.AST) -> set[str]:
    names = (node for node in ast.walk(tree) if isinstance(node, ast.Name))
    return {name.id for name in names if isinstance(name.ctx, ast.Store)}


def changed_in(node: ast.AST) -> ast.AST | None:
    match node:
        case ast.Attribute() | ast.Subscript() if not isinstance(node.ctx, ast.Load):
            return node
        case ast.Call(func=ast.Attribute(attr=method)) if method in CHANGING_METHODS:
            return node.func
        case ast.Call(func=ast.Name(id="next" | "setattr"), args=[first, *_]):
            return first
    return None


def path_of(node: ast.AST | None) -> list[str]:
    """Return ``["a", "b", "[]"]`` for ``a.b[1]``."""
    if isinstance(node, ast.Attribute | ast.Subscript):
        return [*path_of(node.value), getattr(node, "attr", "[]")]
    return [node.id if isinstance(node, ast.Name) else ""]

"""Recognizes a rule's code, even if other parts of the student's file have changed."""

import ast
import hashlib
from collections.abc import Iterator
from functools import lru_cache

from raftviz.teaching.write_raft.function_text import parse_quietly


@lru_cache(maxsize=64)
def fingerprint(text: str, rule: str) -> str:
    """Return a hash of a rule's code and of everything in the file that it uses. Comments don't count."""
    statements = _statements(text)
    names = {rule}
    while True:
        used = [node for node, defined in statements if not defined or defined & names]
        found = {part.id for node in used for part in ast.walk(node) if isinstance(part, ast.Name)}
        if found <= names:
            return hashlib.sha256("\n".join(map(ast.unparse, used)).encode()).hexdigest()
        names |= found


@lru_cache(maxsize=2)
def _statements(text: str) -> tuple[tuple[ast.stmt, frozenset[str]], ...]:
    """Return a file's statements, except for its docstring, each with the names that it defines."""
    tree = parse_quietly(text)
    body = tree.body if ast.get_docstring(tree) is None else tree.body[1:]
    return tuple((node, frozenset(_defined_names(node))) for node in body)


def _defined_names(node: ast.stmt) -> Iterator[str]:
    """Yield the names that a statement defines. Yield none if it could affect any rule, as a loop can."""
    match node:
        case ast.FunctionDef(name=name) | ast.ClassDef(name=name):
            yield name
        case ast.Assign(targets=[ast.Name(id=name)]) | ast.AnnAssign(target=ast.Name(id=name)):
            yield name
        case ast.Import(names=aliases) | ast.ImportFrom(names=aliases) if aliases[0].name != "*":
            yield from (alias.asname or alias.name.partition(".")[0] for alias in aliases)

"""Tests that code reads the fields of messages through their types, which mypy can check."""

import ast
import re

import pytest

from raftviz.raft.messages import MESSAGE_TYPES
from raftviz.resources import PACKAGE_FOLDER

PROBES = ("getattr", "hasattr", "attrgetter")

FIELDS = {name for kind in MESSAGE_TYPES.values() for name in dir(kind) if name[0] != "_"}

OTHER_OBJECTS = {
    "raft/extensions/reads.py": ["attrgetter('command')"],
    "raft/variants/condition_parser.py": ["getattr(error, 'offset', 0)"],
}
"""The calls that read no message, but an attribute with the same name as a message's field."""


def probes_in(source):
    if not re.search("|".join(PROBES), source):
        return []
    calls = (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call))
    return [ast.unparse(call) for call in calls if is_probe(call)]


def is_probe(call):
    function = getattr(call.func, "id", None) or getattr(call.func, "attr", None)
    if function not in PROBES:
        return False
    names = call.args if function == "attrgetter" else call.args[1:2]
    literals = {str(name.value).split(".")[-1] for name in names if isinstance(name, ast.Constant)}
    if function != "attrgetter" and ast.unparse(call.args[0]).endswith("message"):
        may_be_missing = function == "hasattr" or len(call.args) == 3
        return bool(literals) or may_be_missing
    return bool(literals & FIELDS)


@pytest.mark.slow
def test_no_code_probes_a_message_for_a_field():
    found = {
        file.relative_to(PACKAGE_FOLDER).as_posix(): probes
        for file in PACKAGE_FOLDER.rglob("*.py")
        if (probes := probes_in(file.read_text(encoding="utf-8")))
    }

    assert found == OTHER_OBJECTS, "use isinstance, or a function such as term_of"


@pytest.mark.parametrize(
    "source",
    [
        "getattr(\n    request, 'term', 0\n)",
        "getattr(request, 'last_new_index', 0)",
        "hasattr(flight.message, 'color')",
        "getattr(message, field, None)",
        "operator.attrgetter('id', 'message.entries')",
    ],
)
def test_each_form_of_a_probe_is_found(source):
    assert len(probes_in(source)) == 1


def test_code_may_read_all_fields_alike():
    assert probes_in("[getattr(message, field) for field in fields_of(type(message))]") == []

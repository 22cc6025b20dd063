"""The guide of ``raftviz check`` describes the mapping file and the JSON data completely."""

import re

import pytest

from raftviz.extras.check.dialect.dialect import Meaning, MessagePart
from raftviz.extras.check.dialect.mapping_file import read_mapping
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckVerdict, LabPart, PartState, Report, Severity
from raftviz.extras.check.report_text import report_json
from tests.extras.check.findings import finding_in
from tests.guides.tables import GUIDES

GUIDE = (GUIDES / "check-your-raft.md").read_text("utf-8")


@pytest.mark.parametrize(
    "words", [Meaning, MessagePart, Trouble, Severity, CheckVerdict, LabPart, PartState]
)
def test_each_word_is_explained(words):
    assert [word for word in words if f"`{word}`" not in GUIDE] == []


def test_each_key_is_explained():
    data = report_json(Report(CheckVerdict.FAULTS, (finding_in("gap"),)))
    assert [key for key in (*data, *data["findings"][0]) if f"`{key}`" not in GUIDE] == []


def test_the_example_of_a_mapping_is_valid():
    [example] = re.findall(r"```text\n(\[.*?)```", GUIDE, re.DOTALL)
    assert set(read_mapping(example)) == {MessagePart.APPEND_REQUEST, MessagePart.APPEND_RESPONSE}

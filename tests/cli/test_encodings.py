"""Each kind of file that people save by hand is read as UTF-8 or UTF-16, and refused in a code page."""

import pytest

from raftviz.system.text_file import NOT_UTF_8
from tests.cli.command_line import raftviz

FILES = {
    "a.raft": (["run"], "raft 1\n# Jörg\ncluster 3\nrun 1ms\n"),
    "a.jsonl": (["run"], '{"schema":"raftviz-trace","version":1,"servers":2,"title":"Jörg"}\n'),
    "a.txt": (["analyze"], "# Jörg\nS1: 1\nS2: 1\nS3: 1\n"),
    "a.md": (["run"], "---\ntitle: Jörg\n---\n\n# Watch {#watch}\n\nLook.\n"),
    "a.plan.md": (["lessons", "check"], "---\ntitle: Jörg\n---\n\n- 1 min: **Welcome**\n"),
}


def result_for(folder, name, encoding):
    command, text = FILES[name]
    (folder / name).write_bytes(text.encode(encoding))
    return raftviz(*command, folder / name)


@pytest.mark.slow
@pytest.mark.parametrize("name", FILES)
@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16", "utf-16-be"])
def test_a_file_in_unicode_gives_the_same_result(tmp_path, name, encoding):
    expected = result_for(tmp_path, name, "utf-8").output
    result = result_for(tmp_path, name, encoding)
    assert (result.exit_code, result.output) == (0, expected)


@pytest.mark.parametrize("name", FILES)
def test_a_file_in_a_code_page_is_refused_with_the_way_to_save_it(tmp_path, name):
    result = result_for(tmp_path, name, "cp1252")
    assert result.exit_code != 0
    assert NOT_UTF_8 in result.output

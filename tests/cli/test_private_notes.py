"""No file for other people contains a private note or a comment, not even in a packed part.

A new ``OutputKind`` fails a test here until it's listed in ``EXPORTS`` or ``NOT_FOR_OTHERS``.
"""

import base64
import binascii
import re
import zlib
from contextlib import suppress
from pathlib import Path
from textwrap import indent

import pypdfium2
import pytest

from raftviz.compat.scenario_notes import PRIVATE_NOTES
from raftviz.files.output_file import OutputKind
from raftviz.system.packed_files import pack_base64
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.slides.class_plan import read_plan_bytes
from tests.cli.command_line import raftviz
from tests.teaching.homework import commented_work
from tests.teaching.homework.commented_work import SECRET

pytestmark = [pytest.mark.usefixtures("qapp"), pytest.mark.slow]

RUN = f"""raft 2
look "main" at 60ms
cluster 3 seed=1
branch "main"
caption A leader is elected.
note {SECRET} about the branch
timeout S1
at 40ms bookmark "Elected"
caption S1 has won.
note {SECRET} about the bookmark
at 60ms
end
"""
OLD_RUN = re.sub(r"caption .*\n", "", RUN).replace("raft 2", "raft 1")
TYPED_RUN = re.sub(r"(?m)^(look .*|end)\n", "", OLD_RUN)
RUNS = "run.raft", "old.raft", "typed.raft", "commented.raft", "run.jsonl"

QUESTION = "```{predict} Is there a leader?\n- [x] Yes\n- [ ] No\n```\n"

LESSON = f"""---
title: Mine
---
# A step

Some text.

```{{notes}} {SECRET} in the first line
{SECRET} for the teacher
```

::: notes
{SECRET} in another tool's syntax
:::

{QUESTION}"""


def slide(head, *blocks):
    return f"- {head}\n\n" + indent("\n".join((f"{SECRET} on the slide\n", *blocks)), "  ")


STOPS = "```{stops} bookmarks\n```\n"
CLASS = "---\ntitle: Class\n---\n" + "".join(
    slide(f"1 min: **{name}**", f"```{{moment}}\nscenario: {name}\nat: 30 ms\n```\n", STOPS)
    for name in ("run", "old")
)
HOMEWORK = (
    f"---\ntitle: Homework\n# {SECRET} in a comment\nform: page\n---\n"
    + slide(
        "1 point: **Run**",
        "```{moment}\nat: 30 ms\n```\n",
        QUESTION,
        f"```{{session}}\n{OLD_RUN}```\n",
    )
    + slide(
        "1 point: [Lesson](lesson:mine)", f"```{{file}} mine.md\n{indent(LESSON, '| ', bool)}```\n"
    )
    + f"- 1 min: {SECRET} slide without points\n"
)
COMMENTED = (
    f"---\ntitle: Comments # {SECRET} after the title\n---\n"
    + slide(
        f"1 point: **Run** <!-- {SECRET} after a title -->",
        f"```{{moment}}\nscenario: commented # {SECRET} in a moment\nat: 30 ms\n```\n",
        commented_work.QUESTION,
    )
    + slide("1 point: [Lesson](lesson:commented)")
)

INPUTS = {
    "run.raft": RUN,
    "old.raft": OLD_RUN,
    "typed.raft": TYPED_RUN,
    "commented.raft": commented_work.RUN,
    "mine.md": LESSON,
    "commented.md": commented_work.LESSON,
    "comments.plan.md": COMMENTED,
    "comments-page.plan.md": COMMENTED.replace("---\n", "---\nform: page\n", 1),
    "comments-class.plan.md": re.sub("1 point", "1 min", COMMENTED),
    "class.plan.md": CLASS,
    "page.plan.md": HOMEWORK,
    "window.plan.md": HOMEWORK.replace("form: page\n", ""),
    "linked.plan.md": "---\ntitle: Linked\n---\n"
    + slide("1 point: **Run**", "```{moment}\nscenario: run\nat: 30 ms\n```\n", QUESTION)
    + slide("1 point: [Lesson](lesson:mine)"),
}

EXPORTS = {
    OutputKind.EVENT_LIST: [f"run {run}.raft --trace out.txt" for run in ("run", "commented")],
    OutputKind.RECORDING: [f"trace {run} out.jsonl" for run in RUNS],
    OutputKind.SHIVIZ: ["trace run.raft out.shiviz"],
    OutputKind.PAGE: [
        *(f"export {run} out.html" for run in RUNS),
        "export class.plan.md out.html",
        "export comments-class.plan.md out.html",
        "export mine.md out.html",
        "export commented.md out.html",
    ],
    OutputKind.HOMEWORK_PAGE: [
        f"export {form}.plan.md out.html"
        for form in ("page", "window", "linked", "comments", "comments-page")
    ],
    OutputKind.HTML_HANDOUT: [
        "lessons handout class.plan.md out.html",
        "lessons handout comments.plan.md out.html",
        "lessons handout mine.md out.html",
        "lessons handout commented.md out.html",
    ],
    OutputKind.PDF_HANDOUT: [
        "lessons handout class.plan.md out.pdf",
        "lessons handout commented.md out.pdf",
    ],
    OutputKind.PDF: [
        f"export {plan}.plan.md out.pdf --stops" for plan in ("class", "comments-class")
    ],
    OutputKind.PNG: ["screenshot out.png --session run.raft --at 40"],
    OutputKind.SVG: ["export run.raft out.svg --at 40"],
    OutputKind.GIF: ["export run.raft out.gif --from 39 --to 41 --size 640x480"],
}
"""The commands that write each kind of file for other people."""

NOT_FOR_OTHERS = {
    OutputKind.SESSION: "is a saved run",
    OutputKind.HTML_ANSWERS: "is for the teacher",
    OutputKind.PDF_ANSWERS: "is for the teacher",
    OutputKind.GRADES: "is for the teacher",
    OutputKind.EXAM_PDF: "is made from no file with notes",
    OutputKind.MENU_ENTRY: "is made from no file",
    OutputKind.ICON: "is made from no file",
    OutputKind.FILE_TYPES: "is made from no file",
}

DRAWN = ".png", ".svg", ".gif"


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    write_inputs(SECRET)


def write_inputs(secret):
    for name, text in INPUTS.items():
        Path(name).write_text(text.replace(SECRET, secret), encoding="utf-8")
    recording = (
        '{"schema": "raftviz-trace", "version": 1, "servers": ["a"]}\n'
        f'{{"kind": "branch", "branch": 0, "note": "{secret}"}}\n'
        '{"kind": "note", "part": "a", "time_us": 5, "text": "An event"}\n'
    )
    Path("run.jsonl").write_text(recording, encoding="utf-8")


def exported(command):
    result = raftviz(*command.split(), "--force")
    assert result.exit_code == 0, result.output
    return Path(re.search(r"out\.\w+", command)[0])


def everything_in(path):
    if path.suffix != ".pdf":
        return unpacked(path.read_text(encoding="utf-8"))
    with pypdfium2.PdfDocument(path.read_bytes()) as document:
        return "".join(page.get_textpage().get_text_range() for page in document)


def unpacked(text):
    """Return a text with the contents of all its packed parts."""
    for word in re.findall(r"[\w+/=]{20,}", text):
        with suppress(binascii.Error, zlib.error, ValueError):
            text += unpacked(zlib.decompress(base64.b64decode(word)).decode())
    return text


def test_every_kind_of_file_is_covered():
    assert sorted([*EXPORTS, *NOT_FOR_OTHERS], key=str) == sorted(OutputKind, key=str)


def test_the_search_finds_a_note_that_was_packed_twice():
    once = pack_base64(f"note {SECRET} about something".encode())
    assert SECRET in unpacked(f"<script>{pack_base64(once.encode())}</script>")


@pytest.mark.parametrize(
    "command", [command for commands in EXPORTS.values() for command in commands]
)
def test_a_file_for_others_has_no_note(command):
    path = exported(command)
    if path.suffix in DRAWN:
        first = path.read_bytes()
        write_inputs("Other words")
        assert exported(command).read_bytes() == first
    else:
        assert SECRET not in everything_in(path)


@pytest.mark.parametrize(
    "command", ["export run.raft out.html", "export class.plan.md out.pdf --stops"]
)
def test_a_file_for_others_has_the_captions(command):
    assert "S1 has won." in everything_in(exported(command))


def test_the_teachers_handout_has_the_notes_of_a_slides_run():
    text = everything_in(exported("lessons handout class.plan.md out.html --answers"))
    assert text.count(f"Elected: {SECRET} about the bookmark") == 2


def test_an_export_names_the_slides_whose_notes_used_to_be_shown():
    output = raftviz("export", "class.plan.md", "out.html").output
    assert ("“old”" in output, "“run”" in output) == (True, False)


@pytest.mark.parametrize(
    "command", ["export {} out.html", "export {} out.svg", "trace {} out.jsonl"]
)
def test_an_export_says_how_to_show_notes_that_used_to_be_shown(command):
    for run in ("typed.raft", "run.raft"):
        output = raftviz(*command.format(run).split()).output
        assert (PRIVATE_NOTES in output) == (run == "typed.raft")


def test_the_students_copy_is_the_same_version_of_the_assignment():
    plan = "page.plan.md"
    page = exported(f"export {plan} out.html")
    own, copy = (read_assignment(read_plan_bytes(path)) for path in (Path(plan), page))
    assert copy.fingerprint == own.fingerprint
    assert [item.edition("") for item in copy.items] == [item.edition("") for item in own.items]

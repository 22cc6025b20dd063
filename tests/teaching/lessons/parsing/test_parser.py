"""Tests that the parser reads lessons and reports errors with their line."""

import re
from contextlib import suppress
from fractions import Fraction

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.markup.markdown import (
    is_lesson_link,
    is_safe_link,
    is_safe_picture,
    markdown,
    references,
    words_in,
)
from raftviz.teaching.lessons.model.blocks import (
    Bugfix,
    Hint,
    LessonAction,
    Notes,
    Prose,
    Solution,
    Task,
    ViewDirective,
    WritingTask,
)
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.parser import MAX_SIZE, decode_lesson, read_lesson
from tests.teaching.lessons.sample_lessons import CRASH, HEAD, PREDICTION, lesson
from tests.work_counter import work_of


def test_the_parser_finds_the_steps_of_a_lesson_and_their_directives() -> None:
    read = lesson(CRASH + PREDICTION)
    assert [step.title for step in read.steps] == ["Crash it", "Who will lead?"]
    assert [type(block) for block in read.steps[0].blocks] == [Prose, Task, Hint, Hint, Solution]
    assert [type(block) for block in read.steps[1].blocks] == [Prose, Question, Task, Solution]


def test_consecutive_paragraphs_are_parsed_as_one_block() -> None:
    read = lesson("\n# A step\n\nOne.\n\nTwo.\n\n- three\n- four\n\n```\ncode\n```\n")
    assert len(read.steps[0].blocks) == 1
    assert "code" in read.steps[0].blocks[0].text


def test_the_parser_reads_the_directives_do_watch_and_notes() -> None:
    read = lesson("""
# All

```{do} when crashed(S2)
crash S3
```

```{watch}
panels: timeline, State machine
speed: 1/50
```

```{notes}
Ask them.
```
""")
    do, watch, notes = read.steps[0].blocks
    assert isinstance(do, LessonAction)
    assert do.when is not None
    assert isinstance(watch, ViewDirective)
    assert watch.panels == ("timeline", "state-machines")
    assert isinstance(notes, Notes)


@pytest.mark.parametrize(("word", "pauses"), [("yes", True), ("true", True), ("off", False)])
def test_a_setting_can_be_switched_with_the_words_of_yaml(word: str, pauses: bool) -> None:
    (watch,) = lesson(f"# S\n\n```{{watch}}\npause: {word}\n```\n").steps[0].blocks
    assert isinstance(watch, ViewDirective)
    assert watch.pause is pauses


def test_a_task_can_name_a_rule_to_write_and_a_variant_to_repair() -> None:
    read = lesson(
        "\n# Write\n\n```{write} may_vote\n```\n\n"
        "```{write} leader_commit_index commit_any_term\n```\n"
    )
    tasks = [(task.rule, task.variant) for task in read.steps[0].all(WritingTask)]
    assert tasks == [("may_vote", ""), ("leader_commit_index", "commit_any_term")]


@pytest.mark.parametrize(
    "settings",
    [
        "`if leader == S1` `believes: no_log_check`",
        "`believes: no_log_check` `if leader == S1`",
    ],
)
def test_an_answer_can_name_the_variant_that_it_implies(settings: str) -> None:
    read = lesson(f"\n# Q\n\n```{{predict}} W?\n- One {settings}\n- Two `if leader == S2`\n```\n")
    (question,) = read.steps[0].predictions
    assert [option.text for option in question.options] == ["One", "Two"]
    assert [question.belief(value) for value in (0.0, 1.0, -1.0)] == ["no_log_check", "", ""]


def test_an_answer_can_say_why_it_is_wrong() -> None:
    read = lesson(
        "\n# Q\n\n```{predict} W?\n- [x] A\n- [ ] B `because: It\n  stops.`\ncheck: leader\n```\n"
    )
    (question,) = read.steps[0].predictions
    assert [option.text for option in question.options] == ["A", "B"]
    assert [question.why_wrong(value) for value in (0.0, 1.0, -1.0)] == ["", "It stops.", ""]


def test_a_lesson_without_a_seed_uses_the_given_seed() -> None:
    assert lesson(CRASH).seeded
    free = read_lesson(HEAD.replace("seed: 7\n", "") + CRASH, "x", seed=12)
    assert not free.seeded
    assert free.settings.seed == 12


def test_the_start_of_a_lesson_can_be_written_in_the_scenario_language() -> None:
    head = HEAD.replace(
        "start: leader S1 in term 2",
        "start: |\n  server S2 term=3 log=1,3\n  timeout S2\n  run 50ms",
    )
    read = lesson(CRASH, head)
    assert read.settings.start[2].current_term == 3
    assert len(read.start) == 2


WRONG = [
    ("no head at all", 1, "must start with its settings"),
    ("---\ntitle: A\n---\n", 3, "at least one step"),
    ("---\ntitel: A\n---\n# S\n\ntext\n", 2, "Did you mean “title”"),
    ("---\ntitle A\n---\n# S\n\ntext\n", 2, "such as “title:"),
    ("---\ntitle:\n---\n# S\n\ntext\n", 2, "“title: …” line is missing"),
    ("---\ntitle: A\ngoals: vote\n---\n# S\n\ntext\n", 3, "a list of words"),
    ("---\ntitle: A\nservers: 99\n---\n# S\n\ntext\n", 3, "a number from 1 to 51"),
    ("---\ntitle: A\nservers: true\n---\n# S\n\ntext\n", 3, "a number from 1 to 51"),
    ("---\ntitle: A\ncluster: heartbeat=1ns\n---\n# S\n\ntext\n", 3, ""),
    ("---\ntitle: A\nstart: leader S9 in term 2\n---\n# S\n\ntext\n", 3, "unknown server S9"),
    (
        "---\ntitle: A\nstart: |\n  run 1ms\n  crsh S1\n---\n# S\n\ntext\n",
        5,
        "Did you mean “crash”",
    ),
    ("---\ntitle: A\ntitle: B\n---\n# S\n\ntext\n", 3, "is set twice"),
]


@pytest.mark.parametrize(("text", "line", "words"), WRONG)
def test_invalid_front_matter_is_reported_with_its_line(text: str, line: int, words: str) -> None:
    with pytest.raises(ScriptError) as caught:
        read_lesson(text, "x")
    assert words in caught.value.message
    assert caught.value.line == line


@pytest.mark.parametrize("heading", [" # A step", "# A step #", "A step\n======"])
def test_each_markdown_heading_of_the_first_level_begins_a_step(heading: str) -> None:
    read = lesson(f"# First\n\n- text\n\n{heading}\n\ntext\n")
    assert [(step.title, step.line) for step in read.steps] == [("First", 7), ("A step", 11)]


def test_a_lesson_can_have_any_number_of_goals() -> None:
    goals = ", ".join(f"goal {number}" for number in range(13))
    read = read_lesson(f"---\ntitle: A\ngoals: [{goals}]\n---\n# A step\n\ntext\n", "x")
    assert len(read.goals) == 13


def test_the_first_line_of_a_directive_can_contain_code() -> None:
    read = lesson("# S\n\n```{until} Press `K`.\nleader\n```\n\n```{hint} Use `K`.\n```\n")
    task, hint = read.steps[0].blocks
    assert isinstance(task, Task)
    assert task.sentence == "Press K."
    assert isinstance(hint, Hint)
    assert hint.text == "Use `K`."


@pytest.mark.parametrize("code", ["```{hint} text```", "````\n```{hint} `x`\n```\n````"])
def test_a_lesson_can_show_a_directive_as_code(code: str) -> None:
    (block,) = lesson(f"# S\n\n{code}\n").steps[0].blocks
    assert isinstance(block, Prose)


def test_a_hint_can_begin_with_if_and_the_name_of_a_field() -> None:
    (hint,) = lesson("# S\n\n```{hint} if next_index\n```\n").steps[0].blocks
    assert isinstance(hint, Hint)
    assert hint.text == "if next_index"


def test_a_lesson_with_too_many_steps_is_reported() -> None:
    with pytest.raises(ScriptError, match="at most 60 steps") as caught:
        lesson("\n# A\n\nb\n" * 61)
    assert caught.value.line == 8 + 60 * 4


WRONG_PARTS = [
    ("```{untl} Do.\nleader\n```", "Did you mean “until”"),
    ("```{until}\nleader\n```", "add a sentence"),
    ("```{until} Do.\n```", "needs a condition"),
    ("```{until} Do.\nleader.trm > 1\n```", "Did you mean “term”"),
    ("```{until} Do.\nS1.__class__\n```", "a server has no field named “__class__”"),
    ("```{until} Do.\n9**9**9**9 > 1\n```", "isn't allowed in a condition"),
    ("```{solution}\ncrsh S1\n```", "Did you mean “crash”"),
    ("```{solution}\ncluster 5\n```", "isn't allowed here"),
    ("```{solution}\n```", "needs at least one statement"),
    ("```{do} if leader\ncrash S1\n```", "“when” and a condition"),
    ("```{watch}\npanel: Logs\n```", "Did you mean “panels”"),
    ("```{watch}\npanels: Loggs\n```", "Did you mean “logs”"),
    ("```{watch}\nspeed: 1/0\n```", "the speed must be"),
    ("```{watch}\nhighlight: leder\n```", "Did you mean “leader”"),
    ("```{watch}\nhighlight: S9\n```", "unknown server “S9”"),
    ("```{watch}\nspeed: 1/50\nspeed: 2\n```", "is set twice"),
    ("```{predict} What?\n```", "either a list of answers"),
    ("```{predict} What?\n- A `if leader`\n- [x] B\n```", "another answer has a condition"),
    ("```{predict} What?\n- A\n- B\n```", "mark exactly one answer"),
    ("```{predict} What?\n- [x] A\n- [x] B\n```", "mark exactly one answer"),
    ("```{predict} What?\n- [x] A\ncheck: leader\n```", "between two and eight answers"),
    ("```{predict} What?\n- [x] A\n- [x] B\ncheck: leader\n```", "mark exactly one answer"),
    ("```{predict} What?\nanswer: term\nwithin: 2 days\n```", "expected a duration"),
    ("```{predict} What?\nanswer: term\nwithin: 99999 s\n```", "at most 60 s"),
    ("```{predict} What?\n- [✗] A\n- [ ] B\ncheck: leader\n```", "“[✗]” isn't a valid mark"),
    ("```{predict} What?\n- [x] A\nbecause B\n```", "add a colon after “because”"),
    ("```{hint}\n```", "needs some text"),
    ("```{write}\n```", "add the name of a rule"),
    ("```{write} leader_stays_in_higher_term\n```", "no exercise for the rule “steps_down”"),
    ("```{write} may_vot\n```", "Did you mean “may_vote”"),
    ("```{write} may_vote\nreturn True\n```", "leave “{write}” empty"),
    ("```{write} leader_commit_index commit_any_trm\n```", "Did you mean “commit_any_term”"),
    ("```{write} may_vote commit_any_term\n```", "changes the rule “leader_commit_index”"),
    (
        "```{predict} W?\n- [x] A\n- [ ] B `believes: commit_any_trm`\ncheck: leader\n```",
        "Did you mean “commit_any_term”",
    ),
    (
        "```{predict} W?\n- [x] A\n- [ ] B `believes: no_no_op`\ncheck: leader\n```",
        "only slows the cluster down",
    ),
    (
        '```{do}\nbookmark "b"\n```\n```{predict} W?\nanswer: term\n```\n```{do}\nbranch "c" from "b"\n```',
        "right after a question",
    ),
    ("```{\ntext\n```", "write a directive like"),
]


@pytest.mark.parametrize(("part", "words"), WRONG_PARTS)
def test_invalid_directives_are_reported_near_their_line(part: str, words: str) -> None:
    with pytest.raises(ScriptError) as caught:
        lesson(f"\n# A step\n\nText.\n\n{part}\n")
    assert words in caught.value.message
    assert caught.value.line in range(10, 20)


@pytest.mark.parametrize(
    "data",
    [b"\xff\xfe\x00x", b"---\0---", b"x" * (MAX_SIZE + 1), b"- " * 50_000, b"> " * 50_000],
)
def test_files_that_are_not_lessons_are_rejected(data: bytes) -> None:
    with pytest.raises(ScriptError):
        decode_lesson(data, "x")


LONG_LINES = {
    "spaces in a link": ("x ](word:", " ", ""),
    "links without an end": ("x ", "](word: ", ""),
    "brackets": ("x ", "[", ""),
    "spaces in a text": ("x - a", " ", "`if "),
    "spaces in a heading": ("# a", " ", "b"),
    "spaces in an option": ("```{predict} W?\n- a", " ", "`if \n- b\n```"),
    "settings in an option": ("```{predict} W?\n- a", " `if a`", " b\n- b\n```"),
    "spaces in a setting": ("```{predict} W?\nanswer: term\nbecause: a", " ", "b\n```"),
    "spaces in a directive": ("```{hint} a", " ", "b\n```"),
}


def work_to_read(text: str) -> int:
    def read() -> None:
        with suppress(ScriptError):
            lesson(f"\n# A step\n\nText.\n\n{text}\n")

    return work_of(read)


@pytest.mark.long
@pytest.mark.parametrize(("start", "repeated", "end"), LONG_LINES.values(), ids=LONG_LINES)
def test_the_work_grows_linearly_with_the_length_of_a_line(
    start: str, repeated: str, end: str
) -> None:
    short, medium, long = (
        work_to_read(start + repeated * (length // len(repeated)) + end)
        for length in (336, 672, 1_008)
    )
    assert long - medium <= 1.2 * (medium - short)


@pytest.mark.slow
def test_the_work_to_read_a_short_lesson_is_small() -> None:
    assert work_of(lambda: lesson(CRASH + PREDICTION)) < 100_000


def test_the_parser_reads_deeply_nested_quotes() -> None:
    read = lesson("\n# A step\n\n" + "> " * 2_000 + "deep\n")
    assert words_in(read.steps[0].blocks[0].text) <= 2_100


NESTED = {
    "list": lambda depth: "".join(f"{'  ' * at}- word{at};\n" for at in range(depth)),
    "numbers": lambda depth: "".join(f"{'   ' * at}1. word{at};\n" for at in range(depth)),
    "quotes": lambda depth: "".join(f"{'> ' * (at + 1)}word{at};\n" for at in range(depth)),
    "both": lambda depth: "".join(f"> {'- ' * at}word{at};\n\n" for at in range(depth)),
}


@pytest.mark.parametrize("depth", [7, 40])
@pytest.mark.parametrize("kind", ["list", "numbers"])
def test_the_steps_after_a_deep_list_are_read(kind: str, depth: int) -> None:
    read = lesson(f"\n# Deep\n\n{NESTED[kind](depth)}{CRASH}{PREDICTION}")
    assert [step.title for step in read.steps] == ["Deep", "Crash it", "Who will lead?"]


@pytest.mark.parametrize("kind", NESTED)
def test_deep_nesting_removes_no_word(kind: str) -> None:
    shown = markdown().render(f"{NESTED[kind](40)}\nword40;")
    assert re.findall(r"word(\d+);", shown) == [*map(str, range(41))]


def test_twelve_levels_are_shown_as_lists() -> None:
    assert markdown().render(NESTED["list"](13)).count("<ul>") == 12


@pytest.mark.parametrize("before", ["\n", " \t\n\r\n", "\xa0\n\u200b\n"])
def test_empty_lines_can_come_before_the_front_matter(before: str) -> None:
    assert lesson(CRASH, before + HEAD).title == "A test"


def test_the_line_of_an_error_counts_empty_lines_before_the_front_matter() -> None:
    with pytest.raises(ScriptError, match=r"^line 5\b"):
        lesson(CRASH, "\n\n---\ntitle: A test\nsevers: 3\n---\n")


@pytest.mark.parametrize(
    "link",
    ["https://example.com", "file:///etc/passwd", "javascript:1", "server:", "//x", "../x.md", ""],
)
def test_links_to_websites_and_files_are_not_safe(link: str) -> None:
    assert not is_safe_link(link)


def test_a_lesson_can_link_only_to_plain_https_addresses() -> None:
    links = (
        "https://example.com/a?b",
        "http://example.com",
        "https://a.org@example.com",
        "file:///a",
    )
    assert [*filter(is_lesson_link, links)] == ["https://example.com/a?b"]


@pytest.mark.parametrize(
    "source",
    ["../x.png", "/etc/x.png", "http://x/y.png", "a/../../x.png", "x.html", "x.png?y", "c:\\x.png"],
)
def test_pictures_outside_the_folder_of_the_lesson_are_not_safe(source: str) -> None:
    assert not is_safe_picture(source)


def test_links_and_pictures_are_found_with_their_lines() -> None:
    text = "One.\n\n[S1](server:S1) and ![a plan](plan.png)"
    assert list(references(text)) == [("link", "server:S1", 2), ("picture", "plan.png", 2)]
    assert is_safe_link("server:S1")
    assert is_safe_picture("plan.png")


def test_the_target_of_a_link_can_contain_spaces() -> None:
    text = "A [split](word:split vote), and [again](<word:split vote>)."
    assert [target for _, target, _ in references(text)] == ["word:split vote"] * 2


def test_the_word_count_excludes_code() -> None:
    assert words_in("Press `Ctrl+K` now.\n\n```\nmany words of code\n```") == 2


def test_a_bugfix_has_code_with_a_bug_and_the_correct_code() -> None:
    (block,) = lesson("\n# S\n\n```{bugfix}\na - 1\n---\na\n```\n").steps[0].blocks
    assert isinstance(block, Bugfix)
    assert (block.bug, block.correct) == ("a - 1", "a")


def test_a_bugfix_without_the_correct_code_is_reported() -> None:
    with pytest.raises(ScriptError, match="the correct code"):
        lesson("\n# S\n\n```{bugfix}\na - 1\n```\n")


TYPED = """—
Title : “Typed”
Servers: 3
seed: 1 234
start: Leader s1 in term 2
—

# One

```{Watch}
Speed: 1⁄50×
highlight : s1, Leader
pause: Yes
```

```{PREDICT} Who leads?
– [x] S1
– [ ] S2
Check: leader == S1
Shuffle: No
within: 0,9 s
```
"""


def test_a_lesson_can_contain_typographic_characters_and_capital_letters() -> None:
    read = read_lesson(TYPED, "x")
    assert (read.title, read.settings.seed, len(read.start)) == ("Typed", 1234, 3)
    watch, question = read.steps[0].blocks
    assert watch == ViewDirective(10, (), Fraction(1, 50), ("S1", "leader"), pause=True)
    assert isinstance(question, Question)
    assert [option.text for option in question.options] == ["S1", "S2"]
    assert (question.is_shuffled, question.within_us) == (False, 900_000)


@pytest.mark.parametrize(
    "part",
    [
        "![Plan] (plan.png)",
        "![Plan](a",
        "(word:majority)",
        "（word：majority）",
        "[word:majority]",
        '<img src="a_b_c.png" width=9>',
        "<br/>",
        "<!--",
    ],
)
def test_a_broken_link_or_picture_is_found_with_its_line(part: str) -> None:
    ((kind, sentence, at),) = references(f"One.\n\nTwo\n[l] {part}")
    assert (kind, at) == ("mistake", 3)
    assert part in sentence


@pytest.mark.parametrize(
    "text",
    [
        "`![a](b.png)` `[l] (word:x)` `<br>`",
        "```\n![a] (b.png) <br>\n```",
        "[1] (a), x <b and c> d <term>",
    ],
)
def test_texts_can_contain_brackets_and_code_can_contain_all_characters(text: str) -> None:
    assert not list(references(text))


@pytest.mark.parametrize("name", ["Bild 1.png", "Bild%201.png", "<Bild 1.png>"])
def test_the_name_of_a_picture_can_contain_spaces(name: str) -> None:
    assert list(references(f"![Plan]({name})")) == [("picture", "Bild 1.png", 0)]


def test_the_name_of_a_picture_can_contain_parentheses_and_a_backslash() -> None:
    pictures = [target for _, target, _ in references("![a](b (1).PNG) ![a](c\\d e.svg)")]
    assert pictures == ["b (1).PNG", "c/d e.svg"]
    assert all(map(is_safe_picture, pictures))


def test_a_no_break_space_can_follow_the_mark_of_a_heading() -> None:
    assert lesson("#\u00a0One\n\ntext\n").steps[0].title == "One"


@pytest.mark.parametrize(
    "answers",
    [
        "-\t[x] Yes, S1\n-\t[ ] No",
        "- [x] Yes,\nS1\n- [ ] No",
        "- [x]Yes, S1\n- []No",
        "- [✓] Yes, S1\n- [\u00a0] No",
        "  •\t[X] Yes,\n    S1\n  •\t[ ] No",
    ],
)
def test_answers_can_be_pasted_from_another_program(answers: str) -> None:
    text = f"# S\n\n```{{predict}} Q?\n{answers}\n  check: leader == S1\n```\n"
    (question,) = lesson(text).steps[0].predictions
    assert [(option.text, option.condition.text) for option in question.options] == [
        ("Yes, S1", "leader == S1"),
        ("No", "not (leader == S1)"),
    ]


def test_a_setting_of_a_question_can_continue_in_the_next_lines() -> None:
    text = "# S\n\n```{predict} Q?\nanswer: leader\nbecause: S1 leads\n  until it\ncrashes.\nwithin: 1 s\n```\n"
    (question,) = lesson(text).steps[0].predictions
    assert question.because == "S1 leads until it crashes."


@pytest.mark.parametrize(
    "setting", ["`believes no_log_check`", "`believes:no_log_check`", "`if leader == S1`."]
)
def test_a_setting_that_students_see_in_an_answer_is_reported(setting: str) -> None:
    text = f"# S\n\n```{{predict}} Q?\n- [ ] A {setting}\n- [x] B\ncheck: leader\n```\n"
    (((_, mistake), line),) = lesson(text).links.items()
    assert setting.strip(".") in mistake
    assert line == HEAD.count("\n") + 4


def test_the_name_of_the_setting_lesson_can_begin_with_a_capital_letter() -> None:
    text = "# S\n\n```{predict} Q?\nanswer: leader\nLesson : split-votes\n```\n"
    assert lesson(text).links == {("link", "lesson:split-votes"): HEAD.count("\n") + 5}


def test_a_step_can_open_a_branch_with_the_name_of_a_branch_in_the_start() -> None:
    head = '---\ntitle: A\nstart: |\n  at 9ms crash S5\n  branch "b" from "main" at 5ms\n---\n'
    read = lesson('# One\n\nText.\n\n```{do}\nbranch "b" from "main" at 3ms\n```\n', head)
    assert isinstance(read.steps[0].blocks[1], LessonAction)


def test_a_measurement_needs_the_title_of_a_graph() -> None:
    with pytest.raises(ScriptError, match="unknown graph “Fast”; write “More or less randomness”"):
        lesson("\n# Measure\n\nText.\n\n```{measure} Press Start.\nFast\n```\n")


@pytest.mark.parametrize("setting", ["select: S1, S2", "select: S9", "hide: everything"])
def test_a_wrong_selection_or_hidden_part_is_reported(setting: str) -> None:
    with pytest.raises(ScriptError):
        lesson(f"# A step\n\nText.\n\n```{{watch}}\n{setting}\n```\n")

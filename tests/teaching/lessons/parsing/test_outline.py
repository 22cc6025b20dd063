"""The front matter and the step headings of a lesson's file."""

import pytest

from raftviz.teaching.lessons.parsing.outline import FrontMatter, step_headings


def front_matter(entries: str) -> FrontMatter:
    return FrontMatter(["---", *entries.splitlines(), "---"])


@pytest.mark.parametrize(
    ("written", "title"),
    [
        ("A leader falls", "A leader falls"),
        ("Off by one: the cluster  # a comment", "Off by one: the cluster"),
        ('"Issue #5: \\"why\\""  # a comment', 'Issue #5: "why"'),
        ("'What''s next'", "What's next"),
        ('"Yes" or "no"', '"Yes" or "no"'),
        ("A title\n  of two lines", "A title of two lines"),
        ("Élection #1  # a comment", "Élection #1"),
        ("“Ma leçon”  # a comment", "Ma leçon"),
        ("«\u00a0Ma leçon\u00a0»", "Ma leçon"),
        ("“Yes” or “no”", "“Yes” or “no”"),
    ],
)
def test_texts_in_the_front_matter_can_have_quotes(written: str, title: str) -> None:
    assert front_matter(f"title: {written}").title == title


@pytest.mark.parametrize(
    "written",
    [
        " [term, split vote]  # two",
        " [term, split vote]  # or [log]",
        " [term, split vote]# or [log]",
        " [term, split vote  # two]",
        " [term,  # first, because it's easy\n  split vote]  # it's hard",
        " [  # not [log]\n  term,  # see [1]\nsplit vote\n]",
        " ['term', \"split vote\"]",
        " [\n  term,  # one\nsplit vote,\n]",
        "\n- term\n- split vote",
        "  # two\n  - 'term'\n  - split\n    vote",
    ],
)
def test_a_list_can_have_brackets_or_one_line_for_each_item(written: str) -> None:
    head = front_matter(f"goals:{written}\norder: 3")
    assert head.several("goals", "") == ("term", "split vote")
    assert head.order == 3


@pytest.mark.parametrize("written", [" ['a, b', \"c - d #1\"]", "\n- a, b\n- 'c - d #1'"])
def test_an_item_of_a_list_can_contain_commas_and_dashes(written: str) -> None:
    assert front_matter(f"goals:{written}").several("goals", "") == ("a, b", "c - d #1")


def test_an_item_in_quotes_can_look_like_the_end_of_a_list() -> None:
    head = front_matter("goals: ['a] # b', leader's log]  # or ['c']")
    assert head.several("goals", "") == ("a] # b", "leader's log")


def test_a_title_that_begins_with_a_bracket_ends_at_the_next_setting() -> None:
    head = front_matter("title: [Week #1] Votes\norder: 3")
    assert (head.title, head.order) == ("[Week #1] Votes", 3)


@pytest.mark.parametrize(
    "entries",
    [
        'title: "A\n  B"\nminutes: 5\nchallenge: True',
        "title: >-\n  A\n  B\nminutes: +5\nseed: 1_000\nchallenge: TRUE",
        '  "title" : A B\n  minutes: 5\n  challenge: true',
    ],
)
def test_the_front_matter_can_use_other_forms_of_yaml(entries: str) -> None:
    head = FrontMatter(["-----", *entries.splitlines(), "-----"])
    assert (head.title, head.number("minutes", 1, 9, 1), head.is_challenge) == ("A B", 5, True)
    assert head.number("seed", 0, 9_999, 1_000) == 1_000


@pytest.mark.parametrize(
    "entries",
    [
        "title: A\n part: B\n\tminutes: 5",
        " title: A\npart: B\nminutes: 5",
        "title:\u00a0A\npart：B\nminutes:5",
        "goals:\n  - vote\n  title: A\n  part: B\nminutes: 5",
    ],
)
def test_a_setting_can_have_other_spaces_and_colons(entries: str) -> None:
    head = front_matter(entries)
    assert (head.title, head.words("part"), head.number("minutes", 1, 9, 1)) == ("A", "B", 5)


@pytest.mark.parametrize("text", ['"A\n  part: B"', ">\n  A\n  part: B", "\n  A part: B"])
def test_a_text_of_several_lines_can_contain_the_name_of_a_setting(text: str) -> None:
    assert front_matter(f"title: {text}").title == "A part: B"


def test_a_text_after_a_vertical_bar_keeps_its_lines_and_comments() -> None:
    head = front_matter("start: |\n  timeout S1\n\n  # wait\n  run 1ms")
    assert head.words("start") == "timeout S1\n\n# wait\nrun 1ms"


def test_headings_in_code_blocks_do_not_begin_a_step() -> None:
    text = "# One\n```\n# a\n~~~\n# b\n```\n#two\n~~~~ sh\n# c\n~~~\n# d\n~~~~\n#\tTwo {#id}\n```x```\n#"
    assert list(step_headings(text.splitlines(), 0)) == [(1, "One"), (13, "Two {#id}"), (15, "")]
    assert list(step_headings(text.splitlines(), 1)) == [(13, "Two {#id}"), (15, "")]


def test_a_directive_with_code_in_its_first_line_is_a_code_block() -> None:
    lines = ["```{hint} Press `K`.", "# a", "```", "# Two"]
    assert list(step_headings(lines, 0)) == [(4, "Two")]

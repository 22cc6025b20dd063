"""Tests of sentences as values."""

import pytest

from raftviz.raft.addresses import STANDARD_NAMING, Naming
from raftviz.raft.sentences import (
    about_each,
    about_message,
    as_template,
    capitalized,
    joined,
    say,
    split_reason,
)

S3, C1 = map(STANDARD_NAMING.mention, (3, -1))


def test_a_sentence_knows_what_it_names():
    request = about_message("a request", 17)
    told = say(
        "{me} stored {request} of {client} as {at:entry}.", me=S3, request=request, client=C1, at=4
    )
    assert (told.servers, told.clients, told.entries, told.messages) == ({3}, {-1}, {4}, {17})


def test_marks_do_not_appear_in_the_text():
    assert str(say("{me} won[ in <term> {term:,}].", me=S3, term=1200)) == "S3 won in term 1,200."


@pytest.mark.parametrize(
    ("template", "expected"),
    [
        ("It won[ in <term> 2].", "It won."),
        ("It won. Its <term> is 2. It took 1.5 ms.", "It won. It took 1.5 ms."),
        ("the old <term>", ""),
        ("It left[, because it lost[ in <term> 2]].", "It left, because it lost."),
    ],
)
def test_a_hidden_idea_removes_the_smallest_part_that_can_be_omitted(template, expected):
    assert str(say(template).without("terms")) == expected


def test_a_value_with_a_hidden_idea_removes_only_its_line():
    lines = joined("\n", ["first", say("in {what}", what=say("<term> 2")), "last"])
    assert str(lines.without("terms")) == "first\nlast"


def test_the_command_of_a_user_is_never_mistaken_for_our_words():
    command = "x=S2 in term 2. [<term>]"
    told = say("It stored {command}.", command=command).without("terms")
    assert (str(told), told.servers) == (f"It stored {command}.", set())


@pytest.mark.parametrize("text", ["a[0] <b> {c}", "}{ ] \\", "One. Two.", "x < y..z"])
def test_a_text_from_a_file_stays_as_it_is(text):
    assert str(say(as_template(text))) == text


def test_the_name_of_a_server_gets_no_capital_letter():
    assert str(capitalized(say("{me} won", me=Naming(("alpha",)).mention(1)))) == "alpha won"


@pytest.mark.parametrize(
    ("template", "shared"),
    [
        ("S2 voted no <because> it had voted", "each had voted"),
        ("S2 voted no <because> its log was newer", "its log was newer"),
        ("S2 voted no", ""),
    ],
)
def test_a_shared_reason_is_about_each_server(template: str, shared: str) -> None:
    assert str(about_each(split_reason(say(template))[1])) == shared

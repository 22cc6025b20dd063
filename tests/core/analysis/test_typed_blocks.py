"""Typed logs that give an index for each entry: blocks of lines, tables of entries, and triples."""

import pytest

from raftviz.core.analysis.position_text import begins_like_position, position_text, read_position
from raftviz.core.analysis.typed_text import TypedLogError

LOGS = {1: (1, 3, 3), 2: (1, 1), 3: (1,), 4: ()}


@pytest.mark.parametrize(
    ("block", "gap"),
    [
        ("S{server}:\n  Index: {indexes}\n  Term:  {terms}", " "),
        ("Server {server}\nterms {terms}\nindices {indexes}\n", " "),
        ("## Node {server}\n- index: [{indexes}]\n- term: [{terms}]", ", "),
        ("S{server} index: {indexes}\nS{server} term: {terms}", " "),
        ("S{server}  Log index {indexes}\n    Log term  {terms}", " "),
        ("S{server} log:\nIndex: {indexes}\nTerm: {terms}\nCommand: x y z", " "),
        ("Follower {server}:\nIndex: {indexes}\nTerm: {terms}\nEntry: P Q R", " "),
        ("S{server}\nIndex: {indexes}\nTerm: {terms}\nEntry: 7 8 9", " "),
        ("S{server}\nIndex: {indexes}\nEntries: x=1 y=2\nTerm: {terms}", " "),
        ("S{server}\nIndex: {indexes}\nTerm: {terms}\nPayload: P Q R", " "),
        ("S{server} index: {indexes}\nS{server} term: {terms}\nS{server} contents: P Q", " "),
        ("Entry: {indexes}\nTerm: {terms}", " "),
        ("**S{server}**\n| Index | {indexes} |\n|---|---|\n| Term | {terms} |", " | "),
        ("S{server},Index,{indexes}\n,Term,{terms}", ","),
        ('"S{server}";"Index";"{indexes}"\n"";"Term";"{terms}"', '";"'),
        ("Follower {server}\nIndex\t{indexes}\nTerm\t{terms}", "\t"),
        ("Index: {indexes}\nTerm: {terms}", " "),
    ],
)
def test_each_server_can_have_a_line_of_indexes_and_a_line_of_terms(block, gap):
    blocks = (
        block.format(
            server=server, indexes=gap.join("123"[: len(log)]), terms=gap.join(map(str, log))
        )
        for server, log in LOGS.items()
    )
    assert read_position("\n".join(["Exercise 3", *blocks])).logs == LOGS


@pytest.mark.parametrize(
    ("head", "entry"),
    [
        ("", " <{term},{index},put>"),
        ("", " <{index},{term},put>"),
        ("", " ({index}, {term}, x<-3),"),
        ("", " ({term},{index},put)"),
        ("", " ⟨{term}, {index}, put(x, 1)⟩"),
        ("", ' ["set x 1", {index}, {term}]'),
        ("", " (i{index}, t{term}, no-op)"),
        ("", " {index}:{term}:put"),
        ("", " (index={index}, term={term})"),
        ("", " {{term: {term}, index: {index}, cmd: x=1}}"),
        ("\nIndex Term Command", "\n{index} {term} put x"),
        ("\nIndex Term Entry", "\n{index} {term} P"),
        ("\n| term | index |", "\n| {term} | {index} |"),
    ],
)
def test_each_entry_can_have_its_index(head, entry):
    text = "Each entry is <index,term,command> or similar."
    for server, log in LOGS.items():
        text += f"\nS{server}:{head}"
        text += "".join(entry.format(index=index, term=term) for index, term in enumerate(log, 1))
    assert read_position(text).logs == LOGS


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("server,index,term\nS1,1,1\nS2,1,1\nS1,2,3\nS3,,", "S1: 1 3\nS2: 1\nS3: -"),
        ("S1\nIndex 5\nTerm 2\nS2\nIndex 5 6\nTerm 2 3", "index: 5 6\nS1: 2\nS2: 2 3"),
        ("S1\nIndex 1 2\nTerm 2 -\nS2: empty", "S1: 2\nS2: -"),
        ("Leader:\nIndex 1 2\nTerm 1 2\nFollower:\nIndex 1\nTerm 1", "S1: 1 2 (leader)\nS2: 1"),
        ("S1:\ncurrentTerm: 4\nIndex: 1\nTerm: 2\nS2:\nIndex: 1\nTerm: 1", "S1: 2 (term 4)\nS2: 1"),
        ("S1:\nIndex: 1\nTerm: 2\ncurrentTerm: 4\nS2:\nIndex: 1\nTerm: 1", "S1: 2 (term 4)\nS2: 1"),
        ("S1:\nIndex: 1\nTerm: 2\nState: down\nS2:\nIndex: 1\nTerm: 1", "S1: 2 (down)\nS2: 1"),
        ("index: 1 2\nterm: 3\nS1: 1 2\nS2: 1", "S1: 1 2 (term 3)\nS2: 1 (term 3)"),
        ("Server;Index;Term;Client\nS1;1;2;Ann\nS2;1;1;Bob", "S1: 2\nS2: 1"),
        ("S1: <1,1,put> <2,1,del> | S2: <1,1,put>", "S1: 1 1\nS2: 1"),
    ],
)
def test_logs_with_indexes_keep_their_other_facts(text, read):
    assert position_text(read_position(text)) == read


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("S1\nIndex 1 2\nTerm 1\nS2\nIndex 1\nTerm 1", "each index on line 2 needs one term"),
        ("S1\nIndex 1\nTerm 1 2\nS2\nIndex 1\nTerm 1", "each index on line 2 needs one term"),
        ("S1\nIndex 1 3\nTerm 1 1\nS2\nIndex 1\nTerm 1", "must count up"),
        ("S1\nIndex 1\nTerm 1\nS2\nIndex 2\nTerm 1", "line 5.*starts at index 2"),
        ("Server,Index,Term\nS1,1,N/A\nS2,1,1", "line 2.*whole numbers"),
        ('Server,Index,Term,Command\nS1,1,1,"put\nit"\nS1,2,3,del', "line 3.*needs a server"),
        ("S1: <2,3,put> <3,4,del>\nS2: <2,3,put>", "the term and which is the index"),
        ("S1: <1,1,put> <3,2,del>\nS2: <1,1,put> <2,3,del>", "the term and which is the index"),
        ("S1: <1,1,put>\nS2: <1,1,del>", "has a different command"),
        ("S1: (index=2, term=1)\nS2: -", "expected the entry at index 1"),
    ],
)
def test_entries_that_do_not_fit_are_refused_as_a_position(text, message):
    assert begins_like_position(text)
    with pytest.raises(TypedLogError, match=message):
        read_position(text)

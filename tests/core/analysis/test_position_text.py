"""Reading and writing positions."""

from random import Random

import pytest

from raftviz.core.analysis.position import Position
from raftviz.core.analysis.position_text import (
    BLANK_LINE,
    COUNTING_COLUMN,
    COUNTING_ROW,
    DASHED_PAIR,
    EMPTY_COLUMN,
    LEADING_TERM,
    NUMBERED_FOLLOWERS,
    ONE_LINE,
    UNNAMED_SERVER,
    UNUSUAL_FORM,
    begins_like_position,
    position_text,
    read_position,
)
from raftviz.core.analysis.typed_text import MistakeKind, TypedLogError
from raftviz.system.input_errors import ScriptError


@pytest.mark.parametrize(
    "text",
    [
        "1,1,2 | 1,3 | -",
        "1 1 2 / 1 3 / –",
        "[[1, 1, 2], [1, 3], []]",
        "S1: 1 1 2 S2: 1 3 S3:",
        "Server,1,2,3\n1,1,1,2\n2,1,3,\n3,,,",
        ",1,2,3\n0,1,1,2\n1,1,3,\n2,,,",
        "Node 1 2 3\n2 1 3\n1 1 1 2\n3",
        "id,entry_1,entry_2,entry_3,comment\n1,1,1,2,\n2,1,3,,\n3,,,,slow disk",
        "log term 1 2 3\nS1 1 1 2\nS2 1 3\nS3",
        "Term 1 2 3\n1: 1 1 2\n2: 1 3\n3:",
        "Follower 1  1 1 2\nFollower 2  1 3\nFollower 3",
        "Candidate 1  1 1 2\nFollower 1  1 3\nFollower 2  -",
        "Follower #1 - 1 1 2\nFollower #2 - 1 3\nFollower #3 - -",
        "1 | 1 1 2\n2 | 1 3\n3 | -",
        "S2: 1 3\r\nS1: 1 1 2\r\nS3:\r\n",
        "(a) 1 1 2\n(b) 1 3\n(c) empty",
        "- Server 1: [1][1][2]\n- Server 2: [1][3]\n- Server 3: []",
        "1 1 2\n1 3\n-",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t",
        "log index: 1 2 3\nt1 t1 t2\nt1 t3 -\n- - -",
        "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 3 | |\n| S3 | | | |",
        "| 1 | 2 | 3 |\n|:-:|:-:|:-:|\n| 1 | 1 | 2 |\n| 1 | 3 | |\n| - | - | - |",
        "(1,1,2), (1,3), ()",
        "S1: 1, 1 2\nS2: 1 3\nS3:",
        "S1: 1 1 (2)\nS2: 1 [3]\nS3:",
        "* S2: 1 3 | * S1: 1 1 2 | * S3:",
        "1 1 2 | 1 3 / -",
        "Server | Log\n1 1 2\n1 3\n-",
        "| | S1: 1 1 2 |\n| | S2: 1 3 |\n| | S3: |",
        "server log terms\n- 1 1 2\n- 1 3\n- empty",
        "(a) | | 1 1 2\n(b) | | 1 3\n(c) | |",
        "index,,1,2,3\nS1,,1,1,2\nS2,,1,3,\nS3,,,,",
        "S1\t\t1 1 2\nServer 2\t1 3\nS3",
        "    1 2 3\nS1: 1 1 2\nS2: **1** **3**\nS3:",
        "| - 1: 1 1 2 |\n| - 2: 1 3 |\n| - 3: - |",
        "follower | 1 1 2 | follower | 1 3 | follower | -",
        "| |1|,|1|,|2| |\n| |1|,|3| |\n| - |",
        "1-1-2 | 1-3 | -",
        "S1: term 1, term 1, term 2\nS2: term 1, term 3\nS3:",
        "*S1*: {1} {1} {2}\n*S2*: '1', '3'\n*S3*:",
        "Server S1: 1 1 2 (terms)\nServer S2: 1 3 (terms)\nServer S3:",
        "Server A: 1 1 2 | Server B: 1 3 | Server C: -",
        "log=1 1 2; log=1 3; log=[]",
        "* terms {1} {1} {2}\n* terms {1} {3}\n* terms -",
        "| node | slot 1 | slot 2 | slot 3 |\n|-|-|-|-|\n| A | 1 | 1 | 2 |\n| B | 1 | 3 | |\n| C | | | |",
        "1 2 3 log index\n1 1 2\n1 3\n-",
        "   1 2 3\n1: 1 1 2\n2: 1 3\n3:",
        "index: 1 2\nS1: 1 1 2\nS2: 1 3\nS3:",
        "index: 1 2 3 | S1: 1 1 2 | S2: 1 3 | S3:",
        "• S1: 1 1 2\n• S2: 1 3\n• S3: -",
        "- 1 1 2\n- 1 3\n- empty",
        "S1 - 1 1 2\nS2 - 1 3\nS3 - -",
        "1) 1 1 2\n2) 1 3\n3) -",
        "1. S1: 1, 1, 2.\n2. S2: 1, 3.\n3. S3: empty.",
        "# Homework 2 (10 points)\nThree servers have these logs:\nA=1 1 2\nB=1 3\nC=\nWho can lead?",
        "Ｓ₁：１、１、２\nS₂：1，3\nS₃：",
        "S1:\n1 1 2\nS2:\n1 3\nS3:",
        "S1 term: 1 1 2\nS2 term: 1 3\nS3 term: -",
        "S1: [1][1][2] S2: [1][3] S3: []",
        '{\n "S1": [1, 1, 2],\n "S2": [1, 3],\n "S3": []\n}',
        "Node 1 2 3\nA 1 1 2\nB 1 3\nC",
        '"Server","1","2","3"\n"S1","1","1","2"\n"S2","1","3",""\n"S3","","",""',
        'server,log\nS1,"1,1,2"\nS2,"1,3"\nS3,',
        "Index,S1,S2,S3,\n1,1,1,,\n2,1,3,,\n3,2,,,",
        "Index S1 S2 S3\n1 1 1 -\n2 1 3 -\n3 2 - -",
        "Follower1 1 1 2\nFollower2 1 3\nFollower3",
        "S1: [1:t1] [2:t1] [3:t2]\nS2: [1:t1] [2:t3]\nS3:",
        "\tS1: 1 1 2\nS2: 1 3\nS3:",
        "S1: [1a][1b][2c]\nS2: [1a][3d]\nS3:",
        "S1: 1:seat-4, 1:seat-7, 2:seat-9\nS2: 1:seat-4, 3:seat-2\nS3:",
        "Index;S1;S2;S3\n1;1;1;\n2;1;3;\n3;2;;",
        "┌────┬───┐\n│ S1 │ 1 │ 1 │ 2 │\n│ S2 │ 1 │ 3 │\n│ S3 │\n└────┴───┘",
        "S1: 1.1 1.2 2.3\nS2: 1.1 3.2\nS3:",
        "S1: 1.1 1.2 2.1\nS2: 1.1 3.1\nS3:",
        "S1: 1:1 2:1 3:2\nS2: 1:1 2:3\nS3:",
        "S1: [(1,1), (1,2), (2,3)]\nS2: [(1,1), (3,2)]\nS3: []",
        "S1: 1 a←7, 1 b←4, 2 a←5\nS2: 1 a←7, 3 b←6\nS3:",
        "S1: 1:a=7 1:no-op 2:a=5\nS2: 1:a=7 3:b=6\nS3:",
        "S1: a=7 (1), b=4 (1), a=5 (2)\nS2: a=7 (1), b=6 (3)\nS3:",
        'S1: (1, "A") (1, "B") (2, "C")\nS2: (1, "A") (3, "D")\nS3:',
    ],
)
def test_the_forms_of_exercises_give_the_same_logs(text):
    assert position_text(read_position(text)) == "S1: 1 1 2\nS2: 1 3\nS3: -"


@pytest.mark.parametrize(
    ("text", "unread"),
    [
        ("Exercise 3\nS1: 1 2\nS2: 1\nWho can lead?", ("Exercise 3", "Who can lead?")),
        ("(b) S1 fails after term 2 begins\nS1: 1 2\nS2: 1", ("(b) S1 fails after term 2 begins",)),
        ("The logs after a day: S1: 1 2; S2: 1", ("The logs after a day:",)),
        ("  1 2 <- log index\nS1: 1 2\nS2: 1", ("<- log index",)),
        ("S1: [1][2]  S2: [1]  ← on 1/2 of the servers", ("← on 1/2 of the servers",)),
        ("\t现在S1是第2个leader\n\tS1: 1 2\n\tS2: 1", ("现在S1是第2个leader",)),
        ("S1 1 2\nS2 1  (has been slow all day)", ("(has been slow all day)",)),
        ("S1: 1 2 <-- all are committed\nS2: 1", ("<-- all are committed",)),
        ("S1: 1 2 (commitIndex = 2)\nS2: 1", ("(commitIndex = 2)",)),
        ("S1: 1 2\ncommitIndex = 2\nS2: 1", ("commitIndex = 2",)),
        ("S1: 1 2\nS2: 1\nS1 lastApplied: 1", ("S1 lastApplied: 1",)),
        ("S1: 1 2\nS2: 1\nLeader commitIndex = 2", ("Leader commitIndex = 2",)),
        ("S1: votedFor=S2, commit=1, log=[1,2]\nS2: 1", ("votedFor=S2", "commit=1")),
        ("S1 (slow): 1 2\nS2: 1 (partitioned)", ("(slow)", "(partitioned)")),
        ("Server,Commit,1,2\nS1,1,1,2\nS2,1,1,", ("Commit",)),
        ("Logs\n1,2 | 1", ("Logs",)),
        ("After the crash\nRound 2\nS1: 1 2, S2: 1", ("After the crash", "Round 2")),
        ("Figure 8 (c): 1,2 | 1", ("Figure 8 (c):",)),
        ("S1 (candidate): 1 2\nS2: 1", ("candidate",)),
        ("S1: 1* 2\nS2: 1*", ("*",)),
        ("# S1: 1 2\n# S2: 1 ← slow", ("← slow",)),
        ("S1: 1 2   (wrote entry 2 in term 2)\nS2: 1", ("(wrote entry 2 in term 2)",)),
    ],
)
def test_prose_beside_the_logs_is_listed_as_unread(text, unread):
    assert read_position(text) == Position({1: (1, 2), 2: (1,)}, unread=unread)


@pytest.mark.parametrize(
    ("text", "doubts"),
    [
        ("1 2 3\n1 1\n1", (COUNTING_ROW,)),
        ("4 5\n4\n4 4\n4", (COUNTING_ROW,)),
        ("1 1\n\n1\n1", (BLANK_LINE,)),
        ("20 21 22\n3 3\n3 4", (COUNTING_ROW,)),
        ("S1*: 1 2\nS2: 1", (UNUSUAL_FORM,)),
        ("1\t1\t1\n2\t1\n3\t1", (COUNTING_COLUMN,)),
        ("Leader 1 2\nFollower 1 1\nFollower 2 1", (NUMBERED_FOLLOWERS,)),
        ("Follower 1 2\nFollower 2 2", (COUNTING_COLUMN,)),
        ("1,1,1\n2,1,1", (COUNTING_COLUMN,)),
        ("S1,4,1,2\nS2,4,1", (LEADING_TERM,)),
        ("S1: 1 1 2 (3)\nS2: 1 (3)", (UNUSUAL_FORM,)),
        ('S1,"1,2",3\nS2,"1,1",3', (UNUSUAL_FORM,)),
        ("S1 term 3 1 2\nS2 term 3 1", (UNUSUAL_FORM,)),
        ("terms: 1 2 3 | 1 1 | 1", (COUNTING_ROW,)),
        ("1 1\n1\n--", (BLANK_LINE,)),
        ("log: 1 1\nlog: 1\nlog:", (BLANK_LINE,)),
        ("1 1 2 1 3 1", (ONE_LINE,)),
        ("[1] [2], [1]", (ONE_LINE,)),
        ("1 | ---- | 1", (ONE_LINE,)),
        ("S1: 1\nS2: 1\nleader: -", (UNNAMED_SERVER,)),
        ("S1: 1\nS2: 1\nfollower: -", (UNNAMED_SERVER,)),
        ("S1,,1,2\nS2,,1", (EMPTY_COLUMN,)),
        ("S1: 1-3\nS2: 1", (DASHED_PAIR,)),
        ("S1: 1 2 3\nS2: 1 1\nS3: 1", ()),
        ("1 2 3 | 1 1 | 1", ()),
    ],
)
def test_only_text_with_a_second_meaning_gets_a_remark(text, doubts):
    assert read_position(text).doubts == doubts


@pytest.mark.parametrize(
    "top",
    [
        "leader for term 8: 1 4",
        "leader for term 8 1 4",
        "leader, term 8 1 4",
        "1 2\n1 4 leader for term 8",
    ],
)
def test_the_top_row_of_figure_7_names_a_leader_and_its_term(top):
    position = read_position(f"{top}\n(a) 1\n(b) 1 4")
    assert (position.leaders, position.terms) == ({1}, {1: 8})


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("1 2 | 1 | 1; highest term 3", "S1: 1 2\nS2: 1\nS3: 1\nhighest term 3"),
        ("1 2 | 1 | 1\nThe highest term is 3.", "S1: 1 2\nS2: 1\nS3: 1\nhighest term 3"),
        ("S1: 1\nS2: 1 (term 2)\ncurrent term: 3", "S1: 1 (term 3)\nS2: 1 (term 2)"),
        ("S2 has crashed.\nS1: 1\nS2: 1\nLeader: S1", "S1: 1 (leader)\nS2: 1 (down)"),
        ("S1 (F): 1\nS2 (L): 1 2", "S1: 1\nS2: 1 2 (leader)"),
        ("leader: 1 2, follower: 1", "S1: 1 2 (leader)\nS2: 1"),
        ("1 (term 1) | 1 (term 2) | - (down)", "S1: 1 (term 1)\nS2: 1 (term 2)\nS3: - (down)"),
        ("S1 1 (current term 1) S2 1 (leader)", "S1: 1 (term 1)\nS2: 1 (leader)"),
        ("1 (leader) | 1,1", "S1: 1 (leader)\nS2: 1 1"),
        ("S1: 1\nleader: 1 2\nS3: 1", "S1: 1\nS2: 1 2 (leader)\nS3: 1"),
        ("S1 term 3  1 2\nS2 currentTerm 2 1", "S1: 1 2 (term 3)\nS2: 1 (term 2)"),
        ("S1: term 1 | term 2 (term 3)\nS2: term 1", "S1: 1 2 (term 3)\nS2: 1"),
        ("S1:\n1\nS2:\n1 2 leader", "S1: 1\nS2: 1 2 (leader)"),
        ("S1 (F): 1, S2 (L): 1 2", "S1: 1\nS2: 1 2 (leader)"),
        ("| 1\n-----\n| 2 2\n| 3", "S1: 1\nS2: 2 2\nS3: 3"),
        ("1 2 | follower | 1", "S1: 1 2\nS2: -\nS3: 1"),
        ("currentTerm=4: -\nS2: 1", "S1: - (term 4)\nS2: 1"),
        ("follower: -\nS2: 1", "S1: -\nS2: 1"),
        (
            "terms: 1 2\n1 leader\n1 2 leader\n3 leader",
            "S1: 1 (leader)\nS2: 1 2 (leader)\nS3: 3 (leader)",
        ),
        ("1 2\n1 2 leader\n3 leader", "S1: 1 2\nS2: 1 2 (leader)\nS3: 3 (leader)"),
        ("    1\n1 leader\n2 leader\n3 leader", "S1: 1 (leader)\nS2: 2 (leader)\nS3: 3 (leader)"),
        ("- currentTerm=4: -\n- S2: 1", "S1: - (term 4)\nS2: 1"),
        ("logs - follower a: 1 2 - follower b: 1", "S1: 1 2\nS2: 1"),
        ("server log terms - (a): 1 2 - (b): 1", "S1: 1 2\nS2: 1"),
        ("| {1 2}\n-----\n| {1}", "S1: 1 2\nS2: 1"),
        ("| 1 2 -\n-----\n| 1 - -", "S1: 1 2\nS2: 1"),
        ("| (1) | (2)\n-----\n| 1 | 1\n| 1", "S1: 1 1\nS2: 1"),
        ("S1: 1 (leader, term 3, commit 1)\nS2: 1", "S1: 1 (leader, term 3)\nS2: 1"),
        ("S1-S3: 1\nS2 and S3 are down", "S1: 1\nS2: 1 (down)\nS3: 1 (down)"),
        ("1: -\n2: 1", "S1: -\nS2: 1"),
        ("\tS1\t1\t2\nS2\t1", "S1: 1 2\nS2: 1"),
        ("leader in term 4 (a): 1 / (b): 1", "S1: 1 (leader, term 4)\nS2: 1"),
        ("L: 1 2\nF1: 1", "S1: 1 2 (leader)\nS2: 1"),
        ("S1: 1 2   S1 is leader\nS2: 1", "S1: 1 2 (leader)\nS2: 1"),
        ("L: 1 2\nA: 1", "S1: 1 2 (leader)\nS2: 1"),
        ("Leader: 1 2\nS1: 1\nS2: -", "S1: 1\nS2: -\nS3: 1 2 (leader)"),
        ("Server | Term | Log\n1 | 3 | 1 2\n2 | 2 | 1", "S1: 1 2 (term 3)\nS2: 1 (term 2)"),
        ("S1\n term: 3\n log: [1]\nS2\n term: 2\n log: []", "S1: 1 (term 3)\nS2: - (term 2)"),
        ("log index 31 32\nS1: 4\nS2: 4 5", "index: 31 32\nS1: 4\nS2: 4 5"),
        ("    31 32\nS1: 4\nS2: 4  5", "index: 31 32\nS1: 4\nS2: 4 5"),
    ],
)
def test_what_a_text_says_besides_the_terms_is_kept(text, read):
    assert position_text(read_position(text)) == read


@pytest.mark.parametrize(
    "position",
    [
        Position({1: (12,), 2: (), 3: (1, 2)}, {1: 12}, frozenset({1}), frozenset({3})),
        Position({1: (1, 1, 4), 2: (1, 1), 3: (1, 1, 5, 5)}, highest_term=6, assumed=2),
    ],
)
def test_a_written_position_is_read_again(position):
    assert read_position(position_text(position)) == position


@pytest.mark.parametrize(
    "line", ["7", "2 2", "epoch = 2", "Dora: 1", "Leader: 2", "S2 is dead", "4)"]
)
@pytest.mark.parametrize("at", range(4))
def test_a_line_without_a_known_form_is_neither_dropped_nor_a_server(line, at):
    lines = ["S1: 1 1 2", "S2: 1 1", "S3: 1 3"]
    lines.insert(at, line)
    with pytest.raises(ScriptError) as refusal:
        read_position("\n".join(lines))
    assert refusal.value.line


@pytest.mark.parametrize(
    ("text", "is_meant"),
    [
        ("Exercise 3\nS1: 1 1\nS2: 1 two", True),
        ("index 4 5\nS1: 1 one", True),
        ("Server 1 2 Term\nS1 1 2 4\nS2 1 4", True),
        ("time,node,index,term,event\n10,1,1,2,appended\n12,2,1,2,appended", False),
        ("node,term,event\n1,2,elected", False),
        ("# A crash\ncluster 5\ncrash S1", False),
        ("12:00:01 S1 became leader", False),
    ],
)
def test_pasted_text_is_a_position_if_its_first_row_is_a_log(text, is_meant):
    assert begins_like_position(text) is is_meant


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "there are no logs"),
        ("1 | 112", "column 5: “112” could be one term or several"),
        ("S1: 1\nS2: 1 two", "line 2, column 7: expected an entry's term"),
        ("1 | 1.5", "found “1.5”"),
        ("1 | -1", "found “-1”"),
        ("1 | 0", "from 1 to 999"),
        ("1,,2 | 1", "an entry is missing"),
        ("1 - 2 | 1", "an entry is missing"),
        ("S3-S1: 1", "isn't a range of servers"),
        ("S1, S2: 1\nS2: 1", "S2 appears twice"),
        ("S1 [T3] 1 1\nS2 [T3] 1", "could be the current term"),
        ("Server,Role,Term\nS1,leader,3\nS2,follower,3", "has no logs"),
        ("Server,Term,1,2\nS1,4,,2\nS2,4,1,", "an entry is missing"),
        ("1 || 1", "a log is missing"),
        ("S1: 1\nS3: 1", "S2's log is missing"),
        ("S1: 1\nS1: 1", "S1 appears twice"),
        ("1 2 3\n1 1\n1 1\n1", "could be the indexes or a log"),
        ("index 10 12\nS1: 3 3", "the indexes must count up"),
        ("index 0 1\nS1: 3 3", "logs start at index 1"),
        ("index 4 5\nS1: 3 3 3", "line 2, column 9: this entry has no index"),
        ("index 1 2 3\nS1    1 1 2\nS2        2", "line 3, column 11: an entry is missing"),
        ("S1\t\t1\t2\nS2\t1", "an entry is missing"),
        ("S1,,2\nS2,1", "an entry is missing"),
        ("index,1,2,3\nS1,,1,2\nS2,,1", "an entry is missing"),
        ("S1,,1,,2\nS2,,1", "line 1, column 6: an entry is missing"),
        ("    1 2 3\nS1: 1 1 2\nS2:   **2**", "an entry is missing"),
        ("S1: 1\nS2: 1\n- term 3", "name all the logs the same way"),
        ("S1: … 4 4\nS2: … 4", "how many entries the dots stand for"),
        ("1,2\n1,\n,", "line 3, column 1: this line could be an empty log"),
        ("(1,1), (1,2), (2,3)", "each pair could be a log or an entry"),
        ("1 1 2, 1 1, 1 3", "use the same separator"),
        ("S1: 1 1, 1 2, 2 3", "use the same separator"),
        ("S1: 1-1 2-1", "use the same separator"),
        ("1;2 | 1;2 | 1", "use the same separator"),
        ("1 1 2   1 1   1", "could be one log or several"),
        ("1 2 | 1 | term 3", "this term has no log"),
        ("Server Term Log\nS1 1 1 1\nS2 1 1", "doesn't match the columns"),
        ("Server Term Log\nS1 3 1 2\nS2 3 1", "doesn't match the columns"),
        ("S1: 1 2 old leader\nS2: 1", "found “old”"),
        ("S1: (snapshot up to 5) 1 2\nS2: 1", "found “snapshot”"),
        ("S1: 1 (write x)  2 (write y)\nS2: 1", "found “write”"),
        ("0 1 2\n1 1\n1", "could be the indexes or a log"),
        ("S1: 1.1 2.1\nS2: 1.1", "can't tell which number is the term"),
        ("S1: 1:a 2:b 3:c\nS2: 1:a", "can't tell which number is the term"),
        ("S1: 4:t1 9:t1\nS2: 4:t1", "can't tell which number is the term"),
        ("S1: 1:x=1\nS2: 1:x=2", "entry 1 from term 1 has a different command"),
        ("S1: 1₁ 1₂\nS2: 1₁", "found “1₁”"),
    ],
)
def test_text_that_is_no_position_is_not_guessed(text, message):
    with pytest.raises(ScriptError, match=message):
        read_position(text)


@pytest.mark.parametrize(
    "text",
    [
        "Server,Term,1,2\nS1,4,1,2\nS2,3,1,",
        "Server,Term,1,2\nS1,4,1,2.0\nS2,3,1,",
        "Node;1;2;currentTerm\n1;1;2;4\n2;1;;3",
        "Server Term 1 2\nS1 4 1 2\nS2 3 1",
        "Server    1  2  Term\nServer 1  1  2  4\nServer 2  1     3",
        "    term  1 2\nS1  4     1 2\nS2  3     1",
        "\t\tLog index\t\nServer\tTerm\t1\t2\nS1\t4\t1\t2\nS2\t3\t1\t",
        "Server,Status,Term,Log,\nS1,up,4,1,2\nS2,up,3,1,",
        "Index,S1,S2\n1,1,1\n2,2,\nTerm,4,3",
    ],
)
def test_the_header_tells_the_current_term_from_the_entries(text):
    assert position_text(read_position(text)) == "S1: 1 2 (term 4)\nS2: 1 (term 3)"


@pytest.mark.parametrize("between", ["\n", " | "])
@pytest.mark.parametrize(
    "names", ["S1, S2", "S1 and S2", "S1/S2", "S1–S2", "Servers 1, 2", "A & B"]
)
def test_servers_can_share_a_row(names, between):
    assert read_position(f"{names}: 1 2{between}S3: 1").logs == {1: (1, 2), 2: (1, 2), 3: (1,)}


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("S1: 1 two", MistakeKind.WRONG_FORM),
        ("S1: 1 - 2", MistakeKind.MISSING_ENTRY),
        ("Server 1 2 Term\nS1 1 2 4\nS2 1 4", MistakeKind.TWO_MEANINGS),
        ("Term,1,2\n1,1,1\n2,1,2", MistakeKind.TWO_MEANINGS),
    ],
)
def test_an_error_has_its_kind(text, kind):
    with pytest.raises(TypedLogError) as refusal:
        read_position(text)
    assert refusal.value.kind is kind


@pytest.mark.slow
def test_random_positions_with_notes_are_read_as_they_were_written():
    chance = Random(1)
    for _ in range(300):
        name = chance.choice(["", "S{0}: ", "({1}) ", "Server {0}: "])
        log_form, note_form = chance.choice(["{}", "[{}]"]), chance.choice([" {}", " ({})"])
        rows, wanted = [], []
        for server, letter in enumerate("abc", 1):
            log = " ".join(sorted(chance.choices("456", k=chance.randint(0, 2))))
            note = chance.choice(["", "", "leader", "down", "term 7", "leader, term 7"])
            typed = log_form.format(log) if log else chance.choice(["-", "empty", "[]"])
            rows.append(name.format(server, letter) + typed + note_form.format(note) * bool(note))
            wanted.append(f"S{server}: {log or '-'}" + f" ({note})" * bool(note))
        text = chance.choice([" | ", " / ", "; ", "\n"]).join(rows)
        assert position_text(read_position(text)) == "\n".join(wanted), text

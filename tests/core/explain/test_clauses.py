"""How clauses agree with their servers, are joined, and lose their reasons."""

import pytest

from raftviz.core.explain.event_words.clauses import EventClause, Voice, join_clauses, shared
from raftviz.raft.addresses import STANDARD_NAMING
from raftviz.raft.sentences import say, split_reason

VOICE = Voice(STANDARD_NAMING, you=5)


def by(server, predicate, **values):
    return EventClause((server,), "{me} " + predicate, values)


@pytest.mark.parametrize(
    ("servers", "text"),
    [
        ([1], "S1 saves its vote."),
        ([2, 1], "S1 and S2 save their votes."),
        ([5], "You save your vote."),
    ],
)
def test_a_shared_clause_agrees_with_its_servers(servers, text):
    clauses = shared(by(server, "{saves|save} {its} vote{s}") for server in servers)
    assert str(VOICE.tell(*clauses)) == text


def test_clauses_with_different_values_are_not_shared():
    assert len(shared(by(server, "is in {term}", term=server) for server in (1, 2))) == 2


@pytest.mark.parametrize(
    ("clauses", "text"),
    [
        ([by(1, "won"), by(1, "sent"), by(1, "crashed")], "S1 won, sent, and crashed."),
        ([by(1, "asked"), by(2, "voted"), by(1, "won")], "S1 asked. S2 voted. S1 won."),
        ([by(1, "won <because> it asked"), by(1, "sent")], "S1 won because it asked. It sent."),
        (
            [by(1, "won <because> {other} voted", other=VOICE.names(2)), by(1, "sent")],
            "S1 won because S2 voted. S1 sent.",
        ),
        ([], ""),
    ],
)
def test_clauses_keep_their_order_and_a_clear_subject(clauses, text):
    assert str(VOICE.tell(*clauses)) == text


def test_a_comma_joins_clauses_with_different_subjects():
    joined = join_clauses([VOICE.phrase(by(1, "asked")), VOICE.phrase(by(2, "voted"))])
    assert (str(joined), joined.servers) == ("S1 asked, and S2 voted", {1, 2})


@pytest.mark.parametrize(
    "template", ["S1 won <because> {other} voted.", "S1 won[ <because> {other} voted]."]
)
def test_a_reason_takes_its_servers_with_it(template):
    fact, reason = split_reason(say(template, other=VOICE.names(2)))
    assert (str(fact), fact.servers, str(reason), reason.servers) == (
        "S1 won.",
        set(),
        "S2 voted",
        {2},
    )


@pytest.mark.parametrize(
    ("predicates", "text"),
    [
        (["won", "sent"], "S1 won and sent"),
        (["asked S2 and S3", "won"], "S1 asked S2 and S3, and won"),
        (["won <because> it asked", "sent"], "S1 won because it asked, and sent"),
        (["voted", "was behind, <so> it refused"], "S1 voted and refused because it was behind"),
    ],
)
def test_two_predicates_get_a_comma_only_after_a_list_or_a_reason(predicates, text):
    assert str(join_clauses([VOICE.phrase(by(1, words)) for words in predicates])) == text


@pytest.mark.parametrize(("servers", "text"), [([1], "S1's log grew."), ([5], "Your log grew.")])
def test_a_possessive_agrees_with_the_reader(servers, text):
    told = VOICE.tell(EventClause(tuple(servers), "{me}'s log grew"))
    assert (str(told), told.servers) == (text, {*servers})


@pytest.mark.parametrize(
    ("servers", "template", "fact", "reason"),
    [
        ([1], "{me} was behind, <so> it refused.", "S1 refused.", "it was behind"),
        ([1, 2], "{me} were behind, <so> they refused.", "S1 and S2 refused.", "they were behind"),
        ([5], "{me} were behind, <so> you refused.", "You refused.", "you were behind"),
        ([1], "The log was short, <so> {me} refused.", "S1 refused.", "The log was short"),
    ],
)
def test_a_reason_that_comes_first_leaves_the_name_to_the_fact(servers, template, fact, reason):
    parts = split_reason(say(template, me=VOICE.names(*servers)))
    assert [*map(str, parts)] == [fact, reason]
    assert parts[0].servers == {*servers}


def test_a_reason_that_comes_first_is_joined_with_so():
    assert str(VOICE.tell(by(1, "was behind, <so> it refused"))) == "S1 was behind, so it refused."


def test_a_hidden_idea_in_a_reason_that_comes_first_leaves_the_fact():
    sentence = say("{me} saw a higher <term>, <so> it stepped down.", me=VOICE.names(1))
    assert str(sentence.without("terms")) == "S1 stepped down."


@pytest.mark.parametrize("command", ["x because y", "x, so it is y"])
def test_the_text_of_a_command_is_no_reason(command):
    sentence = say("S1 appended {command}.", command=command)
    fact, reason = split_reason(sentence)
    assert (fact, str(reason)) == (sentence, "")

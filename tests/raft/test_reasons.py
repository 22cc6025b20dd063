"""Tests that each reason has a section and a complete sentence with the values of the event."""

import re
from string import Formatter

import pytest

from raftviz.core.reason_words.table import reason_sentence, words_for
from raftviz.raft import reasons as why
from raftviz.raft.addresses import name, names
from raftviz.raft.cluster import Cluster
from raftviz.raft.phrases import members_words
from raftviz.raft.reasons import RAFTVIZ_RULE, Explanation, Reason
from raftviz.raft.server import Server
from raftviz.raft.state_machine import command_words
from raftviz.raft.transition import Transition
from tests.raft.builders import (
    PLAIN,
    THREE,
    append,
    append_refusal,
    append_success,
    compact,
    leader,
    receive,
    server,
)
from tests.raft.random_interleavings import play
from tests.raft.reason_examples import (
    ONE_OF_EACH,
    REASONS,
)
from tests.random_runs import runs


@pytest.mark.parametrize("key", REASONS)
def test_a_reason_has_an_id_a_section_and_a_complete_sentence(key: str) -> None:
    reason = REASONS[key]
    assert re.fullmatch("[a-z]+(_[a-z]+)*", reason.id)
    section = r"(dissertation )?§\d+(\.\d+)*|dissertation Appendix B\.2"
    assert re.fullmatch(f"({section})(, ({section}))*|{RAFTVIZ_RULE}", reason.section)
    for sentence in filter(None, (words_for(reason).sentence, words_for(reason).exception)):
        assert sentence.endswith(".")
        assert "  " not in sentence


@pytest.mark.parametrize("key", REASONS)
def test_each_reason_names_a_server(key: str) -> None:
    assert {"me", "other"} & _fields(REASONS[key])


def test_the_names_of_servers_and_clients_start_with_s_and_c() -> None:
    assert [name(3), name(-1), name(0)] == ["S3", "C1", "none"]
    assert [names(s) for s in ([], [2], [3, 1], (4, 1, 2))] == [
        "none",
        "S2",
        "S1 and S3",
        "S1, S2 and S4",
    ]


def _fields(reason: Reason) -> set[str]:
    return {
        field for _, field, _, _ in Formatter().parse(words_for(reason).template("usual")) if field
    }


def _check_sentences(transition: Transition) -> None:
    assert transition.because, "a transition without a reason"
    for because in transition.because:
        _check_sentence(because)


def _check_sentence(because: Explanation) -> None:
    sentence = reason_sentence(because)
    assert not re.search(r"[{}]|None|frozenset|\(\)", sentence), sentence
    assert sentence[0].isupper(), sentence
    # Servers are S1 … and never bare numbers where a name belongs.
    fields = _fields(because.reason) if "exception" not in because.values else set()
    for key in {"me", "other", "leader", "voted_for"} & fields:
        assert name(int(str(because.values[key]))) in sentence


@pytest.mark.parametrize("seed", range(runs(6, 500)))
def test_each_sentence_of_a_long_simulation_is_complete(seed: int) -> None:
    seen: set[str] = set()

    def read(_: Server, transition: Transition) -> None:
        _check_sentences(transition)
        seen.update(because.reason.id for because in transition.because)

    options = PLAIN if seed % 3 == 0 else None
    play(Cluster.of_size(3, options), seed, 200, read)
    assert len(seen) > 5


REASONS_WITHOUT_EXAMPLE = {"ALREADY_DURABLE", "FIRED_TOO_LATE"}


@pytest.mark.parametrize("key", ONE_OF_EACH)
def test_each_event_has_the_expected_reason_and_a_complete_sentence(key: str) -> None:
    transition = ONE_OF_EACH[key]
    assert REASONS[key] in [because.reason for because in transition.because]
    _check_sentences(transition)


def test_the_sentence_about_a_missing_first_chunk_contains_no_offset() -> None:
    (because,) = ONE_OF_EACH["CHUNK_MISSING"].because
    assert because.values["offset"] == 0
    assert "0" not in reason_sentence(because)


def test_one_entry_is_not_described_as_several() -> None:
    for first in (
        receive(THREE, server(4), 2, append(4, (1, 4))),
        receive(THREE, leader(4, (4,)), 2, append_success(4, 1)),
        compact(THREE, server(4, (1,), commit=1)),
    ):
        sentences = [reason_sentence(because) for because in first.because]
        assert any("entry 1" in sentence for sentence in sentences)
        assert not any("all entries" in sentence for sentence in sentences)
    several = reason_sentence(compact(THREE, server(4, (1, 2), commit=2)).because[0])
    assert "all entries up to entry 2" in several


def test_the_owner_of_a_lock_is_not_described_as_locked() -> None:
    assert command_words("lock C1") == "lock for C1"
    assert command_words("unlock C1") == "unlock by C1"
    assert command_words("x=1") == "x=1"


def test_a_command_that_deletes_a_value_does_not_seem_to_be_cut_off() -> None:
    assert command_words("x=") == command_words("del x") == "delete x"


def test_the_members_are_separated_by_words_and_commas() -> None:
    assert members_words("S1 S2 S3") == "S1, S2 and S3"
    assert members_words("S1") == "S1"
    assert members_words("S1 S2 + learner S3") == "S1 and S2, plus S3 without a vote"
    both = "the old members (S1 and S2) and the new members (S2 and S3)"
    assert members_words("S1 S2 → S2 S3") == both


def test_each_reason_has_an_example_in_this_file() -> None:
    assert REASONS.keys() - ONE_OF_EACH.keys() <= REASONS_WITHOUT_EXAMPLE


def test_a_duplicate_rejection_has_the_reason_nothing_new() -> None:
    first = receive(THREE, leader(4, (3, 3)), 2, append_refusal(4, 1))
    again = receive(THREE, first.server, 2, append_refusal(4, 1))
    assert [because.reason for because in again.because] == [why.NOTHING_NEW]
    _check_sentences(again)

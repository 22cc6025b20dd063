"""Tests of the log. Several versions of a log share an array, but do not affect each other."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.quorum import Configuration
from tests.raft.builders import entries, entry, terms


def test_the_last_index_and_term_of_an_empty_log_are_0() -> None:
    assert (Log().last_index, Log().last_term, len(Log())) == (0, 0, 0)
    assert Log().term_at(0) == 0


def test_a_reversed_log_begins_with_its_last_entry() -> None:
    assert [*reversed(Log.of_terms(1, 2))] == [entry(2, 2), entry(1, 1)]


def test_the_first_entry_of_a_log_has_index_1() -> None:
    log = Log.of_terms(1, 2)
    assert log[1] == entry(1, 1)
    with pytest.raises(IndexError):
        log[0]
    with pytest.raises(IndexError):
        log[3]


def test_term_at_returns_none_outside_the_log() -> None:
    log = Log.of_terms(1, 2)
    assert [log.term_at(index) for index in (-1, 0, 1, 2, 3)] == [None, 0, 1, 2, None]


def test_a_slice_includes_both_ends_and_skips_missing_indexes() -> None:
    log = Log.of_terms(1, 2, 3)
    assert [e.index for e in log.slice(2, 3)] == [2, 3]
    assert [e.index for e in log.slice(0, 9)] == [1, 2, 3]
    assert log.slice(3, 2) == ()


def test_entries_must_have_consecutive_indexes() -> None:
    with pytest.raises(ValueError, match="expected entry 1, but found entry 2"):
        Log([entry(2, 1)])
    with pytest.raises(ValueError, match="cannot append entry 3 after entry 1"):
        Log.of_terms(1).append([entry(3, 1)])


def test_appending_or_deleting_no_entries_returns_the_same_log() -> None:
    log = Log.of_terms(1)
    assert log.append(()) is log
    assert log.truncate_from(2) is log


def test_appending_and_truncating_do_not_change_the_original_log() -> None:
    log = Log.of_terms(1, 2, 2)
    shorter = log.truncate_from(2)
    other = shorter.append(entries(2, (3, 3, 3)))
    assert terms(log) == [1, 2, 2]
    assert terms(shorter) == [1]
    assert terms(other) == [1, 3, 3, 3]


def test_different_continuations_of_a_log_do_not_affect_each_other() -> None:
    log = Log.of_terms(1)
    first, two = log.append(entries(2, (2,))), log.append(entries(2, (3,)))
    assert (terms(log), terms(first), terms(two)) == ([1], [1, 2], [1, 3])
    assert terms(first.append(entries(3, (4,)))) == [1, 2, 4]
    assert terms(two.append(entries(3, (5,)))) == [1, 3, 5]


def test_appending_entries_does_not_copy_the_log() -> None:
    """Otherwise, the memory of a simulation would grow with the square of its length."""
    log = Log.of_terms(1)
    longer = log.append(entries(2, (1, 1)))
    assert longer._array is log._array


def test_a_log_finds_the_first_and_last_index_of_a_term() -> None:
    log = Log.of_terms(1, 2, 2, 2, 4)
    assert [log.first_index_of_term_at(index) for index in (1, 2, 4, 5)] == [1, 2, 2, 5]
    assert [log.last_index_of_term(term) for term in (1, 2, 3, 4, 5)] == [1, 4, None, 5, None]
    assert Log().last_index_of_term(1) is None


def test_the_indexes_of_a_log_continue_after_its_snapshot() -> None:
    log = Log(entries(6, (3, 3)), 5, 2)
    assert (len(log), log.last_index, log.last_term) == (2, 7, 3)
    assert [log.term_at(index) for index in (4, 5, 6, 7, 8)] == [None, 2, 3, 3, None]
    assert [e.index for e in log.slice(1, 99)] == [6, 7]
    with pytest.raises(IndexError):
        log[5]


def test_a_log_without_entries_ends_at_the_end_of_its_snapshot() -> None:
    log = Log((), 5, 2)
    assert (len(log), log.last_index, log.last_term, log.term_at(5)) == (0, 5, 2, 2)
    assert terms(log.append(entries(6, (4,)))) == [4]


def test_entries_in_a_snapshot_cannot_be_deleted() -> None:
    log = Log(entries(6, (3, 3)), 5, 2)
    assert log.truncate_from(6) == Log((), 5, 2)
    with pytest.raises(ValueError, match="in a snapshot"):
        log.truncate_from(5)


def test_the_first_index_of_a_term_is_after_the_snapshot() -> None:
    log = Log(entries(6, (3, 3)), 5, 3)
    assert log.first_index_of_term_at(7) == 6
    assert log.last_index_of_term(3) == 7
    assert log.last_index_of_term(2) is None
    assert Log(entries(6, (4,)), 5, 3).last_index_of_term(3) == 5


def test_a_log_with_a_snapshot_can_be_truncated_and_continued() -> None:
    log = Log(entries(6, (3, 3, 3)), 5, 2)
    other = log.truncate_from(7).append(entries(7, (4, 4)))
    assert [(e.index, e.term) for e in other] == [(6, 3), (7, 4), (8, 4)]
    assert terms(log) == [3, 3, 3]


# Comparison with a list


def _model_slice(model: list[Entry], base: int, first: int, last: int) -> tuple[Entry, ...]:
    return tuple(e for e in model if max(first, base + 1) <= e.index <= last)


@pytest.mark.slow
@given(data=st.data(), base=st.integers(0, 3))
def test_each_version_of_a_log_behaves_like_a_separate_list(data: st.DataObject, base: int) -> None:
    """Appending to a version or truncating it does not change any other version."""
    views: list[tuple[Log, list[Entry]]] = [(Log((), base, min(base, 1)), [])]
    for serial in range(data.draw(st.integers(1, 15))):
        log, model = data.draw(st.sampled_from(views))
        last = base + len(model)
        if data.draw(st.booleans()):
            count = data.draw(st.integers(0, 3))
            new = [
                Entry(i, 1 + serial // 4, Command(f"x={serial}"))
                for i in range(last + 1, last + 1 + count)
            ]
            views.append((log.append(new), model + new))
        else:
            index = data.draw(st.integers(base + 1, last + 2))
            views.append((log.truncate_from(index), model[: index - base - 1]))
    for log, model in views:
        assert list(log) == model
        assert (len(log), log.last_index) == (len(model), base + len(model))
        assert log.last_term == (model[-1].term if model else min(base, 1))
        assert [log[e.index] for e in model] == model
        assert [log.term_at(e.index) for e in model] == [e.term for e in model]
        first, until = data.draw(st.tuples(st.integers(0, 9), st.integers(0, 9)))
        assert log.slice(first, until) == _model_slice(model, base, first, until)
        other, theirs = data.draw(st.sampled_from(views))
        _compare(log, model, other, theirs)


def _compare(log: Log, model: list[Entry], other: Log, theirs: list[Entry]) -> None:
    agree = 0
    while agree < min(len(model), len(theirs)) and model[agree] == theirs[agree]:
        agree += 1
    # An index agrees if all up to it does, so the count from the start is the highest.
    assert log.last_common_index(other) - log.snapshot_index == agree
    assert (log == other) == (model == theirs)
    if log == other:
        assert hash(log) == hash(other)


def test_a_separate_log_is_equal_but_lacks_replaced_entries_in_memory() -> None:
    log = Log.of_terms(1, 1, 2, 2).compact(2)
    separate = log.without_shared_memory()
    assert separate == log
    assert terms(separate) == [2, 2]
    assert log.slice_with_compacted(1, 4) != separate.slice_with_compacted(1, 4)
    assert separate.append(entries(5, [3])) == log.append(entries(5, [3]))


CHANGED = Log.of_terms(1).append((Entry(2, 1, configuration=Configuration((1, 2))),))


def test_a_configuration_applies_from_its_own_entry_on() -> None:
    assert [CHANGED.configuration_at(index) for index in (1, 2)] == [None, CHANGED.configuration]


def test_a_snapshot_that_ends_with_a_configuration_contains_it_once() -> None:
    assert CHANGED.compact(2).configurations == CHANGED.configurations


def test_no_entry_is_from_term_0() -> None:
    assert Log.of_terms(1).last_index_of_term(0) is None


def test_a_slice_with_compacted_entries_skips_the_entries_that_left_the_memory() -> None:
    log = Log.of_terms(1, 1, 1).compact(1).without_shared_memory()
    assert log.slice_with_compacted(1, 3) == entries(2, (1, 1))


def test_only_a_log_without_a_snapshot_is_shown_as_the_call_that_creates_it() -> None:
    log = Log.of_terms(1, 2)
    assert repr(log) == "Log.of_terms(1, 2)"
    assert "of_terms" not in repr(log.compact(1))


def test_a_log_keeps_its_entries_if_it_leaves_the_shared_memory_twice() -> None:
    log = Log.of_terms(1, 1, 2, 2).compact(1).without_shared_memory().compact(2)
    assert tuple(log.without_shared_memory()) == entries(3, (2, 2))


def test_a_log_keeps_its_entries_when_it_releases_memory_twice() -> None:
    log = Log.of_terms(1, 2, 3, 4, 5)
    released = log.compact(1).without_shared_memory().compact(2).without_shared_memory()
    assert tuple(released) == log.slice(3, 5)
    assert released.slice_with_compacted(1, 5) == log.slice(3, 5)

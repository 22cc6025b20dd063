"""Tests that a recording can contain texts in any language."""

import re

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from raftviz.core.scenario.action_grammar import act_from_text
from raftviz.core.sim.actions.apply import perform
from raftviz.core.sim.history import Recording
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.server import Persistent
from raftviz.system.text_rules import name_fault, without_control_characters
from tests.core.recordings.recording_builder import (
    assert_same_histories,
    read_bytes,
    write_recording,
)
from tests.core.sim.worlds import a_world, do, run
from tests.system.unicode_samples import EMOJI, PERSIAN, SINHALA

TEXT = st.text(max_size=300)
RESERVED = re.compile(r"[SC]\d+|nobody|network")
NAME = st.text(max_size=60).filter(lambda it: not name_fault(it) and not RESERVED.fullmatch(it))
WORD = st.text(min_size=1).filter(lambda it: it.split() == [it] and "=" not in it)
TYPED = st.text(max_size=100).filter(lambda it: '"' not in it)


@pytest.mark.long
@given(
    title=TEXT,
    note=TEXT,
    branch=NAME,
    servers=st.lists(NAME, min_size=3, max_size=3, unique=True),
    command=TEXT,
    key=WORD,
    value=WORD,
    typed=TYPED,
)
@example(
    title="Élection\N{NO-BREAK SPACE}: " + 100 * EMOJI,
    note="First line.\n\nThird line.",
    branch=PERSIAN,
    servers=[SINHALA, "節点\u3000三", "a b"],
    command=f"append x {'long' * 5_000}",
    key=EMOJI,
    value="\u202eabc",
    typed="x=\x1b[2J",
)
def test_raftviz_can_read_all_texts_that_it_writes(
    title: str,
    note: str,
    branch: str,
    servers: list[str],
    command: str,
    key: str,
    value: str,
    typed: str,
) -> None:
    log = Log([Entry(1, 1, Command(command)), Entry(2, 1, Command(f"{key}={value}"))])
    world = a_world(3, start=dict.fromkeys((1, 2, 3), Persistent(1, 0, log)))
    history = world.history
    history.recording = Recording(dict(enumerate(servers, 1)), frozenset(), complete=True)
    history.root.label.name, history.root.label.note = branch, note
    do(world, "timeout S1")
    run(world, 40)
    perform(world, act_from_text(f'request "{typed}"', 3))
    run(world, 60)
    assert world.hosts[1].server.replica.values[key] == value

    found = read_bytes(write_recording(history, title))

    assert_same_histories(found.history, history)
    assert found.history.recording == history.recording
    assert found.title == without_control_characters(title)

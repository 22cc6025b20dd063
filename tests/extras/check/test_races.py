"""The reports of Go's race detector become sentences about the lab's lines."""

import threading
from pathlib import Path

from raftviz.extras.check.go_lab import races
from raftviz.extras.check.program import ProgramError, Trouble
from raftviz.extras.check.situations.outcome import Result
from tests.extras.check.go_labs import GO_RAFT

PACKAGE = Path("/lab/src/raft")

REPORT = """==================
WARNING: DATA RACE
Write at 0x00c0001 by goroutine 21:
  6.5840/raft.(*Raft).seeTerm()
      /lab/src/raft/raft.go:170 +0x84
  6.5840/raft.(*Raft).AppendEntries()
      /lab/src/raft/replication.go:20 +0x9c

Previous read at 0x00c0001 by goroutine 9:
  encoding/gob.encInt()
      /go/src/encoding/gob/encode.go:188 +0x1c
  6.5840/raft.(*Raft).sendEntries()
      /lab/src/raft/replication.go:77 +0x2d

Goroutine 21 (running) created at:
  6.5840/raft.Make()
      /lab/src/raft/raft.go:70 +0x3e
==================
"""


def test_a_race_names_the_innermost_line_of_the_lab_for_each_access():
    [race] = races.races_in(REPORT, PACKAGE)
    assert race.index("replication.go:77") < race.index("raft.go:170")


def test_a_race_with_an_access_outside_the_lab_is_left_out():
    report = REPORT.replace("raft/replication.go:77", "raftviz/driver/server.go:77")
    assert not [*races.races_in(report, PACKAGE)]


def test_a_race_with_an_access_in_make_is_left_out():
    assert not [*races.races_in(REPORT.replace("(*Raft).AppendEntries", "Make"), PACKAGE)]


def test_without_a_race_detector_the_lab_is_not_judged(monkeypatch):
    def build(*_, **__):
        raise ProgramError(Trouble.MISSING, "No compiler.")

    monkeypatch.setattr(races, "build", build)
    [outcome] = races.find_races(GO_RAFT, threading.Event())[races.RACES]
    assert (outcome.result, outcome.sentence) == (Result.NOT_REACHED, "No compiler.")

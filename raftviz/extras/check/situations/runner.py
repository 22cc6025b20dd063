"""Run a situation once."""

from contextlib import closing

import attrs

from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.dialect.translator import Translator
from raftviz.extras.check.program import Program, ProgramError, Trouble
from raftviz.extras.check.situations.actions import NothingSavedError
from raftviz.extras.check.situations.catalog import Situation, parse_step
from raftviz.extras.check.situations.other_servers import FIRST_TERM
from raftviz.extras.check.situations.outcome import (
    MistakeError,
    NotReachedError,
    Result,
    SituationOutcome,
)
from raftviz.extras.check.situations.probe import probe
from raftviz.extras.check.situations.situation_network import TESTED, Pace, SituationNetwork
from raftviz.extras.check.transcript import EventKind, Transcript

_INPUTS = (EventKind.DELIVER, EventKind.RESTART, EventKind.WRITE)

_UNFINISHED = "The program doesn't save its state yet, so raftviz didn't restart it."


def run_situation(
    situation: Situation, program: Program, dialect: Dialect, pace: Pace
) -> SituationOutcome:
    """Put a new copy of the program into a situation, and probe it. Raises CheckCancelledError."""
    size, begin = situation.size, None
    result, sentence, error, mistake = Result.PASSED, "", None, MistakeError()
    with closing(program.open(size)) as group:
        trial = SituationNetwork(group, Translator(program, dialect, size), size, pace)
        try:
            group.start(TESTED)
            for line in _opening(dialect, situation, pace):
                parse_step(line).perform(trial)
            begin = len(trial.events)
            for step in situation.steps:
                step.perform(trial)
                trial.probe = None
            end = len(trial.events)
            probe(trial)
            del trial.events[end:]
        except MistakeError as found:
            result, mistake = Result.FAILED, found
            sentence = _sentence(situation, trial, mistake)
        except NothingSavedError:
            result, error = Result.TROUBLE, ProgramError(Trouble.UNFINISHED, _UNFINISHED)
        except NotReachedError as obstacle:
            result, sentence = Result.NOT_REACHED, f"The server {obstacle}."
        except ProgramError as trouble:
            result, error = Result.TROUBLE, trouble
    events = tuple(trial.events[: mistake.events or None])
    transcript = Transcript(size, TESTED, FIRST_TERM, events, begin or 0)
    if len(events) <= transcript.begin:
        transcript = attrs.evolve(transcript, begin=0)
    # In a situation about elections, the vote request itself is the mistake.
    if result is Result.FAILED and (mistake.lost or situation.rule != "start-election"):
        transcript = _with_probe(transcript, trial.probe, mistake)
    traits, has_begun = frozenset(trial.seen.traits), begin is not None
    return SituationOutcome(
        result, transcript, sentence, error, has_begun, traits, mistake.rule, mistake.severity
    )


def _with_probe(transcript: Transcript, start: int | None, mistake: MistakeError) -> Transcript:
    """Unless the mistake knows better, the last input of the server before the probe is guilty."""
    if start is None:
        return attrs.evolve(transcript, guilty=mistake.guilty)
    inputs = (
        position
        for position, event in enumerate(transcript.events[:start])
        if event.server == TESTED and event.kind in _INPUTS
    )
    guilty = mistake.guilty or max(inputs, default=0)
    begin = min(transcript.begin, guilty)
    return attrs.evolve(transcript, begin=begin, probe=start, guilty=guilty, lost=mistake.lost)


def _opening(dialect: Dialect, situation: Situation, pace: Pace) -> list[str]:
    """Return the steps with which all situations begin, as far as the program understands them."""
    skipped = (2, TESTED, situation.left_out)
    others = " ".join(f"S{id_}" for id_ in range(1, situation.size + 1) if id_ not in skipped)
    if not dialect.has_heartbeats:  # Only a vote request can tell the server the term.
        return ["S2 campaigns alone", "S2 asks X", "S2 wins with S1 S4"]
    lines = ["elect S2 with S1 S4"]
    if dialect.has_entries:
        lines.append("write x=1 to S2")
    # In real time, the first request is slow and races with the timer. A second request sets the timer.
    requests = 1 if pace.is_exact else 2
    return [*lines, f"S2 replicates to {others}", *requests * ["S2 replicates to X"]]


def _sentence(situation: Situation, trial: SituationNetwork, mistake: MistakeError) -> str:
    question = trial.questions[-1].values if trial.questions else {}
    values = {"X": f"S{TESTED}", "term": trial.seen.term, **question, **mistake.values}
    return (mistake.sentence or situation.sentence).format_map(values)

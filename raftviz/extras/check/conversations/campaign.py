"""Run random conversations until one fails twice, and shrink that one."""

import os
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from functools import partial
from time import monotonic

import attrs

from raftviz.extras.check.case import CheckCase
from raftviz.extras.check.conversations.conversation import Conversation
from raftviz.extras.check.conversations.random_turns import SIZE, ConversationTurn, moves_of
from raftviz.extras.check.conversations.safety_rules import ViolationError
from raftviz.extras.check.dialect.dialect import Dialect
from raftviz.extras.check.dialect.translator import Translator
from raftviz.extras.check.go_lab import seeded
from raftviz.extras.check.judgement import is_failure
from raftviz.extras.check.program import Program, ProgramError, Trouble
from raftviz.extras.check.report import CheckProgress, LabPart, Severity
from raftviz.extras.check.situations.catalog import parse_step
from raftviz.extras.check.situations.other_servers import FIRST_TERM
from raftviz.extras.check.situations.outcome import NotReachedError, Result, SituationOutcome
from raftviz.extras.check.situations.situation_network import TESTED, Pace, SituationNetwork
from raftviz.extras.check.situations.steps import RaftPart
from raftviz.extras.check.transcript import Event, EventKind, Transcript
from raftviz.raft.messages import AppendEntriesRequest

_OPENING = ("elect S2 with S1 S4", "write x=1 to S2", "S2 replicates to S1 S4 S5 X")

SEEDS = 24
"""The number of conversations in virtual time. It is fixed, so that a busy computer finds the same."""

_MOST_PROCESSOR_S = 4.0
"""A lab that needs more processor time gets fewer conversations."""

_SHRINKING_RUNS = 100
_SLOW_SHRINKING_RUNS = 8


@attrs.frozen
class Run:
    """A conversation with the moves that were played."""

    moves: Sequence[ConversationTurn]
    outcome: SituationOutcome

    def fails_like(self, other: "Run") -> bool:
        """Return whether both runs break the same rule, or end with the same error."""
        outcome, another = self.outcome, other.outcome
        return (outcome.rule, str(outcome.error)) == (another.rule, str(another.error))


Player = Callable[[Sequence[ConversationTurn]], Run]

CONVERSATIONS = CheckCase(
    "random-conversations",
    "A random conversation with elections, restarts, and lost and delayed messages",
    "log",
    Severity.SAFETY,
    LabPart.LOG,
    lambda program, dialect, pace: run_conversation(program, dialect, pace, moves_of(0)).outcome,
    frozenset(RaftPart),
)
"""A failed outcome names the rule that the server broke."""


def converse(
    program: Program,
    dialect: Dialect,
    pace: Pace,
    longer_s: float = 0.0,
    on_progress: Callable[[CheckProgress], None] = lambda _: None,
) -> dict[CheckCase, list[SituationOutcome]]:
    """Return the outcomes of the first failure that repeats, or else of one conversation.

    In real time, a conversation is so slow that only ``longer_s`` gives it time. Without any conversation,
    the result is empty. Raises CheckCancelledError.
    """
    if not (dialect.has_heartbeats and dialect.has_entries):
        return {}
    play = partial(run_conversation, program, dialect, pace)
    outcomes: list[SituationOutcome] = []
    for run in _runs(program, dialect, pace, longer_s, on_progress):
        if not is_failure(run.outcome):
            if not outcomes or run.outcome.result is Result.PASSED:
                outcomes = [run.outcome]
        elif again := _repetition(play, run):
            error = run.outcome.error
            is_slow = not pace.is_exact or (error is not None and error.trouble is Trouble.HANG)
            on_progress(CheckProgress("Shortening a failed conversation"))
            short = _shrunk(play, run, _SLOW_SHRINKING_RUNS if is_slow else _SHRINKING_RUNS)
            shown = short if _repetition(play, short) else run
            return {CONVERSATIONS: [shown.outcome, again.outcome]}
    return {CONVERSATIONS: outcomes} if outcomes else {}


def _runs(
    program: Program,
    dialect: Dialect,
    pace: Pace,
    longer_s: float,
    on_progress: Callable[[CheckProgress], None],
) -> Iterator[Run]:
    """Yield the conversations in the order of their seeds."""

    def play(end_s: float, seed: int) -> Run:
        return run_conversation(seeded(program, str(seed)), dialect, pace, moves_of(seed), end_s)

    fixed, seed, end_s = SEEDS if pace.is_exact else 0, 0, float("inf")
    before_s = _processor_s()
    with ThreadPoolExecutor(program.parallel) as pool:
        while True:
            if _processor_s() - before_s > _MOST_PROCESSOR_S:
                fixed = min(fixed, seed)
            if seed >= fixed:
                end_s = min(end_s, monotonic() + longer_s)
            if (left_s := end_s - monotonic()) <= 0:
                return
            done = (seed, fixed) if seed < fixed else (int(longer_s - left_s), int(longer_s))
            on_progress(CheckProgress("Testing random conversations", *done))
            yield from pool.map(partial(play, end_s), range(seed, seed + program.parallel))
            seed += program.parallel


def _processor_s() -> float:
    """Return the processor time of the programs that have ended. Windows reports 0."""
    times = os.times()
    return times.children_user + times.children_system


def _repetition(play: Player, run: Run) -> Run | None:
    runs = (play(run.moves) for _ in range(2))
    return next(filter(run.fails_like, runs), None)


def _shrunk(play: Player, run: Run, most_runs: int) -> Run:
    """Leave out ever smaller groups of moves, as long as the conversation still fails."""
    length = max(1, len(run.moves) // 2)
    while length:
        end = len(run.moves)
        while end > 0 and most_runs:
            start, most_runs = max(0, end - length), most_runs - 1
            shorter = play([*run.moves[:start], *run.moves[end:]])
            if shorter.fails_like(run):
                run = shorter
            end = min(start, len(run.moves))
        length //= 2
    return run


def run_conversation(
    program: Program,
    dialect: Dialect,
    pace: Pace,
    moves: Sequence[ConversationTurn],
    end_s: float = float("inf"),
) -> Run:
    """Play the moves with a new copy of the program, but none after the monotonic time ``end_s``."""
    played: list[ConversationTurn] = []
    begin, error, obstacle = 0, None, ""
    with closing(program.open(SIZE)) as group:
        trial = SituationNetwork(group, Translator(program, dialect, SIZE), SIZE, pace)
        conversation = Conversation(trial, program.abilities)
        try:
            group.start(TESTED)
            for line in _OPENING:
                parse_step(line).perform(trial)
            begin = len(trial.events)
            for move in moves:
                if monotonic() < end_s:
                    played.append(move)
                    conversation.play(move)
            conversation.probe()
        except ViolationError as violation:
            return _failure(played, trial, begin, conversation.rules.read_count, violation)
        except NotReachedError as reason:
            obstacle = f"The server {reason}."
        except ProgramError as trouble:
            error = trouble
    transcript = Transcript(SIZE, TESTED, FIRST_TERM, tuple(trial.events), begin=begin)
    if is_failure(stop := SituationOutcome(Result.TROUBLE, transcript, error=error)) and begin:
        return Run(played, stop)
    if error is not None or not begin:
        return Run(played, SituationOutcome(Result.NOT_REACHED, transcript, obstacle or str(error)))
    return Run(played, SituationOutcome(Result.PASSED, transcript))


def _failure(
    moves: Sequence[ConversationTurn],
    trial: SituationNetwork,
    begin: int,
    count: int,
    violation: ViolationError,
) -> Run:
    """A vote request or a probe only proves that entries are lost. The server lost them earlier."""
    events = tuple(trial.events[: count if trial.probe is None else None])
    transcript = Transcript(SIZE, TESTED, FIRST_TERM, events, begin=min(begin, count - 1))
    if violation.lost:
        probe = trial.probe or count - 1
        inputs = [
            at
            for at, event in enumerate(events[:probe])
            if event.server == TESTED and _can_delete_entries(event)
        ]
        guilty, lost = inputs[-1], violation.lost
        transcript = attrs.evolve(
            transcript, begin=min(begin, guilty), probe=probe, guilty=guilty, lost=lost
        )
    return Run(
        moves, SituationOutcome(Result.FAILED, transcript, str(violation), rule=violation.rule)
    )


def _can_delete_entries(event: Event) -> bool:
    received = event.message and event.message.message
    return event.kind is EventKind.RESTART or isinstance(received, AppendEntriesRequest)

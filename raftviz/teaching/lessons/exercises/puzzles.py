r"""Write a puzzle as a lesson, or as a step of a test.

To reword a question or an answer, end its string with the first wording: ``"They can\nwas: Yes"``.
"""

from collections.abc import Iterable, Sequence
from textwrap import indent

from raftviz.core.analysis.position import entries_in
from raftviz.core.sim.actions.possible_moves import booking
from raftviz.raft.addresses import name
from raftviz.teaching.lessons.exercises.rounds import FLIGHT, with_passengers
from raftviz.teaching.lessons.parsing.directive import directive_text
from raftviz.teaching.puzzles.demonstrations import PuzzleScene, demonstration_of, history_of
from raftviz.teaching.puzzles.histories import SERVERS, statements_of, written_commands
from raftviz.teaching.puzzles.kinds import LEVELS, LOSE, OCCUR, PUZZLES, SAFE, WINNERS
from raftviz.teaching.puzzles.puzzle import Puzzle

_INTRODUCTIONS = {
    WINNERS: "There's no leader when the puzzle starts. Only servers that are running can vote.",
    SAFE: "There's no leader when the puzzle starts. An entry is safe if at least one log will always have "
    "it, no matter what happens next.",
    OCCUR: "Only the entries' terms matter here. Any server may have crashed along the way, and any message "
    "may have been lost.",
    LOSE: "An election, with all its votes, counts as one move. So does a write, and so does copying entries "
    "to any number of followers.",
}

_CLICK = "{window: Click | else: Choose}"


def puzzle_lesson(puzzle: Puzzle) -> str:
    """Return the text of a lesson whose only step is a puzzle."""
    start = _disks(puzzle) if puzzle.topic == OCCUR else _history(puzzle)
    work = _task(puzzle) if puzzle.topic == LOSE else _question(puzzle)
    if puzzle.topic == SAFE:  # The passengers who still wait would give the answer away.
        work = directive_text("watch", ["hide: commits, conclusions"]) + "\n" + work
    if puzzle.tiles:
        entries = ", ".join(f"{name(server)} {index}" for server, index in sorted(puzzle.tiles))
        work += "\n" + directive_text("watch", [f"highlight: {entries}"])
    return with_passengers(
        f"{_header(puzzle, start)}# {_heading(puzzle)}\n\n{_INTRODUCTIONS[puzzle.topic]}\n\n"
        f"{work}{_plays(demonstration_of(puzzle))}"
    )


def example_lesson_of(puzzle: Puzzle) -> str:
    """Return a lesson that builds possible logs.

    It needs a run of its own, because a history before the question would give the answer away.
    """
    return with_passengers(
        f"{_header(puzzle, ['whiteboard on'])}# How these logs can occur\n\n"
        f"Let's start a new run and build the puzzle's logs:\n\n{_table(puzzle)}\n{_plays(history_of(puzzle))}"
    )


def _header(puzzle: Puzzle, statements: Sequence[str]) -> str:
    start = indent("\n".join(statements), "  ")
    return (
        f"---\ntitle: Puzzle, level {puzzle.level} of {LEVELS[-1]}\nservers: {len(SERVERS)}\nseed: 1\n"
        f"cluster: {FLIGHT}\nstart: |\n{start}\n---\n\n"
    )


def _plays(scenes: Iterable[PuzzleScene]) -> str:
    return "".join(f"\n{directive_text('play', moves, text)}" for text, moves in scenes)


def puzzle_step(
    puzzle: Puzzle, title: str, start: str, branch: str = "puzzle", **settings: str
) -> str:
    """Return a step with one question. The arguments are those of ``round_step``."""
    if puzzle.topic == OCCUR:
        # No moves lead to impossible logs, so the text has them.
        text = (
            "The cluster is still empty. Suppose the servers later have the logs in this table, which shows "
            f"each entry's term.\n\n{_table(puzzle)}"
        )
        moves = ["whiteboard on"]
    else:
        text, moves = _INTRODUCTIONS[puzzle.topic], _history(puzzle)
    prepare = directive_text("do", [f'branch "{branch}" from "{start}"', *moves])
    question = _question(puzzle, [f"{key}: {value}" for key, value in settings.items()])
    return f"# {title}\n\n{text}\n\n{prepare}\n{question}"


def _table(puzzle: Puzzle) -> str:
    """Return the terms of the logs, with one column for each index."""
    logs = puzzle.position.logs
    length = max(map(len, logs.values()))
    rows = [["index", *map(str, range(1, length + 1))], ["---"] * (length + 1)]
    for server, log in logs.items():
        rows.append([name(server), *(f"t{term}" for term in log), *[""] * (length - len(log))])
    return "\n".join(f"| {' | '.join(row)} |" for row in rows)


def _heading(puzzle: Puzzle) -> str:
    if puzzle.topic != LOSE:
        return PUZZLES[puzzle.topic].title
    return f"Lose {puzzle.passenger}'s booking in {len(puzzle.solution)} moves"


def _history(puzzle: Puzzle) -> list[str]:
    crashes = (f"crash {name(server)}" for server in sorted(puzzle.position.down))
    return ["whiteboard on", *statements_of(puzzle.reigns), *crashes]


def _disks(puzzle: Puzzle) -> list[str]:
    written, lines = entries_in(puzzle.position.logs.values()), []
    for server, log in puzzle.position.logs.items():
        entries = ",".join(
            f"{entry[-1]}:{booking(written.index(entry))}" for entry in sorted(entries_in([log]))
        )
        lines.append(f'server {name(server)} term={len(puzzle.reigns)} log="{entries}"')
    return [*lines, "whiteboard on"]


def _question(puzzle: Puzzle, settings: Sequence[str] = ()) -> str:
    ending = [f"because: {puzzle.reason}", *settings]
    if puzzle.topic == OCCUR:
        yes, no = ("[x]", "[ ]") if puzzle.can_occur else ("[ ]", "[x]")
        answers = [f"- {yes} Yes", f"- {no} No"]
        text = (
            "Can servers that follow Raft's rules have these logs at the same time?\nwas: Can correct servers "
            "have these logs at the same time?"
        )
        return directive_text("predict", [*answers, "shuffle: no", *ending], text)
    if puzzle.topic == SAFE:
        server, length = name(puzzle.server), len(puzzle.position.logs[puzzle.server])
        text = f"{_CLICK} every safe entry in {server}'s log.\nwas: {_CLICK} every safe entry in the log of {server}."
        lines = [f"entries: {server} 1-{length}", "where: not it.can_be_lost"]
    elif puzzle.topic == LOSE:
        command = written_commands(puzzle.reigns)[puzzle.entry]
        text = (
            f"You have 3 moves to remove {command} from every log. {_CLICK} each server you could elect to do "
            f"it.\nwas: Remove {command} from all logs in at most 3 moves. {_CLICK} every server that you "
            "could elect for this."
        )
        lines = ["servers: all", f'where: can_win(it) and not has(it, "{command}")']
    else:
        text = f"{_CLICK} every server that can win the next election."
        lines = ["servers: all", "where: can_win(it)"]
    return directive_text("point", [*lines, *ending], text)


def _task(puzzle: Puzzle) -> str:
    text = f"Remove {puzzle.passenger}'s booking from all logs."
    task = directive_text("until", [f'copies("book {puzzle.passenger}") == 0'], text)
    result = "A server without the booking could still win an election, so the booking wasn't safe."
    return f"{task}\n{result}\n\n{directive_text('solution', puzzle.solution)}"

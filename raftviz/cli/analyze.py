"""``raftviz analyze``: answer questions about given logs."""

from collections.abc import Iterator
from pathlib import Path

import click

from raftviz.cli import option_types, output
from raftviz.cli.run_source import RunSource
from raftviz.core.analysis.answers import PositionAnswers, answers_about, answers_at
from raftviz.core.analysis.clusters import NoPositionError
from raftviz.core.analysis.position_text import position_text, reading_remarks
from raftviz.core.explain.event_words import answer_text
from raftviz.core.session.positions import origin_session
from raftviz.core.sim.history import Moment
from raftviz.core.sim.units import NEVER
from raftviz.files.export_marks import TextMark
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.files.position_files import given_position
from raftviz.files.scenario_files import SUFFIX, UnreadableError, path_exists
from raftviz.files.session_writer import SessionWriter, outline_of
from raftviz.raft.sentences import paragraph
from raftviz.system.atomic_write import write_atomically
from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError


# A text that begins with an empty log begins with “-”, like an option.
@click.command(context_settings={"ignore_unknown_options": True})
@click.argument("logs")
@click.option(
    "--down",
    metavar="S1,S2",
    multiple=True,
    help="The servers that are down. Use their names from LOGS.",
)
@click.option(
    "--max-term",
    type=click.IntRange(0, NEVER),
    metavar="N",
    help="The highest term that any server has reached.",
)
@click.option(
    "--save",
    type=option_types.FILE,
    metavar="RUN.raft",
    help="Save a run that shows how Raft can produce these logs.",
)
@click.option(
    "--json",
    "as_json",
    is_flag=True,
    help="Print the answers as JSON. An unknown answer appears as “null”.",
)
@option_types.force_option
def analyze(
    logs: str, down: tuple[str, ...], max_term: int | None, save: str | None, *, as_json: bool
) -> None:
    """The analysis tells you whether Raft can produce these logs, who can win the next election, and
    which entries can be lost.

    LOGS lists the term of each entry in each server's log, as in "1,2,4 | 1,2 | -". A hyphen stands
    for an empty log. LOGS can also be a text file in that format or a .raft file. For a .raft file,
    raftviz analyzes the logs at the end of the run.
    """
    source, moment = Path(logs) if path_exists(logs) else logs, None
    inputs = [source] if isinstance(source, Path) else []
    out = output.checked(OutputFile(Path(save), OutputKind.SESSION, inputs)) if save else None
    with output.exit_on(ScriptError, OSError, UnreadableError):
        if logs.lower().endswith(SUFFIX):
            if down or max_term is not None:
                output.exit_with_error(
                    "a run already has its own terms and crashes, so leave out --down and --max-term"
                )
            moment, answers = _of_run(logs)
        else:
            answers = result_of(
                answers_about(given_position(source, down), NEVER if max_term is None else max_term)
            )
    if as_json:
        output.print_json(answers.as_json())
    else:
        click.echo("\n".join(_lines(answers, moment)))
    if out is not None:
        _save(answers, out)


def _of_run(name: str) -> tuple[Moment, PositionAnswers]:
    session = RunSource.of((name,)).session()
    session.go_to_end()
    try:
        return session.moment, result_of(answers_at(session.moment))
    except NoPositionError as error:
        output.exit_with_error(f"can't analyze {name} because {error}")


def _lines(answers: PositionAnswers, moment: Moment | None) -> Iterator[str]:
    if not answers.skipped:
        yield position_text(answers.position) + "\n"
    if remarks := reading_remarks(answers.position):
        yield remarks + "\n"
    yield f"Are these logs possible? {answer_text.origin_word(answers.origin)}\n  {answers.origin.reason}\n"
    if answers.has_unclear_size:
        yield "Who can win the next election? Unknown.\n\nAll entries: unknown"
        return
    yield f"Who can win the next election? {answer_text.winners_text(answers)}"
    for candidacy in answers.candidacies:
        yield f"  {answer_text.candidacy_text(candidacy)}"
    for sentence in answers.restarts.sentences():
        yield f"  {sentence}"
    yield ""
    if reason := answers.why_fates_are_unknown:
        yield f"All entries: unknown\n  {reason}"
    for fate in () if reason else answers.fates:
        yield answer_text.group_title([fate])
        yield f"  {paragraph(answer_text.fate_text(fate), answer_text.commit_text(fate, moment))}"
    yield f"\n{answers.assumptions}"


def _save(answers: PositionAnswers, out: OutputFile) -> None:
    if not answers.origin.is_possible or (answers.fates and not answers.origin.reigns):
        output.print_warning(
            "nothing was saved because raftviz doesn't know which moves would produce these logs"
        )
        return
    session = origin_session(answers)
    text = SessionWriter(session.history).write(outline_of(session))
    with output.writing(out) as path:
        write_atomically(path, TextMark.RUN.add_to(text))

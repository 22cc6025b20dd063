"""``raftviz lessons exam``: write an exam, its sheets and their key."""

from pathlib import Path

import attrs
import click

from raftviz.cli import output
from raftviz.cli.option_types import FILE, IntRange, force_option
from raftviz.files.output_file import OutputFile
from raftviz.system.atomic_write import write_atomically
from raftviz.system.plurals import counted
from raftviz.system.terminal_command import terminal_command
from raftviz.teaching.exams import exam as exams
from raftviz.teaching.exams.exam_file import exam_outputs, exam_path, key_path, read_exam
from raftviz.teaching.exams.question import MOST_GROUPS


@click.command()
@click.argument("out", type=FILE)
@click.option(
    "--topics",
    metavar="NAMES",
    default="",
    help=f"A comma-separated list of the topics to cover. Choose from {', '.join(exams.EXAM_SUBJECTS)}. The default "
    f"is “{','.join(exams.USUAL_TOPICS)}”.",
)
@click.option(
    "--questions",
    type=IntRange(1, exams.MOST_QUESTIONS),
    help=f"The number of questions. Each question has three parts. The default is {exams.QUESTIONS}.",
)
@click.option(
    "--groups",
    type=IntRange(1, MOST_GROUPS),
    help=f"The number of student groups. Each group gets its own version of the exam. The default is {exams.GROUPS}.",
)
@click.option(
    "--from",
    "saved",
    type=FILE,
    help="Reprint a saved exam, such as exam.raftviz-exam.",
)
@click.option(
    "--replace",
    type=IntRange(1, exams.MOST_QUESTIONS),
    multiple=True,
    help="Replace the question that has this number in the saved exam (see --from). The other questions stay the same. "
    "You can repeat this option.",
)
@click.option("--title", help="The exam's heading, such as the course name and date.")
@click.option(
    "--paper",
    type=click.Choice(["A4", "Letter"], case_sensitive=False),
    help="The paper size. The default depends on your locale.",
)
@force_option
def exam(
    out: Path,
    topics: str,
    questions: int | None,
    groups: int | None,
    saved: Path | None,
    replace: tuple[int, ...],
    title: str | None,
    paper: str | None,
) -> None:
    """Create a printable exam and its answer key.

    OUT is the file to create, such as exam.pdf. The exam has one sheet for each group of students.
    All groups get the same kinds of questions, but the numbers in the questions are chosen at
    random for each group. Each question has three parts. If there are three groups or fewer, no two
    groups have the same answers to all three parts of a question.

    The answer key includes explanations and points. It goes in a separate file, such as
    exam-key.pdf. A third file, such as exam.raftviz-exam, stores the whole exam so you can reprint
    it. If these files already contain a different exam, add --force to overwrite them.
    """
    if out.suffix.lower() != ".pdf":
        output.exit_with_error(f"the exam's file name must end in .pdf, but you gave “{out.name}”")
    if len(title or "") > exams.LONGEST_TITLE:
        output.exit_with_error(f"the title can't be longer than {exams.LONGEST_TITLE} characters")
    if saved and (topics or questions or groups):
        output.exit_with_error(
            "a saved exam already has its questions, so use --from only with --replace, --title, and --paper"
        )
    if replace and not saved:
        output.exit_with_error(
            "--replace needs a saved exam. Add --from and the file name printed on the answer key."
        )
    with output.exit_on(ValueError):
        opened = read_exam(saved) if saved else None
        if opened:
            choices = opened.choices(exams.random_seed(), replace)
        else:
            choices = _choices(topics, questions, groups or exams.GROUPS)
        omitted = choices.omitted_topics()
    if title is None:
        title = opened.title if opened else exams.TITLE
    inputs = [saved] if saved else []
    _check_files(out, attrs.evolve(opened, title=title) if opened and not replace else None, inputs)
    # Import Qt only in the commands that need it, because the import is slow.
    from raftviz.ui.base.theme.missing_font import missing_font_message  # noqa: PLC0415
    from raftviz.ui.qapplication import application  # noqa: PLC0415
    from raftviz.ui.teaching.exams.pages import exam_files, local_paper  # noqa: PLC0415

    application(screen=False)
    drawn, paper = exams.draw_exam(choices, title), paper or local_paper()
    for file, data in exam_files(drawn, out, paper).items():
        with output.writing(attrs.evolve(file, inputs=inputs)) as path:
            write_atomically(path, data)
    if warning := missing_font_message(title):
        output.print_warning(warning)
    if omitted:
        output.print_warning(
            f"there weren't enough questions to cover {', '.join(omitted)}. Use --questions to add more."
        )
    output.print_saved(
        OutputFile(out, None),
        f"Saved the exam for {counted(drawn.groups, 'group')} to {out} ({paper}).\n"
        f"Saved the answer key to {key_path(out)}.\n"
        f"To reprint both, run: {_reprint_command(out)}",
    )


def _check_files(out: Path, known: exams.Exam | None, inputs: list[Path]) -> None:
    """Exit if any of the three files can't be written. ``known`` is None if questions still have to be drawn."""
    reprint = f"To reprint that exam, run: {_reprint_command(out)}"
    for file in exam_outputs(out, known):
        content = "answer key" if file.path == key_path(out) else "new exam"
        remedy = f"The {content} would be saved there, so choose a different name for {out}"
        advice = reprint if file.path == exam_path(out) else ""
        output.checked(attrs.evolve(file, inputs=inputs), remedy, advice)


def _reprint_command(out: Path) -> str:
    return terminal_command("lessons", "exam", out, "--from", exam_path(out))


def _choices(topics: str, questions: int | None, groups: int) -> exams.ExamChoices:
    """Return the choices for a new exam. Raises ValueError."""
    names = (*dict.fromkeys(topics.lower().replace(",", " ").split() or exams.USUAL_TOPICS),)
    questions = questions or min(exams.QUESTIONS, exams.most_questions(names))
    return exams.ExamChoices(names, questions, groups, exams.random_seed())

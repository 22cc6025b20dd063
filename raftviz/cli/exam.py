"""``raftviz lessons exam``: write the sheets of an exam, and their key."""

from pathlib import Path

import click

from raftviz.cli import output
from raftviz.cli.option_types import FILE, IntRange
from raftviz.files.output_file import OutputFile, OutputKind
from raftviz.system.atomic_write import write_atomically
from raftviz.system.plurals import counted
from raftviz.teaching.exams import exam as exams
from raftviz.teaching.exams.question import MOST_GROUPS


@click.command()
@click.argument("out", type=FILE)
@click.option(
    "--topics",
    metavar="NAMES",
    default="",
    help=f"The topics, separated by commas: {', '.join(exams.EXAM_SUBJECTS)}. "
    f"The default is {','.join(exams.USUAL_TOPICS)}.",
)
@click.option(
    "--questions",
    type=IntRange(1, exams.MOST_QUESTIONS),
    help=f"The number of questions. Each has three parts. The default is {exams.QUESTIONS}.",
)
@click.option(
    "--groups",
    type=IntRange(1, MOST_GROUPS),
    default=exams.GROUPS,
    help=f"The number of groups with different sheets. The default is {exams.GROUPS}.",
)
@click.option(
    "--seed",
    type=IntRange(0, exams.MOST_SEED),
    help="The same seed gives the same exam. The default is a random seed, which the key shows.",
)
@click.option(
    "--edition",
    type=IntRange(1, exams.NEWEST_EDITION),
    help="The edition of the questions. The default is the newest one, but 1 with --seed, "
    "so that earlier commands repeat their exams.",
)
@click.option(
    "--replace",
    type=IntRange(1, exams.MOST_QUESTIONS),
    multiple=True,
    help="Replace the question with this number, and keep the others. Use it with --seed. You can repeat it.",
)
@click.option("--title", default=exams.TITLE, help="The heading, such as the course and the date.")
@click.option(
    "--paper",
    type=click.Choice(["A4", "Letter"], case_sensitive=False),
    help="The size of the paper. The default depends on your locale.",
)
def exam(
    out: Path,
    topics: str,
    questions: int | None,
    groups: int,
    seed: int | None,
    edition: int | None,
    replace: tuple[int, ...],
    title: str,
    paper: str | None,
) -> None:
    """Save an exam to print, and its key.

    OUT is the new file, such as exam.pdf. It has one sheet for each group. All groups get the same cases,
    with newly drawn numbers. Up to three groups differ in at least one of the three answers to each question.
    The key is a separate file, such as exam-key.pdf. It has the answers, their reasons and the points.
    """
    if out.suffix.lower() != ".pdf":
        output.exit_with_error(f"the name of the exam must end in .pdf, not “{out.name}”")
    if len(title) > exams.LONGEST_TITLE:
        output.exit_with_error(f"the title can have at most {exams.LONGEST_TITLE} characters")
    if replace and seed is None:
        output.exit_with_error("--replace needs the --seed of the exam, which its key shows")
    names = (*dict.fromkeys(topics.lower().replace(",", " ").split() or exams.USUAL_TOPICS),)
    with output.exit_on(ValueError):
        questions = questions or min(exams.QUESTIONS, exams.most_questions(names))
        edition = edition or (exams.NEWEST_EDITION if seed is None else 1)
        seed = exams.random_seed() if seed is None else seed
        choices = exams.ExamChoices(names, questions, groups, seed, replace, edition)
        omitted = choices.omitted_topics()
    sheets, key = (
        output.checked(OutputFile(path, OutputKind.PDF)) for path in (out, exams.key_path(out))
    )
    # Import Qt only in the commands that need it, because the import is slow.
    from raftviz.ui.qapplication import application  # noqa: PLC0415
    from raftviz.ui.teaching.exams.pages import exam_pdf, local_paper  # noqa: PLC0415

    application(screen=False)
    drawn, paper = exams.draw_exam(choices), paper or local_paper()
    for file in (sheets, key):
        with output.writing(file) as path:
            write_atomically(path, exam_pdf(drawn, title, paper, is_key=file is key))
    if omitted:
        output.print_warning(f"no question is about {', '.join(omitted)}; increase --questions")
    output.print_saved(
        sheets,
        f"The exam for {counted(groups, 'group')} was saved to {out} ({paper}, seed {seed}).\n"
        f"The key was saved to {key.path}.\n"
        f"These options repeat the exam: {choices.options}",
    )

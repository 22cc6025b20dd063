"""Describe prepared positions of sliders for pages and handouts, which cannot simulate."""

from collections.abc import Iterable

from raftviz.raft.sentences import capitalized
from raftviz.teaching.lessons.markup.markdown import as_markdown
from raftviz.tools.experiments.studies import Positions, SliderStudy
from raftviz.tools.experiments.sweep import StudyResult, run_study


def result_text(result: StudyResult) -> str:
    """Return the values of the sliders and their result, as plain sentences."""
    values = str(capitalized(result.study.positions_text(result.positions)))
    goal = "This meets the goal" if result.meets_goal else ""
    sentences = values, result.headline, result.second_line, goal, *result.notes
    return " ".join(f"{sentence.rstrip('.')}." for sentence in sentences if sentence)


def picture_name(positions: Iterable[int]) -> str:
    """Return the name under which ``prepared_markdown`` expects the timeline for these positions."""
    return "-".join(("sliders", *map(str, positions)))


def prepared_markdown(study: SliderStudy) -> str:
    """Return the result and the timeline of each prepared position, and what the model leaves out."""

    def figure(positions: Positions) -> str:
        text = as_markdown(result_text(run_study(study, positions)))
        return f"**{text}**\n\n![Timeline of this run]({picture_name(positions)})"

    return "\n\n".join((*map(figure, study.prepared), as_markdown(study.omits)))

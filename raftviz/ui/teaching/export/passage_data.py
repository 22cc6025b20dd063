"""Lists the texts, questions and tasks of a shared page, as its script reads them."""

from collections.abc import Iterator, Mapping, Sequence

from raftviz.core.session.bookmarks import Bookmark
from raftviz.core.session.stretch import Stretch
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.paper_text import on_paper
from raftviz.teaching.lessons.model.pointing import (
    EntryTarget,
    MessageTarget,
    ServerTarget,
    Target,
    targets_of,
)
from raftviz.teaching.lessons.sharing.page_passages import is_lasting, line_of, work_sentence
from raftviz.teaching.lessons.sharing.shared_run import PlayedWork, Prediction, SharedRun
from raftviz.ui.teaching.export.page_html import text_tree


def place_in(stretch: Stretch, position: Cursor | Bookmark | Moment) -> tuple[int, int]:
    """Return the number of events and the time from the start of a stretch to a position."""
    start = stretch.start
    return max(0, position.count - start.count), max(0, round(position.time_us - start.time_us))


def passages_of(
    run: SharedRun, stretch: Stretch, stories: Mapping[int, object]
) -> Iterator[dict[str, object]]:
    """Yield the texts, questions and tasks. In a lesson, each has its moment and the line to which it folds."""
    texts: list[str] = []
    for at, passage in enumerate(run.passages):
        if isinstance(passage, str):
            texts.append(passage)
            continue
        if isinstance(passage, Prediction):
            yield from _narration(texts, run, stretch, passage.asked)
            yield {**_question(passage, stretch), "stories": stories[at]}
        elif isinstance(passage, PlayedWork):
            yield from _narration(texts, run, stretch, passage.start)
            yield {
                "work": text_tree(passage.text, {}),
                "line": line_of(map(work_sentence, passage.blocks)),
                "known": place_in(stretch, passage.result),
                "at": place_in(stretch, passage.end),
            }
        texts = []
    yield from _narration(texts, run, stretch, run.closing or stretch.end)


def _narration(
    texts: Sequence[str], run: SharedRun, stretch: Stretch, moment: Cursor
) -> Iterator[dict[str, object]]:
    trees = [text_tree(text, run.pictures) for text in texts]
    if run.lesson and texts:
        yield {
            "text": ["div", *trees],
            "line": line_of(texts),
            "isLasting": is_lasting(texts),
            "at": place_in(stretch, moment),
        }
    else:
        yield from ({"text": tree} for tree in trees)


def _question(prediction: Prediction, stretch: Stretch) -> dict[str, object]:
    question = prediction.question
    servers = len(stretch.moment(stretch.end.count).servers)
    choices = question.choices(servers, naming=stretch.history.naming)
    targets, text = targets_of(question, servers), question.question
    if any(isinstance(target, MessageTarget) for target in targets.values()):
        text = without_markup(on_paper(question))  # Readers choose a message from the list.
    return {
        "question": text,
        "line": text,
        "targets": [*_clickable(targets)],
        "facts": " ".join(question.facts),
        "choices": [
            (value, text, text_tree(question.why_wrong(value), {}))
            for value, text in choices.items()
        ],
        "isSeveral": question.kind == "several",
        "isCode": question.about_bug == "code",
        "isDecision": prediction.has_viewpoint,
        "correct": prediction.correct,
        "because": text_tree(question.because, {}),
        "asked": place_in(stretch, prediction.asked),
        "known": place_in(stretch, prediction.known),
    }


def _clickable(targets: Mapping[float, Target]) -> Iterator[tuple[float, str]]:
    """Yield the value of each server and entry, and the name by which the script finds it in the picture."""
    for value, target in targets.items():
        if isinstance(target, ServerTarget):
            yield value, f"{target.server}"
        elif isinstance(target, EntryTarget):
            yield value, f"{target.server} {target.index}"

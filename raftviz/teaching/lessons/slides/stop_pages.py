"""Choose the pages with which a slide is exported: their pictures, texts, questions and answers.

A page must be understood without the playback between two stops. So a lesson has pages only for its own texts,
and a moment has no page for an event that changes neither a server nor the network.
"""

import re
from collections.abc import Generator, Iterator, Sequence
from string import ascii_uppercase

import attrs

from raftviz.core.explain.subject import NO_SUBJECT
from raftviz.teaching.lessons import model
from raftviz.teaching.lessons.answers import answer_words
from raftviz.teaching.lessons.hidden_variants import hidden_variants
from raftviz.teaching.lessons.parsing.markdown import markdown, without_markup
from raftviz.teaching.lessons.pointing import NONE, targets_of
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.sharing.paper_text import on_paper
from raftviz.teaching.lessons.sharing.picture_pages import PicturePage, shown_page
from raftviz.teaching.lessons.slides.slides import PreparedSlide, Stop


@attrs.frozen
class StopPage:
    """A page. Its texts are plain, and stand in the order of the fields. Without ``sides``, it has no picture."""

    title: str
    sides: PicturePage = ()
    picture: str = "stage"
    """One of ``PICTURES``."""
    paragraphs: tuple[str, ...] = ()
    question: str = ""
    """A question, or a task of a lesson."""
    choices: tuple[str, ...] = ()
    answer: str = ""
    because: str = ""
    columns: int = 0
    """The length of the longest log of the slide, so that a figure keeps its size from page to page."""

    @property
    def without_ring(self) -> "StopPage":
        """The page with only the logs."""
        return attrs.evolve(self, picture="logs") if self.picture == "stage" else self


def longest_log(slide: PreparedSlide) -> int:
    """Return the highest log index at any stop of a moment."""
    history = slide.session.history
    return max(
        history.host_at(stop.cursor.branch, server, stop.cursor.count).server.log.last_index
        for stop in slide.stops
        for server in history.start.hosts
    )


def stop_pages(title: str, slide: PreparedSlide | None) -> Generator[None, None, list[StopPage]]:
    """Return the pages of a slide. This moves the slide's session. Raises SlideError."""
    if slide is None:
        return [StopPage(title)]
    pages: list[StopPage] = []
    before = None
    for stop, own in (yield from pages_by_stop(title, slide)):
        if all(stop is not one for one in slide.stops):
            continue
        look = _look(own[0].sides)
        is_told = stop.sentence or any(one.question or one.answer for one in own)
        is_new = stop.is_main and own[0].paragraphs if slide.text else look != before
        if is_told or is_new:
            pages, before = [*pages, *own], look
    return pages


def pages_by_stop(
    title: str, slide: PreparedSlide
) -> Generator[None, None, list[tuple[Stop, list[StopPage]]]]:
    """Return each stop, even a removed one, with its pages. This moves the session. Raises SlideError."""
    while slide.has_stop(len(slide.stops)):
        yield
    found, session, run = [], slide.session, slide.run
    told: dict[int, int] = {}  # for each step, the number of blocks on earlier pages
    columns = longest_log(slide) if slide.picture == "figure" else 0
    for stop in slide.all_stops:
        slide.restore(stop)
        if run is not None:
            session.history.hidden_variants |= hidden_variants(run.lesson, run.steps)
        if session.compared is not None:
            session.compared.seek(session.compared.simulate_until(session.time_us))
        sides = shown_page(session)
        page = StopPage(title, sides, slide.picture, columns=columns)
        own: list[StopPage] = []
        is_kept = stop.name not in slide.choices.removed or slide.text is not None
        if run is not None and stop.is_main and is_kept:
            step, servers = run.current, len(session.history.start.hosts)
            if step.step.title not in ("", title):
                page = attrs.evolve(page, title=f"{title}: {step.step.title}")
            own = [*_of_step(page, step, told.get(run.number, 0), servers)]
            told[run.number] = step.block_index
        if stop.sentence:
            first = own[0] if own else page
            own[:1] = [attrs.evolve(first, paragraphs=(stop.sentence,), sides=_unmarked(sides))]
        events = () if len(sides) > 1 or (slide.text and stop.is_main) else (sides[0].sentence,)
        found.append((stop, own or [attrs.evolve(page, paragraphs=events)]))
        yield
    return found


def _unmarked(sides: PicturePage) -> PicturePage:
    """Remove the highlight of the last event, because the page has no sentence about it."""
    return tuple(attrs.evolve(side, subject=NO_SUBJECT) for side in sides)


def _look(sides: PicturePage) -> list[object]:
    """Return a value that is equal for pictures that differ only in messages, timers and the terms of followers."""
    return [
        (
            len(side.violations),
            side.moment.network,
            [
                (one.status, type(one.server.role), one.server.log, one.server.commit_index)
                for one in side.moment.state.hosts.values()
            ],
        )
        for side in sides
    ]


def _of_step(page: StopPage, step: StepProgress, told: int, servers: int) -> Iterator[StopPage]:
    """Yield the pages with the answers, texts, task and question that follow the first ``told`` blocks."""
    texts = _paragraphs(step.step.blocks[told : step.block_index])
    question, tasks = step.question, [*step.current_tasks.values()]
    for at, answer in step.answers.items():
        if at >= told and answer.is_revealed and (value := answer.correct.value) is not None:
            asked = answer.question
            words = _choices(asked, servers).get(value) or answer_words(asked, value) or NONE
            because = " ".join((without_markup(asked.because), *(() if question else texts)))
            texts = texts if question else ()
            yield attrs.evolve(
                page, question=_asked(asked), answer=without_markup(words), because=because.strip()
            )
    unmarked = attrs.evolve(page, sides=_unmarked(page.sides), paragraphs=texts)
    if question is not None:
        choices = tuple(map(without_markup, _choices(question, servers).values()))
        facts = (*texts, *question.facts[-1:])
        yield attrs.evolve(unmarked, paragraphs=facts, question=_asked(question), choices=choices)
    elif not step.step.has_work and not step.step.all(model.LessonAction) and texts:
        yield attrs.evolve(unmarked, sides=())
    elif texts:
        task = without_markup(on_paper(tasks[0].sentence, {})) if tasks else ""
        yield attrs.evolve(unmarked, question=task)


def _asked(question: model.Question) -> str:
    return re.sub(r"\bClick\b", "Choose", without_markup(question.question))


def _choices(question: model.Question, servers: int) -> dict[float, str]:
    """Return the answers by their values. They have letters, unless they name objects in the picture."""
    choices = question.choices(servers)
    if targets_of(question, servers) or len(choices) > len(ascii_uppercase):
        return choices
    return {
        value: f"{letter})  {choices[value]}"
        for letter, value in zip(ascii_uppercase, choices, strict=False)
    }


def _paragraphs(blocks: Sequence[model.Block]) -> tuple[str, ...]:
    """Return the paragraphs of a lesson's texts, without instructions for the window."""
    texts = (on_paper(one.text, {}) for one in blocks if isinstance(one, model.Prose))
    tokens = (token for text in texts for token in markdown().parse(text))
    return tuple(filter(None, (without_markup(one.content).strip() for one in tokens)))

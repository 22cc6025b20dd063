"""Choose the pages with which a slide is exported: their pictures, texts, questions and answers.

A page must be understood without the playback between two stops. So a lesson has pages only for its
questions and for steps without a task. A slide run has no page for an event that changes neither a server nor the
network. A stop with the teacher's own sentence always has a page.
"""

from collections.abc import Generator, Iterator, Sequence
from itertools import chain

import attrs
from msgspec.structs import replace

from raftviz.core.explain.captions.caption import shown_caption
from raftviz.core.explain.events.subject import NO_SUBJECT, SentenceSubject
from raftviz.core.session.staged_diagram import diagram_of
from raftviz.core.sim.units import NEVER
from raftviz.raft.sentences import capitalized
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.markup.markdown import markdown, without_markup
from raftviz.teaching.lessons.model.blocks import (
    Block,
    Bugfix,
    LessonAction,
    PlayedAction,
    Prose,
    Task,
)
from raftviz.teaching.lessons.model.cases import CaseQuestion, brief_rule
from raftviz.teaching.lessons.model.paper_text import on_paper, rules_on_paper, slide_question
from raftviz.teaching.lessons.model.pointing import (
    NONE,
    EntryTarget,
    MessageTarget,
    lettered_choices,
    targets_of,
)
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.running.answers import answer_words
from raftviz.teaching.lessons.running.hidden_variants import hidden_variants
from raftviz.teaching.lessons.running.step_progress import StepProgress
from raftviz.teaching.lessons.sharing.picture_pages import PicturePage, shown_page
from raftviz.teaching.lessons.sharing.slider_texts import result_text
from raftviz.teaching.slides import page_topics
from raftviz.teaching.slides.figure_boxes import ShownBox, box_at, hides_figure
from raftviz.teaching.slides.page_topics import PageTopic
from raftviz.teaching.slides.prepared_slide import ExportedPicture, PreparedSlide, Stop
from raftviz.teaching.slides.slide_pictures import ExportedSlide
from raftviz.tools.experiments.sweep import StudyResult, run_study


@attrs.frozen
class StopPage:
    """A page. Its texts are plain, and stand in the order of the fields. Without ``sides``, it has no picture."""

    title: str
    sides: PicturePage = ()
    picture: str = "stage"
    """One of ``PICTURES``."""
    paragraphs: tuple[str, ...] = ()
    question: str = ""
    choices: tuple[str, ...] = ()
    answer: str = ""
    because: str = ""
    columns: int = 0
    """The length of the longest log of the slide, so that a figure keeps its size from page to page."""
    labels: tuple[str, ...] = ()
    """The words before the rows of a figure."""
    shows_logs: bool = True
    paragraph_topics: PageTopic = PageTopic.NONE
    question_topics: PageTopic = PageTopic.NONE
    because_topics: PageTopic = PageTopic.NONE
    image: ExportedPicture | None = None
    """The teacher's own picture, which fills the page or stands beside a question."""
    result: StudyResult | None = None
    """The run of sliders, whose timeline is the picture."""
    box: ShownBox | None = None
    """The box of Figure 2, beside the picture or in its place."""

    @property
    def topics(self) -> PageTopic:
        """What the texts are about."""
        return self.paragraph_topics | self.question_topics | self.because_topics

    def with_prose(self, *paragraphs: str) -> "StopPage":
        """Return the page with these paragraphs of an author."""
        topics = page_topics.of_prose(*paragraphs)
        return attrs.evolve(self, paragraphs=paragraphs, paragraph_topics=topics)

    @property
    def text(self) -> str:
        """All texts except the title and the choices."""
        return " ".join((*self.paragraphs, self.question, self.because))

    @property
    def has_diagram(self) -> bool:
        """Whether a diagram takes the place of the ``picture``."""
        return any(diagram_of(side.moment) for side in self.sides)

    @property
    def without_ring(self) -> "StopPage":
        """The page with only the logs."""
        return attrs.evolve(self, picture="logs") if self.picture == "stage" else self


def longest_log(slide: PreparedSlide) -> int:
    """Return the highest log index at any stop of a slide run."""
    history = slide.session.history
    return max(
        history.host_at(stop.cursor.branch, server, stop.cursor.count).server.log.last_index
        for stop in slide.stops
        for server in history.servers_at(stop.cursor.branch, stop.cursor.count)
    )


def stop_pages(title: str, slide: ExportedSlide) -> Generator[None, None, list[StopPage]]:
    """Return the pages of a slide. This moves the slide's session. Raises SlideError."""
    if not isinstance(slide, PreparedSlide):
        return [StopPage(title, image=slide)]
    pages: list[StopPage] = []
    last: list[StopPage] = []
    before = None
    for stop, own in (yield from pages_by_stop(title, slide)):
        if all(stop is not chosen_stop for chosen_stop in slide.stops):
            continue
        look, last = _look(own[0].sides), own
        is_told = stop.sentence or any(page.question or page.answer for page in own)
        is_new = stop.is_main and own[0].text.strip() if slide.text else look != before
        if is_told or is_new:
            pages, before = [*pages, *own], look
    return pages or last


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
        sides = shown_page(session) if slide.has_cluster else ()
        page = StopPage(title, sides, slide.picture, columns=columns, labels=slide.labels)
        page = attrs.evolve(page, image=slide.image, box=_box(slide, stop))
        own: list[StopPage] = []
        # If the first stop with an answer is removed, the next stop of a slide run shows this answer.
        is_kept = stop.name not in slide.choices.removed or slide.text is not None
        if run is not None and stop.is_main and is_kept:
            step, servers = run.current, len(session.moment.servers)
            if step.step.title not in ("", title):
                page = attrs.evolve(page, title=f"{title}  ·  {step.step.title}")
            own = [*_of_step(page, step, told.get(run.number, 0), servers)]
            answered = (at + 1 for at, answer in step.answers.items() if answer.is_revealed)
            told[run.number] = max((step.block_index, *answered))
        if stop.sentence:
            own[:1] = [
                _with_sentence(own[0] if own else page, slide.sentences_at(stop), slide, sides)
            ]
        if slide.text and run:
            own = _with_sliders(own or [page], run.current) or [*map(_with_fitting_picture, own)]
        if len(sides) == 1 and not (own or (slide.text and stop.is_main)):
            own = [attrs.evolve(page, paragraphs=(sides[0].sentence,))]
        found.append((stop, own or [page]))
        yield
    return found


def _box(slide: PreparedSlide, stop: Stop) -> ShownBox | None:
    """Return the box of Figure 2 for the stop at which the session is."""
    session, name = slide.session, slide.figure_at(stop)
    if slide.shows_only_figure:
        return ShownBox.whole(name)
    if not name or hides_figure(session.moment):
        return None
    return box_at(session.moment, shown_caption(session, session.told_moment), name)


def _with_sentence(
    page: StopPage, sentence: str, slide: PreparedSlide, sides: PicturePage
) -> StopPage:
    """Replace the paragraphs of a page, or a lesson's explanation of its answer, by the teacher's sentence."""
    if page.answer and slide.text:
        topics = page.because_topics | page_topics.of_prose(sentence)
        return attrs.evolve(page, because=sentence, because_topics=topics)
    return attrs.evolve(page.with_prose(*sentence.split("\n\n")), sides=_unmarked(sides))


def _with_sliders(pages: Sequence[StopPage], step: StepProgress) -> list[StopPage]:
    """Return the pages with the timeline and the result of the step's sliders. Without sliders, return none."""
    if step.study is None:
        return []
    result = run_study(step.study, step.slider_positions or step.study.start)
    goal = on_paper(step.slider_task) if step.slider_task else ""
    texts = [*filter(None, (goal, result_text(result)))]
    return [
        attrs.evolve(page, sides=(), result=result, paragraphs=(*page.paragraphs, *texts))
        for page in pages
    ]


def _with_fitting_picture(page: StopPage) -> StopPage:
    """Remove the ring or the logs from a lesson's page if it is not about them. A decision needs both."""
    if len(page.sides) != 1 or page.sides[0].moment.secrecy.hides_cluster:
        return page
    logs = [host.server.log for host in page.sides[0].moment.state.hosts.values()]
    main_topics = page.question_topics if page.question else page.topics
    if any(log.last_index for log in logs) and PageTopic.ENTRIES in main_topics:
        return page.without_ring
    differ = any(log != logs[0] for log in logs)
    are_needed = differ and (not page.answer or PageTopic.LOG_ENDS in page.topics)
    return attrs.evolve(page, shows_logs=are_needed or PageTopic.COMMANDS in page.topics)


def _unmarked(sides: PicturePage) -> PicturePage:
    """Remove the highlight of the last event, because the page has no sentence about it."""
    return tuple(
        attrs.evolve(side, subject=SentenceSubject(messages=side.subject.messages))
        for side in sides
    )


def _look(sides: PicturePage) -> list[object]:
    """Return a value that is equal for pictures that differ only in messages, timers and the terms of followers."""
    return [
        (
            len(side.violations),
            diagram_of(side.moment) is None,
            side.moment.network,
            [
                (host.status, type(host.server.role), host.server.log, host.server.commit_index)
                for host in side.moment.state.hosts.values()
            ],
        )
        for side in sides
    ]


def _of_step(page: StopPage, step: StepProgress, told: int, servers: int) -> Iterator[StopPage]:
    """Yield the pages with the answers, texts and question that follow the first ``told`` blocks."""
    blocks, question = step.step.blocks[told : step.block_index], step.question
    texts = _paragraphs(
        (*blocks, *rules_on_paper(step.step)) if blocks and step.is_done else blocks
    )
    for fix in (block for block in blocks if step.case and isinstance(block, Bugfix)):
        texts += (f"✗ With the bug:\n{fix.bug}", f"✓ Correct:\n{fix.correct}")
    is_history = any(isinstance(block, PlayedAction) for block in blocks)
    for at, answer in step.answers.items():
        if at >= told and answer.is_revealed and (value := answer.correct.value) is not None:
            yield _answer_page(page, answer.question, value, servers, () if question else texts)
            texts = texts if question else ()
    page = attrs.evolve(page, sides=_unmarked(page.sides))
    if step.case and question:
        yield _case_page(page, step, step.case, texts)
    elif open_fix := step.open_fix:
        rules = tuple(option.text for option in open_fix.options)
        yield attrs.evolve(page.with_prose(*texts), question=on_paper(open_fix), choices=rules)
    elif question is not None:
        yield _question_page(page, question, servers, texts)
    elif texts and (is_history or page.has_diagram or not step.step.all(Task)):
        has_run = page.has_diagram or step.step.has_work or step.step.all(LessonAction)
        yield attrs.evolve(page.with_prose(*texts), sides=page.sides if has_run else ())


def _case_page(
    page: StopPage, step: StepProgress, case: CaseQuestion, texts: Sequence[str]
) -> StopPage:
    """Return the page with the harm of an open case, with one of its moves, or with the vote."""
    page = attrs.evolve(page, paragraph_topics=PageTopic.ENTRIES, question_topics=PageTopic.ENTRIES)
    if not step.is_before_vote:
        rules = "The rules: " + " · ".join(map(brief_rule, case.rules))
        text = "\n".join((*case.numbered_moves.values(), "", rules))
        return attrs.evolve(page, sides=(), question=_asked(case), because=text)
    if not step.slide_stop:
        return attrs.evolve(page, paragraphs=tuple(texts), question=_asked(case))
    move = case.moves[step.slide_stop - 1]
    messages = "\n".join(f"{line.head}: {line.fields}" for line in move.messages)
    return attrs.evolve(page, question=f"Move {step.slide_stop}: {move.title}", because=messages)


def _question_page(
    page: StopPage, question: Question, servers: int, texts: Sequence[str]
) -> StopPage:
    facts = [*(texts or question.facts[-1:])]
    topics = page_topics.of_prose(*texts) if texts else page_topics.of_arrival(question)
    if PageTopic.TIMERS in page_topics.of_explanation(question):
        facts += _timers(page.sides)
    return attrs.evolve(
        page,
        paragraphs=tuple(facts),
        paragraph_topics=topics,
        question=_asked(question),
        question_topics=page_topics.of_question(question),
        choices=tuple(_choices(question, servers).values()),
    )


def _timers(sides: PicturePage) -> Iterator[str]:
    """Yield the election timers as numbers, because a class cannot compare their arcs from afar."""
    for moment in (side.moment for side in sides if not side.moment.secrecy.hides_cluster):
        left = [
            f"{moment.naming.name(host.id)} in {(host.timer_us - moment.time_us) / 1000:.0f}\xa0ms"
            for host in moment.state.hosts.values()
            if host.is_up and host.timer_us < NEVER and not isinstance(host.server.role, Leader)
        ]
        if left and moment.secrecy.shows("timers"):
            yield f"Upcoming timeouts: {', '.join(left)}."


def _answer_page(
    page: StopPage, question: Question, value: float, servers: int, texts: Sequence[str]
) -> StopPage:
    """Return the page with an answer. If the answer is a set of servers or entries, highlight them."""
    if isinstance(question, CaseQuestion):
        words = question.verdict
    else:
        words = _choices(question, servers).get(value) or answer_words(question, value) or NONE
    right = [
        target
        for at, target in targets_of(question, servers).items()
        if question.is_part_of(at, value)
    ]
    sides, because = page.sides, without_markup(question.because)
    if right and sides:
        hosts = sides[0].moment.state.hosts
        actors = tuple(target.server for target in right if not isinstance(target, MessageTarget))
        entries = (
            hosts[target.server].server.log.slice_with_compacted(target.index, target.index)
            for target in right
            if isinstance(target, EntryTarget)
        )
        if not question.is_simulated:
            subject = SentenceSubject(
                actors=actors, entries=tuple(chain(*entries)), messages=sides[0].subject.messages
            )
        elif any(isinstance(target, (EntryTarget, MessageTarget)) for target in right):
            subject = sides[0].subject
        else:
            subject = replace(
                sides[0].subject, number=NO_SUBJECT.number, actors=actors, is_outlined=True
            )
        sides = (attrs.evolve(sides[0], subject=subject), *sides[1:])
    elif sides and isinstance(question, DecisionQuestion) and question.decision:
        actors = (question.decision.server.id,)
        if sides[0].subject.actors != actors:
            subject = SentenceSubject(actors=actors, messages=sides[0].subject.messages)
            sides = (attrs.evolve(sides[0], subject=subject),)
        # The answer already says what Raft would do.
        you = f"You're {sides[0].moment.naming.name(actors[0])}."
        reason = capitalized(question.decision.reason())
        because = f"{you} {reason}. {without_markup(question.own_because)}".strip()
    because = " ".join((because, *texts)).strip()
    return attrs.evolve(
        page,
        sides=sides,
        question=_asked(question),
        answer=words,
        because=because,
        question_topics=page_topics.of_question(question),
        because_topics=page_topics.of_explanation(question) | page_topics.of_prose(*texts),
    )


def _choices(question: Question, servers: int) -> dict[float, str]:
    """Return the answers as plain texts with their letters."""
    lettered = lettered_choices(question, servers)
    return {
        value: without_markup(lettered[value].replace(text, question.source_of(text)))
        for value, text in question.choices(servers).items()
    }


def _asked(question: Question) -> str:
    return without_markup(slide_question(question))


def _paragraphs(blocks: Sequence[Block]) -> tuple[str, ...]:
    """Return the paragraphs of a lesson's texts, without instructions for the window."""
    texts = (on_paper(block) for block in blocks if isinstance(block, Prose | PlayedAction))
    tokens = (token for text in texts for token in markdown().parse(text))
    return tuple(filter(None, (without_markup(token.content).strip() for token in tokens)))

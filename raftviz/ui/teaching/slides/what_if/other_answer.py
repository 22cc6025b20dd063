"""Offers what an answer to the slide's question causes, whether or not the class has voted for it."""

from functools import partial

from raftviz.core.session.detour import Detour
from raftviz.teaching.lessons.running.answers import answer_words
from raftviz.teaching.slides.class_question import ClassQuestion, asked_question
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.vote_stories import SEARCHING, following_answer
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer

OTHER_ANSWER, TRY_ANSWER = "The other answer", "Try an answer"


def other_answer(show: SlideShow) -> WhatIfOffer | None:
    """Return the choice for *What if…*, or None if the slide has not asked a question."""
    if (asked := asked_question(show.visible_slide)) is None:
        return None
    # A list of only the wrong answers would give away the right one.
    offers = [
        WhatIfOffer(
            answer_words(asked.question, value).replace("…", "..."),  # “…” would mark a group.
            partial(_try_answer, show, asked, value),
        )
        for value in (asked.answers if asked.is_open else asked.wrong_answers)
    ]
    title = TRY_ANSWER if asked.is_open else OTHER_ANSWER
    if len(offers) > 1:
        return WhatIfOffer(title, lambda: offers, is_group=True)
    only = offers[0].choose if offers else partial(_try_answer, show, asked, asked.correct)
    return WhatIfOffer(title, only, is_possible=bool(offers) or not asked.is_open)


def try_clicked_answer(show: SlideShow, value: float) -> None:
    """After the class has seen the right answer, show what a wrong one leads to."""
    asked = asked_question(show.visible_slide)
    if asked and not asked.is_open and value in asked.wrong_answers:
        show.pointer.end()
        show.detours.pause_for_choice()
        _try_answer(show, asked, value)


def _try_answer(show: SlideShow, asked: ClassQuestion, value: float) -> None:
    detours, slide, title = show.detours, asked.slide, asked.what_if(value)
    if asked.can_follow(value):
        show.wrong_answer.seen.add(asked.place)
        if asked.decision is not None:
            detours.show(Detour(slide.session), title, SEARCHING)
        detours.player.find(following_answer(asked, value), partial(detours.tell, title=title))
    elif slide.shows_cluster and not slide.session.is_recording:
        detours.show(Detour(slide.session), asked.verdict_title(value), asked.verdict(value))
    else:
        detours.refused.emit(asked.verdict(value))

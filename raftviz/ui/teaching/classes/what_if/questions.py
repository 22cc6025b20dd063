"""The usual questions of a class, with which *What if…* begins."""

from collections.abc import Callable

from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.teaching.classes.slide_show import SlideShow
from raftviz.ui.teaching.classes.what_if.another_rule import another_rule
from raftviz.ui.teaching.classes.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.classes.what_if.other_runs import lost_message, other_size

QUESTIONS: tuple[Callable[[AppContext, SlideShow], WhatIfOffer | None], ...] = (
    lost_message,
    another_rule,
    other_size,
    lambda _, show: show.other_answer.offer(show.visible_slide),
)
"""Each function returns None if its question does not apply. Such questions come last, so the others keep their digits."""

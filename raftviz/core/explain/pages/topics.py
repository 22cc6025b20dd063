"""The modules that ask and answer the questions of *Why?*."""

from collections.abc import Iterable
from typing import Protocol

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.explain.pages.answer import WhyAnswer, WhyQuestion
from raftviz.core.session.selection import PickedQuestion


class WhyTopic(Protocol):
    """The functions of a module that knows some kinds of questions."""

    def questions(self, past: RunPast, /) -> Iterable[WhyQuestion]:
        """Return the topic's questions that apply at the moment."""

    def answer(self, past: RunPast, picked: PickedQuestion, /) -> WhyAnswer | None:
        """Answer a question. Return None if it belongs to another topic, or does not apply at the moment."""

    def about_event(self, past: RunPast, number: int, /) -> PickedQuestion | None:
        """Return the topic's question about an event, if it has one."""


TOPICS: tuple[WhyTopic, ...] = ()
"""If several topics have a question about an event, the first one answers."""

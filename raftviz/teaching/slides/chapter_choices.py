"""Propose the stops of a chapter, and find the lecturer's choices for them."""

from collections.abc import Sequence

import attrs

from raftviz.core.session.milestones import Milestone, MilestoneKind
from raftviz.core.session.session import Session
from raftviz.core.session.significance import after_main_event
from raftviz.core.session.stop_marks import StopMark
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch
from raftviz.teaching.slides.story_outline import user_actions
from raftviz.teaching.slides.story_steps import slide_moment

_WANTED_STOPS = 3
"""After its start, a chapter gets this many stops, unless its actions and their results need more."""

_DECIDED_BY = {
    MilestoneKind.FIRST_COPY: MilestoneKind.COMMIT,
    MilestoneKind.COPY: MilestoneKind.COMMIT,
    MilestoneKind.MAJORITY: MilestoneKind.COMMIT,
}
"""If a chapter has the second kind of event, the first one only fills spare room. The most useful comes first."""

_DETAILS = MilestoneKind.APPEND, MilestoneKind.RETRY, MilestoneKind.REPAIR
_REPAIRS = MilestoneKind.CATCH_UP, MilestoneKind.OVERWRITE


class ChapterChoices:
    """The choices on the branch that leads to ``end``. The session must have read its milestones."""

    def __init__(self, session: Session, end: Cursor, marks: Sequence[StopMark]) -> None:
        self._session, self._branch = session, end.branch
        self._chosen = {(mark.place.count, mark.role): mark for mark in marks}
        self._actions = user_actions(end.branch, 0, end.count)
        milestones = session.milestones.between(end.branch, 0, end.count)
        self._told = {told.number: told for told in milestones}
        self._kinds = {
            told.number: f"{'own ' if told.is_own else ''}{told.kind.name.lower()}"
            for told in milestones
        } | dict.fromkeys(self._actions, "action")

    def of_events(self, start: Cursor, stops: Sequence[Cursor]) -> list[StopMark]:
        """Return a mark for each stop that raftviz has found: the lecturer's, or else a proposal."""
        numbers: list[int] = []
        for before, stop in zip((start, *stops), stops, strict=False):
            main = after_main_event(slide_moment(self._session, stop)).count - 1
            number = main if main >= before.count else stop.count - 1
            acted = [at for at in self._actions if before.count <= at < stop.count]
            numbers.append(acted[-1] if acted else number)
        proposed = {*self._proposed(numbers), *numbers[-1:]}
        return [
            self._mark(at, self._kinds.get(at, ""), is_proposed=at in proposed) for at in numbers
        ]

    def of_caption(self, stop: Cursor) -> StopMark:
        """Return the mark for a caption that a scenario's author has written."""
        return self._mark(stop.count - 1, "", is_proposed=True)

    def of_state(self, stop: Cursor, kind: str, *, is_proposed: bool) -> StopMark:
        """Return the mark for a stop that tells no event. ``kind`` is “opening” or “outcome”."""
        return self._mark(stop.count - 1, kind, is_proposed=is_proposed)

    def _mark(self, number: int, kind: str, *, is_proposed: bool) -> StopMark:
        # An action that was inserted later has no marks yet, so it doesn't hide the earlier ones.
        marked = max((count for count, _ in self._chosen if count <= number + 1), default=0)
        chosen = self._chosen.get((marked, self._role(marked, number, kind)))
        count = max((at + 1 for at in self._actions if at <= number), default=0)
        place, role = _place(self._branch, count), self._role(count, number, kind)
        if chosen is None:
            return StopMark(place, role, is_proposed)
        return attrs.evolve(chosen, place=place, role=role)

    def _role(self, count: int, number: int, kind: str) -> str:
        alike = [at for at, other in self._kinds.items() if other == kind]
        if not alike:
            return f"{kind or 'event'} {number + 1 - count}"
        return f"{kind} {len([at for at in alike if count - 1 <= at <= number])}"

    def _proposed(self, numbers: Sequence[int]) -> set[int]:
        """Return the actions, and the events that decide their results."""
        results = [self._told[at] for at in numbers if at in self._told and at not in self._actions]
        found = {(told.kind, told.request) for told in results}
        proposed, spare = {*numbers} & {*self._actions}, list[Milestone]()
        seen = set[object]()
        for told in results:
            last_action = max((at for at in self._actions if at < told.number), default=0)
            key = told.kind, told.request, last_action
            is_repeated = key in seen and told.kind is not MilestoneKind.WIN
            if is_repeated or told.kind in _DETAILS or _is_about_no_ops(told):
                continue
            seen.add(key)
            if (_DECIDED_BY.get(told.kind), told.request) in found:
                spare.append(told)
            else:
                proposed.add(told.number)
        spare.sort(key=lambda told: [*_DECIDED_BY].index(told.kind))
        return proposed | {told.number for told in spare[: max(0, _WANTED_STOPS - len(proposed))]}


def _is_about_no_ops(told: Milestone) -> bool:
    has_command = any(entry.command for entry in told.entries)
    return told.kind in _REPAIRS and bool(told.entries) and not has_command


def _place(branch: Branch, count: int) -> Cursor:
    return Cursor(branch, count, branch.time_at(count))

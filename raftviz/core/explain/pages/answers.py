"""Answer *Why?* for anything that the user can select."""

from raftviz.core.explain.causes.causality_index import CausalityIndex
from raftviz.core.explain.causes.event_causes import causes_of
from raftviz.core.explain.causes.selected_event import event_of
from raftviz.core.explain.events.outcomes import outcome
from raftviz.core.explain.pages.answer import WhyAnswer, WhySentence
from raftviz.core.properties.checker import Checker
from raftviz.core.session.selection import PickedEvent, PickedViolation, Subject
from raftviz.core.sim.history import Moment
from raftviz.raft.sentences import as_phrase, say


def answer_for(
    causality: CausalityIndex, moment: Moment, subject: Subject, checker: Checker
) -> WhyAnswer | None:
    """Return the answer as it may be shown at a moment, or None if no event explains the subject."""
    causality.extend()
    number = subject.number if isinstance(subject, PickedEvent) else event_of(causality, moment, subject)
    if isinstance(subject, PickedViolation):
        number = checker.violations[subject.place].event
    if number is None:
        return None
    record = moment.branch[number]
    causes = [cause for cause in causes_of(causality, number, record) if cause.event >= 0]
    told = [WhySentence(as_phrase(cause.words), (cause.event,)) for cause in causes[:2]]
    result = outcome(record, moment.naming)
    rule = record.because[0].reason.rule if record.because else ""
    return WhyAnswer(say("{result}: why?", result=result), (*told, WhySentence(result, (number,))), number, rule)

"""Find what the texts of an exported page are about, so that its picture can omit everything else.

The prose of an author is searched for words. The topics of a generated sentence follow from its data.
"""

import re
from enum import Flag, auto

from raftviz.core.sim.decisions import decision as d
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest
from raftviz.teaching.lessons.markup.markdown import without_markup
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question


class PageTopic(Flag):
    """What a text can be about."""

    NONE = 0
    TIMERS = auto()
    COMMANDS = auto()
    ENTRIES = auto()
    INDEXES = auto()
    LOG_ENDS = auto()
    """How the logs end, which a picture must show if they differ."""
    ALL_LOGS = auto()
    """The logs as a whole, which a picture must show even if they are empty."""


_IN_PROSE = {
    PageTopic.TIMERS: r"\btime(?:r|out)",
    PageTopic.COMMANDS: "=",
    PageTopic.ENTRIES: r"\b(?:entry|entries|tiles?|logs?|committed)\b",
    PageTopic.INDEXES: "index|commit",
    PageTopic.LOG_ENDS: r"\blog|last (?:term|entry)",
    PageTopic.ALL_LOGS: r"\blogs\b",
}

_OF_DECISIONS = {
    d.DELETE: PageTopic.ENTRIES,
    **dict.fromkeys((d.EXECUTE, d.READ, d.KEEP), PageTopic.ENTRIES | PageTopic.INDEXES),
    d.COMMIT: PageTopic.ENTRIES | PageTopic.INDEXES,
}

_CASES_ABOUT_LOG_ENDS = (
    d.LOG_OUTDATED, d.LOG_UP_TO_DATE, d.ENTRY_MISSING, d.LAST_CHECKED, d.ENOUGH_COPIES,
    d.OWN_TERM_ON_TOP, d.JOINT_ENOUGH_COPIES, d.LEADER_COMMIT,
)  # fmt: skip


def of_prose(*texts: str) -> PageTopic:
    """Return the topics of an author's plain texts."""
    topics = PageTopic.NONE
    for topic, pattern in _IN_PROSE.items():
        if any(re.search(pattern, text) for text in texts):
            topics |= topic
    return topics


def of_question(question: Question) -> PageTopic:
    """Return the topics of a question, without its choices."""
    if not isinstance(question, DecisionQuestion):
        return of_prose(without_markup(question.question))
    if question.decision and not question.own_question:
        return _OF_DECISIONS.get(question.decision.name, PageTopic.NONE)
    return of_prose(without_markup(question.own_question))


def of_explanation(question: Question) -> PageTopic:
    """Return the topics of the text that explains the correct answer."""
    if isinstance(question, DecisionQuestion) and question.decision:
        return _of_reason(question.decision) | of_prose(without_markup(question.own_because))
    return of_prose(without_markup(question.because))


def _of_reason(decision: d.OpenDecision) -> PageTopic:
    case, message = decision.case, decision.flight.message
    if d.has_no_entries(message, decision.server):
        return PageTopic.NONE
    is_at_start = isinstance(message, AppendEntriesRequest) and not message.prev_log_index
    is_about_ends = case in _CASES_ABOUT_LOG_ENDS or (case is d.LOGS_MATCH and is_at_start)
    return PageTopic.LOG_ENDS if is_about_ends else PageTopic.NONE


def of_arrival(question: Question) -> PageTopic:
    """If a question is a decision, return the topics of the sentences about the message that arrives."""
    if not (isinstance(question, DecisionQuestion) and question.decision):
        return PageTopic.NONE
    match question.decision.flight.message:
        case RequestVoteRequest(last_log_index=index) if index:
            return PageTopic.INDEXES
        case AppendEntriesRequest(prev_log_index=index) if (
            index or question.decision.name == d.COMMIT
        ):
            return PageTopic.INDEXES
    return PageTopic.NONE

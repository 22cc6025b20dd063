"""Find what the texts of an exported page are about, so that its picture can omit everything else.

The prose of an author is searched for words. The topics of a generated sentence follow from its data.
"""

import re
from enum import Flag, auto

from raftviz.core.sim.actions.settings import TimingAction
from raftviz.core.sim.decisions import decision as d
from raftviz.core.sim.events import Acted
from raftviz.raft.messages import AppendEntriesRequest, RequestVoteRequest
from raftviz.raft.sentences import Idea
from raftviz.teaching.lessons.parsing.markdown import without_markup
from raftviz.teaching.lessons.pointing import MessageTarget, targets_of
from raftviz.teaching.lessons.questions import DecisionQuestion, Question
from raftviz.teaching.lessons.sharing.picture_pages import PictureSide


class PageTopic(Flag):
    """What a text can be about."""

    NONE = 0
    MESSAGES = auto()
    TIMERS = auto()
    CLIENTS = auto()
    COMMANDS = auto()
    ENTRIES = auto()
    INDEXES = auto()
    LOG_ENDS = auto()
    """How the logs end, which a picture must show if they differ."""
    ALL_LOGS = auto()
    """The logs as a whole, which a picture must show even if they are empty."""


_IN_PROSE = {
    PageTopic.MESSAGES: r"(?i)message|request|respon|heartbeat|acknowledg|\b(?:asks?|sends?|vote for)\b|→",
    PageTopic.TIMERS: r"\btime(?:r|out)",
    PageTopic.CLIENTS: "client",
    PageTopic.COMMANDS: "=",
    PageTopic.ENTRIES: r"\b(?:entry|entries|tiles?|logs?|committed)\b",
    PageTopic.INDEXES: "index|commit",
    PageTopic.LOG_ENDS: r"\blog|last (?:term|entry)",
    PageTopic.ALL_LOGS: r"\blogs\b",
}

_OF_IDEAS: dict[Idea, PageTopic] = {
    "heartbeats": PageTopic.MESSAGES,
    "timers": PageTopic.TIMERS,
    "clients": PageTopic.CLIENTS,
}

_OF_DECISIONS = {
    d.VOTE: PageTopic.MESSAGES,
    d.ACCEPT: PageTopic.MESSAGES,
    d.SAVE: PageTopic.MESSAGES,
    d.DELETE: PageTopic.ENTRIES,
    d.COMMIT: PageTopic.ENTRIES | PageTopic.INDEXES,
}

_CASES_ABOUT_MESSAGES = (
    d.STALE_CANDIDATE, d.STALE_LEADER, d.STALE_VOTE, d.HIGHER_TERM, d.NO_HIGHER_TERM,
    d.ENTRY_MISSING, d.ENTRY_DIFFERS, d.NO_CONFLICT, d.LAST_CHECKED, d.UNSAVED, d.ALL_SAVED,
)  # fmt: skip

_CASES_ABOUT_LOG_ENDS = (
    d.LOG_OUTDATED, d.LOG_UP_TO_DATE, d.ENTRY_MISSING, d.LAST_CHECKED, d.ENOUGH_COPIES,
    d.OWN_TERM_ON_TOP,
)  # fmt: skip


def of_prose(*texts: str) -> PageTopic:
    """Return the topics of an author's plain texts."""
    topics = PageTopic.NONE
    for topic, pattern in _IN_PROSE.items():
        if any(re.search(pattern, text) for text in texts):
            topics |= topic
    return topics


def of_event(side: PictureSide) -> PageTopic:
    """Return the topics of the sentence below a stage."""
    sentence, record = side.phrase, side.moment.last
    # A client only sends requests and receives responses.
    topics = PageTopic.MESSAGES if sentence.messages or sentence.clients else PageTopic.NONE
    for idea in sentence.ideas:
        topics |= _OF_IDEAS.get(idea, PageTopic.NONE)
    match record.event if record else None:
        case Acted(act=TimingAction(setting="election_timeout_us")):
            topics |= PageTopic.TIMERS
    return topics


def of_question(question: Question) -> PageTopic:
    """Return the topics of a question, without its choices."""
    if not isinstance(question, DecisionQuestion):
        return of_prose(without_markup(question.question))
    if question.decision and not question.own_question:
        return _OF_DECISIONS.get(question.decision.name, PageTopic.NONE)
    return of_prose(without_markup(question.own_question))


def of_choices(question: Question, servers: int) -> PageTopic:
    """Return ``MESSAGES`` if a choice is about a message. Its other topics do not change the picture."""
    if any(isinstance(target, MessageTarget) for target in targets_of(question, servers).values()):
        return PageTopic.MESSAGES
    options = (without_markup(option.text) for option in question.options)
    return of_prose(*options) & PageTopic.MESSAGES


def of_explanation(question: Question) -> PageTopic:
    """Return the topics of the text that explains the correct answer."""
    if isinstance(question, DecisionQuestion) and question.decision:
        return _of_reason(question.decision) | of_prose(without_markup(question.own_because))
    return of_prose(without_markup(question.because))


def _of_reason(decision: d.OpenDecision) -> PageTopic:
    case, message = decision.case, decision.flight.message
    topics = PageTopic.MESSAGES if case in _CASES_ABOUT_MESSAGES else PageTopic.NONE
    if d.has_no_entries(message, decision.server):
        return topics
    is_at_start = isinstance(message, AppendEntriesRequest) and not message.prev_log_index
    if case is d.LOGS_MATCH and is_at_start:
        return PageTopic.MESSAGES | PageTopic.LOG_ENDS
    return topics | PageTopic.LOG_ENDS if case in _CASES_ABOUT_LOG_ENDS else topics


def of_arrival(question: Question) -> PageTopic:
    """If a question is a decision, return the topics of the sentences about the message that arrives."""
    if not (isinstance(question, DecisionQuestion) and question.decision):
        return PageTopic.NONE
    match question.decision.flight.message:
        case RequestVoteRequest(last_log_index=index) if index:
            return PageTopic.MESSAGES | PageTopic.INDEXES
        case AppendEntriesRequest(prev_log_index=index) if (
            index or question.decision.name == d.COMMIT
        ):
            return PageTopic.MESSAGES | PageTopic.INDEXES
    return PageTopic.MESSAGES

"""The note of a voter: its answer, and the recorded reason in its own words.

A note can stay after its event. It compares numbers only while the rows still show these numbers.
"""

from itertools import compress

from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.explain.findings.election import VoteAnswer
from raftviz.core.explain.findings.guarantees import has_secret_bug, may_cite
from raftviz.core.reason_words.table import words_about, words_for
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.host import shown_log
from raftviz.raft import reasons as why
from raftviz.raft.log import Log
from raftviz.raft.server import Candidate, Leader, Server
from raftviz.ui.stage.model.cards.notes import ComparisonPart, Lines
from raftviz.ui.stage.model.state import StageState

CHANGED_RULE, AS_REQUESTED = "under the changed rule", "based on the request"


def vote_lines(state: StageState, answer: VoteAnswer) -> Lines:
    """Return the answer of a voter. Add its reason, unless a lesson hides it."""
    moment, request = state.moment, answer.request
    host, candidate = state.all_hosts[answer.voter.id], moment.naming.name(request.candidate_id)
    term = max(request.term, answer.voter.current_term)
    is_past = not host.is_up or host.server.current_term > term
    if answer.is_granted:
        verdict = "✓ voted for" if is_past else "✓ votes for"
    elif answer.is_ignored:
        is_past = is_past or host.server.leader_id != answer.voter.leader_id
        verdict = "✗ ignored" if is_past else "✗ ignores"
    else:
        verdict = "✗ rejected" if is_past else "✗ rejects"
    if answer.is_granted and host.server.current_term > term and moment.secrecy.shows_terms:
        candidate += f" in term {term}"  # The head of the card shows the vote of a later term.
    # Voters compare logs to keep committed entries, which a lesson may not have introduced yet.
    is_taught = moment.secrecy.may_add("commits") and moment.secrecy.may_add("log_checks")
    is_secret = moment.secrecy.hides_reasoning or (answer.is_granted and not is_taught)
    if is_secret or not moment.secrecy.shows_terms or moment.branch[answer.number].has(DECIDED):
        return (f"{verdict} {candidate}",)
    return f"{verdict} {candidate}", *_reason_lines(state, answer, is_past=is_past)


def _reason_lines(state: StageState, answer: VoteAnswer, *, is_past: bool) -> Lines:  # noqa: PLR0911 - one return for each reason
    voter, term = answer.voter, answer.request.term
    if answer.is_ignored:
        if isinstance(voter.role, Leader):
            return (_note(state, answer, "led" if is_past else "leads"),)
        return (_note(state, answer, "follows" if voter.leader_id else ""),)
    if answer.reason is why.REFUSE_VOTE_STALE_TERM:
        candidate = state.moment.naming.name(answer.request.candidate_id)
        lower = _compared(candidate, "term", term, voter.current_term)
        return (_note(state, answer) if is_past else lower,)
    if answer.reason is why.REFUSE_VOTE_ALREADY_VOTED:
        is_of_term = answer.other_vote and may_cite(state.moment, voter.id, "vote_in_term")
        return (_note(state, answer, "" if is_of_term else "other_term"),)
    if answer.is_granted and answer.other_vote:
        return (_note(state, answer, "second_vote"),)
    if answer.is_granted and (is_past or term < voter.current_term):
        return (f"in term {term}",)
    return _log_lines(state, answer)


def _note(state: StageState, answer: VoteAnswer, case: str = "") -> str:
    """Return the note that explains a vote, in the wording for ``case`` if there is one."""
    row = words_about(answer.explanation) if answer.explanation else words_for(why.GRANT_VOTE)
    name, vote = state.moment.naming.name, answer.other_vote or answer.voter.voted_for
    return row.cases.get(case, row.note).format(
        other=name(answer.request.candidate_id),
        term=answer.request.term,
        voted_for="itself" if vote == answer.voter.id else name(vote),
        leader=name(answer.voter.leader_id),
    )


def _log_lines(state: StageState, answer: VoteAnswer) -> Lines:
    """Return the reason for an answer that the rule about logs has decided."""
    if answer.explanation is None or has_secret_bug(state.moment):
        return ()
    request, log = answer.request, answer.voter.log
    # After a refusal, the term would read as its reason.
    in_term = (f"in term {request.term}",) if answer.is_granted else ()
    may_tell = state.moment.secrecy.may_add("bugs")
    is_changed = may_tell and not answer.rules.votes_like_raft(answer.voter)
    differs = answer.reason is why.REFUSE_VOTE_GOOD_LOG or "exception" in answer.explanation.values
    rule = (CHANGED_RULE,) if differs and is_changed else ()
    if not (request.last_log_index or log.last_index):
        return rule or in_term  # Empty logs decide nothing.
    follows_raft = may_cite(state.moment, answer.voter.id, "log_is_up_to_date")
    shows_logs = _shows_compared_logs(state, answer)
    if shows_logs and (lines := (*rule, *_comparisons(state, answer))):
        return lines
    if differs or answer.explanation.wording or not follows_raft:
        return rule or in_term
    return (_note(state, answer),)


def _comparisons(state: StageState, answer: VoteAnswer) -> Lines:
    """Return the numbers by which a voter has decided."""
    moment, request, log = state.moment, answer.request, answer.voter.log
    last = request.last_log_index, request.last_log_term
    name = moment.naming.name(request.candidate_id)
    source = () if may_cite(moment, request.candidate_id, "last_log") else (AS_REQUESTED,)
    if not may_cite(moment, answer.voter.id, "log_is_up_to_date"):
        return *source, *compared_by_rule(name, *last, answer.voter, answer.rules)
    is_untaught = "log_checks" in moment.secrecy.untaught
    if (is_untaught or state.has_brief_notes) and not source and last[::-1] < _end(log)[::-1]:
        case = "untaught" if is_untaught else "higher_term"
        cases = words_for(why.REFUSE_VOTE_LOG_BEHIND).cases
        return (cases["longer_log" if request.last_log_term == log.last_term else case],)
    return *source, *compared_logs(name, *last, log)


def _shows_compared_logs(state: StageState, answer: VoteAnswer) -> bool:
    request = answer.request
    candidate = state.all_hosts[request.candidate_id].server
    still_asks = isinstance(candidate.role, Candidate) and candidate.current_term == request.term
    is_as_sent = _end(candidate.log) == (request.last_log_index, request.last_log_term)
    is_as_compared = _end(shown_log(state.all_hosts[answer.voter.id])) == _end(answer.voter.log)
    return is_as_compared and (still_asks or is_as_sent)


def _end(log: Log) -> tuple[int, int]:
    return log.last_index, log.last_term


def compared_logs(
    name: str, last_index: int, last_term: int, of_voter: Log, *, both: bool = False
) -> Lines:
    """Compare the last terms of a candidate and a voter. If they are equal, or with ``both``, also the lengths."""
    terms = _compared(name, "last term", last_term, of_voter.last_term)
    if last_term != of_voter.last_term and not both:
        return (terms,)
    return terms, _compared(name, "log", last_index, of_voter.last_index)


def compared_by_rule(
    name: str, last_index: int, last_term: int, voter: Server, rules: ElectionRules
) -> Lines:
    """Return only the comparisons that the changed rule of a voter makes."""
    both = compared_logs(name, last_index, last_term, voter.log, both=True)
    return tuple(compress(both, rules.compares(voter)))


def _compared(name: str, what: str, of_candidate: int, of_voter: int) -> ComparisonPart:
    """Say how the log or a term of the candidate ``name`` compares with the voter's."""
    if of_candidate == of_voter:
        same = "same log length" if what == "log" else f"same {what}"
        short = "same length" if what == "log" else same
        return ComparisonPart(f"{same} ({of_voter})", short)
    less, more = ("shorter", "longer") if what == "log" else ("lower", "higher")
    words = f"{name}'s {what} is {less if of_candidate < of_voter else more}"
    return ComparisonPart(f"{words} ({of_candidate} vs. {of_voter})", words)

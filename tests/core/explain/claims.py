"""Find the claims in the texts about an event, and compare them with the state and the active rules."""

import re
from collections.abc import Iterator

from raftviz.core.explain.causes.causality_index import causality_indexes
from raftviz.core.explain.causes.fates import Fate
from raftviz.core.explain.event_words.bug_text import reasons_with_values
from raftviz.core.explain.event_words.message_words import decision_of, message_words
from raftviz.core.explain.events.outcomes import (
    explained_count,
    milestone_headline,
    moment_headline,
)
from raftviz.core.explain.findings.election import clock_election
from raftviz.core.explain.history.chronicle import Chronicle
from raftviz.core.reason_words.table import reason_phrase
from raftviz.core.session.milestones import milestone_at
from raftviz.core.session.selection import PickedEvent
from raftviz.core.sim.events import Delivered
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host, shown_log
from raftviz.raft.quorum import is_quorum
from raftviz.raft.reasons import DELETE_BEFORE_CONFLICT
from raftviz.raft.variants import known_variant
from raftviz.ui.stage.model.cards.vote_notes import vote_lines
from raftviz.ui.stage.model.state import stage_state
from tests.core.explain.answer_texts import ask_why
from tests.core.explain.moments import moments


def texts(session) -> Iterator[tuple[str, int, object]]:
    """Yield the texts of a run, each with its place and the number of its event."""
    causality = causality_indexes(session.history).of(session.branch)
    for number, moment in enumerate(moments(session.history)):
        milestone = milestone_at(moment.history, moment.branch, number)
        yield "caption", number, milestone_headline(moment, milestone).sentence
        yield "caption", explained_count(moment) - 1, moment_headline(moment, ()).sentence
        page = ask_why(causality, moment, PickedEvent(number))
        yield from (
            ("why", number, reason_phrase(because)) for because in reasons_with_values(moment.last)
        )
        yield from (("why", *told) for told in _page_texts(page, moment, number))
        for flight in moment.last.flights:
            if words := message_words(moment, flight):
                yield "message", decision_of(moment, flight), words.text
        election = clock_election(moment, moment.state, number)
        for answer in election.answers.values() if election else ():
            yield "card", answer.number, " / ".join(vote_lines(stage_state(moment), answer))
    for line in Chronicle(session.milestones, session.branch).lines(session.moment):
        yield "history", line.number, line.text


def _page_texts(page, moment, number):
    """Yield what a page says about its event. The reason for a refusal belongs to the event of this refusal."""
    lines = page.roll_call.lines if page.roll_call else ()
    refusals = {
        line.server: at
        for line in lines
        if line.fate is Fate.REFUSED
        for at in sorted(line.events)
        if isinstance(event := moment.branch[at].event, Delivered)
        and event.flight.target == line.server
    }
    for part in (part for part in page.sentences if part.events[:1] == (number,)):
        text = str(part.text)
        for clause in re.finditer(rf"{NAMES} (?:voted no|refused) because [^,.]*", text):
            yield from ((refusals.get(server, number), clause[0]) for server in ids(clause[1]))
            text = text.replace(clause[0], "")
        yield number, text


class Evidence:
    """What is really so in one event."""

    def __init__(self, session, number):
        self.record = record = session.branch[number]
        self.moment = Moment(session.history, session.branch, number + 1, record.time_us)
        self.me = getattr(record.after, "server", None)
        self.flight = getattr(record.event, "flight", None)

    def follows(self, *rules):
        """Return whether a text can rely on these rules. A secret bug can be in any of them."""
        changed = {
            rule for name in self.moment.variants for rule in known_variant(name).replacements
        }
        return not self.moment.hides_bug and changed.isdisjoint(rules)

    def reads(self, name):
        """Return whether the rule about logs uses a value of the request."""
        return not any(
            variant == "no_log_check" or (variant.startswith("up_to_date:") and name not in variant)
            for variant in self.moment.variants
        )

    @property
    def sender(self):
        """The sender of the message, when it decided to send it."""
        return self.moment.branch[decision_of(self.moment, self.flight)].after.server

    @property
    def is_behind(self):
        theirs, own = self.sender.log, self.me.log
        return (theirs.last_term, theirs.last_index) < (own.last_term, own.last_index)

    def has(self, log, index):
        """Return whether a log has the same entry as the server of this event."""
        if index <= max(log.snapshot_index, self.me.log.snapshot_index):
            return index <= log.last_index
        return log.slice(index, index) == self.me.log.slice(index, index)

    def holders(self, index):
        hosts = self.moment.state.hosts.values()
        return {host.id for host in hosts if self.has(shown_log(host), index)}

    def is_majority(self, servers):
        return is_quorum(servers, self.moment.history.cluster.configuration_of(self.me))

    def votes_of(self, server):
        """Return the terms and candidates of all votes that a server has cast so far."""
        records = self.moment.branch.records(0, self.moment.count)
        hosts = [record.after for record in records if record.part == server]
        start = self.moment.history.start.hosts.get(server)
        return {
            (h.server.current_term, h.server.voted_for)
            for h in (start, *hosts)
            if isinstance(h, Host) and h.server.voted_for
        }

    def value(self, key):
        return [because.values[key] for because in self.record.because if key in because.values][-1]


def ids(names):
    return {int(number) for number in re.findall(r"S(\d+)", names)}


NAMES = r"(S\d(?:(?:, | and )S\d)*)"
LAST_TERM = r"(?:same|S\d's) last term"
LOGS = "log_is_up_to_date", "last_log"
WINS = "quorum", "has_won"
COMMITS = "leader_commit_index", "replicated_index"

CLAIMS = {
    # Elections
    r"because S\d's log was behind|my log (?:is|was) newer": lambda e: (
        e.is_behind and e.follows(*LOGS)
    ),
    r"(?:because|and) S\d's log was at least|was up-to-date": lambda e: (
        not e.is_behind and e.follows(*LOGS)
    ),
    r"even though S\d's log was behind": lambda e: e.is_behind,
    r"[Ii]ts log is less up-to-date than": lambda e: e.follows(*LOGS),
    rf"^. \w+ (?:for )?S\d / {LAST_TERM}|^✗ \w+ S\d / under the changed rule / {LAST_TERM}": lambda e: (
        e.reads("lastLogTerm")
    ),
    r"^(?!.*request)✗.* log (?:length|is \w+) \((\d+)": lambda e, length: (
        e.reads("lastLogIndex") and e.sender.log.last_index == length
    ),
    r"hadn't voted for anyone else in term (\d+)": lambda e, term: (
        sum(voted == term for voted, _ in e.votes_of(e.me.id)) == 1
    ),
    r"had already voted (?:for \w+ )?in term|only one vote per term|^✗.*/ voted for (?:S\d|itself) in term": lambda e: (
        e.follows("vote_in_term", "vote_after_lost_quorum")
    ),
    rf"(?:with|got|has) votes from {NAMES}": lambda e, names: all(
        e.me.id in {whom for _, whom in e.votes_of(voter)} for voter in ids(names)
    ),
    r"are a majority, so|If nobody gets a majority|If a majority says yes|only start an election if .* majority|because a majority (?:of the servers )?would": lambda e: (
        e.follows(*WINS)
    ),
    r"[Ii]t takes \d+ (?:votes? )?to win": lambda e: e.follows(),
    r"^S(\d) voted for S(\d) in term (\d+)\.": lambda e, voter, whom, term: (
        (term, whom) in e.votes_of(voter)
    ),
    r"only a group with a majority": lambda e: e.follows(*COMMITS),
    r"was committed and applied": lambda e: e.follows("may_answer"),
    r"asked all the other servers": lambda e: e.follows("vote_request_recipients"),
    # Commits
    r"(?:That entry|because entry \d+) is from the current term(?:, | \()(\d+)": lambda e, term: (
        e.me.log.term_at(e.me.commit_index) == term and e.follows("leader_commit_index")
    ),
    rf"a majority \({NAMES}\) stored|knew a majority \({NAMES}\) had": lambda e, names: (
        e.is_majority(ids(names)) and ids(names) <= e.holders(e.me.commit_index) and e.follows()
    ),
    r"(?:because|knew) a majority \(": lambda e: e.follows(*COMMITS),
    r"A majority has it|The entry is stored on a majority": lambda e: e.is_majority(
        e.holders(e.value("index"))
    ),
    r"entry is from an earlier term \((\d+)": lambda e, term: term < e.me.current_term,
    r"only counts copies of": lambda e: e.follows("leader_commit_index"),
    r"S\d ha[sd] committed (?:all entries up to )?entry (\d+)": lambda e, index: (
        e.sender.commit_index >= index
    ),
    r"S\d learned that [^.]* had been committed": lambda e: (
        e.sender.commit_index >= e.me.commit_index and e.has(e.sender.log, e.me.commit_index)
    ),
    # Logs
    r"acknowledged that it had (?:all entries up to )?entry (\d+)": lambda e, index: (
        getattr(e.flight.message, "match_index", index) >= index
    ),
    r"That means S(\d) has": lambda e, server: server in e.holders(e.value("index")),
    r"already matched S\d's up to entry (\d+)": lambda e, last: all(
        e.has(e.sender.log, index) for index in range(1, last + 1)
    ),
    r"replaced entry (\d+).* and everything after it": lambda e, first: all(
        e.has(e.sender.log, index) for index in range(first, e.me.log.last_index + 1)
    ),
    r"had a different entry (\d+)|my #(\d+) differs": lambda e, index: (
        e.sender.log.term_at(index) != e.me.log.term_at(index)
    ),
    r"its first conflict with S\d was at entry (\d+)": lambda e, index: (
        e.record.before.server.log.last_common_index(e.sender.log) == index - 1
    ),
    r"S\d was missing entry \d+[^.]*, so": lambda e: not e.record.has(DELETE_BEFORE_CONFLICT),
    r"log didn't match, so": lambda e: e.follows("entries_match", "prev_log_term"),
    r"(?:It's the leader of term|The entry is from the current term,) (\d+)": lambda e, term: (
        term == e.me.current_term
    ),
    r"when it got a message from S(\d)": lambda e, server: server == e.flight.source,
    r"sent a request to each follower": lambda e: e.follows("heartbeat_to"),
    # Disks, clients and extensions
    r"crashes now, it will still have": lambda e: e.follows("recovered", "first_write"),
    r"restarted with (?:only what|the term)": lambda e: (
        e.me.persistent == e.record.before.disk.durable
    ),
    r"only execute the command once": lambda e: e.follows("execute"),
    r"leader lease was still valid": lambda e: e.follows("lease_is_valid"),
    r"and applied all committed": lambda e: e.follows("read_index", "read_is_ready"),
    r"until it has confirmed its leadership": lambda e: e.follows("confirmed_round"),
    r"once it has applied": lambda e: e.follows("read_is_ready"),
    r"That's fast enough": lambda e: e.follows("has_caught_up"),
    r"now has all of S\d's entries": lambda e: e.follows("may_take_over"),
}
"""For the words of a claim, whether it is true. The function also receives the groups of the pattern."""


def false_claims(session) -> Iterator[tuple[str, str, int, str]]:
    """Yield the pattern, the place, the event and the text of each claim that is not so."""
    told = dict.fromkeys((place, number, str(text)) for place, number, text in texts(session))
    for place, number, text in told:
        for pattern, is_true in CLAIMS.items():
            if found := re.search(pattern, text):
                groups = [
                    int(group) if group.isdecimal() else group for group in found.groups() if group
                ]
                if not is_true(Evidence(session, number), *groups):
                    yield pattern, place, number, text

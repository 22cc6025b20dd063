"""Says in a sentence or two how two compared runs differ. It tells only what both runs have recorded."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence, Set
from typing import NamedTuple, TypeVar

from raftviz.core.compare.leaderless_time import WorkingLeaders
from raftviz.core.compare.results import BranchResults, Majority, candidacy_term
from raftviz.core.compare.write_words import counts_words, is_stall_notable, stall_words
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.findings.receipts import ticket_holder
from raftviz.core.explain.harms.conflicts import harm_sentence
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.session.history_cursor import HistoryCursor
from raftviz.core.sim.branch_statistics import is_leading
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.history import hosts_at
from raftviz.core.sim.server_settings import client_timeout_us
from raftviz.core.sim.units import duration_words, ms_text
from raftviz.raft.sentences import Text, enumerated, say
from raftviz.raft.server import Candidate
from raftviz.raft.state_machine import named_command, passenger_of
from raftviz.system.measured import Measured
from raftviz.system.plurals import counted
from raftviz.system.text_rules import elided, for_display

_MOST_NAMED = 3
_LONGEST_QUOTE = 40
"""A run whose name has more characters is called “the original run” or “the new run”, or its name is cut."""

_LEAST_GAP = 0.1
"""Two counts are worth telling if they differ by at least this share of the higher one."""

_Key = TypeVar("_Key")


class _Predicate(NamedTuple):
    """What a clause says about one client or server, and about several."""

    singular: str
    plural: str


_TICKET = _Predicate("has a ticket", "have tickets")
_RESPONSE = _Predicate("has a response", "have responses")
_SERVED = _Predicate("is getting responses", "are getting responses")
_WAITS = _Predicate("is still waiting", "are still waiting")
_WAITS_WITH_SEAT = _Predicate(
    "is still waiting even though the booking is committed",
    "are still waiting even though their bookings are committed",
)
_NOT_RUNNING = _Predicate("isn't running", "aren't running")
_CAMPAIGNS = _Predicate("is still trying to get elected", "are still trying to get elected")
_LACKS_ENTRY = _Predicate("is missing a committed entry", "are missing a committed entry")


def _has(thing: str) -> _Predicate:
    return _Predicate(f"has {thing}", f"have {thing}")


class RunOutcome:
    """The state of a run at the displayed time. Its first ``shared`` events are in both runs."""

    def __init__(self, cursor: HistoryCursor, results: BranchResults, name: str, shared: int):
        self.moment = moment = cursor.moment
        results.read(moment.count)
        self.name, self.results = name, results
        self.writes = results.writes.counts(moment.time_us)
        self._own_events = range(shared, moment.count)
        self.harms = [] if moment.secrecy.hides_harm else harmful(cursor.violations)
        self.hosts = hosts_at(moment)
        self._leaders = [host.server for host in self.hosts.values() if is_leading(host)]
        self.leading_terms = {server.current_term for server in self._leaders}
        self.committed = [it for it, by in results.commits.items() if by.event < moment.count]
        self.clients: dict[str, _Predicate] = {}
        """The state of each passenger or client by name, as words for the sentence."""
        self.tickets = {
            holder: response
            for response in results.responses
            if response.event < moment.count
            and (holder := ticket_holder(response.command, response.result))
            and not moment.secrecy.hides_clients
        }
        self.values = {holder: _has(ticket.result) for holder, ticket in self.tickets.items()}
        if not moment.secrecy.hides_clients:
            self._read_clients()

    def _read_clients(self) -> None:
        commands = {entry.command for entry in self.committed}
        seats = {ticket.result for ticket in self.tickets.values()}
        for client in self.moment.state.own_clients.values():
            name = self.moment.naming.name(client.id)
            if self._is_served(client):
                self.clients[name] = _SERVED
            elif client.operation is not None:
                command = client.operation.command
                passenger = for_display(passenger_of(command.text))
                is_sold = passenger and command in commands and self.moment.secrecy.shows_commits
                self.clients[passenger or name] = _WAITS_WITH_SEAT if is_sold else _WAITS
            elif client.answered and client.last_result not in seats:
                self.clients[name] = _RESPONSE
                result = for_display(client.last_result)
                self.values[name] = _has(
                    f"the response “{result}”" if result else "an empty response"
                )
        self.clients |= dict.fromkeys(self.tickets, _TICKET)

    @property
    def has_regular_writer(self) -> bool:
        """Whether a client writes regularly. The sentence tells how long single requests wait in other words."""
        return any(client.every_us for client in self.moment.state.clients.values())

    def _is_served(self, client: Client) -> bool:
        """Return whether a client writes regularly and no response is overdue."""
        waited_us = self.moment.time_us - client.operation.invoked_us if client.operation else 0
        is_overdue = waited_us >= client_timeout_us(
            self.moment.history.settings, self.moment.network
        )
        return bool(client.every_us and client.answered) and not is_overdue

    def since_fork(self, majorities: Mapping[_Key, Majority]) -> dict[_Key, frozenset[int]]:
        """Return the majorities that were counted between the fork and the displayed time."""
        return {key: it.servers for key, it in majorities.items() if it.event in self._own_events}

    def leader_changes(self) -> int:
        """Return how often another server has become the leader since the fork."""
        return sum(event in self._own_events for event in self.results.leader_changes)

    def failed_elections(self) -> int:
        """Return how many terms have lost their last candidate since the fork, without a winner."""
        results, count = self.results, self.moment.count
        ended = {term for event, term in results.ended_candidacies if event in self._own_events}
        won = {term for (_, term), win in results.wins.items() if win.event < count}
        return len(ended - won - {candidacy_term(host) for host in self.hosts.values()})

    def waits_us(self) -> list[int]:
        """Return how long each request took that has been answered since the fork."""
        return [it.waited_us for it in self.results.responses if it.event in self._own_events]

    def longest_wait(self) -> Measured:
        """Return the longest wait since the fork in µs, which may be for a response that's still missing."""
        clients, now_us = self.moment.state.own_clients.values(), self.moment.time_us
        open_us = (now_us - it.operation.invoked_us for it in clients if it.operation)
        return max(
            *map(Measured, self.waits_us()),
            *(Measured.of(it, is_cut_off=True) for it in open_us),
            Measured(0),
        )

    def leaderless(self, fork_us: int) -> Measured:
        """Return the time without a working leader since the fork, in µs."""
        moment = self.moment
        return Measured.of(
            self.results.leaderless.between(fork_us, moment.time_us),
            is_cut_off=not WorkingLeaders(moment.history, moment.state).servers,
        )

    def violation(self) -> str:
        """Return a clause about the last violation and its harm, or that there is none."""
        if not self.harms:
            return (
                "no property is violated"
                if not self.moment.secrecy.precedes_terms
                else "no harm is done"
            )
        name = self.moment.property_name(self.harms[-1].property.title)
        harm = shown_text(harm_sentence(self.moment, self.harms[-1]), self.moment).removesuffix(".")
        return f"{name} is violated: {harm}" if harm else f"{name} is violated"

    def leaders(self, *, has_terms: bool = False) -> str:
        """Return a clause that names the leaders, such as “S1 leads term 2”."""
        moment, leaders = self.moment, self._leaders
        working = [server.id for server in leaders]
        if moment.secrecy.shows_forecasts and not moment.history.is_recording:
            working = WorkingLeaders(moment.history, moment.state).servers
        clauses = (
            f"{moment.naming.name(server.id)} leads"
            + (f" term {server.current_term}" if has_terms else "")
            + (" without a majority" if server.id not in working else "")
            for server in leaders
        )
        return ", ".join(clauses) or "there's no leader"

    def troubles(self) -> dict[str, _Predicate]:
        """Return the servers that are not running, are candidates, or lack a committed entry."""
        known = self.committed if self.moment.secrecy.shows_commits else []
        found, last = {}, max(known, key=lambda entry: entry.index, default=None)
        for host in self.hosts.values():
            name, log = self.moment.naming.name(host.id), host.server.log
            if not host.is_up:
                found[name] = _NOT_RUNNING
            elif host.unknown or self.moment.secrecy.untaught:
                continue
            elif isinstance(host.server.role, Candidate):
                found[name] = _CAMPAIGNS
            elif last and log.snapshot_index < last.index and log.term_at(last.index) != last.term:
                found[name] = _LACKS_ENTRY
        return found


def outcome_sentence(
    outcomes: Sequence[RunOutcome], fork_us: int, original: int | None, changed: int = 0
) -> str:
    """Return a sentence that says how two runs differ.

    It names a violation if there is one. Otherwise, it compares the writes, leaders and tickets,
    and tells what differed on the way, or else majorities and single servers.
    ``original`` is the index of the run from which the other run forked, or None. Clients that
    exist only in this run get a separate sentence. The run with the index ``changed`` is told first.
    """
    one, other = outcomes
    if one.moment.secrecy.hides_explanations or other.moment.secrecy.hides_explanations:
        return ""
    names = [f"“{elided(it.name, _LONGEST_QUOTE)}”" for it in outcomes]
    for at, outcome in enumerate(outcomes):
        if original is not None and len(outcome.name) > _LONGEST_QUOTE:
            names[at] = "the original run" if at == original else "the new run"
    if one.harms or other.harms:
        harms = [one.violation(), other.violation()]
        if harms[0] == harms[1]:
            return f"In both runs, {harms[0]}."
        order = 1 if one.harms else -1
        return f"In {_each(names[::order], harms[::order])}."
    apart = {}
    if original is not None:
        lone = outcomes[original].clients.keys() - outcomes[1 - original].clients.keys()
        asks = _Predicate(
            f"only sends a request in {names[original]}", f"only send requests in {names[original]}"
        )
        apart = dict.fromkeys(sorted(lone), asks)
    order = -1 if changed else 1
    sentence = _harmless_sentence(outcomes[::order], names[::order], fork_us, apart.keys())
    writes = _writes_sentences(outcomes[::order], names[::order], fork_us)
    return " ".join([*writes, sentence, *(f"{clause}." for clause in _grouped(apart))])


def _writes_sentences(
    outcomes: Sequence[RunOutcome], names: Sequence[str], fork_us: int
) -> Iterator[str]:
    """Yield the counts under a load and the longest stalls. Without a load, only a notable new stall is told."""
    if any(it.moment.secrecy.hides_clients for it in outcomes):
        return
    stalls = [it.writes.stall for it in outcomes]
    if any(it.writes.has_load for it in outcomes):
        clauses = [
            f"{counts_words(it.writes)}; the longest stall is {stall_words(it.writes.stall)}"
            for it in outcomes
        ]
        yield (
            f"In both runs, {clauses[0]}."
            if clauses[0] == clauses[1]
            else f"In {_each(names, clauses)}."
        )
    elif stalls[0] != stalls[1] and any(
        it.has_regular_writer and stall.end_us > fork_us and is_stall_notable(stall, it.moment)
        for it, stall in zip(outcomes, stalls, strict=True)
    ):
        one, other = map(stall_words, stalls)
        yield f"The longest stall is {one} in {names[0]} and {other} in {names[1]}."


def _harmless_sentence(
    outcomes: Sequence[RunOutcome], names: Sequence[str], fork_us: int, apart: Set[str]
) -> str:
    one, other = outcomes
    leaders = [it.leaders() for it in outcomes]
    terms = [it.leading_terms for it in outcomes]
    if all(terms) and terms[0] != terms[1] and one.moment.secrecy.shows_terms:
        leaders = [it.leaders(has_terms=True) for it in outcomes]
    alike, *own = _client_clauses(one, other, apart)
    # Different leaders already imply one leader change.
    least_changes = 1 if leaders[0] == leaders[1] else 2
    on_the_way = [*_differences_on_the_way(outcomes, names, fork_us, least_changes)]
    if leaders[0] != leaders[1]:
        clauses = [_clauses([leader, *more]) for leader, more in zip(leaders, own, strict=True)]
        shared = [f"Either way, {_clauses(alike)}."] if alike else []
        return " ".join([f"In {_each(names, clauses)}.", *shared, *on_the_way[:1]])
    same = _clauses([leaders[0], *alike])
    if any(own):
        ending = f"Either way, {same}, but in {_each(names, map(_clauses, own))}."
        return " ".join([ending, *on_the_way[:1]])
    if on_the_way:
        troubles = "" if on_the_way[1:] else _troubles(one, other, names)
        ending = f"Either way, {same}, but {troubles}." if troubles else f"Either way, {same}."
        return " ".join([ending, *on_the_way[:2]])
    # The requests of the clients that are told apart would decide which run commits more.
    rest = ("" if apart else _commit_difference(one, other, names)) or _troubles(one, other, names)
    if replaced := next(_replacements(one, other, names[0]), ""):
        return f"{replaced}{f'. Also, {rest}' if rest else ''}."
    if rest:
        return f"Either way, {same}, but {rest}."
    is_partial = apart or any(it.writes.has_load for it in outcomes)
    return f"Either way, {same}." if is_partial else f"So far, the outcome is the same: {same}."


def _listed(parts: Iterable[str]) -> str:
    return str(enumerated(listed)) if (listed := [*parts]) else ""


def _clauses(parts: Iterable[str]) -> str:
    """Join clauses with commas, because each can have an “and” of its own."""
    *first, last = [*parts] or [""]
    return f"{', '.join(first)}, and {last}" if first else last


def _each(names: Sequence[str], clauses: Iterable[str]) -> str:
    """Say what happens in each run. The caller supplies the first “in”."""
    pairs = zip(names, clauses, strict=True)
    return ". In ".join(f"{name}, {clause}" for name, clause in pairs if clause)


def _grouped(states: Mapping[str, _Predicate | None]) -> list[str]:
    """Return a clause for each state, such as “Ann and Bob wait”."""
    groups, clauses = defaultdict(list), []
    for name, state in states.items():
        if state:
            groups[state].append(name)
    for state, names in groups.items():
        if len(names) > _MOST_NAMED:
            names[_MOST_NAMED - 1 :] = [f"{len(names) - _MOST_NAMED + 1} others"]
        clauses.append(f"{_listed(names)} {state.plural if names[1:] else state.singular}")
    return clauses[:_MOST_NAMED]


def _client_clauses(one: RunOutcome, other: RunOutcome, apart: Set[str]) -> list[list[str]]:
    """Return three lists of clauses about clients: for both runs, for ``one``, for ``other``."""
    alike, left, right = (dict[str, _Predicate | None]() for _ in range(3))
    for name in sorted((one.clients | other.clients).keys() - apart):
        here, there = (it.clients.get(name) for it in (one, other))
        if here != there:
            left[name], right[name] = here, there
        elif here in (_TICKET, _RESPONSE) and one.values[name] != other.values[name]:
            left[name], right[name] = one.values[name], other.values[name]
        elif here not in (_RESPONSE, _SERVED):
            alike[name] = here
    return [_grouped(states) for states in (alike, left, right)]


def _differences_on_the_way(
    outcomes: Sequence[RunOutcome], names: Sequence[str], fork_us: int, least_changes: int
) -> Iterator[str]:
    """Yield a sentence for each notable difference since the fork, the most important first."""
    if any(it.moment.history.is_recording for it in outcomes):  # A recording can lack events.
        return
    one, other = outcomes
    secrecy = one.moment.secrecy
    has_clock = not any(it.moment.network.is_whiteboard for it in outcomes)
    least_us = min(it.moment.history.settings.election_timeout_us[0] for it in outcomes)

    def delay(template: str, times: Sequence[Measured], name: str = "") -> Iterator[str]:
        short, long = sorted(times)
        gap = Measured(long.number - short.number, long.bound)
        # If the shorter time is still running, it could end up as the longer one.
        if has_clock and gap.number >= least_us and not short.bound:
            clause = template.format(name=name, gap=gap.words(duration_words))
            yield f"In {names[times.index(long)]}, {clause}."

    if not secrecy.untaught:
        changes = [it.leader_changes() for it in outcomes]
        yield from _tally("leader change", changes, names, least_changes)
    ticket_gaps = {
        name: ticket.time_us - other.tickets[name].time_us
        for name, ticket in one.tickets.items()
        if name in other.tickets
    }
    if passenger := max(ticket_gaps, key=lambda name: abs(ticket_gaps[name]), default=""):
        arrivals = [Measured(it.tickets[passenger].time_us) for it in outcomes]
        yield from delay("{name} got a ticket {gap} later", arrivals, passenger)
    if not (secrecy.hides_clients or one.tickets or other.tickets):
        waits = [it.waits_us() for it in outcomes]
        yield from _tally("answered request", [len(it) for it in waits], names, least=2)
        if all(waits):
            longest = [it.longest_wait() for it in outcomes]
            verb = "is taking" if max(longest).bound else "took"
            yield from delay(f"the slowest response {verb} {{gap}} longer", longest)
    leaderless = [it.leaderless(fork_us) for it in outcomes]
    yield from delay("the cluster spent {gap} longer without a working leader", leaderless)
    if not secrecy.untaught:
        yield from _tally("failed election", [it.failed_elections() for it in outcomes], names)


def _tally(noun: str, counts: Sequence[int], names: Sequence[str], least: int = 1) -> Iterator[str]:
    """Yield a sentence with the counts of both runs, if they differ notably and by ``least``."""
    few, many = sorted(counts)
    if many - few >= max(least, _LEAST_GAP * many):
        run, others = names[counts.index(many)], f"{few:,}" if few else "none"
        yield f"Since the split, {run} has had {counted(many, noun)} and the other run {others}."


def _replacements(one: RunOutcome, other: RunOutcome, run: str) -> Iterator[str]:
    """Yield the elections and the commits that both runs have, but with different majorities."""
    secrecy, name = one.moment.secrecy, one.moment.naming.name
    if secrecy.untaught or one.moment.history.is_recording or other.moment.history.is_recording:
        return

    def replaced(noun: str, here: frozenset[int], there: frozenset[int]) -> str:
        new, old = (_listed(map(name, sorted(it))) for it in (here - there, there - here))
        if len(here - there) == len(there - here) == 1:
            return f"in {run}, it counts {new}'s {noun} instead of {old}'s"
        return f"in {run}, it counts {noun.replace('y', 'ie')}s from {new} instead of {old}"

    wins = other.since_fork(other.results.wins)
    for win, here in one.since_fork(one.results.wins).items():
        if (there := wins.get(win, here)) - here and here - there:
            yield f"{name(win[0])} wins either way, but {replaced('vote', here, there)}"
    commits = other.since_fork(other.results.commits) if secrecy.shows_commits else {}
    for entry, here in one.since_fork(one.results.commits).items():
        if (there := commits.get(entry, here)) - here and here - there:
            what = named_command(entry.command.text) if entry.command else f"entry {entry.index}"
            yield f"The leader commits {what} either way, but {replaced('copy', here, there)}"


def _commit_difference(one: RunOutcome, other: RunOutcome, names: Sequence[str]) -> str:
    if one.moment.secrecy.shows_commits and set(one.committed) != set(other.committed):
        counts = [len(it.committed) for it in (one, other)]
        if counts[0] == counts[1]:
            return "the runs commit different entries"
        more = counted(abs(counts[0] - counts[1]), "more entry")
        return f"{names[1 if counts[0] < counts[1] else 0]} has committed {more}"
    return ""


def _troubles(one: RunOutcome, other: RunOutcome, names: Sequence[str]) -> str:
    here, there = one.troubles().items(), other.troubles().items()
    own = sorted(here - there), sorted(there - here)
    troubles = _each(names, (_clauses(_grouped(dict(states))) for states in own))
    return troubles and f"in {troubles}"


def violation_text(violation: Violation, branch: str, *, is_told: bool) -> Text:
    """Explain how a property is violated, and what this property means.

    ``branch`` is the name of the branch, in quotation marks. With ``is_told``, the sentence about
    both runs already tells the violation, so only the meaning remains.
    """
    title, when = violation.property.title, ms_text(violation.time_us)
    meaning = say("{title} means: {statement}", title=title, statement=violation.property.meaning)
    if is_told:
        return meaning
    return say(
        "{heading} in {branch} at {when} ms: {explanation} {meaning}",
        branch=branch,
        when=when,
        heading=violation.heading,
        explanation=violation.account,
        meaning=meaning,
    )

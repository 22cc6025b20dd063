"""All three answers about a position: whether it can occur, who can win, and the fate of each entry."""

from collections.abc import Callable, Generator, Iterable, Iterator, Mapping
from functools import partial
from typing import Any, Literal

import attrs

from raftviz.core.analysis.clusters import (
    NoPositionError,
    members_can_change,
    position_at,
    settings_of,
)
from raftviz.core.analysis.defeats import may_win_anyway
from raftviz.core.analysis.election_rules import ElectionRules
from raftviz.core.analysis.fates import ClusterCircumstances, FateFinder
from raftviz.core.analysis.leader_steps import LeaderSteps, leader_steps
from raftviz.core.analysis.objections import broken_shapes, wrong_leaders
from raftviz.core.analysis.origin import can_occur
from raftviz.core.analysis.position import Position, Terms, entries_in, is_majority
from raftviz.core.analysis.reigns import Possibility
from raftviz.core.sim.actions.moves import Appoint
from raftviz.core.sim.actions.variants import EnableVariant
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import PAUSED, servers_with_lost_data
from raftviz.core.sim.units import NEVER
from raftviz.raft.addresses import STANDARD_NAMING, standard_name
from raftviz.raft.quorum import Configuration
from raftviz.raft.sentences import Text, paragraph, say
from raftviz.raft.server import Persistent, Server
from raftviz.system.generators import result_of

ASSUMPTIONS = (
    "These answers assume the rules in Figure 2, fixed membership, and disks that never lose data. From here "
    "on, any server can crash or restart, and any message can be lost."
)
WHOLE_CLUSTER = (
    "This assumes these {count} servers are the whole cluster. If there are more, add their logs."
)

_HARMLESS_RULES = frozenset({
    "timer_after_vote_request", "timer_for_election", "may_answer", "execute", "applied_after_failure",
    "session_id", "confirmed_round", "read_index", "read_is_ready", "lease_is_valid", "begins_with_no_op",
    "timer_after_rejection", "answers_by_index",
})  # fmt: skip
"""The rules that affect no vote, log or disk, so that the answers hold with a bug in them."""

_PRODUCED = Possibility(is_possible=True, reason="This run produced these logs.")

FateWord = Literal["safe", "open", "doomed", "unknown"]


@attrs.frozen
class Candidacy:
    """If a running server asks alone in a new term, it gets the votes of the ``voters``, including its own.

    Of the ``refusing`` servers, the ``longer`` ones have its ``last_term``, and the others have a higher one,
    unless they refuse ``by_changed_rule``. If its next term is taken, it can get the ``needed`` votes only
    from the ``later_term`` on. It asks only the ``members`` that its own log names, and only if it ``may_run``.
    A defeat ``is_uncertain`` if earlier votes, messages in flight or a changed rule may still let it win.
    """

    server: int
    voters: tuple[int, ...]
    refusing: tuple[int, ...]
    can_win: bool
    last_term: int
    longer: tuple[int, ...]
    is_leader: bool
    later_term: int | None
    needed: str
    by_changed_rule: bool
    members: Configuration
    may_run: bool
    is_uncertain: bool = False


@attrs.frozen
class RestartChances:
    """The servers that are down and can win: if they restart ``alone``, only ``with_others``, or ``never``.

    A server whose defeat is uncertain is in none of these groups.
    """

    alone: tuple[int, ...]
    with_others: tuple[int, ...]
    never: tuple[int, ...]
    paused: frozenset[int]

    def verb(self, server: int) -> str:
        """Return what a server does to run again."""
        return "resumes" if server in self.paused else "restarts"

    def sentences(self, *, are_joined: bool = False) -> Iterator[Text]:
        """Yield a sentence for each of these servers. If they ``are_joined``, equal ones appear once."""
        for servers, template in (
            (self.alone, "{server} can win once it {verb}."),
            (
                self.with_others,
                "{server} can win once it {verb}, but only if other servers come back too.",
            ),
            (self.never, "{server} can't win the next <election>, even if it {verb}."),
        ):
            groups: dict[object, list[int]] = {}
            for server in servers:
                groups.setdefault(self.verb(server) if are_joined else server, []).append(server)
            for first, *others in groups.values():
                yield say(
                    f"{template} The same is true for {{others}}." if others else template,
                    server=STANDARD_NAMING.mention(first),
                    verb=self.verb(first),
                    others=STANDARD_NAMING.mentions(others),
                )


@attrs.frozen
class EntryFate:
    """What can become of the entry at an ``index``. It ``is_imagined`` if the position cannot occur."""

    entry: Terms
    index: int
    lost: Possibility
    committed: Possibility
    steps_to_lose: tuple[LeaderSteps, ...] = ()
    steps_to_commit: tuple[LeaderSteps, ...] = ()
    is_imagined: bool = False

    @property
    def word(self) -> FateWord:
        """A safe entry cannot be lost, and a doomed one cannot be committed."""
        if self.lost.is_possible is False:
            return "safe"
        if self.committed.is_possible is False:
            return "doomed"
        return "open" if self.lost.is_possible and self.committed.is_possible else "unknown"


@attrs.frozen
class PositionAnswers:
    """The answers about a position, whose logs lack their first ``skipped`` entries.

    If rules or members change, raftviz knows no fates, and ``limitation`` says why.
    If a typed text ``has_unclear_size``, the winners are unknown too.
    """

    position: Position
    origin: Possibility
    candidacies: tuple[Candidacy, ...]
    restarts: RestartChances
    fates: tuple[EntryFate, ...]
    skipped: int = 0
    limitation: str = ""
    has_unclear_size: bool = False

    @property
    def knows_only_elections(self) -> bool:
        """Whether the next election is all that raftviz knows about the future."""
        return bool(self.limitation)

    @property
    def why_fates_are_unknown(self) -> Text:
        """The reason if it is the same for all entries and nothing is known about them, or an empty text."""
        if self.limitation:
            return "" if self.limitation == self.origin.reason else self.limitation
        found = [answer for fate in self.fates for answer in (fate.lost, fate.committed)]
        is_shared = found and all(
            answer.is_possible is None and answer == found[0] for answer in found
        )
        return found[0].reason if is_shared else ""

    @property
    def assumptions(self) -> str:
        """What the answers take for granted."""
        if self.knows_only_elections:
            return "These answers use the servers' current rules and the membership in each candidate's log."
        if not self.position.assumed:
            return ASSUMPTIONS
        return (
            f"Entries before index {self.position.assumed + 1} are assumed to be from term 1 and identical on "
            f"every server. {ASSUMPTIONS}"
        )

    def as_json(self) -> dict[str, Any]:
        """Return the answers for programs. None means unknown."""
        winners = [standard_name(found.server) for found in self.candidacies if found.can_win]
        return {
            "position": {
                "first_index": self.skipped + self.position.assumed + 1,
                **self.position.as_json(),
            },
            "can_occur": self.origin.is_possible,
            "reason": str(self.origin.reason),
            "can_win": None if self.has_unclear_size else winners,
            "entries": [
                {
                    "index": fate.index,
                    "term": fate.entry[-1],
                    "can_be_lost": fate.lost.is_possible,
                    "can_be_committed": fate.committed.is_possible,
                }
                for fate in self.fates
            ],
        }


def answers_about(
    position: Position, max_term: int = NEVER
) -> Generator[None, None, PositionAnswers]:
    """Answer for a position in which no message is in flight."""
    # Only typed positions need these modules, and their patterns are slow to compile.
    from raftviz.core.analysis.ignored_text import limited_origin  # noqa: PLC0415
    from raftviz.core.analysis.stated_size import size_conflict  # noqa: PLC0415

    if position.highest_term is not None:
        max_term = min(max_term, position.highest_term)
    if max_term != NEVER:
        position = attrs.evolve(position, highest_term=max_term)
    if conflict := size_conflict(position):
        return (yield from _answers_for_any_size(position, conflict))
    origin = yield from can_occur(position, max_term)
    if origin.lacks_votes:
        assumption = WHOLE_CLUSTER.format(count=len(position.logs))
        origin = attrs.evolve(origin, reason=paragraph(origin.reason, assumption))
    fates = yield from _fates(
        position, ClusterCircumstances(), origin, lambda entry: len(entry) > position.assumed
    )
    origin = yield from limited_origin(origin, position, max_term)
    settings = settings_of(position)
    disks = {server: settings.start.get(server, Persistent()) for server in position.logs}
    servers = {
        s: Server(s, disk.current_term, disk.voted_for, disk.log) for s, disk in disks.items()
    }
    rules = ElectionRules(settings.cluster)
    elections = _elections(partial(_candidacies, servers, rules, position.leaders), position.down)
    return PositionAnswers(position, origin, *elections, fates)


def _answers_for_any_size(
    position: Position, conflict: str
) -> Generator[None, None, PositionAnswers]:
    """Leave all answers unknown, except that some logs cannot occur in any cluster."""
    origin = unknown = Possibility(None, conflict)
    if any(broken_shapes(logs_alone := Position(position.logs))):
        origin = yield from can_occur(logs_alone)
        origin = attrs.evolve(origin, reason=paragraph(origin.reason, conflict))
    fates = tuple(
        EntryFate(entry, len(entry), unknown, unknown)
        for entry in sorted(entries_in(position.logs.values()), key=len)
        if len(entry) > position.assumed
    )
    restarts = RestartChances((), (), (), frozenset())
    return PositionAnswers(position, origin, (), restarts, fates, has_unclear_size=True)


def answers_at(moment: Moment) -> Generator[None, None, PositionAnswers]:
    """Answer for a cluster. Raises NoPositionError if the assumptions do not hold for it."""
    check_assumptions(moment)
    position, around = position_at(moment)
    origin = yield from origin_at(moment)
    fates = yield from _fates(position, around, origin)
    elections = elections_at(moment)
    return PositionAnswers(position, origin, *elections, fates, around.skipped)


def possible_answers_at(moment: Moment) -> Generator[None, None, PositionAnswers]:
    """Answer like ``answers_at``. With changed rules or members, do not say what can be lost."""
    has_changed_rules = _has_changed_rules(moment)
    is_secret = moment.hides_bug or moment.history.is_bug_hunt
    if is_secret or not (has_changed_rules or members_can_change(moment)):
        return (yield from answers_at(moment))
    _check_servers(moment)
    position, around = position_at(moment, needs_fixed_members=False)
    if has_changed_rules:
        limitation = "When a rule has been changed, raftviz can only tell who can win."
        origin = Possibility(None, limitation)
    else:
        limitation = "When membership can change, raftviz can't tell what can be lost."
        origin = Possibility(
            None, "When membership can change, raftviz can't tell whether these logs are possible."
        )
        if (yield from _has_possible_start(moment)):
            origin = _PRODUCED
    return PositionAnswers(position, origin, *elections_at(moment), (), around.skipped, limitation)


def winners_after_restart(moment: Moment) -> list[int]:
    """Return the servers that do not run, but can win an election as soon as they do."""
    _, restarts = elections_at(moment)
    return [*restarts.alone]


def _elections(
    candidacies_without: Callable[[frozenset[int]], Iterable[Candidacy]],
    down: frozenset[int],
    paused: frozenset[int] = frozenset(),
) -> tuple[tuple[Candidacy, ...], RestartChances]:
    """Return the chances of the running servers, and those of the servers that are down."""

    def wins(server: int, still_down: frozenset[int]) -> bool:
        return any(
            found.server == server and found.can_win for found in candidacies_without(still_down)
        )

    alone = [server for server in sorted(down) if wins(server, down - {server})]
    with_others = [server for server in sorted(down - {*alone}) if wins(server, frozenset())]
    never = sorted(down - {*alone, *with_others})
    return (*candidacies_without(down),), RestartChances(
        (*alone,), (*with_others,), (*never,), paused
    )


def elections_at(moment: Moment) -> tuple[tuple[Candidacy, ...], RestartChances]:
    """Return the chances of the running servers in the next election, and those of the others."""
    servers = {host.id: host.server for host in moment.state.hosts.values()}
    leaders = frozenset(server.id for server in servers.values() if server.leader_id == server.id)
    rules, hosts = ElectionRules.at(moment), moment.state.hosts.values()
    candidacies, restarts = _elections(
        partial(_candidacies, servers, rules, leaders, is_cut=moment.network.is_cut),
        frozenset(host.id for host in hosts if not host.is_up),
        frozenset(host.id for host in hosts if host.status is PAUSED),
    )

    def with_doubt(found: Candidacy) -> Candidacy:
        asked = {*found.voters, *found.refusing}
        is_uncertain = not found.can_win and may_win_anyway(moment, found.server, asked)
        return attrs.evolve(found, is_uncertain=is_uncertain)

    never = tuple(server for server in restarts.never if not may_win_anyway(moment, server))
    return (*map(with_doubt, candidacies),), attrs.evolve(restarts, never=never)


def fate_at(moment: Moment, index: int, term: int) -> EntryFate | None:
    """Return the fate of one entry under the correct rules, or None if no log has it.

    Raises NoPositionError.
    """
    position, around = position_at(moment)
    fates = result_of(
        _fates(
            position,
            around,
            Possibility(None),
            lambda entry: (len(entry) + around.skipped, entry[-1]) == (index, term),
        )
    )
    return fates[0] if fates else None


def guard_at(moment: Moment, index: int, term: int) -> tuple[int, list[int]] | None:
    """If a majority makes an entry safe, return the index of the entry that it protects, and this majority."""
    try:
        check_assumptions(moment)
        position, around = position_at(moment)
    except NoPositionError:
        return None
    length = index - around.skipped
    entries = {
        log[:length] for log in position.logs.values() if log[length - 1 : length] == (term,)
    }
    if length < 1:  # The position begins with a later entry, which is committed.
        entries = set() if moment.committed.event_of(index, term) is None else {()}
    if len(entries) != 1 or _is_broken(position):
        return None
    found = FateFinder(position, around).guard_of(*entries)
    return found and (len(found[0]) + around.skipped, found[1])


def check_assumptions(moment: Moment) -> None:
    """Raise NoPositionError if the servers may not follow the rules, now or earlier in the run."""
    if moment.hides_bug or _has_changed_rules(moment):
        raise NoPositionError("a bug in this run can affect votes, logs or disks")
    _check_servers(moment)


def _has_changed_rules(moment: Moment) -> bool:
    """Return whether a changed rule can have affected votes, logs or disks."""
    from raftviz.raft.variants import VARIANTS  # noqa: PLC0415 - slow to import

    events = (record.event for record in moment.branch.acts(0, moment.count))
    done = (event.act for event in events if isinstance(event, ActionPerformed))
    changes = {
        *moment.history.settings.variants,
        *(act.variant for act in done if isinstance(act, EnableVariant)),
    }
    return any(
        name not in VARIANTS or VARIANTS[name].rule not in _HARMLESS_RULES for name in changes
    )


def _check_servers(moment: Moment) -> None:
    history = moment.history
    if history.needs_own_rules or moment.network.is_overruled:
        raise NoPositionError("a server followed your decision instead of Raft's rules")
    hosts = moment.state.hosts.values()
    if servers_with_lost_data(hosts) or any(host.disk.bad_bits for host in hosts):
        raise NoPositionError("a disk has lost data")
    if not all(
        moment.network.current_options(history.settings.options, host.id).campaign for host in hosts
    ):
        raise NoPositionError("one of the servers never starts elections")


def origin_at(moment: Moment) -> Generator[None, None, Possibility]:
    """Find out whether the position of a cluster can occur. Raises NoPositionError.

    A cluster has current terms even if an exercise gives none. So if only they are in the way, say this.
    """
    position, around = position_at(moment)
    history, is_whole = (
        moment.history,
        not any(host.server.snapshot for host in moment.state.hosts.values()),
    )
    found = Possibility(
        None, "The start of these logs is hidden, either by a snapshot or because they're too long."
    )
    if is_whole and not around.skipped:
        found = yield from can_occur(position)
    is_refuted = found.is_possible is False and history.settings.start
    if not (found.is_possible or is_refuted) and (yield from _has_possible_start(moment)):
        return _PRODUCED
    if found.is_possible is not False:
        return found
    alone = yield from can_occur(Position(position.logs))
    if not alone.is_possible:
        return alone
    if position.leaders or len({*position.terms.values()}) > 1:
        ending = say(
            "The logs themselves are possible, but with different <leaders> and current <terms>."
        )
        return attrs.evolve(found, reason=paragraph(found.reason, ending))
    return alone


def _has_possible_start(moment: Moment) -> Generator[None, None, bool]:
    """Return whether a run is a simulation that began with empty disks, or in a position that can occur."""
    history, branch = moment.history, moment.branch
    if history.is_recording or not history.settings.start:
        return not history.is_recording
    events = {number: branch[number].event for number in branch.act_numbers(0, moment.count)}
    appointments = [
        number + 1
        for number, event in events.items()
        if isinstance(event, ActionPerformed) and isinstance(event.act, Appoint) and not event.note
    ]
    count = max(appointments, default=0)
    start = Moment(history, branch, count, branch[count - 1].time_us if count else 0)
    try:
        position, around = position_at(start)
    except NoPositionError:
        return False
    servers = [host.server for host in start.state.hosts.values()]
    # If given disks lack their votes, a server that is behind can win a term that already had a leader.
    led = max(server.log.last_term for server in servers)
    free = [
        it.id
        for it in servers
        if it.current_term < led or (it.current_term == led and not it.voted_for)
    ]
    may_repeat_term = min(position.terms.values()) < led and is_majority(free, position.logs)
    if may_repeat_term or around.skipped or any(server.snapshot for server in servers):
        return False
    return bool((yield from can_occur(position)).is_possible)


def _candidacies(
    servers: Mapping[int, Server],
    rules: ElectionRules,
    leaders: frozenset[int],
    down: frozenset[int],
    is_cut: Callable[[int, int], bool] = lambda *_: False,
) -> Iterator[Candidacy]:
    """Yield for each running server which votes it gets if it alone starts an election."""
    running = [servers[number] for number in sorted(servers.keys() - down)]
    new_term = max(server.current_term for server in servers.values()) + 1
    for own in running:
        me, last, next_term = own.id, rules.last_log(own), own.current_term + 1
        members = rules.cluster.configuration_of(own)
        may_run = rules.cluster_of(own).rules.may_start_election(own, members)
        asked = [other for other in running if may_run and members.has_vote(other.id)]
        near = [other for other in asked if not (is_cut(me, other.id) or is_cut(other.id, me))]
        voters = [
            other
            for other in near
            if other is own
            or (rules.accepts_log(other, *last) and rules.is_free(other, me, new_term))
        ]
        refusing = [other for other in near if other not in voters]
        # The first term in which each voter is still free to vote for this server.
        free = {
            voter.id: next_term
            if voter is own or rules.is_free(voter, me, next_term)
            else voter.current_term + (0 if rules.is_free(voter, me, voter.current_term) else 1)
            for voter in voters
        }
        winning_terms = (
            term
            for term in sorted({*free.values()})
            if rules.can_win(own, [voter for voter in free if free[voter] <= term])
        )
        first_term = next(winning_terms, max(free.values(), default=0))
        yield Candidacy(
            me,
            tuple(voter.id for voter in voters),
            tuple(other.id for other in refusing),
            rules.can_win(own, [voter.id for voter in voters], [other.id for other in refusing]),
            own.log.last_term,
            tuple(other.id for other in refusing if other.log.last_term == own.log.last_term),
            me in leaders,
            first_term if first_term > next_term else None,
            rules.needed_text(own),
            not all(map(rules.votes_like_raft, (own, *near))),
            members,
            may_run,
        )


def _fates(
    position: Position,
    around: ClusterCircumstances,
    origin: Possibility,
    is_asked: Callable[[Terms], bool] = bool,
) -> Generator[None, None, tuple[EntryFate, ...]]:
    entries = sorted(filter(is_asked, entries_in(position.logs.values())), key=len)
    if _is_broken(position):
        unknown = Possibility(None, "Raft makes no guarantees for logs and leaders like these.")
        return tuple(
            EntryFate(entry, len(entry) + around.skipped, unknown, unknown) for entry in entries
        )
    terms = {server: position.term_of(server) for server in position.logs}
    position = attrs.evolve(position, terms=terms)  # Each guess of a term reads all logs.
    finder, fates = FateFinder(position, around), []
    for entry in entries:
        lost, committed = (
            (yield from finder.can_be_lost(entry)),
            (yield from finder.can_be_committed(entry)),
        )
        to_lose = (*leader_steps(position, around, lost.reigns, entry),)
        to_commit = (*leader_steps(position, around, committed.reigns),)
        index, is_imagined = len(entry) + around.skipped, origin.is_possible is False
        fates.append(EntryFate(entry, index, lost, committed, to_lose, to_commit, is_imagined))
    return tuple(fates)


def _is_broken(position: Position) -> bool:
    written = {
        leader: (*position.logs[leader], position.term_of(leader)) for leader in position.leaders
    }
    shapes = broken_shapes(Position({**position.logs, **written}))
    return any(shapes) or any(wrong_leaders(position)) or len(written) > _MOST_LEADERS


_MOST_LEADERS = 8
"""No possible position has more leaders, because the newest one has won a majority of at most 15 servers."""

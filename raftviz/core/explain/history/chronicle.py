"""The chronicle of a run: its milestones in short sentences, term by term.

The chronicle stays short, but it only folds lines and never deletes one. Repetitions share one line, and so does the
background traffic of a term. Terms without a leader share one chapter. The steps of a command that has its
response are folded into its outcome, unless it is the last command or a server has deleted its entry.
A retry is not folded if it has put the command into a log again.
A term has one line for its split vote, which moves if a candidate counts a further vote.
In a real cluster, all commands count as background traffic.
Where a step shows a wave, the lines of a wave are joined, and granted votes and rejected requests have a line, too.
"""

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Collection, Hashable, Iterator
from itertools import islice

import attrs
from msgspec.structs import replace

from raftviz.core.compare.leaderless_time import WorkingLeaders
from raftviz.core.explain.events.facts import is_told
from raftviz.core.explain.history.chronicle_lines import (
    ChronicleLine,
    WaveLines,
    hides_step_down,
    milestone_line,
    rejection_in,
)
from raftviz.core.session.milestone_index import Milestones
from raftviz.core.session.milestones import Milestone, MilestoneKind, Priority, covered_milestones
from raftviz.core.sim.clients.client import Client
from raftviz.core.sim.fault_reasons import DECIDED
from raftviz.core.sim.history import Branch, Moment, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.split_vote import split_votes
from raftviz.core.sim.units import duration_words
from raftviz.raft.extensions.reasons import APPEND_CONFIGURATION
from raftviz.raft.log import Command
from raftviz.raft.reasons import GRANT_VOTE
from raftviz.raft.sentences import Text, say
from raftviz.system.plurals import counted

MOST_LINES = 150
"""The chronicle shows only this number of its last lines. One more line leads to the earlier ones."""

EARLIER = "Earlier events…"

_SINGLE_TERMS = 3
"""After this number of terms without a leader, further terms without a leader share a chapter."""

_UNLISTED = frozenset({MilestoneKind.VOTE, MilestoneKind.DETOUR, MilestoneKind.REPAIR})
_RESULTS = frozenset(
    {MilestoneKind.WIN, MilestoneKind.COMMIT, MilestoneKind.OVERWRITE, MilestoneKind.VIOLATION}
)
_REPEATED = frozenset(
    {
        MilestoneKind.CAMPAIGN,
        MilestoneKind.LOG_BEHIND,
        MilestoneKind.TIE,
        MilestoneKind.RETRY,
        MilestoneKind.REPAIR,
        MilestoneKind.CATCH_UP,
        MilestoneKind.OTHER,
    }
)
_ON_THE_WAY = frozenset(
    {
        MilestoneKind.REQUEST,
        MilestoneKind.RETRY,
        MilestoneKind.APPEND,
        MilestoneKind.FIRST_COPY,
        MilestoneKind.COPY,
        MilestoneKind.MAJORITY,
    }
)


@attrs.define(eq=False)
class _Chapter:
    """One or more terms, with the event in which each of them began."""

    terms: list[int]
    numbers: list[int]
    items: "dict[Hashable, _Item]" = attrs.Factory(dict)


@attrs.define(eq=False)
class _Item:
    """The milestones that share a line. ``totals`` counts them, or their entries, up to each of them."""

    chapter: _Chapter
    milestones: list[Milestone]
    totals: list[int]
    note: str = ""


class Chronicle:
    """The chronicle of a branch. It reads each milestone once."""

    def __init__(
        self, milestones: Milestones, branch: Branch, *, tells_waves: bool = False
    ) -> None:
        self.milestones, self.branch, self.tells_waves = milestones, branch, tells_waves
        self._waves = WaveLines(milestones)
        self._read = 0
        self._numbers: list[int] = []
        """The events of the milestones that have been read."""
        self._written: dict[Hashable, list[ChronicleLine]] = {}
        """The last results of ``lines``. Most events are no milestones, and change no line."""
        hosts = milestones.history.start.hosts.values()
        self._chapter = _Chapter([max(host.server.current_term for host in hosts)], [-1])
        self._items: list[_Item] = []
        self._requests: list[int] = []
        self._responses: dict[int, int] = {}
        self._commits: set[int | None] = set()
        """The requests whose commit has a line."""
        self._appends: Counter[int | None] = Counter()
        """For each request, how many entries it has become."""
        self._items_of: defaultdict[int, list[_Item]] = defaultdict(list)
        self._request_of: dict[tuple[int, int], int] = {}
        """The request of each entry, by index and term."""
        self._deletions: dict[int, int] = {}
        """For each request, the first event that has deleted its entry."""
        self._own_commands: set[Command | None] = set()
        """A duplicate of these commands can arrive after their response."""
        self._splits: dict[int, int] = {}
        """For each term with a split vote, the event of its latest count."""
        self._recounts: dict[int, int] = {}
        """For the event of a split vote, the event that has counted these votes again."""
        self._leaders = WorkingLeaders(milestones.history, milestones.history.start)
        self._leaderless_us: int | None = None
        self._leaderless_terms = 0
        self._lines: dict[Hashable, ChronicleLine] = {}

    def lines(
        self, moment: Moment, unfolded: Collection[Hashable] = (), most: int = MOST_LINES
    ) -> list[ChronicleLine]:
        """Return the last ``most`` lines up to a moment of the branch. ``unfolded`` has keys of folds."""
        count = moment.count
        if self._read < count:
            for milestone in self.milestones.between(self.branch, self._read, count):
                record = self.branch[milestone.number]
                self._numbers.append(milestone.number)
                if self.tells_waves and hides_step_down(milestone, record):
                    self._add(
                        Milestone(milestone.number, MilestoneKind.STEP_DOWN, Priority.RESULT),
                        record,
                    )
                for listed in (*covered_milestones(milestone, self.branch), milestone):
                    self._add(listed, record)
                self._recount(milestone, record)
            self._read = count
        arrivals = self._waves.late_arrivals(moment) if self.tells_waves else 0
        key = bisect_left(self._numbers, count), arrivals, moment.secrecy, frozenset(unfolded), most
        chronicle = self._written.pop(key, None) or self._write(moment, unfolded, most)
        self._written = dict([*self._written.items()][-1:]) | {key: chronicle}
        return chronicle

    def _write(
        self, moment: Moment, unfolded: Collection[Hashable], most: int
    ) -> list[ChronicleLine]:
        lines = [*islice(self._listed(moment, unfolded), most + 1)]
        lines.sort(key=lambda pair: (pair[1].number, pair[1].priority))
        chronicle, chapter = [], None
        if len(lines) > most:
            chronicle.append(
                attrs.evolve(
                    lines.pop(0)[1],
                    phrase=EARLIER,
                    note="",
                    is_violation=False,
                    stands_for_earlier=True,
                )
            )
        for own, line in lines:
            if own is not chapter:
                chapter = own
                chronicle.append(self._heading(own, moment.count))
            chronicle.append(line)
        return self._waves.joined(chronicle, moment) if self.tells_waves else chronicle

    def _listed(
        self, moment: Moment, unfolded: Collection[Hashable]
    ) -> Iterator[tuple[_Chapter, ChronicleLine]]:
        """Yield the lines with their chapters. The item that has begun last comes first."""
        end = bisect_left(self._items, moment.count, key=lambda item: item.milestones[0].number)
        folds: dict[int | None, tuple[list[_Item], _Item | None]] = {}
        for at in reversed(range(end)):
            item = self._without_old_counts(self._items[at], moment.count)
            if not item.milestones:
                continue
            first = item.milestones[0]
            request = first.request
            if request not in folds:
                folds[request] = self._steps(request, moment)
            steps, outcome = folds[request]
            if not is_told(first, moment) or (item in steps and request not in unfolded):
                continue
            last = bisect_left(item.milestones, moment.count, key=lambda one: one.number) - 1
            fold = request if item is outcome else (first.number, first.kind)
            folded = last + (self._count_lines(steps, moment) if item is outcome else 0)
            line = self._line(item, last, moment)
            if folded:
                sign = -1 if fold in unfolded else 1
                line = attrs.evolve(line, fold=fold, folded=sign * folded)
            yield item.chapter, line
            for earlier in reversed(range(last if fold in unfolded else 0)):
                yield item.chapter, self._line(item, earlier, moment)

    def _count_lines(self, items: list[_Item], moment: Moment) -> int:
        if not self.tells_waves:
            return len(items)
        return self._waves.count((item.milestones[0] for item in items), moment)

    def _without_old_counts(self, item: _Item, count: int) -> _Item:
        """If an item tells split votes, keep only those whose numbers still hold after ``count`` events."""
        if item.milestones[0].kind is not MilestoneKind.TIE:
            return item
        kept = [
            tie
            for tie in item.milestones
            if tie.number < count <= self._recounts.get(tie.number, count)
        ]
        return _Item(item.chapter, kept, [*range(1, len(kept) + 1)])

    def _steps(self, request: int | None, moment: Moment) -> tuple[list[_Item], _Item | None]:
        """Return the items of a request that are folded, and the item that stands for them."""
        count = moment.count
        if (
            request is None
            or self._responses.get(request, count) >= count
            or self._deletions.get(request, count) < count
            or request == self._requests[bisect_left(self._requests, count) - 1]
        ):
            return [], None
        steps, outcome = [], None
        for item in self._items_of[request]:
            first = item.milestones[0]
            if first.number >= count or not is_told(first, moment):
                continue
            if first.kind is MilestoneKind.RESPONSE:
                is_step = outcome is not None and request in self._commits and self._is_plain(first)
            else:
                explains_entry = first.kind is MilestoneKind.RETRY and self._appends[request] > 1
                is_step = first.kind in _ON_THE_WAY and not explains_entry
            if is_step:
                steps.append(item)
            else:
                outcome = item
        return (steps if outcome else []), outcome

    def _is_plain(self, response: Milestone) -> bool:
        """Return whether a response only confirms its command."""
        client = self.branch[response.number].after
        return isinstance(client, Client) and client.last_result == "ok"

    # Read the milestones

    def _add(self, milestone: Milestone, record: Record) -> None:
        kind, request, note = milestone.kind, milestone.request, ""
        if kind is MilestoneKind.REQUEST:
            self._requests.append(milestone.number)
        elif kind is MilestoneKind.RESPONSE and request is not None:
            self._responses[request] = milestone.number
        elif kind is MilestoneKind.COMMIT:
            self._commits.add(request)
        elif kind is MilestoneKind.APPEND and request is not None:
            self._appends[request] += 1
            self._request_of |= {(entry.index, entry.term): request for entry in milestone.entries}
            self._own_commands |= {entry.command for entry in milestone.entries}
        if isinstance(record.after, Host):
            self._follow_term(milestone, record.after)
            self._follow_deletions(milestone)
        if not self.milestones.history.is_from_logs:  # a leader can be missing in logs
            note = self._follow_leaders(record)
        repeats_action = kind is MilestoneKind.OTHER and record.because[0].reason is DECIDED
        lists_votes = self.tells_waves and len(self._chapter.terms) == 1
        is_unlisted = kind in _UNLISTED and not (lists_votes and record.has(GRANT_VOTE))
        if self.tells_waves and kind is MilestoneKind.REPAIR and rejection_in(record):
            # Without its request, the line is not taken for the outcome of a command.
            milestone, is_unlisted = replace(milestone, request=None), False
        if is_unlisted or repeats_action or (kind in _ON_THE_WAY and request is None):
            return
        self._list(milestone, record, note)

    def _list(self, milestone: Milestone, record: Record, note: str) -> None:
        """Give a milestone a line, or add it to the line that it repeats."""
        if milestone.kind is MilestoneKind.TIE:
            if (term := self._chapter.terms[-1]) in self._splits:
                self._recounts[self._splits[term]] = milestone.number
            self._splits[term] = milestone.number
        commands = (entry.command for entry in milestone.entries)
        if milestone.priority is Priority.BACKGROUND and not self._own_commands.isdisjoint(
            commands
        ):
            milestone = replace(milestone, priority=Priority.NORMAL)
        key, items = self._key(milestone, record), self._chapter.items
        amount = len(milestone.entries) if milestone.priority is Priority.BACKGROUND else 1
        if key in items:
            items[key].milestones.append(milestone)
            items[key].totals.append(items[key].totals[-1] + amount)
        else:
            items[key] = _Item(self._chapter, [milestone], [amount], note)
            self._items.append(items[key])
            if milestone.request is not None:
                self._items_of[milestone.request].append(items[key])

    def _recount(self, milestone: Milestone, record: Record) -> None:
        """If a further candidate joins a vote that is already split, count the votes again."""
        joins = milestone.kind is MilestoneKind.CAMPAIGN and self._chapter.terms[-1] in self._splits
        history, number = self.milestones.history, milestone.number
        if joins and record.part in split_votes(history, self.branch, number + 1):
            self._list(Milestone(number, MilestoneKind.TIE, Priority.RESULT), record, "")

    def _key(self, milestone: Milestone, record: Record) -> Hashable:
        """Return a value that is equal for the milestones of a chapter that share a line.

        A line says how often its sentence was true, so only milestones with the same sentence share it.
        """
        kind, number = milestone.kind, milestone.number
        if milestone.priority is Priority.BACKGROUND:
            return kind
        # Each change of the members has its own entry, also if the same servers were members before.
        if kind not in _REPEATED or record.has(APPEND_CONFIGURATION):
            return kind, number
        moment = Moment(self.milestones.history, self.branch, number + 1, record.time_us)
        request = milestone.request if kind is MilestoneKind.RETRY else None
        # The refusals of one wave are no repetitions.
        voter = record.part if self.tells_waves and kind is MilestoneKind.LOG_BEHIND else None
        return kind, request, voter, str(self._text(milestone, moment))

    def _follow_deletions(self, milestone: Milestone) -> None:
        for entry in milestone.entries if milestone.kind is MilestoneKind.OVERWRITE else ():
            if (request := self._request_of.get((entry.index, entry.term))) is not None:
                self._deletions.setdefault(request, milestone.number)

    def _follow_term(self, milestone: Milestone, host: Host) -> None:
        chapter, term = self._chapter, host.server.current_term
        if term > chapter.terms[-1]:
            self._leaderless_terms += 1
            if self._leaderless_terms > _SINGLE_TERMS:
                chapter.terms.append(term)
                chapter.numbers.append(milestone.number)
            else:
                self._chapter = _Chapter([term], [milestone.number])
        if milestone.kind is MilestoneKind.WIN:
            self._leaderless_terms = 0
            if len(self._chapter.terms) > 1:
                self._chapter = _Chapter([chapter.terms[-1]], [milestone.number])

    def _follow_leaders(self, record: Record) -> str:
        """If this event ends a time without a leader, return a remark about this time."""
        since_us, had_leader = self._leaderless_us, bool(self._leaders.servers)
        self._leaders.read(record)
        if self._leaders.servers:
            self._leaderless_us = None
            if since_us is not None and self.milestones.history.times.is_exact:
                return f"after {duration_words(record.time_us - since_us)} without a working leader"
        elif had_leader:
            self._leaderless_us = record.time_us
        return ""

    # Write the lines

    def _heading(self, chapter: _Chapter, count: int) -> ChronicleLine:
        first, last = chapter.terms[0], chapter.terms[bisect_left(chapter.numbers, count) - 1]
        text = f"Term {first}" if first == last else f"Terms {first}–{last}"
        number = chapter.numbers[0]
        time_us = self.branch.time_at(number + 1)
        return ChronicleLine(text if last else "Start", number, time_us, first, is_heading=True)

    def _line(self, item: _Item, at: int, moment: Moment) -> ChronicleLine:
        milestone, total, note = item.milestones[at], item.totals[at], item.note
        hidden = moment.secrecy.hides_conclusions, moment.secrecy.hides_explanations
        key = milestone.number, milestone.kind, total, hidden
        if line := self._lines.get(key):
            return line
        if milestone.priority is Priority.BACKGROUND:
            text: Text = say(
                "{count} {verb} <committed>.",
                count=counted(total, "background command"),
                verb="was" if total == 1 else "were",
            )
        else:
            text = self._text(milestone, moment)
            note = f"{total:,} times" if total > 1 else note
        number, is_violation = milestone.number, milestone.priority is Priority.VIOLATION
        time_us, term = self.branch[number].time_us, item.chapter.terms[0]
        is_result = milestone.kind in _RESULTS
        line = ChronicleLine(
            text,
            number,
            time_us,
            term,
            note,
            is_violation=is_violation,
            is_result=is_result,
            priority=milestone.priority,
            kind=milestone.kind,
        )
        if milestone.priority is not Priority.BACKGROUND:  # Its total changes with each command.
            self._lines[key] = line
        return line

    def _text(self, milestone: Milestone, moment: Moment) -> Text:
        return milestone_line(
            milestone, moment, self.milestones.checker, tells_waves=self.tells_waves
        )

"""Write the sentences about the state at the end, about outages, and about elections."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from raftviz.core.sim.units import US_PER_MS, US_PER_S
from raftviz.raft.quorum import majority
from raftviz.system.plurals import counted
from raftviz.tools.log_files.conclusions.elections import Election
from raftviz.tools.log_files.conclusions.evidence import Evidence, Interval, Statement, time_between
from raftviz.tools.log_files.conclusions.outages import Outage
from raftviz.tools.log_files.conclusions.periods import LeaderlessView, Leadership
from raftviz.tools.log_files.conclusions.server_events import (
    EPISODE_US,
    ServerEvent,
    is_long_before,
)
from raftviz.tools.log_files.sentences.cause_sentences import UNKNOWN_CAUSE, Cause, CauseSentences
from raftviz.tools.log_files.sentences.wording import Wording, interval_text

UNKNOWN_STATE = "raftviz found no line that shows whether there is a leader at the end."

UNKNOWN_CAUSES = "For {}, raftviz found no line with the cause."

UNKNOWN_TERMS = (
    "If the history names a leader without a term, raftviz found no line that shows the term."
)

MIXED_GROUPS = (
    "The lines of {} do not fit one group of Raft. They can be from several groups with the same id, or from "
    "several runs. raftviz cannot tell these apart, so it does not know which of them have a leader."
)

RESIGNATIONS = {
    "stop": ", because it was shut down",
    "no-majority": ", because it could not reach a majority",
}

_USUAL_SIZE = 3


class LeaderSentences:
    """Writes the sentences about the leaders of a cluster."""

    def __init__(self, words: Wording) -> None:
        self._words, self._story, self._name = words, words.story, words.name
        self._causes = CauseSentences(words)

    # The state at the end

    def state(self) -> Iterator[Statement]:
        """Say whether there is a leader at the end of the logs."""
        state = self._story.state
        if mixed := self._story.mixed_lines:
            server = mixed[0].server
            yield Statement(MIXED_GROUPS.format(self._name(server)), "concluded", mixed, server)
        elif state.outage:
            yield from self._lasting(state.outage)
        elif state.leader:
            yield self._leading(state.leader)
            for view in state.views:
                text = f"But {self._name(view.server)} has known no leader{self._since(view)}."
                yield Statement(text, "concluded", [view.last, view.first], view.server)
        elif state.last:
            why, lines = self._doubt(state.last)
            text = (
                f"{UNKNOWN_STATE} The last leader that it found is {self._title(state.last)}. {why}"
            )
            yield Statement(text, "concluded", [*lines, state.last.first], state.last.leader)
        elif lines := list(self._story.last_lines.values()):
            yield Statement(UNKNOWN_STATE, "concluded", [max(lines, key=lambda one: one.time_us)])

    def _title(self, one: Leadership) -> str:
        return self._name(one.leader) + (f" (term {one.term})" if one.term else "")

    def _since(self, view: LeaderlessView) -> str:
        since = self._words.when("since", view.first)
        is_long = since and view.last.time_us > view.first.time_us
        return f"{since}, until{self._words.when('its line at', view.last)}" if is_long else since

    def _leading(self, one: Leadership) -> Statement:
        since = self._words.when("since", one.first) if one.is_victory else ""
        text = f"At the end, the leader is {self._title(one)}{since}, as far as the logs show."
        if one.hand_over:
            text += f" It began to hand over its role{self._words.when('at', one.hand_over)}."
        if not one.is_own:
            follower = self._name(one.last.server)
            text += f" {follower} followed it{self._words.when('at', one.last)}."
        return Statement(text, "concluded", [one.last, one.first], one.leader)

    def _doubt(self, last: Leadership) -> Cause:
        doubt = self._story.state.doubt
        if last.end:
            return self._causes.ending(last)
        if isinstance(doubt, Election):
            return f"It found no winner of term {doubt.term}.", [doubt.first]
        if isinstance(doubt, Outage):
            return f"Later, {self._name(doubt.first.server)} lost contact with it.", [doubt.first]
        if isinstance(doubt, Evidence):
            name = self._name(doubt.server) if doubt.server else "a server"
            return f"Later, {name} knew no leader.", [doubt]
        assert isinstance(doubt, ServerEvent)
        if doubt.kind == "unreachable" or doubt.basis == "guess":
            return f"Later, {self._name(doubt.first.server)} lost its connection to it.", [
                doubt.first
            ]
        ending = "was removed" if doubt.kind == "removed" else "ended"
        return f"Later, it {ending}.", [doubt.first]

    def _lasting(self, outage: Outage) -> Iterator[Statement]:
        story, words = self._story, self._words
        views = story.state.views
        since = words.when("since", outage.first)
        old = outage.previous
        end, begin = old.end if old and old.why == "no-majority" else None, outage.first
        gives_up = end and (end.server, end.time_us) == (begin.server, begin.time_us)
        if since and not (gives_up or (outage.view and outage.view.last_leader)):
            since += " or earlier"  # no line shows the loss itself
        length = f" ({interval_text(outage.duration or Interval())})" * _is_long(outage.duration)
        if outage.view is None:
            text = f"At the end, the cluster has no leader. The first server has known none{since}."
            if length and outage.duration:
                text += f" All have known none for {interval_text(outage.duration)}."
        else:
            server = outage.view.server
            text = f"At the end, {self._name(server)} has no leader"
            text += f", and has had none{since}{length}." if since else "."
            text += " It asked for pre-votes." * outage.view.has_pre_votes
            if others := [one.server for one in views if one.server != server]:
                text += f" The last lines of {words.names(others)} also show no leader."
        why, lines = self._causes.loss(outage)
        first = [outage.last, *outage.lines, *lines]
        yield Statement(f"{text} {why}".strip(), "concluded", first, outage.first.server)
        if outage.view:
            yield from self._others(outage.view)

    def _others(self, view: LeaderlessView) -> Iterator[Statement]:
        """Say what the view of one server means for the cluster."""
        story = self._story
        without = {one.server for one in story.state.views} | {view.server}
        away = {
            one.server: one.last
            for one in story.events
            if one.kind == "unreachable"
            and not one.is_over
            and one.last.time_us >= view.first.time_us
        }
        silent = {
            server: line
            for server, line in story.last_lines.items()
            if story.log.has_own_log(server)
            and line.file != view.first.file  # pasted pieces of logs end anywhere
            and story.log.next_line_after(server, view.first.time_us) is None
        }
        members = {*(story.members or range(1, len(story.log.servers) + 1))}
        rest = members - without - away.keys() - silent.keys()
        # Without a list, the lines can name only some of the members.
        is_known = len(members) >= (2 if story.members else _USUAL_SIZE)
        is_minority = is_known and len(rest) < majority(len(members))
        is_led = self._has_just_won(view, without | away.keys())
        if is_minority and (silent or len(without) > 1) and not is_led:
            text = "The whole cluster probably has no leader."
            if quiet := silent.keys() & members - without:
                text += f" The logs of {self._words.names(quiet)} end before that time."
            yield Statement(text, "guess", [view.last, *silent.values(), *away.values()])
        else:
            text, lines = "Other servers can have a leader.", []
            last = story.state.last
            is_other = (
                last and not last.is_own and without.isdisjoint((last.leader, last.last.server))
            )
            if last and is_other and last.last.is_timed and last.last.time_us >= view.first.time_us:
                text = f"{self._name(last.last.server)} regarded {self._name(last.leader)} as the leader"
                text, lines = f"{text}{self._words.when('at', last.last)}.", [last.last]
            text = f"This is the view of {self._words.names(without)}. {text}"
            yield Statement(text, "concluded", [view.last, *lines], view.server)

    def _has_just_won(self, view: LeaderlessView, lost: set[int]) -> bool:
        """Return whether the last leader can have won so recently that its silence means nothing."""
        last = self._story.state.last
        if last is None or last.end or last.leader in lost or 0 < last.term < view.asked_term - 1:
            return False
        age = time_between(self._story.log, last.first, view.last)
        return age is None or age.min_us < US_PER_S

    # Outages

    def outage(self, one: Outage) -> Statement:
        """Say how long an outage that has ended lasted, why it began, and what ended it."""
        why, lines = self._causes.loss(one)
        then = ""
        if one.next and one.end:
            verb = "became" if one.next.is_victory else "was"
            term = f" of term {one.next.term}" if one.next.term else ""
            then = (
                f"{self._then(one, one.end)} {self._name(one.next.leader)} {verb} the leader{term}."
            )
        elif one.end:
            then = (
                "Then it became a follower. raftviz found no line that shows whether a server won."
            )
        text = " ".join(filter(None, (self._length(one), why, then)))
        server = one.next.leader if one.next else one.first.server
        return Statement(text, "concluded", [one.end, *one.lines, *lines], server)

    def _then(self, one: Outage, end: Evidence) -> str:
        """Return the beginning of the sentence about the end. Between wide limits, the times of the lines help."""
        most_us = one.duration.max_us if one.duration else None
        if one.duration is None or most_us is None or 2 * one.duration.min_us > most_us:
            return "Then"
        span_us = end.time_us - one.first.time_us
        if span_us < max(1_000, self._words.story.log.precision_us + 1):
            return "Then"
        return f"{self._words.elapsed(span_us)} after the first sign,"

    def _length(self, one: Outage) -> str:
        duration, view = one.duration, one.view
        subject = self._name(view.server) if view else "the cluster"
        is_other = one.previous and one.next and one.previous.leader != one.next.leader
        change = "the leader changed" if is_other else "there was an election"
        if duration is None:
            return f"{change.capitalize()}." if one.next else f"{subject} had no leader."
        begin = f"{self._relation(one)} {self._words.time_of(one.first)},"
        least = f" for {interval_text(Interval(duration.min_us))}" * _is_long(duration)
        if duration.max_us is None:
            return (
                f"{begin} {subject} had no leader{least}."
                if view or least
                else f"{begin} {change}."
            )
        clocks = ", if the clocks agree" * one.assumes_clocks
        if view is None:
            return f"{begin} the cluster had no leader for {interval_text(duration)}{clocks}."
        most = interval_text(Interval(0, duration.max_us))
        known = f" {subject} knew none{least}." if duration.min_us >= US_PER_S else ""
        return f"{begin} the cluster had no leader for {most}{clocks}.{known}"

    def _relation(self, one: Outage) -> str:
        """Return how an outage relates to the time of its first line."""
        if not one.next or one.next.is_victory or not one.first.is_same(one.end):
            return "Around"
        step_us = self._words.precision_us(one.first)
        if one.view and one.first.time_us - one.view.first.time_us < step_us:
            return "Around"
        # No line shows the loss or the victory. Both can be long ago, or within the same rough time.
        return "At or before" if step_us > US_PER_MS else "Before"

    # Elections

    def elections(self, elections: Sequence[Election]) -> Iterator[Statement]:
        """Describe elections. Of many elections without a winner in a row, only the first one has details."""
        for first, *rest in _in_a_row(elections):
            is_folded = not (first.victory or first.is_doubtful) and len(rest) > 1
            for one in (first, *([] if is_folded else rest)):
                yield from self._election(one)
            if is_folded:
                yield self._series(rest)

    def unknowns(self) -> Iterator[str]:
        """Yield what the statements of the history leave open. This stands once, and not in each of them."""
        started = (one for one in self._story.elections if one.candidates and not one.is_doubtful)
        if count := sum(self._causes.election(one)[0].endswith(UNKNOWN_CAUSE) for one in started):
            yield UNKNOWN_CAUSES.format(counted(count, "election"))
        if not all(one.term for one in self._story.leaderships):
            yield UNKNOWN_TERMS

    def _series(self, elections: Sequence[Election]) -> Statement:
        first, last = elections[0], elections[-1]
        text = f"At least {len(elections):,} more elections followed, from term {first.term} to term {last.term}"
        text += f"{self._words.when('at', last.first)}."
        if candidates := {server for one in elections for server in one.candidates}:
            text += f" {self._words.names(candidates)} asked for votes."
        text += (
            f" No server won these {len(elections):,}."
            if first.failure
            else " raftviz found no winner."
        )
        return Statement(text, "concluded", [first.first, *last.lines], first.first.server)

    def _election(self, one: Election) -> Iterator[Statement]:
        """Say who started an election, and how it ended."""
        names, server = self._words.names, one.first.server
        if one.is_doubtful:
            text = f"{names(one.candidates)} asked for votes or pre-votes for term {one.term}."
            text += " raftviz found no line that shows the outcome."
            yield Statement(text, "seen", one.lines, server)
            return
        if one.candidates:
            yield from self._candidacies(one)
        if one.victory:
            yield self._victory(one, one.victory)
        elif one.failure:
            text = f"No server won the election of term {one.term}.{self._votes(one)}"
            yield Statement(text, one.basis, one.lines, server)
        else:
            text = f"raftviz found no line that shows whether a server won term {one.term}.{self._votes(one)}"
            yield Statement(text, one.basis, [one.first, *one.vote_lines], server)

    def _candidacies(self, election: Election) -> Iterator[Statement]:
        """Say who started an election. A server that reaches the term much later has its own statement."""
        firsts = [candidacy.line for candidacy in election.candidates.values()]
        late = [line for line in firsts if is_long_before(election.first, line)]
        firsts = [line for line in firsts if line not in late]
        why, lines = self._causes.election(election)
        names = self._words.names(line.server for line in firsts)
        text = f"{names} started the election of term {election.term}. {why}"
        text = text.removesuffix(f" {UNKNOWN_CAUSE}")  # see ``unknowns``
        yield Statement(text, "concluded", [election.first, *lines, *firsts], election.first.server)
        for line in late:
            text = f"{self._name(line.server)} asked for votes in term {election.term}, too."
            yield Statement(text, "seen", [line], line.server)

    def _victory(self, one: Election, victory: Leadership) -> Statement:
        name = self._name(one.leader)
        if not victory.is_own:
            text = f"{self._name(victory.first.server)} followed {name}, so {name} won term {one.term}."
        else:
            votes = f" with the votes of {self._words.names(one.voters)}" * (len(one.voters) > 1)
            text = f"{name} {'became' if victory.is_victory else 'was'} the leader of term {one.term}{votes}."
        return Statement(text, one.basis, [victory.first, *one.vote_lines], one.leader)

    def victory(self, one: Leadership) -> Statement:
        """Say that a server was the leader of an unknown term."""
        name = self._name(one.leader)
        if one.is_own:
            text = f"{name} {'became' if one.is_victory else 'was'} the leader."
        else:
            text = f"{self._name(one.first.server)} regarded {name} as the leader."
        return Statement(text, "seen", [one.first], one.leader)

    def step_downs(self, leaderships: Sequence[Leadership]) -> Iterator[Statement]:
        """Say when leaders had become followers. Without terms, no election shows this."""
        for one in leaderships:
            if one.is_own and one.end and one.why == "follower":
                text = f"{self._name(one.leader)} was no longer the leader."
                yield Statement(text, "seen", [one.end], one.leader)

    def resignations(self) -> Iterator[Statement]:
        """Say which leaders resigned, and why."""
        for led in self._story.leaderships:
            if led.resignation:
                why = RESIGNATIONS.get(led.why, "")
                text = f"{self._name(led.leader)} resigned as the leader of term {led.term}{why}."
                lines = [led.resignation, led.stop or led.end]
                yield Statement(text, "concluded", lines, led.leader)

    def lost_roles(self) -> Iterator[Statement]:
        """Say that a server lost the role of the leader, if no line shows it in this role."""
        told = {one.leader for one in self._story.leaderships}
        for line in self._story.lost_roles:
            if line.server not in told:
                told.add(line.server)
                text = f"{self._name(line.server)} logged that it had lost the role of the leader."
                yield Statement(text, "seen", [line], line.server)

    def group_victories(self) -> Iterator[Statement]:
        """Say which terms the servers won, if their groups cannot be told apart."""
        for line, term in self._story.group_victories:
            text = f"{self._name(line.server)} became the leader of term {term} in one of the groups or runs."
            yield Statement(text, "seen", [line], line.server)

    def _votes(self, one: Election) -> str:
        names = self._words.names
        return "".join(
            f" {names(servers - {candidate})} {deed} {self._name(candidate)}."
            for deed, votes in (("voted for", one.votes), ("refused to vote for", one.refusals))
            for candidate, servers in votes.items()
            if servers - {candidate}
        )


def _in_a_row(elections: Sequence[Election]) -> list[list[Election]]:
    """Group the elections that follow each other with the same outcome. A long pause can hide a leader."""
    groups = [[one] for one in elections[:1]]
    for old, new in pairwise(elections):
        is_alike = (old.outcome, old.is_doubtful) == (new.outcome, new.is_doubtful)
        if is_alike and new.first.time_us - old.first.time_us <= EPISODE_US:
            groups[-1].append(new)
        else:
            groups.append([new])
    return groups


def _is_long(duration: Interval | None) -> bool:
    return duration is not None and duration.min_us >= 1_000

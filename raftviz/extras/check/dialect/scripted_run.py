"""A scripted run of copies of a program, in which raftviz knows what each message must say.

S2 wins a first election, which shows the types of the messages. Then S3 leads in a high term, so that
terms, indexes and ids differ. It replicates five commands while S2 lags. At last, S1 campaigns with
these entries in its log. Old requests, sent again, provoke refusals.
"""

import re
from collections.abc import Iterable, Mapping
from contextlib import ExitStack, closing
from itertools import takewhile

import attrs

from raftviz.extras.check.dialect import unreadable
from raftviz.extras.check.dialect.copies import ProgramCopy
from raftviz.extras.check.dialect.copy_network import CopyNetwork
from raftviz.extras.check.dialect.dialect import Meaning, MessageFormat, MessagePart
from raftviz.extras.check.dialect.json_values import commands_in, leaves, value_at, with_value
from raftviz.extras.check.dialect.names import is_named
from raftviz.extras.check.dialect.observation import (
    LONGEST_TIMEOUT_S,
    SIZE,
    ObservedExchange,
    ObservedMessages,
)
from raftviz.extras.check.program import Ability, Envelope, Program, ProgramError, Trouble
from raftviz.raft.log import Command

_TERM_STEP = 100
_MOST_UNANSWERED = 6
_ELECTION_S = 10.0
_REPLICATION_S = 4.0
_SELECTOR = re.compile("pre|kind|type|phase", re.IGNORECASE)


def observe(program: Program, stated: Mapping[MessagePart, MessageFormat]) -> ObservedMessages:
    """Perform the run. ``stated`` is what the user's mapping says. Raises UnreadableError."""
    with ExitStack() as copies:
        run = _Run(program, stated, copies)
        try:
            run.perform()
        except unreadable.UnreadableDialectError:
            raise
        except ProgramError as error:
            run.seen.errors.append(error)
    return run.seen


class _Run:
    def __init__(
        self, program: Program, stated: Mapping[MessagePart, MessageFormat], copies: ExitStack
    ) -> None:
        self.seen = ObservedMessages()
        self._network = CopyNetwork(program, self.seen, copies)
        self._stated_vote = stated.get(MessagePart.VOTE_REQUEST, MessageFormat())
        self._moment_s = 0.3 if Ability.EXACT_TIME in program.abilities else 0.15

    def perform(self) -> None:
        seen = self.seen
        self._first_election()
        if not any(exchange.response for exchange in seen.elections[0]) and not seen.heartbeat_type:
            return
        seen.term_path = self._find_term()
        leader = self._network.copy(3)
        followers = {server: self._network.copy(server) for server in (1, 2)}
        self._raise_term(leader, _TERM_STEP)
        sent = self._second_election(leader, followers)
        count = len(sent)
        try:
            if sent:
                self._network.connect(leader, followers, sent, self._moment_s)
                count = len(sent)
                self._replicate(leader, followers, sent)
        except ProgramError as error:
            seen.errors.append(error)
        leader.close()
        seen.failure = next(iter(seen.errors), None)
        if seen.heartbeat_type and not sent and not seen.failure:
            sentence = (
                "The program won its first election but couldn't win another one in a term higher than the "
                "voters' terms. As a result, raftviz can't learn how its leaders send commands."
            )
            seen.failure = ProgramError(Trouble.NOT_UNDERSTOOD, sentence)
        has_commands = any(map(_commands, sent))
        if not has_commands:
            # A later election can add a no-op.
            later = [exchange for exchange in sent[count:] if exchange.term == sent[0].term]
            unreadable.refuse_hidden_commands(sent[:count], later)
        if has_commands:
            self._raise_term(followers[1], self._network.term + _TERM_STEP)
        self._provoke_refusals(followers[2], sent)
        if has_commands and followers[1] not in self._network.failed:
            self._late_campaign(followers[1])

    def _first_election(self) -> None:
        seen, sent = self.seen, list[ObservedExchange]()
        candidate = self._network.copy(2)
        voters = {server: self._network.copy(server) for server in (1, 3)}
        self._network.connect(candidate, voters, sent, LONGEST_TIMEOUT_S, lambda: sent)
        if not sent:
            sentence = (
                f"The program isn't finished: it didn't request any votes within {LONGEST_TIMEOUT_S:.0f} "
                "seconds."
            )
            raise ProgramError(Trouble.UNFINISHED, sentence, candidate.group.last_lines())

        def has_led() -> bool:
            return any(not self.seen.is_campaign(exchange.request) for exchange in sent)

        def is_over() -> bool:
            has_failed = self._network.failed.issuperset(voters.values())
            is_mute = len(sent) >= _MOST_UNANSWERED and not any(
                exchange.response for exchange in sent
            )
            return has_led() or has_failed or is_mute

        try:
            self._network.connect(candidate, voters, sent, _ELECTION_S, is_over)
            if not is_over():
                self._network.forces_votes = True
                for voter in voters.values():
                    voter.close()  # A voter that has campaigned has a reason to refuse.
                self._network.connect(candidate, voters, sent, _ELECTION_S, is_over)
            self._network.connect(candidate, voters, sent, self._moment_s)
        except ProgramError as error:
            seen.errors.append(error)
        if has_led():
            types = [
                exchange.request.type
                for exchange in sent
                if not self.seen.is_campaign(exchange.request)
            ]
            seen.heartbeat_type = types[-1]
        else:
            unreadable.refuse_one_request_type(sent)
            unreadable.refuse_one_message_type(sent, voters.values())
        self._recognize_votes(sent)
        self._note_election(sent)
        seen.failure = next(iter(seen.errors), None)
        for copy in (candidate, *voters.values()):
            copy.close()

    def _recognize_votes(self, sent: list[ObservedExchange]) -> None:
        """The vote request is the last request before a heartbeat. A PreVote request comes earlier."""
        requests = [exchange.request for exchange in sent]
        types = [envelope.type for envelope in requests]
        heartbeat_type = self.seen.heartbeat_type
        end = types.index(heartbeat_type) if heartbeat_type else len(types)
        first, last = requests[0], requests[end - 1]
        self.seen.first_types.update(types[:end])
        when = {
            path: value
            for path, value in leaves(last.body).items()
            if first.type == last.type
            and value != value_at(first.body, path)
            and (isinstance(value, bool) or (_SELECTOR.search(path) and "prev" not in path.lower()))
        }
        stated = self._stated_vote
        self.seen.vote = MessageFormat(stated.type or last.type, when=stated.when or when)
        if not any(map(self.seen.vote.matches, requests[:end])):
            sentence = (
                f"The program doesn't send any {self.seen.vote.type} message that matches [vote_request] in "
                f"the mapping. It sends {', '.join(dict.fromkeys(types))}."
            )
            raise ProgramError(Trouble.NOT_UNDERSTOOD, sentence)

    def _note_election(self, sent: list[ObservedExchange]) -> list[ObservedExchange]:
        """Store the last vote requests before the first heartbeat, and return the leader's requests."""
        led = [exchange for exchange in sent if not self.seen.is_campaign(exchange.request)]
        campaigns = takewhile(lambda exchange: self.seen.is_campaign(exchange.request), sent)
        votes = {
            exchange.request.receiver: exchange
            for exchange in campaigns
            if self.seen.vote.matches(exchange.request)
        }
        if votes:
            self.seen.elections.append([*reversed(votes.values())])
            self.seen.leaderships.append(led)
        return led if votes else []

    def _find_term(self) -> str:
        """Return the field of a vote request whose higher value appears in the response."""
        request = self.seen.elections[0][0].request
        numbers = [path for path, value in leaves(request.body).items() if type(value) is int]
        if (stated := self._stated_vote.path_of(Meaning.TERM)) in numbers:
            return stated
        numbers.sort(key=lambda path: not is_named(path, Meaning.TERM))
        named = [path for path in numbers if is_named(path, Meaning.TERM)]
        if len(named) == 1 and value_at(request.body, named[0]) > 0:
            return named[0]
        for path in numbers:
            with closing(self._network.copy(request.receiver)) as copy:
                if self._adopts(copy, request, path, _TERM_STEP):
                    return path
        return numbers[0] if numbers else ""

    def _adopts(self, copy: ProgramCopy, request: Envelope, path: str, term: int) -> bool:
        changed = attrs.evolve(request, body=with_value(request.body, path, term))
        response = self._network.ask(copy, changed)
        return response is not None and term in leaves(response.body).values()

    def _raise_term(self, copy: ProgramCopy, term: int) -> None:
        """A server that ignores the vote request gets a heartbeat, if its log is empty."""
        seen = self.seen
        vote = _vote_to(copy.server, seen.elections[0])
        if not seen.term_path or self._adopts(copy, vote, seen.term_path, term):
            return
        old = _to(copy.server, seen.leaderships[0])
        for request in old[-1:] if term == _TERM_STEP else ():
            paths = [
                at
                for at, field_value in leaves(request.body).items()
                if field_value == seen.term_of(vote)
            ]
            for path in sorted(paths, key=lambda at: not is_named(at, Meaning.TERM))[:1]:
                self._adopts(copy, request, path, term)

    def _second_election(
        self, leader: ProgramCopy, voters: Mapping[int, ProgramCopy]
    ) -> list[ObservedExchange]:
        seen, sent = self.seen, list[ObservedExchange]()
        self._network.term = 0
        for stale in leader.messages(0):
            leader.group.lose(stale)

        def is_over() -> bool:
            if seen.heartbeat_type:
                return any(not self.seen.is_campaign(exchange.request) for exchange in sent)
            return sum(seen.vote.matches(exchange.request) for exchange in sent) >= SIZE - 1

        def has_lost() -> bool:
            return len({exchange.term for exchange in sent if exchange.term}) > 2

        # A program can start slowly. Meanwhile, a leader would step down for lack of responses.
        for voter in voters.values():
            voter.start()
        seconds = LONGEST_TIMEOUT_S + _ELECTION_S
        self._network.connect(leader, voters, sent, seconds, lambda: is_over() or has_lost())
        if not is_over() and has_lost():
            for voter in voters.values():
                voter.close()  # A server that has campaigned may never vote again.
            self._network.connect(leader, voters, sent, _ELECTION_S, is_over)
        return self._note_election(sent)

    def _replicate(
        self,
        leader: ProgramCopy,
        followers: Mapping[int, ProgramCopy],
        sent: list[ObservedExchange],
    ) -> None:
        for numbers, reached in (([1], [1, 2]), ([2], [1]), ([3], [1]), ([4, 5], [1, 2])):
            connected = {server: followers[server] for server in reached}
            self._write(leader, connected, sent, [Command(f"x={number}") for number in numbers])
            if not any(map(_commands, sent)):
                return
            self._network.connect(leader, connected, sent, self._moment_s)
        count = len(sent)  # The next request has the last commit index.
        self._network.connect(leader, followers, sent, 1.2, lambda: len(sent) > count)

    def _write(
        self,
        leader: ProgramCopy,
        followers: Mapping[int, ProgramCopy],
        sent: list[ObservedExchange],
        new: list[Command],
    ) -> None:
        """If the leader has stepped down, write the commands again after its next election."""

        def has_arrived() -> bool:
            carried = (
                exchange
                for exchange in sent[count:]
                if exchange.response and new[-1] in _commands(exchange)
            )
            return {exchange.request.receiver for exchange in carried} >= set(followers)

        def leads() -> bool:
            return len(sent) > count and not self.seen.is_campaign(sent[-1].request)

        for _ in range(3):
            count, term = len(sent), self._network.term
            for command in new:
                leader.group.write(leader.server, command)
            self._network.connect(leader, followers, sent, _REPLICATION_S, has_arrived)
            if any(new[-1] in _commands(exchange) for exchange in sent[count:]):
                return
            if leads() and term == self._network.term:
                return
            self._network.connect(leader, followers, sent, _ELECTION_S, leads)

    def _provoke_refusals(self, follower: ProgramCopy, sent: list[ObservedExchange]) -> None:
        """The old requests of S2 go to S1, so a new S1 gets them. The gap is last, as it may crash S1."""
        seen, first = self.seen, Command("x=1")
        for request in _to(
            follower.server, (exchange for exchange in sent if _commands(exchange) == {first})
        )[:1]:
            if sent[-1].term == sent[0].term:
                seen.repeats.append(self._network.exchange(follower, request))
        follower.close()
        if len(seen.elections) < 2:
            return
        late = (
            exchange
            for exchange in sent
            if _commands(exchange) and first not in _commands(exchange)
        )
        heartbeats = (exchange for exchange in sent[:4] if not _commands(exchange))
        old_vote, new_vote = (ObservedExchange(_vote_to(1, votes)) for votes in seen.elections)
        with closing(self._network.copy(1)) as copy:
            for new, old, refusals in (
                ([new_vote], [old_vote], seen.stale_votes),
                (heartbeats, seen.leaderships[0], seen.stale_appends),
                ((), late, seen.gaps),
            ):
                for request in _to(1, new):
                    self._network.ask(copy, request)
                refusals.extend(
                    self._network.exchange(copy, request) for request in _to(1, old)[-1:]
                )

    def _late_campaign(self, candidate: ProgramCopy) -> None:
        seen, sent = self.seen, list[ObservedExchange]()
        term = self._network.term
        has_pre_vote = bool(seen.vote.when) or len(seen.first_types) > 1
        voters = {2: self._network.copy(2), 3: self._network.copy(3)} if has_pre_vote else {}

        def note_votes() -> list[Envelope]:
            votes = filter(seen.vote.matches, (exchange.request for exchange in sent))
            seen.late_votes = [envelope for envelope in votes if seen.term_of(envelope) > term]
            return seen.late_votes

        self._network.connect(candidate, voters, sent, LONGEST_TIMEOUT_S, note_votes)


def _to(server: int, exchanges: Iterable[ObservedExchange]) -> list[Envelope]:
    return [exchange.request for exchange in exchanges if exchange.request.receiver == server]


def _vote_to(server: int, election: list[ObservedExchange]) -> Envelope:
    """A candidate that asks one server after the other can win before it has asked this one."""
    return next(iter(_to(server, election)), attrs.evolve(election[0].request, receiver=server))


def _commands(exchange: ObservedExchange) -> set[Command]:
    return set(commands_in(exchange.request.body))

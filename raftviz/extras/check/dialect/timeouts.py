"""Measure the election timeouts of a program."""

import threading
from collections import defaultdict
from contextlib import closing, suppress
from itertools import pairwise

from raftviz.extras.check.dialect.observation import LONGEST_TIMEOUT_S, SIZE, ObservedMessages
from raftviz.extras.check.program import Ability, Envelope, Program, ProgramError

_ENOUGH_CAMPAIGNS = 45
_MOST_REQUESTS = 300
_EXACT_S = 4 * LONGEST_TIMEOUT_S
_SAME_CAMPAIGN_S = 0.03
_STEP_S = 0.1


class LoneServers:
    """Servers whose messages are all lost, so that they campaign again and again."""

    def __init__(self, program: Program) -> None:
        self._program = program
        self._starts_s: dict[int, float] = {}
        self._requests: list[tuple[float, Envelope]] = []
        self.stop = threading.Event()
        """In real time, the servers run beside the other experiments until this is set."""

    def run(self) -> None:
        """Note the requests of the servers. If the program fails, the earlier ones still count."""
        is_exact = Ability.EXACT_TIME in self._program.abilities
        with suppress(ProgramError), closing(self._program.open(SIZE)) as group:
            for server in range(1, SIZE + 1):
                group.start(server)
                self._starts_s[server] = group.time_s
            # The campaigns during a slow start have wrong times, so they must not end the measurement.
            campaigns, ready_s = set(), 0.0 if is_exact else group.time_s + _STEP_S
            while not self.stop.is_set() and group.time_s < _EXACT_S:
                for output in group.wait(LONGEST_TIMEOUT_S if is_exact else _STEP_S):
                    if isinstance(output, Envelope):
                        self._requests.append((group.time_s, output))
                        if group.time_s >= ready_s:
                            campaigns.add((output.sender, repr(output.body)))
                        group.lose(output)
                if len(campaigns) > _ENOUGH_CAMPAIGNS or len(self._requests) > _MOST_REQUESTS:
                    return

    def timeouts_s(self, seen: ObservedMessages) -> list[float]:
        """Return the times between campaigns, and those before a first campaign that are as long."""
        campaigns: defaultdict[int, list[float]] = defaultdict(list)
        terms: dict[int, int] = {}
        for time_s, request in self._requests:
            times_s = campaigns[request.sender]
            if seen.vote.matches(request):
                is_new = seen.term_of(request) > terms.get(request.sender, -1)
                terms[request.sender] = max(seen.term_of(request), terms.get(request.sender, -1))
            else:
                is_new = request.type in seen.first_types
            if is_new and (not times_s or time_s - times_s[-1] > _SAME_CAMPAIGN_S):
                times_s.append(time_s)
        # raftviz reads nothing while it starts the servers, so the times of these messages are wrong.
        ready_s = max(self._starts_s.values(), default=0.0) + _SAME_CAMPAIGN_S
        between = [
            later - earlier
            for times_s in campaigns.values()
            for earlier, later in pairwise(times_s)
            if earlier > ready_s
        ]
        firsts = [
            times_s[0] - self._starts_s[server]
            for server, times_s in campaigns.items()
            if times_s and times_s[0] > ready_s
        ]
        if Ability.EXACT_TIME not in self._program.abilities and between:
            # On a busy computer, a late message makes the next time too short.
            middle_s = sorted(between)[len(between) // 2]
            between = [
                timeout_s for timeout_s in between if middle_s / 2 <= timeout_s <= 2 * middle_s
            ]
        if not between:
            return firsts
        return between + [
            first for first in firsts if 0.7 * min(between) <= first <= 2 * max(between)
        ]

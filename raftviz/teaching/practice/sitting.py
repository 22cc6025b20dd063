"""About five minutes of rounds: which rule comes next, and when the sitting ends."""

from collections import Counter, deque
from collections.abc import Callable, Mapping, Sequence
from itertools import cycle

DURATION_S = 300

_OVERTIME_S = 60
"""A sitting lasts this much longer if a rule that went wrong has not come back yet."""

_LONGEST_ROUND_S = 90
"""If a round takes longer, the student has taken a break, which does not count."""


class Sitting:
    """Takes ``topics`` in turn, and repeats a topic after a mistake.

    ``seen`` has the number of the student's latest round of each topic. ``clock`` is a monotonic clock in seconds.
    ``is_taught`` takes the topic and the number of a round. If it returns False, the round is omitted.
    """

    def __init__(
        self,
        topics: Sequence[str],
        seen: Mapping[str, int],
        clock: Callable[[], float],
        is_taught: Callable[[str, int], bool] = lambda _topic, _number: True,
    ) -> None:
        self._is_taught = is_taught
        self._turns, self._numbers, self._clock = cycle(topics), Counter(seen), clock
        self.is_mixed = len(topics) > 1
        """Whether the student must find out which rule a round is about."""
        self._repeats: deque[str] = deque()
        self._planned = ""
        self._answered_at_s, self._spent_s = clock(), 0.0
        self.answers: list[tuple[str, bool]] = []
        """The topic of each answered round, and whether the answer was correct."""

    def plan_round(self) -> tuple[str, int]:
        """Return the topic and the number of another round. The number is new for this student and topic."""
        topic = self._repeats.popleft() if self._repeats else next(self._turns)
        self._planned = topic
        self._numbers[topic] += 1
        while not self._is_taught(topic, self._numbers[topic]):
            self._numbers[topic] += 1
        return topic, self._numbers[topic]

    def note_answer(self, topic: str, *, is_right: bool) -> None:
        """Count the answer to a round. The round after it can be planned already."""
        now_s = self._clock()
        self._spent_s += min(now_s - self._answered_at_s, _LONGEST_ROUND_S)
        self._answered_at_s = now_s
        self.answers.append((topic, is_right))
        if not is_right and topic != self._planned:
            self._repeats.append(topic)

    @property
    def open_mistakes(self) -> list[str]:
        """The topics whose latest answer in this sitting was wrong."""
        return [topic for topic, is_right in dict(self.answers).items() if not is_right]

    @property
    def progress(self) -> float:
        """The part of the sitting that is over, from 0 to 1. It changes only with an answer."""
        return 1.0 if self.is_over else min(self._spent_s / DURATION_S, 0.95)

    @property
    def is_over(self) -> bool:
        """Whether the latest answered round is the last one."""
        return self._spent_s >= DURATION_S + (_OVERTIME_S if self.open_mistakes else 0)

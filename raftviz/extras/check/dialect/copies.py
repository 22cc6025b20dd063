"""A copy of a program that runs alone in its group.

In virtual time, such a copy has its own clock, which stands still while raftviz talks to other copies.
So even a follower with a wrong timer starts no election that disturbs a leader.
"""

from collections.abc import Callable

import attrs

from raftviz.extras.check.program import Ability, Envelope, Program, ProgramGroup

_RESPONSE_S = 3.0
_EXACT_RESPONSE_S = 1.0


class ProgramCopy:
    """One server, which starts when it is first used. Its methods can raise ProgramError."""

    def __init__(self, program: Program, size: int, server: int) -> None:
        self._program, self._size, self.server = program, size, server
        self._group: ProgramGroup | None = None
        self.unread: list[Envelope] = []
        """The messages that the server has sent while raftviz waited for a response."""

    @property
    def group(self) -> ProgramGroup:
        """The group in which the server runs."""
        return self.start()

    def start(self) -> ProgramGroup:
        """Start the server unless it runs, and return its group."""
        if self._group is None:
            self._group = self._program.open(self._size)
            self._group.start(self.server)
        return self._group

    def close(self) -> None:
        """End the server. If the copy is used again, a new server starts."""
        if self._group is not None:
            self._group.close()
        self._group, self.unread = None, []

    def messages(self, seconds: float) -> list[Envelope]:
        """Return the messages that no one has read. If there are none, wait for the next outputs."""
        unread, self.unread = self.unread, []
        return unread or self._wait(seconds)

    def ask(self, request: Envelope, is_response: Callable[[Envelope], bool]) -> Envelope | None:
        """Deliver a request, and return its response, or None.

        ``is_response`` recognizes a response among the messages that have no id of a request.
        """
        group = self.group
        id_ = group.send(attrs.evolve(request, id=None))
        is_exact = Ability.EXACT_TIME in self._program.abilities
        end_s = group.time_s + (_EXACT_RESPONSE_S if is_exact else _RESPONSE_S)
        while (left_s := end_s - group.time_s) > 1e-6:
            messages = self._wait(left_s)
            self.unread += messages
            for envelope in messages:
                has_id = envelope.reply_to is not None
                if envelope.receiver == request.sender and (
                    envelope.reply_to == id_ if has_id else is_response(envelope)
                ):
                    self.unread.remove(envelope)
                    return attrs.evolve(envelope, id=None, reply_to=request.id if has_id else None)
        return None

    def _wait(self, seconds: float) -> list[Envelope]:
        return [output for output in self.group.wait(seconds) if isinstance(output, Envelope)]

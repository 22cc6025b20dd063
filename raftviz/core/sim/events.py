"""The types of events in the history, such as ``Delivered``, ``Lost`` and ``TimedOut``."""

import attrs
import msgspec

from raftviz.core.sim.actions.action import Action, ClientRefusal
from raftviz.core.sim.links.network import Flight
from raftviz.raft.addresses import Address, Naming


class Delivered(msgspec.Struct, frozen=True, gc=False):
    """A message arrived.

    If the receiver is paused, ``waits`` is True, and the message is handled later.
    """

    flight: Flight
    waits: bool = False


@attrs.frozen
class Lost:
    """A message was lost, for example because its link was cut or the receiver had crashed.

    ``why`` is a key of ``fault_reasons.LOST``, or a text from a recording. The key ``untold`` means
    that a recording does not say whether the message arrived.
    """

    flight: Flight
    why: str


@attrs.frozen
class TimedOut:
    """A timer expired: the heartbeat timer of a leader, or the election timer of another server."""

    server: int


@attrs.frozen
class Wrote:
    """A server finished a disk write. If ``failed`` is True, the write failed and is repeated."""

    server: int
    failed: bool = False


@attrs.frozen
class Applied:
    """The slow state machine of a server applied entries that the server had committed earlier."""

    server: int


@attrs.frozen
class Woke:
    """A client sent or repeated a request, or a leader sent a batch of commands."""

    address: Address


@attrs.frozen
class ActionPerformed:
    """A user, a lesson or a script performed an action.

    If the action had no effect, ``note`` says why. An action on several servers, such as a site's crash,
    is followed by one event for each of them, which ``is_part`` of it. Parts are never saved or repeated.
    """

    act: Action
    note: str = ""
    refusal: ClientRefusal | None = attrs.field(default=None, eq=False, repr=False)
    is_part: bool = attrs.field(default=False, repr=False)

    def note_words(self, naming: Naming) -> str:
        """Return the note with the name that its client has on the screen."""
        return self.refusal.words(naming) if self.refusal else self.note


@attrs.frozen
class UnexplainedChange:
    """A server or client changed, but not because of a message, a timer or its disk.

    For example, a recording does not name the cause. ``text`` describes the change, or is empty. In a history
    from logs, ``violates`` is the name of a property if this event and its cause prove a violation.
    """

    address: Address
    text: str = ""
    violates: str = ""


Event = Delivered | Lost | TimedOut | Wrote | Applied | Woke | ActionPerformed | UnexplainedChange

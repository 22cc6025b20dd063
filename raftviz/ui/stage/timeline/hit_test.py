"""Finds and describes what is at the mouse position in the timeline, such as a message."""

from typing import assert_never

import attrs
import numpy as np

from raftviz.core.explain.event_words.action_text import event_words
from raftviz.core.explain.event_words.bug_text import reasons_with_values
from raftviz.core.explain.event_words.event_text import flight_title, flight_words
from raftviz.core.explain.event_words.unknown_values import value_or_unknown
from raftviz.core.reason_words.table import reason_phrase
from raftviz.core.sim.actions.types import MessageAction
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.links.network import Flight
from raftviz.raft.sentences import Phrase, Text, capitalized, joined, say
from raftviz.ui.base.theme.event_codes import DOWN, ROLE_WORDS, MessageFate, RoleCode, StatusCode
from raftviz.ui.stage.timeline.index import TimelineIndex
from raftviz.ui.stage.timeline.scene import (
    ActionSymbol,
    Arrows,
    Band,
    Split,
    TimelinePicture,
    arrows,
    legs_in,
)
from raftviz.ui.stage.timeline.shown_messages import arrows_and_streams

Hit = ActionSymbol | Band | int
"""What is at the mouse position: an action, a change of a server's state, or a message.

A ``Band`` is the part of a server's line that begins with the change of the state. An ``int`` is
the number of the message's row in ``TimelineIndex.legs``.
"""


@attrs.frozen
class Pointer:
    """The mouse position, and the maximum distance in pixels at which a click selects something."""

    x: float
    y: float
    reach: float


def hit(
    index: TimelineIndex, picture: TimelinePicture, head_us: int, pointer: Pointer
) -> Hit | None:
    """Return the action, the change of a server or the message at the mouse pointer.

    If there are several, prefer an action to a change of a server, and a change to a message. If
    there is nothing, return None.
    """
    near = [it for it in picture.symbols if abs(it.x - pointer.x) <= 1.5 * pointer.reach]
    near = [m for m in near if _near_lane(picture, m.lane, pointer)]
    if near:
        return min(near, key=lambda m: abs(m.x - pointer.x))
    for band in picture.bands:
        begins = band.event >= 0 and abs(band.x0 - pointer.x) <= pointer.reach
        if begins and _near_lane(picture, band.lane, pointer):
            return band
    return _nearest_leg(index, picture, head_us, pointer)


def band_at(picture: TimelinePicture, pointer: Pointer) -> Band | None:
    """Return the part of a server's line that is under the mouse pointer.

    If the mouse pointer is not over a server's line, return None.
    """
    under = (band for band in picture.bands if band.x0 <= pointer.x <= band.x1)
    return next((band for band in under if _near_lane(picture, band.lane, pointer)), None)


def split_at(picture: TimelinePicture, pointer: Pointer) -> Split | None:
    """Return the partition at the time of the mouse pointer, or None."""
    return next((split for split in picture.splits if split.x0 <= pointer.x <= split.x1), None)


def _near_lane(picture: TimelinePicture, lane: int, pointer: Pointer) -> bool:
    lanes = picture.lanes
    reach = min(1.5 * pointer.reach, (lanes.pitch if lane else lanes.strip) / 2)
    return abs(lanes.y(lane) - pointer.y) <= reach


def _nearest_leg(
    index: TimelineIndex, picture: TimelinePicture, head_us: int, pointer: Pointer
) -> int | None:
    scale = picture.scale
    first, last = (scale.time_us(pointer.x + side * pointer.reach) for side in (-1, 1))
    rows = legs_in(index, first, last, head_us)
    rows, _ = arrows_and_streams(
        index, rows, scale, picture.known_count, heartbeats=picture.has_heartbeats
    )
    if not len(rows):
        return None
    distance = _distance(arrows(index, rows, scale, picture.lanes, head_us), pointer)
    nearest = int(np.argmin(distance))
    return int(rows[nearest]) if distance[nearest] <= pointer.reach else None


def _distance(some: Arrows, pointer: Pointer) -> np.ndarray[tuple[int], np.dtype[np.float64]]:
    """Return the distance in pixels from the mouse pointer to the arrow of each message."""
    dx, dy = some.x1 - some.x0, some.y1 - some.y0
    length = np.maximum(dx * dx + dy * dy, 1e-9)
    along = ((pointer.x - some.x0) * dx + (pointer.y - some.y0) * dy) / length
    along = np.clip(along, 0.0, 1.0)
    x, y = some.x0 + along * dx - pointer.x, some.y0 + along * dy - pointer.y
    return np.hypot(x, y)


# Describe messages and events for tooltips


def leg_words(index: TimelineIndex, row: int, head_us: int) -> Text:
    """Describe a message: its content, sender, receiver, times, and what happened to it."""
    flight = flight_of(index, row)
    ended = index.legs.value(row, "ended")
    fate = MessageFate(index.legs.value(row, "fate"))
    when = index.history.times.when
    lines = [capitalized(flight_words(flight, index.naming))]
    if "sent_us" not in flight.unknown:
        lines.append(f"Sent{when('at', flight.sent_us)}")
    end = when("at", index.legs.value(row, "end"))
    receiver = index.naming.mention(flight.target)
    match fate:
        case MessageFate.ARRIVED:
            lines.append(f"Received{end}")
        case MessageFate.WAITS:
            lines.append(
                say(
                    "Arrived{end}. {receiver} is paused and hasn't read it yet.",
                    end=end,
                    receiver=receiver,
                )
            )
        case MessageFate.LOST:
            lines.append(f"Lost{end}: {_why_lost(index.branch[ended], receiver)}")
        case MessageFate.UNTOLD:
            lines.append("The recording doesn't show whether this message arrived.")
        case MessageFate.SENT_ON:
            lines.append(_sent_on(index, row))
        case MessageFate.FLYING:
            state = "Still held" if index.legs.value(row, "held") else "Not delivered yet"
            lines.append(f"{state}{when('at', head_us)}")
        case _:
            assert_never(fate)
    return joined("\n", lines)


def _sent_on(index: TimelineIndex, row: int) -> str:
    """Describe the action that changed the delivery of a message, such as a delay."""
    end = index.legs.value(row, "end")
    flight_id = index.legs.value(row, "id")
    following = np.flatnonzero(index.legs.column("id")[row + 1 :] == flight_id)
    after = row + 1 + int(following[0])
    time = index.history.times.text
    fate, at = MessageFate(index.legs.value(after, "fate")), f"at {time(end)}"
    if index.legs.value(after, "end") == end and fate is not MessageFate.SENT_ON:
        ended = index.branch[index.legs.value(after, "ended")]
        if fate is MessageFate.LOST:
            return f"Lost {at}: {_why_lost(ended, index.naming.name(flight_of(index, row).target))}"
        return f"Delivered early by an action {at}"
    if index.legs.value(after, "held"):
        return f"Held since {time(end)}"
    if index.legs.value(row, "held"):
        return f"Held at {time(index.legs.value(row, 'since'))}, released {at}"
    return f"Delivery time changed {at}"


def flight_of(index: TimelineIndex, row: int) -> Flight:
    """Return the message that a row of ``TimelineIndex.legs`` describes."""
    flight_id = index.legs.value(row, "id")
    record = index.branch[index.legs.value(row, "event")]
    return next(flight for flight in record.flights if flight.id == flight_id)


def _why_lost(record: Record, receiver: Text) -> Text:
    why = record.event.why if isinstance(record.event, Lost) else ""
    causes: dict[str, Text] = {
        "loss": "the network dropped it",
        "cut": "the link was cut",
        "crashed": say("{receiver} had crashed", receiver=receiver),
        "dropped": "an action dropped it",
    }
    return causes.get(why, why or "reason unknown")


def action_words(index: TimelineIndex, symbol: ActionSymbol) -> Text:
    """Describe an action and the message that it concerns."""
    record = index.branch[symbol.event]
    event = record.event
    if not isinstance(event, ActionPerformed):
        return ""
    act = event.act
    if isinstance(act, MessageAction) and act.choice.id is not None:
        rows = np.flatnonzero(index.legs.column("id") == act.choice.id)
        if len(rows):
            meant = flight_title(flight_of(index, int(rows[0])), index.naming)
            return event_words(event, record.part, meant, naming=index.naming)
    return event_words(event, record.part, naming=index.naming)


def action_tip(index: TimelineIndex, symbol: ActionSymbol) -> Text:
    """Return the tooltip of an action: what happened, when, and the effect on a server."""
    record = index.branch[symbol.event]
    reasons = [reason_phrase(because) for because in reasons_with_values(record)]
    when = index.history.times.when("at", record.time_us)
    return joined("\n", [Phrase((action_words(index, symbol), when)), *reasons])


def split_words(index: TimelineIndex, split: Split) -> str:
    """Describe a partition: when it began, and the servers of each side."""
    sides = (", ".join(map(index.naming.name, side)) for side in split.sides)
    return f"Partition{index.history.times.when('since', split.start_us)}: {' | '.join(sides)}"


def _host_of(index: TimelineIndex, band: Band) -> Host:
    """Return the state of a server at the beginning of ``band``, which is a part of the server's line."""
    return index.history.host_at(index.branch, band.lane, band.event + 1)


def band_words(index: TimelineIndex, band: Band) -> Text:
    """Describe a part of a server's line: the server's role, term and status, and why this part begins."""
    who, times = index.naming.mention(band.lane), index.history.times
    since, at = times.when("since", band.start_us), times.when("at", band.start_us)
    host = _host_of(index, band)
    if band.status in DOWN and "durable" in host.unknown:
        return say(
            "{who}: {status_word}{since}",
            who=who,
            status_word=host.status_word,
            since=since if index.history.is_from_logs else at,
        )
    if band.status in DOWN:
        return say(
            "{who}: {status_word}{at}. The <term> saved on its disk is {term}.",
            who=who,
            status_word=host.status_word,
            at=at,
            term=band.term,
        )
    if band.status == StatusCode.UNKNOWN:
        return say("{who}: no data in the recording{since}", who=who, since=since)
    role = ROLE_WORDS[RoleCode(band.role)]
    paused = ", paused" if band.status == StatusCode.PAUSED else ""
    term = value_or_unknown(host, "current_term", band.term)
    title = say(
        "{who}: {role}[, <term> {term}]{paused}{comma}{since}",
        who=who,
        role=role,
        term=term,
        paused=paused,
        comma="," if since else "",
        since=since,
    )
    if band.event < 0:
        return title
    reasons = (reason_phrase(because) for because in index.branch[band.event].because)
    return joined("\n", [title, *reasons])

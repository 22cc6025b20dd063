"""Find the actions that stopped a message.

An action is given by the number of its event. It is blamed only for a message that it stopped, or kept from being sent.
No action is blamed for a random loss.
"""

from collections.abc import Iterable, Iterator
from itertools import islice

from raftviz.core.explain.causes.past import RunPast
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.events import ActionPerformed, Lost
from raftviz.core.sim.history import Record
from raftviz.core.sim.host import Host, Status
from raftviz.core.sim.links.network import Flight, HeldFlight, Link, Network
from raftviz.core.sim.whiteboard import has_held_write
from raftviz.raft.sentences import NOTHING_SAID, Phrase, Text, enumerated, say
from raftviz.system.plurals import plural

Blame = tuple[int, ...]
"""The actions that stopped a message, the oldest first."""


def action_of(record: Record) -> acts.Action | None:
    """Return the action of an event, if it had an effect."""
    event = record.event
    return event.act if isinstance(event, ActionPerformed) and not event.note else None


def blame_for(past: RunPast, loss: int) -> Blame:
    """Return the actions that stopped the message which was lost in the event ``loss``.

    These are a drop, a move on the whiteboard, the receiver's crash, or the fault that blocked the link.
    """
    event, then = past.record(loss).event, past.before(loss)
    if not isinstance(event, Lost):
        return ()
    flight = event.flight
    if event.why == "crashed":
        return blame_for_stop(then, flight.target)
    if event.why == "cut":
        return blame_for_link(then, (flight.source, flight.target))
    if event.why == "dropped":
        return _last_change(then, flight, acts.Drop) or _move_before(past, flight.cause)
    return ()


def blame_for_stop(past: RunPast, server: int) -> Blame:
    """Return the action that crashed or paused a server. The result is empty if it runs, or stopped with an error."""
    stop = past.stopped_at(server)
    return (stop,) if stop >= 0 and action_of(past.record(stop)) else ()


def blame_for_link(past: RunPast, link: Link) -> Blame:
    """Return the oldest cut or partition that still blocks a link."""
    oldest, network = -1, past.moment.network
    seeks_cut, seeks_partition = link in network.cuts, _is_parted(network, link)
    changes = past.index.facts.backwards("network", past.moment.count)
    for number, _ in changes if network.is_cut(*link) else ():
        old, _ = _networks(past.record(number))
        if seeks_cut and link not in old.cuts:
            oldest, seeks_cut = number, False
        if seeks_partition and _begins_parting(past.record(number), link):
            oldest, seeks_partition = number, False
        if not (seeks_cut or seeks_partition):
            break
    return (oldest,) if oldest >= 0 and action_of(past.record(oldest)) else ()


def _begins_parting(record: Record, link: Link) -> bool:
    """Return whether a change of the network answers for a link that it leaves parted."""
    old, _ = _networks(record)
    is_new = not _is_parted(old, link)
    return is_new or (min(link) > 0 and _replaces_partition(record))


def _replaces_partition(record: Record) -> bool:
    """Return whether an event ends the previous partition. An isolation or a move only adds to it."""
    old, new = _networks(record)
    adds = isinstance(action_of(record), acts.Isolate | acts.IsolateSite | acts.PlaceServer)
    return old.groups != new.groups and not adds


def blame_for_wait(past: RunPast, flight: Flight, due_us: int) -> Blame:
    """Return the action that holds a message in flight, or has delayed it beyond its first arrival time."""
    if isinstance(flight, HeldFlight):
        return _last_change(past, flight, acts.Hold) or _move_before(past, flight.cause)
    is_late = due_us < past.moment.time_us
    return _last_change(past, flight, acts.Delay, acts.Hold) if is_late else ()


def blame_for_disk(past: RunPast, server: int) -> Blame:
    """Return the action that keeps a server's disk write from finishing."""
    host = past.host(server)
    if not host.is_up:
        return blame_for_stop(past, server)
    if host.disk.full:
        fills = (n for n, act in _actions(past, past.moment.count) if type(act) is acts.FillDisk)
        return tuple(islice((fill for fill in fills if past.record(fill).part == server), 1))
    return _move_before(past, host.disk.writes[-1].cause) if has_held_write(host) else ()


def end_of(past: RunPast, action: int) -> int:
    """Return the event that ended a crash, a pause, a cut or a partition, or -1."""
    record = past.record(action)
    if isinstance(record.after, Host):
        is_stop = (
            isinstance(record.before, Host) and record.before.status is not record.after.status
        )
        return (
            -1
            if record.after.is_up or not is_stop
            else past.first_after(("status", record.part), action)
        )
    act = action_of(record)
    if not isinstance(act, acts.Cut | acts.SplitAction):
        return -1
    old, new = _networks(record)
    changes = past.index.facts.forwards("network", action + 1, past.moment.count)
    for number, _ in changes:
        _, later = _networks(past.record(number))
        if isinstance(act, acts.IsolateSite):
            has_ended = act.site not in later.isolated
        elif new.cuts == old.cuts:
            has_ended = _replaces_partition(past.record(number))
        else:
            has_ended = later.cuts.isdisjoint(new.cuts - old.cuts)
        if has_ended:
            return number
    return -1


def _networks(record: Record) -> tuple[Network, Network]:
    assert isinstance(record.before, Network)
    assert isinstance(record.after, Network)
    return record.before, record.after


def _is_parted(network: Network, link: Link) -> bool:
    return bool(network.groups) and network.is_parted(*link)


def _last_change(past: RunPast, flight: Flight, *kinds: type) -> Blame:
    changes = past.index.facts.backwards(("changed in flight", flight.id), past.moment.count)
    found = (number for number, _ in changes if type(action_of(past.record(number))) in kinds)
    return tuple(islice(found, 1))


def _actions(past: RunPast, count: int) -> Iterator[tuple[int, acts.Action]]:
    for number in past.moment.branch.act_numbers(0, count):
        if act := action_of(past.record(number)):
            yield number, act


def _move_before(past: RunPast, event: int) -> Blame:
    """Return the whiteboard move to which an event belongs, if that move loses or holds messages."""
    for number, act in _actions(past, event + 1):
        if reach := act.reach:
            return (number,) if reach.mishap or reach.holds_all else ()
    return ()


# Words


_CRASH, _MOVE, _ACTION = "crash", "move", "action"

_NOUNS: dict[type, str] = {
    acts.Partition: "partition",
    acts.Isolate: "partition",
    acts.IsolateSite: "isolation",
    acts.PlaceServer: "“Move” action",
    acts.Cut: "“Cut” action",
    acts.Drop: "“Drop” action",
    acts.Hold: "“Hold” action",
    acts.Delay: "“Delay” action",
    acts.Heal: "“Heal” action",
    acts.Restore: "“Restore” action",
    acts.Restart: "restart",
    acts.FillDisk: "full disk",
    acts.Wipe: "disk wipe",
}


def action_words(past: RunPast, *actions: int, has_times: bool = True) -> Phrase:
    """Return actions as a noun phrase, such as “S1's crash at 70 ms” or “the partition you created (195 to 465 ms)”.

    Actions of one kind share their noun: “your crashes of S1 at 225 ms and S2 at 263 ms”. If a lesson or a scenario
    performed one of them, “the” replaces “your”.
    """
    past, details = past.present, dict[tuple[str, str], list[tuple[Text, str]]]()
    for action in sorted(set(actions)):
        noun, word, detail = _noun(past, action)
        end = -1 if noun == _CRASH else end_of(past, action)
        span = _span(past, action, -1 if end in actions else end) if has_times else ""
        details.setdefault((noun, word), []).append((detail, span))
    are_yours, phrases = all(map(past.moment.is_by_user, actions)), []
    for (noun, word), items in details.items():
        if word == " of" and not items[1:]:
            phrases.append(say("{it}'s {noun}{span}", it=items[0][0], noun=noun, span=items[0][1]))
            continue
        texts = (Phrase((" " if detail else "", detail, span)) for detail, span in items)
        first, *others = [*{str(item): item for item in texts if item}.values()] or [NOTHING_SAID]
        rest = (Phrase((" and" if item is others[-1] else ",", item)) for item in others)
        yours = "the {} you created" if noun == _NOUNS[acts.Partition] else "your {}"
        subject = (yours if are_yours else "the {}").format(plural(noun) if items[1:] else noun)
        phrases.append(Phrase((subject + word, first, *rest)))
    return enumerated(phrases) if phrases else NOTHING_SAID


def cause_words(
    past: RunPast, *actions: int, link: str = "because", has_times: bool = True
) -> Phrase:
    """Return “because of the partition at 70 ms”. Crashes get a clause: ``link`` and “you crashed S1 at 70 ms”."""
    past, crashes = past.present, dict[str, Phrase]()
    are_yours = all(map(past.moment.is_by_user, actions))
    for action in sorted(actions):
        noun, _, server = _noun(past, action)
        if noun != _CRASH:
            return say("because of {it}", it=action_words(past, *actions, has_times=has_times))
        when = past.when(action) if has_times else ""
        crash = Phrase((server, "" if are_yours else " crashed", when))
        crashes[str(crash)] = crash
    return Phrase((link, " you crashed " if are_yours else " ", enumerated(crashes.values())))


def blamed_by(blames: Iterable[Blame]) -> Blame:
    """Merge several tuples of blamed actions into one, oldest first and without duplicates."""
    return tuple(sorted({action for blame in blames for action in blame}))


def _noun(past: RunPast, action: int) -> tuple[str, str, Text]:
    """Return the noun for an action, its preposition and its object, such as “crash”, “ of” and “S1”."""
    record, mention = past.record(action), past.moment.naming.mention
    act, after = action_of(record), record.after
    noun = _NOUNS.get(type(act), _MOVE if act and act.reach else _ACTION)
    if isinstance(act, acts.Cut | acts.Restore):
        old, new = _networks(record)
        if links := sorted(old.cuts ^ new.cuts):
            source, target = map(mention, links[0])
            arrow = "↔" if links[1:] else "→"
            return noun, "", say("on {a} {arrow} {b}", a=source, arrow=arrow, b=target)
    if isinstance(act, acts.IsolateSite):
        return noun, " of", act.site
    if isinstance(after, Host) and noun != _MOVE:
        if isinstance(record.before, Host) and record.before.status is not after.status:
            noun = {Status.CRASHED: _CRASH, Status.PAUSED: "pause"}.get(after.status, noun)
        return noun, " on" if noun == _ACTION else " of", mention(after.id)
    return noun, "", ""


def _span(past: RunPast, action: int, end: int) -> str:
    if not past.when(action) or past.when(end) in ("", past.when(action)):
        return past.when(action)
    start = past.moment.history.times.number(past.record(action).time_us, 0)
    return f" ({start}{past.when(end, 'to')})"

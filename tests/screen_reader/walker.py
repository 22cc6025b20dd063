"""Reads all windows of a desktop through AT-SPI, the protocol of screen readers on Linux.

    walker.py tree              describe all objects, also the hidden ones, as JSON
    walker.py names             list the names of the visible objects as JSON
    walker.py act NAME ACTION   run an action of the first visible object whose name starts with NAME
    walker.py listen EVENT...   print each event as a line of JSON, until the process is ended
    walker.py description ADDRESS...   print the description of the object that has sent an event

This script needs the system's Python with PyGObject. It imports nothing of raftviz, so it can also read
the built app.

On a busy machine, each response waits for a frame of the playing cluster. So this script sends many
requests at once. The library pyatspi sends one at a time, and then needs minutes for a window.
"""

import asyncio
import json
import sys
from concurrent.futures import ThreadPoolExecutor
from functools import cache, partial

from gi.repository import Gio, GLib

_PREFIX = "org.a11y.atspi."
_DESKTOP = "org.a11y.atspi.Registry", "/org/a11y/atspi/accessible/root"
_STATE_SHOWING = 1 << 25
_THREADS = ThreadPoolExecutor(64)

_METHODS = (
    ("Accessible", "GetRoleName"),
    ("Accessible", "GetIndexInParent"),
    ("Accessible", "GetAttributes"),
    ("Accessible", "GetRelationSet"),
    ("Action", "GetActions"),
    ("Component", "GetExtents", GLib.Variant("(u)", (0,))),
    ("Text", "GetText", GLib.Variant("(ii)", (0, -1))),
)

_PROPERTIES = (
    ("Accessible", "Description"),
    ("Accessible", "Parent"),
    ("Selection", "NSelectedChildren"),
    ("Table", "NRows"),
    ("Value", "CurrentValue"),
)


def _send(bus, address, interface, method, arguments=None):
    flags, no_timeout = Gio.DBusCallFlags.NONE, GLib.MAXINT
    return bus.call_sync(*address, interface, method, arguments, None, flags, no_timeout)[0]


@cache
def _accessibility_bus():
    session = Gio.bus_get_sync(Gio.BusType.SESSION)
    address = _send(session, ("org.a11y.Bus", "/org/a11y/bus"), "org.a11y.Bus", "GetAddress")
    flags = Gio.DBusConnectionFlags
    return Gio.DBusConnection.new_for_address_sync(
        address, flags.AUTHENTICATION_CLIENT | flags.MESSAGE_BUS_CONNECTION
    )


async def _request(*request):
    send = partial(_send, _accessibility_bus(), *request)
    return await asyncio.get_running_loop().run_in_executor(_THREADS, send)


async def call(address, interface, method, arguments=None):
    """Call a method of an object. Its address is the name of its program on the bus, and a path."""
    return await _request(address, _PREFIX + interface, method, arguments)


async def read_property(address, interface, name):
    arguments = GLib.Variant("(ss)", (_PREFIX + interface, name))
    return await _request(address, "org.freedesktop.DBus.Properties", "Get", arguments)


async def details(address):
    """Ask an object for its interfaces, and for values of these interfaces."""
    interfaces = await call(address, "Accessible", "GetInterfaces")
    requests = {
        name: ask(address, interface, name, *arguments)
        for ask, table in ((call, _METHODS), (read_property, _PROPERTIES))
        for interface, name, *arguments in table
        if _PREFIX + interface in interfaces
    }
    return dict(zip(requests, await asyncio.gather(*requests.values()), strict=True))


async def descendants(parent, *, reads_all, is_parent_visible=True):
    """Describe the objects below an object. Unless ``reads_all``, only name the visible ones."""

    async def subtree(address):
        try:
            name, state = await asyncio.gather(
                read_property(address, "Accessible", "Name"),
                call(address, "Accessible", "GetState"),
            )
            is_program = parent == _DESKTOP
            is_visible = is_program or (is_parent_visible and bool(state[0] & _STATE_SHOWING))
            if not (is_visible or reads_all):
                return []
            item = {"address": address, "name": name, "is_visible": is_visible}
            if reads_all and not is_program:
                item |= await details(address)
            below = await descendants(address, reads_all=reads_all, is_parent_visible=is_visible)
        except GLib.Error:
            # While a cluster plays, a message can disappear between two requests.
            if address in await call(parent, "Accessible", "GetChildren"):
                raise
            return []
        return [item, *below]

    children = await call(parent, "Accessible", "GetChildren")
    # The address of a child is null if the child disappeared while Qt listed the children.
    subtrees = [subtree(child) for child in children if not child[1].endswith("/null")]
    return [item for items in await asyncio.gather(*subtrees) for item in items]


async def run_action(name, action):
    """Run the action, and return whether a visible object offered it."""
    for item in await descendants(_DESKTOP, reads_all=False):
        if item["name"].startswith(name):
            actions = [row[0] for row in await call(item["address"], "Action", "GetActions")]
            if action in actions:
                index = GLib.Variant("(i)", (actions.index(action),))
                return await call(item["address"], "Action", "DoAction", index)
    return False


def _write_line(value):
    sys.stdout.write(f"{json.dumps(value)}\n")
    sys.stdout.flush()


def listen(events):
    """Print an empty object as soon as events can arrive, and then each event."""
    bus = _accessibility_bus()

    def print_event(_bus, sender, path, _interface, signal, arguments):
        detail, number, _, value, *_ = arguments.unpack()
        event = {"kind": f"{signal}:{detail}", "number": number, "value": value}
        _write_line(event | {"address": (sender, path)})

    interface, flags = _PREFIX + "Event.Object", Gio.DBusSignalFlags.NONE
    bus.signal_subscribe(None, interface, None, None, None, flags, print_event)
    # Qt sends only the events for which a reader has registered.
    registry = _DESKTOP[0], "/org/a11y/atspi/registry", _PREFIX + "Registry"
    for event in events:
        wanted = GLib.Variant("(sass)", (event, [], ""))
        bus.call_sync(*registry, "RegisterEvent", wanted, None, Gio.DBusCallFlags.NONE, GLib.MAXINT)
    _write_line({})
    GLib.MainLoop().run()


if __name__ == "__main__":
    match sys.argv[1:]:
        case ["tree"]:
            json.dump(asyncio.run(descendants(_DESKTOP, reads_all=True)), sys.stdout, indent=1)
        case ["names"]:
            visible = asyncio.run(descendants(_DESKTOP, reads_all=False))
            json.dump([item["name"] for item in visible], sys.stdout, indent=1)
        case ["act", name, action]:
            if not asyncio.run(run_action(name, action)):
                sys.exit(f"No visible object “{name}” has the action “{action}”.")
        case ["description", *address]:
            _write_line(asyncio.run(read_property(address, "Accessible", "Description")))
        case ["listen", *events]:
            listen(events)
        case _:
            sys.exit(__doc__)

"""Describes the cluster diagram to screen readers, from the values that are painted."""

from collections.abc import Callable, Iterator, Sequence

from raftviz.core.session.selection import Picked
from raftviz.raft.addresses import LOAD_CLIENTS, Naming
from raftviz.system.plurals import counted
from raftviz.ui.stage.model.servers import ServerState
from raftviz.ui.stage.ring.message_data import MessageSign
from raftviz.ui.stage.ring.picture import ClusterPicture
from raftviz.ui.stage.ring.symbol_data import Sign

_PREDICATES = {
    "crashed": ("has crashed", "have crashed"),
    "stopped": ("has stopped", "have stopped"),
    "paused": ("is paused", "are paused"),
    "candidate": ("is a candidate", "are candidates"),
    "pre-candidate": ("is a pre-candidate", "are pre-candidates"),
    "learner": ("is a learner", "are learners"),
    "not a member": ("isn't a member", "aren't members"),
    "removed": ("has been removed", "have been removed"),
    "state unknown": ("is in an unknown state", "are in an unknown state"),
    "role unknown": ("has an unknown role", "have an unknown role"),
}
"""For each word on a disc: what a sentence says about one server, and about several."""


def summary(picture: ClusterPicture, servers: Sequence[ServerState], naming: Naming) -> str:
    """Describe the diagram in a few sentences, without its messages and tallies."""
    parts = [counted(len(servers), "server"), *_server_sentences(servers, naming)]
    for site in picture.sites:
        fault = f" ({site.fault.word})" if site.fault.word else ""
        held = naming.names(site.area.servers) if site.area.servers else "no servers"
        parts.append(f"The site {site.area.name}{fault} has {held}")
    parts += [label.words for label in picture.plan.round_trips]
    parts += [
        f"The {'planned side' if sign.is_planned else 'side'} with {naming.names(sign.servers)}: {sign.side.words}"
        for sign in picture.sides
    ]
    for link in picture.links:
        if link.is_faulty:
            source, target = naming.name(link.source), naming.name(link.target)
            ends = (
                f"from {source} to {target}" if link.one_way else f"between {source} and {target}"
            )
            parts.append(f"The link {ends} is {link.kind}")
    for name, members in picture.groups.members if picture.groups else ():
        parts.append(f"The area “{name}” contains {naming.names(members)}")
    parts += [sign.client.words for sign in picture.clients]
    parts += [loss.about for loss in picture.losses]
    if picture.rules:
        parts.append(picture.rules.words)
    return ". ".join(parts) + "."


def _server_sentences(servers: Sequence[ServerState], naming: Naming) -> Iterator[str]:
    seen = [server for server in servers if server.is_seen]
    if len(seen) < len(servers):
        yield f"You're {seen[0].name}, so you only see what it knows"
    by_word: dict[str, list[int]] = {}
    for server in servers:
        if server.role == "leader":
            term = f" of term {server.term_text}" if server.term_text.isdigit() else ""
            yield f"{server.name} is the leader{term}"
        if server.label:
            yield f"{server.name} is labeled “{server.label}”"
        if server.is_broken:
            yield f"{server.name} is marked in red"
        for word in filter(None, (server.exclusion, server.word)):
            by_word.setdefault(word, []).append(server.id)
    for word, those in by_word.items():
        singular, plural = _PREDICATES[word]
        yield f"{naming.names(those)} {singular if len(those) == 1 else plural}"


def ring_text(picture: ClusterPicture, servers: Sequence[ServerState], naming: Naming) -> str:
    """Describe the whole diagram, as the alternative text of an image."""
    parts = [summary(picture, servers, naming)]
    parts += [f"{server.name}: {server.words}." for server in servers if server.words]
    parts += [
        f"At {naming.name(sign.tally.server)}: {sign.tally.words}." for sign in picture.tallies
    ]
    for sign in picture.messages:
        ends = sign.trajectory.look.source, sign.trajectory.look.target
        source, target = ("the load" if end in LOAD_CLIENTS else naming.name(end) for end in ends)
        parts.append(", ".join(_message_lines(sign, f"Message from {source} to {target}")) + ".")
    if picture.fields:
        parts.append(f"Message fields: {', '.join(picture.fields.lines)}.")
    return " ".join(parts)


def described_signs(
    picture: ClusterPicture, details_of: Callable[[Picked], list[str]]
) -> Iterator[tuple[Sign, str]]:
    """Yield the servers, the clients, and then the messages, each with its painted words and its details.

    The first detail of a message is its name.
    """
    for server in picture.servers:
        name = ", ".join(filter(None, (server.face.name, server.words)))
        tallies = [sign.tally.words for sign in picture.tallies if sign.tally.server == server.id]
        yield server, "\n".join((name, *tallies, *details_of(server.picked)))
    for client in picture.clients:
        yield client, "\n".join((client.client.words, *details_of(client.picked)))
    for sign in sorted(picture.messages, key=lambda sign: sign.id):
        name, *fields = details_of(sign.picked)
        yield sign, "\n".join((*_message_lines(sign, name), *fields))


def _message_lines(sign: MessageSign, name: str) -> Iterator[str]:
    look = sign.trajectory.look
    yield f"{name}, held" if sign.face.is_held else name
    if look.words and look.has_nose:
        yield from (
            f"“{text}”" for text in dict.fromkeys((look.words.text, sign.face.words)) if text
        )

"""Finds the details that stay on the stage because a step or a slide needs them.

The stage omits a detail that no longer matters, such as a client that was served earlier. Before it does,
the model asks for the id of this detail. Only a pointer that quotes the picture is compared with wordings.
"""

from collections.abc import Mapping
from typing import Literal, assert_never

import msgspec

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.core.sim.needs import has_quote, spaced
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.detail_words import (
    applied_wordings,
    member_wordings,
    repeat_wordings,
    value_text,
)
from raftviz.ui.stage.model.servers import Surroundings

DetailId = (
    tuple[Literal["bugs", "commit_index", "members", "sessions"]]
    | tuple[Literal["applied", "harm"], int]  # with the server
    | tuple[Literal["repeat"], int]  # with the index of the entry
    | tuple[Literal["value"], int, str]  # with the server and the key
    | tuple[Literal["client"], ClientState]
    | tuple[Literal["note"], tuple[str, ...]]
)
"""The kind of a detail, and which one it is. A note on a past event is identified by its lines."""

_ONLY_FOR_AUTHORS = frozenset({"commit_index", "sessions", "value"})
"""The highest level of detail keeps all other kinds."""


class KeptDetails(msgspec.Struct, frozen=True):
    """The details of a moment that the stage shows although they no longer matter."""

    moment: Moment
    hosts: Mapping[int, Host]
    around: Surroundings
    bug_words: tuple[str, ...]

    def has(self, detail: DetailId) -> bool:
        """Return whether an author refers to a detail, or the level of detail keeps it."""
        secrecy, kind = self.moment.secrecy, detail[0]
        if kind not in _ONLY_FOR_AUTHORS and secrecy.shows_everything:
            return True
        if not secrecy.has_needs:
            return False
        if self._is_needed(detail):
            return True
        pairs = ((spaced(it), quote) for quote in secrecy.quotes for it in self._wordings(detail))
        return any(label in quote or has_quote(label, quote.strip()) for label, quote in pairs)

    def _is_needed(self, detail: DetailId) -> bool:
        keeps = self.moment.secrecy.keeps
        match detail[0]:
            case "client":
                return keeps("name", detail[1].name)
            case "value":
                labels = self._wordings(detail)
                return any(keeps("value", label) or keeps("name", label) for label in labels)
            case "bugs" | "harm" | "note":
                return False
            case "applied" | "commit_index" | "members" | "repeat" | "sessions":
                return keeps(detail[0])
            case _:
                assert_never(detail[0])

    def _wordings(self, detail: DetailId) -> tuple[str, ...]:
        """Return what the stage says of a detail."""
        moment, hosts, around = self.moment, self.hosts, self.around
        texts: tuple[str, ...]
        match detail[0]:
            case "bugs":
                texts = self.bug_words
            case "members":
                lists = [member_wordings(moment, host, around.cluster) for host in hosts.values()]
                texts = tuple(wordings[0] for wordings in lists)
            case "applied":
                texts = applied_wordings(hosts[detail[1]].server.last_applied)
            case "harm":
                texts = around.harm.notes_of(detail[1])
            case "repeat":
                texts = "'s request", *repeat_wordings(detail[1])
            case "value":
                _, server, key = detail
                seat = key if moment.history.settings.options.machine == "seats" else ""
                texts = value_text(moment, hosts[server].server.replica, key), seat
            case "client":
                texts = detail[1].name, detail[1].status
            case "note":
                texts = detail[1]
            case "commit_index" | "sessions":
                texts = ()
            case _:
                assert_never(detail[0])
        return texts

"""Finds the details that stay on the stage because an author's words refer to them.

The stage omits a detail that no longer matters, such as the votes of a finished election. Before it does,
the model asks for the id of this detail. Wordings are compared only on demand, and never without an author.
"""

import re
from collections.abc import Mapping
from functools import lru_cache
from itertools import product
from typing import Literal

import msgspec

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import Host
from raftviz.ui.stage.model.clients import ClientState
from raftviz.ui.stage.model.detail_words import (
    REMEMBERS,
    applied_wordings,
    member_wordings,
    repeat_wordings,
    value_text,
    vote_words,
)
from raftviz.ui.stage.model.servers import Surroundings

DetailId = (
    tuple[Literal["bugs", "commit_index", "members", "sessions"]]
    | tuple[Literal["applied", "harm", "vote"], int]  # with the server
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
        if not secrecy.mentions:
            return False
        if kind == "sessions":  # Only a pointer counts, because a question can ask for them.
            return REMEMBERS in secrecy.mentions
        return _is_mentioned(self._wordings(detail), secrecy.mentions)

    def _wordings(self, detail: DetailId) -> tuple[str, ...]:  # noqa: C901 - one case for each kind
        """Return what the stage says of a detail, and the other words that authors use for it."""
        moment, hosts, around = self.moment, self.hosts, self.around
        texts: tuple[str, ...] = ()
        match detail[0]:
            case "bugs":
                texts = self.bug_words
            case "commit_index":
                texts = ("commitIndex",)
            case "members":
                lists = [member_wordings(moment, host, around.cluster) for host in hosts.values()]
                texts = "members", "voters", *[wordings[0] for wordings in lists]
            case "applied":
                index = hosts[detail[1]].server.last_applied
                texts = "applied", "lastApplied", *applied_wordings(index)
            case "harm":
                texts = around.harm.notes_of(detail[1])
            case "vote":
                vote = vote_words(moment, hosts[detail[1]], around.details)
                texts = "vote", "votes", "voted", "votedFor", vote
            case "repeat":
                texts = "session", "'s request", *repeat_wordings(detail[1])
            case "value":
                _, server, key = detail
                seat = key if moment.history.settings.options.machine == "seats" else ""
                texts = value_text(moment, hosts[server].server.replica, key), seat
            case "client":
                texts = detail[1].name, detail[1].status
            case "note":
                texts = detail[1]
        return texts


@lru_cache(maxsize=256)
def _is_mentioned(texts: tuple[str, ...], mentions: frozenset[str]) -> bool:
    """Return whether an author's words contain one of these texts, or are a part of one."""
    pairs = product(map(_spaced, texts), map(_spaced, mentions))
    return any(text in words or words in text for text, words in pairs)


def _spaced(text: str) -> str:
    """Return a text with a space around each word and each sign, so that only whole words match."""
    return " {} ".format(" ".join(re.findall(r"\w+|\S", text.casefold())))

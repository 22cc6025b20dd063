"""What the beginning of a row says about its server: name, role, term and vote."""

import msgspec

from raftviz.core.sim.history import Moment
from raftviz.core.sim.host import CRASHED, Host
from raftviz.core.sim.secrecy.viewpoint import asked_flight, named_index
from raftviz.raft.messages import InstallSnapshotRequest, RequestVoteRequest
from raftviz.system.text_rules import elided
from raftviz.ui.base.theme.cluster_symbols import BodyForm
from raftviz.ui.stage.model.state import StageState

HIDDEN = "{} are hidden"
"""The template for saying that a question or an author hides something."""

HIDDEN_COMMITS, HIDDEN_VOTE = HIDDEN.format("commits"), HIDDEN.format("votes")

_LONGEST_SITE = 12
"""The most characters of a site's name on a card."""


class RowHead(msgspec.Struct, frozen=True, gc=False):
    """A server in words. Hidden values are empty, and a value that a recording lacks says so.

    ``role`` is the status of a server that does not run. The symbol has the color of ``term``, and is gray for 0.
    """

    name: str
    role: str = ""
    term: int = 0
    term_text: str = ""
    vote: str = ""
    label: str = ""
    is_crashed: bool = False
    is_broken: bool = False
    is_leader: bool = False
    side: int = 0
    form: BodyForm | None = "blank"
    """The form of the server's symbol. The row of a request has none."""
    voted_for: str = ""
    exclusion: str = ""
    """Why the server doesn't count, such as “removed”. Its ``role`` begins with this word."""
    site: str = ""

    @property
    def stored(self) -> str:
        """The term and the vote, such as “term 3 · voted for S1”."""
        return self.stored_wordings[0]

    @property
    def stored_wordings(self) -> tuple[str, ...]:
        """The term and the vote, and then shorter wordings of both."""
        if not self.term_text:
            return (self.vote,)
        term, vote = self.term_text, self.vote and f" · {self.vote}"
        short = f" · vote: {self.voted_for}" if vote and self.voted_for else vote
        return f"term {term}{vote}", f"t{term}{vote}", f"t{term}{short}"


def head_of(state: StageState, host: Host) -> RowHead:
    """Return the beginning of the row of a server. It agrees with the server on the ring."""
    moment, shown = state.moment, state.servers[host.id - 1]
    if moment.secrecy.hides_cluster and host.unknown:
        return _seen_head(state, host)
    recording = moment.history.recording
    is_own = host.id in (moment.staging.own_server, recording and recording.own_server)
    you = "you" if is_own or moment.secrecy.hides_cluster else ""
    site = elided(state.backdrop.network.sites.site_of(host.id), _LONGEST_SITE)
    role = shown.role if "roles" in state.details and shown.form != "blank" else ""
    return RowHead(
        shown.name,
        ", ".join(filter(None, (shown.exclusion, shown.word or role))),
        0 if shown.term_text == "?" else shown.term,
        shown.term_text,
        _vote_words(moment, host),
        ", ".join(filter(None, dict.fromkeys((you, shown.label)))),
        host.status is CRASHED,
        host.id in state.harm.servers,
        is_leader=shown.role == "leader" and not shown.word and "roles" in state.details,
        side=0 if state.backdrop.is_planned else state.backdrop.side_number(host.id),
        form=shown.form,
        voted_for=_voted_for(moment, host),
        exclusion=shown.exclusion,
        site=site,
    )


def _seen_head(state: StageState, host: Host) -> RowHead:
    """Return the head of another server's row. It tells only the term of the message that this server sent."""
    name, flight = state.moment.naming.name(host.id), asked_flight(state.moment)
    label = state.moment.staging.label_of(host.id)
    if flight is None or flight.source != host.id:
        return RowHead(name, label=label)
    term = host.server.current_term
    if named_index(flight) is None and not isinstance(flight.message, InstallSnapshotRequest):
        return RowHead(name, "responds", term, str(term), label=label)
    return RowHead("The request", "", term, str(term), f"from {name}", form=None)


def _voted_for(moment: Moment, host: Host) -> str:
    """Return who has a server's vote, if that may be shown. A crashed server's vote is on its disk."""
    is_on_disk = _has_vote_on_disk(host)
    is_known = moment.secrecy.shows_votes and (is_on_disk or "voted_for" not in host.unknown)
    candidate = (host.disk.durable if is_on_disk else host.server).voted_for
    return moment.naming.name(candidate) if is_known and candidate else ""


def _has_vote_on_disk(host: Host) -> bool:
    return host.status is CRASHED and "durable" not in host.unknown


def _vote_words(moment: Moment, host: Host) -> str:
    if not moment.secrecy.shows_votes:
        return HIDDEN_VOTE if moment.secrecy.question_hides_votes else ""
    if "voted_for" in host.unknown and not _has_vote_on_disk(host):
        return "vote unknown"
    if candidate := _voted_for(moment, host):
        return f"voted for {candidate}"
    asked = asked_flight(moment)
    return "hasn't voted" if asked and isinstance(asked.message, RequestVoteRequest) else ""

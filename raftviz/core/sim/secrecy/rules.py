"""What raftviz may show of a run. Each ``Moment`` carries a ``Secrecy``, whose rules decide it.

Facts are what servers store and send, and what has happened. Everything that raftviz derives from them is a
conclusion. Code that reads events after the moment stops at ``moment.known_count``, or reads ``moment.known``.
"""

from enum import IntEnum

import attrs

from raftviz.core.sim.details import (
    FACT_DETAILS,
    LEVELS,
    PAPER_DETAILS,
    USUAL_DETAILS,
    Detail,
    Details,
)
from raftviz.core.sim.needs import NO_NEEDS, NeedKind, Needs, spaced, subjects
from raftviz.core.sim.units import NEVER
from raftviz.raft.sentences import Ideas

UNNAMED_PROPERTY = "A guarantee"

_TOLD_BY_VOTES: Details = frozenset({"voted_for", "roles", "other_servers"})
"""The votes on the cards name other servers, and reveal the leader."""

_RESULTS: Details = frozenset({"votes", "commits"})

_RAFT: Details = frozenset({"roles", "terms", "commits"})
"""A slide that hides all of these comes before Raft is introduced."""

_RAFT_IDEAS: Ideas = frozenset({"terms", "log_checks", "commits"})


@attrs.frozen
class Viewpoint:
    """A student decides for ``server`` about a message, and sees only this server and this message.

    ``decision`` is the name of the decision. With it, the stage omits values that only other decisions need.
    """

    server: int
    flight_id: int
    decision: str = ""


class Phase(IntEnum):
    """How near a question is. Each phase also hides what the earlier ones hide."""

    FREE = 0
    PENDING = 1
    """A step leads to a question, or plays its answer."""
    ASKED = 2
    """A question waits for its answer. Its subject can be anything, so only facts remain."""
    DECIDING = 3
    """A student decides for a server, and sees only what ``as_seen`` returns."""


_FREE, _PENDING, _ASKED, _DECIDING = Phase  # Each frame reads rules, and a global is faster.


@attrs.frozen(kw_only=True)
class Secrecy:
    """What the window, the projector, pages and handouts omit. The owner is ``SpoilerGuard``."""

    # The inputs, which only this package reads.
    phase: Phase = _FREE
    details: Details = USUAL_DETAILS
    given: Details = frozenset()
    withheld: Details = frozenset()
    withheld_by_step: Details = frozenset()
    introduced: Details = frozenset()
    spoiling: Details = frozenset()
    paper_words: Details = frozenset()
    """Those of the details that only the presenter's key has added."""
    needs: Needs = NO_NEEDS
    case_end: int = NEVER
    is_resolving: bool = False
    """Whether the run plays toward an answer at which nothing is secret any more."""

    # The answers that need no rule.
    known_count: int = NEVER
    known_us: int = NEVER
    """Events after this number and this time are hidden until the displayed time has reached them."""
    unmarked_servers: frozenset[int] = frozenset()
    """The servers that raftviz must not select or highlight by itself, because each can be the answer."""
    viewpoint: Viewpoint | None = None
    """Who decides about which message. It is set exactly in the phase ``DECIDING``."""
    untaught: Ideas = frozenset()
    """The ideas that a lesson has not introduced yet. Pictures and generated sentences do without them."""
    hides_clients: bool = False
    """Whether a step hides commits and conclusions for a question. Who still waits would answer it."""
    hides_responses: bool = False
    """Whether the messages to these clients are hidden, too. A ticket on its way would reveal a commit."""
    hides_cards: bool = False
    """Whether the window shows only the ring, because the logs would answer a question."""
    hides_reasoning: bool = False
    """Whether servers show only what they did. Students try out rules, which must all look alike."""
    hides_rafts_rules: bool = False
    """Whether the student is writing the rules. Any explanation that argues from Raft's would give one away."""

    @property
    def hides_anything(self) -> bool:
        """Whether a lesson or a question hides anything. A user's own choice of details does not count."""
        is_asking = self.hides_conclusions or self.hides_later_events or self.hides_changed_rules
        return (
            is_asking
            or self.hides_cards
            or bool(self.withheld or self.untaught or self.unmarked_servers)
        )

    @property
    def hides_conclusions(self) -> bool:
        """Whether to omit what follows from the state, such as which side of a partition can commit."""
        return self.phase >= _PENDING

    @property
    def hides_results(self) -> bool:
        """Whether to omit what events have brought about, such as a skipped entry. An answer plays with it."""
        return self.phase >= (_ASKED if self.is_resolving else _PENDING)

    @property
    def hides_explanations(self) -> bool:
        """Whether sentences and notes tell only what has happened, and not why or with which result."""
        return self.phase >= _ASKED

    @property
    def hides_harm(self) -> bool:
        """Whether to omit violations, and the damage that they have done."""
        return self.phase >= _ASKED

    def hides_harm_on_stage(self, count: int) -> bool:
        """Return whether the stage omits the harm after this number of events. A case opens on its harm."""
        return self.hides_harm and count < self.case_end

    def tears_tickets(self, count: int) -> bool:
        """Return whether lost tickets are torn after this number of events. A case tears them only at its end."""
        return not count < self.case_end < NEVER

    @property
    def hides_changed_rules(self) -> bool:
        """Whether to omit the names of all changed rules, because a case asks for them."""
        return self.case_end < NEVER

    @property
    def shows_deletions(self) -> bool:
        """Whether cards strike through deleted entries. In a case, students judge these deletions."""
        return not self.hides_marks or self.case_end < NEVER

    @property
    def hides_marks(self) -> bool:
        """Whether to omit what directs attention: highlights, bookmarks and the marks of the slider."""
        return self.phase >= _ASKED

    @property
    def hides_cluster(self) -> bool:
        """Whether to omit all that a deciding server cannot know: other servers, the network and the past."""
        return self.phase is _DECIDING

    @property
    def hides_later_events(self) -> bool:
        """Whether events can be hidden although they are already simulated."""
        return self.known_us < NEVER

    @property
    def awaits_prediction(self) -> bool:
        """Whether a question asks what happens next."""
        return self.hides_conclusions and self.hides_later_events

    @property
    def shows_forecasts(self) -> bool:
        """Whether a sentence may tell what will happen."""
        return self.phase is _FREE and not self.hides_later_events

    @property
    def precedes_terms(self) -> bool:
        """Whether terms and properties are not taught yet. Then all panels omit them, not only the stage."""
        return "terms" in self.untaught

    @property
    def precedes_raft(self) -> bool:
        """Whether a lesson has not introduced Raft yet. Then servers have no roles, guarantees or bugs."""
        return self.precedes_terms and "roles" not in self.details

    @property
    def withholds_servers_state(self) -> bool:
        """Whether terms, roles or the other servers are withheld."""
        return not self.withheld.isdisjoint(("terms", "roles", "other_servers"))

    def shows(self, detail: Detail) -> bool:
        """Return whether the stage shows a detail."""
        return self.shows_terms if detail == "terms" else detail in self.details

    def features(self, detail: Detail) -> bool:
        """Return whether an author asks for a detail by name. It stays, because questions build on it."""
        return detail in self.given

    @property
    def has_needs(self) -> bool:
        """Whether an author's text needs anything. Without an author, a frame compares no labels."""
        return bool(self.needs)

    def keeps(self, kind: NeedKind, label: str = "") -> bool:
        """Return whether an author's text needs this kind of detail, or the one with this name or value."""
        return (kind, label and spaced(label)) in self.needs

    @property
    def quotes(self) -> list[str]:
        """The labels that an author's pointers look for in the picture."""
        return subjects(self.needs, "quote")

    def may_add(self, detail: Detail) -> bool:
        """Return whether a view may show a detail by itself, because no author hides it by name."""
        return detail not in self.withheld

    @property
    def shows_everything(self) -> bool:
        """Whether the stage keeps even the details that no longer matter."""
        return self.details >= LEVELS[-1]

    @property
    def shows_terms(self) -> bool:
        """Whether the stage, its sentence and the timeline name terms. A slide can hide known terms."""
        return "terms" in self.details and not self.precedes_terms

    @property
    def shows_elections(self) -> bool:
        """Whether cards tell the votes of an election with their reasons. In a case, students judge them."""
        return "votes" in self.details and self.phase < _DECIDING and self.case_end == NEVER

    @property
    def shows_votes(self) -> bool:
        """Whether each card shows the vote that its server has. A deciding server needs its own."""
        is_allowed = self.withheld.isdisjoint(_TOLD_BY_VOTES) or self.phase is _DECIDING
        is_usual = "votes" in self.details and (is_allowed or self.keeps("votes"))
        return is_usual or "voted_for" in self.details

    @property
    def question_hides_votes(self) -> bool:
        """Whether cards lack their votes because of a question, and not because elections are no topic."""
        is_topic = "votes" in self.details or "votes" in self.withheld_by_step
        return self.hides_results and is_topic and not self.shows_votes

    @property
    def shows_leader_names(self) -> bool:
        """Whether the slider and tooltips say who has led a term."""
        return "roles" in self.details and self.phase < _ASKED

    @property
    def shows_heartbeat_button(self) -> bool:
        """Whether a leader has a button that sends its heartbeats."""
        return "heartbeats" in self.details and not self.precedes_terms

    @property
    def shows_commits(self) -> bool:
        """Whether the committed log of the cluster is shown."""
        return "commits" in self.details and self.phase < _DECIDING

    @property
    def shows_commit_hints(self) -> bool:
        """Whether notes tell who can commit, and what a commit waits for."""
        return "commits" in self.details and self.phase is _FREE and not self.hides_reasoning

    @property
    def shows_known_commits(self) -> bool:
        """Whether tiles are solid or pale. A question can build on a commit, and ask who knows of it."""
        is_hidden = self.hides_results if "commit_index" in self.withheld else self.phase >= _ASKED
        is_told = not is_hidden or self.case_end < NEVER
        is_usual = "commits" in self.details and is_told
        return is_usual or "commit_index" in self.details - self.paper_words

    @property
    def names_commit_indexes(self) -> bool:
        """Whether each server has its commitIndex as a number, among the paper's words."""
        is_told = self.shows_known_commits or "commit_index" in self.paper_words
        return is_told and self.details >= PAPER_DETAILS

    @property
    def shows_own_commits(self) -> bool:
        """Whether a deciding server sees its commit index. A vote does not depend on it."""
        viewpoint = self.viewpoint
        return viewpoint is not None and viewpoint.decision != "vote" and "commits" in self.details

    @property
    def shows_sent_commits(self) -> bool:
        """Whether a message shows its leader's commit index."""
        return "commit_index" in self.details or self.withheld.isdisjoint(
            ("commits", "commit_index")
        )

    @property
    def shows_commit_effects(self) -> bool:
        """Whether to show the values from which a commit follows, such as what is applied."""
        return "commits" in self.details or self.phase < _ASKED

    @property
    def shows_receipts(self) -> bool:
        """Whether clients show their results. Before terms are taught, these are only facts."""
        return self.shows_commit_effects or self.precedes_terms

    @property
    def shows_tickets(self) -> bool:
        """Whether the seat map is shown. A ticket tells of a commit, except before terms are taught."""
        return "commits" in self.details or self.precedes_terms

    @property
    def hides_commit_harm(self) -> bool:
        """Whether to omit the mark on a server that has broken a rule about commits."""
        return self.hides_results and "commits" in self.withheld

    @property
    def question_hides_commits(self) -> bool:
        """Whether tiles are neutral because of a question, and not because commits are not taught yet."""
        is_taught = "commits" not in self.withheld or self.hides_clients
        return self.hides_results and is_taught and not self.shows_known_commits

    @property
    def says_commits_hidden(self) -> bool:
        """Whether the key explains neutral tiles. Students who have seen solid ones would suspect a loss."""
        were_shown = not self.introduced.isdisjoint(("commits", "commit_index"))
        return self.question_hides_commits or (were_shown and not self.shows_known_commits)

    @property
    def says_band_hidden(self) -> bool:
        """Whether to say that the committed log is hidden, although tiles are solid or pale."""
        is_known = "commits" in self.introduced or "commits" not in self.withheld
        return is_known and self.shows_known_commits and not self.shows_commits

    @property
    def says_values_hidden(self) -> bool:
        """Whether the key says that state machines are hidden, if the cards have none."""
        return self.hides_results and self.withheld.isdisjoint(("values", "commits"))

    @property
    def says_disks_hidden(self) -> bool:
        """Whether the stage's legend says that the contents of the disks are hidden during a question."""
        return "memory" in self.spoiling & self.withheld

    @property
    def shows_saving(self) -> bool:
        """Whether the stage tells what is not on disk yet. Until a lesson has introduced commits, it does not."""
        return (self.shows_commits and "disks" not in self.withheld) or "disks" in self.details

    @property
    def shows_values(self) -> bool:
        """Whether cards show their state machines without a special reason."""
        return "values" in self.details and not self.hides_results

    @property
    def shows_read_values(self) -> bool:
        """Whether cards show their state machines if reads avoid the log."""
        return "values" not in self.withheld and not self.hides_results

    @property
    def shows_skips(self) -> bool:
        """Whether tiles mark repeated commands. No question builds on these marks, but many ask for them."""
        return not (self.hides_results or self.details.isdisjoint(("values", "sessions")))

    @property
    def shows_selected_indexes(self) -> bool:
        """Whether a selection adds nextIndex and matchIndex to the cards."""
        return "indexes" not in self.withheld and self.phase < _ASKED and self.shows_terms

    @property
    def shows_arguments(self) -> bool:
        """Whether the stage may argue with majorities."""
        is_taught = self.shows_terms and self.details >= {"roles", "other_servers"}
        is_free = self.phase is _FREE and not self.unmarked_servers
        return is_taught and is_free and "majorities" not in self.withheld

    @property
    def shows_analysis(self) -> bool:
        """Whether raftviz answers questions about the logs, such as who can win."""
        is_taught = self.withheld.isdisjoint(("terms", "roles", "commits"))
        return self.phase is _FREE and is_taught and not self.precedes_terms

    @property
    def shown_details(self) -> Details:
        """All details that the stage shows."""
        return self.details - {"terms"} if self.precedes_terms else self.details

    @property
    def wording_key(self) -> tuple[object, ...]:
        """A key for caches, which changes if the sentence about an event or its subject can change."""
        return min(self.phase, _ASKED), self.shows_terms, self.details, self.unmarked_servers

    def property_name(self, title: str) -> str:
        """Return what to call the property of Raft with this title, at the start of a sentence."""
        return UNNAMED_PROPERTY if self.precedes_terms else title

    def without(self, details: Details) -> "Secrecy":
        """Return this secrecy without the details from which students could read an answer."""
        return attrs.evolve(self, details=self.details - details)

    def in_rule_trial(self, telling: Details, *, shows_reasons: bool = False) -> "Secrecy":
        """Return this secrecy while students try out a rule, without the details that would identify it."""
        withheld = self.withheld | telling
        return attrs.evolve(
            self.without(telling), withheld=withheld, hides_reasoning=not shows_reasons
        )

    def while_writing_rules(self) -> "Secrecy":
        """Return this secrecy for a student who is writing Raft's rules."""
        return attrs.evolve(self, hides_rafts_rules=True)

    def of_case(self, end: int) -> "Secrecy":
        """Return this secrecy while students examine the first ``end`` events for an illegal move."""
        return attrs.evolve(self, case_end=end)

    def known_until(self, count: int = 0, time_us: int = 0) -> "Secrecy":
        """Return this secrecy without the events after a position, by default the displayed one."""
        return attrs.evolve(self, known_count=count, known_us=time_us)

    @property
    def before_answer(self) -> "Secrecy":
        """This secrecy without hints and later events, for the time in which a run plays an answer."""
        return attrs.evolve(self, phase=max(self.phase, _PENDING), known_count=0, known_us=0)

    def on_way_to(self, rest: "Secrecy") -> "Secrecy":
        """Return this secrecy while an answer plays: with the details of ``rest``, but without foretelling it."""
        if not rest.phase <= self.phase == _PENDING:
            return self
        return attrs.evolve(
            rest,
            phase=_PENDING,
            is_resolving=rest.phase is _FREE,
            known_count=self.known_count,
            known_us=self.known_us,
            unmarked_servers=self.unmarked_servers,
        )

    @property
    def after_last_answer(self) -> "Secrecy":
        """This secrecy without what a step has hidden for its questions. Untaught ideas stay hidden."""
        return attrs.evolve(self, phase=_FREE, withheld=frozenset())

    @property
    def only_facts(self) -> "Secrecy":
        """This secrecy while a question is asked."""
        details = self.details & (FACT_DETAILS | self.given)
        return attrs.evolve(
            self, phase=max(self.phase, _ASKED), details=details
        ).without_spoiling_details

    @property
    def without_spoiling_details(self) -> "Secrecy":
        """This secrecy without the details that an author hides for a question."""
        if not self.spoiling:
            return self
        return attrs.evolve(self.without(self.spoiling), withheld=self.withheld | self.spoiling)

    @property
    def with_open_question(self) -> "Secrecy":
        """This secrecy for a picture that can be seen before its question is answered."""
        return self.before_answer.only_facts

    def with_viewpoint(self, viewpoint: Viewpoint | None) -> "Secrecy":
        """Return this secrecy while a student decides for a server, or for none."""
        if viewpoint is None:
            return attrs.evolve(self, phase=min(self.phase, _ASKED), viewpoint=None)
        return attrs.evolve(self.only_facts, phase=_DECIDING, viewpoint=viewpoint)

    def seen_from(self, viewpoint: Viewpoint) -> "Secrecy":
        """Return the secrecy of an open decision, without later events."""
        return self.known_until().with_viewpoint(viewpoint)

    @property
    def in_detour(self) -> "Secrecy":
        """This secrecy in a copy of the run, in which a teacher can act on each server."""
        untaught = self.untaught | _RAFT_IDEAS if self.withheld >= _RAFT else self.untaught
        return attrs.evolve(
            self.with_viewpoint(None), unmarked_servers=frozenset(), untaught=untaught
        )

    @property
    def with_results(self) -> "Secrecy":
        """This secrecy in a what-if, whose sentences tell who wins and what is committed."""
        results = frozenset() if self.precedes_raft or self.withheld >= _RAFT else _RESULTS
        return attrs.evolve(
            self,
            phase=_FREE,
            case_end=NEVER,
            viewpoint=None,
            hides_clients=False,
            hides_responses=False,
            details=self.details | results,
            withheld=self.withheld - results,
            untaught=self.untaught - results,
        )

    @property
    def with_known_terms(self) -> "Secrecy":
        """This secrecy during an election in a what-if. A class that sees commits also knows terms."""
        if self.precedes_terms or "commits" in self.withheld:
            return self
        return attrs.evolve(
            self, details=self.details | {"terms"}, withheld=self.withheld - {"terms"}
        )

    @property
    def with_paper_words(self) -> "Secrecy":
        """This secrecy with the names of RPCs and the indexes. They override a slide's ``hide``.

        An open question gets only the names, because an index could give away its answer.
        """
        wanted: Details = frozenset({"rpc_names"})
        if not (self.hides_conclusions or self.hides_reasoning):
            wanted = frozenset({*PAPER_DETAILS, "commit_index"})
        added = wanted - self.details
        return attrs.evolve(self, details=self.details | added, paper_words=added)

    @property
    def without_paper_words(self) -> "Secrecy":
        """This secrecy as it was before ``with_paper_words``."""
        return attrs.evolve(self.without(self.paper_words), paper_words=frozenset())

    @property
    def for_figure_box(self) -> "Secrecy":
        """This secrecy for a box of Figure 2, which marks even the lines about details that a slide hides."""
        return attrs.evolve(
            self, untaught=frozenset(), withheld=self.withheld & {"other_servers", "bugs"}
        )


NO_SECRETS = Secrecy()

OPEN_QUESTION = NO_SECRETS.with_open_question
"""For a picture that can be seen before any of its questions is answered, for example on paper."""

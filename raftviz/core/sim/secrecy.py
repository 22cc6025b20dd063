"""What raftviz must not show of a run, because it would answer an open question.

Each ``Moment`` carries this value. Facts are what servers store and send, and what has happened. Everything
that raftviz derives from them is a conclusion. There are three degrees:

1. ``hides_conclusions``, while a step leads to a question or plays its answer: no hints such as “cannot commit”.
2. ``shows_only_facts``, while a question is asked. Its subject can be anything, so the inputs of all pictures
   are reduced: the details to ``FACT_DETAILS``, the sentences to those of ``explain/facts.py``, and the
   subject, the violations and the bookmarks to nothing. A mark that is made from them needs no check of its own.
3. A ``Viewpoint``, while a student decides for a server: only what ``as_seen`` (``viewpoint.py``) returns.

Code that reads events after the moment stops at ``moment.known_count``, or reads ``moment.known``.
"""

import attrs

from raftviz.core.sim.details import FACT_DETAILS, USUAL_DETAILS, Details
from raftviz.core.sim.units import NEVER

UNNAMED_PROPERTY = "A guarantee"

_RESULTS: Details = frozenset({"votes", "commits"})


@attrs.frozen
class Viewpoint:
    """A student decides for ``server`` about a message, and sees only this server and this message.

    ``decision`` is the name of the decision. With it, the stage omits values that only other decisions need.
    """

    server: int
    flight_id: int
    decision: str = ""


@attrs.frozen
class Secrecy:
    """What the window, the projector, pages and handouts omit. The owner is ``SpoilerGuard``."""

    hides_conclusions: bool = False
    """Whether to omit what follows from the state, such as which side of a partition can commit."""
    known_count: int = NEVER
    known_us: int = NEVER
    """Events after this number and this time are hidden until the displayed time has reached them."""
    unmarked_servers: frozenset[int] = frozenset()
    """The servers that raftviz must not select or highlight by itself, because each can be the answer."""
    hides_terms: bool = False
    """Whether a lesson has not introduced terms and properties yet. Then all panels omit them."""
    details: Details = USUAL_DETAILS
    """The details that the stage shows. It omits all others."""
    viewpoint: Viewpoint | None = None
    """The server whose knowledge is all that can be shown. Set it with ``seen_from``."""
    shows_only_facts: bool = False
    """Whether a question waits for its answer. Set it with ``only_facts``."""
    given: Details = frozenset()
    """The details that a step asks for by name. They stay visible, because its questions build on them."""
    withheld: Details = frozenset()
    """The details that a step hides by name. The stage omits them even where it would add them by itself."""
    hides_clients: bool = False
    """Whether a step hides commits and conclusions for a question. Who still waits would answer it."""
    hides_responses: bool = False
    """Whether the messages to these clients are hidden, too. A ticket on its way would reveal a commit."""
    hides_cards: bool = False
    """Whether the window shows only the ring, because the logs would answer a question."""
    mentions: frozenset[str] = frozenset()
    """What an author's pointers quote, the questions of a step, and the sentences of a slide."""

    @property
    def only_facts(self) -> "Secrecy":
        """This secrecy while a question is asked."""
        details = self.details & (FACT_DETAILS | self.given)
        return attrs.evolve(self, hides_conclusions=True, shows_only_facts=True, details=details)

    @property
    def with_results(self) -> "Secrecy":
        """This secrecy in a what-if, whose sentences tell who wins and what is committed."""
        results = frozenset() if self.precedes_raft else _RESULTS
        return attrs.evolve(
            self,
            hides_conclusions=False,
            shows_only_facts=False,
            hides_clients=False,
            hides_responses=False,
            details=self.details | results,
            withheld=self.withheld - results,
        )

    def seen_from(self, viewpoint: Viewpoint) -> "Secrecy":
        """Return the secrecy of an open decision, with the same details."""
        return attrs.evolve(self.with_open_question, viewpoint=viewpoint)

    def property_name(self, title: str) -> str:
        """Return what to call the property of Raft with this title, at the start of a sentence."""
        return UNNAMED_PROPERTY if self.hides_terms else title

    @property
    def precedes_raft(self) -> bool:
        """Whether a lesson has not introduced Raft yet. Then servers have no roles, guarantees or bugs."""
        return self.hides_terms and "roles" not in self.details

    @property
    def shows_terms(self) -> bool:
        """Whether the stage, its sentence and the timeline name terms."""
        return "terms" in self.details and not self.hides_terms

    @property
    def shows_own_commits(self) -> bool:
        """Whether a deciding server sees its commit index. A vote does not depend on it."""
        viewpoint = self.viewpoint
        return viewpoint is not None and viewpoint.decision != "vote" and "commits" in self.details

    @property
    def shows_saving(self) -> bool:
        """Whether the stage tells what is not on disk yet. Until a lesson has introduced commits, it does not."""
        is_usual = "commits" in self.details and "disks" not in self.withheld and not self.viewpoint
        return is_usual or "disks" in self.details

    @property
    def before_answer(self) -> "Secrecy":
        """This secrecy without hints and later events, for the time in which a run plays an answer."""
        return attrs.evolve(self, hides_conclusions=True, known_count=0, known_us=0)

    @property
    def with_open_question(self) -> "Secrecy":
        """This secrecy for a picture that can be seen before its question is answered."""
        return self.before_answer.only_facts

    @property
    def hides_later_events(self) -> bool:
        """Whether events can be hidden although they are already simulated."""
        return self.known_us < NEVER

    @property
    def awaits_prediction(self) -> bool:
        """Whether a question asks what happens next."""
        return self.hides_conclusions and self.hides_later_events


NO_SECRETS = Secrecy()

OPEN_QUESTION = NO_SECRETS.with_open_question
"""For a picture that can be seen before any of its questions is answered, for example on paper."""

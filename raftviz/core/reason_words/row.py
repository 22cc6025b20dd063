"""The class that holds all texts for one reason. An instance is called the reason's row."""

from collections.abc import Mapping

import attrs

from raftviz.raft.reasons import Reason, SentenceForm


@attrs.frozen
class ReasonWords:
    """The texts with which the window describes a reason. ``raftviz.raft.sentences`` explains marks like ``<term>``.

    ``sentence`` explains the event. Its first sentence is also the title of the event, so it must be clear without the
    others. Fields such as ``{me}`` are values of the ``Explanation``, phrases from ``fields``, or ``{cause}``. The
    attributes from ``exception`` to ``plain`` replace ``sentence`` in some events, as ``SentenceForm`` describes.
    """

    sentence: str
    exception: str = ""
    alone: str = ""
    fact: str = ""
    retry: str = ""
    unsent: str = ""
    changed_rule: str = ""
    corrected: str = ""
    plain: str = ""
    forbidden: tuple[SentenceForm, ...] = ()
    """The forms that describe a decision which Raft does not allow. A diagram draws such a decision in red."""

    cause: str = ""
    """What follows “because” in a caption. The attributes up to ``decision_in_story`` are ``EventClause`` templates."""
    past: str = ""
    """Replaces the usual wording of the change that the reason explains, such as “{me} won”."""
    present: str = ""
    """Like ``past``, but in the present tense, for stories."""
    decision: str = ""
    """The caption's clause if the reason explains no change of state. If it is empty, the caption uses ``sentence``."""
    decision_in_story: str = ""
    """What a story says about each event with this reason, besides its changes."""
    note: str = ""
    """The note on the server's card."""
    reply: str = ""
    """What a refusing message says after “no:”, on the stage and in a diagram. It can have a second line."""
    doubted_reply: str = ""
    """Replaces ``reply`` if a changed rule could make it false."""
    label: str | None = None
    """Replaces the label of the change in a diagram. If nothing changed, the event is marked only if this is set."""
    result: str = ""
    """What the server does as the result of its decision, shown after the deciding check."""
    cases: Mapping[str, str] = attrs.Factory(dict)
    """Further texts for special situations. The code that recognizes a situation looks up its text by key."""
    after_restart: Mapping[str, str] = attrs.Factory(dict)
    """Replacement texts, by attribute name, for a server that ignores vote requests although it knows no leader.

    A server does this just after a restart, because a leader could still be working.
    """

    def template(self, form: SentenceForm) -> str:
        """Return the sentence in one of its forms, with the ``cause`` in it."""
        text: str = self.sentence if form == "usual" else getattr(self, form)
        return text.replace(
            "{cause}", self.cause.replace("{it}", "{me}").replace("{its}", "{me}'s")
        )


Rows = Mapping[Reason, ReasonWords | str]
"""The texts for each reason of a topic. A plain string is short for ``ReasonWords(sentence)``."""

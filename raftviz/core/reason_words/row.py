"""All words for one reason."""

from collections.abc import Mapping

import attrs

from raftviz.raft.reasons import Reason, SentenceForm


@attrs.frozen
class ReasonWords:
    """The forms in which the window tells a reason. ``raftviz.raft.sentences`` explains marks such as ``<term>``.

    ``sentence`` explains the event. Its first sentence is also the title of the event, so it must be clear without
    the others. Fields such as ``{me}`` are values of the ``Explanation``, phrases from ``fields``, or ``{cause}``.
    The eight texts after it replace it in some events, as ``SentenceForm`` describes.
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

    cause: str = ""
    """What follows “because” in a caption. It and the next four texts are templates of an ``EventClause``."""
    past: str = ""
    """Replaces the usual wording of the change that the reason explains, such as “{me} won”."""
    present: str = ""
    """The same in a story."""
    decision: str = ""
    """The clause of a caption if the reason explains no change. Without it, the caption uses the sentence."""
    decision_in_story: str = ""
    """What a story says about each event with this reason, besides its changes."""
    note: str = ""
    """The note on the server's card."""
    reply: str = ""
    """What a refusal says after “no:” on its token and in a diagram. It can have a second line."""
    doubted_reply: str = ""
    """Replaces ``reply`` if a changed rule could make it false."""
    label: str | None = None
    """Replaces the label of the change in a diagram. A reason without a change has a mark only if it has a label."""
    result: str = ""
    """What the server does, after the check that has decided."""
    cases: Mapping[str, str] = attrs.Factory(dict)
    """Further words for particular situations, which the code that recognizes a situation reads by their key."""
    after_restart: Mapping[str, str] = attrs.Factory(dict)
    """Replaces these texts if a server protects a leader without knowing one, as it does after a restart."""

    def template(self, form: SentenceForm) -> str:
        """Return the sentence in one of its forms, with the ``cause`` in it."""
        text: str = self.sentence if form == "usual" else getattr(self, form)
        return text.replace(
            "{cause}", self.cause.replace("{it}", "{me}").replace("{its}", "{me}'s")
        )


Rows = Mapping[Reason, ReasonWords | str]
"""The rows of a topic. A text stands for a row that has only this sentence."""

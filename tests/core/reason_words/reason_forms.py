"""All words of each reason, as text."""

from raftviz.core.explain.captions.hidden_ideas import _PLAIN
from raftviz.core.explain.decisions.decision_results import RESULT_WORDS
from raftviz.core.explain.wordings import change_words, message_words
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.wordings.table import REWORDINGS
from raftviz.core.sim.wordings.unsent import UNSENT


def _forms(reason):
    for form in ("sentence", "exception", "alone", "fact", "retry"):
        yield form, getattr(reason, form)
    yield "unsent", UNSENT.get(reason)
    yield from (("doubted", rewording.text) for rewording in REWORDINGS.get(reason, ()))
    yield "without_terms", _PLAIN.get(reason)
    wordings = *change_words.WORDINGS.values(), *change_words.OF_DECISIONS.values()
    yield from {("why", wording.reasons.get(reason)) for wording in wordings}
    yield "past", reason in change_words.OF_DECISIONS and change_words.OF_DECISIONS[reason].past
    yield "reply", message_words._REFUSALS.get(reason, "").replace("\n", " / ")
    if message_words._DOUBTED_REFUSALS.get(reason) != message_words._REFUSALS.get(reason):
        yield "doubted_reply", message_words._DOUBTED_REFUSALS[reason]
    yield "label", change_words.LABELS_OF_DECISIONS.get(reason)
    yield "result", RESULT_WORDS.get(reason.id)


def reason_forms() -> str:
    """Return a paragraph for each reason, with a line for each of its forms."""
    return "\n".join(
        f"# {reason.id}\n" + "".join(f"{form}: {text}\n" for form, text in _forms(reason) if text)
        for reason in ALL_REASONS
    )

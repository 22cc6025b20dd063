"""All words of each reason, as text."""

import attrs

from raftviz.core.reason_words.table import words_for
from raftviz.core.sim.all_reasons import ALL_REASONS


def _forms(reason):
    forms = attrs.asdict(words_for(reason), filter=attrs.filters.exclude("forbidden"))
    cases = {f"case {key}": text for key, text in forms.pop("cases").items()}
    cases |= {f"{key} after a restart": text for key, text in forms.pop("after_restart").items()}
    return [(form, text.replace("\n", " / ")) for form, text in (forms | cases).items() if text]


def reason_forms() -> str:
    """Return a paragraph for each reason, with a line for each of its forms."""
    return "\n".join(
        f"# {reason.id}\n" + "".join(f"{form}: {text}\n" for form, text in _forms(reason))
        for reason in ALL_REASONS
    )

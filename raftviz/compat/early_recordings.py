"""Reads what only early recordings contain: reasons without ids or forms, and the bytes of damaged disks."""

import json
from contextlib import suppress
from functools import cache

from raftviz.compat import ARCHIVE
from raftviz.core.reason_words.table import say_about
from raftviz.core.sim.all_reasons import ALL_REASONS
from raftviz.core.sim.disks.disk_image import encode_disk
from raftviz.raft.addresses import Naming
from raftviz.raft.reasons import Explanation, Reason, SentenceForm
from raftviz.raft.server import Persistent


def reason_id_of(
    rule: str, section: str, sentence: str, values: dict[str, object], naming: Naming
) -> str:
    """Return the id of a reason in a recording that contains only its sentence.

    If no reason has this sentence, return an empty text.
    """
    for reason, template in _old_sentences().get((rule, section), ()):
        try:
            if str(say_about(Explanation(reason, values, naming), template)) == sentence:
                return reason.id
        except KeyError:
            continue  # this event lacks a value that the template needs, so try the next template
    return ""


@cache
def _old_sentences() -> dict[tuple[str, str], list[tuple[Reason, str]]]:
    """Return the sentences of old versions of raftviz, each with the reason that it explains.

    The keys are the rule and the section of the reason.
    """
    found: dict[tuple[str, str], list[tuple[Reason, str]]] = {}
    reasons = {reason.id: reason for reason in ALL_REASONS}
    old = json.loads((ARCHIVE / "old-reasons.json").read_text(encoding="utf-8"))
    for reason_id, stored in old.items():
        known = found.setdefault((stored["rule"], stored["section"]), [])
        known += [(reasons[reason_id], sentence) for sentence in stored["sentences"]]
    return found


def form_of(because: Explanation, sentence: str) -> SentenceForm | None:
    """Return the form of a reason in an old recording without the key ``form``, by matching its recorded sentence."""
    for form, template in _old_forms().get(because.reason.id, {}).items():
        with suppress(KeyError):  # The recording can lack a value.
            if str(say_about(because, template)) == sentence:
                return form
    return None


@cache
def _old_forms() -> dict[str, dict[SentenceForm, str]]:
    return dict(json.loads((ARCHIVE / "old-forms.json").read_text(encoding="utf-8")))


def faults_in(image: bytes, durable: Persistent) -> tuple[bytes, tuple[int, ...]]:
    """Compare the bytes on a disk with the correct state ``durable``.

    Return the incomplete record at the end, and the positions of the damaged bits.
    """
    whole = encode_disk(durable)
    wrong = [(at, byte ^ image[at]) for at, byte in enumerate(whole[: len(image)])]
    bits = (
        at * 8 + bit for at, differs in wrong if differs for bit in range(8) if differs >> bit & 1
    )
    return image[len(whole) :], tuple(bits)

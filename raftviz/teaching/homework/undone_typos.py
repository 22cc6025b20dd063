"""Find the version of an assignment before a typo was corrected, for files that store no version.

Ids that come from texts still have the typo. Only an equal fingerprint proves that a version is the right one.
"""

import re
from collections.abc import Iterator
from contextlib import suppress
from functools import lru_cache
from itertools import islice

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import Assignment, read_assignment
from raftviz.teaching.homework.item_versions import is_same_text

_MAX_TRIES = 100
_WORD = re.compile(r"\w+")


@lru_cache(maxsize=32)
def before_typo(assignment: Assignment, fingerprint: str, ids: frozenset[str]) -> Assignment | None:
    """Return the version with this fingerprint, if it differs in one word that occurs in ``ids``."""
    for text in islice(_candidates(assignment.data.decode(errors="replace"), ids), _MAX_TRIES):
        with suppress(ScriptError):
            if (old := read_assignment(text.encode())).fingerprint == fingerprint:
                return old
    return None


def _candidates(text: str, ids: frozenset[str]) -> Iterator[str]:
    gone = {*_WORD.findall(" ".join(ids))} - {*_WORD.findall(text.lower())}
    for typo in sorted(gone)[:_MAX_TRIES]:
        for word in _WORD.finditer(text):
            if is_same_text(typo, word[0]):
                former = typo.capitalize() if word[0].istitle() else typo
                yield text[: word.start()] + former + text[word.end() :]

"""The first wordings of the questions and answers whose words come from code.

Students' work is stored under these words, so the code can reword what they read. You can add a text to
``assets/first-wordings.json``, but never change one.
"""

import json
from functools import cache
from typing import Literal

from raftviz.resources import asset_path

Table = Literal["case rules", "decisions", "no", "yes", "suspect rules", "right code", "wrong code"]


def first_wording(table: Table, key: str, todays: str) -> str:
    """Return the first wording of a text, or ``todays`` if the file doesn't have it."""
    return _tables()[table].get(key, todays)


@cache
def _tables() -> dict[str, dict[str, str]]:
    return dict(json.loads(asset_path("first-wordings.json").read_bytes()))

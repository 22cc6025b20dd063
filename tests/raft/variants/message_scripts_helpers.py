"""Helpers and samples that `test_message_scripts.py` shares with other tests."""

import json
from pathlib import Path
from typing import Any

Row = dict[str, Any]

ROWS: list[Row] = json.loads(
    (Path(__file__).parent / "broken_variants.json").read_text(encoding="utf-8")
)

"""In the lessons and class plans of raftviz, each passenger has a client."""

import re
from pathlib import Path

LESSONS = Path(__file__).parents[3] / "lessons"


def test_passengers_and_clients_form_pairs():
    for path in LESSONS.glob("*.md"):
        text = path.read_text(encoding="utf-8")
        pairs = set(re.findall(r'request "?book (\w+)(?:.* from (C\d+))?', text))
        assert len(pairs) == len(dict(pairs)) == len({client for _, client in pairs}), path.name

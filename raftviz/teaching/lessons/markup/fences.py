"""Recognize lines of a directive without loading the Markdown parser."""

import re

WAS = re.compile(r"\bwas ?[:：]", re.IGNORECASE)
"""Comes before the first wording of a reworded text. See ``parsing/rewording.py``."""

CODE_IN_DIRECTIVE = r"`{3,}+(?=\{[\w-]+\})(?!.*```)"
"""The beginning of a directive whose first line can contain code, as in ``{until} Press `K`.``

In Markdown, such a line does not begin a block of code.
"""

"""Recognize the first line of a directive without loading the Markdown parser."""

CODE_IN_DIRECTIVE = r"`{3,}+(?=\{[\w-]+\})(?!.*```)"
"""The beginning of a directive whose first line can contain code, as in ``{until} Press `K`.``

In Markdown, such a line does not begin a block of code.
"""

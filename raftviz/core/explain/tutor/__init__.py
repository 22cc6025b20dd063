"""A run as plain text, from which a person or an AI assistant can answer a learner's question.

The text contains only recorded facts and recorded reasons, and leaves all conclusions to its reader.
A *note* is what one event adds to the text, such as “S3 voted for S1 in term 1”. Equal notes share a line.

Read ``text.py`` first. It joins the lines of ``event_lines.py`` and ``state_lines.py``.
"""

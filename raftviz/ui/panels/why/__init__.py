"""Explains events: in the *Why* panel, and in the *Why* band, a line below the cluster diagram.

The band contains one sentence, and the panel contains the details.
"""

"""Plays stories beside the open run, such as the consequence of a wrong answer or a what-if."""

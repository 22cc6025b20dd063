"""Plays a lesson in a hidden window for ``raftviz lessons check``, to check its pointers and save pictures."""

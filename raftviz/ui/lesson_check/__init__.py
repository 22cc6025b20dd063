"""Plays a lesson in a hidden window for ``raftviz lessons check``, to check what it shows and save pictures."""

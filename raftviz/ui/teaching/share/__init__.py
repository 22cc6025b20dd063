"""Shares a run with people who have no raftviz: as a page, an animation or a picture."""

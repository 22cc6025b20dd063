"""A run that answers a question of the class, and plays by itself."""

import attrs

from raftviz.ui.teaching.decisions.consequence_playback import ContinuationSession
from raftviz.ui.teaching.decisions.endings import RunEnding


@attrs.frozen
class WhatIfStory:
    """The class reads the ``opening`` before the first scene, and the ``outcome`` after the last one.

    If there are ``endings``, they cover the picture after the last scene.
    """

    run: ContinuationSession
    opening: str
    outcome: str
    endings: tuple[RunEnding, RunEnding] | None = None

    @property
    def caption(self) -> str:
        """The sentence for the displayed position."""
        return self.outcome if self.run.is_over else self.run.scene_text or self.opening

    def step(self, *, back: bool = False) -> None:
        """Go to the end of the next or the previous scene."""
        run, scene = self.run, self.run.scene
        if back:
            scene -= 1
        elif scene < 0 or run.has_shown(scene):
            scene += 1
        if scene < 0:
            run.rewind()
        else:
            run.finish(min(scene, len(run.texts) - 1))

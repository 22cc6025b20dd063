"""The automatic copy of a story that a teacher edits. Its slides contain their own runs."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path

import attrs
from attrs.validators import deep_mapping, instance_of, min_len, optional

from raftviz.compat.moved_files import current_path
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.story import Story, StoryChange
from raftviz.teaching.slides.story_draft import reading_story

_TEXT = instance_of(str)


@attrs.frozen
class SaveLocation:
    """Where a story will be saved."""

    plan: Path | None
    number: int | None = attrs.field(default=None, validator=optional(instance_of(int)))
    """The index of the slide that the story replaces, or None for a new slide."""


@attrs.frozen
class StoryBackup:
    """What is needed to continue editing a story."""

    location: SaveLocation
    original: Slide
    parts: Sequence[Slide] = attrs.field(validator=min_len(1))
    proposed_title: str = attrs.field(validator=_TEXT)
    typed: Mapping[str, str] = attrs.field(validator=deep_mapping(_TEXT, _TEXT, instance_of(dict)))
    """The unfinished sentences, by the names of their steps."""

    @classmethod
    def of(cls, story: Story, location: SaveLocation, typed: Mapping[str, str]) -> "StoryBackup":
        """Return the copy of a story."""
        first, slides = story.parts[0], [part.slide for part in story.parts]
        return cls(location, first.original, slides, first.proposed_title, typed)

    @classmethod
    def read(cls, data: bytes) -> "StoryBackup":
        """Read the encoded ``text``. Raises SlideError."""
        try:
            fields = json.loads(data)
            original, *parts = read_plan(str(fields["slides"]).encode()).slides
            location = SaveLocation(
                Path(current_path(fields["plan"])) if fields["plan"] else None, fields["number"]
            )
            return cls(location, original, parts, fields["proposed_title"], fields["typed"])
        except (ValueError, TypeError, KeyError, RecursionError, ScriptError) as error:
            raise SlideError("the autosaved copy is damaged") from error

    @property
    def text(self) -> str:
        """The contents of the file."""
        fields = {
            "plan": str(self.location.plan or ""),
            "number": self.location.number,
            "proposed_title": self.proposed_title,
            "typed": self.typed,
            "slides": ClassPlan("Draft", (self.original, *self.parts)).text,
        }
        return json.dumps(fields)

    def restoring(self, lesson_folders: Sequence[Path]) -> StoryChange:
        """Return the story with all edits. Raises SlideError."""
        parts, folder = [], self.location.plan.parent if self.location.plan else None
        for slide in self.parts:
            part = yield from reading_story(slide, folder, lesson_folders)
            parts.append(
                attrs.evolve(part, original=self.original, proposed_title=self.proposed_title)
            )
        story = Story(tuple(parts))
        for at, step in enumerate(story.steps):
            if step.name in self.typed:
                story = yield from story.rewording(at, self.typed[step.name])
        return story

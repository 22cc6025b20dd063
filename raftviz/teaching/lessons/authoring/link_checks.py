"""Find links and pictures whose targets do not exist."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from raftviz.core.reference.glossary import entry_of
from raftviz.core.reference.rulebook import RULES
from raftviz.raft.addresses import name
from raftviz.raft.variants import VARIANTS
from raftviz.system.input_errors import ScriptError, did_you_mean
from raftviz.teaching.lessons.authoring.lesson_fault import LessonFault
from raftviz.teaching.lessons.library.catalog import find_lesson
from raftviz.teaching.lessons.library.source import LessonNotFoundError, LessonText
from raftviz.teaching.lessons.markup.markdown import is_safe_link, is_web_link
from raftviz.teaching.lessons.markup.pointer_marks import is_pointer
from raftviz.teaching.lessons.model.lesson import Lesson
from raftviz.teaching.lessons.model.panel_names import PANEL_NAMES, panel_id
from raftviz.teaching.lessons.model.pointers import read_pointer
from raftviz.teaching.lessons.parsing.pictures import with_pictures


def check_links(links: Mapping[str, int], lessons: set[str], servers: int) -> Iterator[LessonFault]:
    """Yield an error for each link whose target does not exist.

    ``links`` contains the target of each link, and the line with the link.
    """
    known: dict[str, Collection[str]] = {
        "server": [name(server) for server in range(1, servers + 1)],
        "word": (),
        "rule": RULES,
        "variant": VARIANTS,
        "lesson": lessons,
        "view": PANEL_NAMES,
    }
    for target, line in links.items():
        scheme, _, thing = target.partition(":")
        if is_web_link(target):
            continue
        if is_pointer(target):
            try:
                read_pointer(target, servers)
            except ScriptError as error:
                yield LessonFault(line, f"can't read the link “{target}”: {error.message}")
            continue
        if not is_safe_link(target):
            message = f"raftviz can't open the link “{target}”; use a link like word:majority or https://…"
            yield LessonFault(line, message)
            continue
        found = entry_of(thing) if scheme == "word" else scheme == "view" and panel_id(thing)
        if not found and thing not in known[scheme]:
            hint = "" if scheme == "server" else did_you_mean(thing, known[scheme])
            yield LessonFault(
                line, f"the link “{target}” points to something that doesn't exist{hint}"
            )


def link_warnings(links: Mapping[str, int], folders: Sequence[Path]) -> Iterator[LessonFault]:
    """Yield a warning for each link to a step that another step has replaced.

    ``links`` is as in ``check_links``. The linked lessons come with raftviz, or are in ``folders``.
    """
    for target, line in links.items():
        scheme, _, thing = target.partition(":")
        linked, _, step = thing.partition("#")
        if scheme != "lesson" or not step:
            continue
        with suppress(LessonNotFoundError, ScriptError, OSError):
            lesson = LessonText.read(find_lesson(linked, folders, step)).parse()
            if found := lesson.replacement_of(step):
                message = (
                    f"the link “{target}” points to a step that was removed, so it opens “{found.title}” "
                    f"instead. If that's the right step, write “lesson:{lesson.name}#{found.id}”"
                )
                yield LessonFault(line, message)


def check_pictures(lesson: Lesson) -> Iterator[LessonFault]:
    """Yield an error for each picture that cannot be shown."""
    try:
        pictures = with_pictures(lesson).pictures
    except ScriptError as error:
        yield LessonFault(error.line, error.message)
        return
    for (kind, target), line in lesson.links.items():
        if kind == "picture" and target not in pictures:
            sentence = f"“{target}” isn't a PNG, SVG or JPEG file in the lesson's folder"
            yield LessonFault(line, sentence)
        if kind == "mistake":
            yield LessonFault(line, target)

"""Correct an assignment that students already have: say what will happen, and remember the former version."""

from collections.abc import Iterator, Mapping

import attrs

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import FORMER_VERSION, Assignment, read_assignment
from raftviz.teaching.homework.item_versions import (
    AssignmentVersion,
    ItemChange,
    ItemVersion,
    QuestionChange,
    QuestionVersion,
    is_same_text,
)
from raftviz.teaching.homework.translation import version_of
from raftviz.teaching.lessons.parsing.outline import front_matter_lines
from raftviz.teaching.lessons.slides.class_plan import points_text, read_plan

_STAY_VALID = "Students keep their work, and their files can be graded with this version."
_EMPTY = "this item stays empty until you set its points."
_REWORDING = "If the new texts mean the same, choose “Save as rewording”. Then these answers count."

_Rewordings = Mapping[tuple[str, int], Mapping[str, str]]
"""The new text for each former text, by the id of the item and the index of the question."""


@attrs.frozen
class Correction:
    """``sentences`` say what happens if ``data`` replaces the file."""

    sentences: tuple[str, ...]
    data: bytes
    reworded: bytes | None = None
    """The file to write if the teacher says that rewritten texts mean the same. None if there is no doubt."""


def correction_of(old_data: bytes, new_data: bytes) -> Correction:
    """Compare the contents of two files. Raises ScriptError if ``new_data`` is no assignment."""
    new = read_assignment(new_data)
    try:
        old = read_assignment(old_data)
    except ScriptError:
        return Correction((), new_data)
    if old.id != new.id:
        words = (
            f"This replaces another assignment, “{old.title}”. Its files can then not be graded."
        )
        return Correction((words,), new_data)
    versions = {one.fingerprint: one for one in (*old.former_versions, version_of(old))}
    former = [one for one in versions.values() if one.fingerprint != new.fingerprint]
    data = _with_versions(new_data, former)
    if data == old_data:
        return Correction((), data)
    sentences = (_STAY_VALID, *([*_sentences(old, new)] or ["No points change."]))
    if not (texts := _rewordings(version_of(old), version_of(new))):
        return Correction(sentences, data)
    reworded = _with_versions(new_data, [_reworded(one, texts) for one in former])
    return Correction((*sentences, _REWORDING), data, reworded)


def _with_versions(data: bytes, versions: list[AssignmentVersion]) -> bytes:
    """Store the versions as comments, which earlier releases and other programs ignore."""
    plan = read_plan(data)
    lines = [line for line in plan.head.splitlines() if not line.startswith(FORMER_VERSION)]
    begin, _ = front_matter_lines(lines)
    lines[begin:begin] = (FORMER_VERSION + one.text for one in versions)
    return attrs.evolve(plan, head="\n".join(lines)).text.encode()


def _sentences(old: Assignment, new: Assignment) -> Iterator[str]:
    before, after = version_of(old), version_of(new)
    dropped = {item.id: item for item in old.items}
    for item, version in zip(new.items, after.items, strict=True):
        name = f"“{item.title}”"
        earlier = before.earlier(version, after)
        if earlier is None or (was := dropped.pop(earlier.id, None)) is None:
            yield f"{name} is added. For students who do not hand in again, {_EMPTY}"
            continue
        if was.points != item.points:
            yield f"{name} gives {points_text(item.points)} instead of {was.points}."
        if (change := ItemChange.of(earlier, version)) is None:
            yield f"{name} has other steps or actions. For students who have worked on it, {_EMPTY}"
            continue
        found = [words for one in change.questions for words in _question_sentences(one)]
        if not found and was.text_hash != item.text_hash:
            found = ["The wording or the order has changed. All answers keep their points."]
        if found:
            yield f"{name}: {' '.join(found)}"
    yield from (f"“{item.title}” is dropped, and gives no points." for item in dropped.values())


def _question_sentences(change: QuestionChange) -> Iterator[str]:
    for old, new in _rewritten_choices(change).items():
        yield f"The answer “{old}” becomes “{new}”."
    right = "".join(one.text for one in change.new.choices if one.is_marked)
    if change.is_replaced:
        cause = "The question and its key have both changed"
        if change.lacked_key:
            cause = (
                f"Students could not choose “{right}”" if right else "The question has a new answer"
            )
        yield f"{cause}. For students who have answered, {_EMPTY}"
        return
    if change.has_other_key:
        key = f"The correct answer is now “{right}”" if right else "The key has changed"
        yield f"{key}. First answers are graded with this key."
    elif not is_same_text(change.old.text, change.new.text):
        yield (
            f"Answers to “{change.old.text}” count for the new wording. If it is another question, "
            "remove the item and write a new question."
        )
    for at, choice in enumerate(change.old.choices):
        if at not in change.places:
            yield f"For students who chose “{choice.text}”, {_EMPTY}"


def _rewritten_choices(change: QuestionChange) -> dict[str, str]:
    """Return the new text of each choice that may have been rewritten, and not replaced."""
    old, new = change.old.choices, change.new.choices
    lost = [at for at in range(len(old)) if at not in change.places]
    added = [to for to in range(len(new)) if to not in change.places.values()]
    pairs = [(at, at) for at in lost if at in added]
    pairs = [(lost[0], added[0])] if len(lost) == len(added) == 1 else pairs
    return {old[at].text: new[to].text for at, to in pairs}


def _rewordings(before: AssignmentVersion, after: AssignmentVersion) -> _Rewordings:
    """Return the changes of texts that empty a cell, although they can be mere rewordings."""
    found = {}
    for item in after.items:
        if (earlier := before.earlier(item, after)) and (change := ItemChange.of(earlier, item)):
            for at, one in enumerate(change.questions):
                texts = _rewritten_choices(one)
                if texts or (one.is_replaced and not one.lacked_key):
                    found[earlier.id, at] = texts | {one.old.text: one.new.text}
    return found


def _reworded(version: AssignmentVersion, rewordings: _Rewordings) -> AssignmentVersion:
    """Return a former version as if it had had the new wording."""

    def question(old: QuestionVersion, texts: Mapping[str, str]) -> QuestionVersion:
        choices = tuple(one._replace(text=texts.get(one.text, one.text)) for one in old.choices)
        return attrs.evolve(old, text=texts.get(old.text, old.text), choices=choices)

    def item(old: ItemVersion) -> ItemVersion:
        pairs = ((one, rewordings.get((old.id, at), {})) for at, one in enumerate(old.questions))
        return attrs.evolve(old, questions=tuple(question(*pair) for pair in pairs))

    return attrs.evolve(version, items=tuple(map(item, version.items)))

"""Find the student to whom a file belongs.

The platform knows who has uploaded a file, and a typed id can be wrong. So the uploader comes first, then the
id in the file, and last the name in the file. Each match needs exactly one student.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from statistics import multimode
from typing import NamedTuple

import attrs

from raftviz.system.text_rules import alphabetical, words_in
from raftviz.teaching.homework.roster import Roster, RosterStudent, TableForm, id_key

_MOODLE = re.compile(r"(?:^|/)([^/]*?)_(\d+)_assignsubmission_file")
"""Moodle's folders and files begin like ``Ada Lovelace_123_assignsubmission_file``."""

_CANVAS = re.compile(r"(?:^|/)([^/_A-Z \-.]*)_(LATE_|late_)?(\d+)_(\d+)_[^/]+$")
"""Canvas names a file like ``lovelaceada_LATE_123_4567_original``, with the ids of the user and the file."""


class Upload(NamedTuple):
    """What a platform has written into the name of a file."""

    platform: TableForm | None = None
    name: str = ""
    upload_id: str = ""
    is_late: bool = False
    order: int = 0
    """Later uploads have higher numbers. It is 0 if the name does not show the order."""


def upload_of(file: str) -> Upload:
    """Return what the name of a file, with its folders, says about the upload."""
    if found := _MOODLE.search(file):
        return Upload(TableForm.MOODLE, found[1], found[2])
    if found := _CANVAS.search(file):
        return Upload(TableForm.CANVAS, found[1], found[3], bool(found[2]), int(found[4]))
    return Upload()


class RosterIndex:
    """Looks up the students of a roster. Each method returns None unless exactly one student matches."""

    def __init__(self, roster: Roster) -> None:
        self._platform = roster.platform
        students = roster.students
        self._uploads = _index(students, lambda one: [one.upload_id])
        self._names = _index(students, lambda one: [_name_key(one.name)])
        self._joined_names = _index(students, lambda one: [_joined(one.name)])
        self._ids = _index(students, lambda one: [id_key(one.id)])
        self._aliases = _index(
            students,
            lambda one: map(_loose_id, (one.id, one.login, one.email, one.email.partition("@")[0])),
        )

    def uploader(self, upload: Upload) -> RosterStudent | None:
        """Return the student who has uploaded a file. Only some rosters have the numbers of uploads."""
        if upload.platform is self._platform and upload.upload_id in self._uploads:
            return self._uploads[upload.upload_id]
        return self.with_name(upload.name) or self._joined_names.get(_joined(upload.name))

    def with_id(self, student_id: str) -> RosterStudent | None:
        """Return the student with this id, login or email address. Leading zeros can differ."""
        return self._ids.get(id_key(student_id)) or self._aliases.get(_loose_id(student_id))

    def with_name(self, name: str) -> RosterStudent | None:
        """Return the student with this name. Case, accents and the order of the words can differ."""
        return self._names.get(_name_key(name))


def with_leading_zeros(roster: Roster, typed_ids: Sequence[str]) -> tuple[Roster, str]:
    """Restore the zeros that a spreadsheet has removed, if most students have typed them.

    Also return what the teacher should know about this, or an empty text.
    """
    numbers = {one.number for one in roster.students if one.number.isdecimal()}
    if not numbers or any(number.startswith("0") for number in numbers):
        return roster, ""
    typed = [key for key in map(id_key, typed_ids) if key.lstrip("0") in numbers]
    width = max(multimode(map(len, typed)), default=0)
    short = sorted(number for number in numbers if len(number) < width)
    padded = sum(len(key) == width and key.startswith("0") for key in typed)
    exact = sum(key in short for key in typed)
    if padded > exact:
        students = (
            attrs.evolve(one, number=one.number.zfill(width)) if one.number in numbers else one
            for one in roster.students
        )
        return attrs.evolve(roster, students=tuple(students)), (
            f"the ids in {roster.name} lack the leading zeros that the students have typed, so raftviz "
            "has added them. A spreadsheet removes these zeros when it saves a roster"
        )
    if not short or exact > padded:
        return roster, ""
    return roster, (
        f"some ids in {roster.name} are shorter than the others, such as {short[0]}. If a spreadsheet has "
        "removed leading zeros, export the roster again, and use the file unchanged"
    )


def _index(
    students: Sequence[RosterStudent], keys_of: Callable[[RosterStudent], Iterable[str]]
) -> dict[str, RosterStudent | None]:
    index: dict[str, RosterStudent | None] = {}
    for student in students:
        for key in filter(None, set(keys_of(student))):
            index[key] = None if key in index else student
    return index


def _loose_id(student_id: str) -> str:
    return id_key(student_id).lstrip("0")


def _name_key(name: str) -> str:
    return " ".join(sorted(alphabetical(word)[0] for word in words_in(name)))


def _joined(name: str) -> str:
    return alphabetical("".join(words_in(name)))[0]

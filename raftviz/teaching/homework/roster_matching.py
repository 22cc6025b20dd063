"""Look up uploaders, ids and names in a roster."""

import re
from collections.abc import Callable, Iterable, Sequence
from difflib import get_close_matches
from statistics import multimode
from typing import NamedTuple

import attrs

from raftviz.system.text_rules import alphabetical, words_in
from raftviz.teaching.homework.moodle_words import PARTICIPANTS
from raftviz.teaching.homework.roster import Roster, RosterStudent, TableForm, id_key, ungrouped

_MOODLE = re.compile(r"(?:^|/)([^/]*?)(?:_(\d+))?_assignsubmission_file")
"""Moodle's folders and files begin like ``Ada Lovelace_123_assignsubmission_file``.

The upload of a group has the name and the number of the group. The default group has no number.
"""

_CANVAS = re.compile(r"(?:^|/)([^/_A-Z \-.]*)_(LATE_|late_)?(\d+)_(\d+)_[^/]+$")
"""Canvas names a file like ``lovelaceada_LATE_123_4567_original``, with the ids of the user and the file."""

_SIMILAR_WORDS = 0.8
"""With this ratio, Jon is like John and Müller is like Mueller, but Jan isn't like Ian."""


class Upload(NamedTuple):
    """What a platform has written into the name of a file."""

    platform: TableForm | None = None
    name: str = ""
    upload_id: str = ""
    is_late: bool = False
    order: int = 0
    """Later uploads have higher numbers. It is 0 if the name does not show the order."""
    source: str = ""
    """The folder or archive that contains an upload from Moodle."""

    def resembles(self, name: str) -> bool:
        """Return whether the uploader's name has a word of this name. Canvas joins the words."""
        if self.platform is TableForm.CANVAS:
            return any(word in _joined(self.name) for word in _name_words(name))
        return share_a_word(self.name, name)


def upload_of(file: str) -> Upload:
    """Return what the name of a file, with its folders, says about the upload."""
    if found := _MOODLE.search(file):
        is_anonymous = found[1].strip() in PARTICIPANTS
        return Upload(
            TableForm.MOODLE,
            "" if is_anonymous else found[1],
            found[2] or "",
            source=file[: found.start()],
        )
    if found := _CANVAS.search(file):
        return Upload(TableForm.CANVAS, found[1], found[3], bool(found[2]), int(found[4]))
    return Upload()


class RosterIndex:
    """Looks up the students of a roster. Each method returns None unless exactly one student matches."""

    def __init__(self, roster: Roster | None, files: Iterable[str]) -> None:
        self._platform = roster.platform if roster else TableForm.SPREADSHEET
        students = roster.students if roster else ()
        self._uploads = _index(students, lambda student: [student.upload_id])
        self._names = _index(students, lambda student: [_name_key(student.name)])
        self._joined_names = _index(students, lambda student: [_joined(student.name)])
        self._rows = {id_key(student.id) for student in students}
        if (
            self._platform is TableForm.MOODLE
        ):  # Students do not know their numbers as participants.
            students = tuple(
                student for student in students if student.number or student.login or student.email
            )
        self._ids = _index(students, lambda student: [id_key(student.id)])
        self._aliases = _index(
            students,
            lambda student: map(
                _loose_id,
                (student.id, student.login, student.email, student.email.partition("@")[0]),
            ),
        )
        # Moodle numbers the participants of each assignment differently.
        self._numbered_sources = {
            upload.source for upload in map(upload_of, files) if self.with_number(upload)
        }

    def has_row(self, student_id: str) -> bool:
        """Return whether a student of the roster has this id in the table of grades."""
        return id_key(student_id) in self._rows

    def with_number(self, upload: Upload) -> RosterStudent | None:
        """Return the student with the number of an upload. In Moodle, a group can have the same number."""
        student = self._uploads.get(upload.upload_id) if upload.platform is self._platform else None
        if student and upload.platform is TableForm.MOODLE and upload.name:
            return student if is_same_name(student.name, upload.name) else None
        return student

    def is_outsider(self, upload: Upload) -> bool:
        """Return whether the number of an upload shows that the roster lacks the uploader."""
        if upload.platform is not self._platform or not self._uploads or self.with_number(upload):
            return False
        if upload.platform is TableForm.CANVAS:
            return True
        return upload.source in self._numbered_sources and _name_key(upload.name) in self._names

    def uploader(self, upload: Upload) -> RosterStudent | None:
        """Return the student who has uploaded a file. Only some rosters have the numbers of uploads."""
        if (student := self.with_number(upload)) or self.is_outsider(upload):
            return student
        return self.with_name(upload.name) or self._joined_names.get(_joined(upload.name))

    def with_id(self, student_id: str) -> RosterStudent | None:
        """Return the student with this id, login or email address. Leading zeros and separators can differ."""
        return self._ids.get(id_key(student_id)) or self._aliases.get(_loose_id(student_id))

    def with_name(self, name: str) -> RosterStudent | None:
        """Return the student with this name. Case, accents and the order of the words can differ."""
        return self._names.get(_name_key(name))


def is_same_name(first: str, second: str) -> bool:
    """Return whether one name has all words of the other name."""
    shorter, longer = sorted(map(_name_words, (first, second)), key=len)
    return bool(shorter) and (shorter <= longer or _joined(first) == _joined(second))


def is_similar_name(first: str, second: str) -> bool:
    """Return whether two names can be one student's, with a typo, an initial or a part left out."""
    if first == second or is_same_name(first, second):
        return True
    shorter, longer = sorted((_name_key(name).split() for name in (first, second)), key=len)
    for word in sorted(shorter, key=len, reverse=True):
        matches = get_close_matches(word, longer, cutoff=_SIMILAR_WORDS)
        matches += (other for other in longer if other.startswith(word) or word.startswith(other))
        if not matches:
            return False
        longer.remove(matches[0])
    return bool(shorter)


def share_a_word(first: str, second: str) -> bool:
    """Return whether two names are at least partly the same."""
    return is_same_name(first, second) or bool(_name_words(first) & _name_words(second))


def is_other_name(first: str, second: str) -> bool:
    """Return whether two names have nothing in common. Names like Li Ming and 李明 can't be compared."""
    first_is_latin, second_is_latin = (
        bool(re.search("[a-z]", _joined(name))) for name in (first, second)
    )
    return first_is_latin == second_is_latin and not share_a_word(first, second)


def with_leading_zeros(roster: Roster, typed_ids: Sequence[str]) -> tuple[Roster, str]:
    """Restore the zeros that a spreadsheet has removed, if most students have typed them.

    Also return what the teacher should know about this, or an empty text.
    """
    numbers = {student.number for student in roster.students if student.number.isdecimal()}
    if not numbers or any(number.startswith("0") for number in numbers):
        return roster, ""
    typed = [key for key in map(id_key, typed_ids) if key.lstrip("0") in numbers]
    width = max(multimode(map(len, typed)), default=0)
    short = sorted(number for number in numbers if len(number) < width)
    padded = sum(len(key) == width and key.startswith("0") for key in typed)
    exact = sum(key in short for key in typed)
    if padded > exact:
        students = (
            attrs.evolve(student, number=student.number.zfill(width))
            if student.number in numbers
            else student
            for student in roster.students
        )
        return attrs.evolve(roster, students=tuple(students)), (
            f"the IDs in {roster.name} were missing the leading zeros your students typed, so raftviz added "
            "them. Spreadsheets drop these zeros when they save a roster"
        )
    if not short or exact > padded:
        return roster, ""
    return roster, (
        f"some IDs in {roster.name}, such as {short[0]}, are shorter than the rest. If a spreadsheet dropped "
        "their leading zeros, export the roster again and use it without editing it"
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
    return ungrouped(id_key(student_id)).lstrip("0")


def _name_key(name: str) -> str:
    return " ".join(sorted(alphabetical(word)[0] for word in words_in(name)))


def _name_words(name: str) -> set[str]:
    return set(_name_key(name).split())


def _joined(name: str) -> str:
    return alphabetical("".join(words_in(name)))[0]

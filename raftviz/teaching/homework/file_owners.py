"""Decide for which student each file counts.

The uploader, the typed name and the typed id can each identify a student. If they identify different students,
the file does not count. If only a part of them fits, the file counts unless another file competes with it.

If several students have typed one id that no roster has, each gets a row without a total. The file of a
group in Moodle counts only for the student whom it names. If the number of the platform shows a
namesake outside the roster, the file gets its own row.
"""

from collections import defaultdict
from collections.abc import Sequence

import attrs

from raftviz.teaching.homework.gradebook import Author, FileProblem, ProblemCause, row_key
from raftviz.teaching.homework.graded_file import GradedFile, points_text
from raftviz.teaching.homework.roster import Roster, RosterStudent, id_key
from raftviz.teaching.homework.roster_matching import (
    RosterIndex,
    Upload,
    is_other_name,
    is_same_name,
    is_similar_name,
    share_a_word,
    upload_of,
)
from raftviz.teaching.homework.student_record import StudentRecord
from raftviz.teaching.homework.submission_files import problem


@attrs.define
class Claim:
    """A file, and the student of the roster to whom it seems to belong."""

    file: GradedFile
    author: Author
    upload: Upload
    owner: RosterStudent | None = None
    is_certain: bool = True
    doubt: str = ""
    """What the teacher should know if the file counts."""
    cause: ProblemCause = ProblemCause.OTHER_NAME
    conflict: str = ""
    """Why the file does not count."""
    listed_name: str = ""
    """The name that the roster has for the file's id, if it's someone else's."""
    separate_name: str = ""
    """If students outside a roster share the id, the name that tells this one from the others."""

    @property
    def is_undecided(self) -> bool:
        """Whether the teacher has to say whose file this is."""
        return bool(self.separate_name or (self.conflict and self.listed_name))

    @property
    def key(self) -> str:
        """Identifies the row that would get the points."""
        student_id = id_key(self.owner.id if self.owner else self.file.student_id)
        return row_key(student_id, self.separate_name, is_undecided=bool(self.separate_name))


def students_with_files(
    roster: Roster | None,
    index: RosterIndex,
    claims: Sequence[Claim],
    problems: Sequence[FileProblem],
) -> tuple[list[StudentRecord], list[FileProblem]]:
    """Give the files to their students. Also return ``problems`` and refused files, with their uploaders."""
    listed = roster.students if roster else ()
    students = {
        id_key(student.id): StudentRecord(student.id, student.name, student) for student in listed
    }
    all_problems = [*problems]
    for claim in claims:
        file = claim.file
        if claim.conflict:
            all_problems.append(_refusal(claim))
            continue
        new = StudentRecord(file.student_id, file.name, is_undecided=claim.is_undecided)
        student = students.setdefault(claim.key, new)
        if claim.doubt:
            words = f"{claim.doubt}. It only counts for {student.label}"
            note = problem(file.file, claim.cause, words, is_graded=True)
            file = attrs.evolve(file, notes=(*file.notes, note))
        student.files.append(file)
    all_problems = [_with_uploader(file_problem, index) for file_problem in all_problems]
    for file_problem in all_problems:
        if file_problem.student_id:
            students[id_key(file_problem.student_id)].has_refused_upload = True
    return [*students.values()], all_problems


def _refusal(claim: Claim) -> FileProblem:
    file = claim.file
    words = (
        f"this file says it's from {file.name} ({file.student_id}), but {claim.conflict}. Its points "
        f"({points_text(file)}) don't count"
    )
    if not claim.is_undecided:
        words += ". Ask for a corrected file, or enter the points yourself"
    return problem(file.file, ProblemCause.OTHER_ID, words)


def _with_uploader(file_problem: FileProblem, index: RosterIndex) -> FileProblem:
    upload = upload_of(file_problem.file)
    uploader = index.uploader(upload)
    if not (name := uploader.name if uploader else upload.name):
        return file_problem
    remark = ", who isn't on the roster" if index.is_outsider(upload) else ""
    sentence = f"uploaded by {name}{remark}: {file_problem.sentence}"
    return attrs.evolve(file_problem, sentence=sentence, student_id=uploader.id if uploader else "")


def claims_of(
    files: Sequence[GradedFile], index: RosterIndex, corrections: Sequence[Author]
) -> list[Claim]:
    """Return whose each file is, with the names and ids that the teacher has corrected."""
    corrected = {(author.typed_name, author.typed_id): author for author in corrections}
    claims = []
    for file in files:
        typed = file.name, file.student_id
        claims.append(_claim(file, corrected.get(typed, Author(*typed, *typed)), index))
    _refuse_rivals([claim for claim in claims if not claim.conflict])
    _separate_names([claim for claim in claims if not (claim.conflict or claim.owner)])
    _refuse_shared_ids([claim for claim in claims if not claim.conflict])
    return claims


def _claim(file: GradedFile, author: Author, index: RosterIndex) -> Claim:
    file = attrs.evolve(file, name=author.name, student_id=author.student_id)
    upload = upload_of(file.file)
    uploader = index.uploader(upload)
    by_id, by_name = index.with_id(file.student_id), index.with_name(file.name)
    owner = None if index.is_outsider(upload) else uploader or by_id or by_name
    claim = Claim(file, author, upload, owner)
    if by_id and not is_similar_name(by_id.name, file.name):
        claim.listed_name = by_id.name
    if by_id and by_id is not owner:
        claim.conflict = f"that ID belongs to {by_id.name}"
    elif owner is None and index.has_row(file.student_id):
        claim.conflict = "Moodle uses that number for another participant"
    elif owner and by_name and by_name is not owner:
        claim.conflict = f"that name belongs to student {by_name.id}, not to {owner.name}"
    elif owner and not by_id and not share_a_word(owner.name, file.name):
        claim.conflict = "the roster lists a different name and ID for the person who uploaded it"
    elif claim.listed_name and not uploader and is_other_name(claim.listed_name, file.name):
        claim.conflict = f"that ID belongs to {claim.listed_name}"
    elif owner:
        _compare_with_owner(claim, owner, has_id=by_id is not None)
        claim.is_certain |= index.with_number(upload) is owner
    if upload.name and not uploader and not upload.resembles(file.name):
        claim.is_certain, claim.cause = False, ProblemCause.OTHER_NAME
        claim.doubt = (
            f"this file was uploaded by “{upload.name}”, which may be a group or another person"
        )
    return claim


def _compare_with_owner(claim: Claim, owner: RosterStudent, *, has_id: bool) -> None:
    has_name = is_same_name(owner.name, claim.file.name)
    claim.is_certain = has_id and has_name
    # Some rosters have only email addresses. Then no typed id can be compared.
    if owner.number and not has_id:
        claim.doubt = f"this file has the ID {claim.file.student_id}, which isn't on the roster"
        claim.cause = ProblemCause.UNKNOWN_ID
    elif not has_name:
        claim.doubt = f"this file has the name {claim.file.name} in it"


def _refuse_rivals(claims: Sequence[Claim]) -> None:
    """Keep an uncertain file from replacing a file that another person may have written."""
    authors = defaultdict(set)
    for claim in claims:
        name = claim.upload.name or claim.file.name
        authors[claim.key].add((name.casefold(), id_key(claim.file.student_id)))
    for claim in claims:
        if not claim.is_certain and len(authors[claim.key]) > 1:
            claim.conflict = (
                "another file for the same student has a different uploader, name or ID"
            )


def _separate_names(claims: Sequence[Claim]) -> None:
    """Keep students with one id apart, unless their names are spellings of one name."""
    groups_by_id: dict[str, list[list[Claim]]] = defaultdict(list)
    # Longer names go first, so “Lee” can't join Ann Lee and Bob Lee.
    for claim in sorted(claims, key=lambda claim: (-len(claim.file.name), claim.file.name)):
        groups = groups_by_id[claim.key]
        for group in groups:
            if all(is_similar_name(claim.file.name, other.file.name) for other in group):
                group.append(claim)
                break
        else:
            groups.append([claim])
    for groups in groups_by_id.values():
        for group in groups if len(groups) > 1 else ():
            for claim in group:
                claim.separate_name = group[0].file.name


def _refuse_shared_ids(claims: Sequence[Claim]) -> None:
    """Refuse an id that several students have typed. They would share one personal test, or one row."""
    students = defaultdict(set)
    for claim in claims:
        if student := claim.owner or claim.upload.name:
            students[id_key(claim.file.student_id), claim.separate_name].add(student)
    for claim in claims:
        if len(students[id_key(claim.file.student_id), claim.separate_name]) > 1:
            claim.conflict = (
                "another student used the same ID, and there's no roster entry to show whose it is"
            )

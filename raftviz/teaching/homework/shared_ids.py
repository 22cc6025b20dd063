"""List the ids that appear with different students' names, so the teacher can say whose files they are.

The teacher corrects a name or an id, and grading then reads the files as if the student had typed that.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from raftviz.system.text_rules import without_control_characters
from raftviz.system.word_lists import listed
from raftviz.teaching.homework.file_owners import Claim
from raftviz.teaching.homework.gradebook import Author, SharedId
from raftviz.teaching.homework.roster import id_key


def shared_ids(claims: Sequence[Claim]) -> Iterator[SharedId]:
    """Yield each id that is waiting on the teacher's decision, or that the teacher has decided."""
    by_typed_id = defaultdict(list)
    for claim in claims:
        by_typed_id[id_key(claim.author.typed_id)].append(claim)
    for _, group in sorted(by_typed_id.items()):
        authors = tuple(sorted({claim.author for claim in group}))
        waiting = [claim for claim in group if claim.is_undecided]
        if waiting:
            sentence = _question(waiting[0], claims)
        else:
            sentence = ". ".join(_decision(author) for author in authors if author.is_corrected)
        if sentence:
            yield SharedId(authors, without_control_characters(sentence), is_open=bool(waiting))


def _question(claim: Claim, claims: Sequence[Claim]) -> str:
    student_id = claim.file.student_id
    if claim.listed_name:
        return (
            f"{claim.file.name} used the ID {student_id}, but the roster says that ID belongs to "
            f"{claim.listed_name}. The file won't count until you say whose it is"
        )
    rivals = (other for other in claims if id_key(other.file.student_id) == id_key(student_id))
    names = sorted({other.separate_name for other in rivals} - {""})
    return f"{listed(names)} used the same ID, {student_id}. They won't get a total until you say whose files these are"


def _decision(author: Author) -> str:
    return (
        f"you chose to count the work from {author.typed_name} ({author.typed_id}) for {author.name} "
        f"({author.student_id})"
    )

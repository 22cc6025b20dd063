"""Describe the versions of an assignment's items, and translate a student's work from one version to another.

Work consists of progress changes, in which an answer is the position of a choice. An ``ItemVersion`` has
what is needed to give them a meaning in a corrected text. If a counterpart is not certain, nothing is guessed:
the teacher decides. The assignment, the handed-in file and the student's progress each store versions.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from difflib import SequenceMatcher
from typing import Annotated, NamedTuple

import attrs
import msgspec

from raftviz.core.scenario.condition_parser import without_comment
from raftviz.system.packed_files import pack_base64, unpack_base64
from raftviz.teaching.lessons.markup.answer_settings import without_settings
from raftviz.teaching.lessons.model.evidence import Attempt, Evidence, ProgressChange

UNKNOWN_FRAME = "unknown"
"""The frame of an item whose text is not known."""

_MAX_UNPACKED = 4_000_000
_WORD = re.compile(r"\w+|[^\w\s]")


class OfferedAnswer(NamedTuple):
    """An answer to choose, and the text of the condition under which it is correct."""

    text: str
    condition: str

    @property
    def is_marked(self) -> bool:
        """Whether the answer is correct in every run."""
        return self.condition == "True"


@attrs.frozen
class QuestionVersion:
    """A question in the step with the index ``step``. ``answer`` is the key of a question without choices."""

    id: str
    step: int
    text: str
    choices: Annotated[tuple[OfferedAnswer, ...], msgspec.Meta(max_length=100)]
    answer: str = ""
    rewordings: tuple[tuple[str, str], ...] = ()
    """Pairs of a text of this version and a later text that the teacher has called the same."""

    def without_comments(self) -> "QuestionVersion":
        """Return the question without the comments that earlier releases stored with its conditions."""
        choices = (OfferedAnswer(text, without_comment(when)) for text, when in self.choices)
        return attrs.evolve(self, choices=tuple(choices), answer=without_comment(self.answer))

    def means(self, own: str, later: str) -> bool:
        """Return whether a text of this version is known to mean the same as a later text."""
        confirmed = (without_settings(new) for old, new in self.rewordings if old == own)
        is_equal = later.split() in (own.split(), without_settings(own).split())
        return is_equal or (own, later) in self.rewordings or later in confirmed


@attrs.frozen
class ItemVersion:
    """An item in one version. If the assignment does not contain the item's text, only ``id`` is set."""

    id: str
    edition: str = ""
    frame: str = ""
    """What affects the replay, apart from the texts, the choices and the keys of questions."""
    work_keys: tuple[str, ...] = ()
    questions: tuple[QuestionVersion, ...] = ()
    tasks: tuple[str, ...] = ()
    even_frame: str = ""
    """The frame of the ``evenly_spaced`` text. Versions from earlier releases lack it."""

    def has_frame_of(self, other: "ItemVersion") -> bool:
        """Return whether two versions replay alike, however an editor has spaced their texts."""
        even, other_even = (item.even_frame or item.frame for item in (self, other))
        return self.frame == other.frame or even.split() == other_even.split()


@attrs.frozen
class AssignmentVersion:
    """The items that an assignment had when it had this fingerprint."""

    fingerprint: str
    items: tuple[ItemVersion, ...]
    lists_rewordings: bool = False
    """False in corrections of an earlier release, in which saving confirmed all similar spellings."""
    is_page: bool = False

    def reworded(
        self,
        current: "AssignmentVersion",
        pairs_of: "Callable[[QuestionChange], Iterable[tuple[str, str]]]",
    ) -> "AssignmentVersion":
        """Return this version with the rewordings that ``pairs_of`` gives for each question."""
        items = {item.id: item for item in self.items}
        for new in current.items:
            if (old := self.earlier(new, current)) and (change := ItemChange.of(old, new)):
                questions = []
                for question in change.questions:
                    pairs = sorted({*question.old.rewordings, *pairs_of(question)})
                    questions.append(attrs.evolve(question.old, rewordings=tuple(pairs)))
                items[old.id] = attrs.evolve(old, questions=tuple(questions))
        return attrs.evolve(self, items=tuple(items.values()), lists_rewordings=True)

    @property
    def text(self) -> str:
        """One word for ``read_version``. A search and replace in a text editor leaves it as it is."""
        return pack_base64(msgspec.json.encode(self))

    def earlier(self, item: ItemVersion, current: "AssignmentVersion") -> ItemVersion | None:
        """Return what an item of ``current`` was in this version, or None if it was added.

        An id can come from a text. So an item whose id has gone counts if the ids differ by a typo.
        """
        if same := next((version for version in self.items if version.id == item.id), None):
            return same
        current_ids = {version.id for version in current.items}
        gone = (
            version for version in self.items if version.frame and version.id not in current_ids
        )
        found = [version for version in gone if is_same_text(version.id, item.id)]
        return found[0] if len(found) == 1 else None


def read_version(text: str) -> AssignmentVersion | None:
    """Return the version with this ``AssignmentVersion.text``, or None if the text is damaged."""
    with suppress(ValueError, msgspec.DecodeError, RecursionError):
        read = msgspec.json.decode(unpack_base64(text, _MAX_UNPACKED), type=AssignmentVersion)
        items = (
            attrs.evolve(
                item, questions=tuple(asked.without_comments() for asked in item.questions)
            )
            for item in read.items
        )
        return attrs.evolve(read, items=tuple(items))
    return None


def is_same_text(old: str, new: str) -> bool:
    """Return whether two texts differ only in case, spaces, their last sign, and typos in some words."""
    first, second = (_WORD.findall(text.casefold().rstrip(".?! ")) for text in (old, new))
    if "".join(first) == "".join(second):
        return True
    return len(first) == len(second) and all(map(_is_same_word, first, second))


def _is_same_word(old: str, new: str) -> bool:
    """Allow one wrong, missing or displaced letter. Numbers, names such as S1, and “not” must be equal."""
    longest = max(len(old), len(new))
    if old == new or not 3 <= longest <= 40 or "not" in (old, new) or not (old + new).isalpha():
        return old == new
    blocks = SequenceMatcher(None, old, new).get_matching_blocks()
    return longest - sum(block.size for block in blocks) <= 1


@attrs.frozen
class QuestionChange:
    """A question in two versions. ``places`` has the current position of each former choice that still exists."""

    old: QuestionVersion
    new: QuestionVersion
    places: dict[int, int]

    @classmethod
    def of(cls, old: QuestionVersion, new: QuestionVersion) -> "QuestionChange":
        """Find the choices by their texts, wherever they are."""
        texts, others = ([choice.text for choice in version.choices] for version in (old, new))
        pairs = [(at, to) for at in range(len(texts)) for to in range(len(others))]
        places = {at: to for at, to in pairs if at == to and texts[at] == others[to]}
        for is_same in (str.__eq__, old.means):
            free = ((at, to) for at, to in pairs if at not in places and to not in places.values())
            found = [(at, to) for at, to in free if is_same(texts[at], others[to])]
            # A text that fits several choices has no certain counterpart.
            places |= {at: to for at, to in found if sum(at == a or to == b for a, b in found) == 1}
        return cls(old, new, places)

    @property
    def has_other_key(self) -> bool:
        """Whether an answer can be correct in only one of the versions."""
        old, new = self.old, self.new
        pairs = ((old.choices[at], new.choices[to]) for at, to in self.places.items())
        keys = (old.answer, new.answer), *((a.condition, b.condition) for a, b in pairs)
        return any(before.split() != after.split() for before, after in keys)

    @property
    def lacked_key(self) -> bool:
        """Whether the former version lacks a choice that can be the correct one."""
        added = (
            choice for to, choice in enumerate(self.new.choices) if to not in self.places.values()
        )
        has_mark = any(choice.is_marked for choice in self.new.choices)
        return any(choice.is_marked or not has_mark for choice in added)

    @property
    def is_replaced(self) -> bool:
        """Whether no former answer counts. With another text and another key, it is another question."""
        is_other = self.has_other_key and not self.old.means(self.old.text, self.new.text)
        return is_other or self.lacked_key

    def value(self, old: float) -> float | None:
        """Return a former answer as an answer to the current question, or None if its choice has gone."""
        return self.places.get(int(old)) if old in range(len(self.old.choices)) else old

    def words(self, old: str) -> str | None:
        """Do the same as ``value`` with the text of an answer."""
        for at, choice in enumerate(self.old.choices):
            if choice.text.rstrip(".") == old:
                to = self.places.get(at)
                return None if to is None else self.new.choices[to].text.rstrip(".")
        return None if self.old.choices else old

    def was_right(self, old: float) -> bool | None:
        """Return whether an answer was correct in the former version. None if only a run can tell."""
        marked = [at for at, choice in enumerate(self.old.choices) if choice.is_marked]
        return old in marked if marked else None


@attrs.frozen
class ItemChange:
    """An item in two versions whose runs are the same. ``ids`` has the current ids of questions and tasks."""

    questions: tuple[QuestionChange, ...]
    ids: dict[str, str]

    @classmethod
    def of(cls, old: ItemVersion, new: ItemVersion) -> "ItemChange | None":
        """Return the change, or None if the actions, the tasks or the order of the questions differ."""
        before, after = (
            [*(q.id for q in version.questions), *version.tasks] for version in (old, new)
        )
        sizes = {(len(version.questions), len(version.tasks)) for version in (old, new)}
        if not old.has_frame_of(new) or len(sizes) > 1:
            return None
        ids = dict(zip(before, after, strict=True))
        if any(id_ != to and (id_ in after or to in before) for id_, to in ids.items()):
            return None
        return cls(tuple(map(QuestionChange.of, old.questions, new.questions)), ids)

    def question(self, old_id: str) -> QuestionChange | None:
        """Return the change of the question with this former id. Tasks have none."""
        return next((change for change in self.questions if change.old.id == old_id), None)

    def evidence(self, old: Evidence) -> Evidence | None:
        """Return the work as work on the current version, or None if a first answer has lost its meaning."""
        answers = self.first_answers(old.attempts)
        if any(change.is_replaced or change.value(value) is None for change, value in answers):
            return None
        chosen = []
        for id_, text in old.chosen:
            change = self.question(id_)
            if change is None:
                continue
            if change.is_replaced or (words := change.words(text)) is None:
                return None
            chosen.append((change.new.id, words))
        attempts = (
            Attempt(
                tuple(self.ids.get(id_, id_) for id_ in attempt.ids),
                self.progress_changes(attempt.changes),
                attempt.draw,
            )
            for attempt in old.attempts
        )
        forfeits = tuple((self.ids.get(id_, id_), cause) for id_, cause in old.forfeits)
        return Evidence(tuple(attempts), tuple(chosen), old.code, forfeits)

    def first_answers(self, attempts: Iterable[Attempt]) -> Iterator[tuple[QuestionChange, float]]:
        """Yield each question whose answer counts, with this answer in the former version."""
        for attempt in attempts:
            for change, question in self._with_questions(attempt.changes):
                if question and question.old.id in attempt.ids:
                    yield question, change.value

    def regraded(self, old: Evidence) -> Iterator[tuple[str, bool | None]]:
        """Yield each answered question whose correct answer has changed: its id, and ``was_right``."""
        given = {
            change.old.id: change.was_right(value)
            for change, value in self.first_answers(old.attempts)
        }
        given = {id_: None for id_, _ in old.chosen} | given
        for change in self.questions:
            if change.has_other_key and change.old.id in given:
                yield change.new.id, given[change.old.id]

    def progress_changes(self, old: Sequence[ProgressChange]) -> tuple[ProgressChange, ...]:
        """Return the changes with the current positions of the choices. Any choice replaces one that has gone."""
        return tuple(
            change._replace(value=question.value(change.value) or 0) if question else change
            for change, question in self._with_questions(old)
        )

    def _with_questions(
        self, changes: Sequence[ProgressChange]
    ) -> Iterator[tuple[ProgressChange, QuestionChange | None]]:
        """Yield each change, with its question if it is an answer. A step asks its questions in order."""
        waiting = [asked for asked in self.questions if asked.new.step == 0]
        for change in changes:
            if change.kind == "next":
                waiting = [asked for asked in self.questions if asked.new.step == change.value]
            yield change, waiting.pop(0) if change.kind == "answer" and waiting else None

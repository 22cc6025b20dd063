"""Find out whether a student's cluster is still the one that a question or a task is about.

An author writes them for the run of the lesson's solutions. In another cluster, a wrong answer is no mistake.
Students may differ from it: they act at other times, and a task can let them choose a server. So the
comparison uses only the correct answer, the servers that the question or task names, and the effects of
actions that the solutions do not contain. Authors do not have to declare anything.

The runs are compared at each question. An answer that is a server or a number may differ, unless the
explanation names it. The window takes no answer about another cluster, but stored work can contain one. Its
points depend on this comparison, which must therefore stay the same.

At the start of a step, a stricter comparison decides whether the student's detour ends. It affects no points.
"""

from collections import Counter
from collections.abc import Generator, Iterator, Sequence

import attrs

from raftviz.core.scenario.action_grammar import act_to_text
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Record, State
from raftviz.core.sim.links.network import HeldFlight
from raftviz.raft.addresses import name
from raftviz.raft.server import Leader
from raftviz.system.plurals import counted
from raftviz.system.wide_text import with_word_gaps
from raftviz.teaching.lessons.markup.pointer_marks import without_pointers
from raftviz.teaching.lessons.model.blocks import Hint, Prose, StatementBlock, Task
from raftviz.teaching.lessons.model.lesson import LessonStep
from raftviz.teaching.lessons.model.passages import is_timeless
from raftviz.teaching.lessons.model.questions import DecisionQuestion, Question, message_words
from raftviz.teaching.lessons.running.challenge import Part, is_in
from raftviz.teaching.lessons.running.explanations import (
    COMMAND,
    INDEX,
    SERVER,
    TERM,
    fits_explanation,
    numbers_in,
)
from raftviz.teaching.lessons.running.lost_goals import holders_of
from raftviz.teaching.lessons.running.step_progress import Answer, Departure, StepProgress
from raftviz.teaching.lessons.running.trials import action_of

OTHER_NETWORK = "This question is about a cluster where the servers are connected differently."
OTHER_POSITION = "This question is about a cluster in a different state."
ACTED_AFTER_ANSWER = "You changed the cluster before the simulation showed the result."
ACTED_BEFORE_DECISION = "This question is about the cluster as it was before your action."

_VISIBLE_IN_STATE = frozenset(
    {"request", "crash", "restart", "pause", "resume", "timeout"}
    | {"partition", "heal", "cut", "restore"}
)
"""The actions that are judged by their effect. So a student can correct a mistake, such as a crash."""

_LASTING = frozenset(
    {
        "members",
        "learners",
        "backup",
        "wipe",
        "restore-backup",
        "requests",
        "compact",
        "fail-apply",
        "fail-write",
    }
)
"""The actions that also matter in later steps, although ``StepCircumstances.setup`` does not show them."""


@attrs.frozen
class StepCircumstances:
    """The cluster at the start of a step or at a question, and the actions that have led to it."""

    state: State
    actions: Counter[str]
    """How often each kind of action was performed."""
    step_actions: Counter[str]
    """The same for the current step alone."""
    answer: float | None = None
    """The correct answer to the question, if it is known."""

    @classmethod
    def at(
        cls, session: Session, cursor: Cursor, step: StepProgress, answer: float | None = None
    ) -> "StepCircumstances":
        """Return the situation at a position in a step."""

        def actions(first: int) -> Counter[str]:
            return Counter(filter(None, map(_word, cursor.branch.acts(first, cursor.count))))

        first = min(step.start.count, step.start.branch.shared_with(cursor.branch))
        state = session.history.state_at(cursor.branch, cursor.count)
        return cls(state, actions(0), actions(first), answer)

    @property
    def running(self) -> set[int]:
        """The servers that are neither crashed nor paused."""
        return {server for server, host in self.state.hosts.items() if host.is_up}

    @property
    def leaders(self) -> set[int]:
        """The running servers that act as leaders."""
        hosts = self.state.hosts
        return {server for server in self.running if isinstance(hosts[server].server.role, Leader)}

    @property
    def term(self) -> int:
        """The highest term of all servers."""
        return max(host.server.current_term for host in self.state.hosts.values())

    @property
    def last_index(self) -> int:
        """The last index of the longest log."""
        return max(host.server.log.last_index for host in self.state.hosts.values())

    @property
    def cuts(self) -> Counter[int]:
        """For each server, the number of links from or to it that lose all messages."""
        servers, network = self.state.hosts, self.state.network
        links = [(a, b) for a in servers for b in servers if a != b and network.is_cut(a, b)]
        return Counter(server for link in links for server in link)

    @property
    def setup(self) -> tuple[object, ...]:
        """The bugs, options and remaining faults, without the names of the affected servers."""
        network, disks = self.state.network, [host.disk for host in self.state.hosts.values()]
        return (
            set(network.all_variants),
            network.is_overruled,
            network.options,
            network.timing,
            Counter(frozenset(own.items()) for own in network.overrides.values()),
            {network.quality, *network.own_qualities},
            sum(disk.full or bool(disk.bad_bits) for disk in disks),
            sum(isinstance(flight, HeldFlight) for flight in self.state.flights.values()),
        )

    def picture(self, *, with_names: bool, with_terms: bool) -> tuple[object, ...]:
        """Return what a text can say about the cluster. With the clock, omit what the next message changes."""
        servers, cuts = Counter[tuple[object, ...]](), self.cuts
        for host in self.state.hosts.values():
            server, log = host.server, host.server.log
            commands = tuple(entry.text for entry in log if entry.command is not None)
            facts: list[object] = [host.status, host.id in self.leaders, cuts[host.id], commands]
            if with_names:
                facts.append(host.id)
            if with_terms:
                facts += [server.current_term, log.snapshot_index, *(entry.term for entry in log)]
            if self.state.network.is_whiteboard:
                facts += [type(server.role), server.commit_index, with_names and server.voted_for]
            servers[tuple(facts)] += 1
        return servers, self.setup, self.actions.keys() & _LASTING


Place = tuple[int, int | None]
"""The index of a step, and the index of a question's block. None stands for the start of the step."""


class AssumptionGuard:
    """Compares a student's run with the run of the solutions, and notes departures in the progress.

    ``solved`` yields the situations in the run of the solutions. It is read only as far as needed.
    ``lesson_events`` are the ranges of events that the student did not cause.
    """

    def __init__(
        self,
        session: Session,
        lesson_events: Sequence[Part],
        solved: Iterator[tuple[Place, StepCircumstances]],
    ) -> None:
        self._session, self._lesson_events, self._solved = session, lesson_events, solved
        self._assumed: dict[Place, StepCircumstances] = {}
        self._first = 0
        """The number of events before the first step."""
        self._checked: tuple[object, ...] = ()

    @property
    def has_student_acted(self) -> bool:
        """Whether the student has performed an action on the way to the displayed position."""
        return self._has_acted(self._first)

    def check_start(self, number: int, step: StepProgress) -> None:
        """Note that a step has begun, and check its first question."""
        if number == 0:
            self._first = step.start.count
        self.check_question(number, step)

    def fits_start(self, number: int, step: StepProgress) -> bool:
        """Return whether a step has begun with the picture that its author saw.

        If the step names no server, the servers may have swapped their parts. A summary fits any picture,
        and a ``{fix}`` shows its own.
        """
        if _is_general(step.step) or step.step.fix:
            return True
        if not self.has_student_acted or not (assumed := self._assumed_at((number, None))):
            return True
        text = with_word_gaps(" ".join(_texts(step.step)))
        with_names = bool(SERVER.search(text))
        own, authors = (
            cluster.picture(with_names=with_names, with_terms=with_names or bool(TERM.search(text)))
            for cluster in (
                StepCircumstances.at(self._session, self._session.cursor, step),
                assumed,
            )
        )
        return own == authors

    def check_verdict(self, number: int, step: StepProgress, correct: float | None) -> None:
        """Before an answer at the displayed position, check whether the explanation will fit its result."""
        own = StepCircumstances.at(self._session, self._session.cursor, step, correct)
        step.question_departure = self._departure(number, step, own, is_answered=True)

    def check_question(self, number: int, step: StepProgress) -> bool:
        """Check whether the cluster contradicts the open question. Return whether this has changed."""
        session, before = self._session, step.question_departure
        if step.question is None:
            step.question_departure = None
            return before is not None
        first = min(step.position.count, step.position.branch.shared_with(session.branch))
        latest = next(session.branch.act_numbers(first, session.count), None)
        checked = (step.student_start, number, step.block_index, session.branch, latest)
        if checked != self._checked:
            self._checked, step.question_departure = checked, None
            if self.has_student_acted:
                # Playback without an action does not change the question.
                cursor = step.position if latest is None else session.cursor
                own = StepCircumstances.at(session, cursor, step)
                step.question_departure = self._departure(number, step, own)
            posed = step.posed.get(step.block_index)
            if isinstance(posed, DecisionQuestion) and posed.decision is None:
                sentence = f"This question is about a cluster where the {message_words(posed.message)} arrives."
                step.question_departure = Departure(sentence, is_inherited=True)
            elif isinstance(posed, DecisionQuestion) and self._has_acted(first):
                step.question_departure = Departure(ACTED_BEFORE_DECISION)
        return step.question_departure != before

    def check_answer(self, number: int, step: StepProgress, answer: Answer) -> None:
        """When a question is answered, check whether its explanation fits the student's run."""
        answer.was_warned = step.question_departure is not None
        session, step.question_departure = self._session, None
        if not answer.by_lesson or self.has_student_acted:
            own = StepCircumstances.at(session, session.cursor, step, answer.correct.value)
            answer.departure = self._departure(number, step, own, is_answered=True)

    def check_result(self, answer: Answer) -> bool:
        """Check and return whether the student has acted between the answer and its result."""
        session = self._session
        first = min(answer.count - answer.correct.events, answer.branch.shared_with(session.branch))
        if not self._has_acted(first):
            return False
        if answer.departure is None:
            answer.departure = Departure(
                ACTED_AFTER_ANSWER, expected=answer.correct.value, is_after_answer=True
            )
        return True

    def _departure(
        self,
        number: int,
        step: StepProgress,
        own: StepCircumstances,
        *,
        is_answered: bool = False,
    ) -> Departure | None:
        question = step.step.blocks[step.block_index]
        assert isinstance(question, Question)
        assumed = None if _fits_every_run(step) else self._assumed_at((number, step.block_index))
        if assumed is None:
            return None
        sentence = _difference(_text_of(question), own, assumed)
        if is_answered and not sentence and assumed.answer is not None:
            sentence = (
                "" if fits_explanation(question, own.answer, assumed.answer) else OTHER_POSITION
            )
        is_inherited = not own.step_actions - assumed.step_actions
        return Departure(sentence, is_inherited, assumed.answer) if sentence else None

    def _has_acted(self, first: int) -> bool:
        """Return whether the student has performed an action since this event of the displayed branch."""
        branch = self._session.branch
        return any(
            _word(branch[number]) and not is_in(number, branch, self._lesson_events)
            for number in branch.act_numbers(first, self._session.count)
        )

    def _assumed_at(self, place: Place) -> StepCircumstances | None:
        """Return what the text assumes at this place, or None if the solutions do not reach it."""
        for _ in self._solving_to(place):
            pass
        return self._assumed.get(place)

    def preparing(self, number: int, step: StepProgress) -> Generator[None, None, None]:
        """Run the solutions in short parts, as far as the answer to the open question needs them."""
        if step.question is not None and not _fits_every_run(step):
            yield from self._solving_to((number, step.block_index))

    def _solving_to(self, place: Place) -> Iterator[None]:
        while place not in self._assumed and (found := next(self._solved, None)):
            self._assumed.setdefault(*found)
            yield


def _text_of(question: Question) -> str:
    return f"{question.question} {without_pointers(question.because)}"


def _fits_every_run(step: StepProgress) -> bool:
    """Return whether the step's current question assumes nothing about the cluster."""
    question = step.step.blocks[step.block_index]
    assert isinstance(question, Question)
    is_general = question.is_marked and not SERVER.search(_text_of(question))
    return bool(question.about_bug or step.case or is_general)


def _is_general(step: LessonStep) -> bool:
    """Return whether a step, such as a summary, neither uses the cluster nor refers to its picture."""
    if not is_timeless(step.blocks) or step.all(StatementBlock) or step.labels:
        return False
    texts = map(with_word_gaps, _texts(step))
    return not any(SERVER.search(text) or TERM.search(text) for text in texts)


def _texts(step: LessonStep) -> Iterator[str]:
    """Yield the parts of a step in which its author can name servers and terms."""
    for block in step.blocks:
        match block:
            case Prose() | Hint():
                yield block.text
            case Task():
                yield from (block.sentence, block.condition.text)
            case Question():
                yield from (block.question, block.because)
                yield from (option.text for option in block.options)
            case StatementBlock():
                yield from map(act_to_text, filter(None, map(action_of, block.statements)))


def _word(record: Record) -> str:
    """Return the kind of an action, such as ``crash``. If the action had no effect, return an empty text."""
    event = record.event
    return event.act.word if isinstance(event, ActionPerformed) and not event.note else ""


def _named_facts(text: str, cluster: StepCircumstances) -> tuple[object, ...]:
    """Return what the whiteboard shows about the servers, commands, terms and indexes that a text names."""
    hosts = cluster.state.hosts
    named = numbers_in(SERVER, text) & hosts.keys()
    holders = [holders_of(command, hosts) for command in COMMAND.findall(text)]
    return (
        named & cluster.running,
        named & cluster.leaders,
        {server: hosts[server].server.log.last_index for server in named},
        [(named & servers, len(servers)) for servers in holders],
        cluster.term if TERM.search(text) else None,
        cluster.last_index if INDEX.search(text) else None,
    )


def _difference(text: str, own: StepCircumstances, assumed: StepCircumstances) -> str:
    """Return a sentence about the first difference that can make the text false, or an empty text."""
    named = numbers_in(SERVER, text)
    for server in sorted(named & (own.running ^ assumed.running)):
        state = "isn't running" if server in own.running else "is running"
        return f"This question is about a cluster where {name(server)} {state}."
    own_cuts, assumed_cuts = own.cuts, assumed.cuts
    if any(own_cuts[server] != assumed_cuts[server] for server in named):
        return OTHER_NETWORK
    if own.state.network.is_whiteboard:
        # Many series of moves lead to one position, so only the position counts.
        fits = _named_facts(text, own) == _named_facts(text, assumed) and own.setup == assumed.setup
        return "" if fits else OTHER_POSITION
    return _difference_by_actions(text, own, assumed)


def _difference_by_actions(text: str, own: StepCircumstances, assumed: StepCircumstances) -> str:
    """Return a sentence about the effect of actions that the solutions lack, or an empty text."""
    named = numbers_in(SERVER, text)
    extra = (own.actions - assumed.actions).keys()
    recent = (own.step_actions - assumed.step_actions).keys() - {"request"}
    if not extra and not recent:
        return ""
    if len(own.running) != len(assumed.running):
        running = counted(len(assumed.running), "running server")
        return f"This question is about a cluster with {running}, but yours has {len(own.running)}."
    if sorted(own.cuts.values()) != sorted(assumed.cuts.values()):
        return OTHER_NETWORK
    differs = (
        bool(recent - _VISIBLE_IN_STATE or extra & _LASTING)
        or own.setup != assumed.setup
        or bool(named & (own.leaders ^ assumed.leaders))
        or (bool(recent) and len(own.leaders) != len(assumed.leaders))
        or (bool(recent or TERM.search(text)) and own.term != assumed.term)
        or (bool(INDEX.search(text)) and own.last_index != assumed.last_index)
    )
    return OTHER_POSITION if differs else ""

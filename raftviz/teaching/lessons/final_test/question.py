"""A question of the final test, and the simulated cluster that the question is about.

Random actions prepare the cluster. They are stored as statements of the scenario language, so that the question,
which is written as a step of a lesson, can repeat them.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import TypeVar

import attrs

from raftviz.core.properties.checker import Checker
from raftviz.core.scenario.parser import parse_scenario, read_statements
from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.statement_grammar import ScenarioDraft
from raftviz.core.scenario.syntax_tree import Scenario
from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Branch, Record
from raftviz.core.sim.host import Host
from raftviz.core.sim.world import World, new_history
from raftviz.raft.addresses import name, names
from raftviz.raft.server import Leader
from raftviz.teaching.lessons.exercises.puzzles import puzzle_step
from raftviz.teaching.lessons.exercises.rounds import round_step
from raftviz.teaching.lessons.model.final_test_numbers import MINUTES, question_id
from raftviz.teaching.lessons.model.questions import Question
from raftviz.teaching.lessons.parsing.directive import directive_text
from raftviz.teaching.lessons.parsing.outline import STEP_ID
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.lessons.running.correct_answer import find_correct_answer
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.puzzles.puzzle import Puzzle
from raftviz.teaching.rounds.situation import Round
from raftviz.tools.search.random.random_user import RandomSource

CLUSTER = "no_op=off client_timeout=60s"
"""The settings of the simulated cluster.

New leaders append no empty entries, so the logs contain only commands.
"""

START = "start"
"""The name of the bookmark for the start of the cluster. Each question begins there on a new branch."""

_SEEDS = (1, 2, 3)
"""The random seeds with which each question is tested."""


@attrs.frozen
class GeneratedQuestion:
    """A question about a cluster.

    The statements in ``before`` prepare the cluster before the student sees the question. The
    statements in ``after`` run when the student has answered. The simulation then continues until
    the condition ``until`` is true, but at most for the time ``within``.
    """

    lesson: str
    """The name of the lesson that explains the answer."""
    text: str
    question: str
    because: str
    expected: float
    """The correct answer: the index of a choice, or the number of a server. ``because`` explains
    this answer.
    """
    choices: Mapping[str, str] = {}
    """The possible answers, each with the condition under which it is correct."""
    answer: str = ""
    """An expression for the correct answer, such as ``leader``. It is used if there are no ``choices``."""
    before: Sequence[str] = ()
    after: Sequence[str] = ()
    until: str = ""
    within: str = "1 s"
    panel: str = "logs"
    speed: str = "1/20"
    is_shuffled: bool = True
    alternatives: Sequence[Sequence[str]] = ()
    """Lists of statements that could run instead of the statements in ``after``. They are used only
    to test the question.

    If the question asks what can happen, the expected answer must be correct for each of these
    lists.
    """
    asks_for_worst_case: bool = False
    """Whether the question asks for the worst case, such as the most entries that can be lost.

    The statements in ``after`` must then lead to the worst case. The statements in ``alternatives``
    can also lead to better cases.
    """

    def step(self, number: int) -> str:
        """Return the question in the format of a lesson file, as one step."""
        settings = {
            "id": question_id(number),
            "lesson": self.lesson,
            "answer": self.answer,
            "shuffle": "" if self.is_shuffled else "no",
            "until": self.until,
            "within": self.within,
            "because": self.because,
        }
        options = []
        for choice, condition in self.choices.items():
            text, *was = choice.splitlines()
            options += [f"- {text} `if {condition}`", *was]
        lines = [*options, *(f"{key}: {value}" for key, value in settings.items() if value)]
        view = f"panels: {self.panel}", f"speed: {self.speed}", "pause: yes"
        start = f'branch "question {number}" from "{START}"'
        parts = [
            f"# Question {number}\n\n{self.text}\n",
            directive_text("do", [start, *self.before]),
            directive_text("watch", view),
            directive_text("predict", lines, self.question),
        ]
        return "\n".join([*parts, *([directive_text("do", self.after)] if self.after else [])])

    def is_clear(self) -> bool:
        """Return whether exactly one answer is correct, and the window does not show it in advance.

        To test this, simulate the question with several seeds and with each list in
        ``alternatives``. The expected answer must always be correct.
        """
        lesson = read_lesson(lesson_text("Final test", [self]), "final-test")
        for seed in _SEEDS:
            history = new_history(attrs.evolve(lesson.settings, seed=seed))
            run = LessonRun(lesson, Session(history, _IdleChecker(history)))
            start, answer = run.session.cursor, run.questions.answer(-1.0, by_lesson=True)
            if run.blocks.failures or answer is None or answer.correct.is_visible:
                return False
            others = {
                _answer_after(run, answer.question, start, alternative)
                for alternative in self.alternatives
            }
            if answer.correct.value != self.expected or not all(map(self._allows, others)):
                return False
        return True

    def _allows(self, other: float | None) -> bool:
        """Return whether the expected answer is also correct if something else happens after the question.

        ``other`` is the correct answer for one of the lists in ``alternatives``.
        """
        if self.asks_for_worst_case:
            return other is None or other <= self.expected
        return other == self.expected


@attrs.frozen
class RoundQuestion:
    """A question in which the student decides as a server, or a puzzle. ``lesson`` explains the answer."""

    lesson: str
    drawn: Round | Puzzle
    noun: str = "question"
    """What the title of the step calls it."""

    def step(self, number: int) -> str:
        """Return the question in the format of a lesson file, as one step."""
        id_ = question_id(number)
        title = f"{self.noun.capitalize()} {number} {STEP_ID.format(id_)}"
        branch = f"question {number}"  # Handed-in files depend on this name.
        if isinstance(self.drawn, Puzzle):
            return puzzle_step(self.drawn, title, START, branch, id=id_, lesson=self.lesson)
        return round_step(self.drawn, title, START, branch, id=id_, lesson=self.lesson)

    def is_clear(self) -> bool:
        """Return True, because the algorithm gives the answer."""
        return True


class _IdleChecker(Checker):
    """Checks nothing, which saves time: no question of a test depends on a violated property."""

    def __call__(self, branch: Branch, first: int, records: Sequence[Record]) -> None:
        """Ignore the events."""


def _answer_after(
    run: LessonRun, question: Question, start: Cursor, statements: Sequence[str]
) -> float | None:
    """Continue the simulation from ``start`` with these statements, and return the correct answer."""
    draft = ScenarioDraft(run.lesson.settings)
    first = read_statements("\n".join(statements), draft, 1)
    history, aliases = run.session.history, run.session.server_aliases
    return find_correct_answer(history, start, question, first, aliases).value


def lesson_text(title: str, questions: Sequence[GeneratedQuestion | RoundQuestion]) -> str:
    """Return the text of a lesson that contains these questions."""
    head = (
        f"---\ntitle: {title}\npart: Final test\norder: 90\nminutes: {MINUTES}\n"
        f'servers: 5\ncluster: {CLUSTER}\nstart: |\n  run 1ms\n  bookmark "{START}"\n---\n\n'
    )
    return head + "\n".join(question.step(number) for number, question in enumerate(questions, 1))


def exactly(count: int, conditions: Sequence[str]) -> str:
    """Return the condition that the first ``count`` conditions are true, and the next one is false.

    If a condition in the list is true, all conditions before it must be true, too.
    """
    latest, following = conditions[:count][-1:], conditions[count : count + 1]
    return " and ".join([*latest, *(f"not {condition}" for condition in following)])


T = TypeVar("T")

SERVERS = range(1, 6)

MAJORITY = 3


class UnsuitableScenarioError(Exception):
    """The random actions did not lead to a cluster that can be used for the question."""


class ScenarioBuilder:
    """Simulates a new cluster of five servers, and stores all statements that it has run."""

    def __init__(self, random: RandomSource) -> None:
        self.random = random
        self.statements: list[str] = []
        opening = parse_scenario(f"raft 1\ncluster {len(SERVERS)} {CLUSTER}\nrun 1ms")
        self._settings = opening.settings
        self._world = World.at(new_history(opening.settings))
        ScenarioRunner(opening, self._world).play()
        self.new_commands = (f"{key}={number}" for number, key in enumerate("abcdefghijklm", 1))
        """Commands that no log contains yet, such as ``c=3``."""

    def run(self, *lines: str) -> None:
        """Run statements of the scenario language.

        Raises UnsuitableScenarioError if an ``until`` condition does not become true.
        """
        self.statements += lines
        read = read_statements("\n".join(lines), ScenarioDraft(self._settings), 1)
        runner = ScenarioRunner(Scenario(self._settings, read), self._world)
        runner.play()
        if runner.failures:
            raise UnsuitableScenarioError

    def require(self, condition: object) -> None:
        """Raise UnsuitableScenarioError if the condition is false."""
        if not condition:
            raise UnsuitableScenarioError

    # Make random choices

    def some(self, options: Iterable[T], count: int) -> list[T]:
        """Choose ``count`` options at random, and return them in random order."""
        left = list(options)
        return [left.pop(self.random.between(0, len(left) - 1)) for _ in range(count)]

    def others(self, server: int) -> list[int]:
        """Return all servers except this one, in random order."""
        return self.some((other for other in SERVERS if other != server), len(SERVERS) - 1)

    # Read the state of the cluster

    def host(self, server: int) -> Host:
        """Return the simulated server with this number."""
        return self._world.hosts[server]

    @property
    def crashed(self) -> list[int]:
        """The numbers of the crashed servers."""
        return [server for server in SERVERS if not self.host(server).is_up]

    @property
    def crashes(self) -> list[str]:
        """A sentence that names the crashed servers, if there are any."""
        has = "has" if len(self.crashed) == 1 else "have"
        return [f"{names(self.crashed)} {has} crashed."] if self.crashed else []

    def term(self, server: int) -> int:
        """Return the current term of a server."""
        return self.host(server).server.current_term

    def last_entry(self, server: int) -> tuple[int, int]:
        """Return the term and the index of the last entry in a server's log.

        The log with the larger result is more up to date (§5.4.1).
        """
        log = self.host(server).server.log
        return log.last_term, log.last_index

    def commands(self, server: int) -> list[str]:
        """Return the commands in the log of this server."""
        return [entry.text for entry in self.host(server).server.log]

    def has_votes(self, candidate: int, voters: Iterable[int]) -> bool:
        """Return whether the candidate's log is up to date enough to get the votes of a majority."""
        last = self.last_entry(candidate)
        return sum(self.last_entry(voter) <= last for voter in voters) >= MAJORITY

    # Change the cluster

    def keep_running(self, servers: Sequence[int]) -> None:
        """Crash and restart servers until only the servers in ``servers`` are running, as followers.

        Before the restarts, wait until all messages to crashed servers are lost. Otherwise, the
        restarted servers could receive these messages.
        """
        lines = ["run 16ms"]
        for server in SERVERS:
            host = self.host(server)
            leads = isinstance(host.server.role, Leader)
            if host.is_up and (server not in servers or leads):
                lines.append(f"crash {name(server)}")
            if server in servers and (leads or not host.is_up):
                lines.append(f"restart {name(server)}")
        self.run(*lines)

    def crash(self, servers: Iterable[int]) -> None:
        """Crash these servers."""
        self.run(*(f"crash {name(server)}" for server in servers))

    def cut(self, sender: int, receivers: Iterable[int]) -> None:
        """Block all messages from one server to the others."""
        self.run(*(f"cut {name(sender)} -> {name(receiver)}" for receiver in receivers))

    def elect(self, server: int) -> None:
        """Make this server the leader."""
        self.run(f"timeout {name(server)}", f"until leader == {name(server)} within 100ms")

    def elect_one_of(self, voters: Sequence[int]) -> int:
        """Keep only these servers running, and make one of them the leader. Return the leader."""
        highest = max(map(self.term, voters))
        candidates = [
            voter
            for voter in voters
            if self.term(voter) == highest and self.has_votes(voter, voters)
        ]
        self.require(candidates)
        leader = self.random.one_of(candidates)
        self.keep_running(voters)
        self.elect(leader)
        return leader

    def write(self, leader: int, followers: Iterable[int], count: int = 1) -> None:
        """Send ``count`` commands to the leader.

        Wait until the leader and the followers have them on disk.
        """
        sent = [next(self.new_commands) for _ in range(count)]
        for command in sent:
            # Wait after each request, so that the requests arrive in the right order.
            self.run(f"request {command} to {name(leader)}", "run 6ms")
        self.wait_for_write(sent[-1], (leader, *followers))

    def wait_for_write(self, command: str, servers: Iterable[int]) -> None:
        """Wait until these servers have a command on disk."""
        stored = (
            f'has({name(server)}, "{command}") and durable({name(server)})' for server in servers
        )
        self.run(f"until {' and '.join(stored)} within 200ms")

    def start_cluster(self, commands: int = 1) -> int:
        """Elect a random leader, and replicate commands to all servers. Return the leader."""
        leader = self.random.one_of(SERVERS)
        self.elect(leader)
        self.write_to_all(leader, commands)
        return leader

    def write_to_all(self, leader: int, commands: int = 1) -> None:
        """Send commands to the leader, and wait until all servers have them."""
        self.write(leader, (), commands)
        self.run("until logs_agree within 300ms")

    def write_different_logs(self, leaders: int) -> None:
        """Prepare servers whose logs end with different entries.

        Several servers become leader, one after the other. Each of them replicates its commands to at
        most one follower. Only the first command is on all servers.
        """
        self.start_cluster()
        for _ in range(leaders):
            voters = self.some(SERVERS, self.random.between(3, 4))
            leader = self.elect_one_of(voters)
            voters.remove(leader)
            followers = voters[: self.random.between(0, 1)]
            self.crash(sorted(set(voters) - {*followers}))
            self.write(leader, followers, self.random.between(1, 2))

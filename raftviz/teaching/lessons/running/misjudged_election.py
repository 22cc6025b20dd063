"""After “Which servers could win?”, script the election of a server that the student has misjudged."""

from collections.abc import Iterable

import attrs

from raftviz.core.analysis.answers import elections_at
from raftviz.core.explain.event_words.answer_text import candidacy_text
from raftviz.core.scenario.condition_parser import parse_condition
from raftviz.core.scenario.raft_facts import can_win
from raftviz.core.scenario.syntax_tree import ActionStatement, NumberedStatement
from raftviz.core.session.session import Session
from raftviz.core.sim.actions import types as acts
from raftviz.core.sim.actions.apply import play_move
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Moment
from raftviz.core.sim.world import World
from raftviz.raft.addresses import name, names
from raftviz.teaching.lessons.model.ideas import IdeaScene, WrongIdea
from raftviz.teaching.lessons.model.pointing import PointQuestion, ServerTarget, targets_of
from raftviz.teaching.lessons.running.step_progress import Answer
from raftviz.teaching.lessons.running.wrong_ideas import idea_error

_MOST_TIMEOUTS = 20


def misjudged_election(answer: Answer, home: Session) -> WrongIdea | None:
    """Return the defeat of a marked server, or else the win of a missed one, if the simulation confirms it."""
    question = answer.question
    if not isinstance(question, PointQuestion) or question.where.text != "can_win(it)":
        return None
    values = {
        target.server: value
        for value, target in targets_of(question, 0).items()
        if isinstance(target, ServerTarget)
    }
    marked, winners = (
        {server for server, value in values.items() if question.is_part_of(value, chosen)}
        for chosen in (answer.value, answer.correct.value)
    )
    for server in (*sorted(marked - winners), *sorted(winners - marked)):
        script = _ElectionScript(answer, home)
        script.crash_former_leader({offered: offered in winners for offered in values})
        idea = script.election(server, wins=server in winners)
        if idea and idea_error(idea, home, answer.asked_at) is None:
            return idea
    return None


def _premises(answer: Answer) -> list[acts.Action]:
    """Return the lesson's actions between the question and its result, up to the lesson's own election."""
    future, found = answer.correct.future, list[acts.Action]()
    for record in reversed([*future.acts(future.fork, len(future))] if future else []):
        assert isinstance(record.event, ActionPerformed)
        if isinstance(record.event.act, acts.Elect | acts.Timeout):
            break
        found.append(record.event.act)
    return found


class _ElectionScript:
    """Plays moves on a whiteboard of its own, and collects them as scenes."""

    def __init__(self, answer: Answer, home: Session) -> None:
        at, self._line = answer.asked_at, answer.question.line
        self._world = World.aside(Moment(home.history, at.branch, at.count, int(at.time_us)))
        self._preparation = self._play([acts.Whiteboard(is_on=True), *_premises(answer)])
        self._scenes: list[IdeaScene] = []

    @property
    def _moment(self) -> Moment:
        world = self._world
        return Moment(world.history, world.branch, len(world.branch), world.time_us)

    def _play(self, moves: Iterable[acts.Action]) -> tuple[NumberedStatement, ...]:
        played = []
        for move in moves:
            if not move.why_not(self._world):
                play_move(self._world, move)
                played.append(NumberedStatement(ActionStatement(move), self._line))
        return tuple(played)

    def _add(self, text: str, *moves: acts.Action) -> None:
        self._scenes.append(IdeaScene(self._line, text, self._play(moves)))

    def crash_former_leader(self, results: dict[int, bool]) -> None:
        """Crash a leader that the question does not offer, unless the ``results`` depend on its vote."""
        for leader, host in [*self._world.hosts.items()]:
            if host.is_up and host.server.leader_id == leader and leader not in results:
                trial = World.aside(self._moment)
                play_move(trial, acts.Crash(leader))
                if results == {server: can_win(trial, trial.hosts[server]) for server in results}:
                    self._add(f"The leader, {name(leader)}, crashes.", acts.Crash(leader))

    def election(self, server: int, *, wins: bool) -> WrongIdea | None:
        """Return the election of a server in a new term, or None if it cannot start one."""
        hosts, candidate = self._world.hosts, name(server)
        candidacies, _ = elections_at(self._moment)
        found = next((each for each in candidacies if each.server == server and each.may_run), None)
        if found is None:
            return None
        if found.is_leader:
            text = f"{candidate} restarts, so it's no longer the leader."
            self._add(text, acts.Crash(server), acts.Restart(server))
        asked = sorted({*found.voters, *found.refusing} - {server})
        term = 1 + max(hosts[each].server.current_term for each in (server, *asked))
        timeouts = min(term - hosts[server].server.current_term, _MOST_TIMEOUTS)
        text = f"{candidate} times out and starts an election."
        if timeouts > 1:
            text = f"{candidate} keeps timing out until it has a higher term than the servers it can reach."
        members = {*found.members.voters, *found.members.outgoing}
        if unreached := sorted(members - {server, *asked}):
            text += f" It can't reach {names(unreached)}."
        self._add(text, *[acts.Elect(server)] * timeouts)
        if asked:
            votes = candidacy_text(attrs.evolve(found, is_leader=False, later_term=None))
            self._add(str(votes), acts.ReachVoters(server, tuple(asked)))
        role, result = ("leader", "wins") if wins else ("candidate", "loses")
        check = f'{candidate}.term == {term} and {candidate}.role == "{role}"'
        cause = "No other server voted for it."
        if voters := {*found.voters} - {server}:
            amount = "was enough" if wins else "wasn't enough"
            cause = f"{names(voters)} voted for it, and that {amount}."
        return WrongIdea(
            self._line,
            f"You thought {candidate} {'could not' if wins else 'could'} win.",
            self._preparation,
            tuple(self._scenes),
            f"{candidate} {result} the election.",
            parse_condition(check, len(hosts)),
            cause=cause,
        )

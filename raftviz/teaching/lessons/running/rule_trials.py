"""Try a rule of a ``{fix}``: replay an attack under it, and let raftviz attack if that one fails.

Nothing is searched. raftviz's attack is the story of a stored verdict, or the author's ``{idea}``.
"""

from collections.abc import Iterator
from contextlib import suppress
from enum import Enum, auto

import attrs

from raftviz.core.changes.change import ChangeKind
from raftviz.core.changes.context import changes_between
from raftviz.core.explain.harms.visible_harm import visible_harm
from raftviz.core.explain.moves.story_text import move_text
from raftviz.core.properties.checker import Checker
from raftviz.core.properties.properties import Violation, harmful
from raftviz.core.session.state_cursor import StateCursor
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.history import Moment
from raftviz.core.sim.staging import ServerLabels
from raftviz.core.sim.world import World, new_history
from raftviz.raft.sentences import Text, capitalized
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.lessons.model.fixes import Fix, RuleOption
from raftviz.teaching.lessons.model.ideas import WrongIdea
from raftviz.teaching.lessons.running.against_raft import RaftRepetition, repeat_with_raft
from raftviz.teaching.lessons.running.attacks import Attack, attack_for
from raftviz.teaching.lessons.running.runner import LessonRun
from raftviz.teaching.lessons.running.wrong_ideas import play_idea
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.tools.search.verdict.story import open_story

GOAL_REACHED = "The same moves still reach the goal."


class RuleOutcome(Enum):
    """How the trial of a rule ends."""

    HARM = auto()
    """The attack still works."""
    COUNTERED = auto()
    """The attack fails, but raftviz's own attack does harm."""
    STUCK = auto()
    """The attack fails, but the cluster can get stuck."""
    HOLDS = auto()
    """It's Raft's rule."""


@attrs.frozen
class PlayedAttack:
    """A run with a history of its own. Each of the ``texts`` tells the move between two ``stops``."""

    checker: Checker
    stops: tuple[Cursor, ...]
    texts: tuple[Text, ...]
    ending: str
    """One sentence about how the run ends."""
    labels: ServerLabels = ()

    @property
    def end(self) -> Moment:
        """The moment after the last move."""
        last = self.stops[-1]
        return Moment(self.checker.history, last.branch, last.count, int(last.time_us))

    @property
    def scene(self) -> StateCursor:
        """The end, for conditions."""
        end = self.end
        return StateCursor(end.history, end.branch, end.count, self.stops[0].count, self.checker)

    @property
    def violations(self) -> list[Violation]:
        """The harmful violations at the end."""
        return [*harmful(self.checker.violations_at(self.end.branch, self.end.count))]


@attrs.frozen
class RuleTrial:
    """The ``replay`` of an attack under a rule, and raftviz's ``counter`` if a wrong rule has stopped it."""

    option: RuleOption
    outcome: RuleOutcome
    replay: PlayedAttack
    counter: PlayedAttack | None = None
    survived: tuple[PlayedAttack, ...] = ()
    """For Raft's rule: raftviz's attacks, which beat wrong rules and fail here."""
    recovers: bool = False
    """Whether the replay is shown with its recovery. See ``Fix.recovers``."""


class FixTrials:
    """The rules of the current step's ``{fix}``, and the attack that they meet in a student's run."""

    def __init__(self, run: LessonRun) -> None:
        """Find the attack. Raises ScriptError if there's none."""
        assert run.current.step.fix is not None
        self.fix = fix = run.current.step.fix
        self.attack = attack_for(run, fix)
        self.rafts = fix.options.index(fix.rafts_option)
        """The index of Raft's rule."""
        self._known: dict[int, RuleTrial] = {}

    def of(self, option: int) -> RuleTrial:
        """Return the trial of the rule with this index. Raises ScriptError if it has no refutation."""
        if option not in self._known:
            trial = try_rule(self.fix, self.fix.options[option], self.attack)
            if trial.option.is_rafts:
                replay, *survived = map(_stopping_at_rejections, (trial.replay, *trial.survived))
                trial = attrs.evolve(trial, replay=replay, survived=tuple(survived))
            self._known[option] = trial
        return self._known[option]


def try_rule(fix: Fix, option: RuleOption, attack: Attack) -> RuleTrial:
    """Return what becomes of a rule. Raises ScriptError if a wrong one has no refutation."""
    replay = replay_attack(attack, option)
    if replay.ending and not option.is_rafts:
        return RuleTrial(option, RuleOutcome.HARM, replay)
    replay = attrs.evolve(replay, ending=fix.failed)
    if option.is_rafts:
        survived = (*_survived(fix, attack),)
        return RuleTrial(option, RuleOutcome.HOLDS, replay, None, survived, fix.recovers)
    counter = attrs.evolve(refuting_run(option), labels=_labels(option, attack))
    outcome = RuleOutcome.COUNTERED if counter.violations else RuleOutcome.STUCK
    return RuleTrial(option, outcome, replay, counter)


def replay_attack(attack: Attack, option: RuleOption) -> PlayedAttack:
    """Repeat an attack under a rule. The ending tells the harm, and is empty if the attack fails."""
    run = _played(repeat_with_raft(attack.end, attack.prepared, option.changes))
    return attrs.evolve(run, ending=_harm(run, attack), labels=attack.labels)


def _played(repetition: RaftRepetition) -> PlayedAttack:
    moves = repetition.moves
    moments = moves[0].before.raft, *(move.after.raft for move in moves)
    stops = tuple(Cursor(moment.branch, moment.count, moment.time_us) for moment in moments)
    return PlayedAttack(repetition.checker, stops, tuple(move.text for move in moves), "")


def _stopping_at_rejections(played: PlayedAttack) -> PlayedAttack:
    """Split each move in which a follower rejects a request and accepts a later one, so that both are seen."""
    stops, texts = [played.stops[0]], list[Text]()
    for stop, text in zip(played.stops[1:], played.texts, strict=True):
        branch, start = stop.branch, stops[-1]
        changes = [*changes_between(branch, start.count, stop.count)]
        rejection = next((it for it in changes if it.kind is ChangeKind.REJECTION), None)
        copies = [it.number for it in changes if it.kind is ChangeKind.COPY]
        if rejection and copies and rejection.number < min(copies):
            middle = Cursor(branch, rejection.number + 1, branch.time_at(rejection.number + 1))
            before, rejected, after = (
                Moment(played.checker.history, branch, it.count, int(it.time_us))
                for it in (start, middle, stop)
            )
            stops += [middle, stop]
            texts += [
                move_text(before, rejected, is_decisive=False),
                move_text(rejected, after, is_decisive=False, opening="the leader tries again"),
            ]
        else:
            stops.append(stop)
            texts.append(text)
    return attrs.evolve(played, stops=tuple(stops), texts=tuple(texts))


def _labels(option: RuleOption, attack: Attack) -> ServerLabels:
    """Return the labels for raftviz's attack. Only an author's idea in a cluster of the same size has the lesson's cast."""
    settings = option.idea and option.idea.settings
    return attack.labels if settings and settings.servers == attack.run.lesson.servers else ()


def _survived(fix: Fix, attack: Attack) -> Iterator[PlayedAttack]:
    """Yield each of raftviz's attacks once. Omit the faulty ones, which ``lessons check`` reports.

    A rule that the first attack already beats needs no second one, which would only repeat it.
    """
    wrong = (it for it in fix.options if not (it.is_rafts or replay_attack(attack, it).ending))
    for option in {it.idea.line if it.idea else it.changes: it for it in wrong}.values():
        with suppress(ScriptError):
            yield attrs.evolve(refutation_with_raft(option), labels=_labels(option, attack))


def refutation_with_raft(option: RuleOption) -> PlayedAttack:
    """Repeat the run that beats a wrong rule under Raft's rule. Raises ScriptError unless it fails there.

    Its sentences are generated, because the run's own ones describe the wrong rule.
    """
    refuting, idea = refuting_run(option), option.idea
    run = _played(repeat_with_raft(refuting.end, refuting.stops[0].count))
    if run.violations or (idea and idea.check.holds(run.scene)):
        message = (
            f"this idea ends the same way under Raft's rules, so it doesn't refute “{option.text}”; check "
            "for something that only this rule causes"
        )
        raise ScriptError(message, (idea or option).line, 1)
    ending = option.failed or f"The attack that works against “{option.text}” fails here."
    return attrs.evolve(run, ending=ending)


def _harm(run: PlayedAttack, attack: Attack) -> str:
    if harm := visible_harm(run.end, run.violations):
        return f"{capitalized(harm.clause)}."
    if attack.violations and not run.violations:
        # Some goals are harmless under a good rule, such as overwriting an uncommitted entry.
        return ""
    # Some goals need no visible harm, for example a leader that's missing a committed entry.
    return GOAL_REACHED if attack.goal.holds(run.scene) else ""


def refuting_run(option: RuleOption) -> PlayedAttack:
    """Return the whole run in which a wrong rule does harm or gets stuck. Raises ScriptError if there's none."""
    if option.idea:
        return _run_of_idea(option.idea)
    verdict = stored_verdict(option.changes)
    if verdict is None or (story := verdict.basic.story) is None:
        message = (
            f"raftviz has no stored run in which “{option.text}” fails; write one as an “{{idea}}” above "
            "“{fix}”, and add `believes: NAME` to this rule"
        )
        raise ScriptError(message, option.line, 1)
    session = open_story(story)
    session.go_to_end()
    branch, counts = session.branch, (0, *(move.end for move in story.moves[:-1]))
    stops = (*(Cursor(branch, count, branch.time_at(count)) for count in counts), session.cursor)
    texts = tuple(move.text for move in story.moves)
    return PlayedAttack(session.checker, stops, texts, str(capitalized(verdict.basic.ending)))


def _run_of_idea(idea: WrongIdea) -> PlayedAttack:
    """Play an idea that has a cluster of its own. Raises ScriptError if it doesn't reach its ending."""
    assert idea.settings is not None  # the parser of ``{fix}`` has set them
    checker = Checker(new_history(idea.settings))
    stops = play_idea(idea, World.at(checker.history, watcher=checker), {})
    return PlayedAttack(
        checker, tuple(stops), tuple(scene.text for scene in idea.scenes), idea.ending
    )

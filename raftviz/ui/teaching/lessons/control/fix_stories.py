"""Prepares what the stage shows in a ``{fix}``, and has the words for its outcomes. This module needs no Qt."""

from collections.abc import Iterator

import attrs

from raftviz.core.session.session import Session
from raftviz.core.session.undo import Cursor
from raftviz.core.sim.details import Details
from raftviz.core.sim.secrecy.sources import of_story
from raftviz.core.sim.staging import WATCHED_STORY
from raftviz.system.plurals import counted
from raftviz.teaching.lessons.running.attacks import Attack
from raftviz.teaching.lessons.running.rule_trials import PlayedAttack, RuleOutcome, RuleTrial
from raftviz.teaching.slides.what_if.after_attack import with_recovery
from raftviz.ui.stage.model.cards.figures import still_table
from raftviz.ui.stories.ending_diagrams import WITH_YOUR_RULE, scope_of
from raftviz.ui.stories.session import ContinuationSession
from raftviz.ui.stories.story import RunEnding, SideStory, stopped_at_harm

OWN_ATTACK = "This is how your attack ended."
SOLUTIONS_ATTACK = "You have no attack of your own here, so we'll use the lesson's."
LET_RAFTVIZ_ATTACK, NEXT_ATTACK = "Let raftviz attack", "Next attack"
TRY_ANOTHER, KEEP_RULE = "Try another rule", "Keep this rule"
SKIP_ATTACKS, TRY_OTHERS = "Skip raftviz's attacks", "Try the other rules"

_BRISK_PACE = 2.0
"""The pace of raftviz's attacks on Raft's rule. Their moves have no sentences to read."""

_TELLING: Details = frozenset({"bugs", "majorities"})
"""Only wrong rules would get the badge for bugs, and only Raft's rule the overlapping majorities."""

_VERDICTS = {
    RuleOutcome.HARM: "{Whose} attack still works.",
    RuleOutcome.COUNTERED: "It stops {whose} attack, but not raftviz's.",
    RuleOutcome.STUCK: "It's safe, but the cluster gets stuck.",
    RuleOutcome.HOLDS: "{Whose} attack fails, and raftviz can't break this rule either.",
}


def _about(attack: Attack, sentence: str) -> str:
    whose = "your" if attack.is_own else "the lesson's"
    return sentence.format(whose=whose, Whose=whose.capitalize())


def verdict_of(outcome: RuleOutcome, attack: Attack) -> str:
    """Return the sentence with which a tried rule is marked."""
    return _about(attack, _VERDICTS[outcome])


def attack_at_end(attack: Attack, home: Session) -> ContinuationSession:
    """Return the attack as it was made, under the lesson's bug, after its last move."""
    branch, end = attack.end.branch, attack.end.count
    counts = sorted({*branch.act_numbers(attack.prepared, end)}) or [attack.prepared]
    stops = tuple(Cursor(branch, count, branch.time_at(count)) for count in (*counts, end))
    played = PlayedAttack(attack.run.session.checker, stops, ("",) * len(counts), "", attack.labels)
    return run_at_end(played, home, is_harm=True)


def run_at_end(
    played: PlayedAttack, home: Session, withheld: Details = frozenset(), *, is_harm: bool = False
) -> ContinuationSession:
    """Return a run after its last move, with the other details that the lesson's session ``home`` shows."""
    secrecy = of_story(home.spoilers.secrecy).in_rule_trial(withheld)
    # A failed attack can still break a property that no passenger notices, but a story has only one verdict.
    checker = played.checker if is_harm else played.checker.without_violations()
    run = ContinuationSession(checker, played.stops, played.texts, secrecy)
    staging = attrs.evolve(WATCHED_STORY, labels=played.labels)
    run.title, run.spoilers.staged = home.title, lambda: staging
    if is_harm:
        run.harms += tuple(violation.property for violation in played.violations[-1:])
    run.finish(-1)
    return run


def shown_replay(trial: RuleTrial) -> PlayedAttack:
    """Return the replay of the attack. Under Raft's rule, the cluster can go on to do its job."""
    return with_recovery(trial.replay) if trial.recovers else trial.replay


def trial_stories(trial: RuleTrial, attack: Attack, home: Session) -> list[SideStory]:
    """Return the replay of the attack, and then raftviz's own attacks, if the rule has stopped it."""
    counters = [_counter_story(trial, home)] if trial.counter else _survival_stories(trial, home)
    return [_replay_story(trial, attack, home), *counters]


def go_on_text(trial: RuleTrial, number: int) -> str:
    """Return the text of the button below the trial's story with this index."""
    attacks = 1 if trial.counter else len(trial.survived)
    if number < attacks:
        return NEXT_ATTACK if number else LET_RAFTVIZ_ATTACK
    return KEEP_RULE if trial.option.is_rafts else TRY_ANOTHER


def _replay_story(trial: RuleTrial, attack: Attack, home: Session) -> SideStory:
    """Return the story in which the attack meets the chosen rule."""
    is_harm = trial.outcome is RuleOutcome.HARM
    replay = shown_replay(trial)
    run = run_at_end(replay, home, _TELLING, is_harm=is_harm)
    opening = _about(attack, "{Whose} attack, with this rule:")
    if is_harm:
        cause = f"{verdict_of(trial.outcome, attack)} {trial.option.because}"
        return _story(run, opening, replay.ending, cause, "broken")
    cause = _about(attack, "{Whose} attack fails. But does this rule work in every run?")
    return _story(run, opening, replay.ending, cause, "good")


def _counter_story(trial: RuleTrial, home: Session) -> SideStory:
    """Return the story in which raftviz refutes a rule that has stopped the attack."""
    assert trial.counter is not None
    run, ending = run_at_end(trial.counter, home, _TELLING, is_harm=True), trial.counter.ending
    opening = f"raftviz's attack, {_in_other_cluster(run)}:"
    if trial.outcome is RuleOutcome.STUCK:
        ending = f"Safe, but stuck. {ending}"
    return _story(run, opening, ending, trial.option.because, "broken")


def _survival_stories(trial: RuleTrial, home: Session) -> Iterator[SideStory]:
    for number, (beaten, played) in enumerate(trial.survived, 1):
        run = run_at_end(attrs.evolve(played, texts=("",) * len(played.texts)), home, _TELLING)
        run.pace, total = _BRISK_PACE, len(trial.survived)
        which = f"attack {number} of {total}" if total > 1 else "attack"
        opening = f"raftviz's {which}, {_in_other_cluster(run)}. It beats the rule “{beaten.text}”."
        yield _story(run, opening, "This attack fails too.", played.ending, "good")


def _in_other_cluster(run: ContinuationSession) -> str:
    return f"in another cluster with {counted(len(run.moment.servers), 'server')}"


def _story(
    run: ContinuationSession, opening: str, outcome: str, cause: str, tone: str
) -> SideStory:
    ending = RunEnding(WITH_YOUR_RULE, still_table(run), outcome, tone, scope_of(run))
    run.rewind()
    story = SideStory(run, opening, outcome, (ending,), has_premise=True, cause=cause)
    return stopped_at_harm(story)

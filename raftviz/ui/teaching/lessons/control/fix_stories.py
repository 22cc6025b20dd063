"""Prepares what the stage shows in a ``{fix}``, and has the words for its outcomes. This module needs no Qt."""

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
LET_RAFTVIZ_ATTACK, WATCH_AGAIN, BACK_TO_LIST = "Let raftviz attack", "Watch", "Back to the list"
TRY_ANOTHER, KEEP_RULE = "Try another rule", "Keep this rule"
SKIP_ATTACKS, TRY_OTHERS = "Skip raftviz's attacks", "Try the other rules"
ATTACKS_RUNNING, ATTACKS_FAILED = "raftviz attacks your rule:", "Every attack fails."
SHOW_ATTACKS = "Show the attacks"

QUICK_ATTACK_MS, RESULT_MS = 2000, 1200
"""When raftviz's attacks on Raft's rule play in a row: the time for each one's moves, and for its last picture."""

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
    return run_at_end(played, home, is_harm=True, is_rafts=False)


def run_at_end(
    played: PlayedAttack,
    home: Session,
    withheld: Details = frozenset(),
    *,
    is_harm: bool = False,
    is_rafts: bool = True,
) -> ContinuationSession:
    """Return a run after its last move, with the other details that the lesson's session ``home`` shows.

    The cards only give reasons under Raft's rule, since they have no words for most of the others.
    """
    secrecy = of_story(home.spoilers.secrecy).in_rule_trial(withheld, shows_reasons=is_rafts)
    # A failed attack can still break a property that no passenger notices, but a story has only one verdict.
    checker = played.checker if is_harm else played.checker.without_violations()
    run = ContinuationSession(checker, played.stops, played.texts, secrecy)
    staging = attrs.evolve(WATCHED_STORY, labels=played.labels, tells_checks=is_rafts)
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
    stories = [_replay_story(trial, attack, home)]
    if trial.counter:
        stories.append(_counter_story(trial, home))
    return stories + [_survival_story(played, home) for played in trial.survived]


def failed_attacks(trial: RuleTrial, attack: Attack) -> list[str]:
    """Return a sentence for each story of Raft's rule."""
    first = f"{_about(attack, '{Whose} attack:')} {shown_replay(trial).ending}"
    return [first, *(played.ending for played in trial.survived)]


def go_on_text(trial: RuleTrial, number: int) -> str:
    """Return the text of the button below the trial's story with this index."""
    if number == 0 and (trial.counter or trial.survived):
        return LET_RAFTVIZ_ATTACK
    return KEEP_RULE if trial.option.is_rafts else TRY_ANOTHER


def _replay_story(trial: RuleTrial, attack: Attack, home: Session) -> SideStory:
    """Return the story in which the attack meets the chosen rule."""
    is_harm = trial.outcome is RuleOutcome.HARM
    replay = shown_replay(trial)
    run = run_at_end(replay, home, _TELLING, is_harm=is_harm, is_rafts=trial.option.is_rafts)
    opening = _about(attack, "{Whose} attack, with this rule:")
    if is_harm:
        cause = f"{verdict_of(trial.outcome, attack)} {trial.option.because}"
        return _story(run, opening, replay.ending, cause, "broken")
    cause = verdict_of(trial.outcome, attack)
    if trial.counter or trial.survived:
        cause = _about(attack, "{Whose} attack fails. But does this rule work in every run?")
    return _story(run, opening, replay.ending, cause, "good")


def _counter_story(trial: RuleTrial, home: Session) -> SideStory:
    """Return the story in which raftviz refutes a rule that has stopped the attack."""
    assert trial.counter is not None
    run = run_at_end(trial.counter, home, _TELLING, is_harm=True, is_rafts=False)
    ending = trial.counter.ending
    if trial.outcome is RuleOutcome.STUCK:
        ending = f"Safe, but stuck. {ending}"
    return _story(run, _counter_opening(run), ending, trial.option.because, "broken")


def _survival_story(played: PlayedAttack, home: Session) -> SideStory:
    run = run_at_end(played, home, _TELLING)
    return _story(run, _counter_opening(run), "The attack fails.", played.ending, "good")


def _counter_opening(run: ContinuationSession) -> str:
    servers = counted(len(run.moment.servers), "server")
    return f"raftviz's attack, in another cluster with {servers}:"


def _story(
    run: ContinuationSession, opening: str, outcome: str, cause: str, tone: str
) -> SideStory:
    ending = RunEnding(WITH_YOUR_RULE, still_table(run), outcome, tone, scope_of(run))
    run.rewind()
    story = SideStory(run, opening, outcome, (ending,), has_premise=True, cause=cause)
    return stopped_at_harm(story)

"""Prepares a ``{fix}`` for ``ui/teaching/export/web/fix.js``: the picture of the attack, and the stories of each rule."""

from raftviz.core.session.session import Session
from raftviz.teaching.lessons.model.fixes import Fix
from raftviz.teaching.lessons.running.attacks import Attack
from raftviz.teaching.lessons.running.rule_trials import try_rule
from raftviz.teaching.lessons.sharing.part_pictures import resting_picture
from raftviz.ui.base.widgets.markdown import EMPHASIS
from raftviz.ui.teaching.export.stage_pictures import StagePictures
from raftviz.ui.teaching.export.story_pictures import Preparing, playback_pictures
from raftviz.ui.teaching.lessons.control.fix_stories import (
    ATTACKS_FAILED,
    ATTACKS_RUNNING,
    BACK_TO_LIST,
    QUICK_ATTACK_MS,
    RESULT_MS,
    SKIP_ATTACKS,
    TRY_OTHERS,
    WATCH_AGAIN,
    attack_at_end,
    failed_attacks,
    go_on_text,
    run_at_end,
    shown_replay,
    trial_stories,
    verdict_of,
)


def prepared_fix(pictures: StagePictures, home: Session, fix: Fix, attack: Attack) -> Preparing:
    """Return the rules with their outcomes. Raises ScriptError if a wrong one has no refutation."""
    rules = []
    for option in fix.options:
        trial, stories = try_rule(fix, option, attack), []
        for number, story in enumerate(trial_stories(trial, attack, home)):
            playback = yield from playback_pictures(pictures, story)
            ending = {"outcome": story.outcome, "cause": story.cause, "tone": story.tone}
            stories.append({"playback": playback, "goOn": go_on_text(trial, number), **ending})
        verdict = verdict_of(trial.outcome, attack)
        rules.append({"text": option.text, "stories": stories, "verdict": verdict})
    rafts = try_rule(fix, fix.rafts_option, attack)
    held = run_at_end(shown_replay(rafts), home)
    return {
        "text": EMPHASIS.sub(r"\2", fix.question),
        "attack": pictures.stage(resting_picture(attack_at_end(attack, home))),
        "held": pictures.stage(resting_picture(held)),
        "rules": rules,
        "rafts": fix.options.index(fix.rafts_option),
        "failed": failed_attacks(rafts, attack),
        "quick": {"movesMs": QUICK_ATTACK_MS, "resultMs": RESULT_MS},
        "words": {
            "skip": SKIP_ATTACKS,
            "others": TRY_OTHERS,
            "back": BACK_TO_LIST,
            "watch": WATCH_AGAIN,
            "running": ATTACKS_RUNNING,
            "failed": ATTACKS_FAILED,
        },
    }

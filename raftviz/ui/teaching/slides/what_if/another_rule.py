"""Answers a question such as “What if the longest log wins?” with the stored verdict and its story."""

from collections.abc import Iterable
from functools import partial

import attrs

from raftviz.core.reference.rulebook import CHAPTERS, FigureBox, extensions
from raftviz.core.reference.rulebook.alternatives import CHOICES, SUPPOSITIONS, what_if_question
from raftviz.core.session.detour import Detour
from raftviz.core.session.session import Session
from raftviz.core.sim.details import USUAL_DETAILS, DetailChange
from raftviz.core.sim.secrecy.sources import of_slide
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.raft.cluster import Options
from raftviz.raft.sentences import capitalized
from raftviz.tools.search.verdict.adapted import adapted_verdict
from raftviz.tools.search.verdict.model import Safety, Verdict
from raftviz.tools.search.verdict.stored import stored_verdict
from raftviz.ui.base.session.app_context import AppContext
from raftviz.ui.stories.story import SideStory, generated_caption
from raftviz.ui.teaching.slides.slide_show import SlideShow
from raftviz.ui.teaching.slides.what_if.detours import Detours
from raftviz.ui.teaching.slides.what_if.offer import WhatIfOffer
from raftviz.ui.teaching.slides.what_if.slide_rules import USUAL_CHANGES, likely_changes
from raftviz.ui.teaching.student_decisions.played_consequence import of_changed_rule

ANOTHER_RULE, ALL_RULES = "Another rule", "All rules"

_LABEL = "Rule"
_OPENING = "Here's a different cluster, where the servers follow this rule."
_RAFT_PROGRESSES = "With Raft's rule, the same cluster makes progress."

_SHARED_TOPICS = {
    **dict.fromkeys(("Followers", "Candidates"), "Followers and candidates"),
    **{chapter.heading: "Extensions" for chapter in extensions.CHAPTERS},
}
"""The topics that several chapters of the rule book share, by the chapter's heading."""

_LEAST_MOVES = 7
"""A longer story omits its first moves, as long as Raft's rules would play them in the same way."""

_ELECTED_US = ms(500)
"""By this time, the cluster with a safe rule has its first leader."""

_SECRECY = of_slide(USUAL_DETAILS, DetailChange(hidden=frozenset({"indexes"})))
"""A story needs terms and commits, even if the slide hides them."""


def another_rule(_: AppContext, show: SlideShow) -> WhatIfOffer:
    """Return the question that leads to the changed rules."""
    return WhatIfOffer(ANOTHER_RULE, partial(rule_offers, show), label=_LABEL, is_group=True)


def usual_rules(detours: Detours) -> WhatIfOffer:
    """Return the group of the changes about which a class can ask at any slide."""
    return WhatIfOffer(
        ANOTHER_RULE, partial(_offers, detours, USUAL_CHANGES), label=_LABEL, is_group=True
    )


def has_stage(show: SlideShow) -> bool:
    """Return whether the class watches a slide on which another cluster can appear."""
    is_live = show.shown is not None and show.shown.has_cluster
    return is_live and show.detours.is_presented() and not show.is_at_end


def rule_offers(show: SlideShow) -> list[WhatIfOffer]:
    """Return the changes that fit the slide, and a choice that leads to all changes by topic."""
    topics = [
        WhatIfOffer(title, partial(_offers, show.detours, changes), label=_LABEL, is_group=True)
        for title, changes in changes_by_topic().items()
    ]
    likely = likely_changes(show.shown) if show.shown else []
    return [*_offers(show.detours, likely), WhatIfOffer(ALL_RULES, lambda: topics, is_group=True)]


def changes_by_topic() -> dict[str, list[str]]:
    """Return all changes by their box of Figure 2. The last two boxes have too many, so they're split."""
    topics: dict[str, list[str]] = {}
    for chapter in CHAPTERS:
        title = chapter.heading if chapter.box is FigureBox.SERVERS else str(chapter.box)
        title = _SHARED_TOPICS.get(chapter.heading, title)
        for rule in chapter.rules:
            for choice in CHOICES:
                if choice.rule == rule.id:
                    topics.setdefault(title, []).extend(choice.changes)
    return topics


def _offers(detours: Detours, changes: Iterable[str]) -> list[WhatIfOffer]:
    return [
        WhatIfOffer(str(capitalized(SUPPOSITIONS[change])), partial(show_change, detours, change))
        for change in changes
    ]


def show_change(detours: Detours, change: str) -> None:
    """Play the story of a change. If it has none, show why it is safe, below a cluster that follows it."""
    verdict, options = stored_verdict([change]), detours.slide_options
    assert verdict is not None
    if verdict.story is None:
        title = f"{what_if_question(change)} {verdict.headline}"
        detours.show(_cluster_with(change, options), title, generated_caption(verdict.reason))
    else:
        title = f"{what_if_question(change)} {_short_verdict(verdict)}"
        story = story_of_change(change, verdict, options)
        # The class needs time to read how this cluster differs from the slide.
        detours.tell(story, title, waits=story.opening != _OPENING)


def _short_verdict(verdict: Verdict) -> str:
    """Return what the class reads while the story plays. The ending names the conditions."""
    if verdict.safety is not Safety.UNSAFE:
        return "It can get stuck."
    return "It can be unsafe." if verdict.main_answer.extension else "It's unsafe."


def story_of_change(change: str, verdict: Verdict, options: Options) -> SideStory:
    """Return the story of a verdict for a slide with these options. Its moves also tell how Raft decides."""
    verdict, difference = adapted_verdict(verdict, options)
    opening = f"{_OPENING} {difference}".strip()
    played = of_changed_rule(change, _SECRECY, _LEAST_MOVES, names_raft=True, verdict=verdict)
    if verdict.safety is not Safety.UNSAFE:
        return SideStory(played.run, opening, f"{verdict.headline} {_RAFT_PROGRESSES}")
    assert played.endings is not None
    answer, (changed, rafts) = verdict.main_answer, played.endings
    # The ending tells the harm. The reason for an extension would only repeat the question.
    outcome = f"This is unsafe if {answer.extension}." if answer.extension else answer.reason
    changed = attrs.evolve(changed, title="With this rule", text=str(capitalized(answer.ending)))
    return attrs.evolve(played, opening=opening, outcome=outcome, endings=(changed, rafts))


def _cluster_with(change: str, slide_options: Options) -> Detour:
    # Leases and local reads could do harm, for which the class would blame the safe rule.
    reads = "index" if slide_options.reads == "index" else "log"
    options = attrs.evolve(FIRST_CLUSTER.options, reads=reads, no_op=slide_options.no_op)
    session = Session.of_settings(attrs.evolve(FIRST_CLUSTER, options=options, variants=(change,)))
    session.spoilers.of_story = lambda: _SECRECY
    session.seek(int(session.simulate_until(_ELECTED_US)))
    return Detour(session)

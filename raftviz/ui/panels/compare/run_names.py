"""Names two compared runs after the actions and the settings that only one of them has."""

from collections import Counter
from collections.abc import Iterator

from raftviz.core.compare.action_differences import action_differences
from raftviz.core.compare.event_differences import Comparison, Side
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.history.branch_titles import action_words, branch_title
from raftviz.core.explain.wordings.bug_text import bug_words
from raftviz.core.session.linked_cursors import BOTH_SIDES, LinkedCursors
from raftviz.core.sim.actions.variants import VariantAction
from raftviz.core.sim.events import Acted
from raftviz.core.sim.history import Moment
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.units import duration_words, ms_text
from raftviz.raft.sentences import capitalized

AS_IT_WAS, NO_ACTION = "As it was", "No action"

_OPTIONS = {"pre_vote": "PreVote", "check_quorum": "CheckQuorum"}


class RunNames:
    """The ``names`` of the left and the right run, and their own ``causes`` up to the displayed time."""

    def __init__(self, beside: LinkedCursors) -> None:
        comparison, moments = beside.comparison, [cursor.moment for cursor in beside.cursors]
        self.causes: list[list[str]] = []
        keys = []
        for side, moment in zip(BOTH_SIDES, moments, strict=True):
            own = [*_own_settings(comparison, moment), *_own_actions(comparison, side, moment)]
            self.causes.append([str(capitalized(words)) for _, words in own])
            keys.append(Counter(key for key, _ in own))
        self.cause_count = (keys[0] | keys[1]).total()
        older = int(moments[1].branch.number < moments[0].branch.number)
        self.names = [
            _given_name(moment) or _name(causes) or (AS_IT_WAS if at == older else NO_ACTION)
            for at, (moment, causes) in enumerate(zip(moments, self.causes, strict=True))
        ]
        if self.names[0] == self.names[1]:
            self.names = [f"{self.names[0]} (first run)", f"{self.names[1]} (second run)"]

    @property
    def warning(self) -> str:
        """A sentence if the runs have several causes. One setting, or one action at two times, counts once."""
        if self.cause_count <= 1:
            return ""
        return f"The runs differ in {self.cause_count} actions or settings, so the outcome can have several causes."


def _given_name(moment: Moment) -> str:
    branch = moment.branch
    is_given = branch.name != "main" and branch_title(moment.history, branch) == branch.name
    return branch.name if is_given else ""


def _name(causes: list[str]) -> str:
    return f"{causes[0]} (and {len(causes) - 1} more)" if causes[1:] else "".join(causes)


def _own_actions(comparison: Comparison, side: Side, moment: Moment) -> Iterator[tuple[str, str]]:
    """Yield the words for each action, first without its time, and then with it if the time differs."""
    for number, is_in_both in action_differences(comparison, side).items():
        record = moment.branch[number]
        names_bug = isinstance(record.event, Acted) and isinstance(record.event.act, VariantAction)
        if number < moment.count and not (names_bug and hides_rules(moment)):
            words = action_words(moment.history, moment.branch, number)
            has_time = is_in_both and not moment.network.is_whiteboard
            yield words, f"{words} at {ms_text(record.time_us, 0)} ms" if has_time else words


def _own_settings(comparison: Comparison, moment: Moment) -> Iterator[tuple[str, str]]:
    """Yield each setting that differs, with the words for its value."""
    for name in comparison.settings_differ:
        value = getattr(moment.history.settings, name)
        title = _OPTIONS.get(name) or name.removesuffix("_us").replace("_", " ")
        if name == "variants":
            if not hides_rules(moment):
                yield name, shown_text(bug_words(value), moment)
        elif isinstance(value, bool):
            yield name, f"{title} {'on' if value else 'off'}"
        elif isinstance(value, int) and name.endswith("_us"):
            yield name, f"{title} {duration_words(value)}"
        elif isinstance(value, int | float | str):
            yield name, f"{title} {value}"
        else:
            yield name, f"its own {title}"

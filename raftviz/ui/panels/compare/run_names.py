"""Names two compared runs after the actions and the settings that only one of them has."""

from collections import Counter
from collections.abc import Iterator, Sequence

from raftviz.core.compare.action_differences import action_differences
from raftviz.core.compare.event_differences import ComparedBranch, Comparison, Side
from raftviz.core.explain.captions.hidden_ideas import shown_text
from raftviz.core.explain.event_words.bug_text import bug_words
from raftviz.core.explain.history.branch_titles import AS_IT_WAS, action_words, branch_title
from raftviz.core.session.linked_cursors import BOTH_SIDES
from raftviz.core.sim.actions.variants import VariantAction
from raftviz.core.sim.events import ActionPerformed
from raftviz.core.sim.history import Branch, Moment
from raftviz.core.sim.moment_counts import hides_rules
from raftviz.core.sim.server_settings import option_title
from raftviz.core.sim.units import duration_words, ms_text
from raftviz.raft.sentences import capitalized
from raftviz.system.plurals import counted

NO_ACTION = "No action"


class RunNames:
    """The ``names`` of two compared runs, and the ``causes`` of their differences.

    A cause is a setting, or an action up to the displayed time, that only one run has. If one run
    forks from the past of the other run, ``original`` is the index of the older run. Otherwise, it
    is None. The older run has its title from *History*, such as “As it was”, and its entry in
    ``titles`` adds its causes.
    """

    def __init__(self, moments: Sequence[Moment]) -> None:
        comparison = Comparison(*(ComparedBranch(it.history, it.branch) for it in moments))
        self.causes: list[list[str]] = []
        keys = []
        for side, moment in zip(BOTH_SIDES, moments, strict=True):
            own = [*_own_settings(comparison, moment), *_own_actions(comparison, side, moment)]
            self.causes.append([str(capitalized(words)) for _, words in own])
            keys.append(Counter(key for key, _ in own))
        self.cause_count = (keys[0] | keys[1]).total()
        older = int(moments[1].branch.number < moments[0].branch.number)
        old, new = moments[older], moments[1 - older]
        self.original = older if _descends(new.branch, old.branch) else None
        self.changed = max((0, 1), key=lambda at: (bool(self.causes[at]), at != older))
        """The index of the run that alone has causes, or else of the newer run."""
        self._lacked = 0 if self.original is None else (keys[older] - keys[1 - older]).total()
        old_title = branch_title(old.history, old.branch)
        self.names = [
            _given_name(moment)
            or (old_title if at == self.original else _name(causes))
            or (old_title if at == older else NO_ACTION)
            for at, (moment, causes) in enumerate(zip(moments, self.causes, strict=True))
        ]
        if self.names[0] == self.names[1]:
            self.names = [f"Run A: {self.names[0]}", f"Run B: {self.names[1]}"]
        self.titles = [
            f"{name} · only here: {_name(causes)}" if name == AS_IT_WAS and causes else name
            for name, causes in zip(self.names, self.causes, strict=True)
        ]

    @property
    def warning(self) -> str:
        """A warning if the runs differ in several settings or actions, or else "".

        A setting with two values counts once, and so does an action at two different times.
        """
        if self.cause_count <= 1:
            return ""
        total = f"The runs differ in {self.cause_count} actions or settings"
        if self.original is None or not self._lacked:
            return f"{total}, so the outcome could have more than one cause."
        name, actions = self.names[self.original], counted(self._lacked, "later action")
        lacked = f"“{name}” has {actions} that the other run doesn't, which could also affect the outcome."
        return f"{lacked} {total} in all." if self.cause_count > self._lacked + 1 else lacked


def _descends(branch: Branch, ancestor: Branch) -> bool:
    parent = branch.parent
    while parent is not None and parent.label is not ancestor.label:
        parent = parent.parent
    return parent is not None


def _given_name(moment: Moment) -> str:
    branch = moment.branch
    is_given = branch_title(moment.history, branch) == branch.name
    return branch.name if is_given else ""


def _name(causes: list[str]) -> str:
    return f"{causes[0]} (and {len(causes) - 1} more)" if causes[1:] else "".join(causes)


def _own_actions(comparison: Comparison, side: Side, moment: Moment) -> Iterator[tuple[str, str]]:
    """Yield a key and a label for each action in which this run differs from the other run.

    If both runs have the action at different times, the label includes the time.
    """
    for number, is_in_both in action_differences(comparison, side).items():
        record = moment.branch[number]
        names_bug = isinstance(record.event, ActionPerformed) and isinstance(
            record.event.act, VariantAction
        )
        if number < moment.count and not (names_bug and hides_rules(moment)):
            words = action_words(moment.history, moment.branch, number)
            has_time = is_in_both and not moment.network.is_whiteboard
            yield words, f"{words} at {ms_text(record.time_us, 0)} ms" if has_time else words


def _own_settings(comparison: Comparison, moment: Moment) -> Iterator[tuple[str, str]]:
    """Yield each setting that differs, with the words for its value."""
    for name in comparison.settings_differ:
        value = getattr(moment.history.settings, name)
        title = option_title(name.removesuffix("_us"))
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
            yield name, f"different {title}"

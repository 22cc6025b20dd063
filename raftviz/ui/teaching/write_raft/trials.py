"""Tries the rules in a student's file in separate processes."""

import time
from collections.abc import Callable, Collection, Sequence
from functools import partial

import attrs
from PySide6.QtCore import QObject, Signal

from raftviz.teaching.write_raft.exercises import ERROR, NOT_WRITTEN, SURVIVED, VIOLATES
from raftviz.teaching.write_raft.rule_file import WrittenRule
from raftviz.teaching.write_raft.rule_search import RuleProcess, RuleRequest, RuleResult, result_of
from raftviz.tools.search.results import SearchFinding, SearchProgress
from raftviz.tools.search.search_process import SearchFailed
from raftviz.ui.base.widgets.background_job import BackgroundJob, Begin

AT_A_TIME = 2
"""The maximum number of rules that are tried at the same time."""

FIRST_S = 2.0
"""After this number of seconds, interrupt the test of a rule if other rules have no result yet.

So wrong rules are found soon, although all runs of a correct rule take much longer.
"""


@attrs.frozen
class _Trial:
    """A rule that is being tested.

    ``text`` is the text of the file when the test began. ``began_s`` is the time when it began.
    """

    rule: WrittenRule
    text: str
    began_s: float


class RuleTrials(QObject):
    """Tries several rules, two at a time, without blocking the window."""

    changed = Signal()
    """Emitted when the result of a rule or the number of its simulated runs has changed."""

    def __init__(
        self,
        parent: QObject,
        begin: Begin = RuleProcess,
        clock: Callable[[], float] = time.monotonic,
    ) -> None:
        super().__init__(parent)
        self.results: dict[str, RuleResult] = {}
        """The latest result of each rule, by the name of the rule."""
        self.runs: dict[str, int] = {}
        """The number of simulated runs so far, for each rule that is being tested or waits for its
        test.
        """
        self._waiting: list[WrittenRule] = []
        self._finished: set[str] = set()
        """The rules whose test has ended. They are tested again only after a change."""
        self._preferred = ""
        self._tried: set[str] = set()
        """The rules whose test was interrupted after ``FIRST_S`` seconds."""
        self._clock = clock
        self._file = ("", "")
        self._jobs = [BackgroundJob(begin) for _ in range(AT_A_TIME)]
        self._trials: dict[BackgroundJob, _Trial] = {}
        for job in self._jobs:
            job.setParent(self)
            job.progressed.connect(partial(self._show_progress, job))
            job.ended.connect(partial(self._end, job))

    def begin(
        self,
        text: str,
        file_name: str,
        rules: Sequence[WrittenRule],
        unchanged: Collection[str] = (),
    ) -> None:
        """Test the rules in a new version of the file. Begin with the preferred rule and changed rules.

        ``unchanged`` contains the names of the rules that behave as in the previous version. Their tests
        continue, and their results stay valid. Only errors are tested again, because their line
        numbers can have changed.
        """
        written = {rule.name: rule for rule in rules if rule.is_written}
        same = written.keys() & unchanged
        for job, trial in [*self._trials.items()]:
            if trial.rule.name in same:
                self._trials[job] = attrs.evolve(trial, rule=written[trial.rule.name])
            else:
                job.stop()
                del self._trials[job]
        self._file = text, file_name
        kept = {
            name: attrs.evolve(result, line=written[name].line)
            for name, result in self.results.items()
            if name in same and result.verdict in (SURVIVED, VIOLATES)
        }
        self._finished &= kept.keys()
        self._tried &= same
        self.results = kept | {
            rule.name: RuleResult(rule.name, ERROR, line=rule.line, message=NOT_WRITTEN)
            for rule in rules
            if not rule.is_written
        }
        running = {trial.rule.name for trial in self._trials.values()}
        unfinished = [rule for rule in written.values() if rule.name not in self._finished]
        self.runs = {
            rule.name: self.runs.get(rule.name, 0) if rule.name in same else 0
            for rule in unfinished
        }
        self._waiting = [rule for rule in unfinished if rule.name not in running]
        self._waiting.sort(key=lambda rule: rule.name in same)
        self.prefer(self._preferred)
        self._begin_next()
        self.changed.emit()

    def prefer(self, name: str) -> None:
        """Test this rule before all other rules that wait, and do not interrupt its test."""
        self._preferred = name
        self._waiting.sort(key=lambda rule: rule.name != name)

    def stop(self) -> None:
        """Stop testing the rules."""
        for job in self._jobs:
            job.stop()
        self._waiting, self.runs = [], {}
        self._tried.clear()
        self._trials.clear()

    def _begin_next(self) -> None:
        for job in self._jobs:
            if self._waiting and not job.runs:
                rule = self._waiting.pop(0)
                text, file_name = self._file
                self._trials[job] = _Trial(rule, text, self._clock())
                job.begin(RuleRequest(text, file_name, rule.name, rule.line))

    def _show_progress(self, job: BackgroundJob, progress: SearchProgress) -> None:
        trial = self._trials[job]
        rule = trial.rule
        self.runs[rule.name] = max(progress.runs, self.runs[rule.name])
        known = self.results.get(rule.name)
        if progress.best is not None and not (known and 0 < known.actions < progress.best.acts):
            self.results[rule.name] = result_of(rule.name, rule.line, progress.best)
        known_rules = self._tried | self.results.keys()
        has_untried = any(other.name not in known_rules for other in self._waiting)
        is_long = self._clock() - trial.began_s > FIRST_S
        if has_untried and is_long and rule.name != self._preferred:
            job.stop()
            del self._trials[job]
            self._tried.add(rule.name)
            self._waiting.append(rule)
            self._begin_next()
        self.changed.emit()

    def _end(self, job: BackgroundJob, news: SearchFinding | SearchFailed) -> None:
        trial = self._trials.pop(job)
        rule = trial.rule
        if isinstance(news, SearchFailed) and trial.text != self._file[0]:
            # The error can have another line number in the new version of the file.
            self._waiting.insert(0, rule)
        else:
            self.runs.pop(rule.name, None)
            self.results[rule.name] = result_of(rule.name, rule.line, news)
            self._finished.add(rule.name)
        self._begin_next()
        self.changed.emit()

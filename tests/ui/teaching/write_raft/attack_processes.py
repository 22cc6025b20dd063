"""Stand-ins for the processes that attack a student's functions, with real runs to report."""

from functools import cache

import attrs

from raftviz.teaching.write_raft.attack import Attacker
from raftviz.teaching.write_raft.attack_run import AttackRun
from raftviz.teaching.write_raft.rule_file import find_rules
from raftviz.teaching.write_raft.rule_search import RuleFinding, RuleRequest
from raftviz.tools.search.search_process import News
from raftviz.ui.base.widgets.background_job import BackgroundJob
from raftviz.ui.teaching.write_raft.attacks import Attacks

RULE = "leader_commit_index"

_HEAD = f"def {RULE}(log, replicated, current_term, commit_index):\n"
WRONG = f"{_HEAD}    return max(commit_index, replicated)\n"
RIGHT = f"""{_HEAD}    is_own = replicated > commit_index and log.term_at(replicated) == current_term
    return replicated if is_own else commit_index
"""
OTHER = "def may_vote(voted_for, candidate_id):\n    return voted_for in (0, candidate_id)\n"


def _attacker(text: str, won: AttackRun | None = None) -> Attacker:
    functions: dict = {}
    exec(text, functions)
    return Attacker(RULE, functions[RULE], won and won.script)


@cache
def harm() -> RuleFinding:
    """Return the report about ``WRONG``: Ann loses her seat."""
    run = _attacker(WRONG).replay_attacks()
    return RuleFinding(found=True, variant="none", says=run.ending, run=run)


@cache
def survival() -> RuleFinding:
    """Return the report about ``RIGHT``, in which the attack of ``harm`` fails."""
    attacker = _attacker(RIGHT, harm().run)
    attacker.replay_attacks()
    return RuleFinding(found=False, variant="none", says=attacker.praise, run=attacker.repelled)


@attrs.define(eq=False)
class FakeProcess:
    """A process whose reports a test chooses."""

    request: RuleRequest
    running: list["FakeProcess"]
    news: News | None = None

    def poll(self) -> News | None:
        news, self.news = self.news, None
        return news

    def stop(self) -> None:
        self.running.remove(self)


class Processes:
    """Starts a ``FakeProcess`` for each request of ``attacks``."""

    attacks: Attacks

    def __init__(self) -> None:
        self.running: list[FakeProcess] = []

    def begin(self, request: RuleRequest) -> FakeProcess:
        self.running.append(FakeProcess(request, self.running))
        return self.running[-1]

    @property
    def rules(self) -> list[str]:
        return [process.request.rule for process in self.running]

    def save(self, text: str, *, is_typed: bool = False) -> None:
        self.attacks.set_code(text, "raft.py", find_rules(text, "raft.py"), is_typed=is_typed)

    def report(self, news: News, rule: str = RULE) -> None:
        self.running[self.rules.index(rule)].news = news
        for job in self.attacks.findChildren(BackgroundJob):
            job.look()

    def attack(self, text: str, news: News) -> None:
        """Type a function, attack it, and let the process report."""
        self.save(text, is_typed=True)
        self.attacks.attack(RULE)
        self.report(news)

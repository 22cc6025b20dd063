"""Golden files: traces and texts for people to read and tests to compare.

After a change that is meant to change them, run ``python -m tests.golden.regenerate``, and read the
diff before you commit it.
"""

from pathlib import Path

from raftviz.core.scenario.runner import ScenarioRunner
from raftviz.core.scenario.trace_text import trace_lines
from raftviz.files.scenario_files import read_scenario

GOLDEN = ("leader-crashes", "split-vote")

FOLDER = Path(__file__).resolve().parent


def golden_path(name: str) -> Path:
    """Return the path of a golden file."""
    return FOLDER / f"{name}.txt"


def trace_of(name: str) -> str:
    """A shipped scenario, played and told."""
    player = ScenarioRunner(read_scenario(name))
    player.play()
    return "".join(f"{line}\n" for line in trace_lines(player.history.root))


def main() -> None:
    """Write all of them."""
    from tests.compat.quotable_words import extended_record
    from tests.core.explain.explained_run import explanations
    from tests.core.reason_words.reason_forms import reason_forms
    from tests.core.reason_words.told_runs import told_runs
    from tests.core.scenario.invalid_scenarios import messages
    from tests.core.sim.secrecy.rule_table import rule_table

    texts = {name: trace_of(name) for name in GOLDEN}
    texts |= {
        "explanations": explanations(),
        "quotable-words": extended_record(),
        "reasons": reason_forms(),
        "scenario-errors": messages(),
        "secrecy": rule_table(),
        "told-runs": told_runs(),
    }
    for name, text in texts.items():
        golden_path(name).write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main()

"""The sentences about the actions in which two branches differ."""

from raftviz.core.compare.event_differences import ComparedBranch, Comparison
from raftviz.core.sim.units import ms
from raftviz.ui.panels.compare.difference_summary import Sides
from raftviz.ui.panels.compare.difference_text import divergence_text, steps
from tests.core.session.sample_runs import played

SIDES = Sides("main", "other")
HEAL = "run 20ms; heal"


def compared(*scripts: str) -> Comparison:
    """Compare two runs that continue differently after a partition at 100 ms."""
    start = "raft 1; cluster 3; timeout S1; run 100ms; partition S2"
    runs = (played(f"{start}; {script}; run 50ms".replace("; ", "\n")) for script in scripts)
    comparison = Comparison(*(ComparedBranch(run.history, run.branch) for run in runs))
    comparison.read(ms(150))
    return comparison


def divergence(left: str, right: str) -> str:
    return str(divergence_text(compared(left, right), SIDES))


def test_an_action_of_both_branches_has_both_times() -> None:
    assert divergence(HEAL, "crash S3; run 30ms; heal").endswith(
        "Only in “other”: crash S3. In both branches, at different times: heal the network "
        "(at 120.00 ms in “main” and at 130.00 ms in “other”)."
    )


def test_branches_can_diverge_only_by_the_time_of_an_action() -> None:
    text = divergence("crash leader", "run 30ms; crash S1")
    assert (text.count("crash S1"), text.count("Only in")) == (1, 0)


def test_an_action_at_another_time_does_not_hide_an_action_of_one_branch() -> None:
    assert "Only in “main”: crash S1." in divergence(f"{HEAL}; crash S1", "crash S3; heal")


def test_an_action_that_one_branch_has_more_often_is_told_so() -> None:
    write = "request x=1 to S1"
    assert "More often in “main”" in divergence(f"{write}; run 20ms; {write}", f"{write}; crash S3")


def test_the_list_of_causes_knows_that_both_branches_have_an_action() -> None:
    comparison = compared(HEAL, "crash S3; run 30ms; heal")
    index = next(at for at in range(len(comparison)) if comparison.time_us(at) == ms(120))
    link = next(steps(comparison, SIDES, index)).link
    assert str(link) == "In “other”, this action was performed at 130.00 ms."

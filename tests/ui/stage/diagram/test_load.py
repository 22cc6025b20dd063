"""The diagram draws what a load changes, and not each of its attempts."""

from tests.ui.stage.diagram.drafts import draft_after


def marked_lanes(draft):
    return [(mark.lane, mark.kind) for mark in draft.marks if mark.lane]


def test_rejected_and_lost_requests_of_a_load_add_no_marks():
    script = "crash S1\ncrash S2\n{}run 1s\n"
    quiet, loaded = (draft_after(script.format(load)) for load in ("", "load 50\n"))

    assert marked_lanes(loaded) == marked_lanes(quiet)

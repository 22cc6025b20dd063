"""Lets real time pass for a stage, without waiting."""

from raftviz.ui.stage.widget import Stage
from tests.ui.user import ManualClock


def pass_real_time(stage: Stage, clock: ManualClock, passed_ms: float) -> None:
    """Advance the clock. The stage gets another frame only if it has asked for one."""
    clock.now_s += passed_ms / 1000
    timer = stage.motion._timer
    if timer.isActive():
        timer.stop()
        timer.timeout.emit()

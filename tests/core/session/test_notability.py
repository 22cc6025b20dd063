"""How notable an event is. Auto speed and the search ask this for each event, so it must cost little."""

from msgspec.structs import asdict, replace

from raftviz.core.session.notability import Notability, notability
from raftviz.core.sim.partial_state import PartlyKnownHost
from raftviz.raft.reasons import HEAR_HEARTBEAT, SEND_HEARTBEAT, WIN_ELECTION
from tests.core.session.stepped_runs import led
from tests.work_counter import work_of


def test_the_arrival_of_a_heartbeat_skips_the_comparisons_that_a_timeout_needs():
    session = led()
    session.advance_to(session.time_us + 200_000)
    records = [*session.branch.records_before(session.count)]
    arrival = next(record for record in records if record.has(HEAR_HEARTBEAT))
    timeout = next(record for record in records if record.has(SEND_HEARTBEAT))
    assert work_of(lambda: notability(arrival)) < 0.75 * work_of(lambda: notability(timeout))


def test_a_new_role_is_notable_in_a_recording_without_logs_and_reasons():
    win = next(record for record in led().branch.records() if record.has(WIN_ELECTION))
    hosts = win.before, win.after
    before, after = (PartlyKnownHost(**asdict(host), unknown=frozenset({"log"})) for host in hosts)
    assert notability(replace(win, before=before, after=after, because=())) is Notability.CHANGE

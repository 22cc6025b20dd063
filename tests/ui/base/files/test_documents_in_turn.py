"""A document opens in the same way after any other document."""

from itertools import pairwise, product

import pytest

from raftviz.core.scenario.fingerprint import trace_hash
from raftviz.core.session.session import Session
from raftviz.core.sim.settings import Settings
from raftviz.files.session_file import SessionFile
from raftviz.resources import lesson_path
from raftviz.ui.stage.model.frame import still_frame
from raftviz.ui.stage.ring.frames import cluster_picture
from tests.extras.report.sample_logs import IDS, write_etcd_logs
from tests.ui.user import quiet_session


def in_every_order(kinds: list[str]) -> list[str]:
    """Return a shortest sequence in which each kind follows each kind (a de Bruijn sequence)."""
    order = []
    for at, kind in enumerate(kinds):
        order += [kind, *(other_kind for later in kinds[at + 1 :] for other_kind in (kind, later))]
    return [*order, kinds[0]]


@pytest.mark.long
def test_each_kind_of_document_opens_after_each_other_kind(shared_window, qtbot, clone, tmp_path):
    person = shared_window.open(Session.of_settings(Settings()))
    window, standard = person.window, {"S1", "S2", "S3"}
    saved = tmp_path / "saved.raft"
    filed = SessionFile(quiet_session())
    list(filed.writing())
    filed.save(saved)
    documents = {
        "scenario": ([clone / "assets/scenarios/quiet-cluster.raft"], standard),
        "session": ([saved], standard),
        "recording": ([clone / "assets/traces/two-leaders.jsonl"], {"alpha", "beta", "gamma"}),
        "logs": (write_etcd_logs(tmp_path), set(IDS)),
        "page": ([clone / "assets/lost-entry.html"], standard),
        "lesson": ([clone / "lessons/course/03-a-leader-falls.md"], standard),
        "final test": (["final-test-1"], standard),
        "plan": ([lesson_path("classes", "class-of-45-minutes.plan.md")], standard),
    }
    order, first = in_every_order([*documents]), {}
    assert set(pairwise(order)) == set(product(documents, repeat=2))

    for previous, kind in pairwise([None, *order]):
        paths, names = documents[kind]
        before = person.session
        window.filing.let_go()
        window.statusBar().clearMessage()
        if kind == "final test":
            window.lessons.open(*paths)
        else:
            window.opener.open_paths([str(path) for path in paths])
        qtbot.waitUntil(lambda before=before: person.session is not before or bool(person.status))

        session = person.session
        picture = cluster_picture(still_frame(session.moment), (900.0, 700.0))
        shown = {sign.face.name for sign in picture.servers}
        assert session is not before, f"{kind} after {previous}: {person.status}"
        assert names <= shown, f"{kind} after {previous}"
        opened = (session.title, trace_hash(session.history), person.status)
        assert first.setdefault(kind, opened) == opened, f"{kind} after {previous}"

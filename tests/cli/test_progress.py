"""Work that can take long shows its progress in a terminal."""

import pytest
import tqdm

from raftviz import Simulation
from raftviz.system import progress_bar
from tests.cli.command_line import raftviz

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("qapp")]

LESSON = "---\ntitle: Look\nservers: 3\nseed: 1\n---\n# Start\nLook at [S1](card:S1).\n"


@pytest.fixture
def bars(monkeypatch, tmp_path):
    """The words of all progress bars, if even short work has one."""
    words, create = [], tqdm.tqdm.__init__

    def recorded(bar, *work, **options):
        words.append(options.get("desc"))
        create(bar, *work, **options)

    monkeypatch.setattr(tqdm.tqdm, "__init__", recorded)
    monkeypatch.setattr(progress_bar, "_SILENT_S", 0)
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.md").write_text(LESSON)
    (tmp_path / "a.plan.md").write_text("---\ntitle: A class\n---\n\n- 2 min: **A slide**\n")
    return words


@pytest.mark.parametrize(
    ("command", "words"),
    [
        ("lessons check a.md", {"Checking", "Playing a"}),
        ("lessons check a.md --pictures saved", {"Saving"}),
        ("lessons handout a.md a.html", {"Writing"}),
        ("lessons handout a.plan.md a.html", {"Reading"}),
        ("lessons exam a.pdf --questions 1", {"Choosing questions"}),
        ("export a.md a.html", {"Reading", "Writing"}),
    ],
)
def test_a_command_shows_its_progress(bars, command, words):
    assert raftviz(*command.split()).exit_code == 0
    assert words <= {*bars}


def test_a_simulation_shows_its_progress(bars):
    simulation = Simulation()
    simulation.run(ms=300)
    simulation.save("a.jsonl")
    assert bars == ["Running", "Writing"]


def test_a_simulation_shows_its_progress_while_it_describes_events(bars):
    simulation = Simulation()
    simulation.run(ms=300)
    assert simulation.events
    assert bars[-1] == "Describing"


def test_a_new_branch_shows_its_progress(bars):
    simulation = Simulation()
    simulation.run(ms=300)
    bars.clear()
    simulation.branch()
    assert bars == ["Running"]

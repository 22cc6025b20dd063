"""Test the words, the output, the files and the exit codes of ``raftviz check``."""

import json
import re
import shlex
import sys
from pathlib import Path

import attrs
import pytest

from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import CheckProgress, CheckVerdict, Problem, Report
from raftviz.extras.check.report_text import rule_text
from raftviz.extras.check.transcript import Transcript
from raftviz.files.trace_files import open_recording
from raftviz.raft.variants import VARIANTS
from raftviz.teaching.rounds.topics import TOPICS
from tests.cli.command_line import raftviz
from tests.extras.check.findings import finding_in

MAPPING = '[vote_request]\ntype = "ask"\n'


@attrs.define
class FakeCheck:
    """Stands for the check, and remembers its arguments."""

    report: Report = attrs.Factory(lambda: Report(CheckVerdict.CLEAN, mapping=MAPPING))
    arguments: tuple = ()
    options: dict = attrs.Factory(dict)

    def __call__(self, target, mapping, on_progress, **options):
        self.options = options
        on_progress(CheckProgress("Trying", 1, 2))
        self.arguments = target, mapping
        return self.report


@pytest.fixture(autouse=True)
def _in_folder_with_lab(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("lab").mkdir()
    Path("lab/raft.go").touch()
    Path("raft.py").touch()


@pytest.fixture
def fake(monkeypatch):
    fake = FakeCheck()
    monkeypatch.setattr("raftviz.extras.check.check.check", fake)
    return fake


def faults(*names):
    return Report(CheckVerdict.FAULTS, tuple(map(finding_in, names)))


@pytest.mark.parametrize(
    ("words", "target"),
    [
        ("lab", Path("lab")),
        ("lab --json", Path("lab")),
        ("-- lab", ["lab"]),
        (
            "--json -- ruby --json -w *.py -- --help",
            ["ruby", "--json", "-w", "*.py", "--", "--help"],
        ),
    ],
)
def test_two_hyphens_begin_a_command(fake, words, target):
    assert raftviz("check", *words.split()).exit_code == 0
    assert fake.arguments == (target, "")


@pytest.mark.parametrize(
    ("words", "advice"),
    [
        ("", "--"),
        ("--", "--"),
        ("nothing", "nothing"),
        ("lab -- ruby", "--"),
        ("lab other", "other"),
        ("python3 raft.py", "check -- python3 raft.py"),
        ("python3 -u raft.py", "“--”"),
        ("raft.py", "lab check raft.py"),
        ("lab/raft.go", "check lab"),
        ("lab --mapping nothing.toml", "nothing.toml"),
        ("lab --save raft.py", "raft.py"),
        ("--race -- ruby", "--race"),
        ("lab --longer soon", "--longer"),
    ],
)
def test_wrong_words_get_advice_and_run_nothing(fake, words, advice):
    result = raftviz("check", "--json", *words.split())
    data = json.loads(result.stdout)
    assert (result.exit_code, data["verdict"], data["findings"]) == (2, "not_understood", [])
    assert advice in result.stderr
    assert advice in data["problems"][0]["sentence"]
    assert fake.arguments == ()


@pytest.mark.parametrize(("verdict", "code"), [("clean", 0), ("faults", 1), ("not_understood", 2)])
def test_the_verdict_gives_the_exit_code(fake, verdict, code):
    fake.report = Report(CheckVerdict(verdict))
    result = raftviz("check", "lab", "--json")
    assert (json.loads(result.stdout)["verdict"], result.exit_code) == (verdict, code)
    assert result.stderr == ""


def test_json_has_the_promised_keys(fake):
    fake.report = faults("vote-twice")
    [finding] = json.loads(raftviz("check", "lab", "--json").stdout)["findings"]
    assert (finding["rule"], finding["severity"]) == ("vote-once", "safety")
    assert finding["sentence"] == finding_in("vote-twice").sentence


def test_json_has_a_verdict_for_each_part(fake):
    parts = json.loads(raftviz("check", "lab", "--json").stdout)["parts"]
    assert parts == dict.fromkeys(["elections", "log", "persistence", "snapshots"], "not_checked")


@pytest.mark.parametrize(("text", "seconds"), [("90", 90), ("1.5s", 1.5), ("2min", 120)])
def test_longer_takes_a_duration(fake, text, seconds):
    raftviz("check", "lab", "--longer", text)
    assert fake.options["longer_s"] == seconds


def test_race_turns_the_detector_on(fake):
    raftviz("check", "lab", "--race")
    assert fake.options["detects_races"]


def test_a_finding_without_messages_has_no_rule_and_no_recording(fake):
    finding = attrs.evolve(finding_in("gap"), transcript=Transcript(3, 1, 0, ()))
    fake.report = Report(CheckVerdict.FAULTS, (finding,))
    result = raftviz("check", "lab", "--save", "runs")
    assert finding.sentence in result.stdout
    assert rule_text(finding) not in result.stdout
    assert not Path("runs").exists()


def test_a_finding_names_its_topic_of_practice(fake):
    fake.report = faults("vote-twice")
    assert TOPICS["one-vote"].title in raftviz("check", "lab").stdout


def test_only_save_writes_files(fake):
    fake.report = attrs.evolve(faults("vote-twice"), mapping=MAPPING)
    before = sorted(Path().rglob("*"))
    raftviz("check", "lab", "--show-mapping")
    assert sorted(Path().rglob("*")) == before


def test_each_finding_is_saved_as_a_recording(fake):
    fake.report = faults("vote-twice", "gap")
    data = json.loads(raftviz("check", "lab", "--save", "new/runs", "--json").stdout)
    for finding in data["findings"]:
        assert finding["title"] in open_recording(finding["recording"]).title
    assert len([*Path("new/runs").iterdir()]) == 2


@pytest.mark.slow
def test_the_printed_commands_export_a_page_and_find_a_counterexample(fake):
    fake.report = faults("vote-for-shorter-log")
    text = raftviz("check", "lab", "--save", "runs").stdout.replace("\\", "/")
    export, search = map(shlex.split, re.findall(r"raftviz ((?:export|search) .*)", text))
    assert raftviz(*export).exit_code == 0
    assert raftviz(*search, "--jobs", "1").exit_code == 0
    assert Path(export[-1]).is_file()
    assert Path(search[-1]).is_file()


def test_a_bug_without_a_counterexample_gets_its_effect_in_words(fake):
    fake.report = faults("timer-after-refusal")
    text = raftviz("check", "lab").stdout
    assert VARIANTS["timer_reset_by_anyone"].slowdown in text
    assert "search" not in text


def test_a_refusal_before_the_check_is_json_too(fake):
    Path("lab/gap.jsonl").write_text("mine", "utf-8")
    result = raftviz("check", "lab", "--save", "lab", "--json")
    assert (json.loads(result.stdout)["verdict"], fake.arguments) == ("not_understood", ())


def test_another_file_is_kept_and_the_report_is_still_printed(monkeypatch):
    def check(*_, **__):
        Path("lab/gap.jsonl").write_text("mine", "utf-8")
        return faults("gap")

    monkeypatch.setattr("raftviz.extras.check.check.check", check)
    result = raftviz("check", "lab", "--save", "lab", "--json")
    assert (result.exit_code, json.loads(result.stdout)["verdict"]) == (2, "faults")
    assert Path("lab/gap.jsonl").read_text("utf-8") == "mine"


def test_the_mapping_file_can_be_in_utf_16(fake):
    Path("mapping.toml").write_bytes(MAPPING.encode("utf-16"))
    raftviz("check", "lab", "--mapping", "mapping.toml")
    assert fake.arguments[1] == MAPPING


def test_the_mapping_is_printed_on_request(fake):
    assert MAPPING not in raftviz("check", "lab").stdout
    assert MAPPING in raftviz("check", "lab", "--show-mapping").stdout


def test_the_draft_is_printed_if_the_messages_are_not_understood(fake):
    problem = Problem(Trouble.NOT_UNDERSTOOD, "Which field is the term?")
    fake.report = Report(CheckVerdict.NOT_UNDERSTOOD, problems=(problem,), mapping=MAPPING)
    text = raftviz("check", "lab").stdout
    assert MAPPING in text
    assert "--mapping" in text


def test_a_program_that_ends_at_once_is_reported_with_its_last_lines():
    result = raftviz("check", "--json", "--", sys.executable, "-c", "raise SystemExit('no disk')")
    [problem] = json.loads(result.stdout)["problems"]
    assert result.exit_code == 2
    assert "no disk" in problem["lines"]

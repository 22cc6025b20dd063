"""Tests of exported pictures, and of the stops of slides as pages."""

import re
from pathlib import Path
from xml.etree import ElementTree as ET

import attrs
import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QImage
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel

from raftviz.cli.run_source import RunSource
from raftviz.core.session.session import Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.settings import Settings
from raftviz.raft.sentences import paragraph
from raftviz.ui.base.theme import missing_font
from raftviz.ui.base.theme.theme import LIGHT, PROJECTOR, Theme
from raftviz.ui.base.widgets.save_dialog import CANNOT_WRITE
from raftviz.ui.stage.diagram.drawing.glyphs import ONLY_THE_END
from raftviz.ui.stage.diagram.layout.sheet import DiagramSheet
from raftviz.ui.teaching.export.animation import SIZE, AnimationPicture
from raftviz.ui.teaching.export.diagram_picture import (
    MAX_WIDTH,
    NOTHING_TO_DRAW,
    SHOWS_ONLY_END,
    period_sheet,
)
from raftviz.ui.teaching.export.dialog import ExportDialog
from raftviz.ui.teaching.export.export_form import ExportForm, RecordingForm
from raftviz.ui.teaching.export.picture import PICTURE_SIZE, PicturePainter
from raftviz.ui.teaching.export.saving import save_animation
from raftviz.ui.teaching.lessons.handouts.handout import ask_for_class_handout
from raftviz.ui.teaching.lessons.handouts.handout_content import HandoutPart
from tests.cli.command_line import raftviz
from tests.ui.base.files.file_dialogs import choose_file, file_dialog, type_file
from tests.ui.user import Person, SharedWindow

pytestmark = pytest.mark.usefixtures("qapp")

PLAN = """---
title: Monday
---

- 1 min: **An election**

  ```{moment}
  scenario: own
  at: 0 ms
  until: any_leader
  ```

  ```{predict} Who will lead?
  answer: leader
  until: any_leader
  ```
- 1 min: Only a text.
- 1 min: **The start**

  ```{moment}
  scenario: own
  at: 0 ms
  to: 0 ms
  ```
"""


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    scenario = "raft 1\ncluster 3 seed=5\ntimeout S1\nrun 50ms\nrequest x=7\nrun 100ms\n"
    Path("own.raft").write_text(scenario, encoding="utf-8")
    Path("a.plan.md").write_text(PLAN, encoding="utf-8")


def exported(command: str) -> bytes:
    result = raftviz("export", *command.split())
    assert result.exit_code == 0, result.stderr
    return Path(command.split()[1]).read_bytes()


def add_to_scenario(text: str) -> None:
    with Path("own.raft").open("a", encoding="utf-8") as file:
        file.write(text)


def add_writes(count: int) -> None:
    add_to_scenario("".join(f"request y={value}\nrun 60ms\n" for value in range(count)))


def whole_run_sheet(size: tuple[int, int] | None = None) -> DiagramSheet:
    session = RunSource.of(["own.raft"]).session()
    session.go_to_end()
    return period_sheet(session, 0, session.time_us, LIGHT, size)


def texts_of(svg: bytes) -> list[str]:
    return [element.text or "" for element in ET.fromstring(svg).findall(".//{*}text")]


def page_sizes(pdf: bytes) -> list[tuple[float, ...]]:
    boxes = re.findall(rb"/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]", pdf)
    return [tuple(map(float, box)) for box in boxes]


def test_an_svg_has_the_ring_and_the_logs_as_text_but_no_link() -> None:
    svg = exported("own.raft a.svg")
    texts = texts_of(svg)
    assert texts.count("x=7") >= 3
    assert texts.count("S2") >= 2
    assert "Why?" not in "".join(texts)
    assert b"<image" not in svg


def test_a_picture_of_the_logs_names_each_server_once() -> None:
    assert texts_of(exported("own.raft a.svg --logs-only")).count("S2") == 1


@pytest.mark.parametrize(("theme", "smallest"), [(LIGHT, 12), (PROJECTOR, 18)])
def test_a_long_sentence_stays_readable(theme: Theme, smallest: int) -> None:
    ((_, font, _),) = PicturePainter(theme, (1000, 520)).caption("word " * 120)
    assert font.pixelSize() >= smallest


def test_a_usual_sentence_leaves_most_room_to_the_stage() -> None:
    lines = PicturePainter(LIGHT, (1000, 520)).caption(paragraph("word " * 14, "word " * 26))
    assert sum(height for _, _, height in lines) <= 70


def test_only_the_first_sentence_is_bold() -> None:
    lines = PicturePainter(LIGHT, (1000, 520)).caption(paragraph("A.", "B.", "C."))
    assert [(text, font.bold()) for text, font, _ in lines] == [("A.", True), ("B. C.", False)]


def test_a_picture_shows_the_chosen_time() -> None:
    assert "x=7" not in texts_of(exported("own.raft a.svg --at 40"))


def test_a_pdf_is_one_cropped_page_without_pixels() -> None:
    pdf = exported("own.raft a.pdf")
    ((width, height),) = page_sizes(pdf)
    assert height < width < 0.75 * PICTURE_SIZE[0] + 12
    assert b"/Subtype /Image" not in pdf


def test_a_png_has_the_colors_of_the_theme() -> None:
    image = QImage.fromData(exported("own.raft a.png --theme dark"))
    assert image.width() > PICTURE_SIZE[0]
    assert image.pixelColor(0, 0).lightness() < 100


@pytest.mark.parametrize(("times", "has_entry"), [("--to 40", False), ("--from 50", True)])
def test_a_diagram_shows_the_chosen_period(times: str, has_entry: bool) -> None:
    texts = texts_of(exported(f"own.raft a.svg --diagram {times}"))
    assert ("x=7" in texts, "vote? term 1" in texts) == (has_entry, not has_entry)


def test_the_svg_of_a_diagram_describes_its_events() -> None:
    assert "x=7" in ET.fromstring(exported("own.raft a.svg --diagram")).findtext("{*}desc")


def test_a_diagram_has_the_chosen_width_and_theme() -> None:
    image = QImage.fromData(exported("own.raft a.png --diagram --theme dark --size 1200x480"))
    assert image.width() == pytest.approx(2 * 1200, rel=0.05)
    assert image.pixelColor(0, 0).lightness() < 100


@pytest.mark.slow
def test_the_diagram_of_a_long_run_is_one_picture_of_the_chosen_size() -> None:
    pdf = exported("storm a.pdf --diagram --size 1200x480")
    ((width, height),) = re.findall(rb"/MediaBox \[0 0 ([\d.]+) ([\d.]+)\]", pdf)
    assert pdf.count(b"/Type /Page\n") == 1
    assert float(width) / float(height) == pytest.approx(1200 / 480, rel=0.1)


def test_the_pdf_of_a_diagram_has_no_pixels() -> None:
    assert b"/Subtype /Image" not in exported("own.raft a.pdf --diagram")


def test_a_short_diagram_has_the_width_of_a_picture() -> None:
    session = RunSource.of(["own.raft"]).session()
    session.go_to_end()
    assert period_sheet(session, 50_000, 150_000, LIGHT).width == PICTURE_SIZE[0]


@pytest.mark.slow
def test_a_diagram_grows_instead_of_beginning_later() -> None:
    add_writes(12)
    assert whole_run_sheet(PICTURE_SIZE).is_cut
    assert whole_run_sheet().is_whole


@pytest.mark.slow
def test_a_grown_diagram_has_room_to_spare() -> None:
    add_writes(7)
    width = whole_run_sheet().width
    assert width < MAX_WIDTH
    assert whole_run_sheet((round(0.8 * width), PICTURE_SIZE[1])).is_whole


def test_the_help_states_the_largest_width_of_a_diagram() -> None:
    assert str(MAX_WIDTH) in raftviz("export", "--help").stdout


@pytest.mark.slow
def test_the_diagram_of_figure_8_is_whole() -> None:
    assert ONLY_THE_END not in texts_of(exported("figure-8-moves a.svg --diagram"))


@pytest.mark.slow
def test_a_diagram_finds_the_events_before_many_heartbeats() -> None:
    add_to_scenario("run 10s\n")
    assert "vote? term 1" in texts_of(exported("own.raft a.svg --diagram"))


@pytest.mark.parametrize("option", ["", "--diagram"])
def test_each_text_of_an_svg_has_a_generic_font(option: str) -> None:
    texts = ET.fromstring(exported(f"own.raft a.svg {option}")).findall(".//{*}text")
    last_fonts = {text.attrib["font-family"].split(", ")[-1] for text in texts}
    assert last_fonts - {"monospace"} == {"sans-serif"}


@pytest.mark.parametrize("options", [(), ("--diagram",)])
@pytest.mark.parametrize(("value", "is_missing"), [("票", True), ("1", False)])
def test_a_picture_names_its_missing_font(options, value, is_missing, monkeypatch) -> None:
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    add_to_scenario(f"request y={value}\nrun 60ms\n")
    result = raftviz("export", "own.raft", "a.png", *options)
    assert (result.exit_code, "Noto Sans CJK" in result.stderr) == (0, is_missing)


@pytest.mark.slow
@pytest.mark.parametrize(("value", "has_more_checks"), [("票", True), ("1", False)])
def test_an_animation_checks_fonts_between_its_ends_only_for_new_letters(
    value, has_more_checks, monkeypatch
):
    checked = []
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    monkeypatch.setattr(PicturePainter, "font_warning", lambda _, page: checked.append(page) or "")
    run = f"raft 1\ncluster 3\ntimeout S1\nat 50ms request y={value} to S1\nat 80ms\n"
    Path("own.raft").write_text(run, encoding="utf-8")
    assert raftviz("export", "own.raft", "a.gif", "--from", "40").exit_code == 0
    assert (len(checked) > 2) == has_more_checks


@pytest.mark.slow
@pytest.mark.parametrize(
    "command",
    [
        "export own.raft a.gif --from 150 --to 170",
        "export a.plan.md a.pdf --stops --step 3",
        "lessons handout a.plan.md a.pdf",
        "lessons handout a.plan.md a.html",
        "screenshot a.png --session own.raft",
    ],
)
@pytest.mark.parametrize(("value", "is_missing"), [("票", True), ("1", False)])
def test_each_export_names_the_font_that_a_log_needs(command, value, is_missing, monkeypatch):
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    add_to_scenario(f"request y={value}\nrun 60ms\n")
    plan = PLAN.replace("0 ms\n  to: 0 ms", "200 ms\n  to: 200 ms")
    Path("a.plan.md").write_text(plan, encoding="utf-8")
    result = raftviz(*command.split())
    assert (result.exit_code, "Noto Sans CJK" in result.stderr) == (0, is_missing)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "is_painted"),
    [
        ("export a.plan.md a.pdf --stops --step 3", True),
        ("lessons handout a.plan.md a.pdf", True),
        ("lessons handout a.plan.md a.html", False),
        ("lessons exam a.pdf --title 座席 --groups 1", True),
    ],
)
def test_a_title_needs_a_font_only_if_raftviz_paints_it(command, is_painted, monkeypatch) -> None:
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    Path("a.plan.md").write_text(PLAN.replace("The start", "座席"), encoding="utf-8")
    result = raftviz(*command.split())
    assert (result.exit_code, "Noto Sans CJK" in result.stderr) == (0, is_painted)


def test_an_emoji_needs_its_own_font(monkeypatch) -> None:
    monkeypatch.setattr(missing_font, "can_draw", str.isascii)
    assert "Noto Color Emoji" in missing_font.missing_font_message("S1 → ✓ ✅")


def test_a_png_is_printed_as_wide_as_the_svg() -> None:
    image = QImage.fromData(exported("own.raft a.png --diagram"))
    width = ET.fromstring(exported("own.raft a.svg --diagram")).attrib["width"]
    png_mm = 1_000 * image.width() / image.dotsPerMeterX()
    assert png_mm == pytest.approx(float(width.removesuffix("mm")), abs=1)


def test_the_visible_letters_of_an_svg_need_no_font() -> None:
    svg = ET.fromstring(exported("own.raft a.svg --diagram"))
    texts = svg.findall(".//{*}text")
    assert {text.attrib["fill-opacity"] for text in texts} == {"0"}
    assert len(svg.findall(".//{*}use/..")) == len(texts)


@pytest.mark.slow
def test_the_diagram_of_a_long_period_shows_its_end_and_says_so() -> None:
    add_writes(50)
    assert SHOWS_ONLY_END in raftviz("export", "own.raft", "a.svg", "--diagram").stderr
    assert {ONLY_THE_END, "y=49"} <= {*texts_of(Path("a.svg").read_bytes())}


def test_a_diagram_omits_the_events_that_a_question_hides(monkeypatch: pytest.MonkeyPatch) -> None:
    session = RunSource.of(["own.raft"]).session()
    session.seek(40_000)
    asked = attrs.evolve(session.moment, secrecy=session.moment.secrecy.with_open_question)
    monkeypatch.setattr(Session, "moment", asked)
    (panel,) = period_sheet(session, 0, 150_000, LIGHT).panels
    assert max(panel.places.xs) < asked.count < len(session.branch)


def test_an_animation_has_no_link() -> None:
    picture = AnimationPicture(SIZE, LIGHT)
    shown = [label.text() for label in picture.findChildren(QLabel) if label.isVisibleTo(picture)]
    assert not any("Why?" in text for text in shown)


@pytest.mark.slow
def test_each_stop_is_a_page_of_the_same_size() -> None:
    first, last, whole = (
        page_sizes(exported(f"a.plan.md a.pdf --stops {step}"))
        for step in ("--step 1", "--step 3", "")
    )
    assert len(first) > len(last) == 1
    assert len(whole) == len(first) + 2
    assert len(set(whole)) == 1


def test_the_stop_at_a_question_asks_it_and_hides_conclusions() -> None:
    _, (asking, *_, answered) = RunSource.of(["a.plan.md"], step=1).lesson.stop_pages()
    assert (asking.title, asking.question, asking.answer) == ("An election", "Who will lead?", "")
    assert answered.answer in asking.choices
    assert asking.sides[0].moment.secrecy.hides_conclusions
    assert not answered.sides[0].moment.secrecy.hides_conclusions


@pytest.mark.parametrize(
    ("command", "words"),
    [
        ("own.raft a.pdf --stops", "class plan"),
        ("a.plan.md a.svg --stops", ".pdf"),
        ("a.plan.md a.pdf --stops --at 3", "--at"),
        ("a.plan.md a.pdf --stops --step 2", "cluster"),
        ("a.plan.md a.pdf", "--step"),
        ("own.raft a.png --to 3", "--at"),
        ("own.raft a.gif --at 3", "--from"),
        ("own.raft a.gif --logs-only", ".svg"),
        ("own.raft a.svg --detail disk", "disks"),
        ("own.raft a.gif --diagram", ".svg"),
        ("own.raft a.svg --diagram --at 3", "--from"),
        ("own.raft a.svg --diagram --logs-only", "--logs-only"),
        ("a.plan.md a.pdf --diagram --stops", "--stops"),
        ("own.raft a.svg --diagram --from 9 --to 3", "--to"),
        ("own.raft a.svg --diagram --from 900", "150 ms"),
        ("own.raft a.svg --diagram --from 300 --to 400", NOTHING_TO_DRAW),
    ],
)
def test_options_that_do_not_fit_write_nothing(command: str, words: str) -> None:
    result = raftviz("export", *command.split())
    assert result.exit_code == 2
    assert words in result.stderr
    assert not Path(command.split()[1]).exists()


@pytest.mark.slow
class TestTheWindow:
    @pytest.fixture
    def person(self, shared_window: SharedWindow) -> Person:
        return shared_window.open(Session.of_settings(Settings(seed=4)))

    @pytest.fixture
    def dialog(self, person: Person) -> ExportDialog:
        person.window.command_actions["export-dialog"].trigger()
        return QApplication.activeModalWidget()

    def save_svg(self, person: Person, dialog: ExportDialog, path: Path) -> None:
        dialog.save.click()
        file_dialog(person).selectNameFilter(file_dialog(person).nameFilters()[1])
        choose_file(person, path)

    def test_enter_copies_the_picture_of_the_preview(self, dialog: ExportDialog) -> None:
        shown = dialog.preview.image
        QTest.keyClick(dialog, Qt.Key.Key_Return)
        copied = QApplication.clipboard().image()
        QApplication.clipboard().clear()
        assert not shown.isNull()
        assert copied == shown

    @pytest.mark.usefixtures("dialog")
    def test_a_cluster_that_has_not_started_is_shown_with_its_first_leader(self, person) -> None:
        assert leader_of(person.session.moment.state.hosts) is not None

    def test_only_the_options_of_the_chosen_kind_are_visible(self, dialog: ExportDialog) -> None:
        dialog.kinds["recording"].click()
        forms = [type(form) for form in dialog.findChildren(ExportForm) if form.isVisible()]
        dialog.reject()
        assert forms == [RecordingForm]

    def test_a_recording_has_the_chosen_format(self, person: Person, dialog: ExportDialog) -> None:
        dialog.kinds["recording"].click()
        dialog.form.format.setCurrentIndex(1)
        dialog.save.click()
        type_file(person, Path("mine").absolute())
        assert Path("mine.shiviz").exists()

    def test_a_name_without_a_suffix_gets_the_chosen_format(self, person, dialog, tmp_path) -> None:
        self.save_svg(person, dialog, tmp_path / "mine")
        assert "S5" in texts_of((tmp_path / "mine.svg").read_bytes())

    def test_an_option_saves_only_the_logs(self, person, dialog, tmp_path) -> None:
        dialog.form.contents.setCurrentIndex(1)
        self.save_svg(person, dialog, tmp_path / "mine")
        assert texts_of((tmp_path / "mine.svg").read_bytes()).count("S5") == 1

    @pytest.mark.parametrize("is_whiteboard", [True, False])
    def test_a_picture_offers_to_omit_its_ring(self, person, is_whiteboard):
        if is_whiteboard:
            person.window.command_actions["whiteboard"].trigger()
        person.window.command_actions["export-dialog"].trigger()
        assert QApplication.activeModalWidget().form.contents.isVisible()

    def test_a_diagram_can_be_saved(self, person, dialog, tmp_path) -> None:
        dialog.kinds["diagram"].click()
        self.save_svg(person, dialog, tmp_path / "mine")
        assert "vote? term 1" in texts_of((tmp_path / "mine.svg").read_bytes())

    def test_the_preview_names_a_missing_font(self, shared_window, monkeypatch) -> None:
        monkeypatch.setattr(missing_font, "can_draw", str.isascii)
        add_to_scenario("request y=票\nrun 60ms\n")
        session = RunSource.of(["own.raft"]).session()
        session.go_to_end()
        shared_window.open(session).window.command_actions["export-dialog"].trigger()
        dialog = QApplication.activeModalWidget()
        dialog.kinds["diagram"].click()
        assert "Noto Sans CJK" in dialog.form.note.text()

    @pytest.fixture
    def without_font(self, shared_window, monkeypatch) -> Person:
        monkeypatch.setattr(missing_font, "can_draw", str.isascii)
        add_to_scenario("request y=票\nrun 60ms\n")
        session = RunSource.of(["own.raft"]).session()
        session.go_to_end()
        return shared_window.open(session)

    def test_a_copied_picture_names_a_missing_font(self, without_font) -> None:
        without_font.window.command_actions["copy-picture"].trigger()
        QApplication.clipboard().clear()
        assert "Noto Sans CJK" in without_font.status

    def test_a_saved_animation_names_a_missing_font(self, without_font, qtbot, tmp_path) -> None:
        save_animation(without_font.window.context, [200_000], LIGHT)
        choose_file(without_font, tmp_path / "a.gif")
        qtbot.waitUntil(lambda: "Noto Sans CJK" in without_font.status)

    def test_a_saved_handout_names_a_missing_font(self, without_font, qtbot, tmp_path) -> None:
        ask_for_class_handout(without_font.window.context, "A", [HandoutPart("票?", None)])
        choose_file(without_font, tmp_path / "a.pdf")
        qtbot.waitUntil(lambda: "Noto Sans CJK" in without_font.status)

    def test_a_picture_is_not_saved_as_jpg(self, person, dialog, tmp_path) -> None:
        self.save_svg(person, dialog, tmp_path / "mine.jpg")
        assert QApplication.activeModalWidget().question == CANNOT_WRITE.format(".jpg")
        assert not [*tmp_path.glob("mine*")]

    def test_an_empty_diagram_cannot_be_saved(self, dialog: ExportDialog) -> None:
        dialog.kinds["diagram"].click()
        dialog.form.end.setValue(1)
        assert not dialog.save.isEnabled()

    def test_an_added_suffix_replaces_no_file(self, person, dialog, tmp_path) -> None:
        (tmp_path / "v1.2.svg").write_bytes(b"mine")
        self.save_svg(person, dialog, tmp_path / "v1.2")
        assert (tmp_path / "v1.2.svg").read_bytes() == b"mine"

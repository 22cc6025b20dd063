"""Pages of a PDF file, and pictures, are slides."""

import subprocess
import sys
from pathlib import Path

import psutil
import pytest
from PIL import Image

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.slides import class_plan, slide_pictures
from raftviz.teaching.slides.class_plan import MAX_SLIDES, Slide, read_plan
from raftviz.teaching.slides.needed_files import place_in
from raftviz.teaching.slides.plan_check import check_plan, picture_warnings
from raftviz.teaching.slides.prepared_slide import SlideError
from raftviz.teaching.slides.slide_pictures import SlidePicture, page_titles, picture_link
from tests.cli.command_line import raftviz
from tests.teaching.slides.sample_decks import COLORS, ENCRYPTED, write_deck

TEXT_FIELD = "/FT /Tx /DA (/F 400 Tf 0 g)"


def plan_of(text: str) -> bytes:
    return f"---\ntitle: Class\n---\n\n{text}\n".encode()


def slide_of(text: str) -> Slide:
    (slide,) = read_plan(plan_of(text)).slides
    return slide


def shown(link: str, folder: Path, size: tuple[int, int] = (64, 64)) -> Image.Image:
    return SlidePicture.find(link, folder).rendered(size)


def middle(image: Image.Image) -> object:
    return image.getpixel((image.width // 2, image.height // 2))


class TestThePlan:
    def test_a_picture_has_a_title_and_a_note(self) -> None:
        slide = slide_of("- 2 min: ![Logs](deck.pdf#page=3) Ask (briefly) about a.pdf)")
        assert (slide.title, slide.picture) == ("Logs", "deck.pdf#page=3")
        assert slide.note == "Ask (briefly) about a.pdf)"

    @pytest.mark.parametrize(
        "name",
        ["my deck (1).pdf", "Übung #3.PDF", "100%20 [a].pdf", "a.pdf) b.pdf", "a#page=1.pdf"],
    )
    def test_a_written_link_finds_its_page(self, tmp_path: Path, name: str) -> None:
        write_deck(tmp_path / name)
        slide = slide_of(Slide(2, "log[i] (b)", picture=picture_link(name, 2)).text)
        assert middle(shown(slide.picture, tmp_path)) == COLORS[1]

    @pytest.mark.parametrize(
        "link",
        ["a b/Ü (1) #2.pdf#page=2", "<a b/Ü (1) #2.pdf#page=2>", 'a b\\Ü (1) #2.pdf#Page=2 "Tip"'],
    )
    def test_a_typed_link_needs_no_escapes(self, tmp_path: Path, link: str) -> None:
        write_deck(tmp_path / "a b" / "Ü (1) #2.pdf")
        assert middle(shown(slide_of(f"- 2 min: ![A]({link})").picture, tmp_path)) == COLORS[1]

    @pytest.mark.parametrize(
        "rest", [" [Votes](lesson:split-votes)", "\n  ```{moment}\n  scenario: figure-8\n  ```"]
    )
    def test_a_slide_with_a_run_keeps_it(self, rest: str) -> None:
        slide = slide_of(f"- 2 min: ![A](a.png){rest}")
        assert (slide.picture, bool(slide.lesson or slide.directives)) == ("", True)

    @pytest.mark.parametrize(
        ("headings", "lines"),
        [(["A", "New", "Logs"], [5]), (["A", "Reworded"], []), (["Logs", "Logs"], [])],
    )
    def test_the_check_warns_only_about_a_page_that_has_moved(
        self, tmp_path: Path, headings: list[str], lines: list[int]
    ) -> None:
        write_deck(tmp_path / "a.pdf", headings)
        (plan := tmp_path / "a.plan.md").write_bytes(plan_of("- 1 min: ![Logs](a.pdf#page=2)"))
        assert [warning.line for warning in picture_warnings(plan)] == lines

    def test_the_check_names_the_line_of_a_missing_page(self, tmp_path: Path) -> None:
        write_deck(tmp_path / "a.pdf")
        plan = plan_of("- 1 min: ![A](a.pdf#page=3)\n- 1 min: ![B](a.pdf#page=4)")
        (fault,) = check_plan(plan, set(), tmp_path)
        assert (fault.line, fault.sentence) == (
            6,
            "“a.pdf”: there's no page 4. The last page is 3",
        )

    @pytest.mark.parametrize(
        "line",
        [
            "![A](a.svg) Why?",
            "![A](https://example.org/a.png)",
            "![A](a.png)\n  ```{moment}\n  scenario: split-vote\n  ```",
        ],
    )
    def test_a_picture_that_cannot_be_shown_leaves_its_title(
        self, tmp_path: Path, line: str
    ) -> None:
        slide = slide_of(f"- 2 min: {line}")
        assert (slide.title, slide.picture, slide.note) == ("A", "", line.splitlines()[0])
        assert check_plan(plan_of(f"- 2 min: {line}"), set(), tmp_path) == []

    @pytest.mark.slow
    @pytest.mark.parametrize(("link", "exit_code"), [("gone.png", 0), ("gone.pdf#page=2", 1)])
    def test_only_a_missing_page_fails_the_check(self, tmp_path, link, exit_code) -> None:
        (plan := tmp_path / "a.plan.md").write_bytes(plan_of(f"- 2 min: ![A]({link})"))
        result = raftviz("lessons", "check", str(plan))
        assert (result.exit_code, result.stdout.count("isn't in the class plan's folder")) == (
            exit_code,
            1,
        )

    @pytest.mark.slow
    @pytest.mark.parametrize(("link", "exit_code"), [("gone.png", 0), ("gone.pdf#page=2", 2)])
    def test_only_a_missing_page_stops_an_export(self, tmp_path, link, exit_code) -> None:
        (plan := tmp_path / "a.plan.md").write_bytes(plan_of(f"- 2 min: ![A]({link})"))
        result = raftviz("lessons", "handout", str(plan), str(tmp_path / "a.html"))
        assert result.exit_code == exit_code
        assert "isn't in the class plan's folder" in result.stderr

    @pytest.mark.parametrize(
        "link", ["![log[i] and a[]](a.pdf#page=2)", "[A](a.pdf#page=2)", "![A](a.JFIF)"]
    )
    def test_another_form_is_a_picture_that_may_be_missing(self, tmp_path: Path, link: str) -> None:
        slide = slide_of(f"- 2 min: {link}")
        assert link.endswith(f"[{slide.title}]({slide.picture})")
        assert (slide.warnings, check_plan(plan_of(slide.text), set(), tmp_path)) == ((), [])

    @pytest.mark.parametrize(
        ("text", "line"),
        [
            ("**A**\n\n  ![A](a.pdf#page=2)", 7),
            ("**A** ![A](a.png)", 5),
            ("See ![A](a.png)", 5),
            ("![A](a.png)\n  ![B](b.png)", 6),
            ("![A] (a.png)", 5),
            ("![A](a.svg)", 5),
            ("a.pdf#page=2", 5),
            ("[A](a.png)", 5),
            ("[A](a.pdf#page=1), [B](a.pdf#page=2)", 5),
            ("[log[i]](lesson:split-votes)", 5),
        ],
    )
    def test_what_a_slide_omits_is_only_a_warning(
        self, tmp_path: Path, text: str, line: int
    ) -> None:
        slide = slide_of(f"- 2 min: {text}")
        assert [warning.line for warning in slide.warnings] == [line]
        assert check_plan(plan_of(slide.text), set(), tmp_path) == []

    @pytest.mark.slow
    @pytest.mark.parametrize("command", ["check", "handout"])
    def test_commands_report_a_picture_in_a_note(self, tmp_path: Path, command: str) -> None:
        (plan := tmp_path / "a.plan.md").write_bytes(plan_of("- 2 min: **A** ![A](a.png)"))
        out = [str(tmp_path / "a.html")] if command == "handout" else []
        result = raftviz("lessons", command, str(plan), *out)
        warnings = (result.stdout + result.stderr).count(class_plan.UNSHOWN_PICTURE)
        assert (result.exit_code, warnings) == (0, 1)

    def test_an_assignment_needs_no_file_of_its_pictures(self) -> None:
        plan = plan_of("- 2 min: ![A](a.pdf)\n- 3 points: [Vote](exercise:may_vote)")
        assert [item.title for item in read_assignment(plan).items] == ["Vote"]

    def test_a_picture_gives_no_points(self) -> None:
        with pytest.raises(
            ScriptError, match="“A” is worth points but gives students nothing to do"
        ):
            read_assignment(plan_of("- 2 points: ![A](a.pdf)"))


class TestPages:
    @pytest.mark.slow
    def test_a_page_has_exactly_the_wanted_pixels(self, tmp_path: Path) -> None:
        write_deck(tmp_path / "a.pdf")
        assert shown("a.pdf", tmp_path, (3840, 2160)).size == (3840, 2160)

    @pytest.mark.parametrize("size", [(10**8, 10**8), (10**8, 1), (1, 1)])
    def test_any_page_fits(self, tmp_path: Path, size: tuple[int, int]) -> None:
        write_deck(tmp_path / "a.pdf", size=size)
        assert max(shown("a.pdf", tmp_path).size) == 64

    def test_a_form_field_shows_its_value(self, tmp_path: Path) -> None:
        write_deck(tmp_path / "a.pdf", [""], field=f"{TEXT_FIELD} /V (42)")
        assert shown("a.pdf", tmp_path).getchannel("R").getextrema()[0] < 128

    def test_the_script_of_a_form_field_does_not_run(self, tmp_path: Path) -> None:
        script = '/AA << /F << /S /JavaScript /JS (event.value = "42") >> >>'
        write_deck(tmp_path / "a.pdf", [""], field=f"{TEXT_FIELD} /V () {script}")
        assert [color for _, color in shown("a.pdf", tmp_path).getcolors()] == [COLORS[0]]

    def test_the_title_is_the_largest_text_or_else_the_number(self, tmp_path: Path) -> None:
        deck = write_deck(tmp_path / "a.pdf", ["Elections", "", "Two) Tj 0 -50 Td (lines"])
        assert [*page_titles(deck)] == ["Elections", "a, page 2", "Two lines"]

    @pytest.mark.parametrize(
        ("rotation", "matrix"),
        [(90, "0 1 -1 0 540 0"), (180, "-1 0 0 -1 960 540"), (270, "0 -1 1 0 0 540")],
    )
    def test_the_title_of_a_rotated_page(self, tmp_path: Path, rotation: int, matrix: str) -> None:
        heading = "In two) Tj 0 -50 Td (Whole lines"
        deck = write_deck(tmp_path / "a.pdf", [heading], rotation=rotation, before=f"{matrix} cm")
        assert [*page_titles(deck)] == ["In two Whole lines"]

    @pytest.mark.parametrize(
        "other", ["20 Tf 40 99 Td (~ = 2~ + ~)", "90 Tf .7 .7 -.7 .7 300 50 Tm (DRAFT)"]
    )
    def test_a_formula_or_a_watermark_changes_no_title(self, tmp_path: Path, other: str) -> None:
        deck = write_deck(tmp_path / "a.pdf", ["Any ~"], before=f"BT /F {other} Tj ET")
        assert [*page_titles(deck)] == ["Any \U0001d45b"]

    def test_the_outline_gives_a_title(self, tmp_path: Path) -> None:
        deck = write_deck(tmp_path / "a.pdf", outline="Slide 1: Welcome")
        assert [*page_titles(deck)] == ["Welcome", "Logs", "Safety"]

    @pytest.mark.parametrize(
        ("action", "title"),
        [
            ("/GoTo /D [6 0 R /Fit]", "Appendix"),
            ("/GoToR /F (other.pdf) /D [0 /Fit]", "Elections"),
            ("/GoToE /T << /R /C /N (other.pdf) >> /D [0 /Fit]", "Elections"),
        ],
    )
    def test_a_bookmark_into_another_file_gives_no_title(
        self, tmp_path: Path, action: str, title: str
    ) -> None:
        deck = write_deck(tmp_path / "a.pdf", outline="Appendix", target=f"/A << /S {action} >>")
        assert next(page_titles(deck)) == title

    def test_the_file_is_closed_between_pages(self, tmp_path: Path) -> None:
        titles = page_titles(write_deck(tmp_path / "a.pdf"))
        next(titles)
        shown("a.pdf", tmp_path)
        assert "a.pdf" not in [Path(file.path).name for file in psutil.Process().open_files()]

    @pytest.mark.long
    def test_pdfium_is_imported_on_first_use(self) -> None:
        program = (
            "import sys, raftviz.cli.run_source, raftviz.ui.teaching.slides.slide_list, "
            "raftviz.ui.teaching.slides.deck_import; sys.exit('pypdfium2' in sys.modules)"
        )
        assert subprocess.run([sys.executable, "-c", program], check=False).returncode == 0


class TestPictures:
    def test_a_photo_is_upright(self, tmp_path: Path) -> None:
        exif = Image.Exif()
        exif[0x0112] = 6
        Image.new("RGB", (40, 20)).save(tmp_path / "a.JPG", exif=exif)
        assert shown("a.JPG", tmp_path).size == (32, 64)

    @pytest.mark.parametrize(
        ("mode", "color", "shade"), [("RGBA", 0, 255), ("I;16", 0x8000, 128), ("1", 0, 0)]
    )
    def test_a_picture_is_shown_on_white(
        self, tmp_path: Path, mode: str, color: int, shade: int
    ) -> None:
        Image.new(mode, (4, 4), color).save(tmp_path / "a.png")
        assert middle(shown("a.png", tmp_path)) == (shade,) * 3


class TestRefusals:
    @pytest.mark.parametrize(
        ("name", "data", "cause"),
        [
            ("a.pdf", b"", "damaged"),
            ("a.pdf", b"%PDF-1.4\n1 0 obj", "damaged"),
            ("a.png", b"\x89PNG\r\n\x1a\n\0\0\0", "damaged"),
            ("a.jpg", b"<svg/>", "isn't a PNG or JPEG"),
            ("a.pptx", b"PK", "Export this one as a PDF"),
        ],
    )
    def test_an_unreadable_file(self, tmp_path: Path, name: str, data: bytes, cause: str) -> None:
        (tmp_path / name).write_bytes(data)
        with pytest.raises(SlideError, match=f"^“{name}”: .*{cause}"):
            next(page_titles(tmp_path / name))

    def test_half_a_picture(self, tmp_path: Path) -> None:
        Image.effect_noise((64, 64), 50).save(path := tmp_path / "a.jpg")
        path.write_bytes(path.read_bytes()[:900])
        with pytest.raises(SlideError, match="damaged"):
            next(page_titles(path))

    def test_an_encrypted_file(self, tmp_path: Path) -> None:
        with pytest.raises(SlideError, match="without a password"):
            next(page_titles(write_deck(tmp_path / "a.pdf", trailer=ENCRYPTED)))

    def test_too_many_pages(self, tmp_path: Path) -> None:
        with pytest.raises(SlideError, match="it has 201 pages"):
            next(page_titles(write_deck(tmp_path / "a.pdf", [""] * (MAX_SLIDES + 1))))

    @pytest.mark.parametrize(("limit", "cause"), [("MAX_BYTES", "MB"), ("MAX_PIXELS", "pixels")])
    def test_too_large_a_file(
        self, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, limit: str, cause: str
    ) -> None:
        monkeypatch.setattr(slide_pictures, limit, 15)
        Image.new("RGB", (4, 4)).save(tmp_path / "a.png")
        with pytest.raises(SlideError, match=cause):
            shown("a.png", tmp_path)

    @pytest.mark.parametrize(
        ("link", "cause"),
        [
            ("b.pdf", "isn't in the class plan's folder"),
            ("a.pdf#3", "#page=3"),
            ("a.pdf#page=0", "no page 0"),
        ],
    )
    def test_a_wrong_link(self, tmp_path: Path, link: str, cause: str) -> None:
        write_deck(tmp_path / "a.pdf")
        with pytest.raises(SlideError, match=cause):
            shown(link, tmp_path)

    @pytest.mark.parametrize(
        "link",
        ["../a.pdf", "%2E%2E/a.pdf", "..\\a.pdf", "{path}", "{url}", "\\\\.\\{path}", "%00.pdf"],
    )
    def test_a_file_outside_the_folder(self, tmp_path: Path, link: str) -> None:
        deck = write_deck(tmp_path / "a.pdf")
        (tmp_path / "plan").mkdir()
        with pytest.raises(SlideError, match="files from its own folder"):
            shown(link.format(path=deck, url=deck.as_uri()), tmp_path / "plan")

    @pytest.mark.posix("Windows needs a privilege for symbolic links")
    def test_a_symbolic_link_to_another_folder(self, tmp_path: Path) -> None:
        (tmp_path / "plan").mkdir()
        (tmp_path / "plan" / "a.pdf").symlink_to(write_deck(tmp_path / "a.pdf"))
        with pytest.raises(SlideError, match="files from its own folder"):
            shown("a.pdf", tmp_path / "plan")


class TestCopies:
    def test_a_file_in_the_folder_is_not_copied(self, tmp_path: Path) -> None:
        assert place_in(tmp_path, write_deck(tmp_path / "week 1" / "a.pdf")) == "week 1/a.pdf"

    def test_a_copy_replaces_no_file_and_is_made_once(self, tmp_path: Path) -> None:
        other, deck = (
            write_deck(tmp_path / "plan" / "a.pdf", ["Old"]),
            write_deck(tmp_path / "a.pdf"),
        )
        assert [place_in(other.parent, deck) for _ in range(2)] == ["a-2.pdf"] * 2
        assert [*page_titles(other)] == ["Old"]

    @pytest.mark.posix("Windows has no such names")
    def test_a_copy_gets_a_name_that_each_system_allows(self, tmp_path: Path) -> None:
        assert place_in(tmp_path, write_deck(tmp_path / "7: Raft?.pdf")) == "7- Raft-.pdf"

"""Reading rosters, and the rows, problems and tables that they give."""

import pytest

from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.grade_table import as_csv, import_hint, left_out
from raftviz.teaching.homework.gradebook import FileChoice, FileProblem, ProblemCause
from raftviz.teaching.homework.roster import TableForm, is_roster, read_roster
from tests.teaching.homework.given_scores import gradebook_of, graded

PARTICIPANTS = """"First name","Last name","ID number","Email address",Groups
Ada,Lovelace,007,ada@example.org,
Jörg,Bär,120,jb@example.org,
"""

WORKSHEET = """Identifier,"Full name","ID number","Email address",Status,Grade
"Participant 51","Ada Lovelace",007,ada@example.org,"Submitted for grading - 2 days late -  - ",
"Participant 52","Jörg Bär",120,jb@example.org,"No submission - Assignment is overdue by: 2 days",
"""

CANVAS = """Student,ID,SIS User ID,SIS Login ID,Section,Week 1 (9),Final Score
,,,,,Manual Posting,
    Points Possible,,,,,6.00,(read only)
"Lovelace, Ada",51,007,ada,A,,
"Bär, Jörg",52,120,jb,B,,
"Student, Test",53,,4c96f8dbf95063694a3d07b5f26dd8587cba9ab0,A,,
"""


@pytest.fixture
def roster(tmp_path):
    def read(content):
        path = tmp_path / "roster.csv"
        path.write_bytes(content if isinstance(content, bytes) else content.encode())
        return read_roster(path)

    return read


def causes(book):
    return sorted((problem.student_id, problem.cause) for problem in book.problems)


def lines(book, form):
    return as_csv(book, form).decode().splitlines()


@pytest.mark.parametrize(
    ("text", "platform"), [(PARTICIPANTS, "moodle"), (WORKSHEET, "moodle"), (CANVAS, "canvas")]
)
def test_an_export_gives_its_students_and_no_other_rows(roster, text, platform):
    read = roster(text)
    assert (read.platform, read.ignored) == (platform, ())
    assert [student.id for student in read.students] == ["007", "120"]


@pytest.mark.parametrize(
    "content",
    [
        PARTICIPANTS.replace(",", ";").encode("utf-8-sig"),
        PARTICIPANTS.replace(",", "\t").encode("utf-16"),
        f"Students, winter term\n\n{PARTICIPANTS}".replace("\n", "\r"),
        PARTICIPANTS.replace("007", "'007").replace("120", "120.0"),
        "ID-Nummer;E-Mail-Adresse;Nachname;Vorname\n007;ada@example.org;Lovelace;Ada\n120;jb@example.org;Bär;Jörg",
    ],
)
def test_another_form_gives_the_same_roster(roster, content):
    assert roster(content) == roster(PARTICIPANTS)


def test_a_roster_in_a_code_page_is_refused(roster):
    with pytest.raises(ScriptError, match=r"line 2.*CSV UTF-8"):
        roster("ID number,Full name\n2001,Aslı Yıldız\n".encode("cp1254"))


@pytest.mark.parametrize(
    ("content", "cause"),
    [
        (b"PK\x03\x04", "CSV"),
        ("Ada,7\n", "ID number"),
        (PARTICIPANTS.replace("120", "1.2E+11"), "1.2E"),
        (PARTICIPANTS.replace("120", "007"), "Jörg"),
        (PARTICIPANTS.replace("Ada", '"Ada'), "line 3"),
    ],
)
def test_an_unusable_roster_is_refused_with_the_cause(roster, content, cause):
    with pytest.raises(ScriptError, match=cause):
        roster(content)


@pytest.mark.parametrize(
    "row",
    ["Total,,127,", ",TOTAL:,2,", "Grand total,,,", "2,,Summe,", "Average,,63.5,", "Total,2,2,2"],
)
def test_a_row_of_totals_is_no_student(roster, row):
    assert roster(PARTICIPANTS + row) == roster(PARTICIPANTS)


@pytest.mark.parametrize("row", ["Sum,Lee,9,", "Sum,,9,sum@example.org"])
def test_a_student_can_be_named_like_a_total(roster, row):
    assert roster(PARTICIPANTS + row).students[-1].id == "9"


@pytest.mark.parametrize("cell", ["5,001", "5,001.00", "５００１"])
def test_an_id_that_was_formatted_as_a_number_is_restored(roster, cell):
    assert roster(f"Name;ID number\nAda;{cell}").students[0].id == "5001"


@pytest.mark.parametrize("cell", ["5.001", "5 001"])
def test_an_id_with_separators_that_can_be_real_matches_and_is_listed(roster, cell):
    listed = roster(f"Name;ID number\nAda Lovelace;{cell}")
    book = gradebook_of(graded("Ada", student_id="5001"), roster=listed)
    assert (totals(book), causes(book)) == ({cell: 0}, [("", ProblemCause.ROSTER)])


@pytest.mark.parametrize(("text", "expected"), [(CANVAS, True), ("time,name,message\n", False)])
def test_a_roster_is_recognized_by_its_titles(tmp_path, text, expected):
    (tmp_path / "file").write_bytes(text.encode())
    assert is_roster(tmp_path / "file") is expected


def test_a_student_without_a_file_has_a_row_without_a_grade(roster):
    book = gradebook_of(graded("Ada", student_id="007"), roster=roster(PARTICIPANTS))
    assert [row.final_total for row in book.rows] == [0, None]
    assert (causes(book), book.has_unchecked_code) == ([("120", ProblemCause.MISSING)], False)


@pytest.mark.parametrize(
    ("text", "file"),
    [
        (WORKSHEET, "all.zip/Participant_52_assignsubmission_file/work"),
        (WORKSHEET, "all.zip/Jörg Bär_99_assignsubmission_file/work"),
        (PARTICIPANTS, "all/Bär Jörg_52_assignsubmission_file_work"),
        (CANVAS, "all.zip/jb_52_900_work"),
    ],
)
def test_a_file_with_the_id_of_another_student_is_listed_with_its_uploader(roster, text, file):
    book = gradebook_of(graded("Ada", student_id="007", file=file), roster=roster(text))
    assert causes(book) == [("007", ProblemCause.MISSING), ("120", ProblemCause.OTHER_ID)]


def test_a_mistyped_id_is_listed_and_the_name_decides(roster):
    book = gradebook_of(graded("ada lovelace", student_id="0O7"), roster=roster(CANVAS))
    assert causes(book) == [("007", ProblemCause.UNKNOWN_ID), ("120", ProblemCause.MISSING)]


@pytest.mark.parametrize(
    ("text", "file", "is_late"),
    [
        (WORKSHEET, "Ada Lovelace_51_assignsubmission_file/work", True),
        (WORKSHEET, "Ada Lovelace_99_assignsubmission_file/work", False),
        (CANVAS, "lovelaceada_LATE_51_900_work", True),
        (CANVAS, "lovelaceada_51_900_LATE_work", False),
    ],
)
def test_only_the_platform_marks_a_file_as_late(roster, text, file, is_late):
    book = gradebook_of(graded("Ada", student_id="007", file=file), roster=roster(text))
    assert (("007", ProblemCause.LATE) in causes(book)) is is_late


@pytest.mark.parametrize(
    ("name", "typed", "ids"), [("Ada", "007", ["007", "120"]), ("Jörg", "120", ["7", "120"])]
)
def test_lost_zeros_are_listed_and_restored_if_a_student_has_typed_them(roster, name, typed, ids):
    stripped = roster(PARTICIPANTS.replace("007", "7"))
    book = gradebook_of(graded(name, student_id=typed), roster=stripped)
    assert ([row.student_id for row in book.rows], causes(book)[0]) == (
        ids,
        ("", ProblemCause.ROSTER),
    )


def test_a_table_for_canvas_has_the_ids_of_the_roster_and_no_unknown_id(roster):
    files = graded("Ada", student_id="ADA"), graded("Eve", student_id="9")
    book = gradebook_of(*files, roster=roster(CANVAS))
    assert lines(book, TableForm.CANVAS)[2:] == ['"Lovelace, Ada",51,007,ada,A,0']
    assert [[name for name, _ in left_out(book, form)] for form in TableForm] == [
        [],
        ["Bär, Jörg", "Eve"],
        ["Bär, Jörg", "Eve"],
        [],
    ]


def test_moodle_gets_email_addresses_if_a_student_has_no_id_number(roster):
    files = graded("Ada", student_id="ada@example.org"), graded("Jörg", student_id="jb@example.org")
    book = gradebook_of(*files, roster=roster(PARTICIPANTS.replace("120", "")))
    firsts = [line.split(",")[0] for line in lines(book, TableForm.MOODLE)]
    assert firsts == ["Email address", "ada@example.org", "jb@example.org"]


def test_moodle_gets_no_row_with_an_empty_id(roster):
    files = graded("Ada", student_id="1"), graded("Bob", student_id="b@example.org")
    book = gradebook_of(*files, roster=roster("Name,ID number,Email\nAda,1,\nBob,,b@example.org\n"))
    assert lines(book, TableForm.MOODLE)[1:] == ["1,Ada,0"]


@pytest.mark.parametrize(
    ("choice", "times", "files", "points"),
    [
        (FileChoice.FIRST, (1, 2, 3), "abc", 2),
        (FileChoice.LAST, (1, 2, 3), "abc", 4),
        (FileChoice.BEST, (1, 2, 3), "abc", 6),
        (FileChoice.LAST, (0, 2, 3), "abc", 6),
        (FileChoice.LAST, (1, 2, 3), ("a_1_30_x", "a_1_9_x", "a_1_20_x"), 2),
    ],
)
def test_the_chosen_file_counts_or_the_best_if_the_order_is_unknown(choice, times, files, points):
    files = [
        graded("Ada", correct_parts=parts, file=file, handed_in_s=time)
        for parts, time, file in zip((1, 3, 2), times, files, strict=True)
    ]
    assert gradebook_of(*files, choice=choice).rows[0].total == points


WITHOUT_IDS = "Identifier,Full name\nParticipant 51,Ada Lovelace\nParticipant 52,Jörg Bär\n"


def uploaded(uploader, name="Ada Lovelace", student_id="007", parts=3):
    file = f"all.zip/{uploader}_assignsubmission_file/work"
    return graded(name, student_id=student_id, correct_parts=parts, file=file)


def totals(book):
    return {row.student_id: row.final_total for row in book.rows}


@pytest.mark.parametrize("name", ["Ada Lovelace", "Ada", "Eve"])
def test_the_file_of_another_person_gives_its_uploader_no_points(roster, name):
    files = uploaded("Ada Lovelace_51"), uploaded("Jörg Bär_52", name)
    book = gradebook_of(*files, roster=roster(WITHOUT_IDS))
    assert (totals(book), causes(book)) == ({"51": 6, "52": None}, [("52", ProblemCause.OTHER_ID)])


@pytest.mark.parametrize("text", [WITHOUT_IDS, None])
def test_an_id_that_two_uploaders_have_typed_gives_no_points(roster, text):
    files = uploaded("Ada Lovelace_51"), uploaded("Jörg Bär_52", "Jörg Bär")
    assert not any(totals(gradebook_of(*files, roster=text and roster(text))).values())


def test_the_number_of_a_group_is_not_that_of_a_student(roster):
    book = gradebook_of(uploaded("Blue_52"), roster=roster(WORKSHEET))
    assert totals(book) == {"007": 6, "120": None}


@pytest.mark.parametrize(
    ("text", "pattern"),
    [
        (CANVAS, "lovelaceada_{}_900_work"),
        (WORKSHEET, "Ada Lovelace_{}_assignsubmission_file/work"),
        (PARTICIPANTS, "Ada Lovelace_{}_assignsubmission_file/work"),
        (PARTICIPANTS, "work{}"),
    ],
)
def test_a_namesake_does_not_replace_the_file_of_a_student(roster, text, pattern):
    own = graded("Ada Lovelace", student_id="007", correct_parts=1, file=pattern.format(51))
    other = graded("Ada Lovelace", student_id="888", correct_parts=3, file=pattern.format(70))
    assert totals(gradebook_of(own, other, roster=roster(text)))["007"] == 2


def test_a_wrong_upload_is_listed_with_its_uploader(roster):
    essay = FileProblem("barjorg_52_900_essay.pdf", ProblemCause.OTHER_FILE, "no homework")
    book = gradebook_of(essay, roster=roster(CANVAS))
    assert causes(book) == [("007", ProblemCause.MISSING), ("120", ProblemCause.OTHER_FILE)]


@pytest.mark.parametrize(
    "text",
    [
        "Identificador,Nombre completo,Estado\nParticipante5,Ada,Enviado - 3 horas después",
        "Identificador,Nombre completo,Estado\nParticipante5,Ada,Enviado - 3 horas despue\u0301s",
        "ID,Vollständiger Name,Status\nTeilnehmer/in5,Ada,Abgegeben - 1 Tag zu spät",
        "标识符,全名,状态\n参与人5,Ada,已提交 - 迟2 天",
    ],
)
def test_a_worksheet_in_another_language_shows_late_work(roster, text):
    [student] = roster(text).students
    assert (student.upload_id, student.is_late) == ("5", True)


@pytest.mark.parametrize("titles", ["Nom,Cognoms,Número ID", "Prénom,Nom,Numéro d'identification"])
def test_the_language_decides_what_a_title_means(roster, titles):
    assert roster(f"{titles}\nAda,Lovelace,7").students[0].name == "Ada Lovelace"


def test_the_hint_for_moodle_names_the_possible_points():
    assert "6" in import_hint(gradebook_of(), TableForm.MOODLE)

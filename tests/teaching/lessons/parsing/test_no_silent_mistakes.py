"""Each directive of a lesson or a class plan loses its braces, its closing fence or a colon."""

import re
from collections import defaultdict
from textwrap import indent

import pytest

from raftviz.core.session.session import Session
from raftviz.core.session.stretch import Stretch
from raftviz.core.sim.settings import Settings
from raftviz.files import page_file
from raftviz.system.generators import result_of
from raftviz.system.input_errors import ScriptError
from raftviz.teaching.homework.assignment import read_assignment
from raftviz.teaching.homework.assignment_check import check_with_homework
from raftviz.teaching.homework.quiz_pool import pool_line
from raftviz.teaching.lessons.model.blocks import ViewDirective
from raftviz.teaching.lessons.parsing.directive import COLOR_CODES, Directive
from raftviz.teaching.lessons.parsing.directive_parser import DirectiveParser
from raftviz.teaching.lessons.parsing.parser import read_lesson
from raftviz.teaching.slides import class_plan
from raftviz.teaching.slides.class_plan import ClassPlan, Slide, read_plan
from raftviz.teaching.slides.plan_check import check_plan
from raftviz.teaching.slides.preparation import preparing
from raftviz.teaching.slides.prepared_slide import SlideError

LESSON = """---
title: A test
servers: 3
seed: 7
variant: hidden no_sessions ack_before_commit
start: bookmark "early"
---

# A step

Text.

"""
PLAN = "---\ntitle: A class\n---\n\n"


def block(first_line, *lines):
    name, _, rest = first_line.partition(" ")
    return "\n".join((f"```{{{name}}} {rest}".rstrip(), *lines, "```", "", ""))


# Each setting follows an explanation, which would take any line for its continuation.
WHY, ANSWERS = "because: It is so.", ("- [x] Yes", "- [ ] No `because: Too few.`")
CAUSE = "cause: It counted twice."
COMMON = "id: mine", "lesson: split-votes"
WAITING = "until: time > 1", "within: 20 ms", "stop_at: time > 0", "you: S2"
DIAGRAM = "diagram: early", "lanes: S1 S2", "follow: S1 1", "messages: combs"
VIEW = "panels: logs", "select: S1", "show: terms", "hide: disks", *DIAGRAM


def question(first_line, needed, *optional):
    """Return one example for each setting."""
    firsts = (line for line in (*needed, *optional) if not line.startswith("- "))
    return [
        block(first_line, WHY, first, *(line for line in needed if line != first))
        for first in firsts
    ]


PREDICT = [
    *question("predict Is it?", ANSWERS, *COMMON, *WAITING, "check: time > 0", "shuffle: no"),
    *question("predict Is it?", ANSWERS, "try_again: yes", "guess: yes"),
    *question("predict How many?", ["answer: leaders"]),
]
POINT = [
    *question("point Who?", ["servers: all", "where: it.term == 0"], *COMMON, *WAITING),
    *question("point Who?", ["servers: all", "where: it == S2"], "choose: one", CAUSE),
    *question("point Who?", ["servers: all", "where: it == S2"], "guess: yes"),
    *question("point Which?", ["entries: S1 1-2", "where: it.term == 1"]),
    *question(
        "point Which?",
        ["messages: RequestVote S1 -> S2, RequestVote S1 -> S3", "where: it.term == 1"],
    ),
]
DECIDE = question(
    "decide Do you?",
    ["message: RequestVote S1 -> S2"],
    "decision: vote",
    "within: 1 s",
    CAUSE,
    *COMMON,
) + question("decide Do you?", ["message: RequestVote S1 -> S2", "id: mine"], "guess: yes")
SLIDERS = block("sliders", "cluster 3 seed=1", "slider pipeline 1..2", "show 0..10ms")
UNTIL, RESULT = block("until Crash S1.", "crashed(S1)"), block("attempt No.", "crashed(S2)")
MOVES = "- crash S1 `because: It may.`", "- crash S2", "- crash S3"
FIX_RULES = "- [x] Once", "- [ ] Never `rule: vote_never_reset` `because: No votes.`"
RULES = "rules: vote-once, up-to-date, count-copies, commit"

IN_LESSONS = {
    "until": [UNTIL + RESULT],
    "attempt": [UNTIL + RESULT],
    "measure": [block("measure Look.", "More or less randomness")],
    "futures": [
        block(
            "futures Try.", "fresh_timers: yes", "runs: 5", "entry: 1 of term 1", "until_leader: no"
        )
    ],
    "sliders": [SLIDERS],
    "predict": [*PREDICT, block("predict Which?", "answers: rules")],
    "idea": [
        block(
            "idea mine",
            "from: early",
            "- S1 crashes.",
            "crash S1",
            "ending: Bad.",
            CAUSE,
            "check: crashed(S1)",
        )
        + block("predict Is it?", "- [x] Yes", "- [ ] No `believes: mine`"),
        block("idea mine", "- S1 crashes.", "crash S1", "ending: Bad.", "check: crashed(S1)")
        + block(
            "point Who?", "servers: S1, S2", "where: it == S1", "choose: one", "believes: S2 mine"
        ),
    ],
    "fix": [
        UNTIL
        + "# Fix it\n\n"
        + block("fix Which?", "attack: a-step", "failed: It holds.", "recovery: no", *FIX_RULES)
    ],
    "decide": DECIDE,
    "point": POINT,
    "case": question("case Which?", [RULES, *MOVES], *COMMON),
    "write": [block("write may_vote")],
    "do": [block("do", 'bookmark "late"') + block("watch", "diagram: late")],
    "play": [block("play S1 crashes.", "crash S1")],
    "watch": [block("watch", "speed: 1/50", "highlight: S1", "pause: yes", *VIEW)],
    "labels": [block("labels", "S1: the voter")],
    "rules": [block("rules", "vote-once, win")],
    "part": ["# The second part\n\nText.\n\n" + block("part A title")],
    "bugfix": [block("bugfix", "respond()", "---", "save()")],
    "compare": [block("compare")],
    "chain": [
        block(
            "chain Who?", "entry: Ann", "arrows: helper", "has 1: commits", "lacks leader U: wins"
        )
    ],
    "solution": [UNTIL + block("solution", "crash S1")],
    **{
        name: [block(name, "A sentence.")]
        for name in ("hint", "paragraph", "claim", "proof", "notes", "note")
    },
}


def slide(title, *blocks):
    return f"- {title}\n\n" + indent("".join(blocks), "  ")


def recording():
    session = Session.of_settings(Settings(servers=3))
    session.seek(session.simulate_until(400_000))
    (run,) = result_of(page_file.excerpts([Stretch.of_times(session, 0, 400_000)], ""))
    return block("recording", run["text"].strip())


LOOK, TEST = "1 min: **Look**", "test:questions?topics=commit&questions=1"
SESSION = block(
    "session",
    "raft 1",
    "cluster 3 seed=1",
    'bookmark "early"',
    "timeout S1",
    "until any_leader within 1s",
    'request "x=1" to S1',
    "until logs_agree within 1s",
    'bookmark "late"',
)
OWN_LESSON = (
    "---\ntitle: Mine\nseed: 1\n---\n# A step\nText.\n" + block("predict Is it?", *ANSWERS).strip()
)
FILE = block("file mine.md", *(f"| {line}" for line in OWN_LESSON.splitlines()))
IN_PLANS = {
    "moment": [
        slide(
            LOOK,
            block(
                "moment",
                "at: 0 ms",
                "event: 0",
                "to: 400 ms",
                "play: auto",
                "ask: start",
                *VIEW,
            ),
            SESSION,
        ),
        slide(
            LOOK,
            block(
                "moment",
                "scenario: leader-crashes",
                "until: any_leader",
                "picture: figure",
                "labels: a, b",
                "figure: leaders",
                "diagram: start",
                "diagram_at: start",
            ),
        ),
    ],
    "session": [slide(LOOK, SESSION)],
    "recording": [slide(LOOK, recording())],
    "predict": [slide(LOOK, text, SESSION) for text in PREDICT]
    + [slide("1 point: **Mine**", block("predict Is it?", *ANSWERS))],
    "point": [slide(LOOK, text, SESSION) for text in POINT],
    "decide": [slide(LOOK, text, SESSION) for text in DECIDE],
    "sliders": [slide(LOOK, SLIDERS)],
    "stops": [slide(LOOK, block("stops bookmarks", "late: S1 asks."), SESSION)],
    "file": [slide("1 point: [Mine](lesson:mine)", FILE)],
    "pool": [slide(f"1 point: [Test]({TEST})", block(f"pool {TEST}", pool_line(OWN_LESSON)))],
}


def lesson_faults(text):
    try:
        links = read_lesson(text, "test").links
    except ScriptError as error:
        return [(error.line, error.message)]
    return sorted((line, text) for (kind, text), line in links.items() if kind == "mistake")


@pytest.fixture
def plan_faults(tmp_path):
    def faults(text):
        path = tmp_path / "test.plan.md"
        path.write_text(text, encoding="utf-8")
        return [
            (fault.line, fault.sentence) for fault in check_with_homework(path, {"split-votes"})
        ]

    return faults


def damaged(text, name):
    """Yield the text with each single mistake in a directive, the line of this mistake, and its cause."""
    lines = text.splitlines()
    first = next(at for at, line in enumerate(lines) if line.strip().startswith(f"```{{{name}}}"))
    last = next(at for at in range(first, len(lines)) if lines[at].strip() == "```")

    def changed(at, old, new):
        return "\n".join((*lines[:at], lines[at].replace(old, new, 1), *lines[at + 1 :]))

    for broken in (name, f"{{{name}", f"{name}}}"):
        yield changed(first, f"{{{name}}}", broken), first + 1, r"write .*```\{"
    yield changed(last, "```", ""), first + 1, "block that starts on"
    for at in range(first + 1, last) if name not in ("file", "recording") else ():
        if ":" in lines[at]:
            yield changed(at, ":", ""), at + 1, "colon|such as “(S1|\\(a\\)): |because"


def assert_no_mistake_is_silent(texts, name, faults_of):
    for text in texts:
        for changed, line, cause in damaged(text, name):
            faults = faults_of(changed)
            assert faults, changed
            assert faults[0][0] == line, (faults, changed)
            assert re.search(cause, faults[0][1]), (faults, changed)


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["", "Text.\n\n# The next step\n\nText.\n"])
@pytest.mark.parametrize("name", DirectiveParser.DIRECTIVES)
def test_each_mistake_in_a_lesson_is_named_with_its_line(name, ending):
    texts = [LESSON + example + ending for example in IN_LESSONS[name]]
    assert [fault for text in texts for fault in lesson_faults(text)] == []
    assert_no_mistake_is_silent(texts, name, lesson_faults)


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["", "  A note.\n\n- 1 min: The next slide\n"])
@pytest.mark.parametrize("name", class_plan.DIRECTIVES)
def test_each_mistake_in_a_plan_is_named_with_its_line(name, ending, plan_faults):
    texts = [PLAN + example + ending for example in IN_PLANS[name]]
    assert [fault for text in texts for fault in plan_faults(text)] == []
    assert_no_mistake_is_silent(texts, name, plan_faults)


@pytest.mark.slow
def test_the_examples_contain_each_setting(monkeypatch, plan_faults):
    unused, used, settings = defaultdict(set), defaultdict(set), Directive.settings

    def recorded_settings(directive, known):
        values = settings(directive, known)
        used[directive.name] |= values.keys()
        unused[directive.name] |= {*known}
        return values

    monkeypatch.setattr(Directive, "settings", recorded_settings)
    for head, examples, read in (
        (LESSON, IN_LESSONS, lesson_faults),
        (PLAN, IN_PLANS, plan_faults),
    ):
        for texts in examples.values():
            for text in texts:
                read(head + text)
    assert "moment" in unused
    assert [(name, key) for name in unused for key in unused[name] - used[name]] == []


def colored(text, line):
    return text.replace(line, f"\x1b[31m{line}\x1b[0m"), text.splitlines().index(line) + 1


@pytest.mark.parametrize(
    "line", ["title: A test", "# A step", "# Another step", "```{until} Crash S1."]
)
def test_color_codes_in_a_lesson_are_named(line):
    text, number = colored(f"{LESSON}# Another step\n\n{UNTIL}", line)
    assert lesson_faults(text)[0] == (number, COLOR_CODES)


@pytest.mark.parametrize("line", ["title: A class", "- 1 min: First", "- 1 min: Second"])
def test_color_codes_in_a_plan_are_named(line, plan_faults):
    text, number = colored(f"{PLAN}- 1 min: First\n- 1 min: Second\n", line)
    assert plan_faults(text) == [(number, COLOR_CODES)]


def test_color_codes_in_the_title_of_a_plan_are_named(plan_faults):
    assert plan_faults("---\ntitle: \x1b[1mA\n---\n- 1 min: First\n") == [(2, COLOR_CODES)]


@pytest.mark.parametrize(
    "first_line", ["``` {predict}", "````{predict}", "~~~{predict}", "{predict}"]
)
def test_a_plan_names_the_fences_that_it_does_not_read(first_line, plan_faults):
    faults = plan_faults(PLAN + slide(LOOK, f"{first_line} Is it?\n- [x] Yes\n"))
    assert any(line == 7 and "isn't a directive" in sentence for line, sentence in faults)


def test_a_plan_names_a_setting_in_the_first_line_of_a_moment(plan_faults):
    ((line, sentence),) = plan_faults(PLAN + slide(LOOK, block("moment at: 1 ms"), SESSION))
    assert (line, "has no effect" in sentence) == (7, True)


@pytest.mark.parametrize(
    "note", ["```python\n'''\n{moment}\n'''\n```", "```text\nx\n```", "#raft", "~~~"]
)
def test_a_note_can_contain_code(note, plan_faults):
    assert plan_faults(PLAN + slide(LOOK, note)) == []


@pytest.mark.parametrize("note", ["~~~{moment}", "{moment}", "'''", "```predict", "```python"])
def test_a_note_that_was_typed_in_the_window_is_no_mistake(note):
    data = ClassPlan("A", (Slide(1, "Look", note),)).text.encode()
    assert check_plan(data, set()) == []


@pytest.mark.parametrize(
    "broken",
    [
        block("predict Is it?", *ANSWERS).removesuffix("```\n\n"),
        block("predict Is it?", *ANSWERS) + "```moment\n```\n",
        block("predict Is it?", *ANSWERS) + "\x1b[1mA note.\n",
    ],
)
def test_an_assignment_with_a_mistake_opens_and_keeps_its_fingerprint(broken):
    right = block("predict Is it?", *ANSWERS)
    texts = (PLAN + slide("1 point: **Mine**", text) for text in (right, broken))
    assert len({read_assignment(text.encode(), is_strict=True).fingerprint for text in texts}) == 1


def test_an_assignment_that_cannot_open_names_the_broken_directive():
    text = PLAN + slide("1 point: **Mine**", "```predict Is it?\n- [x] Yes\n- [ ] No\n```")
    with pytest.raises(ScriptError, match="isn't a directive"):
        read_assignment(text.encode())


def test_a_slide_warns_about_a_directive_without_braces():
    (read,) = read_plan((PLAN + slide(LOOK, "```moment\n```")).encode()).slides
    assert [warning.line for warning in read.warnings] == [7]


def test_a_slide_that_cannot_be_shown_names_its_unclosed_directive():
    (read,) = read_plan((PLAN + slide(LOOK, "```{moment}\n\n", SESSION)).encode()).slides
    with pytest.raises(SlideError, match="block that starts on line 7 "):
        result_of(preparing(read, None, ()))


def leaders_of(*lines):
    (step,) = read_lesson(LESSON + block("chain Who?", *lines), "test").steps
    return step.all(ViewDirective)[0].diagram.chain.leaders


def test_a_chain_can_have_capital_letters_and_wide_colons():
    assert leaders_of("Has 1: commits", "LACKS U：wins") == leaders_of(
        "has 1: commits", "lacks U: wins"
    )


@pytest.mark.parametrize("name", ["2", "U", "leader U", "the thief", "leaders in between:"])
def test_a_leader_of_a_chain_needs_no_note(name):
    assert lesson_faults(LESSON + block("chain Who?", "has 1", f"lacks {name}")) == []

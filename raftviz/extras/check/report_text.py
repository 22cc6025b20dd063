"""The report of a check as plain text and as JSON. It names the broken rules, but never the fix."""

from collections.abc import Callable, Container, Iterable, Iterator
from typing import Any

import attrs

from raftviz.core.reference.rulebook import RULES
from raftviz.extras.check.child_process import COLOR
from raftviz.extras.check.excerpt import excerpt_of
from raftviz.extras.check.message_text import action_text, message_text
from raftviz.extras.check.program import Trouble
from raftviz.extras.check.report import (
    CheckVerdict,
    Finding,
    Omission,
    PartState,
    Problem,
    Report,
    Severity,
)
from raftviz.extras.check.transcript import Event, EventKind, SentMessage
from raftviz.raft.addresses import standard_name
from raftviz.system.plurals import counted
from raftviz.system.text_rules import for_display

_ROLES = "S3 is your server, and raftviz simulates the others."
_COPIES = "Every server runs your program."
_COUNTING = "Servers and log indexes start at 1 here, even if your program counts differently."

LIMITS = "Passing this check doesn't prove your code is correct, so run your course's tests too."
"""What no check covers."""

NO_OPS = (
    "Your leaders append no-ops. Raft allows that, but 6.5840's tests expect each command at a particular index, "
    "so they fail with no-ops."
)

_MOST_MESSAGES = 8


PRACTICE_TOPICS = {
    rule: topic
    for topic, rules in {
        "terms": ("refuse-old-candidate", "refuse-old-leader", "ignore-stale", "late-vote"),
        "one-vote": ("vote-once", "voted-for"),
        "majority": ("win", "count-votes"),
        "step-down": ("step-down",),
        "consistency": ("entries-match",),
        "conflicts": ("replace-entries", "store-entries", "keep-committed"),
        "leader-commit": ("commit", "count-copies"),
        "follower-commit": ("follower-commits",),
        "up-to-date": ("up-to-date",),
        "figure-8": ("own-term-only",),
        "saving": ("persist-first",),
        "clients": ("execute-once",),
        "reads": ("confirm-leader", "read-index"),
        "snapshots": ("install",),
        "members": ("append-configuration",),
    }.items()
    for rule in rules
}
"""For each rule that has rounds in *Practice*, the id of their topic."""


def plain(text: str) -> str:
    """Return a program's text as one line without colors and control characters."""
    return for_display(COLOR.sub("", text).expandtabs(4)).rstrip()


def plain_lines(lines: Iterable[str]) -> list[str]:
    """Return a program's last lines as plain text."""
    return [plain(line) for line in lines]


def summary(report: Report) -> str:
    """Return the result in one or two sentences."""
    notes = sum(finding.severity is Severity.NOTE for finding in report.findings)
    faults = len(report.findings) - notes
    if report.verdict is CheckVerdict.NOT_UNDERSTOOD:
        result = "raftviz couldn't reach a verdict on your program."
    else:
        found = counted(faults, "bug") if faults else "no bugs"
        found += f" and left {counted(notes, 'note')}" if notes else ""
        result = f"raftviz found {found}."
    if report.passed:
        result += f" Your program passed in {counted(len(report.passed), 'situation')}."
    return result


def caveats(report: Report) -> list[str]:
    """Return the sentences that say why the course's tests can disagree with this check."""
    sentences = [NO_OPS] if report.is_lab_with_no_ops else []
    return [*sentences, LIMITS] if report.verdict is CheckVerdict.CLEAN else sentences


def legend(report: Report) -> str:
    """Return how to read the findings, or an empty text if none of them has messages."""
    transcripts = [finding.transcript for finding in report.findings if finding.transcript.events]
    if not transcripts:
        return ""
    copies = [transcript.has_copies for transcript in transcripts]
    condition = "Unless a finding says otherwise, " if any(copies) else ""
    return _COUNTING if all(copies) else f"{condition}{_ROLES} {_COUNTING}"


def roles_text(finding: Finding) -> str:
    """Return a sentence if the legend does not say which servers run the program, or an empty text."""
    return _COPIES if finding.transcript.has_copies else ""


def was_judged(report: Report) -> bool:
    """Return whether raftviz has judged any situation."""
    return bool(report.passed or report.findings)


def state_text(state: PartState) -> str:
    """Return the verdict for a part of the lab, such as “not begun”."""
    return state.replace("_", " ")


def shown_omissions(report: Report) -> list[Omission]:
    """Return the omissions, without the situations that cannot apply to this kind of program."""
    return [omission for omission in report.omissions if omission.can_apply]


def shown_problems(report: Report) -> list[Problem]:
    """Return the problems, without an unfinished part that the omissions already explain."""
    reasons = {omission.reason for omission in report.omissions}
    return [
        problem
        for problem in report.problems
        if problem.trouble is not Trouble.UNFINISHED or problem.sentence not in reasons
    ]


def practice_topic(finding: Finding) -> str:
    """Return the id of the topic in *Practice* for the broken rule, or an empty text."""
    return PRACTICE_TOPICS.get(finding.rule, "") if finding.proves_rule else ""


def needs_mapping(report: Report) -> bool:
    """Return whether the user should look at the mapping, because raftviz has not understood a message."""
    return any(problem.trouble is Trouble.NOT_UNDERSTOOD for problem in report.problems)


def rule_text(finding: Finding) -> str:
    """Return the broken rule as the rule book states it, without its number in Figure 2."""
    return RULES[finding.rule].text


def rule_section(finding: Finding) -> str:
    """Return where the paper states the broken rule, such as “§5.2”."""
    return RULES[finding.rule].section


@attrs.define
class _Row:
    """Equal messages of one broadcast or its responses, or an action without receivers."""

    senders: list[int]
    receivers: list[int]
    text: str

    def join(self, other: "_Row") -> bool:
        """Add a message to this row if it fits, and return whether it does. A duplicate does not fit."""
        pairs = (self.senders, other.senders), (self.receivers, other.receivers)
        differing = [(own, new) for own, new in pairs if own != new]
        if other.text != self.text or len(differing) != 1:
            return False
        [(own, [new])] = differing
        if is_new := new not in own:
            own.append(new)
        return is_new

    def __str__(self) -> str:
        senders, receivers = (
            ", ".join(map(standard_name, sorted(ids))) for ids in (self.senders, self.receivers)
        )
        return f"{senders} → {receivers}: {self.text}" if receivers else f"{senders} {self.text}"


def last_messages(finding: Finding) -> list[str]:
    """Return what the tested server received, sent and did before the mistake, without repetitions."""
    rows: list[_Row] = []
    transcript = finding.transcript
    lost = {event.message for event in transcript.events if event.kind is EventKind.LOSE}
    for event in excerpt_of(transcript):
        if event.server != transcript.tested or event.kind is EventKind.LOSE:
            continue
        for row in _rows(event, lost if transcript.has_copies else ()):
            if not (rows and rows[-1].join(row)):
                rows.append(row)
    return [*map(str, rows[-_MOST_MESSAGES:])]


def _rows(event: Event, lost: Container[SentMessage | None]) -> Iterator[_Row]:
    if action := action_text(event):
        yield _Row([event.server], [], action)
    for sent in filter(None, (event.message, *event.sends)):
        fate = " (lost)" if sent in lost else ""
        yield _Row([sent.sender], [sent.receiver], message_text(sent.message) + fate)


def _omission_text(omission: Omission) -> str:
    """Return why situations were not judged, and their titles below."""
    return "\n".join(_block(plain(omission.reason), [*omission.titles]))


def finding_text(finding: Finding) -> str:
    """Return a finding with its rule and its proof, in several lines. A note has no messages."""
    messages = [] if finding.severity is Severity.NOTE else last_messages(finding)
    lines = [f"{finding.severity.capitalize()}: {plain(finding.sentence)}"]
    if finding.proves_rule:
        lines.append(f"  Rule ({rule_section(finding)}): {rule_text(finding)}")
    if finding.remark:
        lines.append(f"  Why this is only a note: {finding.remark}")
    lines += [
        f"  Situation: {finding.title}. {roles_text(finding)}".rstrip(),
        *_block("Last messages (some repeats are left out):", messages),
        *_block("Details:", plain_lines(finding.lines)),
    ]
    return "\n".join(lines)


def problem_text(problem: Problem) -> str:
    """Return a problem with the last lines of the program or the compiler."""
    lines = _block("Last lines of output:", plain_lines(problem.lines))
    return "\n".join([f"Problem: {plain(problem.sentence)}", *lines])


def _block(title: str, lines: list[str]) -> list[str]:
    return [f"  {title}", *(f"    {line}" for line in lines)] if lines else []


def report_text(report: Report, hints: Callable[[Finding], Iterable[str]] = lambda _: ()) -> str:
    """Return the whole report. ``hints`` returns further lines for a finding."""
    parts = [*filter(None, [legend(report)])]
    parts += ("\n  ".join([finding_text(finding), *hints(finding)]) for finding in report.findings)
    parts += map(problem_text, shown_problems(report))
    if omissions := shown_omissions(report):
        parts.append("\n".join(["No verdict:", *map(_omission_text, omissions)]))
    end = [summary(report)]
    if was_judged(report):
        end += (f"  {part.title():<13}{state_text(state)}" for part, state in report.parts.items())
        end += caveats(report)
    return "\n\n".join([*parts, "\n".join(end)])


def report_json(report: Report) -> dict[str, Any]:
    """Return the whole report as JSON data."""
    return {
        "verdict": report.verdict.value,
        "parts": {part.value: state.value for part, state in report.parts.items()},
        "findings": [_finding_json(finding) for finding in report.findings],
        "problems": [
            {
                "kind": problem.trouble.value,
                "sentence": plain(problem.sentence),
                "lines": plain_lines(problem.lines),
            }
            for problem in report.problems
        ],
        "omissions": [
            {"reason": plain(omission.reason), "situations": [*omission.situations]}
            for omission in report.omissions
        ],
        "passed": [*report.passed],
        "limits": f"{NO_OPS} {LIMITS}" if report.is_lab_with_no_ops else LIMITS,
        "mapping": report.mapping or None,
    }


def _finding_json(finding: Finding) -> dict[str, Any]:
    return {
        "rule": finding.rule if finding.proves_rule else None,
        "severity": finding.severity.value,
        "sentence": plain(finding.sentence),
        "rule_text": rule_text(finding) if finding.proves_rule else None,
        "section": rule_section(finding) if finding.proves_rule else None,
        "situation": finding.situation,
        "title": finding.title,
        "remark": finding.remark or None,
        "variant": finding.variant or None,
        "messages": last_messages(finding),
        "lines": plain_lines(finding.lines),
    }

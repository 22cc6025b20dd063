"""Write violations of Raft, and lines that only look like one. For free text, suggest an exact pattern."""

from collections.abc import Iterator
from functools import cached_property

from raftviz.extras.report.account import ClusterAccount
from raftviz.extras.report.conclusions.evidence import Statement
from raftviz.extras.report.conclusions.proofs import FREE_TEXT, Contradiction
from raftviz.extras.report.patterns.pattern_draft import exact_draft
from raftviz.extras.report.reading.log_file import quoted_lines
from raftviz.system.text_rules import for_display

VIOLATED = "Raft was violated: "

CHECK = "Two lines seem to say: "

WRITE_A_PATTERN = (
    "raftviz is only guessing what these lines mean, so they can't prove anything. To check for Raft "
    "violations, write a pattern for your lines. Then use it with --pattern or in "
    "Home › Read logs from a real cluster › Import a log…"
)

DRAFT = "This draft matches the lines that have a term. Keep only the parts where that's the server's current term:"

_MOST_SUSPICIONS = 10


class ProofSentences:
    """Writes what the comparison of the lines of a cluster has found."""

    def __init__(self, account: ClusterAccount) -> None:
        self._account = account
        self.suspicious = account.suspicions[:_MOST_SUSPICIONS]
        self.is_free_text = account.log.files[0].pattern.trust != "exact"
        self._texts: dict[int, dict[int, str]] = {}

    def violation(self, finding: Contradiction, place: str = "") -> Statement:
        """Return a violation. ``place`` names its cluster if the report is about another one."""
        text = f"{VIOLATED}{finding.explanation}{f' This happened in {place}.' if place else ''}"
        lines = map(self._account.evidence, (finding.second, finding.first))
        return Statement(
            text, "concluded", lines, 0 if place else finding.second.server, is_violation=True
        )

    def suspicion(self, finding: Contradiction) -> Statement:
        """Return what two lines seem to say, and why this is not certain."""
        lines = map(self._account.evidence, (finding.second, finding.first))
        return Statement(
            f"{CHECK}{finding.explanation} This doesn't prove a violation. {finding.doubt}",
            "guess",
            lines,
            finding.second.server,
        )

    def quotes(self, finding: Contradiction) -> Iterator[str]:
        """Yield the lines of a finding with their places."""
        for file, line in dict.fromkeys(
            (it.file, it.line) for it in (finding.first, finding.second)
        ):
            name = self._account.log.files[file].source.name
            yield f"{name}:{line}: {for_display(self._lines(file)[line])}"

    @cached_property
    def draft(self) -> str:
        """A pattern file for the free text of suspicious lines, or ""."""
        sights = [
            it
            for finding in self.suspicious
            if finding.doubt == FREE_TEXT
            for it in (finding.first, finding.second)
        ]
        if not sights:
            return ""
        texts = [self._lines(sight.file)[sight.line] for sight in sights]
        pattern = self._account.log.files[sights[0].file].pattern
        return exact_draft(pattern, [*texts, *self._lines(sights[0].file).values()])

    def _lines(self, file: int) -> dict[int, str]:
        if file not in self._texts:
            self._texts[file] = quoted_lines(self._account.log.files[file])
        return self._texts[file]

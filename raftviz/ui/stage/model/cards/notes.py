"""A card's note: the line below its ``facts`` that says what's going on at the server right now.

A note is made of parts, such as “✗ rejects S2”, “same last term (1)” and “S2's log is shorter (1 vs. 2)”.
``note_of`` chooses the parts. ``wordings`` then shortens them step by step, down to “✗ rejects S2”, and the
card draws the first wording that fits.
"""

from collections.abc import Iterable, Iterator

import msgspec

from raftviz.core.explain.events.subject import mistake_values
from raftviz.core.sim.host import Host
from raftviz.raft.server import Leader
from raftviz.system.text_rules import for_display
from raftviz.ui.stage.model.cards.waits import (
    DefeatPart,
    NotePart,
    ResendPart,
    saving_words,
    vote_count,
    waits_of,
)
from raftviz.ui.stage.model.state import StageState

SPARE_VOTE = "not needed to win"
"""Why a vote is missing from a full tally. A narrow card drops this first."""

_LONGEST_MISTAKE = 80

_MOST_WAITS = 2

Lines = tuple[str, ...]


class ComparisonPart(NotePart):
    """A part of the reason for a vote. It has one shorter wording."""

    __slots__ = ()


class RowNote(msgspec.Struct, frozen=True, gc=False):
    """The parts of a note. The first ``harm_lines`` of them describe harm and are red."""

    lines: Lines
    harm_lines: int = 0


def note_of(state: StageState, host: Host, news: Lines) -> RowNote | None:
    """Return the first that applies: a server's part in a harm, its ``news``, or what it's waiting for."""
    if state.moment.secrecy.hides_cluster:
        return RowNote(news) if news else None
    harm = _harm_lines(state, host, news)
    # A candidate's count gives way only if its tally on the ring names the voters anyway.
    count_gives_way = (harm or news) and host.id in state.named_tallies
    is_defeated = any(isinstance(line, DefeatPart) for line in news)
    count = () if count_gives_way else tuple(vote_count(state, host, is_defeated=is_defeated))
    if not harm:
        lines = _with_waits(state, host, count + news, has_news=bool(news))
        return RowNote(lines) if lines else None
    if state.has_brief_notes and state.harm.values:  # The red values already show the harm.
        return RowNote(count) if count else None
    return RowNote(harm + count, harm_lines=len(harm))


def _harm_lines(state: StageState, host: Host, news: Lines) -> Lines:
    """Return a server's part in a harm, and then the mistake it just made in a recorded run."""
    harm = state.harm.notes_of(host.id) if state.harm.notes else ()
    if harm and not state.tells(("harm", host.id)):
        # A lesson drops a harm only if its words aren't taught yet, or would displace a quoted note.
        displaced = (*news, *waits_of(state, host))
        if state.moment.secrecy.precedes_terms or state.kept.has(("note", displaced)):
            harm = ()
    if mistake := mistake_values(state.moment, host.id).get("note"):
        harm += (for_display(str(mistake)[:_LONGEST_MISTAKE]),)
    return harm


def _with_waits(state: StageState, host: Host, lines: Lines, *, has_news: bool) -> Lines:
    """Add what a server is waiting for. The disk write that delays a response comes last."""
    if state.has_brief_notes:
        if not has_news:
            lines += tuple(waits_of(state, host))[:1]
        return lines or tuple(saving_words(state, host))
    # A leader can ignore a removed candidate forever, and that news mustn't hide its waits.
    if not has_news or type(host.server.role) is Leader:
        lines += tuple(waits_of(state, host))[:_MOST_WAITS]
    return lines + tuple(saving_words(state, host))


def wordings(lines: Lines) -> Iterator[Lines]:
    """Yield a note's parts, and then shorter and shorter wordings. Each makes sense on its own."""
    yield _as_text(lines)
    if SPARE_VOTE in lines:
        lines = tuple(line for line in lines if line != SPARE_VOTE)
        yield _as_text(lines)
    other_parts = [line for line in lines if not isinstance(line, ComparisonPart)]
    if len(other_parts) < len(lines):
        yield _as_text(
            line.shorter[0] if isinstance(line, ComparisonPart) else line for line in lines
        )
        # Half a comparison of logs would look like the whole reason, so its parts go together.
        if other_parts:
            yield _as_text(other_parts)
    if other_parts:
        yield from _dropping_parts(other_parts[0], other_parts[1:])


def _dropping_parts(first: str, later: list[str]) -> Iterator[Lines]:
    """Drop the ``later`` parts one by one, and then shorten the ``first``."""
    shorter_firsts = first.shorter if isinstance(first, NotePart) else ()
    while later:
        if shorter_firsts and isinstance(later[-1], ResendPart):
            yield _as_text([shorter_firsts[-1], *later])  # Nothing else shows the resend.
        del later[_least_important(later)]
        yield _as_text([first, *later])
    for text in shorter_firsts:
        yield (text,)


def _least_important(parts: list[str]) -> int:
    """Return the position of the last plain text, or else of the last part. So counts stay longest."""
    plain = [position for position, part in enumerate(parts) if not isinstance(part, NotePart)]
    return plain[-1] if plain else len(parts) - 1


def _as_text(parts: Iterable[str]) -> Lines:
    return tuple(map(str, parts))

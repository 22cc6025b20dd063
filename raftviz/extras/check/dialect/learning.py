"""Learn the dialect of a program: observe a run, conclude the layouts, and test them."""

from collections.abc import Mapping
from concurrent.futures import ThreadPoolExecutor

import attrs

from raftviz.extras.check.dialect.dialect import Dialect, MessageFormat, MessagePart
from raftviz.extras.check.dialect.draft import Draft
from raftviz.extras.check.dialect.inference import infer
from raftviz.extras.check.dialect.mapping_file import mapping_text, read_mapping
from raftviz.extras.check.dialect.observation import ObservedMessages
from raftviz.extras.check.dialect.scripted_run import observe
from raftviz.extras.check.dialect.timeouts import LoneServers
from raftviz.extras.check.dialect.unreadable import UnreadableDialectError
from raftviz.extras.check.dialect.verification import Verification
from raftviz.extras.check.program import Ability, Program, ProgramError, Trouble

_HASTY_S = 0.5
"""With a shorter timeout, a program can go through several terms while it starts, even before ``init``."""
_TERM_OFFSET = 100


class DialectError(ProgramError):
    """raftviz does not understand a program. ``mapping`` is the TOML text that the user can correct."""

    def __init__(self, cause: ProgramError, mapping: str, guess: Dialect | None = None) -> None:
        super().__init__(cause.trouble, str(cause), cause.lines)
        self.mapping = mapping
        self.guess = guess
        """What raftviz has concluded. It tells the kinds of messages apart, but its indexes can be wrong."""


def learn(program: Program, mapping: str = "") -> Dialect:
    """Return the dialect of a program. What the TOML text ``mapping`` states wins over what is learned.

    Raises DialectError, or another ProgramError if the program fails before enough is known.
    """
    try:
        stated = read_mapping(mapping)
    except ProgramError as error:
        raise DialectError(error, mapping) from None
    lone = LoneServers(program)
    seen = _observe(
        program, {part: stated_part.layout for part, stated_part in stated.items()}, lone
    )
    if not seen.elections:
        raise _explained(seen.errors[-1], mapping)
    draft = Draft(program, seen, stated)
    try:
        infer(draft)
        dialect = draft.dialect
        verification = Verification(program, dialect, seen)
        verification.check_translations()
        verification.check_elections()
        timeouts_s = lone.timeouts_s(seen)
        if dialect.has_heartbeats:
            timeouts_s += _plausible(
                verification.check_follower(draft.last_index, draft.last_term), timeouts_s
            )
    except UnreadableDialectError as error:
        raise DialectError(error, "") from None
    except ProgramError as error:
        # A crash explains missing messages, but not a mistake in the mapping.
        cause = seen.errors[0] if seen.errors and not stated else error
        guess = attrs.evolve(
            draft.dialect, election_timeouts_s=tuple(lone.timeouts_s(seen)), is_guess=True
        )
        is_readable = draft.writing_problems.issuperset(draft.problems)
        raise _explained(cause, mapping_text(guess), guess if is_readable else None) from None
    failure = None if dialect.has_entries else seen.failure
    is_hasty = Ability.EXACT_TIME not in program.abilities and min(timeouts_s, default=0) < _HASTY_S
    return attrs.evolve(
        dialect,
        election_timeouts_s=tuple(timeouts_s),
        failure=failure,
        term_offset=_TERM_OFFSET if is_hasty else 0,
    )


def _observe(
    program: Program, stated: Mapping[MessagePart, MessageFormat], lone: LoneServers
) -> ObservedMessages:
    if Ability.EXACT_TIME in program.abilities:
        seen = observe(program, stated)
        if seen.elections:
            lone.run()
        return seen
    with ThreadPoolExecutor(1) as pool:
        measured = pool.submit(lone.run)
        try:
            seen = observe(program, stated)
        finally:
            lone.stop.set()
        measured.result()
    return seen


def _plausible(followers_s: list[float], candidates_s: list[float]) -> list[float]:
    """If a heartbeat does not reset the timer, a follower can campaign at once. That is no timeout."""
    return [
        timeout_s for timeout_s in followers_s if timeout_s > min(candidates_s, default=0.0) / 4
    ]


def _explained(error: ProgramError, mapping: str, guess: Dialect | None = None) -> ProgramError:
    is_about_dialect = error.trouble in (Trouble.NOT_UNDERSTOOD, Trouble.UNFINISHED)
    return DialectError(error, mapping, guess) if is_about_dialect else error

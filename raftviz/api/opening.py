"""Open a run for a Python program, as the command ``raftviz run`` does."""

import warnings
from collections.abc import Sequence
from pathlib import Path

from raftviz.api.arguments import FileName, file_name, number_of
from raftviz.api.errors import Error, as_error
from raftviz.cli.run_source import RunSource
from raftviz.cli.runs import play_scenario
from raftviz.files.scenario_files import UnreadableError
from raftviz.scenario.errors import ScriptError
from raftviz.session.session import Session


def open_run(
    paths: Sequence[FileName],
    seed: int | None,
    branch: str | None,
    step: int | None,
    pattern: FileName | None,
) -> Session:
    """Return the session of a run. ``raftviz.open`` describes the arguments. Raises Error."""
    with as_error(UnreadableError):
        source = RunSource.of(
            [*map(file_name, paths)],
            None if pattern is None else Path(file_name(pattern)),
            None if step is None else number_of("step", step, 1, 1_000_000),
        )
        if (text := source.scenario_text()) is not None:
            session = _play(source.name, text, seed)
        elif seed is None:
            session = source.session()
        else:
            raise Error(f"{source.name} contains no scenario, so a seed has no effect")
    if branch is not None:
        branches = {one.name: one for one in session.history.visible}
        if branch not in branches:
            known = "”, “".join(branches)
            raise Error(f"{source.name} has no branch “{branch}”. Choose one of: “{known}”.")
        session.compared = None
        session.switch_to_branch(branches[branch])
    return session


def _play(name: str, text: str, seed: int | None) -> Session:
    """Run a scenario or a session, and warn about the problems that ``raftviz run`` would print."""
    try:
        runner, checker = play_scenario(
            text, None if seed is None else number_of("seed", seed, 0, 2**63), ()
        )
    except ScriptError as error:
        raise Error(f"{name}: {error}") from None
    problems = [f"line {one.line}: {one.sentence}" for one in runner.failures]
    problems += [f"line {one.line}: {one.sentence}" for one in runner.scenario.warnings]
    for problem in filter(None, (*problems, runner.replay_difference)):
        warnings.warn(f"{name}: {problem}", stacklevel=4)
    return Session.of_player(runner, checker)

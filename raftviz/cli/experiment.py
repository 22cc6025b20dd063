"""``raftviz experiment``: simulate many runs, and summarize them."""

from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Any

import attrs
import click

from raftviz.cli.file_arguments import FILE_OR_NAME
from raftviz.cli.option_types import IntRange, SubcommandGroup, jobs_option, json_option
from raftviz.cli.outcomes import LINE, exit_if_stopped, finish, outcomes_command, table_lines
from raftviz.cli.output import exit_on, exit_with_error, print_json
from raftviz.core.scenario.typed_text import range_ends, whole_number
from raftviz.core.sim.units import duration_words, json_ms, ms_text
from raftviz.files.scenario_files import UnreadableError, path_exists
from raftviz.raft.addresses import standard_name
from raftviz.system.input_errors import ScriptError
from raftviz.system.measured import Measured
from raftviz.tools.futures import paper, paper_trial
from raftviz.tools.futures.computation import PaperRuns
from raftviz.tools.futures.question import FuturesError
from raftviz.tools.futures.rows import OutcomeRow

if TYPE_CHECKING:
    from raftviz.tools.experiments.sliders import Slider
    from raftviz.tools.experiments.studies import SliderStudy
    from raftviz.tools.experiments.sweep import StudyResult

_SWEEP_EVENTS = 200_000
"""The number of events after which a run of a sweep stops."""

ONE_SEED = "Each row is a single run with seed {}. Other seeds may give different results."


def _read_ranges(
    _context: click.Context, _option: click.Parameter, text: str | None
) -> tuple[paper_trial.TimeoutRange, ...]:
    """Read ranges of election timeouts in ms, such as ``150-155,12-24``.

    If ``text`` is None, return the ranges from Figure 16 of the Raft paper.
    """
    return paper.RANGES if text is None else tuple(dict.fromkeys(map(_read_range, text.split(","))))


def _read_range(text: str) -> paper_trial.TimeoutRange:
    low, high = map(whole_number, range_ends(text) or ("", ""))
    if low is None or high is None:
        raise click.BadParameter(
            f"“{text}” isn't a timeout range. Write the range in ms, such as 150-300."
        )
    if not paper_trial.SHORTEST_MS <= low <= high <= paper_trial.LONGEST_MS:
        raise click.BadParameter(
            f"“{text}” isn't a valid range. Put the smaller number first, and keep both between "
            f"{paper_trial.SHORTEST_MS} and {paper_trial.LONGEST_MS}."
        )
    return paper_trial.TimeoutRange(low, high)


@click.group(cls=SubcommandGroup)
def experiment() -> None:
    """To see a command's options, add --help after its name."""


experiment.add_command(outcomes_command)


@experiment.command("failover")
@click.option(
    "--trials",
    type=IntRange(1, paper.MOST_TRIALS),
    default=paper.TRIALS,
    help="The number of elections to simulate for each timeout range. The Raft paper uses 1,000. "
    "When all servers have the same timeout, elections are very slow, so raftviz simulates only a "
    "tenth as many of those elections.",
)
@click.option(
    "--timeouts",
    "ranges",
    metavar="RANGES",
    callback=_read_ranges,
    help="The election timeout range in ms, such as “150-155”. Separate multiple ranges with commas. The "
    "default is every range in Figure 16 of the Raft paper.",
)
@click.option(
    "--seed",
    type=IntRange(0, 10**12),
    default=1,
    help="The random seed. The same seed always gives the same results.",
)
@jobs_option
@json_option
@exit_on(FuturesError)
def failover_command(
    trials: int,
    ranges: tuple[paper_trial.TimeoutRange, ...],
    seed: int,
    jobs: int,
    *,
    json_wanted: bool,
) -> None:
    """Measure how long it takes to replace a crashed leader.

    This command repeats the experiment in Figure 16 of the Raft paper, which compares several
    ranges of election timeouts. In each trial, raftviz crashes the leader of a five-server cluster.
    Then it measures how long the other servers take to find out about a new leader.

    Press Ctrl+C to stop early and see the results so far. The exit code is then 130.
    """
    runs = PaperRuns(paper.PaperQuestion(ranges, trials, seed), jobs=jobs - 1)
    rows = finish(runs, "election", is_quiet=json_wanted)
    results = dict(zip(ranges, rows, strict=True))
    if json_wanted:
        print_json(_as_json(results, seed))
    else:
        click.echo("\n".join(_lines(results)))
    exit_if_stopped(runs, "election")


def _lines(results: Mapping[paper_trial.TimeoutRange, OutcomeRow]) -> Iterator[str]:
    """Yield the lines of the results as a table, with one row for each range of election timeouts."""
    yield "Time without a leader after the leader crashes:"
    yield ""
    rows: list[Sequence[str]] = [
        ("election timeout", "elections", *paper.STATISTICS, "in the paper")
    ]
    for timeouts, row in results.items():
        if row.outcomes:
            times = (time.words(duration_words) for time in paper.statistics(row.outcomes).values())
            rows.append((row.label, str(len(row.outcomes)), *times, paper.published_text(timeouts)))
    yield from table_lines(rows)
    yield ""
    yield click.wrap_text(paper.PARAMETERS, LINE)


def _as_json(results: Mapping[paper_trial.TimeoutRange, OutcomeRow], seed: int) -> dict[str, Any]:
    """Return the results as values for a JSON file. A time that the limit hides is null."""
    return {
        "seed": seed,
        "latency_ms": [end / 1000 for end in paper_trial.LATENCY_US],
        "disk_write_ms": [end / 1000 for end in paper_trial.DISK_US],
        "limit_ms": paper_trial.LIMIT_US / 1000,
        "note": paper.PARAMETERS,
        "results": [
            {
                "election_timeout_ms": [timeouts.low_ms, timeouts.high_ms],
                **{f"{name}_ms": None for name in paper.STATISTICS},
                **{
                    f"{name}_ms": json_ms(time.exact)
                    for name, time in paper.statistics(row.outcomes).items()
                },
                "published": {
                    number.statistic: number.time_ms for number in paper.PUBLISHED.get(timeouts, ())
                },
                "times_ms": [
                    json_ms(time.exact)
                    for time in sorted(run.without_leader for run in row.outcomes)
                ],
            }
            for timeouts, row in results.items()
        ],
    }


@experiment.command("sweep")
@click.argument("run", type=FILE_OR_NAME)
@click.option(
    "--set",
    "settings",
    metavar="SETTING=VALUES",
    multiple=True,
    help="The setting to change and the values to try, such as “pipeline=1,2,4,8” or "
    "“latency=10ms,80ms”. Use a setting from a scenario's “cluster” line. For a story, the "
    "default is the setting on the story's first slider.",
)
@json_option
@exit_on(UnreadableError)
def sweep_command(run: str, settings: tuple[str, ...], *, json_wanted: bool) -> None:
    """Run a scenario once for each value of a setting.

    RUN is a scenario, saved run, or story. It can be a file or the name of a built-in scenario or
    story. For each value of the setting, raftviz prints the simulated time at which the last result
    reaches a client. It also counts the messages and elections.
    """
    from raftviz.core.scenario.tokens import TokenStream, tokenize  # noqa: PLC0415 - slow to import
    from raftviz.tools.experiments import sliders, sweep  # noqa: PLC0415 - slow to import

    study = _read_study(run)
    if len(settings) > 1 or not (settings or study.sliders):
        exit_with_error("choose one setting and the values to try, such as --set pipeline=1,2,4,8")
    if settings:
        text, cluster = settings[0], study.scenario.settings
        servers = len(sliders.server_starts(study.scenario))
        try:
            line = TokenStream(tokenize(text, 1), 1, len(text) + 1, servers)
            slider = sliders.read_slider(line, cluster, is_list=True)
        except ScriptError as error:
            exit_with_error(f"--set, column {error.column}: {error.message}")
    else:
        slider = study.sliders[0]
    results = [*map(_sweep_row, slider.values, sweep.sweep(study, slider, _SWEEP_EVENTS))]
    if json_wanted:
        print_json([row.as_json() for row in results])
    else:
        click.echo("\n".join(_sweep_lines(_heading(study, slider), slider.setting, results)))
        if slider.setting != "seed":
            seed = sweep.scenario_at(study, study.start).settings.seed
            click.echo(ONE_SEED.format(seed), err=True)
    if slider.default_step:
        click.echo(_step_note(slider, sliders.MOST_POSITIONS), err=True)


def _heading(study: "SliderStudy", slider: "Slider") -> str:
    """Return the name of the setting. If a slider changes it for one server, also say whose it is."""
    if slider.server:
        return f"{slider.setting} on {standard_name(slider.server)}"
    if any(other.server and other.setting == slider.setting for other in study.sliders):
        return f"{slider.setting} on all servers"
    return slider.setting


def _step_note(slider: "Slider", most: int) -> str:
    """Say that a range skips values, and how to get them. A sweep has at most ``most`` values."""
    first, last, step = slider.values[0], slider.values[-1], slider.default_step
    note = f"The range {first}..{last} uses steps of {step}."
    advice = "For a different step size, change the value after “by” in"
    if step.isdecimal():
        advice, step = "To try every value, use", "1"
        if int(last) - int(first) >= most:
            advice = f"To try every value, sweep at most {most} at a time, as in"
            last = str(int(first) + most - 1)
    server = f" for {standard_name(slider.server)}" if slider.server else ""
    return f'{note} {advice} --set "{slider.setting}={first}..{last} by {step}{server}".'


def _read_study(name: str) -> "SliderStudy":
    from raftviz.cli.run_source import RunSource  # noqa: PLC0415 - slow to import
    from raftviz.tools.experiments import studies  # noqa: PLC0415 - slow to import

    if not path_exists(name) and name in studies.shipped_studies():
        return studies.shipped_study(name)
    source = RunSource.of([name])
    text = source.scenario_text()
    if text is None:
        raise UnreadableError(
            f"{name} is {source.kind.about}, but a sweep needs a scenario or a story"
        )
    try:
        return studies.read_study(text)
    except ScriptError as error:
        raise UnreadableError(f"{name}: {error}") from error


@attrs.frozen
class _SweepRow:
    """The results for one value. ``last_response`` is in µs, or None if no client has asked."""

    value: str
    last_response: Measured | None
    messages: Measured
    elections: Measured
    unanswered: int
    result: str
    notes: tuple[str, ...]

    def as_json(self) -> dict[str, Any]:
        return {
            "value": int(self.value) if self.value.isdecimal() else self.value,
            "last_response_ms": json_ms(self.last_response.exact) if self.last_response else None,
            "messages": self.messages.exact,
            "elections": self.elections.exact,
            "unanswered": self.unanswered,
            "result": self.result,
            "notes": self.notes,
        }


def _sweep_row(value: str, result: "StudyResult") -> _SweepRow:
    numbers = result.numbers
    sentences = [result.headline, result.second_line.removesuffix(".")]
    if numbers.values["leader"] is None and "leader" not in result.study.measures:
        sentences.append(numbers.sentence("leader"))
    return _SweepRow(
        value,
        result.last_response,
        result.measured("messages"),
        result.measured("elections"),
        numbers.waiting,
        ". ".join(filter(None, sentences)) + ".",
        result.notes,
    )


def _sweep_lines(heading: str, setting: str, results: Sequence[_SweepRow]) -> Iterator[str]:
    rows = [[heading, "last response at", "messages", "elections", "result"]]
    for row in results:
        last = row.last_response
        time = last.words(lambda time_us: f"{ms_text(time_us, 1)} ms") if last else "none"
        rows.append(
            [row.value, time, row.messages.words(str), row.elections.words(str), row.result]
        )
    yield from table_lines(rows)
    for row in results:
        yield from (f"{setting}={row.value}: {note}" for note in row.notes)

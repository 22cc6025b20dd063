"""Tests that the text of the settings of a cluster is complete and can be parsed."""

from contextlib import suppress

import attrs
import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.core.scenario.action_grammar import percent_text
from raftviz.core.scenario.cluster_grammar import SETTINGS, cluster_lines
from raftviz.core.scenario.parser import parse_scenario
from raftviz.core.scenario.tokens import MAX_DURATION_US, MAX_LINE
from raftviz.core.sim.settings import MAX_SERVERS, Settings
from raftviz.raft.cluster import READS, Options
from raftviz.raft.log import Command, Entry, Log
from raftviz.raft.server import Persistent
from raftviz.raft.state_machine import MACHINES
from raftviz.raft.variants import VARIANTS, with_variant
from raftviz.system.input_errors import ScriptError

durations = st.integers(0, MAX_DURATION_US)
positive = st.integers(1, MAX_DURATION_US)
probabilities = st.integers(0, 10**10).map(lambda part: round(part / 10**10, 10))
every = st.just(0) | st.integers(1_000, MAX_DURATION_US)


def spans(ends: st.SearchStrategy[int]) -> st.SearchStrategy[tuple[int, int]]:
    return st.tuples(ends, ends).map(lambda pair: (min(pair), max(pair)))


options = st.builds(
    Options,
    no_op=st.booleans(),
    skip_terms=st.booleans(),
    batch=st.integers(1, 10_000),
    pipeline=st.integers(1, 1_000),
    max_entries=st.integers(1, 10_000),
    snapshot_every=st.integers(0, 1_000_000),
    chunk=st.integers(1, 1_000_000),
    machine=st.sampled_from(sorted(MACHINES)),
    pre_vote=st.booleans(),
    check_quorum=st.booleans(),
    reads=st.sampled_from(READS),
    clock_drift=probabilities,
    sessions=st.integers(0, 1_000_000),
)

commands = st.text(st.characters(categories=("L", "N", "P", "S"), exclude_characters='",'))


@st.composite
def logs(draw: st.DrawFn) -> Log:
    terms = sorted(draw(st.lists(st.integers(1, 9), max_size=300)))
    words = draw(st.lists(st.none() | commands.filter(bool), max_size=20))
    entries = []
    for index, term in enumerate(terms, 1):
        command = words[index] if index < len(words) else f"x={index}"
        entries.append(Entry(index, term, Command(command) if command else None))
    return Log(entries)


@st.composite
def disks(draw: st.DrawFn, servers: int) -> Persistent:
    log = draw(logs())
    return Persistent(
        draw(st.integers(log.last_term, 1_000_000)), draw(st.integers(0, servers)), log
    )


@st.composite
def variants(draw: st.DrawFn) -> tuple[str, ...]:
    """Draw variants that can be enabled together, because they change different rules."""
    on: tuple[str, ...] = ()
    for variant in draw(st.lists(st.sampled_from(list(VARIANTS)), max_size=4)):
        with suppress(ValueError):
            on = with_variant(on, variant)
    return on


@st.composite
def settings(draw: st.DrawFn) -> Settings:
    servers = draw(st.integers(1, MAX_SERVERS))
    heartbeat = draw(st.integers(1, MAX_DURATION_US - 1))
    timeouts = draw(spans(st.integers(heartbeat + 1, MAX_DURATION_US)))
    start = draw(st.dictionaries(st.integers(1, servers), disks(servers), max_size=3))
    return Settings(
        servers=servers,
        members=draw(st.integers(0, servers)),
        seed=draw(st.integers(0, 2**63)),
        latency_us=draw(spans(durations)),
        election_timeout_us=timeouts,
        heartbeat_us=heartbeat,
        disk_us=draw(spans(durations)),
        loss=draw(probabilities),
        duplicate=draw(probabilities),
        reorder=draw(probabilities),
        requests_us=draw(every),
        client_timeout_us=draw(positive),
        batch_us=draw(positive),
        drift=draw(probabilities),
        options=draw(options),
        start=start,
        variants=draw(variants()),
    )


def settings_text(of: Settings) -> str:
    return "\n".join(["raft 1", *cluster_lines(of, is_saved=False)])


@pytest.mark.slow
@given(settings())
def test_parsing_the_text_of_the_settings_returns_the_same_settings(of: Settings) -> None:
    saved = ["raft 1", 'look "main" at 0ms', *cluster_lines(of), "end"]
    assert parse_scenario("\n".join(saved)).settings == of


@pytest.mark.parametrize(
    "key", [setting.key for setting in SETTINGS if setting.write is percent_text]
)
def test_a_probability_of_1_needs_a_unit(key: str) -> None:
    for text in ("0", "0.01", "1%", "100%"):
        parse_scenario(f"raft 1\ncluster 3 {key}={text}")
    with pytest.raises(ScriptError, match="“1” needs a percent sign"):
        parse_scenario(f"raft 1\ncluster 3 {key}=1")


def test_each_setting_has_a_name_in_scenarios() -> None:
    kept = {setting.field for setting in SETTINGS if not setting.of_options}
    assert kept | {"servers", "options", "start", "variants", "sites"} == {
        f.name for f in attrs.fields(Settings)
    }
    kept = {setting.field for setting in SETTINGS if setting.of_options}
    assert kept == {field.name for field in attrs.fields(Options) if field.init}


def test_the_most_important_settings_are_always_written() -> None:
    assert settings_text(Settings()) == (
        "raft 1\ncluster 5 seed=1 latency=10ms..15ms election_timeout=150ms..300ms heartbeat=50ms "
        "disk=1ms..2ms"
    )


def test_a_log_whose_commands_have_spaces_is_written_as_it_was_read() -> None:
    line = 'server S2 term=2 log="1:book Ann,2:book Bob"'
    settings = parse_scenario(f"raft 1\ncluster 3 machine=seats\n{line}").settings
    assert [*cluster_lines(settings)][1:] == [line]


def test_a_long_log_is_written_in_several_lines() -> None:
    log = Log.of_terms(*([1] * 900 + [2] * 900))
    lines = list(cluster_lines(Settings(start={3: Persistent(4, 1, log)})))
    assert lines[1].startswith("server S3 term=4 vote=S1 log=1,1,")
    assert lines[2].startswith("server S3 log=")
    assert all(len(line) <= MAX_LINE for line in lines)


@pytest.mark.parametrize(
    ("text", "entry"),
    [
        ("4", Entry(1, 4, Command("x=1"))),
        ("4:y=2", Entry(1, 4, Command("y=2"))),
        ("4:", Entry(1, 4)),
    ],
)
def test_a_log_entry_has_a_term_and_an_optional_command(text: str, entry: Entry) -> None:
    start = parse_scenario(f"raft 1\ncluster 3\nserver S1 term=4 log={text}").settings.start
    assert list(start[1].log) == [entry]


def test_parsing_another_line_of_a_log_does_not_read_the_earlier_entries_again(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A log of 100,000 entries has 1,000 lines. The time must not grow with their square."""

    def again(_: Log) -> None:
        raise AssertionError("the parser read the earlier entries again")

    monkeypatch.setattr(Log, "__iter__", again)
    lines = ["raft 1", "cluster 1", "server S1 term=2 log=1,1", "server S1 log=1,2"]
    disk = parse_scenario("\n".join(lines)).settings.start[1]
    assert (disk.log.last_index, disk.log.last_term) == (4, 2)


def is_accepted(lines: str) -> bool:
    try:
        parse_scenario(f"raft 1\n{lines}")
    except ScriptError:
        return False
    return True


@pytest.mark.parametrize(
    "action", ["election-timeout", "heartbeat", "disk", "latency", "requests every"]
)
def test_a_setting_has_the_lower_limit_of_its_action(action: str) -> None:
    key = action.split(maxsplit=1)[0].replace("-", "_")
    values = ("0", "1us", "999us", "1ms", "0.5..9ms", "3600s")
    assert [value for value in values if is_accepted(f"cluster 3 {key}={value}")] == [
        value for value in values if is_accepted(f"cluster 3\n{action} {value}")
    ]


def test_the_timer_of_clients_cannot_expire_all_the_time() -> None:
    assert not is_accepted("cluster 3 client_timeout=5us")


def test_a_scenario_can_prevent_elections_with_a_very_long_timeout() -> None:
    assert is_accepted("cluster 3 election_timeout=9999s")


def test_a_saved_session_can_exceed_the_limits() -> None:
    line = (
        "cluster 3 seed=1 latency=1ms election_timeout=5000s heartbeat=500us disk=4000s drift=95%"
    )
    assert is_accepted(f'look "main" at 0ms\n{line} client_timeout=900us\nend')


@pytest.mark.parametrize("lines", ["server S1 log=1,1,2", "server S1 log=1\nserver S1 log=2"])
def test_the_default_term_is_the_term_of_the_last_entry(lines: str) -> None:
    assert parse_scenario(f"raft 1\ncluster 3\n{lines}").settings.start[1].current_term == 2


def test_a_later_line_does_not_raise_a_term_that_the_file_has_set() -> None:
    with pytest.raises(ScriptError):
        parse_scenario("raft 1\ncluster 3\nserver S1 term=3 log=3\nserver S1 log=4")

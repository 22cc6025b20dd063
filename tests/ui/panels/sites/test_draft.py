"""The texts of the form of *Sites*, and the cluster that they start."""

import attrs
import pytest

from raftviz.core.session.session import Session
from raftviz.core.sim.actions.targets import leader_of
from raftviz.core.sim.units import ms
from raftviz.files.startup_document import FIRST_CLUSTER
from raftviz.ui.panels.sites.draft import PRESETS, FieldError, SiteTexts, draft_of, settings_from
from raftviz.ui.panels.sites.warm_up import warm_up

DRAFT = draft_of(FIRST_CLUSTER)


def with_sites(*sites: tuple[str, str, bool], trip: str = "30"):
    rows = tuple(SiteTexts(*site) for site in sites)
    return DRAFT._replace(placement=DRAFT.placement._replace(sites=rows, round_trips=(trip,)))


def started(draft):
    settings = settings_from(draft, FIRST_CLUSTER)
    session = Session.of_settings(attrs.evolve(settings, load=0))
    return session, warm_up(session, settings)


@pytest.mark.parametrize("preset", PRESETS)
def test_a_preset_comes_back_from_its_settings(preset):
    draft = DRAFT._replace(placement=PRESETS[preset])
    assert draft_of(settings_from(draft, FIRST_CLUSTER)) == draft


@pytest.mark.parametrize("preset", PRESETS)
def test_a_preset_starts_with_a_leader_and_its_load(preset):
    session, trouble = started(DRAFT._replace(placement=PRESETS[preset]))
    assert (trouble, session.moment.network.load.rate) == ("", 20)
    assert leader_of(session.moment.state.hosts)


def test_a_timeout_below_the_round_trip_is_named_as_the_reason_for_no_leader():
    _, trouble = started(with_sites(("A", "1", True), ("B", "1", True), trip="900"))
    assert "900 ms" in trouble
    assert "150–300 ms" in trouble


@pytest.mark.parametrize(("text", "disk_us"), [("0", (0, 0)), ("1-5", (ms(1), ms(5)))])
def test_the_disk_takes_a_time_or_a_range(text, disk_us):
    assert settings_from(DRAFT._replace(disk=text), FIRST_CLUSTER).disk_us == disk_us


def test_settings_that_the_form_lacks_are_kept():
    usual = attrs.evolve(FIRST_CLUSTER, heartbeat_us=ms(33), latency_us=(400, 600))
    settings = settings_from(DRAFT, usual)
    assert (settings.heartbeat_us, settings.latency_us) == (ms(33), (400, 600))


@pytest.mark.parametrize("text", ["1000", "1 s", "1000-2000", "1..2s", "1000–2000 ms"])
def test_a_timeout_is_read_as_people_type_it(text):
    settings = settings_from(DRAFT._replace(timeout=text), FIRST_CLUSTER)
    assert settings.election_timeout_us == (ms(1000), ms(2000))


@pytest.mark.parametrize(
    ("draft", "field"),
    [
        (with_sites(("A", "1", True), ("a", "1", True)), "name-1"),
        (with_sites(("", "1", True), ("B", "1", True)), "name-0"),
        (with_sites(("A", "1", True), ("B", "-1", True)), "servers-1"),
        (with_sites(("A", "0", True), ("B", "0", True)), "servers-0"),
        (with_sites(("A", "50", True), ("B", "50", True)), "servers-0"),
        (with_sites(("A", "1", False), ("B", "1", False)), "clients-0"),
        (with_sites(("A", "1", True), ("B", "1", True), trip="0"), "trip-0-1"),
        (with_sites(("A", "1", True), ("B", "1", True), trip="5%"), "trip-0-1"),
        (DRAFT._replace(timeout="300-150"), "timeout"),
        (DRAFT._replace(timeout=""), "timeout"),
        (DRAFT._replace(load="5000"), "load"),
        (DRAFT._replace(deadline="1.2.3"), "deadline"),
    ],
)
def test_a_wrong_text_names_its_field(draft, field):
    with pytest.raises(FieldError) as error:
        settings_from(draft, FIRST_CLUSTER)
    assert error.value.field == field

"""Nothing that raftviz shows or writes contains the credentials in a log file."""

import json
import re
from contextlib import suppress

import pytest

from raftviz.core.explain.tutor.text import tutor_text
from raftviz.extras.report.reading.credentials import masked
from raftviz.files.page_file import unpacked
from tests.cli.command_line import raftviz
from tests.extras.report.attribution.log_lines import campaign, hclog
from tests.extras.report.sample_logs import opened, report

SECRET = "Hunter2"

LOG = hclog(
    *campaign(1, "a:1", 3),
    (2, f'failed to heartbeat to: peer=b:1 error="dial https://admin:{SECRET}@b: refused"'),
    (3, f'failed to append to logs: error="store password={SECRET} is full"'),
    (4, f"odd line about the leader: token={SECRET}"),
)


@pytest.mark.parametrize(
    "form",
    [
        "dial https://admin:{}@10.0.0.1: refused",
        "https://{}@host/path",
        r"https:\/\/{}@host\/path",
        "http://{}@a:1,http://{}@b:2,http://c:3",
        "GET /v1/kv?token={} failed",
        "ssl.keystore.password = {}",
        "X-Consul-Token: {}",
        "Unseal Key 1: {}",
        "Authorization: Bearer {}",
        "{{SecretID:{}}} next",
        "run --client-token {} --name a",
        "api_key='{} {}' term=3",
        '{{"password":"{} \\" {}","term":3}}',
        '{{"token": {},"term":3}}',
        '{{"X-Vault-Token":["{}"]}}',
        r'error="{{\"password\":\"{} \\\" {}\"}}" term=3',
        '"{{""secret"":""{} {}""}}"',
        'cut off: password="{} {}',
        r'"request":"header:<ID:1 username:\"{}\" >","took":"1s"',
        r'"request":"put:<key:\"{}\" value:\"{}\" >","took":"1s"',
        r'read-only range request "key:\"{}\" range_end:\"{}\" " took too long (1s)',
        'put:<key:"{} \\" {}" value_size:5 >',
        '"data-dir":"/home/{}/etcd"',
        "opening /Users/{} failed",
        r'"dir":"C:\\Users\\{}\\etcd"',
    ],
)
def test_only_the_credentials_are_masked(form):
    found = masked(form.format(SECRET, SECRET).encode()).decode()
    whole_value = re.sub(r'\{\} (?:\\+" )?\{\}|admin:\{\}', "{}", form)
    assert found == whole_value.format("***", "***")


@pytest.mark.parametrize("password", ["a/b", "a@b", "a:b", "p%40ss"])
def test_a_password_in_a_url_can_contain_any_sign(password):
    assert masked(f"at http://me:{password}@host/x".encode()) == b"at http://***@host/x"


@pytest.mark.parametrize(
    "line",
    [
        "failed to renew token: No cluster leader",
        "the token is old, and key=seat bypass=on",
        'token= term=3 password=""',
        'range:<key:"" > took 1s at http://host/home/page',
        "http://host:8300/v1/kv/ann@example.org",
        "voters=[1@a:9093, 2@b:9093] listener=CONTROLLER://a:9093",
    ],
)
def test_other_text_stays(line):
    assert masked(line.encode()) == line.encode()


@pytest.fixture
def log(tmp_path):
    (tmp_path / "n1.log").write_text(LOG)
    return tmp_path / "n1.log"


def with_packed_parts(text):
    for part in re.findall(r">([^<>\s]{40,})<", text):
        with suppress(ValueError):
            text += json.dumps(unpacked(part))
    return text


@pytest.mark.slow
@pytest.mark.parametrize("out", ["trace x.jsonl", "trace x.shiviz", "export x.html"])
def test_a_written_file_has_the_line_without_the_password(log, out):
    command, name = out.split()
    assert raftviz(command, log, log.with_name(name)).exit_code == 0
    text = with_packed_parts(log.with_name(name).read_text("utf-8"))
    assert "https://***@b" in text
    assert SECRET not in text


def test_the_report_has_no_credentials(log):
    told = report(log)
    for text in ("".join(told.as_text()), json.dumps(told.as_json())):
        assert "token=***" in text
        assert SECRET not in text


def test_the_text_for_a_tutor_has_no_credentials(log):
    session = opened(log).session
    session.go_to_end()
    assert "***" in tutor_text(session)
    assert SECRET not in tutor_text(session)


def test_a_line_that_journalctl_wrote_as_numbers_is_masked(log):
    lines = (json.dumps({"MESSAGE": [*line.encode()]}) for line in LOG.splitlines())
    log.write_text("\n".join(lines))
    assert "token=***" in "".join(report(log).as_text())

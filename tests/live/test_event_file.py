"""The files with the recorded events of servers: reading, damage, and their size."""

from pathlib import Path

import pytest

from raftviz.live.event_file import ACTED, STARTED, EventError, EventFileReader, EventWriter

TEXT = "x" * 1_000


def written(folder: Path, *texts: str, process: int = 1) -> EventWriter:
    """Record events of the server S1. The writer is still open."""
    writer = EventWriter(folder / f"{process:06d}-1", max_size=40_000)
    for text in texts:
        writer.add((ACTED, 0, text))
        writer.flush()
    return writer


def read(reader: EventFileReader) -> list[str]:
    """Return the texts of all new events."""
    reader.poll()
    events = reader.servers[1]
    texts = []
    while events.first() is not None:
        texts.append(events.pop()[2])
    return texts


def test_a_reader_follows_a_server_that_writes_events(tmp_path: Path) -> None:
    writer, reader = written(tmp_path, "a", "b"), EventFileReader(tmp_path)
    assert read(reader) == ["a", "b"]
    assert read(reader) == []
    writer.add((ACTED, 0, "c"))
    assert read(reader) == []
    writer.close()
    assert read(reader) == ["c"]
    reader.close()


def test_a_reader_waits_for_the_rest_of_an_incomplete_event(tmp_path: Path) -> None:
    written(tmp_path, "a", "b").close()
    (file,) = tmp_path.iterdir()
    data = file.read_bytes()
    file.write_bytes(data[:-1])
    reader = EventFileReader(tmp_path)
    assert read(reader) == ["a"]
    with file.open("ab") as opened:
        opened.write(data[-1:])
    assert read(reader) == ["b"]
    reader.close()


def test_an_event_that_a_killed_process_did_not_finish_is_skipped(tmp_path: Path) -> None:
    written(tmp_path, "a", "b").close()
    (file,) = tmp_path.iterdir()
    file.write_bytes(file.read_bytes()[:-1])
    written(tmp_path, "c", process=2).close()
    reader = EventFileReader(tmp_path)
    assert read(reader) == ["a", "c"]
    reader.close()


def test_a_damaged_file_is_an_error_that_names_the_file(tmp_path: Path) -> None:
    written(tmp_path, "a", "b").close()
    (file,) = tmp_path.iterdir()
    data = bytearray(file.read_bytes())
    data[-1] ^= 1
    file.write_bytes(data)
    reader = EventFileReader(tmp_path)
    with pytest.raises(EventError, match=file.name):
        read(reader)
    reader.close()


def test_zeros_at_the_end_are_damage(tmp_path: Path) -> None:
    """After a crash of the computer, some file systems fill the end of a file with zeros."""
    written(tmp_path, "a").close()
    (file,) = tmp_path.iterdir()
    file.write_bytes(file.read_bytes() + bytes(100))
    reader = EventFileReader(tmp_path)
    with pytest.raises(EventError, match=file.name):
        read(reader)
    reader.close()


def test_a_start_has_the_number_of_its_process(tmp_path: Path) -> None:
    writer = EventWriter(tmp_path / "000007-1")
    writer.add((STARTED, 0, "start"))
    writer.close()
    reader = EventFileReader(tmp_path)
    reader.poll()
    assert reader.servers[1].first() == [STARTED, 0, "start", 7]
    reader.close()


def test_files_that_no_program_reads_need_a_limited_space(tmp_path: Path) -> None:
    for process in range(50):
        written(tmp_path, *[TEXT] * (100 if process < 2 else 5), process=process).close()
        assert sum(file.stat().st_size for file in tmp_path.iterdir()) <= 42_000


def test_a_reader_deletes_the_files_that_it_has_read(tmp_path: Path) -> None:
    reader, writer = EventFileReader(tmp_path, deletes=True), written(tmp_path)
    for _ in range(100):
        writer.add((ACTED, 0, TEXT))
        writer.flush()
        assert read(reader) == [TEXT]
        assert len(list(tmp_path.iterdir())) <= 2
    writer.close()
    reader.close()


def test_a_reader_that_is_too_slow_notices_the_missing_events(tmp_path: Path) -> None:
    written(tmp_path, *[TEXT] * 100).close()
    reader = EventFileReader(tmp_path)
    with pytest.raises(EventError):
        read(reader)
    reader.close()

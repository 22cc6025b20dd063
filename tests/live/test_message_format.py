"""Test the format in which the processes of a real cluster send messages to each other."""

import contextlib
import struct

import pytest
from hypothesis import given
from hypothesis import strategies as st

from raftviz.live import message_format
from raftviz.live.message_format import (
    FrameReader,
    Greeting,
    InvalidDataError,
    frame,
    max_command_bytes,
    message_frame,
)
from raftviz.raft.log import Command, Entry
from raftviz.raft.messages import AppendEntriesRequest

GREETING = Greeting(message_format.PROTOCOL, "proof", 2)


def reader_after_greeting() -> FrameReader:
    reader = FrameReader()
    reader.limit = message_format.MAX_FRAME
    return reader


def test_a_frame_can_arrive_in_parts() -> None:
    data, reader = frame(message_format.GREETING, GREETING), FrameReader()

    found = [content for byte in data for content in reader.read(bytes([byte]))]

    assert found == [(message_format.GREETING, GREETING)]


@pytest.mark.slow
def test_the_largest_request_fits_into_a_frame() -> None:
    size, length = 512, max_command_bytes(512)
    command = Command(
        "x" * length,
        -message_format.MAX_NUMBER,
        message_format.MAX_NUMBER,
        message_format.MAX_NUMBER,
    )
    entries = (Entry(message_format.MAX_NUMBER, message_format.MAX_NUMBER, command),) * size
    number = message_format.MAX_NUMBER
    request = AppendEntriesRequest(number, 1, number, number, entries, number)

    assert len(message_frame(number, request)) <= message_format.MAX_FRAME


@pytest.mark.parametrize(
    "data",
    [
        pytest.param(
            struct.pack(">IB", message_format.MAX_FRAME + 1, message_format.GREETING), id="too long"
        ),
        pytest.param(struct.pack(">IB", 0, 200), id="unknown kind"),
        pytest.param(struct.pack(">IB", 1, message_format.GREETING) + b"\xc1", id="no MessagePack"),
        pytest.param(struct.pack(">IB", 1, message_format.GREETING) + b"\x01", id="wrong type"),
        pytest.param(
            struct.pack(">IB", 9000, message_format.ADMIN_REQUEST) + b"\x91" * 9000, id="too deep"
        ),
    ],
)
def test_an_invalid_frame_is_refused(data: bytes) -> None:
    with pytest.raises(InvalidDataError):
        list(reader_after_greeting().read(data))


def test_only_short_frames_are_accepted_before_the_greeting() -> None:
    with pytest.raises(InvalidDataError):
        list(
            FrameReader().read(
                struct.pack(">IB", message_format.MAX_GREETING + 1, message_format.GREETING)
            )
        )


@given(st.integers(0, 16), st.binary())
def test_random_data_raises_no_other_exception(kind: int, body: bytes) -> None:
    with contextlib.suppress(InvalidDataError):
        list(reader_after_greeting().read(struct.pack(">IB", len(body), kind) + body))

"""Tests of data that's stored as compressed text."""

import pytest

from raftviz.system.packed_files import pack_base64, unpack_base64


def test_stored_text_is_unpacked() -> None:
    assert unpack_base64("eJxLTEoGAAJNASc=", 100) == b"abc"


def test_packed_data_comes_back_unchanged() -> None:
    assert unpack_base64(pack_base64(bytes(range(256))), 1_000) == bytes(range(256))


@pytest.mark.parametrize("text", ["", "ä", "eJx", "dGV4dA==", "eJxLTEoGAAJN"])
def test_damaged_text_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"."):
        unpack_base64(text, 100)


def test_data_above_the_limit_is_refused() -> None:
    with pytest.raises(ValueError, match="too large"):
        unpack_base64(pack_base64(bytes(101)), 100)

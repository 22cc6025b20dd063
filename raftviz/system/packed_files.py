"""Recognize compressed files and archives by their first bytes."""

import re

_STARTS = {
    "gzip": rb"\x1f\x8b",
    "bzip2": rb"BZh\d(?:1AY&SY|\x17rE8P\x90|.{0,5}\Z)",
    "xz": rb"\xfd7zXZ",
    "zip": rb"PK(?:\x03\x04|\x05\x06|\x07\x08)",
    "tar": rb".{257}ustar(?:\x00|  \x00)",
    "Zstandard": rb"\x28\xb5\x2f\xfd",
    "LZ4": rb"\x04\x22\x4d\x18",
    "7z": rb"7z\xbc\xaf\x27\x1c",
    "RAR": rb"Rar!\x1a\x07",
}


def packing_of(head: bytes) -> str:
    """Return the format of a file with this beginning, such as “gzip”. If it is not packed, return ""."""
    return next((name for name, start in _STARTS.items() if re.match(start, head, re.DOTALL)), "")

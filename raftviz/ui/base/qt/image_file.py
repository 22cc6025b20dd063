"""Saves images as files."""

from pathlib import Path

from PySide6.QtCore import QBuffer, QIODevice
from PySide6.QtGui import QPixmap

from raftviz.system.atomic_write import write_atomically


def save_png(image: QPixmap, path: Path) -> None:
    """Write a PNG file completely, or leave the file unchanged. Raises OSError."""
    buffer = QBuffer()
    buffer.open(QIODevice.OpenModeFlag.WriteOnly)
    if not image.save(buffer, "PNG"):
        raise OSError("the image is empty or too large")
    write_atomically(path, bytes(buffer.data().data()))

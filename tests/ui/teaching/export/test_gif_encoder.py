"""Animated GIFs: every frame comes back as it was, in one palette."""

from io import BytesIO

import numpy as np
import pytest
from PIL import Image, ImageSequence

from raftviz.ui.teaching.export.gif_encoder import GifEncoder, Pixels

WHITE, BLUE, RED = 0xFFFFFF, 0x0072B2, 0xD55E00


def encoded(*frames: Pixels) -> Image.Image:
    encoder = GifEncoder()
    for frame in frames:
        encoder.add(frame, 80)
    return Image.open(BytesIO(b"".join(encoder.encode())))


def shown(animation: Image.Image) -> list[Pixels]:
    """The pixels of each frame, as ``0xRRGGBB``."""
    frames = [np.asarray(frame.convert("RGB")) for frame in ImageSequence.Iterator(animation)]
    return [frame.astype(np.uint32) @ np.array([1 << 16, 1 << 8, 1], np.uint32) for frame in frames]


def filled(color: int) -> Pixels:
    return np.full((20, 30), color, np.uint32)


def test_each_frame_has_the_pixels_that_were_added() -> None:
    with_square = filled(WHITE)
    with_square[5:9, 10:16] = BLUE
    frames = [filled(WHITE), with_square, with_square, filled(RED)]

    for frame, expected in zip(shown(encoded(*frames)), frames, strict=True):
        assert (frame == expected).all()


@pytest.mark.slow
def test_if_colors_are_reduced_frequent_colors_stay_exact() -> None:
    frame = filled(WHITE)
    frame[:10] = np.arange(300, dtype=np.uint32).reshape(10, 30) // 2 * 0x010101
    frame[:10, ::2] += 1

    (found,) = shown(encoded(frame))

    assert (found[10:] == WHITE).all()
    assert (np.abs((found[:10] & 0xFF).astype(int) - (frame[:10] & 0xFF).astype(int)) <= 4).all()


@pytest.mark.slow
def test_passing_tints_do_not_crowd_out_a_small_color_that_stays() -> None:
    frames = [filled(tint) for tint in np.random.default_rng(1).integers(1 << 24, size=1000)]
    for frame in frames:
        frame[0, :3] = RED

    assert all((frame[0, :3] == RED).all() for frame in shown(encoded(*frames)))


def test_the_animation_repeats_forever() -> None:
    assert encoded(filled(WHITE), filled(BLUE)).info["loop"] == 0

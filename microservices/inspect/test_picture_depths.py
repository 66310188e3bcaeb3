"""Tests that `readymade.model_input.picture` decodes pictures of any bit depth to the same 8-bit values.

The tests are here because only `inspect` and `model`, which both use it, have Pillow. All pictures have 16 x 12 pixels.
"""

import functools
import io
import struct
import zlib

import aion
import numpy as np
import pytest
from PIL import Image
from readymade.bit_depth import BitDepth, SourceDepths
from readymade.model_input import picture

COLOURS = np.arange(12 * 16 * 3).reshape(12, 16, 3) * 7 % 200
GREYS = COLOURS[..., 0]


def pillow_file(values, format="TIFF", **options):
    Image.fromarray(values).save(file := io.BytesIO(), format, **options)
    return file.getvalue()


def netpbm(values, max_value=65535):
    """Builds a 16-bit PGM (P5) or PPM (P6) file."""
    return b"P%d 16 12 %d\n" % (values.ndim + 3, max_value) + values.astype(">u2").tobytes()


def colour_png(values):
    """Builds a PNG with 16 bits per channel, in RGB (colour type 2) or RGBA (6)."""
    rows = zlib.compress(b"".join(b"\0" + row.astype(">u2").tobytes() for row in values))
    chunks = b"IHDR" + struct.pack(">IIBB3x", 16, 12, 16, 2 if values.shape[2] == 3 else 6), b"IDAT" + rows, b"IEND"
    return b"\x89PNG\r\n\x1a\n" + b"".join((len(chunk) - 4).to_bytes(4) + chunk + zlib.crc32(chunk).to_bytes(4) for chunk in chunks)


def tiff(values, dtype, deflated):
    """Builds a TIFF file of a kind that Pillow can't write."""
    order, (_, _, samples), data = dtype[0], np.atleast_3d(values).shape, values.astype(dtype).tobytes()
    data = zlib.compress(data) if deflated else data
    # The tags are width, height, bits per sample, compression, colour model, data offset, samples per pixel, data size and sample format.
    tags = {256: 16, 257: 12, 258: 8 * int(dtype[2]), 259: 8 if deflated else 1, 262: values.ndim - 1, 273: 8 + 2 + 9 * 12 + 4}
    tags |= {277: samples, 279: len(data), 339: {"u": 1, "i": 2, "f": 3}[dtype[1]]}
    head = (b"II" if order == "<" else b"MM") + struct.pack(f"{order}HIH", 42, 8, len(tags))
    return head + b"".join(struct.pack(f"{order}HHIH2x", tag, 3, 1, value) for tag, value in tags.items()) + bytes(4) + data


# The factors scale 8-bit values to 8, 10, 12 and 16 bits, by shifting or by stretching to the full range.
@pytest.mark.parametrize("factor", [1, 4, 1023 / 255, 16, 4095 / 255, 256, 257])
def test_whole_numbers_of_8_to_16_bits_give_the_same_picture(factor):
    greys, colours = (np.rint(values * factor).astype(np.uint16) for values in (GREYS, COLOURS))
    tiffs = pillow_file(greys), pillow_file(greys.astype(">u2")), pillow_file(greys, compression="tiff_lzw"), pillow_file(greys.astype(np.int32))
    for data in pillow_file(greys, "PNG"), netpbm(greys), tiff(greys, ">i4", deflated=True), *tiffs:
        assert np.array_equal(picture(data), np.dstack([GREYS] * 3))
    opaque = np.dstack([colours, np.full_like(greys, 65535)])
    tiffs = (tiff(colours, dtype, deflated) for dtype in ("<u2", ">u2") for deflated in (False, True))
    for data in colour_png(colours), colour_png(opaque), netpbm(colours), *tiffs:
        assert np.array_equal(picture(data), COLOURS)


@pytest.mark.parametrize("white", [1, 255, 4095, 65535])
def test_floats_give_the_same_picture_also_with_a_highlight_beyond_white(white):
    floats, expected = (GREYS * white / 255).astype(np.float32), GREYS.copy()
    # One pixel is above white, and one below black. Both are clipped.
    floats[0, :2], expected[0, :2] = (1.1 * white, -0.01 * white), (255, 0)
    tiffs = (tiff(floats, dtype, deflated) for dtype in ("<f4", ">f4", "<f8") for deflated in (False, True))
    for data in pillow_file(floats), pillow_file(floats, "PPM"), *tiffs:
        assert np.array_equal(picture(data).getchannel(0), expected)


def test_a_dim_picture_stays_dim():
    dim = GREYS // 8
    for data in pillow_file((dim * 257).astype(np.uint16), "PNG"), netpbm(dim * 16, 4095), pillow_file((dim / 255).astype(np.float32)):
        assert np.array_equal(picture(data).getchannel(0), dim)


@pytest.mark.parametrize("odd", [np.nan, np.inf, -1000, 1e6])
def test_values_outside_the_brightness_range_are_rejected(odd):
    with pytest.raises(aion.GiveUp, match="save it with values from 0 to 1"):
        picture(pillow_file(np.where(GREYS == 0, odd, GREYS).astype(np.float32)))


def dim_frame(glint=400):
    """Returns a dim frame of a 12-bit camera, whose values fit into 10 bits unless the first pixel is brighter."""
    values = (400 + 3 * GREYS).astype(np.uint16)
    values[0, 0] = glint
    return pillow_file(values, "PNG")


def second_pixel(data, fit):
    return picture(data, fit).getpixel((1, 0))[0]


@pytest.mark.parametrize("bits", [10, 12, 14, 16])
def test_configured_depth_ignores_a_bright_pixel_and_reports_one_that_does_not_fit(bits, caplog):
    depth = BitDepth(bits, is_fixed=True)
    assert {second_pixel(dim_frame(glint), depth.fit) for glint in (400, 1030, 400)} == {463 >> (bits - 8)}
    assert ("more than 10 bits" in caplog.text) if bits == 10 else not caplog.text
    assert not depth.warning  # the last picture fits


def test_each_source_keeps_its_greatest_depth_also_after_a_restart(tmp_path, caplog):
    def shade(source, glint):
        return second_pixel(dim_frame(glint), functools.partial(depths.fit, source))

    depths = SourceDepths(tmp_path / "depths", 0)
    assert shade("left", 400) == 463 >> 2 and not caplog.text
    assert [shade("left", 1030), shade("left", 400), shade("right", 400)] == [463 >> 4, 463 >> 4, 463 >> 2]
    assert "all are read with 12 bits" in caplog.text and depths.warning().startswith("left: the pictures differ in depth")
    depths = SourceDepths(tmp_path / "depths", 0)
    assert shade("left", 400) == 463 >> 4 and "all are read with 12 bits, and may be too dark; set 'bits'" in depths.warning()
    depths = SourceDepths(tmp_path / "depths", 11)
    assert shade("left", 400) == 463 >> 3 and not depths.warning()

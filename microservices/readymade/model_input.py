"""Extracts and decodes a model's input from a kanban. Requires Pillow and numpy."""

import base64
import io
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import aion
import numpy as np
from PIL import Image, ImageFile, ImageOps, TiffImagePlugin

from readymade.bit_depth import COMMON_BITS
from readymade.retry import one_line

MAX_FILE_BYTES = 256 * 2**20  # the same limit as for a payload
SNAPSHOT_PAYLOAD = "snapshot"  # the payload that an alarm saves; AlarmPictures.java reads it
PICTURE_FORMATS = ("JPEG", "PNG", "BMP", "TIFF", "WEBP", "GIF", "PPM")
MAX_ASPECT_RATIO = 200  # Preprocessors enlarge the shorter side to hundreds of pixels, so a narrower picture would need gigabytes.
OVERSHOOT = 0.25  # fraction of the range; lighting correction leaves floats slightly beyond black and white
MAX_UNIT_FLOAT = 8  # floats up to this value are treated as 0 to 1 with highlights; as 0 to 255 they would be black

# Register TIFFs with 64-bit floats, numpy's default. Pillow can unpack these floats, but does not recognize them in a TIFF.
TiffImagePlugin.OPEN_INFO[TiffImagePlugin.II, 1, (3,), 1, (64,), ()] = "F", "F;64F"


def inputs(work: aion.Work, payload: str | None) -> Iterator[tuple[bytes, tuple[str, ...]]]:
    """Yields the bytes of each input, and the files to list in the corresponding output kanban.

    The input is the payload named `payload`. Without a name, it is the kanban's files, else its only payload, else `bodyBase64`.
    """
    kanban, names = work.kanban, list(work.payloads)
    if payload is None and len(names) > 1 and SNAPSHOT_PAYLOAD in names:
        names.remove(SNAPSHOT_PAYLOAD)
    summary = f"the kanban has the payloads {', '.join(names)}" if names else "the kanban has no payload"
    if payload is None and kanban.file_list:
        for name in kanban.file_list:
            yield read_file(Path(kanban.data_path, name)), (str(Path(kanban.data_path, name)),)
    elif payload in names or (payload is None and len(names) == 1):
        yield work.payload(payload or names[0]), tuple(kanban.file_list)
    elif payload or names:
        raise aion.GiveUp(f"{summary}; set 'payload' to the name of the model's input payload")
    elif "bodyBase64" in kanban.metadata:
        try:
            data = base64.b64decode(kanban.metadata["bodyBase64"])
        except (ValueError, TypeError):
            raise aion.GiveUp("the field 'bodyBase64' is not Base64") from None
        yield data, ()
    else:
        raise aion.GiveUp("the kanban has no input for the model: no file, no payload and no field 'bodyBase64'")


def read_file(file: Path) -> bytes:
    """Reads a file. Raises GiveUp unless it is a regular file, because reading a pipe or a device might never end."""
    try:
        if not file.is_file() or file.stat().st_size > MAX_FILE_BYTES:
            raise aion.GiveUp(f"{file} is missing, or is not a file of at most {MAX_FILE_BYTES // 2**20} MiB")
        return file.read_bytes()
    except OSError as error:
        raise aion.GiveUp(f"{file} can't be read: {error.strerror}") from None


def picture(data: bytes, fit: Callable[[int], int] | None = None) -> Image.Image:
    """Decodes a picture to upright 8-bit RGB. Raises GiveUp if that fails.

    `fit` is `BitDepth.fit` of the picture's source. Without it, a picture with more than 8 bits gets a scale of its own.
    """
    try:
        image: Image.Image = _open_picture(data)
        ImageOps.exif_transpose(image, in_place=True)
        if max(image.size) > MAX_ASPECT_RATIO * min(image.size):
            raise aion.GiveUp(f"the picture of {image.width} x {image.height} pixels is too narrow for a model")
        if image.mode.startswith(("I", "F")):  # Pillow would clip the values instead of scaling them.
            image = _to_8_bits(np.asarray(image), fit)
        elif low := _low_bytes(data):
            pixels_16_bit = np.asarray(image).astype(np.uint16) << 8 | np.asarray(low)
            scaled = _to_8_bits(pixels_16_bit[..., :3], fit)
            if image.mode == "RGBA":
                scaled.putalpha(_to_8_bits(pixels_16_bit[..., 3], None))
            image = scaled
        if image.has_transparency_data:  # Use a white background, because transparent pixels are usually black, like the text on them.
            image = Image.alpha_composite(Image.new("RGBA", image.size, "white"), image.convert("RGBA"))
        return image if image.mode == "RGB" else image.convert("RGB")
    except Image.UnidentifiedImageError:
        raise aion.GiveUp(f"the input is not a picture in {', '.join(PICTURE_FORMATS)}, or is a floating-point colour picture") from None
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError) as error:
        raise aion.GiveUp(f"the picture can't be read: {one_line(error)}") from None


def _open_picture(data: bytes) -> ImageFile.ImageFile:
    file = Image.open(io.BytesIO(data), formats=PICTURE_FORMATS)
    match file.tile:
        case [("ppm", _, _, ("RGB", 65535)) as tile]:  # Pillow's PPM decoder would discard the low bytes.
            file.tile = [tile._replace(codec_name="raw", args="RGB;16B")]
        case [("libtiff", _, _, ("F;32BF" | "I;16BS" | "I;32BS" as raw_mode, *rest)) as tile]:  # libtiff has swapped the bytes already.
            file.tile = [tile._replace(args=(raw_mode.replace("B", "N"), *rest))]
    return file


def _low_bytes(data: bytes) -> Image.Image | None:
    """Returns the low bytes of a 16-bit colour picture, which Pillow discards, by decoding it in the opposite byte order."""
    file, tiles = _open_picture(data), []
    other_order = {"16B": "16L", "16L": "16B", "16N": "16B" if sys.byteorder == "little" else "16L"}
    for tile in file.tile:
        raw_mode, *rest = tile.args if isinstance(tile.args, tuple) else (tile.args,)
        colours, _, depth = str(raw_mode).partition(";")
        if colours in ("RGB", "RGBA", "RGBX") and depth in other_order:
            tiles.append(tile._replace(args=(f"{colours};{other_order[depth]}", *rest)))
    file.tile = tiles
    return ImageOps.exif_transpose(file) if tiles else None


def _to_8_bits(values: np.ndarray, fit: Callable[[int], int] | None) -> Image.Image:
    """Scales to 8 bits from the source's depth. Normalizing each picture to its extremes would hide a wrong shade."""
    lowest, highest, is_float = float(values.min()), float(values.max()), values.dtype.kind == "f"
    scale = 255 if is_float and highest <= MAX_UNIT_FLOAT else 1
    nominal_max = highest / (1 + OVERSHOOT) if is_float else highest
    bits = next((bits for bits in COMMON_BITS if nominal_max < 2**bits), None)
    if bits is None or lowest * scale < -OVERSHOOT * 2**bits:
        raise aion.GiveUp(f"the picture has pixel values from {lowest:g} to {highest:g}; save it with values from 0 to 1, 255 or 65535")
    if fit and scale == 1:
        bits = fit(int(max(nominal_max, 0)).bit_length())
    integers = np.rint(values * scale).astype(np.int32) if is_float else values
    return Image.fromarray((integers >> (bits - 8)).clip(0, 255).astype(np.uint8))

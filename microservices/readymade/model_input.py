"""What a kanban has for a model. It needs Pillow and numpy."""

import base64
import io
from collections.abc import Iterator
from pathlib import Path

import aion
import numpy as np
from PIL import Image, ImageOps

from readymade.retry import one_line

MAX_FILE = 256 * 2**20  # bytes, as for a payload
PICTURES = ("JPEG", "PNG", "BMP", "TIFF", "WEBP", "GIF", "PPM")
MAX_ASPECT = 200  # Preprocessors enlarge the shorter side to hundreds of pixels, which would take gigabytes.


def inputs(work: aion.Work, payload: str | None) -> Iterator[tuple[bytes, tuple[str, ...]]]:
    """The bytes of each input, and the files that its output names."""
    kanban, names = work.kanban, list(work.payloads)
    has = f"it has the payloads {', '.join(names)}" if names else "it has no payload"
    if payload is None and kanban.file_list:
        for name in kanban.file_list:
            yield read(Path(kanban.data_path, name)), (str(Path(kanban.data_path, name)),)
    elif payload in names or (payload is None and len(names) == 1):
        yield work.payload(payload or names[0]), tuple(kanban.file_list)
    elif payload or names:
        raise aion.GiveUp(f"{has}; set 'payload' to the name of the one for the model")
    elif "bodyBase64" in kanban.metadata:
        try:
            data = base64.b64decode(kanban.metadata["bodyBase64"])
        except (ValueError, TypeError):
            raise aion.GiveUp("its field 'bodyBase64' is not Base64") from None
        yield data, ()
    else:
        raise aion.GiveUp("it has nothing for the model: no file, no payload and no field 'bodyBase64'")


def read(file: Path) -> bytes:
    """Raises GiveUp for all but a regular file: a pipe or a device would never end."""
    try:
        if not file.is_file() or file.stat().st_size > MAX_FILE:
            raise aion.GiveUp(f"{file} is missing, or is not a file of at most {MAX_FILE // 2**20} MiB")
        return file.read_bytes()
    except OSError as error:
        raise aion.GiveUp(f"{file} can't be read: {error.strerror}") from None


def picture(data: bytes) -> Image.Image:
    """Upright, in RGB. Raises GiveUp."""
    try:
        found = ImageOps.exif_transpose(Image.open(io.BytesIO(data), formats=PICTURES))
        if max(found.size) > MAX_ASPECT * min(found.size):
            raise aion.GiveUp(f"its picture of {found.width} x {found.height} pixels is too narrow for a model")
        if found.mode.startswith("I;16"):  # Pillow would clip the values instead of scaling them.
            found = Image.fromarray((np.asarray(found) >> 8).astype(np.uint8))
        if found.has_transparency_data:  # Transparent pixels are mostly black, like the text on them.
            found = Image.alpha_composite(Image.new("RGBA", found.size, "white"), found.convert("RGBA"))
        return found.convert("RGB")
    except Image.UnidentifiedImageError:
        raise aion.GiveUp(f"its input is not a picture in {', '.join(PICTURES)}") from None
    except (OSError, ValueError, SyntaxError, Image.DecompressionBombError) as error:
        raise aion.GiveUp(f"its picture can't be read: {one_line(error)}") from None

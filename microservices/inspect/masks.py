"""Masks out the conveyor belt and the background of a picture."""

from pathlib import Path

import aion
import numpy as np
from PIL import Image
from products import PICTURE_SUFFIXES, visible_entries
from readymade.model_input import picture, read_file

MAX_MASK_SIZE = 1024, 1024  # maximum size of a mask in memory, in pixels
MAX_GREY_SHARE = 0.1  # allowed fraction of grey pixels; soft brushes and JPEG compression leave a few


def load_masks(path: Path) -> dict[str, Image.Image]:
    """Loads the masks by product name. A single file applies to all products, under the key ''. Exits with all errors, if any."""
    files = {file.stem: file for file in visible_entries(path) if file.suffix.lower() in PICTURE_SUFFIXES} if path.is_dir() else {"": path}
    masks, errors = {}, [] if files else [f"the folder {path} has no mask; name each mask file after its product, as in 4711.png"]
    for name, file in files.items():
        try:
            masks[name] = _load_mask(file)
        except aion.GiveUp as error:
            errors.append(f"the mask {file} can't be used: {error}")
    if errors:
        raise SystemExit("; ".join(errors))
    return masks


def apply_mask(image: Image.Image, mask: Image.Image | None) -> Image.Image:
    """Greys out the areas where the mask is black and crops to the rest, so that the model sees the part at a higher resolution."""
    if mask is None:
        return image
    mask = mask.resize(image.size)
    return Image.composite(image, Image.new("RGB", image.size, "grey"), mask).crop(mask.getbbox())


def _load_mask(file: Path) -> Image.Image:
    (mask := picture(read_file(file)).convert("L")).thumbnail(MAX_MASK_SIZE)
    shades = np.asarray(mask)
    if np.mean((shades > 32) & (shades < 224)) > MAX_GREY_SHARE or shades.max() < 128:
        raise aion.GiveUp("paint it white where the part is, and black elsewhere")
    # Turn every pixel black or white.
    return mask.point([0] * 128 + [255] * 128)

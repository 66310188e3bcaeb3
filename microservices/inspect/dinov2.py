"""A numpy implementation of DINOv2 (Oquab et al., 2023), which computes a feature vector for each patch of a picture.

Its authors publish no ONNX file, and torch is too large for an edge device.
"""

import functools
import json
import math
from pathlib import Path

import numpy as np
from PIL import Image

PATCH_PIXELS = 14  # the side of a patch
FEATURE_LAYERS = 6, 12  # the layers whose output is used; layer 6 captures edges and texture, and layer 12 the kind of object
HEAD_SIZE = 64  # dimensions per attention head, the same for all model sizes
MEAN, DEVIATION = np.array([[0.485, 0.456, 0.406], [0.229, 0.224, 0.225]], np.float32)  # ImageNet normalization, as in training


class Dinov2:
    """The model. Its weights are memory-mapped, so that all instances share them."""

    def __init__(self, file: Path) -> None:
        """Raises OSError, KeyError or ValueError unless the file contains the model's 32-bit safetensors."""
        data = np.asarray(np.memmap(file, mode="r"))
        # A safetensors file holds the header's length in 8 bytes, the header as JSON, and then the tensors.
        start = 8 + int.from_bytes(data[:8].tobytes(), "little")
        tensors = {name: tensor for name, tensor in json.loads(data[8:start].tobytes()).items() if name != "__metadata__"}
        self._weights = {name: data[start:][slice(*tensor["data_offsets"])].view("<f4").reshape(tensor["shape"]) for name, tensor in tensors.items()}
        self._positions = functools.lru_cache(4)(self._scaled_positions)

    def patches(self, picture: Image.Image, side: int) -> np.ndarray:
        """Returns unit-length feature vectors, indexed by layer, row and column.

        The RGB picture is scaled to about `side` x `side` pixels in total, keeping its aspect ratio.
        """
        rows, columns = (max(round(side / PATCH_PIXELS * (picture.height / picture.width) ** power), 1) for power in (0.5, -0.5))
        pixels = (
            np.asarray(picture.resize((columns * PATCH_PIXELS, rows * PATCH_PIXELS), Image.Resampling.BICUBIC), np.float32) / 255 - MEAN
        ) / DEVIATION
        flat = pixels.reshape(rows, PATCH_PIXELS, columns, PATCH_PIXELS, 3).transpose(0, 2, 4, 1, 3).reshape(rows * columns, -1)
        tokens = np.concatenate([self._weights["embeddings.cls_token"][0], self._linear(flat, "embeddings.patch_embeddings.projection")])
        tokens += self._positions(rows, columns)
        features = []
        for index in range(max(FEATURE_LAYERS)):
            layer = f"encoder.layer.{index}"
            attended = self._attention(self._layer_norm(tokens, f"{layer}.norm1"), f"{layer}.attention")
            tokens = tokens + attended * self._weights[f"{layer}.layer_scale1.lambda1"]
            hidden = _gelu(self._linear(self._layer_norm(tokens, f"{layer}.norm2"), f"{layer}.mlp.fc1"))
            tokens += self._linear(hidden, f"{layer}.mlp.fc2") * self._weights[f"{layer}.layer_scale2.lambda1"]
            if index + 1 in FEATURE_LAYERS:
                features.append(self._layer_norm(tokens[1:], "layernorm").reshape(rows, columns, -1))
        return np.asarray(features / np.linalg.norm(features, axis=-1, keepdims=True), np.float16)

    def _scaled_positions(self, rows: int, columns: int) -> np.ndarray:
        trained = self._weights["embeddings.position_embeddings"][0]
        side = math.isqrt(len(trained) - 1)
        planes = [Image.fromarray(plane.reshape(side, side)).resize((columns, rows), Image.Resampling.BICUBIC) for plane in trained[1:].T]
        return np.concatenate([trained[:1], np.stack([np.asarray(plane).ravel() for plane in planes], axis=1)])

    def _attention(self, tokens: np.ndarray, name: str) -> np.ndarray:
        query, key, value = (self._linear(tokens, f"{name}.attention.{part}") for part in ("query", "key", "value"))
        heads = []
        for head in (slice(start, start + HEAD_SIZE) for start in range(0, tokens.shape[1], HEAD_SIZE)):
            scores = query[:, head] / math.sqrt(HEAD_SIZE) @ key[:, head].T
            scores -= scores.max(axis=1, keepdims=True)
            np.exp(scores, out=scores)
            heads.append(scores @ value[:, head] / scores.sum(axis=1, keepdims=True))
        return self._linear(np.concatenate(heads, axis=1), f"{name}.output.dense")

    def _linear(self, tokens: np.ndarray, name: str) -> np.ndarray:
        weight = self._weights[f"{name}.weight"]
        result: np.ndarray = tokens @ weight.reshape(len(weight), -1).T
        result += self._weights[f"{name}.bias"]
        return result

    def _layer_norm(self, tokens: np.ndarray, name: str) -> np.ndarray:
        result: np.ndarray = tokens - tokens.mean(axis=1, keepdims=True)
        result /= np.sqrt(np.vecdot(result, result)[:, None] / result.shape[1] + 1e-6)
        result *= self._weights[f"{name}.weight"]
        result += self._weights[f"{name}.bias"]
        return result


def _gelu(values: np.ndarray) -> np.ndarray:
    """Applies GELU's tanh approximation, since numpy has no erf. Works in place, on chunks that fit in the CPU cache."""
    for x in np.array_split(values, len(values) // 16 + 1):
        x *= 0.5 + 0.5 * np.tanh(x * (0.7978846 + 0.0356774 * x * x))
    return values

"""Runs the ONNX files written by Hugging Face's exporter."""

from collections.abc import Mapping, Sequence
from typing import Any

import numpy as np

PAST, PRESENT = "past_key_values", "present"  # name prefixes of a decoder's cache inputs and outputs


class Network:
    """Wraps an ONNX Runtime session."""

    def __init__(self, session: Any) -> None:
        self._session = session
        self.inputs = {node.name: node.shape for node in self._session.get_inputs()}
        self._outputs = [node.name for node in self._session.get_outputs()]

    def run(self, offered: Mapping[str, Any]) -> dict[str, np.ndarray]:
        """Runs the network and returns its outputs by name. Offered inputs that it does not need are ignored."""
        outputs = self._session.run(None, {name: offered[name] for name in self.inputs if name in offered})
        return dict(zip(self._outputs, outputs, strict=True))


class TextGenerator:
    """Generates one text with a decoder, token by token."""

    def __init__(self, decoder: Network, encoded: np.ndarray) -> None:
        self._decoder = decoder
        self._encoded = encoded
        self._tokens: list[int] = []
        self._cache = {name: np.zeros((1, shape[1], 0, shape[3]), np.float32) for name, shape in decoder.inputs.items() if name.startswith(PAST)}

    def next_logits(self, token: int) -> np.ndarray:
        """Appends the token, and returns the logits of the next one."""
        use_cache = bool(self._cache and self._tokens)
        self._tokens.append(token)
        inputs = {"input_ids": np.array([[token] if use_cache else self._tokens], np.int64), "use_cache_branch": np.array([use_cache])}
        outputs = self._decoder.run(inputs | {"encoder_hidden_states": self._encoded} | self._cache)
        for name in self._cache:
            # The encoder's part of the cache is computed only in the first step.
            if not (use_cache and ".encoder." in name):
                self._cache[name] = outputs[name.replace(PAST, PRESENT)]
        return outputs["logits"][0, -1]

    def complete(self, prompt: Sequence[int], end_token: int, max_length: int, banned: Sequence[int] = ()) -> list[int]:
        """Decodes greedily after the prompt, until `end_token` or a total of `max_length` tokens. Never chooses a token in `banned`."""
        logits = [self.next_logits(token) for token in prompt][-1]
        start = len(self._tokens)
        while len(self._tokens) < max_length:
            logits[list(banned)] = -np.inf
            if (token := int(logits.argmax())) == end_token:
                break
            logits = self.next_logits(token)
        return self._tokens[start:]


def softmax(logits: np.ndarray) -> np.ndarray:
    """Converts logits to probabilities that sum to 1 along the last axis."""
    powers = np.exp(logits - logits.max(axis=-1, keepdims=True))
    return powers / powers.sum(axis=-1, keepdims=True)


def sigmoid(logits: np.ndarray) -> np.ndarray:
    """Converts logits to independent probabilities."""
    return (1 + np.tanh(logits / 2)) / 2

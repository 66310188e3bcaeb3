"""Selects where a network runs: on the CPU, or on an accelerator through an ONNX Runtime execution provider."""

import importlib
import sys
from pathlib import Path
from typing import Any

from readymade.retry import one_line

CPU_PROVIDER = "CPUExecutionProvider"
# The package and the ONNX Runtime provider names for each value of `provider`. CUDA runs the layers that TensorRT does not support.
PROVIDERS = {
    "cpu": ("onnxruntime", [CPU_PROVIDER]),
    "cuda": ("onnxruntime-gpu[cuda,cudnn]", ["CUDAExecutionProvider"]),
    "tensorrt": ("onnxruntime-gpu[cuda,cudnn]", ["TensorrtExecutionProvider", "CUDAExecutionProvider"]),
    "openvino": ("onnxruntime-openvino", ["OpenVINOExecutionProvider"]),
    "openvino-gpu": ("onnxruntime-openvino", ["OpenVINOExecutionProvider"]),
}


class Runtime:
    """Opens ONNX files. If the provider fails, they run on the CPU and `trouble` reports it."""

    def __init__(self, provider: str, threads: int, cache: Path) -> None:
        """TensorRT keeps its engines in `cache`, because it needs minutes to build one."""
        self._provider, self._threads, self._cache = provider, threads, cache
        self._package, self._provider_names = PROVIDERS[provider]
        self._sessions: list[Any] = []
        # The reason that `trouble` reports for a fallback, unless `open` finds a more specific one.
        self._fallback_reason = "its driver or libraries are missing, or it has failed; the log has the error from ONNX Runtime"

    def open(self, file: Path, keep_memory: bool = False) -> Any:
        """Returns an ONNX Runtime session for the file. `keep_memory` reuses the buffers of each run, which suits inputs of one size."""
        onnxruntime = self._import_onnxruntime()
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = self._threads
        options.log_severity_level = 4  # Errors are also raised as exceptions, so don't log them.
        # Otherwise idle threads keep their cores busy, and memory stays at its peak.
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")
        options.enable_cpu_mem_arena = keep_memory
        providers: list[Any] = [(name, self._options(name)) for name in self._provider_names]
        if self._provider_names[0] not in onnxruntime.get_available_providers():
            providers, self._fallback_reason = [CPU_PROVIDER], f"its package is missing; run: microservices/run --accelerator '{self._package}'"
        elif "CUDAExecutionProvider" in self._provider_names and hasattr(onnxruntime, "preload_dlls"):  # releases before 1.21 lack it
            onnxruntime.preload_dlls()  # The dynamic linker does not search Python's packages.
        try:
            session = onnxruntime.InferenceSession(file, options, providers=providers)
        except Exception as error:  # noqa: BLE001  Its errors have no common class. A fault of the file comes again below.
            # Retry on the CPU. If the file itself is invalid, this attempt raises too.
            session, self._fallback_reason = onnxruntime.InferenceSession(file, options, providers=[CPU_PROVIDER]), one_line(error)
        self._sessions.append(session)
        return session

    def active_provider(self) -> str:
        """Returns the provider in use. It can change, because ONNX Runtime may also fall back during a run."""
        names = [session.get_providers()[0] for session in self._sessions] or [CPU_PROVIDER]
        return next((name for name in names if name != self._provider_names[0]), names[0])

    def trouble(self) -> str:
        """Returns why the configured provider is not in use, or an empty string if it is."""
        if (active := self.active_provider()) == self._provider_names[0]:
            return ""
        return f"the model runs on {'the processor' if active == CPU_PROVIDER else active} instead of {self._provider}: {self._fallback_reason}"

    def _import_onnxruntime(self) -> Any:
        """Imports onnxruntime, or an accelerator's variant of it.

        Both have the same module name, so `run --accelerator` installs the variant in a separate folder.
        """
        extra_paths = [] if self._provider == "cpu" else [f"{sys.prefix}-accelerator"]
        sys.path[:0] = extra_paths
        try:
            return importlib.import_module("onnxruntime")
        finally:
            del sys.path[: len(extra_paths)]

    def _options(self, name: str) -> dict[str, str]:
        if name == "TensorrtExecutionProvider":
            self._cache.mkdir(parents=True, exist_ok=True)
            return {"trt_engine_cache_enable": "True", "trt_engine_cache_path": str(self._cache)}
        if name == "OpenVINOExecutionProvider":  # OpenVINO's AUTO device would silently fall back to the CPU.
            return {"device_type": "GPU"} if self._provider == "openvino-gpu" else {"device_type": "CPU", "num_of_threads": str(self._threads)}
        return {}

"""Files that reach no disk."""

import os

MFD_CLOEXEC = 1


def memory_file(name: str) -> int:
    """The descriptor of a new one, which /proc shows under this name."""
    if hasattr(os, "memfd_create"):
        return os.memfd_create(name)
    # A Python that was built for a C library before 2.27 lacks the function, as those of conda do.
    import ctypes

    descriptor: int = ctypes.CDLL(None, use_errno=True).memfd_create(name.encode(), MFD_CLOEXEC)
    if descriptor < 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))
    return descriptor

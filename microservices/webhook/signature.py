"""Checks the HMAC with which a caller has signed the body of its request. Performs no I/O."""

import base64
import hmac
from email.message import Message

from options import Signature


def is_signed(body: bytes, headers: Message, signature: Signature) -> bool:
    """Returns whether the signature is valid. Accepts hex or Base64, with an optional prefix such as `sha256=`."""
    algorithm = signature["algorithm"]
    digest = hmac.digest(signature["secret"].encode(), body, algorithm)
    presented = headers.get(signature["header"], "").strip().removeprefix(f"{algorithm}=").encode(errors="replace")
    return hmac.compare_digest(presented.lower(), digest.hex().encode()) or hmac.compare_digest(presented, base64.b64encode(digest))

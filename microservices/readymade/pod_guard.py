"""Keeps a connector single although AION may replace its pod on a silent node. See MovableNotifiers in the service broker.

The process runs only while Kubernetes confirms that its pod is not deleted. Kubernetes creates a successor only after that deletion, and
the successor waits until the last confirmation has expired. The two therefore never use `.state` at the same time.
"""

import http.client
import json
import logging
import os
import signal
import ssl
import threading
import time
from pathlib import Path

POD_VARIABLE = "AION_MOVABLE_POD"
SERVICE_ACCOUNT = Path("/var/run/secrets/kubernetes.io/serviceaccount")
VALID_SECONDS = 10.0  # as long as the rules continue without their Lease

log = logging.getLogger("readymade")


def guard_pod(pod: str, account: Path = SERVICE_ACCOUNT, valid_seconds: float = VALID_SECONDS) -> None:
    """Returns once any earlier pod has ended. SIGALRM kills this process `valid_seconds` after the last confirmation of its own pod."""
    # The kernel delivers the signal even if Python hangs. Without a first confirmation, it arrives before this function returns.
    signal.setitimer(signal.ITIMER_REAL, valid_seconds)
    threading.Thread(target=_keep_confirming, args=(pod, account, valid_seconds), daemon=True).start()
    time.sleep(valid_seconds * 1.1)


def _keep_confirming(pod: str, account: Path, valid_seconds: float) -> None:
    # Python's default context rejects the CAs of older clusters, which lack a key identifier.
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.load_verify_locations(account / "ca.crt")
    while True:
        deadline = time.monotonic() + valid_seconds
        try:
            _confirm(pod, account, tls, valid_seconds / 5)
            signal.setitimer(signal.ITIMER_REAL, max(deadline - time.monotonic(), 0.001))  # 0 would cancel the timer
        except (OSError, ValueError, http.client.HTTPException) as error:
            log.warning("Kubernetes does not confirm the pod %s: %s. The connector exits if this lasts %g s.", pod, error, valid_seconds)
        time.sleep(valid_seconds / 10)


def _confirm(pod: str, account: Path, tls: ssl.SSLContext, timeout: float) -> None:
    # Each request has its own connection, because the last one may lead to a dead API server.
    api = http.client.HTTPSConnection(os.environ["KUBERNETES_SERVICE_HOST"], int(os.environ["KUBERNETES_SERVICE_PORT"]), timeout=timeout, context=tls)
    try:
        path = f"/api/v1/namespaces/{(account / 'namespace').read_text()}/pods/{pod}"
        api.request("GET", path, headers={"Authorization": f"Bearer {(account / 'token').read_text()}"})
        response = api.getresponse()
        if response.status != http.HTTPStatus.OK:
            raise OSError(f"the API responded with {response.status} {response.reason}")
        if "deletionTimestamp" in json.load(response)["metadata"]:
            raise OSError("the pod is being deleted")
    finally:
        api.close()

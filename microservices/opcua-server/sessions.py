"""Patches asyncua's sessions, so that clients can reconnect and failed logins are throttled."""

import asyncio
import secrets
from typing import Any

from aion.store import Seldom
from asyncua import ua
from asyncua.common.utils import ServiceError
from asyncua.server.subscription_service import SubscriptionService
from asyncua.server.uaprocessor import UaProcessor

LOGIN_REQUEST = ua.NodeId(ua.ObjectIds.ActivateSessionRequest_Encoding_DefaultBinary)
LOGIN_PAUSE_SECONDS = 1.0  # only a delay, because a lock-out would also hit a SCADA system that shares its address with the failing client


def support_reconnects(service: SubscriptionService) -> None:
    """Fixes the Republish service. A client repeats it until it gets a bad status, but asyncua always answers Good."""

    def republish(params: ua.RepublishParameters) -> ua.NotificationMessage:
        if not (subscription := service.subscriptions.get(params.SubscriptionId)):
            raise ServiceError(ua.StatusCodes.BadSubscriptionIdInvalid)
        if not (message := subscription.republish(params.RetransmitSequenceNumber)).NotificationData:
            raise ServiceError(ua.StatusCodes.BadMessageNotAvailable)
        return message

    service.republish = republish
    service._sub_id_counter = secrets.randbits(30)  # an id from before a restart must not match another client's subscription


def throttle_logins() -> None:
    """Delays the next login from an address after a failed one, across all connections."""
    process, paused_addresses, log = UaProcessor._process_message, set[str](), Seldom()

    async def throttled(connection: UaProcessor, request: ua.NodeId, *rest: Any) -> Any:
        address = connection.name[0]
        # Check again after each wait, because another login may have failed meanwhile.
        while request == LOGIN_REQUEST and address in paused_addresses:
            await asyncio.sleep(LOGIN_PAUSE_SECONDS / 10)
        try:
            return await process(connection, request, *rest)
        except ServiceError as error:
            if request == LOGIN_REQUEST and error.code != ua.StatusCodes.BadSessionIdInvalid:
                paused_addresses.add(address)
                asyncio.get_running_loop().call_later(LOGIN_PAUSE_SECONDS, paused_addresses.discard, address)
                log.warning("a login from %s has failed with %s; check its user, password and security mode", address, ua.StatusCode(error.code).name)
            raise

    UaProcessor._process_message = throttled

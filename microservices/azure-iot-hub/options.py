"""Type definitions for the settings in settings.json."""

from typing import NotRequired, TypedDict


class Options(TypedDict):
    connectionString: NotRequired[str]
    idScope: NotRequired[str]
    registrationId: NotRequired[str]
    symmetricKey: NotRequired[str]
    provisioningUrl: NotRequired[str]
    json: NotRequired[dict[str, str]]
    properties: NotRequired[dict[str, str]]
    # Whether each cloud-to-device message starts a flow.
    messages: bool
    methods: NotRequired[list[str]]
    # Whether the device twin's desired properties start a flow.
    desired: bool
    url: NotRequired[str]
    ca: NotRequired[str]
    certificate: NotRequired[str]
    privateKey: NotRequired[str]

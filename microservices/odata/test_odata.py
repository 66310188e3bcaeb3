"""Tests the OData connector, in V2 and V4, against the stand-in for SAP Gateway in examples/press-orders.

The `device` fixture runs the connector as the microservice `a`: `put` sends it a kanban (a message), `take` returns its next output, and
`take_dead` returns the id and reason of its next dead letter. In settings, `{name}` is a placeholder for a kanban's field. Each polled entity
starts a flow: a new chain of kanban.
"""

import base64
import runpy
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from zoneinfo import ZoneInfo

import aion
import pytest
import values
import writer
from aion.testing import hand
from conftest import Proxy, until
from edm import Schema
from reader import read
from session import Session
from tests.contract import FIELDS, Contract, Counterpart
from tests.token_endpoint import token_endpoint

STAND_IN = runpy.run_path(str(Path(__file__).parents[2] / "examples/press-orders/gateway.py"))
EntitySet, Gateway, GatewayError = STAND_IN["EntitySet"], STAND_IN["Gateway"], STAND_IN["GatewayError"]
# Text with the characters that are special in OData filters, URLs, templates and batch requests.
HOSTILE = "O'Neil') or Name ne '' &$top=1#/?%27+{x} ü\r\n--b--"
GUID = "0b1f6a52-7c1e-4d0a-9f6e-3a5b8c9d0e1f"
NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)


@pytest.fixture(params=["V2", "V4"])
def sap(request):
    """Yields a gateway with the entity sets Orders and Items, whose rows are in `orders` and `items`. It refuses positions above 99."""

    def check(item):
        if item["Position"] > 99:
            raise GatewayError(400, "Position ist größer als 99")

    types = {"Name": "String", "Quantity": "Decimal", "Due": "DateTime", "Urgent": "Boolean", "to_Item": "Items"}
    orders = EntitySet(["Name"], types)
    items = EntitySet(["Order", "Position", "Id"], {"Order": "String", "Position": "Int32", "Id": "Guid", "Weight": "Decimal"}, on_create=check)
    with Gateway({"Orders": orders, "Items": items}, "aion:pässword", v4=request.param == "V4") as gateway:
        gateway.orders, gateway.items = orders.rows, items.rows
        yield gateway
        gateway.shutdown()


only_v2 = pytest.mark.parametrize("sap", ["V2"], indirect=True)


def settings(sap, port=None, **more):
    return {"url": f"http://127.0.0.1:{port or sap.server_port}/odata/TEST_SRV?sap-client=100", "username": "aion", "password": "pässword"} | more


@only_v2
class TestContract(Contract):
    @pytest.fixture
    def counterpart(self, sap):
        def arrived():
            return [row | {"whole": int(row["whole"]), "fraction": float(row["fraction"])} for row in readings.rows]

        # The stand-in has no Int64 and no Double.
        readings = sap.sets["Readings"] = EntitySet(["id"], dict.fromkeys(("id", *FIELDS), "String") | {"n": "Int32"})
        write = [{"entitySet": "Readings", "fields": FIELDS | {"id": "{$id}"}, "unique": ["id"]}]
        with Proxy(sap.server_port) as proxy:
            yield Counterpart("odata", settings(sap, proxy.port, write=write), proxy, arrived, exactly_once=True, sends_json=False)


def test_each_entity_on_every_page_starts_one_flow_even_across_a_restart(device, sap):
    sap.orders += [{"Name": str(n), "Quantity": Decimal(n), "Due": NOON, "to_Item": [{"Position": 1, "Weight": Decimal("0.5")}]} for n in range(6)]
    polling = settings(sap, read="Orders", filter="Name ne '0'", select=["Quantity", "Due", "to_Item"], expand=["to_Item"], every=1)
    device.start("odata", polling)
    first, *others = (device.take()["metadata"] for _ in range(5))
    assert datetime.fromisoformat(first.pop("Due")) == NOON
    item = {"Order": None, "Position": 1, "Id": None, "Weight": 0.5}
    assert first == {"Name": "1", "Quantity": 1, "to_Item": [item], "odata": {"entitySet": "Orders", "new": True}}
    assert [one["Name"] for one in others] == ["2", "3", "4", "5"]
    # The second poll starts only after all entities of the first have been recorded.
    until(lambda: sum("Orders?" in one and "skiptoken" not in one for one in sap.requests) > 1)
    device.stop()
    # After the restart, only the changed and the new order are sent. A number that a float would round arrives as text.
    sap.orders[2]["Quantity"] = Decimal("12345678901234567.125")
    sap.orders.append({"Name": "6"})
    device.start("odata", polling | {"changes": True})
    changed, new = device.take()["metadata"], device.take()["metadata"]
    assert (changed["Quantity"], changed["odata"]["new"], new["Name"]) == ("12345678901234567.125", False, "6")
    assert all("sap-client=100" in one for one in sap.requests)


@only_v2
def test_connector_writes_with_an_oauth_token_and_renews_a_refused_token_immediately(device, sap, certificate):
    reply, basic = sap.reply, "Basic " + base64.b64encode(sap.credentials.encode()).decode()

    def behind_a_proxy(method, target, headers, body):
        headers.replace_header("Authorization", basic if headers["Authorization"] == "Bearer valid" else "")
        return reply(method, target, headers, body)

    sap.reply = behind_a_proxy
    with token_endpoint(certificate, ["revoked", "valid"]) as endpoint:
        device.start("odata", {"url": settings(sap)["url"], "write": [{"entitySet": "Orders", "fields": {"Name": "{name}"}}]} | endpoint.settings)
        device.put({"name": "7"})
        device.take()
    assert [order["Name"] for order in sap.orders] == ["7"]


def test_text_cannot_inject_into_a_filter(device, sap):
    sap.orders += [{"Name": name, "Quantity": Decimal(5), "Due": NOON} for name in ("other", HOSTILE, "7")]
    written = "Name eq '{name}' and Name eq {name} and Quantity gt {least} and Due le {before}"
    device.start("odata", settings(sap, read="Orders", filter=written, select=["Quantity"]))
    wanted = {"name": HOSTILE, "least": 4.9999, "before": "2026-03-01T12:00:00Z"}
    device.put(wanted)
    assert device.take()["metadata"] == wanted | {"entities": [{"Name": HOSTILE, "Quantity": 5}]}
    bad = device.put(wanted | {"least": "0 or Name ne ''"})
    assert device.take_dead() == (bad, "'0 or Name ne ''' does not fit Quantity, which has the type Decimal")
    device.put(wanted | {"name": 7})
    assert device.take()["metadata"]["entities"] == [{"Name": "7", "Quantity": 5}]
    device.put(wanted | {"least": "5"})
    assert device.take()["metadata"]["entities"] == []


def test_text_cannot_inject_into_a_key(device, sap):
    sap.items.append({"Order": HOSTILE, "Position": 10, "Id": GUID, "Weight": Decimal("1.5")})
    device.start("odata", settings(sap, read="Items", key={"Order": "{order}", "Position": "10", "Id": GUID.upper()}))
    missing = device.put({"order": "../Orders"})
    device.put({"order": HOSTILE})
    assert device.take_dead() == (missing, f"127.0.0.1:{sap.server_port} responded with 404 Resource not found for this key")
    assert device.take()["metadata"]["entities"][0]["Weight"] == 1.5


def test_entity_is_created_once_despite_a_lost_response_and_an_expired_session(device, sap):
    fields = {"Name": "{name}", "Quantity": "{quantity}", "Due": "2026-03-01T12:00:00.250Z", "Urgent": "yes", "to_Item": "{items?}"}
    with Proxy(sap.server_port) as proxy:
        # Matches the body, which may arrive in a separate packet.
        proxy.cut_after = lambda data: b'"Quantity"' in data and not proxy.cuts
        device.start("odata", settings(sap, proxy.port, write=[{"entitySet": "Orders", "fields": fields, "unique": ["Name"]}]))
        device.put({"name": HOSTILE, "quantity": 12.300000190734863, "items": [{"Position": "10", "Weight": 2}]})
        assert device.take()["metadata"]["entities"][0]["Name"] == HOSTILE
        created = {"Name": HOSTILE, "Quantity": Decimal("12.3"), "Due": NOON, "Urgent": True, "to_Item": [{"Position": 10, "Weight": 2}]}
        assert (sap.orders, proxy.cuts) == ([created], 1)
        # The gateway forgets its CSRF tokens, as when a session expires.
        sap.tokens.clear()
        device.put({"name": "b", "quantity": 1})
        assert device.take()["metadata"]["entities"][0]["Quantity"] == 1
        assert len(sap.orders) == 2


def test_several_changes_are_applied_atomically(device, sap):
    sap.orders += [{"Name": HOSTILE, "Quantity": Decimal(1)}, {"Name": "old"}]
    write = [
        {"entitySet": "Orders", "operation": "update", "fields": {"Name": "{name}", "Quantity": "{position}"}},
        {"entitySet": "Orders", "operation": "delete", "fields": {"Name": "old"}},
        {"entitySet": "Items", "fields": {"Order": "{name}", "Position": "{position}"}},
    ]
    device.start("odata", settings(sap, write=write))
    # The gateway refuses the third change, so the first two are rolled back.
    bad = device.put({"name": HOSTILE, "position": 100})
    assert device.take_dead() == (bad, f"127.0.0.1:{sap.server_port} responded with 400 Position ist größer als 99")
    assert (len(sap.orders), sap.orders[0]["Quantity"], sap.items) == (2, 1, [])
    for position in (10, 20):
        device.put({"name": HOSTILE, "position": position})
        # Only the creation returns an entity.
        assert device.take()["metadata"]["entities"] == [None, None, {"Order": HOSTILE, "Position": position, "Id": None, "Weight": None}]
    assert sap.orders == [{"Name": HOSTILE, "Quantity": 20}]


@only_v2
def test_a_kanban_waits_for_a_property_that_the_service_lacks(device, sap):
    device.start("odata", settings(sap, write=[{"entitySet": "Orders", "fields": {"Name": "a", "Urgend": "no"}}]))
    device.put({})
    device.await_log("Orders has no property 'Urgend' (did you mean Urgent?)")
    with sap.lock:
        sap.sets["Orders"].types["Urgend"] = "Boolean"
    device.take()
    assert sap.orders == [{"Name": "a", "Urgend": False}]


@only_v2
def test_a_wrong_password_is_tried_once_and_loses_nothing(device, sap):
    device.start("odata", settings(sap, read="Orders", password="mistyped"))
    device.put({"n": 1})
    device.await_log("responded with 401 Unauthorized; check the credentials")
    device.stop()
    assert len(sap.requests) == 1 and "mistyped" not in device.log
    device.start("odata", settings(sap, read="Orders"))
    assert device.take()["metadata"] == {"n": 1, "entities": []}


# The tests below call the connector's functions directly, which is faster than starting it.

METADATA_XML = b"""<Edmx Version="1.0" xmlns="urn:x" xmlns:sap="http://www.sap.com/Protocols/SAPData"><Schema Namespace="N"><EntityType Name="J">
<Property Name="Day" Type="Edm.DateTime" sap:display-format="Date"/><Property Name="Clock" Type="Edm.DateTime"/>
<Property Name="At" Type="Edm.DateTimeOffset"/><Property Name="Long" Type="Edm.Int64"/><Property Name="Float" Type="Edm.Double"/>
<Property Name="Short" Type="Edm.Single"/><Property Name="Amount" Type="Edm.Decimal" Scale="2"/></EntityType>
</Schema></Edmx>"""


def v2_date(time, offset=""):
    """Formats an ISO time, read as UTC, as an OData V2 date."""
    return f"/Date({round(datetime.fromisoformat(time + 'Z').timestamp() * 1000)}{offset})/"


@pytest.mark.parametrize(
    # The configured time zone, the values sent for the properties Day, Clock and At, and Day as it is read back.
    ("zone", "day", "clock", "at", "read_day"),
    [
        (None, "2026-03-03T00:00", "2026-03-03T23:00", "2026-03-04T08:00", "2026-03-03T00:00:00.000Z"),
        ("Asia/Tokyo", "2026-03-04T00:00", "2026-03-04T08:00", "2026-03-03T23:00", "2026-03-04T00:00:00.000+09:00"),
        ("America/Chicago", "2026-03-03T00:00", "2026-03-03T17:00", "2026-03-04T14:00", "2026-03-03T00:00:00.000-06:00"),
    ],
)
def test_dates_and_times_use_the_time_zone_and_round_trip(zone, day, clock, at, read_day):
    schema = Schema(METADATA_XML, zone and ZoneInfo(zone))
    job = schema.structures["N.J"]
    sent = values.to_json(schema, job, {"Day": "2026-03-03T23:00:00.000Z", "Clock": "2026-03-03T23:00:00.000Z", "At": "2026-03-04 08:00:00"})
    assert sent == {"Day": v2_date(day), "Clock": v2_date(clock), "At": v2_date(at, "+0000")}
    back = values.from_json(schema, job, sent)
    assert back["Day"] == read_day and values.to_json(schema, job, back) == sent
    # The first and the last possible day stay in UTC, and a date beyond them stays as it is.
    ends = {"Day": "/Date(-62135769600000)/", "Clock": "/Date(253402214400000)/", "At": "/Date(999999999999999999)/"}
    assert values.from_json(schema, job, ends) == ends | {"Day": "0001-01-01T00:00:00.000Z", "Clock": "9999-12-31T00:00:00.000Z"}


def test_long_numbers_keep_their_digits_or_are_refused():
    schema = Schema(METADATA_XML)
    job = schema.structures["N.J"]
    assert values.from_json(schema, job, {"Long": "340000000000000000"}) == {"Long": "340000000000000000"}
    for fields, reason in (({"Float": 340123450000000017}, "'340123450000000017' does not fit"), ({"Day": ""}, "'' does not fit Day")):
        with pytest.raises(aion.GiveUp, match=reason):
            values.to_json(schema, job, fields)


def test_number_is_refused_if_it_would_lose_more_than_floating_point_noise():
    def sent(**fields):
        schema = Schema(METADATA_XML)
        return values.to_json(schema, schema.structures["N.J"], fields)

    # Amount has two decimal places. 12.300000190734863 is 12.3 as a 32-bit float, which counts as noise only in a number, not in a text.
    for given, wanted in ((12.300000190734863, "12.30"), (0.1 + 0.2, "0.30"), ("1.500", "1.50"), (7, "7.00")):
        assert sent(Amount=given) == {"Amount": wanted}
    for given in (12.345, "0.001", 1 / 3, "12.300000190734863"):
        with pytest.raises(aion.GiveUp, match=f"{given} does not fit Amount, which has 2 decimal places"):
            sent(Amount=given)
    # Short is a 32-bit float.
    assert sent(Short=21.3) == {"Short": "21.3"}
    for given in (16_777_217, 20.123456789, 1e39):
        with pytest.raises(aion.GiveUp, match="does not fit Short"):
            sent(Short=given)


def create(sap, name, **more):
    """Creates an order and returns the entity that the connector passes on."""
    entry, found = {"entitySet": "Orders", "operation": "create", "fields": {"Name": name, "Quantity": "2"}} | more, []
    # `hand` calls a handler with a test kanban, and returns the outcome.
    assert hand(lambda work: found.extend(writer.write(Session(settings(sap)), [entry], work))).failure is None
    return found[0]


@pytest.mark.parametrize("fault", ["early date", "not JSON", "not gzip", "a list"])
@only_v2
def test_malformed_response_does_not_repeat_a_change(sap, fault):
    reply = sap.reply
    faults = {
        "early date": ({}, b'{"d": {"Due": "/Date(-62135769600000)/"}}'),
        "not JSON": ({}, b"<entry/>"),
        "not gzip": ({"Content-Encoding": "gzip"}, b"plain"),
        "a list": ({}, b'{"d": [1]}'),
    }
    sap.reply = lambda method, *rest: (reply(method, *rest)[0], *faults[fault]) if method == "POST" else reply(method, *rest)
    assert create(sap, "a") == ({"Due": "0001-01-01T00:00:00.000Z"} if fault == "early date" else None)
    assert len(sap.orders) == 1


def test_unique_compares_values_even_if_the_service_ignores_the_filter(sap):
    sap.sets["Orders"].filters = False
    sap.orders += [{"Name": name, "Quantity": Decimal(2)} for name in ("a", "b", "007")]
    # Only "7" and the first "c" are new. For the others, the existing order is returned.
    for name in ("7", "c", "c", "007"):
        assert create(sap, name, unique=["Name", "Quantity"])["Name"] == name
    assert [order["Name"] for order in sap.orders] == ["a", "b", "007", "7", "c"]
    # Imitates a service that does filter, and that has padded the key with zeros.
    sap.orders[:] = [{"Name": "0042"}]
    assert create(sap, "42", unique=["Name"])["Name"] == "0042"


@only_v2
def test_select_does_not_cancel_expand(sap):
    sap.orders.append({"Name": "a", "to_Item": [{"Position": 1}]})
    (order,) = read(Session(settings(sap)), {"read": "Orders", "select": ["Quantity"], "expand": ["to_Item"]})
    assert order["to_Item"][0]["Position"] == 1

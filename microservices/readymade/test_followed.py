"""Tests tag lists that are edited while the connector is running.

`device` runs the connector as AION does. Nothing listens on the PLC's port, so the connector reports an outage.
"""

import pytest
from conftest import free_port, until


# With `many`, the PLC is listed under `machines` instead of at the top level of the settings.
@pytest.mark.parametrize("many", [False, True])
def test_a_broken_list_does_not_hide_an_outage(device, tmp_path, many):
    (tags := tmp_path / "tags.csv").write_text("Name,Address\nspeed,40001\n")
    plc = {"host": "127.0.0.1", "port": free_port()}
    device.start("modbus", {"read": str(tags)} | ({"machines": {"press": plc}} if many else plc))
    device.await_outage_report(address := f"127.0.0.1:{plc['port']}")
    tags.write_text("")
    assert address in until(lambda: "the earlier list stays in effect" in (text := device.take("progress")["text"]) and text)

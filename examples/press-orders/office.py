"""office.py PORT: simulates the production orders and confirmations of SAP S/4HANA, and releases an order every 10 s.

It has only a few of the real properties, and stores nothing on disk.
"""

import sys
import time
from typing import Any

from gateway import EntitySet, Gateway, GatewayError

ORDER_INTERVAL_SECONDS = 10


def start_gateway(port: int) -> Gateway:
    """Starts a gateway that serves both orders and confirmations under every service path."""
    text_properties = dict.fromkeys(
        ("ManufacturingOrder", "Material", "ProductionPlant", "ProductionUnit", "OrderIsReleased", "OrderIsConfirmed"), "String"
    )
    orders = EntitySet(["ManufacturingOrder"], text_properties | {"TotalQuantity": "Decimal"})

    def confirm(confirmation: dict[str, Any]) -> None:
        order = next((row for row in orders.rows if row["ManufacturingOrder"] == confirmation["OrderID"]), None)
        if order is None:
            raise GatewayError(400, f"Order {confirmation['OrderID']} not found")
        order["OrderIsConfirmed"] = "X"
        confirmation["ConfirmationGroup"] = str(len(confirmations.rows) + 1)
        good, scrap = confirmation["ConfirmationYieldQuantity"], confirmation["ConfirmationScrapQuantity"]
        print(f"order {confirmation['OrderID']} is confirmed: {good} good, {scrap} scrap", flush=True)

    text_properties = dict.fromkeys(("ConfirmationGroup", "OrderID", "OrderOperation", "ConfirmationUnit", "ConfirmationText"), "String")
    other_properties = {"ConfirmationYieldQuantity": "Decimal", "ConfirmationScrapQuantity": "Decimal", "PostingDate": "DateTime"}
    confirmations = EntitySet(["ConfirmationGroup"], text_properties | other_properties, on_create=confirm)
    return Gateway({"A_ProductionOrder_2": orders, "ProdnOrdConf2": confirmations}, "AION:example", port=port)


def main(port: str) -> None:
    gateway = start_gateway(int(port))
    while True:
        # Derive the order number from the clock, so that a restart repeats none.
        number = int(time.time())
        order = {"ManufacturingOrder": str(number), "Material": "BRACKET-7", "ProductionPlant": "1010", "ProductionUnit": "PC"}
        with gateway.lock:
            gateway.sets["A_ProductionOrder_2"].rows.append(
                order | {"TotalQuantity": 40 + number % 61, "OrderIsReleased": "X", "OrderIsConfirmed": ""}
            )
        print(f"order {number} is released", flush=True)
        time.sleep(ORDER_INTERVAL_SECONDS)


if __name__ == "__main__":
    main(*sys.argv[1:])

"""The table of benchmarks/size."""

from size_device import Device

ALARM_SECONDS = 2


class Report:
    """Prints a row for each measurement, and counts the missed targets."""

    def __init__(self) -> None:
        self.case, self.missed = "", 0
        self.seconds_by_row: dict[tuple[str, str], float] = {}
        print("| case | measured | value | target |\n|---|---|---|---|")

    def row(self, what: str, value: object, target: str = "", *, is_met: bool = True) -> None:
        self.missed += not is_met
        print(f"| {self.case} | {what} | {value} | {target}{'' if is_met else ' **missed**'} |")

    def seconds(self, what: str, value: float, limit: float | None = None) -> None:
        self.seconds_by_row[self.case, what] = value
        self.row(what, f"{value:.1f} s", f"{limit:.1f} s" if limit else "", is_met=not limit or value <= limit)

    def count(self, what: str, value: int, expected: int) -> None:
        self.row(what, f"{value:,}", f"{expected:,}", is_met=value == expected)

    def alarm(self, device: Device, when: str) -> None:
        self.seconds(f"slowest unrelated alarm {when}", device.slowest_alarm(), ALARM_SECONDS)

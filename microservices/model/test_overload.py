"""Tests the health alert of a model that is too slow for the cameras that `track` counts."""

from itertools import cycle, islice

from aion.work import MAX_PROGRESS_TEXT
from overload import Overload


def after(cameras, frames, interval, cost):
    """Returns the state after the cameras have sent frames in turns, `interval` seconds apart. Each frame takes `cost` seconds."""
    overload = Overload(0)
    for number, camera in enumerate(islice(cycle(cameras), frames), 1):
        overload.record(camera, number * interval - cost, number * interval)
    return overload


def test_alert_names_the_slowest_camera_the_cost_and_the_fixes():
    alert = after("aabbc", 40, 0.25, 0.24).alert(10)
    assert "a frame takes 240 ms, so 'track' gets 0.8 frames a second" in alert and alert.endswith("The slowest camera is c")
    assert len(alert) <= MAX_PROGRESS_TEXT - 30  # leaves room for a longer name
    assert all(fix in alert for fix in ("skipStill", "pixels", "smaller stream", "threads"))


def test_no_alert_if_the_rate_suffices_or_the_model_is_not_the_cause():
    assert not after("ab", 80, 0.125, 0.125).alert(10)
    assert not after("ab", 10, 1, 0.1).alert(10)


def test_alert_ends_when_the_model_keeps_up_or_the_frames_stop():
    overload = after("abcd", 40, 0.25, 0.25)
    assert overload.alert(11) and not overload.alert(60)
    overload.record("a", 19.9, 20)
    assert not overload.alert(20)

"""Tests the setting `skipStill`. In a frame's metadata, `pictureAge` is 0 for a new picture, and above 0 for a repeated one."""

import cv2
import numpy as np
import pytest
from still_frames import StillFrames
from test_camera import next_frame
from test_frame_check import FLOOR, photo
from video_source import Frame

LARGE_FLOOR = cv2.resize(FLOOR, (1920, 1080))


def ages(pictures):
    """Plays the pictures at 100 frames a second, so that at most one refresh falls between them."""
    still = StillFrames(lambda frame: frame.picture.tobytes())
    return [still.next(Frame(picture, 0, number / 100))[1]["pictureAge"] for number, picture in enumerate(pictures)]


def with_person(scene, left, height, shade):
    return cv2.rectangle(scene.astype(np.uint8), (left, 50), (left + height // 3, 50 + height), shade, -1)


def test_still_scene_with_noise_is_encoded_every_two_seconds():
    still = StillFrames(lambda frame: frame.picture.tobytes())
    sent = [still.next(Frame(photo(number, FLOOR, noise=2), 0, number / 5)) for number in range(150)]
    assert 16 <= len({jpeg for jpeg, _ in sent}) <= 17 and max(fields["pictureAge"] for _, fields in sent) == 1.8


@pytest.mark.parametrize(
    ("before", "after"),
    [
        pytest.param(LARGE_FLOOR, with_person(LARGE_FLOOR, 50, 30, (100, 100, 100)), id="a distant person"),
        pytest.param(FLOOR / 4, with_person(FLOOR / 4, 5, 24, (5, 5, 5)), id="a dark person at night"),
        pytest.param(FLOOR, with_person(FLOOR, 5, 24, (60, 60, 140)), id="only another colour"),
        pytest.param(FLOOR, FLOOR * 1.3, id="more light"),
        pytest.param(FLOOR, FLOOR[:200], id="another size"),
    ],
)
def test_change_is_sent_at_once_and_confirmed_by_the_next_frame(before, after):
    found = ages(picture.astype(np.uint8) for picture in [before] * 4 + [after] * 4)
    assert any(found[2:4]) and found[4:6] == [0, 0] and any(found[6:])


def test_slow_change_adds_up():
    found = ages((FLOOR + step).astype(np.uint8) for step in range(60))
    assert 0.05 < max(found) < 0.15


def film(path, pictures):
    writer = cv2.VideoWriter(str(path), cv2.VideoWriter.fourcc(*"MJPG"), 10, (320, 240))
    for picture in pictures:
        writer.write(picture)
    writer.release()
    return str(path)


def test_repeated_frame_is_complete_but_a_triggered_frame_is_always_new(device, tmp_path):
    device.start("camera", {"url": film(tmp_path / "a.avi", (photo(n, FLOOR) for n in range(50))), "every": 100, "skipStill": True})
    previous, current = next_frame(device), next_frame(device)
    while not current[0]["pictureAge"]:
        previous, current = current, next_frame(device)
    assert np.array_equal(previous[1], current[1]) and current[0]["at"] > previous[0]["at"]
    # The trigger has the fields of a still frame, as the alarm of another camera does.
    device.put({"part": 7, "pictureAge": 1, "aion-still": current[0]["aion-still"]})
    # Compare with the picture from before the trigger, because a refresh of the stream may take the same frame as the trigger.
    while "part" not in current[0]:
        current = next_frame(device)
    assert not {"pictureAge", "aion-still"} & current[0].keys() and not np.array_equal(previous[1], current[1])


@pytest.mark.parametrize(("later", "fault"), [(photo(0, FLOOR), "frozen"), (photo(0, FLOOR * 0), "blank")], ids=["frozen", "blank"])
def test_unusable_picture_is_reported_although_it_is_still(device, tmp_path, later, fault):
    device.start("camera", {"url": film(tmp_path / "a.avi", [photo(1, FLOOR)] * 5 + [later] * 200), "every": 100, "skipStill": True})
    device.await_outage_report(fault)

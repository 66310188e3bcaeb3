"""Tests how the credentials in a camera's URL are percent-encoded, and how `shown` masks them for the log."""

import unittest
from urllib.parse import unquote, urlsplit

from camera_address import encode_credentials, shown

PASSWORDS = "se/cret", "se?cret", "se#cret", "se@cret", "se@c/ret", "123/cret", "/?#@:+ cret", "100%cret"


class AddressTest(unittest.TestCase):
    def test_a_password_may_have_any_character(self) -> None:
        for password in PASSWORDS:
            for host in "10.0.0.2", "camera.local:554", "[fe80::1]:554":
                address = f"rtsp://me:{password}@{host}/live?channel=1"
                with self.subTest(address):
                    parts = urlsplit(encode_credentials(address))
                    self.assertEqual((password, "/live"), (unquote(parts.password or ""), parts.path))
                    self.assertEqual(f"rtsp://***@{host}/live?channel=1", shown(address))

    def test_host_name_needs_no_domain(self) -> None:
        self.assertEqual("rtsp://me:123%2Fa@camera/live", encode_credentials("rtsp://me:123/a@camera/live"))
        self.assertEqual("rtsp://me:a%23b@camera", encode_credentials("rtsp://me:a#b@camera"))

    def test_valid_address_is_unchanged(self) -> None:
        for rest in "me:a%2Fb@10.0.0.2/live", "me:a@camera/a@b", "10.0.0.2:554/a@b", "camera:554/a?user=me@example.com", "me@camera/a", "camera":
            self.assertEqual(f"rtsp://{rest}", encode_credentials(f"rtsp://{rest}"))

    def test_a_password_in_the_query_is_not_shown(self) -> None:
        self.assertEqual("http://camera/video?user=me&pwd=***&n=1", shown("http://camera/video?user=me&pwd=secret&n=1"))

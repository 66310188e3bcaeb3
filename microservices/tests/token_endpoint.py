"""A token endpoint for OAuth's client credentials (RFC 6749, sections 2.3.1 and 4.4)."""

import base64
import contextlib
import json
import ssl
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qsl, unquote_plus

CLIENT = ["app", "se&same+"]


@contextlib.contextmanager
def token_endpoint(certificate, tokens, basic=False):
    """Issues the given tokens after `refusals` refusals. Accepts the secret only in a Basic header if `basic` is set, else only in the form."""

    class Endpoint(BaseHTTPRequestHandler):
        def do_POST(self):
            form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
            header = base64.b64decode(self.headers.get("Authorization", "").removeprefix("Basic ")).decode()
            client = [unquote_plus(part) for part in header.split(":")] if basic else [form.get("client_id"), form.get("client_secret")]
            server.refusals -= 1
            if client == CLIENT and form["grant_type"] == "client_credentials" and server.refusals < 0:
                server.granted.append(form)
                status, answer = 200, {"token_type": "Bearer", "expires_in": 3599, "access_token": tokens.pop(0)}
            else:
                words = f"AADSTS7000215: Invalid client secret provided. Trace ID: {server.refusals}"
                status, answer = 401, {"error": "invalid_client", "error_description": words}
            self.send_response(status)
            self.send_header("Content-Length", len(json.dumps(answer)))
            self.end_headers()
            self.wfile.write(json.dumps(answer).encode())

    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*certificate)
    with HTTPServer(("127.0.0.1", 0), Endpoint) as server:
        server.socket = context.wrap_socket(server.socket, server_side=True)
        oauth = {"url": f"https://127.0.0.1:{server.server_port}/token", "clientId": CLIENT[0], "clientSecret": CLIENT[1]}
        server.settings, server.refusals, server.granted = {"ca": certificate[0].read_text(), "oauth": oauth}, 0, []
        threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
        yield server
        server.shutdown()

import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { createServer, type Server, type Socket } from "node:net";
import { deflateSync, gzipSync } from "node:zlib";

// Simulates the remote systems that real connectors read.

/** A server on loopback that a test can unplug. */
export class Source {
  readonly sockets = new Set<Socket>();

  constructor(
    readonly port: number,
    private readonly server: Server,
  ) {
    server.on("connection", (socket) => {
      this.sockets.add(socket);
      socket.on("error", () => socket.destroy()).on("close", () => this.sockets.delete(socket));
    });
  }

  async plugIn() {
    await once(this.server.listen(this.port, "127.0.0.1"), "listening");
  }

  unplug() {
    this.server.close();
    for (const socket of this.sockets) socket.destroy();
  }
}

/** A Modbus TCP server that answers each request with two registers, which hold a REAL. */
export function plc(port: number, value: () => number) {
  const answer = (request: Buffer) => {
    // The transaction, protocol, length, unit, function and byte count.
    const response = Buffer.concat([request.subarray(0, 4), Buffer.of(0, 7), request.subarray(6, 8), Buffer.of(4), Buffer.alloc(4)]);
    response.writeFloatBE(value(), 9);
    return response;
  };
  return new Source(port, createServer((socket) => socket.on("data", (request: Buffer) => socket.write(answer(request)))));
}

const [CONNECT, CONNACK, PUBLISH, SUBSCRIBE, SUBACK, PING, PONG] = [0x10, 0x20, 0x30, 0x82, 0x90, 0xc0, 0xd0];
const packet = (type: number, ...body: number[]) => Buffer.of(type, body.length, ...body);

/** An MQTT 5 broker that sends its subscriber these messages twice a second. Each packet must be shorter than 128 bytes. */
export function broker(port: number, messages: () => object[]) {
  const serve = (socket: Socket) => {
    // The topic is "shop/t", and a 0 stands for no properties.
    const publish = () => messages().forEach((message) => socket.write(packet(PUBLISH, 0, 6, ...Buffer.from("shop/t"), 0, ...Buffer.from(JSON.stringify(message)))));
    socket.on("data", (request: Buffer) => {
      if (request[0] === CONNECT) socket.write(packet(CONNACK, 0, 0, 0));
      if (request[0] === PING) socket.write(packet(PONG));
      if (request[0] !== SUBSCRIBE) return;
      socket.write(packet(SUBACK, ...request.subarray(2, 4), 0, 1));
      const timer = setInterval(publish, 500);
      socket.on("close", () => clearInterval(timer));
    });
  };
  return new Source(port, createServer(serve));
}

/** A camera with a snapshot URL. It shows noise, or a black picture. */
export function camera(port: number, isBlack: () => boolean) {
  const size = 64;
  const int = (value: number) => Buffer.from(value.toString(16).padStart(8, "0"), "hex");
  // The trailer of gzip holds the checksum that PNG needs, in reverse byte order.
  const withChecksum = (data: Buffer) => Buffer.concat([data, gzipSync(data).subarray(-8, -4).reverse()]);
  const chunk = (type: string, data: Buffer) => Buffer.concat([int(data.length), withChecksum(Buffer.concat([Buffer.from(type), data]))]);
  const png = () => {
    // Each row starts with its filter type.
    const rows = Array.from({ length: size }, () => Buffer.concat([Buffer.of(0), isBlack() ? Buffer.alloc(size) : randomBytes(size)]));
    const header = Buffer.concat([int(size), int(size), Buffer.of(8, 0, 0, 0, 0)]);
    return Buffer.concat([Buffer.from("89504e470d0a1a0a", "hex"), chunk("IHDR", header), chunk("IDAT", deflateSync(Buffer.concat(rows))), chunk("IEND", Buffer.of())]);
  };
  return new Source(port, createHttpServer((_, response) => response.setHeader("Content-Type", "image/png").end(png())));
}

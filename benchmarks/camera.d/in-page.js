// Runs in each page of the benchmark before its own scripts. Notes what the camera takes, what the page draws, and the bytes of both ways.
(function () {
  const [BITS, SQUARE] = [7, 16]; // also in scene.py
  const draw = CanvasRenderingContext2D.prototype.drawImage;
  const strip = new OffscreenCanvas(BITS * SQUARE, SQUARE).getContext("2d", { willReadFrequently: true });
  const notes = (window.notes = { taken: [], shown: [], peers: [], socketBytes: 0 });

  const numberIn = (row, step) => [...Array(BITS).keys()].reduce((sum, bit) => sum + ((row[(bit + 0.5) * SQUARE * step] > 128) << bit), 0);
  notes.numberOf = (picture) => {
    strip.drawImage(picture, 0, 0);
    return numberIn(strip.getImageData(0, SQUARE / 2, BITS * SQUARE, 1).data, 4);
  };
  notes.bytes = async () => {
    const reports = await Promise.all(notes.peers.map((peer) => peer.getStats()));
    const transports = reports.flatMap((report) => [...report.values()]).filter(({ type }) => type === "transport");
    const HEADERS = 28; // of IP and UDP; those of TCP are not counted
    return transports.reduce((sum, one) => sum + one.bytesSent + one.bytesReceived + HEADERS * (one.packetsSent + one.packetsReceived), notes.socketBytes);
  };

  function shows(picture) {
    notes.shown.push({ at: Date.now(), number: notes.numberOf(picture), byVideo: picture instanceof HTMLVideoElement });
  }
  CanvasRenderingContext2D.prototype.drawImage = function (picture, ...rest) {
    if (this.canvas.isConnected) shows(picture);
    draw.call(this, picture, ...rest);
  };
  const transfer = ImageBitmapRenderingContext.prototype.transferFromImageBitmap;
  ImageBitmapRenderingContext.prototype.transferFromImageBitmap = function (picture) {
    if (picture) shows(picture);
    transfer.call(this, picture);
  };

  const sizeOf = (data) => data.size ?? data.length;
  window.WebSocket = class extends WebSocket {
    constructor(...given) {
      super(...given);
      this.addEventListener("message", ({ data }) => (notes.socketBytes += sizeOf(data)));
    }
    send(data) {
      notes.socketBytes += sizeOf(data);
      super.send(data);
    }
  };
  const query = new URLSearchParams(location.search);
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(...given) {
      if (query.has("socket")) throw new Error("this page measures the WebSocket");
      super(...given);
      notes.peers = [this];
    }
    setRemoteDescription({ type, sdp }) {
      return super.setRemoteDescription({ type, sdp: sdp.replaceAll(` ${location.port} typ`, ` ${query.get("udp") ?? location.port} typ`) });
    }
  };

  async function noteFrames(track) {
    for await (const frame of new MediaStreamTrackProcessor({ track, maxBufferSize: 3 }).readable) {
      const [read, rect] = [Date.now(), { x: 0, y: SQUARE / 2, width: BITS * SQUARE, height: 2 }];
      const row = new Uint8Array(frame.allocationSize({ rect }));
      await frame.copyTo(row, { rect });
      notes.taken.push({ read, stamp: frame.timestamp / 1000, number: numberIn(row, 1) });
      frame.close();
    }
  }
  const open = MediaDevices.prototype.getUserMedia;
  MediaDevices.prototype.getUserMedia = async function (wanted) {
    const stream = await open.call(this, wanted);
    noteFrames(stream.getVideoTracks()[0].clone());
    return stream;
  };
})();

"""scene.py VIDEO: prints its first 8 s as a file for Chromium's fake camera, with each frame's number as black and white squares at the top left."""

import itertools
import sys

import av

WIDTH, HEIGHT, RATE, FRAMES = 640, 480, 15, 120
BITS, SQUARE = 7, 16  # also in in-page.js


def main() -> None:
    output = sys.stdout.buffer
    output.write(f"YUV4MPEG2 W{WIDTH} H{HEIGHT} F{RATE}:1 Ip A1:1 C420jpeg\n".encode())
    with av.open(sys.argv[1]) as video:
        for number, frame in enumerate(itertools.islice(video.decode(video=0), FRAMES)):
            picture = bytearray(b"".join(map(bytes, frame.reformat(WIDTH, HEIGHT, "yuv420p").planes)))
            squares = b"".join(bytes([235 if number >> bit & 1 else 16]) * SQUARE for bit in range(BITS))
            for row in range(SQUARE):
                picture[row * WIDTH : row * WIDTH + len(squares)] = squares
            output.write(b"FRAME\n" + picture)


if __name__ == "__main__":
    main()

"""Decodes an audio file into pieces. Raises GiveUp if the data is not audio."""

import io
from collections.abc import Iterator

import aion
import numpy as np
from readymade.retry import one_line

# Allow only these formats. FFmpeg also supports playlists, which would make it open other files and URLs.
AUDIO_FORMATS = "wav,mp3,flac,ogg,aac,aiff,amr,mov,matroska"
SAMPLE_RATE = 16_000  # samples per second, as Whisper expects
PIECE_SAMPLES = 30 * SAMPLE_RATE  # Whisper processes 30 s at a time
PAUSE_SAMPLES = SAMPLE_RATE // 5  # a piece is cut in the quietest window of this length
PAUSE_SEARCH_SAMPLES = 25 * PAUSE_SAMPLES  # the part at the end of a piece in which to look for that window


def audio_pieces(data: bytes) -> Iterator[np.ndarray]:
    """Yields mono audio at SAMPLE_RATE, in pieces of at most PIECE_SAMPLES samples. Cuts at a quiet moment, to avoid splitting a word."""
    buffered = np.zeros(0, np.float32)
    for samples in _samples(data):
        buffered = np.concatenate([buffered, samples])
        while len(buffered) > PIECE_SAMPLES:
            loudness = np.abs(buffered[PIECE_SAMPLES - PAUSE_SEARCH_SAMPLES : PIECE_SAMPLES]).reshape(-1, PAUSE_SAMPLES).sum(axis=1)
            end = PIECE_SAMPLES - PAUSE_SEARCH_SAMPLES + int(loudness.argmin()) * PAUSE_SAMPLES + PAUSE_SAMPLES // 2
            yield buffered[:end]
            buffered = buffered[end:]
    if len(buffered):
        yield buffered


def _samples(data: bytes) -> Iterator[np.ndarray]:
    import av  # Imported lazily to save memory, because only speech models need it.

    try:
        with av.open(io.BytesIO(data), "r", options={"format_whitelist": AUDIO_FORMATS}) as file:
            if not file.streams.audio:
                raise aion.GiveUp("the input has no audio")
            resampler = av.AudioResampler("flt", "mono", SAMPLE_RATE, frame_size=SAMPLE_RATE)
            for frame in file.decode(audio=0):
                yield from (part.to_ndarray()[0] for part in resampler.resample(frame))
            yield from (part.to_ndarray()[0] for part in resampler.resample(None))
    except (av.FFmpegError, ValueError) as error:
        raise aion.GiveUp(f"the input is not a complete recording in WAV, MP3, FLAC, Ogg, AAC, M4A or WebM: {one_line(error)}") from None

/* global AudioWorkletProcessor, registerProcessor, sampleRate */
// The audio worklet of aion-camera.js. It does its own resampling, because Firefox can't connect a microphone to an AudioContext with a
// different sample rate.
registerProcessor(
  "aion-microphone",
  class extends AudioWorkletProcessor {
    constructor({ processorOptions }) {
      super();
      this.rate = processorOptions.rate;
      this.samples = new Int16Array(this.rate / 10);
      // `phase` grows by the target rate for each input sample. An output sample is due whenever it reaches the input rate.
      this.filled = this.sum = this.count = this.phase = 0;
    }

    /** Posts the audio in blocks of 100 ms. Each output sample is the mean of the input samples that it replaces. */
    process([channels]) {
      for (const sample of channels[0] || []) {
        this.sum += sample;
        this.count++;
        this.phase += this.rate;
        if (this.phase < sampleRate) continue;
        const mean = Math.max(-1, Math.min(1, this.sum / this.count));
        this.sum = this.count = 0;
        // Repeats the sample if the input rate is lower than the target rate, as with some headsets.
        for (; this.phase >= sampleRate; this.phase -= sampleRate) {
          this.samples[this.filled] = mean * 32767;
          this.filled = (this.filled + 1) % this.samples.length;
          if (this.filled === 0) this.port.postMessage(this.samples);
        }
      }
      return true;
    }
  },
);

import { useEffect, useState } from "react";
import { useWords } from "../words";

const KEY = "aion.sound";
const BEEP_INTERVAL = 2_000;

/** Stores the setting if one is given, and returns whether sound is enabled in this browser. Tolerates disabled storage. */
function soundSetting(on?: boolean) {
  try {
    if (on !== undefined) localStorage.setItem(KEY, `${on}`);
    return localStorage.getItem(KEY) === "true";
  } catch {
    return Boolean(on);
  }
}

let sharedAudio: AudioContext | undefined;

/** A switch that makes the screen beep while an alarm is unacknowledged. After a load, browsers block sound until the first touch. */
export function Sound({ ringing }: { ringing: boolean }) {
  const { alarms } = useWords();
  const [on, setOn] = useState(() => soundSetting());
  const [blocked, setBlocked] = useState(false);
  useEffect(() => {
    if (!on) return;
    const audio = (sharedAudio ??= new AudioContext());
    const resume = () => void audio.resume();
    const beep = () => {
      setBlocked(audio.state !== "running");
      if (!ringing || audio.state !== "running") return;
      const tone = new OscillatorNode(audio, { type: "triangle", frequency: 880 });
      tone.connect(audio.destination);
      tone.start();
      tone.stop(audio.currentTime + 0.4);
    };
    const timer = window.setInterval(beep, BEEP_INTERVAL);
    document.addEventListener("click", resume);
    return () => {
      window.clearInterval(timer);
      document.removeEventListener("click", resume);
    };
  }, [on, ringing]);
  // The tap that unblocks the sound must not switch it off.
  return on && blocked ? (
    <button type="button" className="danger">{alarms.soundBlocked}</button>
  ) : (
    <button type="button" className="link" onClick={() => setOn(soundSetting(!on))}>{on ? alarms.soundOn : alarms.soundOff}</button>
  );
}

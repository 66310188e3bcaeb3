import { useEffect, useState } from "react";
import { useWords } from "../words";

const STORAGE_KEY = "aion.sound";
const BEEP_INTERVAL_MS = 2_000;

/** Stores the setting if one is given, and returns whether sound is enabled in this browser. Tolerates disabled storage. */
function syncSoundSetting(enabled?: boolean) {
  try {
    if (enabled !== undefined) localStorage.setItem(STORAGE_KEY, `${enabled}`);
    return localStorage.getItem(STORAGE_KEY) === "true";
  } catch {
    return Boolean(enabled);
  }
}

let sharedAudio: AudioContext | undefined;

/** A switch that makes the screen beep while an alarm is unacknowledged. After a load, browsers block sound until the first touch. */
export function Sound({ shouldBeep }: { shouldBeep: boolean }) {
  const { alarms } = useWords();
  const [isEnabled, setIsEnabled] = useState(() => syncSoundSetting());
  const [isBlocked, setIsBlocked] = useState(false);
  useEffect(() => {
    if (!isEnabled) return;
    const audio = (sharedAudio ??= new AudioContext());
    const resume = () => void audio.resume();
    const beep = () => {
      setIsBlocked(audio.state !== "running");
      if (!shouldBeep || audio.state !== "running") return;
      const tone = new OscillatorNode(audio, { type: "triangle", frequency: 880 });
      tone.connect(audio.destination);
      tone.start();
      tone.stop(audio.currentTime + 0.4);
    };
    const timer = window.setInterval(beep, BEEP_INTERVAL_MS);
    document.addEventListener("click", resume);
    return () => {
      window.clearInterval(timer);
      document.removeEventListener("click", resume);
    };
  }, [isEnabled, shouldBeep]);
  // While sound is blocked, the button has no click handler, so that the tap that unblocks the sound does not switch it off.
  return isEnabled && isBlocked ? (
    <button type="button" className="danger">{alarms.soundBlocked}</button>
  ) : (
    <button type="button" className="link" onClick={() => setIsEnabled(syncSoundSetting(!isEnabled))}>{isEnabled ? alarms.soundOn : alarms.soundOff}</button>
  );
}

import { useEffect, useState } from "react";
import * as api from "../api/devices";
import type { Traffic } from "../api/devices";
import { watchTraffic } from "../api/watch";
import { deviceNow } from "../words/plantTime";
import { useTabVisible } from "./useTabVisible";

interface TrafficState {
  /** Undefined until the first response, and null if an older AION does not report traffic. */
  traffic?: Traffic[] | null;
  /** When the last update arrived, by the device's clock. */
  receivedAt: number;
  isDisconnected: boolean;
}

/** Subscribes to the live traffic between this device and others. */
export function useTraffic(): TrafficState {
  const [state, setState] = useState<TrafficState>({ receivedAt: 0, isDisconnected: false });
  // A hidden tab makes no requests.
  const isTabVisible = useTabVisible();
  useEffect(() => {
    if (!isTabVisible) return;
    let isCancelled = false;
    const update = (traffic: Traffic[] | null) => {
      if (!isCancelled) setState({ traffic, receivedAt: deviceNow(), isDisconnected: false });
    };
    const stop = watchTraffic({
      fetchOnce: async () => {
        const traffic = await api.fetchTraffic();
        update(traffic);
        if (traffic === null) stop();
      },
      onData: update,
      onDisconnect: () => setState((previous) => ({ ...previous, isDisconnected: true })),
    });
    return () => {
      isCancelled = true;
      stop();
    };
  }, [isTabVisible]);
  return state;
}

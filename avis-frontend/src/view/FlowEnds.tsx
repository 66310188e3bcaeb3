import type { Service } from "../api/records";
import type { DeviceServices } from "../api/workers";
import { mergeFleetServices } from "../model/fleet";
import { endsOf, type Timeline } from "../model/timeline";
import { useWords } from "../words";
import { kanbanSearchUrl, workerUrl } from "./route";

/**
 * Says why each branch of a flow ends. A branch that ends in a `window` rule leads on to the results that the rule has sent since.
 * For a flow across devices, `devices` has each device's services, the master first.
 */
export function FlowEnds({ timeline, services, devices }: { timeline: Timeline; services: readonly Service[]; devices: readonly DeviceServices[] | undefined }) {
  const words = useWords();
  return endsOf(timeline.steps.map(({ hop }) => hop)).map(({ id, service, sent, device = "" }) => {
    const kind = (devices ? mergeFleetServices(devices) : services).find(({ name }) => name === service)?.readyMade;
    const results = kanbanSearchUrl({ service, from: sent ?? "", text: "", key: "", to: "" });
    return (
      <p key={id} className="flow-end">
        {words.flowEnd(service, kind ?? "")} {kind === "window" && <a className="link" href={devices ? workerUrl(device === devices[0]?.device ? "" : device, results) : results}>{words.showWindowResults}</a>}
      </p>
    );
  });
}

import { useMemo, useSyncExternalStore } from "react";
import { currentSnapshot, onSnapshot } from "../api/snapshot";
import { useWords } from "../words";

/** The wildcard for all microservices, as in `aionctl device allow`. */
const ALL_SERVICES = "all";

interface ServiceChoiceProps {
  selected: readonly string[];
  onChange: (services: string[]) => void;
}

/** Lets the user choose which microservices on this device another device may send to. */
export function ServiceChoice({ selected, onChange }: ServiceChoiceProps) {
  const words = useWords();
  const { services } = useSyncExternalStore(onSnapshot, currentSnapshot);
  const allowsAll = selected.includes(ALL_SERVICES);
  // Include selected services that have since been removed from services.yml.
  const names = useMemo(() => [...new Set([...services.map(({ name }) => name), ...selected.filter((service) => service !== ALL_SERVICES)])].sort(), [services, selected]);
  const checkbox = (name: string, label: string, checked: boolean) => (
    <label key={name}>
      <input
        type="checkbox"
        checked={checked}
        disabled={allowsAll && name !== ALL_SERVICES}
        onChange={({ target }) => onChange(target.checked ? [...selected, name] : selected.filter((service) => service !== name))}
      />
      {label}
    </label>
  );
  return (
    <fieldset className="choice">
      <legend>{words.devices.allowedServices}</legend>
      {checkbox(ALL_SERVICES, words.devices.allServices, allowsAll)}
      {names.map((name) => checkbox(name, name, allowsAll || selected.includes(name)))}
    </fieldset>
  );
}

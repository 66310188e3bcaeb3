import { useWords } from "../words";
import { DEVICES_URL, DISK_URL, fileUrl, HEALTH_URL, type Route } from "./route";

/** The tabs for the pages about this device. */
export function DeviceTabs({ page }: { page: Route["page"] }) {
  const words = useWords();
  const tabs = [
    { href: DEVICES_URL, tabPage: "devices", title: words.devices.title },
    { href: HEALTH_URL, tabPage: "health", title: words.health.title },
    { href: DISK_URL, tabPage: "disk", title: words.disk.title },
    { href: fileUrl(), tabPage: "file", title: words.file.title },
  ];
  return (
    <ul className="tabs" aria-label={words.device}>
      {tabs.map(({ href, tabPage, title }) => (
        <li key={tabPage}>
          <a href={href} aria-current={tabPage === page ? "page" : undefined}>
            {title}
          </a>
        </li>
      ))}
    </ul>
  );
}

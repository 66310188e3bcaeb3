import { useState } from "react";
import * as api from "../api/devices";
import { useWords } from "../words";
import { CallForm } from "./CallForm";
import { TextWithCode } from "./TextWithCode";
import { ServiceChoice } from "./ServiceChoice";

/** Shows both sides of pairing two devices: creating an invitation code, and entering one. */
export function JoinDevice({ onChanged }: { onChanged: (notice: string) => void }) {
  const words = useWords();
  return (
    <section aria-label={words.devices.joinTitle}>
      <h2>{words.devices.joinTitle}</h2>
      <div className="ways-in">
        <Invite />
        <Join onChanged={onChanged} />
      </div>
    </section>
  );
}

function Invite() {
  const words = useWords();
  // The local microservices that the other device may send to.
  const [allowed, setAllowed] = useState<readonly string[]>([]);
  const [address, setAddress] = useState("");
  const [code, setCode] = useState("");
  return (
    <div>
      <h3>{words.devices.invite}</h3>
      <p className="quiet">{words.devices.inviteHelp}</p>
      <CallForm call={async () => setCode(await api.createInvitation(allowed, address.trim()))} onDone={() => {}} submitLabel={words.devices.makeCode} canSubmit>
        <ServiceChoice selected={allowed} onChange={setAllowed} />
        <label>
          {words.devices.address}
          <input value={address} placeholder={words.devices.addressHint} onChange={({ target }) => setAddress(target.value)} />
        </label>
      </CallForm>
      <div role="status">
        {code && (
          <>
            <p className="invitation">{code}</p>
            <p className="quiet">{words.devices.codeHelp}</p>
            <pre className="command-line">aionctl device join {code}</pre>
          </>
        )}
      </div>
    </div>
  );
}

function Join({ onChanged }: { onChanged: (notice: string) => void }) {
  const words = useWords();
  // The local microservices that the other device may send to.
  const [allowed, setAllowed] = useState<readonly string[]>([]);
  const [code, setCode] = useState("");
  const [joinedName, setJoinedName] = useState("");
  return (
    <div>
      <h3>{words.devices.join}</h3>
      <p className="quiet">
        <TextWithCode text={words.devices.joinHelp} />
      </p>
      <CallForm
        call={async () => setJoinedName((await api.joinDevice(code.trim(), allowed)).name)}
        onDone={() => {
          setCode("");
          onChanged("");
        }}
        submitLabel={words.devices.joinNow}
        canSubmit={code.trim() !== ""}
      >
        <label>
          {words.devices.code}
          <input value={code} autoComplete="off" spellCheck={false} placeholder="192.168.1.20:11012/7K3M-9QXT-2BVN-RH5C" onChange={({ target }) => setCode(target.value)} />
        </label>
        <ServiceChoice selected={allowed} onChange={setAllowed} />
      </CallForm>
      <p role="status">{joinedName && words.devices.hasJoined(joinedName)}</p>
    </div>
  );
}

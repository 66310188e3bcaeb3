import { createElement } from "react";
import { renderToString } from "react-dom/server";
import { expect, it } from "vitest";
import { storeDraft } from "../api/drafts";
import type { Service } from "../api/records";
import { SendPage, editedMetadata } from "./SendPage";

// Tests the drafts (unsent JSON text) of the form that sends a message to a service. The form starts with an empty
// object.

const service = (name: string) => ({ name, instances: [{ number: 1, mode: "always", state: "running" }], nextService: {} }) as unknown as Service;
const html = (requestedService: string) => renderToString(createElement(SendPage, { services: ["a", "b"].map(service), requestedService, canEdit: true }));

it("shows a service's draft only in that service's form", () => {
  storeDraft("send a", "typed for a");
  expect(html("a")).toContain("typed for a");
  expect(html("b")).not.toContain("typed for a");
});

it("does not keep a blank or untouched draft", () => {
  expect([" \n", "{\n  \n}", "{"].map(editedMetadata)).toEqual([null, null, "{"]);
});

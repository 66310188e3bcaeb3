import { expect, it } from "vitest";
import { payloadsOf, formatMetadataValue, metadataRowsOf, summarizeMetadata } from "./metadata";

// Tests that a message's metadata can't reorder the text around it. "aion-payloads" lists the message's binary
// attachments.

it("shows bidirectional control characters as codes", () => {
  const metadata = { "to\u202e": "invoice\u202efdp.exe", parts: ["a\u2067b"], "aion-payloads": { "p\u202e": { bytes: 1 } } };
  expect(summarizeMetadata(metadata)).toBe('to<U+202E> invoice<U+202E>fdp.exe, parts ["a<U+2067>b"]');
  expect(metadataRowsOf(metadata).rows[0]?.name).toBe("to<U+202E>");
  expect(payloadsOf(metadata)[0]?.name).toBe("p<U+202E>");
  expect(formatMetadataValue("שלום 日本語 👩‍🔧")).toBe("שלום 日本語 👩‍🔧");
});

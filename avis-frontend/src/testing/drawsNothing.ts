/** A minimal fake document, with which React can mount a component that renders nothing. */
export const page = Object.assign(new EventTarget(), { nodeType: 9, visibilityState: "visible", activeElement: null });

export const place = () =>
  Object.assign(new EventTarget(), { nodeType: 1, nodeName: "DIV", tagName: "DIV", ownerDocument: page, firstChild: null, textContent: "" }) as unknown as Element;

/** The other globals that React needs. */
export const globals = { IS_REACT_ACT_ENVIRONMENT: true, window: Object.assign(globalThis, { HTMLIFrameElement: class {} }), document: page };

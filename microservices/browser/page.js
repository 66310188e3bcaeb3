/* global AionCamera */
const statusText = document.querySelector("p");
const options = {
  token: new URLSearchParams(location.search).get("token"),
  video: document.querySelector("video"),
  onStatus(text, state) {
    statusText.textContent = text;
    document.body.dataset.state = state;
  },
};
if (document.body.dataset.mode === "send") AionCamera.send(options);
else AionCamera.watch(document.querySelector("canvas"), options);

"""Scripts that delay a page's requests, to find what depends on the order of answers."""

import json
import os

HOLD = """held => {
  const [send, released] = [fetch, new Promise((resolve) => (window.release = resolve))];
  window.fetch = async (path, options) => {
    if (path !== held) return send(path, options);
    await released;
    return send(path, { ...options, signal: null }); // The page's time limit may have passed.
  };
}"""
DELAY = """longest => {
  const pause = () => new Promise((resolve) => setTimeout(resolve, Math.random() ** 3 * longest));
  const send = fetch;
  window.fetch = async (path, options) => {
    await pause();
    const response = await send(path, options);
    await pause();
    return response;
  };
  window.WebSocket = class extends WebSocket {
    #earlier = Promise.resolve();
    set onmessage(receive) {
      this.addEventListener('message', (event) => {
        this.#earlier = Promise.all([this.#earlier, pause()])
          .then(() => this.readyState === WebSocket.OPEN && receive(event));
      });
    }
  };
}"""


def hold(path: str) -> str:
    """Return a script that keeps requests to `path` waiting until the page calls `release()`."""
    return f"({HOLD})({json.dumps(path)})"


def random_delays() -> str:
    """Return a script that delays requests, answers and messages, if the environment says so."""
    longest = int(os.environ.get("QUORUMBOOK_PAGE_DELAY_MS", "0"))
    return f"({DELAY})({longest})" if longest else ""

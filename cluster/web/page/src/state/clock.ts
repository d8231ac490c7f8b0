// The page's two clocks. The device's own may be wrong, and may be set while the page is open.
const TOLERANCE_MS = 1_000; // a smaller difference is a message's delay

let isSet = false;
let error = 0;
let slept = 0;
let origin = Date.now() - performance.now();

/** The server's time. Use it for whatever is shown, sent or stored. */
export const now = (): number => Date.now() + error;

/** Whether the server has told its time. */
export const isClockSet = (): boolean => isSet;

export const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export function setClock(serverTime: number): void {
  isSet = true;
  if (Math.abs(serverTime - now()) > TOLERANCE_MS) error = serverTime - Date.now();
}

/** Milliseconds since the page was opened. It never goes back, and counts sleep, which `performance.now` may not. */
export function elapsed(): number {
  const awake = performance.now();
  const jump = Date.now() - awake - origin;
  origin += jump;
  if (jump > TOLERANCE_MS) slept += jump;
  return awake + slept;
}

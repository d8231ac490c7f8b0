// `fetch` does not say when a request has left, but Node's diagnostics channel does.
import { subscribe } from 'node:diagnostics_channel';

const waiting = new Map<string, () => void>();

subscribe('undici:request:bodySent', (message) => {
  if (!waiting.size) return;
  const { headers } = (message as { request: { headers: unknown[] } }).request;
  const at = headers.findIndex((one) => String(one).toLowerCase() === 'idempotency-key');
  if (at >= 0) waiting.get(String(headers[at + 1]))?.();
});

/** Sends the request with this idempotency key. Resolves when it is written, or when it has ended. */
export async function whenWritten(name: string, send: () => Promise<void>): Promise<void> {
  await new Promise<void>((resolve) => {
    waiting.set(name, resolve);
    void send().then(resolve);
  });
  waiting.delete(name);
}

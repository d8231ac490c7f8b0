import { hmac } from './platform.js';

/** An API key, as `POST /v1/api-keys` returns it. */
export interface ApiKey {
  id: string;
  secret: string;
}

/** Returns the three headers of a request. */
export function sign(
  key: ApiKey,
  method: string,
  url: URL,
  body = '',
  idempotencyKey = '',
  time = Date.now(),
): Record<string, string> {
  // A signature runs once, and only their idempotency keys tell equal writes apart.
  const firstLine = idempotencyKey && `${idempotencyKey}\n`;
  const content = `${firstLine}${time}${method}${url.pathname}${url.search}${body}`;
  return {
    'X-API-Key': key.id,
    'X-Timestamp': String(time),
    'X-Signature': hmac(key.secret, content),
  };
}

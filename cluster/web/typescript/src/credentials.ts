// Who a client is: a user's API key, and on a backend that backend's token.
import { pageOrigin } from './platform.js';
import type { ApiKey } from './signing.js';

/** Where one of a backend's users is. The exchange believes it, so never copy it from what the user claims. */
export interface ForwardedUser {
  ip: string;
  /** The ISO 3166 code, such as `NZ`. */
  country?: string;
  /** The state or province, such as `ON`. */
  region?: string;
}

export interface Credentials {
  key: ApiKey | undefined;
  backendHeaders: Record<string, string>;
}

export const isBackend = ({ backendHeaders }: Credentials): boolean => 'X-Backend-Token' in backendHeaders;

/** Throws a TypeError for options that the exchange would refuse, or that would give a secret away. */
export function credentialsOf(key?: ApiKey, backendToken?: string, user?: ForwardedUser): Credentials {
  if (key && !(key.id && key.secret)) throw new TypeError('key needs an id and a secret');
  if (backendToken === undefined) {
    if (user) throw new TypeError('only a backend can forward a user: give its backendToken');
    return { key, backendHeaders: {} };
  }
  if (pageOrigin) throw new TypeError('a page must not have backendToken, because every visitor could read it');
  if (!/^backend_[0-9a-f]{64}$/.test(backendToken.trim()))
    throw new TypeError('backendToken is the content of the file that `quorumbook web backend` has written');
  if (user && !user.ip) throw new TypeError('user needs an ip');
  const backendHeaders: Record<string, string> = { 'X-Backend-Token': backendToken.trim() };
  const place = { 'X-User-IP': user?.ip, 'X-User-Country': user?.country, 'X-User-Region': user?.region };
  for (const [name, value] of Object.entries(place)) {
    if (!value) continue;
    if (!/^[!-~]+$/.test(value)) throw new TypeError('ip, country and region are each one address or code');
    backendHeaders[name] = value;
  }
  return { key, backendHeaders };
}

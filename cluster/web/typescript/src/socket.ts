// A WebSocket to /v1/stream that has said who it is. `platform` and `platform-browser` each open one in their way.
import type { Credentials } from './credentials.js';
import type { ApiError } from './errors.js';

export interface SocketTerms extends Credentials {
  server: URL;
  isOrdered: boolean;
}

/** Why a socket has not opened. A browser explains nothing that happens before the first message. */
export type SocketFailure =
  | { kind: 'status'; httpStatus: number; retryAfterMs: number }
  | { kind: 'network' | 'handshake'; cause: Error }
  | { kind: 'problem'; error: ApiError }
  | { kind: 'unexplained' };

export interface SocketListener {
  /** `signature` is that of the handshake or the login message. Without a key it is empty. */
  onOpen(signature: string): void;
  onMessage(text: string): void;
  onFailure(failure: SocketFailure): void;
  /** Called once, also after a failure. */
  onClose(code: number): void;
}

export interface Socket {
  isOpen(): boolean;
  send(text: string): void;
  close(): void;
  /** Ends it without waiting for the server. */
  abort(): void;
  /** Says whether it may keep the program from ending. */
  keepProgram(isNeeded: boolean): void;
}

/** Whether a later attempt can work after an error of the stream. Those have no status. */
export const isTemporary = (code: string): boolean =>
  /unavailable|too_many|overloaded|stopping|login_too_late|internal_error/.test(code);

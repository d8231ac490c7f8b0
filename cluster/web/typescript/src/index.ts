export { Client, type ClientOptions } from './client.js';
export type { ForwardedUser } from './credentials.js';
export { ApiError, type Status } from './errors.js';
export type { Onboarded, Onboarding } from './onboarding.js';
export { type ApiKey, sign } from './signing.js';
export type { Stream, StreamOptions, Topic } from './stream.js';
export type * from './types.js';
export type { Signer } from './wallet-login.js';

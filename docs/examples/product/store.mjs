// The product's own database and secrets, in the folder in which it runs.
import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';

process.umask(0o077);

export const database = new DatabaseSync('product.db');
database.exec(`
  CREATE TABLE IF NOT EXISTS users (name TEXT PRIMARY KEY, salt BLOB, hash BLOB, wallet TEXT UNIQUE);
  CREATE TABLE IF NOT EXISTS sessions (hash TEXT PRIMARY KEY, name TEXT, ends INTEGER, key TEXT);
  CREATE TABLE IF NOT EXISTS markets (id TEXT PRIMARY KEY, market INTEGER UNIQUE, title TEXT);
  CREATE TABLE IF NOT EXISTS events (id TEXT PRIMARY KEY, type TEXT, wallet TEXT, market INTEGER,
    cash INTEGER, yes INTEGER, no INTEGER, result TEXT);
  CREATE INDEX IF NOT EXISTS events_of_wallet ON events (wallet, market);
  CREATE INDEX IF NOT EXISTS results ON events (market) WHERE result IS NOT NULL;`);

export const secret = (file) => readFileSync(file, 'utf8').trim();

/** Returns a secret that is made at the first start. */
export function ownSecret(file) {
  if (!existsSync(file)) writeFileSync(file, randomBytes(32).toString('hex'), { flush: true });
  return secret(file);
}

/** An error whose message is for the user. */
export class Refusal extends Error {
  constructor(status, message) {
    super(message);
    this.httpStatus = status;
  }
}

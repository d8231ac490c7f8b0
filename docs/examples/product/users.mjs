// The product's own login. The exchange knows nothing of it: it sees one wallet for each user.
import { createHmac, hash, randomBytes, scrypt, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import { privateKeyToAccount } from 'viem/accounts';
import { database, ownSecret, Refusal } from './store.mjs';

const SESSION_MS = 12 * 3_600_000;
const hashed = (password, salt) => promisify(scrypt)(String(password), salt, 32);

// All wallets follow from this seed, so whoever has the file has every user's money.
const seed = ownSecret('wallets.seed');
export const walletOf = (name) => privateKeyToAccount(`0x${createHmac('sha256', seed).update(name).digest('hex')}`);

export async function signUp({ name, password }) {
  if (typeof name !== 'string' || !/^[a-z0-9]{1,30}$/.test(name))
    throw new Refusal(400, 'A name has up to 30 small letters and digits.');
  if (typeof password !== 'string' || password.length < 10)
    throw new Refusal(400, 'A password has at least 10 characters.');
  const salt = randomBytes(16);
  const row = [name, salt, await hashed(password, salt), walletOf(name).address];
  if (!database.prepare('INSERT OR IGNORE INTO users VALUES (?, ?, ?, ?)').run(...row).changes)
    throw new Refusal(409, 'That name is taken.');
}

/** Returns the token of a new session. */
export async function logIn({ name, password }) {
  const user = database.prepare('SELECT * FROM users WHERE name = ?').get(String(name));
  if (!user || !timingSafeEqual(user.hash, await hashed(password, user.salt)))
    throw new Refusal(401, 'The name or the password is wrong.');
  const token = randomBytes(32).toString('hex');
  const row = [hash('sha256', token), name, Date.now() + SESSION_MS];
  database.prepare('INSERT INTO sessions VALUES (?, ?, ?, NULL)').run(...row);
  return token;
}

export function sessionOf(token = '') {
  const query = 'SELECT sessions.*, wallet FROM sessions JOIN users USING (name) WHERE sessions.hash = ? AND ends > ?';
  const session = database.prepare(query).get(hash('sha256', token), Date.now());
  if (!session) throw new Refusal(401, 'Log in first.');
  return { ...session, key: JSON.parse(session.key) };
}

/** Keeps the API key with which the session's page trades. */
export function keepKey(session, key) {
  database.prepare('UPDATE sessions SET key = ? WHERE hash = ?').run(JSON.stringify(key), session.hash);
}

if (!database.prepare("SELECT 1 FROM users WHERE name = 'admin'").get())
  await signUp({ name: 'admin', password: ownSecret('admin.password') });

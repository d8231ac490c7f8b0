// The backend of the benchmark `onboarding`. It reads its job from standard input, and runs in the client's package.
import { json } from 'node:stream/consumers';
import { Client } from 'quorumbook';
import { privateKeyToAccount } from 'viem/accounts';

const { url, token: backendToken, keys, atOnce } = await json(process.stdin);
const result = { seconds: [], transactions: [], requests: 0, refusals: {} };
const accounts = new Set();
const refuse = (what) => (result.refusals[what] = (result.refusals[what] ?? 0) + 1);

// The client repeats a refused request by itself, so they are counted below it.
const realFetch = fetch;
globalThis.fetch = async (address, options) => {
  result.requests++;
  const response = await realFetch(address, options).catch((error) => {
    refuse(`${address.pathname} no answer`);
    throw error;
  });
  if (!response.ok) refuse(`${address.pathname} ${(await response.clone().json()).code}`);
  return response;
};

const [waiting, began] = [keys.entries(), performance.now()];
async function work() {
  for (const [number, key] of waiting) {
    const user = { ip: `2001:db8:${number.toString(16)}::1`, country: 'NZ' };
    const terms = { signer: privateKeyToAccount(key), deposit: '25', budget: '500' };
    const { account, deposit } = await new Client({ url, backendToken, user }).onboard(terms);
    accounts.add(account);
    if (deposit.transaction) result.transactions.push(deposit.transaction);
    const count = result.seconds.push((performance.now() - began) / 1_000);
    if (count % 250 === 0) console.error(`${count} users after ${result.seconds.at(-1).toFixed(0)} s`);
  }
}
await Promise.all(Array.from({ length: atOnce }, work));
console.log(JSON.stringify({ ...result, accounts: accounts.size }));

// A backend onboards wallets of viem, each of which holds 100 USDC. Arguments: URL TOKEN KEY KEY KEY.
import assert from 'node:assert/strict';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiError, Client, type Onboarded, type Signer } from 'quorumbook';
import { createWalletClient, http } from 'viem';
import { privateKeyToAccount } from 'viem/accounts';

const [url, backendToken, ...secrets] = process.argv.slice(2);
const [first, second, third] = secrets.map((secret) => privateKeyToAccount(secret as `0x${string}`));
const user = { ip: '198.51.100.7', country: 'NZ' };
const backend = new Client({ url, backendToken, user, retries: 0 });
const terms = { deposit: '25', budget: '500', acceptTerms: '1' };
const cashOf = async ({ key }: Onboarded) => Number((await new Client({ url, key }).get('/v1/balances')).cash);
const realFetch = fetch;

let signed: string[] = [];
const onlyTypedData: Signer = {
  address: first.address,
  signTypedData: (typed) => (signed.push(typed.primaryType), first.signTypedData(typed)),
};

// Blocks and terms judge the user.
const abroad = new Client({ url, backendToken, user: { ip: '192.0.2.9' } });
await assert.rejects(abroad.onboard({ signer: first, ...terms }), { code: 'network_blocked' });
await assert.rejects(backend.onboard({ signer: second, deposit: '25', budget: '5' }), { code: 'terms_not_accepted' });
await assert.rejects(backend.onboard({ signer: first, budget: '5' }), { code: 'account_missing' });
const impostor = new Client({ url, backendToken: `backend_${'0'.repeat(64)}`, user });
await assert.rejects(impostor.onboard({ signer: first, ...terms }), { code: 'backend_invalid' });
await assert.rejects(impostor.stream(), { code: 'backend_invalid' });

// Nothing is signed that the server has changed.
async function refusesLie(path: string, lie: (answer: any) => void, unsigned: string): Promise<void> {
  globalThis.fetch = async (address, options) => {
    const response = await realFetch(address, options);
    if (!String(address).endsWith(path)) return response;
    const answer = await response.json();
    lie(answer);
    return Response.json(answer);
  };
  signed = [];
  const attempt = backend.onboard({ signer: onlyTypedData, ...terms, mayWithdraw: false });
  await assert.rejects(attempt, { code: 'not_as_asked' });
  assert.ok(!signed.includes(unsigned), signed.join());
  globalThis.fetch = realFetch;
}
await refusesLie('/challenge', (answer) => (answer.message = `other.${answer.message}`), 'Login');
for (const change of [{ value: '99000000' }, { to: second.address }, { nonce: `0x${'1'.repeat(64)}` }])
  await refusesLie(
    '/relays/prepare',
    (one) => Object.assign(one.typed_data.message, change),
    'ReceiveWithAuthorization',
  );
for (const change of [{ budgetUsdc: '501' }, { rights: 'withdraw' }, { periodSeconds: '1' }])
  await refusesLie('/approvals/prepare', (one) => Object.assign(one.typed_data.message, change), 'Approval');

// The attempts above have paid. A repeat signs only what is missing, and another name tops up.
signed = [];
const done = await backend.onboard({ signer: onlyTypedData, ...terms });
assert.deepEqual([signed, done.deposit, await cashOf(done)], [['Login', 'Approval'], { transaction: null }, 25]);
signed = [];
const more = await backend.onboard({ signer: onlyTypedData, ...terms, deposit: '10.5', depositId: 'second' });
assert.deepEqual([signed, await cashOf(more)], [['Login', 'ReceiveWithAuthorization'], 35.5]);
assert.equal(more.account, done.account);

// Limits that the user has lowered stay, unless the call says otherwise.
const trader = new Client({ url, backendToken, user, key: done.key });
await trader.patch('/v1/budget', { body: { budget: '20' } });
const budgetAfter = async (replaceApproval: boolean) =>
  Number((await backend.onboard({ signer: first, budget: '500', replaceApproval })).approval.budget);
assert.deepEqual([await budgetAfter(false), await budgetAfter(true)], [20, 500]);

// An approval that allows more than the call, or that the user has ended, is neither used nor replaced.
for (const narrower of [{ budget: '50' }, { budget: '500', mayWithdraw: false }])
  await assert.rejects(backend.onboard({ signer: first, ...narrower }), { code: 'approval_wider' });
const owner = await backend.logIn(onlyTypedData);
await owner.delete('/v1/approvals/{slot}', { path: { slot: 0 } });
const unpaid = backend.onboard({ signer: first, ...terms, depositId: 'never' });
await assert.rejects(unpaid, { code: 'approval_ended', status: 'rejected' });
await backend.onboard({ signer: first, budget: '500', replaceApproval: true });

// No error says that nothing has happened once the deposit is paid.
const wrongKey = backend.onboard({ signer: first, ...terms, key: { networks: ['office'] } });
await assert.rejects(wrongKey, { status: 'unknown' });

// A backend's idle connection ends by itself, and the next command opens another.
const sockets: Socket[] = [];
const noteSocket = (message: any) => void sockets.push(message.socket);
subscribe('net.client.socket', noteSocket);
await trader.delete('/v1/orders');
unsubscribe('net.client.socket', noteSocket);
assert.equal(sockets.length, 1);
while (!sockets[0].destroyed) await sleep(200);
assert.equal((await trader.delete('/v1/orders')).is_ordered, true);

// The repeat of a top-up that was paid also returns only once that is credited.
const paid = new AbortController();
globalThis.fetch = async (address, options) => {
  if (String(address).endsWith('/v1/wallet')) paid.abort('paid');
  return realFetch(address, options);
};
const topUp = { signer: first, ...terms, deposit: '5', depositId: 'third' };
await assert.rejects(backend.onboard({ ...topUp, signal: paid.signal }));
globalThis.fetch = realFetch;
assert.equal(await cashOf(await backend.onboard(topUp)), 40.5);

// The wallet's login withdraws.
await owner.post('/v1/withdrawals', { body: { amount: '10' } });
assert.ok((await cashOf(done)) <= 30.5);
await owner.post('/v1/logout');
await assert.rejects(owner.get('/v1/balances'), { status: 'rejected' });

// The answer of each write is lost once, and the call ends there.
const lost = new Set<string>();
let result: Onboarded | undefined;
while (!result) {
  const ending = new AbortController();
  globalThis.fetch = async (address, options) => {
    const response = await realFetch(address, options);
    const path = new URL(String(address)).pathname;
    if (options?.method !== 'POST' || lost.has(path) || path === '/v1/logout') return response;
    lost.add(path);
    ending.abort('lost');
    throw new Error('lost');
  };
  result = await backend.onboard({ signer: second, ...terms, signal: ending.signal }).catch((error) => {
    assert.equal(error instanceof ApiError ? error.code : error, 'lost');
    return undefined;
  });
}
globalThis.fetch = realFetch;
assert.ok(['/v1/login', '/v1/relays', '/v1/approvals', '/v1/api-keys'].every((path) => lost.has(path)));
assert.equal(await cashOf(result), 25);

// A wallet client fits too, also without a backend, and two calls at once pay once.
const signer = createWalletClient({ account: third, transport: http(url) });
const both = await Promise.allSettled([backend.onboard({ signer, ...terms }), backend.onboard({ signer, ...terms })]);
assert.ok(both.some(({ status }) => status === 'fulfilled'));
assert.equal(await cashOf(await new Client({ url }).onboard({ signer, budget: '500' })), 25);

// `node test-usdc.mjs ADDRESS` sends 100 test USDC to a wallet. It works only on a development chain.
import { randomBytes } from 'node:crypto';
import { Client } from 'quorumbook';
import { encodeFunctionData, erc20Abi } from 'viem';

const exchange = new Client({ url: process.env.EXCHANGE_URL ?? 'http://127.0.0.1:7500' });
const wallet = randomBytes(16).toString('hex');
const ask = async (method, ...params) =>
  (await exchange.post('/v1/test-wallet', { body: { wallet, method, params } })).result;

const [from] = await ask('eth_requestAccounts');
const data = encodeFunctionData({ abi: erc20Abi, functionName: 'transfer', args: [process.argv[2], 100_000_000n] });
console.log(await ask('eth_sendTransaction', { from, to: (await exchange.get('/v1/status')).vault.usdc, data }));

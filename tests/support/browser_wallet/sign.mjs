// Signs as MetaMask does: reads typed data as JSON, which a page has passed on, and prints the signature.
// Usage: node sign.mjs PRIVATE_KEY_AS_HEX < typed-data.json
import { readFileSync } from 'node:fs';
import { SignTypedDataVersion, signTypedData } from '@metamask/eth-sig-util';

const data = JSON.parse(readFileSync(0, 'utf8'));
const privateKey = Buffer.from(process.argv[2], 'hex');
console.log(signTypedData({ privateKey, data, version: SignTypedDataVersion.V4 }));

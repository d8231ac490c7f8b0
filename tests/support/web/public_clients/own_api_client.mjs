// Places an order and follows a book with Node's own fetch and WebSocket.
// Arguments: the server's address, a market, an order. Input: an API key's id and secret.

import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';

const [url, market, order] = process.argv.slice(2);
const [key, secret] = readFileSync(0, 'utf8').trim().split(' ');
const now = `${Date.now()}`;
const signature = createHmac('sha256', secret).update(`${now}POST/v1/orders${order}`).digest('hex');
const answer = await fetch(`${url}/v1/orders`, {
  method: 'POST',
  headers: { 'Content-Type': 'application/json', 'X-API-Key': key, 'X-Timestamp': now, 'X-Signature': signature },
  body: new Blob([order]).stream(),
  duplex: 'half',
});
console.log(await answer.text());

const socket = new WebSocket(`${url.replace('http', 'ws')}/v1/stream`);
socket.onopen = () => socket.send(JSON.stringify({ op: 'subscribe', channel: 'book', market: Number(market) }));
socket.onmessage = ({ data }) => {
  if (JSON.parse(data).type === 'heartbeat') return;
  console.log(data);
  socket.close(4000);
};
socket.onclose = ({ wasClean }) => process.exit(wasClean ? 0 : 1);

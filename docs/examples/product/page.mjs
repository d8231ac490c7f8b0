// The page gets its user's API key from the backend, and then talks to the exchange directly.
import { Client } from './quorumbook.js';

const $ = (id) => document.getElementById(id);
const show = (text) => ($('status').textContent = text);

async function backend(path, input) {
  const request = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(input) };
  const response = await fetch(`/api/${path}`, input && request);
  const answer = await response.json();
  if (!response.ok) throw new Error(answer.message);
  return answer;
}

/** Runs one submission of a form at a time, and shows its result or its error. */
function onSubmit(form, work) {
  form.onsubmit = async (event) => {
    event.preventDefault();
    const input = Object.fromEntries(new FormData(form));
    form.inert = true;
    show('Please wait…');
    show((await work(input, event.submitter).catch((error) => error.message)) ?? '');
    form.inert = false;
  };
}

const { exchange: url, markets } = await backend('markets');
const me = await backend('me').catch(() => null);
const exchange = new Client({ url, key: me?.key ?? undefined });

$('login').hidden = Boolean(me);
onSubmit($('login'), (input, button) => backend(button.value, input).then(() => location.reload()));

$('admin').hidden = me?.name !== 'admin';
onSubmit($('listing'), (input) =>
  backend('markets', { ...input, closes: `${input.closes}:00Z` }).then(() => location.reload()),
);
onSubmit($('result'), async (input) => {
  const { id } = await backend('results', input);
  return id ? `A second person must run: quorumbook confirm ${id}` : 'That result is confirmed.';
});

if (me && me.name !== 'admin') {
  $('wallet').textContent = me.wallet;
  $('start').hidden = Boolean(me.key);
  const terms = await exchange.get('/v1/terms').catch(() => null); // An exchange without terms answers 404.
  $('terms').hidden = !terms || Boolean(terms.accepted_at);
  $('terms-text').textContent = terms?.text;
  $('deposit').elements.terms.value = terms?.version;
  onSubmit($('deposit'), async ({ amount, terms, renew }, button) => {
    // The ID outlasts a failure and a reload, so that trying again does not deposit twice.
    const deposit = button.value === 'deposit' && { amount, id: (sessionStorage.deposit ??= crypto.randomUUID()) };
    await backend('start', { ...deposit, terms, renew });
    if (deposit) delete sessionStorage.deposit;
    location.reload();
  });
  $('account').hidden = false;
  setInterval(async () => ($('recorded').textContent = (await backend('me')).records.cash), 1_000);
}

const stream = await exchange.stream({ onError: (error) => show(error.message) });

if (me?.key)
  await stream.subscribe({ channel: 'account' }, ({ balances, events = [] }) => {
    $('cash').textContent = balances.cash;
    for (const event of events) {
      const line = document.createElement('li');
      if (event.kind === 'order_filled') line.append(`You bought ${event.shares} ${event.outcome} at ${event.price}.`);
      if (event.kind === 'payout') line.append(`You were paid ${event.amount} USDC.`);
      if (line.textContent) $('news').append(line);
    }
  });

for (const { market, title, result } of markets) {
  const form = $('market').content.firstElementChild.cloneNode(true);
  form.querySelector('h3').textContent = result ? `${title} The result: ${result}` : title;
  $('markets').append(form);
  onSubmit(form, async ({ shares }, { name: outcome, value: price }) => {
    const body = { market, side: 'buy', outcome, price, shares, time_in_force: 'ioc' };
    const { filled } = await exchange.post('/v1/orders', { body });
    return filled === '0' ? 'The price has moved. Try again.' : '';
  });
  await stream.subscribe({ channel: 'tickers', market }, ({ data }) => {
    for (const { state, bid, ask } of data)
      for (const [outcome, price] of Object.entries({ yes: ask, no: bid && (1 - bid).toFixed(4) }))
        Object.assign(form.elements[outcome], {
          value: price,
          textContent: price ? `Buy ${outcome} at ${Number(price)}` : `No offer for ${outcome}`,
          disabled: !(me?.key && price && state === 'open'),
        });
  });
}

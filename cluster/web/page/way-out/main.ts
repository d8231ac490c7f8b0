// Leads an owner out of a vault, with only a browser wallet. Nothing here may need the exchange or another host.
import { html, render, type TemplateResult } from 'lit';
import { type Holdings, readHoldings } from './holdings';
import { ADDRESS, linked, linkedPlace, linkTo, networkName, USUAL_CHAIN } from './place';
import { fetchProofs, type Proofs, readProofs, type Wanted } from './proofs';
import { accountOf, send, troubleWords } from './sending';
import { nextStep, type Step } from './steps';
import { hexOf, Vault } from './vault';
import { holdingsView, paragraphs, placeView, proofsHelp, vaultNews } from './views';
import { ask, findWallets, offerChain, requireChain, Trouble, type Wallet, wallets } from './wallet';
import { Withdrawals } from './withdrawals';
import { language, LANGUAGES, msg, str, useLanguage } from './words';

/** What the page knows about one address of the wallet. */
interface Owner {
  address: string;
  account: bigint;
  search: Withdrawals;
  hasEther?: boolean;
  wanted?: Wanted;
  proofs?: Proofs;
  held?: Holdings;
}

const place = linkedPlace();
let vault: Vault | undefined;
let owner: Owner | undefined;
/** The work that goes on, which the user can stop waiting for. */
let work: { text: string; stop: AbortController } | undefined;
let [trouble, news] = ['', ''];

/** Does one thing at a time, and shows why it has failed. */
async function attempt(action: (stop: AbortSignal) => Promise<void>): Promise<void> {
  work?.stop.abort();
  const own = (work = { text: msg('Reading the vault…'), stop: new AbortController() });
  [trouble, news] = ['', ''];
  draw();
  const failure = await action(own.stop.signal).then(() => '', troubleWords);
  if (work !== own) return;
  [work, trouble] = [undefined, failure];
  draw();
}

function tell(text: string): void {
  work!.text = text;
  draw();
}

const connect = ({ provider }: Wallet): Promise<void> =>
  attempt(async (stop) => {
    tell(msg('Confirm in your wallet'));
    await provider.request({ method: 'eth_requestAccounts' });
    await offerChain(provider, place!.chain);
    await requireChain(provider, place!.chain);
    const found = new Vault(provider, place!);
    await found.checkCode();
    vault = found;
    for (const change of ['accountsChanged', 'chainChanged']) provider.on?.(change, () => void attempt(read));
    await read(stop);
  });

async function read(stop: AbortSignal): Promise<void> {
  const from = vault!;
  if (owner) owner.held = undefined; // an outdated step must not be offered if this fails
  await requireChain(from.provider, from.place.chain);
  const address = await accountOf(from);
  const account = await from.read('accountOf', address);
  if (stop.aborted) return;
  if (owner?.address !== address || owner.account !== account)
    owner = { address, account, search: new Withdrawals(from, account) };
  const own = owner;
  if (!account)
    throw new Trouble(
      msg('The vault has no account for this address. Select the one that you traded with in your wallet.'),
    );
  own.hasEther = Number(await ask(from.provider, 'eth_getBalance', address, 'latest')) > 0;
  let held = await readHoldings(from, account, own.search, own.proofs);
  try {
    if (held.lacksProofs) {
      own.wanted = { place: from.place, account, root: hexOf(await from.read<Uint8Array>('root')) };
      own.proofs = await fetchProofs(own.wanted);
      if (own.proofs) held = await readHoldings(from, account, own.search, own.proofs);
    }
  } finally {
    if (!stop.aborted) own.held = held; // after false proofs on the host, the user can choose a file
  }
}

const pick = ({ target }: Event): Promise<void> =>
  attempt(async (stop) => {
    const [input, own] = [target as HTMLInputElement, owner!];
    const text = await input.files?.[0]?.text();
    input.value = '';
    if (text === undefined) return;
    own.proofs = readProofs(text, own.wanted!);
    await read(stop);
  });

const take = ({ kind, transactions = [] }: Step): Promise<void> =>
  attempt(async (stop) => {
    const { address } = owner!;
    try {
      for (const [at, one] of transactions.entries()) {
        if (stop.aborted) return;
        const count = transactions.length > 1 ? ` (${at + 1}/${transactions.length})` : '';
        tell(msg('Confirm in your wallet') + count);
        await send(vault!, address, one, (words) => tell(words + count), stop);
      }
      if (!stop.aborted && (kind === 'claim' || kind === 'escape')) news = msg('The vault has paid your wallet.');
    } finally {
      if (!stop.aborted) await read(stop);
    }
  });

const lookAgain = (): Promise<void> =>
  attempt(async (stop) => {
    if (!vault) return;
    await offerChain(vault.provider, vault.place.chain);
    await read(stop);
  });

function openVault(event: SubmitEvent): void {
  event.preventDefault();
  const entered = new FormData(event.target as HTMLFormElement);
  const [address, chain] = [String(entered.get('vault')).trim(), Number(entered.get('chain'))];
  if (ADDRESS.test(address)) location.hash = linkTo({ chain, vault: address });
  else trouble = msg('An address is 0x and 40 digits or letters.');
  draw();
}

const placeForm = (): TemplateResult =>
  html`<form class="next" @submit=${openVault}>
    <h2>${msg('Which vault has your money?')}</h2>
    <p>
      ${msg('The exchange’s portfolio shows its address. It is also where your deposits went, in your wallet’s history.')}
    </p>
    <label>${msg('Address of the vault')}<input name="vault" autocomplete="off" spellcheck="false" required /></label>
    <label>
      ${str`Chain ID (${USUAL_CHAIN} is ${networkName(USUAL_CHAIN)})`}
      <input name="chain" inputmode="numeric" pattern="[1-9][0-9]{0,14}" value=${USUAL_CHAIN} required />
    </label>
    <button class="main">${msg('Continue')}</button>
    <p role="alert">${trouble}</p>
  </form>`;

function connectView(): TemplateResult {
  const found = wallets();
  return html`<h2>${msg('Connect the wallet that you traded with')}</h2>
    ${found.map(
      (one) =>
        html`<button class="main" ?disabled=${Boolean(work)} @click=${() => connect(one)}>
          ${one.name || msg('Browser wallet')}
        </button>`,
    )}
    ${found.length ? '' : html`<p>${msg('This browser has no wallet. On a phone, open this page in your wallet app’s browser. For a page on your disk, allow the wallet’s extension to access files.')}</p>`}
    <small
      >${msg('If you used a passkey, first enter your recovery words into a wallet app. Never enter them into a web page.')}</small
    >`;
}

function stepView(own: Owner, held: Holdings): TemplateResult {
  const step = nextStep(held, vault!.revision);
  const count = step.transactions?.length ?? 0;
  const fee = own.hasEther
    ? str`Transactions to confirm: ${count}. Each costs a small fee in ETH.`
    : str`This needs a little ETH on ${networkName(place!.chain)} for the fee, and your wallet has none.`;
  return html`<h2>${step.title}</h2>
    ${paragraphs(step.lines)} ${step.kind === 'proofs' ? proofsHelp(own.wanted!, pick) : ''}
    ${step.button ? html`<button class=${step.isOptional ? '' : 'main'} ?disabled=${Boolean(work) || !count} @click=${() => take(step)}>${step.button}</button>` : ''}
    ${count ? html`<small>${fee}</small>` : ''}
    ${held.areAllFound ? '' : html`<p>${msg('Older withdrawals may be missing. Each check searches further back.')}</p>`}`;
}

function vaultView(): TemplateResult {
  const held = owner?.held;
  return html`${placeView(place!, owner?.address ?? '')} ${held ? vaultNews(held, place!) : ''}
    <section class="next">
      <p class="news" role="status">${news}</p>
      ${held ? stepView(owner!, held) : vault ? '' : connectView()}
      <p role="status">${work?.text}</p>
      <p role="alert">${trouble}</p>
      ${vault || work ? html`<button @click=${lookAgain}>${work ? msg('Stop waiting') : msg('Check again')}</button>` : ''}
    </section>
    ${held ? holdingsView(held) : ''}`;
}

function changeLanguage({ target }: Event): void {
  useLanguage([(target as HTMLSelectElement).value]);
  [trouble, news] = ['', ''];
  draw();
}

function draw(): void {
  document.title = msg('Take your money out of the vault');
  const page = html`<h1>${document.title}</h1>
    ${place ? vaultView() : placeForm()}
    <footer>
      <p>
        ${msg('This page works without the exchange. It never asks for a token approval or for your recovery words.')}
      </p>
      <select aria-label=${msg('Language')} @change=${changeLanguage}>
        ${Object.entries(LANGUAGES).map(([tag, name]) => html`<option value=${tag} ?selected=${tag === language}>${name}</option>`)}
      </select>
    </footer>`;
  render(page, document.querySelector('main')!);
}

useLanguage([linked('lang'), ...navigator.languages]);
addEventListener('hashchange', () => location.reload());
findWallets(draw);
draw();

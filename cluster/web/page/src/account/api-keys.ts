// The keys with which programs use an account. Those of agents are on the agents' page.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { repeat } from 'lit/directives/repeat.js';
import { ActingView } from '../parts/acting-view';
import { askFirst } from '../parts/confirmation';
import { Loading } from '../parts/loading';
import { Failure, get, post, remove, getShared } from '../state/api';
import { now } from '../state/clock';
import type { Schemas } from '../state/contract';
import { date, playCurrency, shortTime } from '../text/numbers';
import { firstProgram, firstProgramWords, referenceLink } from './first-program';
import { titleOf } from '../text/market-words';

type Key = Schemas['KeyView'];

const PATH = '/v1/api-keys';
const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
/** In days. The first is proposed. */
const LENGTHS = [
  [30, msg('30 days')],
  [1, msg('One day')],
  [365, msg('One year')],
  [0, msg('Until it is revoked')],
] as const;

const nameOf = ({ label, id }: Key): string => label || id;

function endWords({ expires_at: end }: Key): string {
  if (!end) return msg('Never expires');
  return end > now() ? msg(str`Expires ${shortTime(end)}`) : msg(str`Expired ${shortTime(end)}`);
}

function useWords({ last_used_at: used }: Key): string {
  if (used === undefined) return msg('Its last use cannot be read at the moment');
  return used ? msg(str`Last used ${shortTime(used)}`) : msg('No use is recorded');
}

@customElement('api-keys')
export class ApiKeys extends ActingView {
  /** Its secret is kept only in memory. */
  @state() private made?: Schemas['NewKey'];
  @state() private isFormOpen = false;
  @state() private copied = '';
  /** An event that trades, for the first order. */
  readonly #example = new Loading(async () =>
    (await getShared('/v1/cards?limit=20', 5)).data.find(
      ({ series, markets }) => !series && markets[0]?.state === 'open',
    ),
  );
  readonly #keys = new Loading(() => get(PATH));

  protected override firstUpdated(): void {
    void this.#keys.start();
  }

  protected override render(): TemplateResult {
    const opener = (): TemplateResult => this.button(msg('New API key'), async () => (this.isFormOpen = true));
    return html`<h2>${msg('API keys')}</h2>
      <p>${msg('A key lets a program use your account. Revoke any key that you do not know.')} ${referenceLink()}</p>
      ${this.#keys.show(({ data }) => this.#list(data), 1)}
      ${this.made ? this.#secret(this.made) : this.isFormOpen ? this.#form() : opener()} ${this.alert()}`;
  }

  #list(keys: Key[]): TemplateResult {
    if (!keys.length) return html`<p class="soft">${msg('You have no API keys.')}</p>`;
    return html`<ul class="record">
      ${repeat(
        keys,
        ({ id }) => id,
        (key) =>
          html`<li class="with-button">
            <p>
              <b><bdi>${nameOf(key)}</bdi></b> ${key.label && html`<code>${key.id}</code>`}<br />
              <small>
                ${key.scopes.includes('trade') ? msg('Reads and trades') : msg('Only reads')} ·
                ${msg(str`Made ${date(key.created_at)}`)} · ${endWords(key)}
              </small>
              <br /><small><b>${useWords(key)}</b></small>
            </p>
            ${this.button(msg('Revoke'), () => this.#revoke(key))}
          </li>`,
      )}
    </ul>`;
  }

  #form(): TemplateResult {
    return html`<form class="stack" @submit=${this.act(() => this.#make())}>
      <label for="key-label"><b>${msg('Name of the key')}</b></label>
      <input type="text" id="key-label" required maxlength="100" autocomplete="off" />
      <label for="key-days"><b>${msg('How long it works')}</b></label>
      <select id="key-days">
        ${LENGTHS.map(([days, name]) => html`<option value=${days}>${name}</option>`)}
      </select>
      <label class="option"
        ><input type="checkbox" id="key-trades" /><span
          ><b>${msg('Allow it to trade')}</b><br /><small
            >${playCurrency ? '' : msg('It can also send your cash to your own wallet.')}
            ${msg('Whoever has it could lose your cash. An agent can lose only what you give it.')}</small
          ></span
        ></label
      >
      <button class="main" ?disabled=${this.isBusy}>${msg('Make the key')}</button>
      ${this.button(msg('Cancel'), async () => (this.isFormOpen = false))}
    </form>`;
  }

  #secret({ key, secret }: Schemas['NewKey']): TemplateResult {
    const text = `${key.id}:${secret}`;
    const card = key.scopes.includes('trade') ? this.#example.value : undefined;
    const program = firstProgram(text, card?.markets[0]!.id);
    const copier = (id: string, name: string, value: string): TemplateResult => {
      const copy = (): void => {
        // Without a clipboard, the user copies what is selected.
        if (id === 'key-secret') this.field(id).select();
        else getSelection()?.selectAllChildren(this.field(id));
        navigator.clipboard?.writeText(value).then(
          () => (this.copied = id),
          () => undefined,
        );
      };
      return html`<button type="button" @click=${copy}>${this.copied === id ? `✓ ${msg('Copied')}` : name}</button>`;
    };
    return html`<p role="status"><b>${msg('This key is shown only this once.')}</b></p>
      <p class="with-button">
        <input type="text" id="key-secret" readonly aria-label=${msg('Key to copy')} .value=${text} />
        ${copier('key-secret', msg('Copy'), text)}
      </p>
      <p>${firstProgramWords(card && titleOf(card))}</p>
      <pre id="first-program">${program}</pre>
      ${copier('first-program', msg('Copy the lines'), program)}
      ${this.button(msg('I have saved it'), async () => (this.made = undefined))}`;
  }

  async #make(): Promise<void> {
    const days = Number(this.field('key-days').value);
    await this.#example.start(); // first, so that the lines do not change while they are read
    try {
      this.made = await post(PATH, {
        label: this.field('key-label').value.trim(),
        scopes: this.field('key-trades').checked ? ['read', 'trade'] : ['read'],
        expires_at: days ? Math.round(now()) + days * DAY_MS : null,
      });
      [this.isFormOpen, this.copied] = [false, ''];
    } catch (error) {
      // Waiting a moment does not help against the quotas of keys.
      if (error instanceof Failure && error.code === 'too_many_requests' && error.retryAfterMs > MINUTE_MS)
        throw new Error(msg('You have too many API keys, or have made too many today.'));
      throw error;
    } finally {
      void this.#keys.refresh(); // after a lost answer, the key may exist
    }
  }

  async #revoke(key: Key): Promise<void> {
    const question = {
      title: msg(str`Revoke ${nameOf(key)}?`),
      effect: `${msg('The program that uses it stops working.')} ${key.slot ? msg('If its budget has no other key, its orders are cancelled.') : msg('Its open orders stay until you cancel them.')}`,
      action: msg('Revoke the key'),
    };
    if (!(await askFirst(question))) return;
    await remove(`${PATH}/${key.id}`).finally(() => this.#keys.refresh());
    if (this.made?.key.id === key.id) this.made = undefined;
  }
}

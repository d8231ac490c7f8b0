// Gives the code of an event's card for a site, and the address of its overlay for a stream.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { get } from '../state/api';
import { exchange } from '../state/exchange';
import { language } from '../text/language';
import { Loading } from './loading';
import { View } from './view';

/** The sharer's code; empty without one. */
async function ownReferral(): Promise<string> {
  if (!exchange.session?.account) return '';
  const { referral_link: link } = await get('/v1/rewards/me');
  return (link && new URL(link).searchParams.get('ref')) || '';
}

const attribute = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

@customElement('embed-dialog')
export class EmbedDialog extends View {
  /** Of an event or a series. */
  path = '';
  name = '';
  market = 0;
  @state() private copied = '';
  readonly #referral = new Loading(ownReferral);

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
    void this.#referral.start();
  }

  #address(form: 'embed' | 'overlay', referral: string): string {
    const address = new URL(`/${form}${this.path}`, location.origin);
    address.search = String(
      new URLSearchParams({
        ...(this.market && { market: String(this.market) }),
        lang: language,
        ...(referral && { ref: referral }),
      }),
    );
    return address.href;
  }

  #field(id: string, label: string, value: string): TemplateResult {
    const copy = async (): Promise<void> => {
      this.querySelector<HTMLInputElement>(`#${id}`)!.select(); // plain http has no clipboard
      await navigator.clipboard?.writeText(value).then(
        () => (this.copied = id),
        () => undefined,
      );
    };
    return html`<div>
      <label for=${id}>${label}</label>
      <div class="referral-link">
        <input id=${id} type="text" readonly .value=${value} />
        <button @click=${copy}>${this.copied === id ? `✓ ${msg('Copied')}` : msg('Copy')}</button>
      </div>
    </div>`;
  }

  readonly #fields = (referral: string): TemplateResult => {
    const [card, title] = [attribute(this.#address('embed', referral)), attribute(this.name)];
    const code = `<iframe src="${card}" title="${title}" width="400" height="220" style="border:0;max-width:100%" loading="lazy"></iframe>`;
    return html`${this.#field('embed-code', msg('A live card for your site'), code)}
    ${this.#field('overlay-address', msg('A transparent overlay for your stream'), this.#address('overlay', referral))}
    ${referral && html`<small>${msg('Both contain your referral link.')}</small>`}`;
  };

  protected override render(): TemplateResult {
    return html`<dialog class="panel" aria-labelledby="embed-title" @close=${() => this.remove()}>
      <div class="stack">
        <h2 id="embed-title">${msg('Embed')}</h2>
        ${this.#referral.show(this.#fields, 2)}
        <button @click=${() => this.querySelector('dialog')!.close()}>${msg('Close')}</button>
      </div>
    </dialog>`;
  }
}

export const offerEmbeds = (path: string, name: string, market: number): void =>
  document.body.append(Object.assign(new EmbedDialog(), { path, name, market }));

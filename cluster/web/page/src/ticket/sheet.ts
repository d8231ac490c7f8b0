// On phones the ticket is a sheet from below. It is no popover: Safari before 17 has none, and a dialog would close it.
import type { LitElement, ReactiveController } from 'lit';
import { addLayer } from '../frame/history';
import { shieldLastTap } from '../parts/double-tap';

const BEHIND = '.top, .bottom, demo-strip, .split > div, .buy';
const phone = matchMedia('(max-width: 759px)');

export class Sheet implements ReactiveController {
  isOpen = false;
  #opener?: HTMLElement;

  constructor(
    private readonly host: LitElement,
    private readonly closed: () => void,
  ) {
    host.addController(this);
  }

  /** On wider screens, the ticket is always there. */
  get isTicketShown(): boolean {
    return this.isOpen || !phone.matches;
  }

  hostConnected(): void {
    addEventListener('keydown', this.#escape);
    phone.addEventListener('change', this.close);
  }

  hostDisconnected(): void {
    removeEventListener('keydown', this.#escape);
    phone.removeEventListener('change', this.close);
    this.#set(false);
  }

  open(): void {
    if (!this.host.isConnected) return;
    if (!this.isOpen) this.#opener = document.activeElement as HTMLElement;
    if (!this.isOpen && phone.matches) {
      addLayer({ isOpen: () => this.isOpen, close: this.close });
      shieldLastTap();
    }
    this.#set(phone.matches);
    void this.host.updateComplete.then(() =>
      this.host.querySelector<HTMLElement>(this.isOpen ? '#ticket' : '#amount')?.focus(),
    );
  }

  readonly close = (): void => {
    if (!this.isOpen) return;
    this.#set(false);
    this.#opener?.focus({ preventScroll: true });
    if (phone.matches) this.closed();
  };

  readonly #escape = ({ key }: KeyboardEvent): void => {
    if (key === 'Escape' && !document.querySelector('dialog[open]')) this.close();
  };

  #set(isOpen: boolean): void {
    this.isOpen = isOpen;
    document.querySelectorAll(BEHIND).forEach((part) => part.toggleAttribute('inert', isOpen));
    this.host.requestUpdate();
  }
}

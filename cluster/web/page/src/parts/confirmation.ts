// The question before an action that cannot be undone.
import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { View } from './view';

/** The dialog may open under the finger, and the second half of a double tap must not answer it. */
const READING_MS = 500;

interface Question {
  title: string;
  effect: string;
  /** The words of the button that says yes. */
  action: string;
}

@customElement('confirmation-dialog')
export class ConfirmationDialog extends View {
  question!: Question;
  @state() private mayConfirm = false;

  protected override firstUpdated(): void {
    this.querySelector('dialog')!.showModal();
    setTimeout(() => (this.mayConfirm = true), READING_MS);
  }

  /** "Back" comes first and has the focus, so a second Enter changes nothing. */
  protected override render(): TemplateResult {
    const { title, effect, action } = this.question;
    const answer = (value: string) => (): void => this.querySelector('dialog')!.close(value);
    return html`<dialog class="panel" aria-labelledby="confirmation" aria-describedby="confirmation-effect">
      <div class="stack">
        <h2 id="confirmation" dir="auto">${title}</h2>
        <p id="confirmation-effect">${effect}</p>
        <button @click=${answer('')}>${msg('Back')}</button>
        <button class="main" ?disabled=${!this.mayConfirm} @click=${answer('yes')}>${action}</button>
      </div>
    </dialog>`;
  }
}

/** Returns whether the user wants the action. Escape and the browser's Back say no. */
export function askFirst(question: Question): Promise<boolean> {
  const dialog = Object.assign(new ConfirmationDialog(), { question });
  document.body.append(dialog);
  return new Promise((resolve) => {
    const closed = ({ target }: Event): void => {
      dialog.remove();
      resolve((target as HTMLDialogElement).returnValue === 'yes');
    };
    dialog.addEventListener('close', closed, { capture: true });
  });
}

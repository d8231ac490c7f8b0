import { html, type TemplateResult } from 'lit';
import { translatable } from './translatable';

/** Punctuation at the end belongs to the sentence, except for a bracket that the address has opened. */
const ADDRESS = /(https?:\/\/(?:[^\s<>"()]|\([^\s<>"()]*\))*(?:[^\s<>"().,;:!?'’”]|\([^\s<>"()]*\)))/;

/** Plain text in which web addresses are links. A link always shows the address that it opens. */
export const linkedText = (text: string): TemplateResult | string =>
  translatable(
    text,
    text
      .split(ADDRESS)
      .map((part, index) =>
        index % 2 ? html`<a href=${part} rel="noreferrer nofollow ugc" target="_blank">${part}</a>` : part,
      ),
  );

// A browser's translator replaces text nodes, and Lit then updates nodes that are no longer shown. So index.html forbids
// translation, and this file allows it for texts that are replaced whole when they change.
import { html, type TemplateResult } from 'lit';
import { keyed } from 'lit/directives/keyed.js';

/** `content` may depend on nothing but `text`. */
export const translatable = (text: string, content: unknown = text): TemplateResult | string =>
  text && html`${keyed(text, html`<span translate="yes">${content}</span>`)}`;

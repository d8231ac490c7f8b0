// Where the page shows the moderators' tools. Everybody downloads this file, so the tools are loaded on demand.
import type { TemplateResult } from 'lit';
import type { Event, Market } from './contract';

/** In the header's navigation. */
export const moderatorLink = (): TemplateResult | string => '';

/** Above the events of the front page. */
export const moderatorBar = (): TemplateResult | string => '';

/** Below an event's heading. `reload` reads the event again, past all caches. */
export const moderatorActions = (_event: Event, _market: Market, _reload: () => void): TemplateResult | string => '';

/** Pages by the first part of their path. */
export const moderatorPages: Record<string, () => TemplateResult | string> = {};

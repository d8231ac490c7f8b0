// Who asked a question, and how many have bet on it. Only play money has this. It comes after the cards.
import { msg, str } from '@lit/localize';
import { html, type TemplateResult } from 'lit';
import { ascending, getShared } from '../state/api';
import { elapsed } from '../state/clock';
import type { Card, Schemas } from '../state/contract';
import { count, playCurrency } from '../text/numbers';
import { redraw } from '../parts/view';
import { personName } from '../text/people';
import { withMarkup } from '../text/language';

type People = Schemas['QuestionPeople'];
const AT_ONCE = 24;
const KEPT_MS = 20_000;
const known = new Map<number, People>();
const askedAt = new Map<number, number>();
const wanted: number[] = [];

async function load(): Promise<void> {
  const events = ascending(wanted.splice(0, AT_ONCE));
  if (wanted.length) setTimeout(load);
  const found = await getShared(`/v1/play/questions?events=${events}`, 5).catch(() => undefined);
  for (const one of found?.data ?? []) known.set(one.event, one);
  redraw();
}

/** "3 bettors · by Mona", once that is known. */
export function peopleView({ id, series }: Card): TemplateResult | undefined {
  if (!playCurrency || series) return undefined;
  if (elapsed() - (askedAt.get(id) ?? -Infinity) > KEPT_MS && !document.hidden) {
    askedAt.set(id, elapsed());
    if (wanted.push(id) === 1) setTimeout(load);
  }
  if (!known.has(id)) return undefined;
  const { asked_by: asker, bettors, has_more: hasMore } = known.get(id)!;
  const number = bettors
    ? bettors === 1
      ? msg('1 bettor')
      : msg(str`${count(bettors) + (hasMore ? '+' : '')} bettors`)
    : msg('No bets yet');
  return html`${number}${asker && html` · ${withMarkup(str`by ${html`<bdi>${personName(asker)}</bdi>`}`)}`}`;
}

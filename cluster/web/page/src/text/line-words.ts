// The names of a match's lines and of a series' ranges, in the page's language.
import { msg, str } from '@lit/localize';
import type { Outcome, Schemas } from '../state/contract';
import { language } from './language';
import { figure } from './numbers';

type Line = Schemas['MatchLine'];

const numberText = (value: number): string => Math.abs(value).toLocaleString(language, { useGrouping: false });
const signed = (value: number): string => (value < 0 ? '−' : '+') + numberText(value);

/** A side's team, its opponent, and what a spread adds to its score. */
function sideOf({ home, away, number }: Line, outcome: Outcome): [team: string, other: string, lead: number] {
  return outcome === 'yes' ? [home, away, Number(number)] : [away, home, -Number(number)];
}

/** "Owls −1.5", "Over 8.5" or "Owls (map 1)" */
export function lineSide(line: Line, outcome: Outcome): string {
  const [team, , lead] = sideOf(line, outcome);
  if (line.kind === 'spread') return `${team} ${signed(lead)}`;
  if (line.kind === 'map') return msg(str`${team} (map ${line.number})`);
  return outcome === 'yes' ? msg(str`Over ${numberText(lead)}`) : msg(str`Under ${numberText(lead)}`);
}

export const lineName = ({ kind, number }: Line): string =>
  kind === 'map' ? msg(str`Map ${number} winner`) : kind === 'total' ? msg('Total score') : msg('Handicap');

/** What must happen for a side to win, in one sentence. */
export function lineCondition(line: Line, outcome: Outcome): string {
  const [team, other, lead] = sideOf(line, outcome);
  const least = Math.ceil(Math.abs(lead));
  if (line.kind === 'map') return msg(str`You win if map ${line.number} goes to ${team}.`);
  if (line.kind === 'total')
    return outcome === 'yes'
      ? msg(str`You win if both scores add up to ${least} or more.`)
      : msg(str`You win if both scores add up to ${least - 1} or less.`);
  return lead < 0
    ? msg(str`You win if the final score has ${team} ahead by ${least} or more.`)
    : msg(str`You win unless the final score has ${other} ahead by ${least} or more.`);
}

/** The same after the result. */
export function lineNeed(line: Line, outcome: Outcome): string {
  const [team, other, lead] = sideOf(line, outcome);
  const least = Math.ceil(Math.abs(lead));
  if (line.kind === 'map') return msg(str`You needed ${team} to win map ${line.number}.`);
  if (line.kind === 'total')
    return outcome === 'yes'
      ? msg(str`You needed both scores to add up to ${least} or more.`)
      : msg(str`You needed both scores to add up to ${least - 1} or less.`);
  return lead < 0
    ? msg(str`You needed ${team} to win by ${least} or more.`)
    : msg(str`You needed ${other} not to win by ${least} or more.`);
}

export function rangeName({ low, high }: Schemas['ValueRange']): string {
  if (low === null) return msg(str`Below ${figure(high!)}`);
  return high === null ? msg(str`${figure(low)} or more`) : msg(str`${figure(low)} to ${figure(high)}`);
}

// Translates the rules of a match, sentence by sentence. The English text is binding, and the log has its hash.
// A text with another hash is not translated: a translation would hide that somebody has changed it.
import { msg, str } from '@lit/localize';
import { sha256 } from '@noble/hashes/sha2.js';
import { language } from '../text/language';
import { toHex } from '../wallet/wallet';

type Sentence = (...values: string[]) => ReturnType<typeof str>;

/** All that cluster/services/markets/sports/rules_text.py writes or has ever written. */
const SENTENCES: Sentence[] = [
  () => str`YES is the home team, which is named first.`,
  () => str`NO is the away team.`,
  (source, id) => str`The team with the higher score wins, once ${source} shows its match ${id} as finished.`,
  (source, id) => str`The team that is named as the winner wins, once ${source} shows its match ${id} as finished.`,
  () => str`In a draw, both sides pay 0.50.`,
  () => str`In a draw, Draw wins.`,
  () => str`A level score is no result: the market then waits for a winner or the operator.`,
  () => str`Open orders are cancelled when the match starts.`,
  (time) => str`Trading goes on until it has ended, and at most until the deadline, ${time} UTC.`,
  () => str`A postponed match counts if it starts by then.`,
  () => str`That also holds if its make-up game has another ID.`,
  () => str`A game that the source marks as the make-up game takes the place of the match.`,
  () =>
    str`If it is unclear whether another match of the same teams is that game, trading stops and the operator decides by these rules.`,
  () => str`If the match is cancelled, or another team plays it, both sides pay 0.50.`,
  () => str`If the match is cancelled, or another team plays it, each of the three answers pays a third.`,
  () => str`The same holds if it is still not started, suspended or no longer listed at the deadline.`,
  () => str`The same holds if it is still not started or suspended at the deadline.`,
  () => str`If the source no longer lists it, the operator decides by these rules.`,
  (source) => str`A result counts only if ${source} has it too.`,
  (span) => str`If the two still differ ${span} after the deadline, both sides pay 0.50.`,
  (span) => str`If the two still differ ${span} after the deadline, each of the three answers pays a third.`,
  () => str`If the source corrects the result before the payout, the new result counts.`,
  (span) =>
    str`A correction in the last ${span} before the payout may be too late, and so may one while the source cannot be read.`,
  () => str`A payout is final.`,
  () => str`YES is Over, and NO is Under.`,
  (least) => str`Over wins if both scores add up to ${least} or more, and Under wins otherwise.`,
  (least) => str`YES wins if the home team leads by ${least} or more, and NO wins otherwise.`,
  (least) => str`NO wins if the away team leads by ${least} or more, and YES wins otherwise.`,
  (source, id) => str`The score that decides the match counts, once ${source} shows its match ${id} as finished.`,
  () => str`A team's score is the number of maps that it has won.`,
  (map, source, id) => str`The team that has won map ${map} wins, once ${source} shows its match ${id} as finished.`,
  () => str`If this map is not completed, both sides pay 0.50.`,
  () => str`A completed map counts even if the match is abandoned later.`,
  () => str`If the source shows the match as forfeited, both sides pay 0.50.`,
  // The rules that the example files and the demo add.
  () => str`Overtime counts.`,
  () => str`The score at the end of play counts, with any extra time, but without a penalty shoot-out.`,
  () => str`The whole match counts, not a single map.`,
  () => str`A forfeit that the source shows as cancelled counts as cancelled.`,
  () => str`The score after 90 minutes and stoppage time counts, without extra time and penalties.`,
  () => str`A match that is awarded to a team counts as cancelled.`,
  () => str`Extra innings count, and so does a shortened game that MLB declares final.`,
  () => str`The whole series counts, not a single game.`,
  () => str`A simulated match, played at ten times the usual speed.`,
  () => str`The score after 90 minutes counts.`,
];

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
/** A value, such as a provider's name, never has the end of a sentence in it. */
const VALUE = '((?:(?![.!?]\\s)[^\\n])+?)';
const PATTERNS = SENTENCES.map((one) => new RegExp(`^${one().strings.map(escaped).join(VALUE)}(?=\\s|$)`));
const OTHER_SENTENCE = /^\s+|^[^]*?(?:[.!?](?=\s)|(?=\n)|$)/;

/** "3 minutes" in the page's language. Other values stay. */
function localValue(value: string): string {
  const [, number, unit] = /^(\d+) (second|minute|hour|day)s?$/.exec(value) ?? [];
  return unit ? Number(number).toLocaleString(language, { style: 'unit', unit, unitDisplay: 'long' }) : value;
}

/** Returns the text's first sentence and its translation. A sentence that the operator has written stays English. */
function firstSentence(text: string): [english: string, translation: string] {
  for (const [index, pattern] of PATTERNS.entries()) {
    const [english, ...values] = pattern.exec(text) ?? [];
    if (english) return [english, msg(SENTENCES[index]!(...values.map(localValue)))];
  }
  const [other] = OTHER_SENTENCE.exec(text)!;
  return [other, other];
}

function translate(rules: string, hash: string): string {
  const plain = rules.normalize('NFC').trim(); // as in client/market_rules.py
  if (toHex(sha256(new TextEncoder().encode(plain))) !== hash) return '';
  let translation = '';
  for (let rest = plain; rest;) {
    const [english, local] = firstSentence(rest);
    [translation, rest] = [translation + local, rest.slice(english.length)];
  }
  return translation === plain ? '' : translation;
}

let last = { key: '', translation: '' };

/** Empty if the rules do not have the log's hash, or have no sentence that can be translated. */
export function translatedRules(rules: string, hash: string): string {
  if (last.key !== hash + rules) last = { key: hash + rules, translation: translate(rules, hash) };
  return last.translation;
}

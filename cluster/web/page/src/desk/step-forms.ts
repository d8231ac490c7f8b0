// The steps in a market's life: when each is offered, its fields, and what they ask the desk to plan.
// Whether a step is allowed is decided there, not here.
import { html, type TemplateResult } from 'lit';
import { person, type Market, type Question } from './desk-requests';
import { times, WHOLE_PRICE } from './desk-words';

export interface StepForm {
  name: string;
  isOffered(question: Question): boolean;
  /** Without fields, its review comes at once. */
  fields?(question: Question): TemplateResult;
  wanted(form: FormData, question: Question): object;
  /** It must not wait while somebody looks into a difference. */
  isUrgent?: boolean;
}

type Option = [value: string, label: string];

/** Those in these states that have no result. */
const inState = ({ markets }: Question, ...states: string[]): Market[] =>
  markets.filter(({ state, result }) => states.includes(state) && result === null);
const alive = (question: Question): Market[] => inState(question, 'created', 'open', 'halted', 'auction', 'uncrossing');
const unsettled = (question: Question): Market[] =>
  question.markets.filter(({ state }) => state !== 'resolved' && state !== 'voided');
/** An operator's dispute takes over that of staff or resolvers. */
const disputable = ({ markets }: Question): Market[] =>
  markets.filter(
    ({ stage, follows_winner: follows }) =>
      !follows && (stage === 'proposed' || stage === 'out' || (stage === 'disputed' && !person.is_staff)),
  );
const mainOf = (markets: Market[]): Market[] => markets.filter((market) => !market.is_line);
const unfunded = (question: Question): Market[] => mainOf(alive(question)).filter((market) => !market.liquidity);
const settledAlone = (question: Question): Market[] =>
  unsettled(question).filter((market) => market.is_line || !question.is_exclusive);
const optionsOf = (markets: Market[]): Option[] => markets.map(({ market, title }) => [`#${market}`, title]);
const text = (form: FormData, name: string): string => String(form.get(name) ?? '').trim();
export const utcTime = (form: FormData, name: string): string | undefined =>
  text(form, name) ? `${text(form, name)}:00Z` : undefined;

/** Nothing is chosen at first, so that no result is given by mistake. */
const options = (type: 'radio' | 'checkbox', name: string, legend: string, all: Option[]): TemplateResult | string =>
  all.length
    ? html`<fieldset class="options">
        <legend>${legend}</legend>
        ${all.map(
          ([value, label]) =>
            html`<label><input type=${type} name=${name} value=${value} /><bdi>${label}</bdi></label>`,
        )}
      </fieldset>`
    : '';

const select = (name: string, label: string, all: Option[]): TemplateResult =>
  html`<label
    ><bdi>${label}</bdi>
    <select name=${name}>
      ${all.map(([value, words]) => html`<option value=${value}>${words}</option>`)}
    </select></label
  >`;

const longText = (name: string, label: string, hint: string): TemplateResult =>
  html`<label>${label}<textarea name=${name} rows="3" required></textarea></label><small>${hint}</small>`;

const withResult = (question: Question): Market[] =>
  unsettled(question).filter((market) => market.result !== null && !market.follows_winner);
const evidence = longText('evidence', 'Evidence', 'Say what has happened, with a link. All traders can read it.');
const allOrOne = (markets: Market[]): TemplateResult | string =>
  markets.length > 1 ? select('market', 'Markets', [['', 'All of them'], ...optionsOf(markets)]) : '';
const oneOrNone = (form: FormData): string[] => (text(form, 'market') ? [text(form, 'market')] : []);

function winnerFields(question: Question): TemplateResult | string {
  const [all, open] = [mainOf(question.markets), mainOf(unsettled(question))];
  const [first] = open;
  if (!first) return '';
  if (all.length === 1) {
    const sides = first.sides.length ? first.sides : ['Yes', 'No'];
    return options(
      'radio',
      'winners',
      'Winner',
      sides.map((side) => [side, side]),
    );
  }
  if (question.is_exclusive) return options('radio', 'winners', 'Winner', optionsOf(open));
  return options('checkbox', 'winners', 'Winners: all others lose', [...optionsOf(open), ['none', 'None of them']]);
}

function lineFields(question: Question): TemplateResult {
  const lines = unsettled(question).filter((market) => market.is_line);
  const score = question.teams.map(
    (team) => html`<label>Score of <bdi>${team}</bdi><input type="number" name="score" min="0" max="9999" /></label>`,
  );
  return html`${lines.some((line) => line.follows_score) ? html`<div class="pairs">${score}</div>` : ''}
  ${lines
    .filter((line) => !line.follows_score)
    .map(({ market, title, sides: [yes = 'Yes', no = 'No'] }) =>
      select(`line-${market}`, title, [
        ['', 'No result yet'],
        ['yes', yes],
        ['no', no],
      ]),
    )}`;
}

function wantedWinner(form: FormData, { markets }: Question): object {
  const score = form.getAll('score').filter(Boolean).map(Number);
  if (score.length === 1) throw new Error('give the score of both teams');
  const answered = markets.filter(({ market }) => text(form, `line-${market}`));
  return {
    step: 'winner',
    winners: form.getAll('winners'),
    evidence: text(form, 'evidence'),
    score: score.length ? score : undefined,
    lines: Object.fromEntries(answered.map(({ market }) => [market, text(form, `line-${market}`) === 'yes'])),
  };
}

const eliminated = (question: Question): Market[] =>
  mainOf(unsettled(question)).filter((team) => team.result === 0 && !team.follows_winner);

const wantedElimination = (form: FormData): object => ({
  step: 'out',
  out: form.getAll('out'),
  back: form.getAll('back'),
  evidence: text(form, 'evidence'),
});

export const STEPS = {
  winner: {
    name: 'Give the result',
    isOffered: (question) => unsettled(question).length > 0,
    fields: (question) => html`${winnerFields(question)} ${lineFields(question)} ${evidence}`,
    wanted: wantedWinner,
  },
  out: {
    name: 'A team is out',
    isOffered: (question) => question.is_exclusive && !question.teams.length && mainOf(unsettled(question)).length > 2,
    fields: (question) => {
      const teams = mainOf(unsettled(question));
      return html`${options('checkbox', 'out', 'Out', optionsOf(teams.filter((team) => team.result === null || team.follows_winner || team.stage === 'disputed')))}
      ${evidence}`;
    },
    wanted: wantedElimination,
  },
  back: {
    name: 'Correct an elimination',
    isOffered: (question) => question.is_exclusive && !question.teams.length && eliminated(question).length > 0,
    fields: (question) =>
      html`${options('checkbox', 'back', 'Back in, because it was a mistake', optionsOf(eliminated(question)))}
      ${options('checkbox', 'out', 'Out instead, if any', optionsOf(mainOf(alive(question))))} ${evidence}`,
    wanted: wantedElimination,
  },
  settle: {
    name: 'Settle some markets',
    isOffered: (question) => question.markets.length > 1 && settledAlone(question).length > 0,
    fields: (question) =>
      html`${options(
        'checkbox',
        'markets',
        'Markets',
        settledAlone(question).map(({ market, title, sides: [yes] }) => [
          `#${market}`,
          yes ? `${title} (Yes is ${yes})` : title,
        ]),
      )}
      ${options('radio', 'price', 'Result', [
        [`${WHOLE_PRICE}`, 'Yes'],
        ['0', 'No'],
        [`${WHOLE_PRICE / 2}`, 'Void: 0.50 for each side'],
      ])}
      ${evidence}`,
    wanted(form) {
      if (!form.has('markets') || !form.has('price')) throw new Error('choose the markets and their result');
      const price = Number(text(form, 'price'));
      return { step: 'settle', markets: form.getAll('markets'), price, evidence: text(form, 'evidence') };
    },
  },
  dispute: {
    name: 'Dispute',
    isUrgent: true,
    isOffered: (question) => disputable(question).length > 0,
    fields: (question) =>
      html`${allOrOne(disputable(question))}
      ${longText('reason', 'Reason', 'Nothing is paid until the result is given again.')}`,
    wanted: (form) => ({ step: 'dispute', reason: text(form, 'reason'), markets: oneOrNone(form) }),
  },
  withdraw: {
    name: 'Withdraw the result',
    isOffered: (question) => withResult(question).length > 0,
    fields: (question) =>
      html`${allOrOne(withResult(question))}
      ${longText('reason', 'Reason', 'The markets stay halted until you open them again.')}`,
    wanted: (form) => ({ step: 'withdraw', reason: text(form, 'reason'), markets: oneOrNone(form) }),
  },
  halt: {
    name: 'Halt',
    isUrgent: true,
    isOffered: (question) => inState(question, 'open').length > 0,
    fields: (question) =>
      html`${allOrOne(inState(question, 'open'))}
        <p>Trading stops at once. Orders stay, and their owners can cancel them.</p>`,
    wanted: (form) => ({ step: 'halt', markets: oneOrNone(form) }),
  },
  open: {
    name: 'Open',
    isOffered: (question) => inState(question, 'halted').some(({ stage }) => stage === 'paused'),
    wanted: () => ({ step: 'open', only_halted: true }),
  },
  openEarly: {
    name: 'Open new markets now',
    isOffered: (question) => inState(question, 'created').length > 0,
    wanted: () => ({ step: 'open', only_halted: false }),
  },
  note: {
    name: 'Clarify the rules',
    isOffered: (question) => alive(question).length > 0,
    fields: (question) =>
      html`${allOrOne(alive(question))}
      ${longText('text', 'Note', 'Traders see it with its date, beside the original rules.')}`,
    wanted: (form) => ({ step: 'note', text: text(form, 'text'), market: text(form, 'market') }),
  },
  postpone: {
    name: 'Postpone',
    isOffered: (question) => alive(question).length > 0,
    fields: (question) => {
      const { starts = '', closes = '' } = alive(question)[0] ?? {};
      return html`<label>New start (UTC)<input type="datetime-local" name="starts" /></label>
        <small>${starts ? `Now ${times(starts)}. The close moves along.` : 'It has no start.'}</small>
        <label>New close (UTC)<input type="datetime-local" name="closes" /></label>
        <small>${closes ? `Now ${times(closes)}.` : 'It has no close.'}</small>`;
    },
    wanted: (form) => ({ step: 'postpone', starts: utcTime(form, 'starts'), closes: utcTime(form, 'closes') }),
  },
  add: {
    name: 'Add a late team',
    isOffered: (question) => question.spare > 0,
    fields: (question) =>
      html`<label>Team<input name="name" required autocomplete="off" /></label> ${
          question.markets.some((market) => market.liquidity)
            ? html`<label>Starting price<input name="price" inputmode="decimal" autocomplete="off" /></label>
                <small
                  >Such as 0.20 or 20%. Without one, it starts as an average team. The last signature sets it for
                  good.</small
                >`
            : ''
        }`,
    wanted: (form) => ({ step: 'add', name: text(form, 'name'), price: text(form, 'price') }),
  },
  fund: {
    name: 'Fund the maker',
    isOffered: (question) => unfunded(question).length > 0,
    fields: (question) =>
      html`<label
          >The most that it may lose in each market, in ${person.currency}
          <input name="liquidity" inputmode="decimal" required autocomplete="off"
        /></label>
        <div class="pairs">
          ${unfunded(question).map(
            ({ market, title }) =>
              html`<label
                >Starting price of <bdi>${title}</bdi><input name="#${market}" inputmode="decimal" autocomplete="off"
              /></label>`,
          )}
        </div>
        <small>Without a price, it starts at the last one, or at even prices. Neither can be changed later.</small>`,
    wanted: (form) => ({
      step: 'fund',
      liquidity: text(form, 'liquidity'),
      prices: Object.fromEntries([...form].filter(([name, value]) => name.startsWith('#') && value)),
    }),
  },
  pause: {
    name: 'Take the maker out',
    isUrgent: true,
    isOffered: (question) =>
      alive(question).some((market) => !market.is_maker_out && (market.liquidity || !question.of_staff)),
    wanted: () => ({ step: 'maker', paused: true }),
  },
  resume: {
    name: 'Let the maker quote',
    isOffered: (question) => alive(question).some((market) => market.is_maker_out),
    wanted: () => ({ step: 'maker', paused: false }),
  },
  close: {
    name: 'Close early',
    isOffered: (question) => alive(question).length > 0,
    wanted: () => ({ step: 'close' }),
  },
  void: {
    name: 'Void',
    isOffered: (question) => unsettled(question).length > 0,
    fields: () =>
      html`<p>There is no winner, and all sides are paid the same.</p>
        ${evidence}`,
    wanted: (form) => ({ step: 'void', evidence: text(form, 'evidence') }),
  },
} satisfies Record<string, StepForm>;

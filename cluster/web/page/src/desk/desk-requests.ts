// Calls of the process on this computer. cluster/cli/desk/screens.py has the same shapes.
import { storedInTab } from '../state/storage';
import { visible } from '../text/visible-text';

export type RuleText = [label: string, text: string];

export interface Waiting {
  id: string;
  purpose: string;
  people: string[];
  is_own: boolean;
  can_refuse: boolean;
}

export interface Need {
  kind: 'waiting' | 'disputed' | 'past_end' | 'silent_feed' | 'halted' | 'maker_paused' | 'maker_cash';
  event: number;
  title: string;
  text: string;
  is_for_operators: boolean;
  has_eliminations: boolean;
  waiting: Waiting | null;
  missing_cash: string;
}

export interface Market {
  market: number;
  title: string;
  sides: string[];
  is_line: boolean;
  follows_score: boolean;
  state: string;
  stage: 'trading' | 'paused' | 'signed' | 'proposed' | 'out' | 'disputed' | 'final';
  follows_winner: boolean;
  last_price: number;
  result: number | null;
  final: string;
  starts: string;
  closes: string;
  liquidity: string;
  is_maker_out: boolean;
}

export interface Question {
  event: number;
  title: string;
  is_exclusive: boolean;
  of_staff: boolean;
  teams: string[];
  spare: number;
  markets: Market[];
  evidence: string[];
  reasons: string[];
  rules: RuleText[];
  differences: string[];
  waiting: Waiting[];
}

export interface Review {
  ticket: string;
  title: string;
  people: string[];
  effects: string[];
  window_seconds: number;
  paid_at: string;
  halts: number;
  disputes: number;
  payouts: { market: number; title: string; price: number; sides: string[]; to_yes: string; to_no: string }[];
  total: string;
  evidence: string;
  note: string;
  differences: string[];
  rules: RuleText[];
}

export interface PlannedMarket {
  title: string;
  rules: string;
  source: string;
  description: string;
  terms: string;
  opens: string;
  starts: string;
  closes: string;
  price: number;
  largest_bet: string;
  liquidity: string;
  fees_bps: [taker: number, maker: number];
  challenge_seconds: number;
}

export interface Preview {
  ticket: string;
  summary: string;
  notes: string[];
  cash: string;
  events: {
    title: string;
    joins: [event: number, name: string] | null;
    is_exclusive: boolean;
    spare: number;
    markets: PlannedMarket[];
  }[];
}

export interface Answers {
  person: { name: string; is_staff: boolean; currency: string };
  needs: { needs: Need[]; total: number; maker: string };
  search: {
    events: { event: number; title: string; of_staff: boolean; stages: Record<string, number> }[];
    total: number;
  };
  event: Question;
  log: Record<'collateral' | 'decided' | 'maker_budget' | 'funded' | 'maker_cash', string> & {
    acts: { at: string; people: string[]; deed: string; market: string; event: number; title: string; times: number }[];
  };
  plan: Review;
  read: Review;
  form: Preview;
  upload: Preview;
  end: object;
  sign: { missing?: number; expires?: string; final?: string; events?: number[] };
}

export type Answer<Call extends keyof Answers> = Answers[Call] & { warnings: string[] };

async function post<T>(path: string, secret: string, body?: object): Promise<T> {
  const answer = await fetch(path, {
    method: 'POST',
    headers: { Authorization: `Bearer ${secret}` },
    body: JSON.stringify(body),
    referrerPolicy: 'same-origin', // or some browsers would hide the origin, which the desk checks
  }).catch(() => {
    throw new Error('the desk on this computer does not answer: start `quorumbook desk` again');
  });
  if (answer.status === 500) throw new Error('the desk has failed, and its terminal shows why');
  const content = JSON.parse(await answer.text(), visible);
  if (!answer.ok) throw new Error(content.error);
  return content;
}

export const ask = <Call extends keyof Answers>(call: Call, more: object = {}): Promise<Answer<Call>> =>
  post('/call', storedInTab.token ?? '', { call, ...more });

/** Whose desk this is. It is known before any screen is shown. */
export const person: Answers['person'] = { name: '', is_staff: true, currency: '' };

/** Trades the secret in the link for a token, which only this tab keeps. */
export async function logIn(): Promise<void> {
  const secret = /^#link=([\w-]+)$/.exec(location.hash)?.[1];
  if (secret) {
    history.replaceState(null, '', '/');
    storedInTab.token = (await post<{ token: string }>('/login', secret)).token;
  }
  Object.assign(person, await ask('person'));
}

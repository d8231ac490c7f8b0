// An agent is an approval with a subaccount, and an API key in its slot. The key's label is its name.
import { msg, str } from '@lit/localize';
import { withTerms } from '../frame/access';
import { post, remove } from '../state/api';
import { type Approval, approvals, approve, loadApprovals } from '../wallet/approvals';
import { now } from '../state/clock';
import type { Schemas } from '../state/contract';
import { decimal } from '../text/numbers';
import { stored } from '../state/storage';
import type { Wallet } from '../wallet/wallet';

export type Agent = Approval & { subaccount: Schemas['Subaccount'] };

export interface AgentTerms {
  name: string;
  amount: number;
  hours: number;
  budget: number;
}

/** A key that was just made. It is kept only in memory. */
export interface NewKey {
  name: string;
  slot: number;
  key: string;
}

const HOUR_MS = 3_600_000;
const SUBACCOUNTS_MAX = 64;
const LAST_NAME = 'agent-name'; // for an agent whose creation was interrupted before it had a key

export const isRunning = (agent: Agent): boolean => agent.state !== 'ended';

export const hasShares = ({ subaccount }: Agent): boolean =>
  Boolean(Number(subaccount.positions_value) || Number(subaccount.shares_without_bid));

/** The exchange keeps every subaccount. An agent is gone once it has ended, and has no key and no money. */
const isGone = (agent: Agent): boolean =>
  !isRunning(agent) && !agent.keys.length && !hasShares(agent) && !Number(agent.subaccount.cash);

const allAgents = (): Agent[] | undefined =>
  (approvals()?.data as Agent[] | undefined)?.filter((approval) => approval.subaccount);

/** The user's agents, those that run first. */
export const agents = (): Agent[] | undefined =>
  allAgents()
    ?.filter((agent) => !isGone(agent))
    .sort((a, b) => Number(isRunning(b)) - Number(isRunning(a)) || b.expires_at - a.expires_at);

/** A removed agent whose subaccount a new one must take, because no other is left. */
export const vacancy = (): Agent | undefined =>
  (allAgents()?.length ?? 0) >= SUBACCOUNTS_MAX ? allAgents()!.find(isGone) : undefined;

/** Revokes the keys of an agent that has ended. */
export async function removeAgent({ keys }: Agent): Promise<void> {
  for (const { id } of keys) await remove(`/v1/api-keys/${id}`);
  await loadApprovals();
}

export const nameOf = (agent: Agent): string =>
  agent.keys[0]?.label ||
  agent.subaccount.name ||
  (isRunning(agent) && stored[LAST_NAME]) ||
  msg(str`Agent ${agent.slot}`);

/** Gives an agent a new key, and revokes its others. In this order, as an approval ends with its last key. */
export async function replaceKey(agent: Agent, name: string): Promise<NewKey> {
  const { slot } = agent;
  const made = await post('/v1/api-keys', {
    label: name,
    scopes: ['read', 'trade'],
    slot,
  });
  delete stored[LAST_NAME];
  for (const { id } of agent.keys) await remove(`/v1/api-keys/${id}`);
  await loadApprovals().catch(() => undefined); // the secret is shown in any case
  return { name, slot, key: `${made.key.id}:${made.secret}` };
}

/** Creates an agent with one signature, or starts one again in its subaccount. */
export async function startAgent(
  wallet: Wallet,
  { name, amount, hours, budget }: AgentTerms,
  ended: Agent | undefined,
  sent: () => void,
): Promise<NewKey> {
  // A new approval would also revive the old key, which may be why the agent was stopped.
  const renewed = ended && (await replaceKey(ended, name));
  if (!ended) stored[LAST_NAME] = name;
  const terms = (): object => ({
    slot: ended?.slot ?? 'new',
    deposit: decimal(amount),
    budget: decimal(budget),
    expires_at: now() + Math.round(hours * HOUR_MS),
  });
  const agent = (await withTerms(() => approve(wallet, terms(), sent))) as Agent;
  // After the exchange has replaced its broker's key, the approval opens another subaccount.
  return renewed && agent.account === ended.account ? renewed : replaceKey(agent, name);
}

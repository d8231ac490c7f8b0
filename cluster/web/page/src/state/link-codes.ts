// Codes that come in a link, such as an invitation.
// A chat app's "Open in browser" passes on only the address, so the code stays there until the visitor has an account.
// Then it leaves, so that members do not pass it on by sharing a page.
import type { Session } from './contract';
import { stored } from './storage';

const KEPT_AS = { invitation: 'invitation', ref: 'referrer' };

for (const [parameter, name] of Object.entries(KEPT_AS)) {
  const code = new URLSearchParams(location.search).get(parameter);
  if (code) stored[name] = code;
}

/** Puts the codes into the address, or takes them out. */
export function showLinkCodes(session?: Session): void {
  if (!session) return;
  const address = new URL(location.href);
  for (const [parameter, name] of Object.entries(KEPT_AS)) {
    const code = (!session.account && stored[name]) || null;
    if (code === address.searchParams.get(parameter)) continue;
    if (code) address.searchParams.set(parameter, code);
    else address.searchParams.delete(parameter);
  }
  if (address.href !== location.href) history.replaceState(history.state, '', address);
}

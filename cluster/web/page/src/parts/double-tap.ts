// A second tap on the same spot must not hit what the first one has put there, such as "New order" in place of "Buy".
// So an invisible shield covers that spot for a moment. Buttons that people tap repeatedly have `data-repeats`.
const SHIELD_MS = 600;

const shield = Object.assign(document.createElement('div'), { className: 'tap-shield' });
document.body.append(shield);

/** A modal dialog lies above everything outside it, so the shield moves into the uppermost one. */
let dialogs: Element[] = [];
function raiseShield(): void {
  const open = [...document.querySelectorAll('dialog[open]')];
  dialogs = [...new Set([...dialogs, ...open])].filter((dialog) => open.includes(dialog));
  const parent = dialogs.at(-1) ?? document.body;
  if (shield.parentElement !== parent) parent.append(shield);
}
new MutationObserver(raiseShield).observe(document.body, { subtree: true, attributeFilter: ['open'] });

/** Covers the spot of the last tap. Call it when what is under the finger changes some time after that tap. */
export function shieldLastTap(): void {
  raiseShield();
  shield.animate({ visibility: ['visible', 'visible'] }, SHIELD_MS);
}

shield.addEventListener('mousedown', (event) => {
  event.preventDefault(); // the focus stays where it is
  shieldLastTap();
});

addEventListener(
  'click',
  ({ target, detail: taps, clientX, clientY }) => {
    if (!taps || !(target as Element).closest(':is(button, .button):not([data-repeats])')) return; // a key makes no tap
    Object.assign(shield.style, { left: `${clientX}px`, top: `${clientY}px` });
    shieldLastTap();
  },
  { capture: true },
);

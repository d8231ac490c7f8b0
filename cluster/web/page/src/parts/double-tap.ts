// A second tap on the same spot must not hit what the first one has put there, such as "New order" in place of "Buy".
// So an invisible shield covers that spot for a moment. Buttons that people tap repeatedly have `data-repeats`.
const SHIELD_MS = 600;

const shield = Object.assign(document.createElement('div'), { className: 'tap-shield' });
document.body.append(shield);

/** Covers the spot of the last tap. Call it when what is under the finger changes some time after that tap. */
export const shieldLastTap = (): void => void shield.animate({ visibility: ['visible', 'visible'] }, SHIELD_MS);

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

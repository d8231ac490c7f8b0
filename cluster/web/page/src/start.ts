// Loads the language, and then the page.
import { msg } from '@lit/localize';
import './state/link-codes'; // they are stored at once, because the visitor may leave before the rest has loaded
import { loadLanguage } from './text/language';

void loadLanguage()
  .then(() => {
    document.querySelector('.old-browser')!.textContent = msg(
      'This browser is too old to show the page correctly. Update it before you bet.',
    );
  })
  .then(() => import('./main'))
  .catch((error) => {
    document.querySelector('quorumbook-page')!.textContent = msg(
      'A part of this page did not load. Load the page again.',
    );
    throw error;
  });

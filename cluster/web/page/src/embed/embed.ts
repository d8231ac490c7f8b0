// The page behind /embed/ and /overlay/. Any site may frame it, so it must never get a login or an action.
import { loadLanguage } from '../text/language';

void loadLanguage(false).then(() => import('./following'));

// The page's language. It is loaded before the rest of the page, so `msg` works in constants, and a change reloads.
// A language file maps each English text to its translation. {0} and {1} stand for values.
import { configureLocalization, type LocaleModule, msg, type str } from '@lit/localize';
import { generateMsgId } from '@lit/localize/internal/id-generation.js';
import { stored } from '../state/storage';

/** The path of each file of languages/, which build.mjs fills in. */
declare const LANGUAGE_FILES: Record<string, string>;

const PATIENCE_MS = 10_000;
const VALUE = /\{(\d+)\}/;
const site = globalThis.document?.querySelector<HTMLMetaElement>('meta[name=site]')?.content;
const foundersFiles: Record<string, string> = JSON.parse(site ?? '{}').languages ?? {};

export const languages = [...new Set(['en', ...Object.keys({ ...LANGUAGE_FILES, ...foundersFiles })])];
export let language = 'en';
/** Whether the user or a link has named the language. Otherwise it is the browser's. */
export let isChosen = false;

function wantedLanguage(isKept: boolean): string {
  const address = new URL(location.href);
  const linked = address.searchParams.get('lang');
  const isLinked = linked !== null && languages.includes(linked);
  if (isLinked && isKept) stored.language = linked;
  const base = (tag: string): string => tag.split('-')[0]!;
  const offered = (tag = ''): string | undefined =>
    languages.find((one) => one === tag) ?? languages.find((one) => base(one) === base(tag));
  isChosen = isLinked || Boolean(stored.language);
  return [isLinked ? linked : stored.language, ...navigator.languages].map((tag) => offered(tag)).find(Boolean) ?? 'en';
}

/** The words between the values of a text, and the numbers of those values. */
function partsOf(text: string): { strings: string[]; values: number[] } {
  const parts = text.split(VALUE);
  return { strings: parts.filter((_, at) => at % 2 === 0), values: parts.filter((_, at) => at % 2).map(Number) };
}

async function loadLocale(tag: string): Promise<LocaleModule> {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), PATIENCE_MS);
  const read = async (path?: string): Promise<Record<string, string>> =>
    path ? (await fetch(path, { signal: controller.signal })).json() : {};
  const files = await Promise.all([LANGUAGE_FILES[tag], foundersFiles[tag]].map(read));
  const templates = files
    .flatMap(Object.entries)
    .map(([english, text]) => [
      generateMsgId(partsOf(english).strings, false),
      VALUE.test(text) ? { strTag: true, ...partsOf(text) } : text,
    ]);
  return { templates: Object.fromEntries(templates) };
}

/** If the file does not come, the page is English. With `isKept`, a link's language holds for later visits. */
export async function loadLanguage(isKept = true): Promise<void> {
  const { getLocale, setLocale } = configureLocalization({ sourceLocale: 'en', targetLocales: languages, loadLocale });
  await setLocale(wantedLanguage(isKept)).catch(() => undefined);
  document.documentElement.lang = language = getLocale();
}

/** The address carries the choice, too, because storage may be blocked. */
export function changeLanguage(tag: string): void {
  const address = new URL(location.href);
  address.searchParams.set('lang', tag);
  history.replaceState(history.state, '', address);
  location.reload();
}

/** Like `msg`, for a sentence whose values are templates. The translation itself is never markup. */
export function withMarkup(sentence: ReturnType<typeof str>): unknown[] {
  const text = msg({ ...sentence, values: sentence.values.map((_, index) => `{${index}}`) });
  return text.split(VALUE).map((part, at) => (at % 2 ? sentence.values[Number(part)] : part));
}

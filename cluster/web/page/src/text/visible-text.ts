// Other people's text appears as written, except for characters that could hide or reverse a part of it.

/** Tags spell the flags of England, Scotland and Wales. Elsewhere they are hidden text. */
const FLAG_OR_TAG = /(\u{1f3f4}[\u{e0030}-\u{e007a}]{2,7}\u{e007f})|[\u{e0000}-\u{e007f}]/gu;
/** Phones add marks of direction to copied text. One that is not closed would reorder the words after it. */
const DROPPED = /[\u202a-\u202c\u2066-\u2069]/g;
const LINE_BREAK = /\r\n?|[\v\f\u0085\u2028\u2029]/g;
const ESCAPED = /(?![\n\t])[\p{Cc}\p{Cs}\u202d\u202e]/gu;

const escape = (character: string): string => `\\u${character.codePointAt(0)!.toString(16).padStart(4, '0')}`;

/** For `JSON.parse`. */
export const visible = (_key: string, value: unknown): unknown =>
  typeof value === 'string'
    ? value.replace(FLAG_OR_TAG, '$1').replace(DROPPED, '').replace(LINE_BREAK, '\n').replace(ESCAPED, escape)
    : value;

/** The first letter or emoji, which may have several code points. Firefox has no segmenter before version 125. */
export function initialOf(text: string): string {
  const bare = text.replace(/^[\p{Cf}\s]+/u, '');
  return segmenter?.segment(bare).containing(0)?.segment ?? [...bare][0] ?? '';
}

const segmenter = 'Segmenter' in Intl ? new Intl.Segmenter() : undefined;

// Finds the texts that the sources pass to `msg` and `str`, and checks the files of languages/ against them.
import { parse } from 'acorn';
import { ancestor } from 'acorn-walk';
import { transformSync } from 'esbuild';
import { readdirSync, readFileSync } from 'node:fs';

/** The pages of operators, moderators and market staff are English. */
const ENGLISH_ONLY = /^(operator|moderator|desk)\/|demo-strip/;
const OPTIONS = { loader: 'ts', tsconfigRaw: readFileSync('tsconfig.json', 'utf8') };

/** Returns the English texts, and a message for each template that has words outside `msg`. */
export function findTexts(folder = 'src') {
  const [texts, mistakes] = [new Set(), []];
  for (const name of readdirSync(folder, { recursive: true })
    .filter((one) => one.endsWith('.ts'))
    .sort()) {
    const { code } = transformSync(readFileSync(`${folder}/${name}`, 'utf8'), OPTIONS);
    ancestor(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), {
      CallExpression({ callee, arguments: [first] }, parents) {
        const [outer, inner] = parents.slice(-3);
        if (callee.name === 'translatable' && inner.type === 'TemplateLiteral' && !outer.tag)
          mistakes.push(`${folder}/${name} has translatable() in a plain string, which shows as [object Object]`);
        if (callee.name === 'msg' && first.type === 'Literal') texts.add(first.value);
      },
      TaggedTemplateExpression({ tag, quasi }) {
        const text = quasi.quasis.map(({ value }, at) => (at ? `{${at - 1}}` : '') + value.cooked).join('');
        if (tag.name === 'str') texts.add(text);
        if (tag.name !== 'html' || ENGLISH_ONLY.test(name)) return;
        const words =
          text.replace(/<code.*?<\/code\s*>|<[^>]*>/gs, ' ').match(/[a-z]{2}.*/i) ?? text.match(/aria-label="[a-z].*/i);
        if (words) mistakes.push(`${folder}/${name} has words outside msg(): ${words[0]}`);
      },
    });
  }
  return { texts: [...texts], mistakes };
}

const valuesIn = (text) => (text.match(/\{\d+\}/g) ?? []).sort().join();

/** Returns a message for each text that a language lacks, has in vain, or has with other values. */
export function mistakesOf(tag, translations, texts) {
  const report = (what, found) => found.map((text) => `languages/${tag}.json ${what}: ${JSON.stringify(text)}`);
  return [
    ...report(
      'lacks',
      texts.filter((text) => !translations[text]),
    ),
    ...report(
      'has an unused text',
      Object.keys(translations).filter((text) => !texts.includes(text)),
    ),
    ...report(
      'has other values',
      texts.filter((text) => translations[text] && valuesIn(text) !== valuesIn(translations[text])),
    ),
  ];
}

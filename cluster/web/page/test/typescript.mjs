// Lets Node.js load the page's sources as the build does: imports have no ending, and esbuild removes the types.
import { transformSync } from 'esbuild';
import { readFileSync } from 'node:fs';
import { registerHooks } from 'node:module';

const OPTIONS = { loader: 'ts', tsconfigRaw: readFileSync('tsconfig.json', 'utf8'), define: { LANGUAGE_FILES: '{}' } };

registerHooks({
  resolve: (name, context, next) =>
    next(name.startsWith('.') && context.parentURL?.endsWith('.ts') ? `${name}.ts` : name, context),
  load: (url, context, next) =>
    url.endsWith('.ts')
      ? {
          format: 'module',
          source: transformSync(readFileSync(new URL(url), 'utf8'), OPTIONS).code,
          shortCircuit: true,
        }
      : next(url, context),
});

// The tests expect an American visitor, whatever the computer's locale is.
Object.defineProperty(navigator, 'language', { value: 'en-US' });
// Node.js warns when its own storage is used without a file. Without any, the page keeps its values in memory.
delete globalThis.localStorage;

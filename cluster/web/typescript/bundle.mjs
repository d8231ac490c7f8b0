// Writes dist/quorumbook.js: the whole client as one module, which a page can import without a bundler.
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { build } from 'esbuild';

const licence = readFileSync('node_modules/@noble/hashes/LICENSE', 'utf8');

await build({
  entryPoints: ['src/index.ts'],
  outfile: 'dist/quorumbook.js',
  bundle: true,
  format: 'esm',
  target: 'es2022',
  banner: { js: `/*! The client of Quorumbook (Apache 2.0). It contains a part of @noble/hashes:\n\n${licence}\n*/` },
  plugins: [
    {
      name: 'browser',
      setup: ({ onResolve }) =>
        onResolve({ filter: /\/platform\.js$/ }, () => ({ path: resolve('src/platform-browser.ts') })),
    },
  ],
});

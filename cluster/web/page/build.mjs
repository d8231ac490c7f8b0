// Builds dist/. With --check it compares instead, and fails if dist/ is not what the sources make.
import { build } from 'esbuild';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const DIST = 'dist';

const { outputFiles } = await build({
  entryPoints: ['src/main.ts', 'src/page.css'],
  entryNames: '[name]-[hash]', // another name for other content: browsers may keep each file for ever
  outdir: 'assets',
  bundle: true,
  minify: true,
  legalComments: 'none', // licenses.txt has them whole
  format: 'esm',
  target: ['chrome123', 'firefox121', 'safari17.5'],
  write: false,
});

const files = new Map(outputFiles.map(({ path, contents }) => [`assets/${basename(path)}`, Buffer.from(contents)]));
const named = (ending) => [...files.keys()].find((name) => name.endsWith(ending));
const html = readFileSync('src/index.html', 'utf8').replace('main.ts', named('.js')).replace('page.css', named('.css'));
const licenses = ['lit', 'uplot'].map(
  (name) => `${name}\n\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8').trim()}\n`,
);
files.set('index.html', Buffer.from(html));
for (const name of ['icon.svg', 'preview.png']) files.set(name, readFileSync(`src/${name}`));
files.set('licenses.txt', Buffer.from(licenses.join('\n\n')));

if (process.argv.includes('--check')) {
  const there = readdirSync(DIST, { recursive: true }).filter((name) => statSync(join(DIST, name)).isFile());
  const other = [...new Set([...files.keys(), ...there])].filter(
    (name) => !there.includes(name) || !files.get(name)?.equals(readFileSync(join(DIST, name))),
  );
  if (other.length) {
    console.error(
      `dist/ is not what the sources make: ${other.join(', ')}. Run \`npm run build\` and commit the result.`,
    );
    process.exit(1);
  }
} else {
  rmSync(DIST, { recursive: true, force: true });
  for (const [name, content] of files) {
    mkdirSync(dirname(join(DIST, name)), { recursive: true });
    writeFileSync(join(DIST, name), content);
  }
}

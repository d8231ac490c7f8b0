// Builds dist/. With --check it compares instead, and fails if dist/ is not what the sources make.
import { build } from 'esbuild';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

const DIST = 'dist';

const { outputFiles, metafile } = await build({
  entryPoints: ['src/main.ts', 'src/page.css'],
  entryNames: '[name]-[hash]', // another name for other content: browsers may keep each file for ever
  outdir: 'assets',
  bundle: true,
  splitting: true, // what `import()` names is loaded on demand
  metafile: true,
  minify: true,
  legalComments: 'none', // licenses.txt has them whole
  format: 'esm',
  target: ['chrome123', 'firefox121', 'safari17.5'],
  write: false,
});

const files = new Map(outputFiles.map(({ path, contents }) => [`assets/${basename(path)}`, Buffer.from(contents)]));
const madeFrom = (source) => Object.keys(metafile.outputs).find((name) => metafile.outputs[name].entryPoint === source);
const script = madeFrom('src/main.ts');
// Without these links, a browser would ask for the shared parts only after it has read the script.
const preloads = metafile.outputs[script].imports
  .filter(({ kind }) => kind === 'import-statement')
  .map(({ path }) => `<link rel="modulepreload" href="/${path}" />\n  `);
const html = readFileSync('src/index.html', 'utf8')
  .replace('main.ts', script)
  .replace('page.css', madeFrom('src/page.css'))
  .replace('<script', `${preloads.join('')}<script`);
const packages = Object.values(metafile.outputs)
  .flatMap(({ inputs }) => Object.keys(inputs))
  .flatMap((path) => path.match(/(?<=^node_modules\/)(@[^/]+\/)?[^/]+/)?.[0] ?? []);
const licenses = [...new Set(packages)]
  .sort()
  .map((name) => `${name}\n\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8').trim()}\n`);
files.set('index.html', Buffer.from(html));
for (const name of readdirSync('src/pictures')) files.set(name, readFileSync(`src/pictures/${name}`));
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

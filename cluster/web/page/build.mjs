// Builds dist/. With --check it compares instead, and fails if dist/ is not what the sources make.
import { build } from 'esbuild';
import { transform } from 'lightningcss';
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { findTexts, mistakesOf } from './texts.mjs';
import { buildWayOut } from './way-out/build.mjs';

const DIST = 'dist';
/** The oldest browsers that the page supports. */
const BROWSERS = Object.entries({ chrome: [105, 0], firefox: [121, 0], safari: [15, 4] });
const files = new Map();

/** Returns the file's path, which changes with its content. */
function addAsset(name, content) {
  const path = `assets/${name.replace('.', `-${createHash('sha256').update(content).digest('hex').slice(0, 8)}.`)}`;
  files.set(path, Buffer.from(content));
  return path;
}

const { texts, mistakes } = findTexts();
const languageFiles = {};
for (const name of readdirSync('languages').sort()) {
  const [tag, translations] = [basename(name, '.json'), JSON.parse(readFileSync(`languages/${name}`, 'utf8'))];
  mistakes.push(...mistakesOf(tag, translations, texts));
  languageFiles[tag] = `/${addAsset(name, JSON.stringify(translations))}`;
}
// Founders start their own language from this file.
files.set(
  'texts.json',
  Buffer.from(`${JSON.stringify(Object.fromEntries(texts.map((text) => [text, ''])), null, 2)}\n`),
);
const wayOut = await buildWayOut(BROWSERS.map(([name, version]) => name + version.join('.')));
files.set('way-out.html', Buffer.from(wayOut.page));
mistakes.push(...wayOut.mistakes);
if (mistakes.length) {
  console.error(mistakes.join('\n'));
  process.exitCode = 1;
}

/**
 * esbuild makes a file for each set of parts that share code, and many small files compress badly. If every part that
 * is loaded on demand imports main.ts, which has run by then, all that a first visit needs stays together.
 */
const oneSharedFile = {
  name: 'one shared file',
  setup({ onLoad }) {
    const sources = readdirSync('src', { recursive: true }).filter(
      (name) => name.endsWith('.ts') && name !== 'start.ts',
    );
    const onDemand = sources.flatMap((name) =>
      [...readFileSync(`src/${name}`, 'utf8').matchAll(/import\('(\..*?)'\)/g)].map(([, path]) =>
        resolve('src', dirname(name), `${path}.ts`),
      ),
    );
    const line = `import ${JSON.stringify(resolve('src/main.ts'))};`;
    onLoad({ filter: /\.ts$/ }, ({ path }) =>
      onDemand.includes(path) ? { contents: readFileSync(path, 'utf8') + line, loader: 'ts' } : undefined,
    );
  },
};

const BUNDLING = {
  entryNames: '[name]-[hash]', // another name for other content: browsers may keep each file for ever
  outdir: 'assets',
  bundle: true,
  metafile: true,
  minify: true,
  legalComments: 'none', // licenses.txt has them whole
  format: 'esm',
  target: BROWSERS.map(([name, version]) => name + version.join('.')),
  define: { LANGUAGE_FILES: JSON.stringify(languageFiles) },
  write: false,
};
const { outputFiles, metafile } = await build({
  ...BUNDLING,
  entryPoints: ['src/start.ts', 'src/page.css'],
  splitting: true, // what `import()` names is loaded on demand
  plugins: [oneSharedFile],
});

for (const { path, contents } of outputFiles)
  if (path.endsWith('.js')) files.set(`assets/${basename(path)}`, Buffer.from(contents));
const outputOf = (outputs, ending) => outputs.find(({ path }) => path.endsWith(ending)).contents;
// esbuild leaves light-dark() as it is.
const stylesIn = (outputs) =>
  transform({
    code: outputOf(outputs, '.css'),
    minify: true,
    targets: Object.fromEntries(BROWSERS.map(([name, [major, minor]]) => [name, (major << 16) | (minor << 8)])),
  }).code;

// Embeds have their own script, so that a framed page contains no wallet and no ticket.
const embed = await build({ ...BUNDLING, entryPoints: ['src/embed/embed.ts', 'src/embed/embed.css'] });
const embedPage = readFileSync('src/embed/embed.html', 'utf8')
  .replace('embed.ts', addAsset('embed.js', outputOf(embed.outputFiles, '.js')))
  .replace('embed.css', addAsset('embed.css', stylesIn(embed.outputFiles)));
files.set('embed.html', Buffer.from(embedPage));

// `quorumbook desk` serves this folder on a person's own computer. The web server leaves it out.
const desk = await build({ ...BUNDLING, entryPoints: ['src/desk/desk.ts', 'src/desk/desk.css'] });
files.set('desk/index.html', readFileSync('src/desk/desk.html'));
files.set('desk/desk.js', Buffer.from(outputOf(desk.outputFiles, '.js')));
files.set('desk/desk.css', Buffer.from(stylesIn(desk.outputFiles)));
files.set('desk/icon.svg', readFileSync('src/pictures/icon.svg'));

const madeFrom = (source) => Object.keys(metafile.outputs).find((name) => metafile.outputs[name].entryPoint === source);
const [script, main] = ['src/start.ts', 'src/main.ts'].map(madeFrom);
// Without these links, a browser would ask for the shared parts only after it has read the script.
const shared = [script, main]
  .flatMap((name) => metafile.outputs[name].imports)
  .filter(({ kind }) => kind === 'import-statement');
const preloads = [...new Set([main, ...shared.map(({ path }) => path)])].map(
  (path) => `<link rel="modulepreload" href="/${path}" />\n  `,
);
const html = readFileSync('src/index.html', 'utf8')
  .replace('start.ts', script)
  .replace('page.css', addAsset('page.css', stylesIn(outputFiles)))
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

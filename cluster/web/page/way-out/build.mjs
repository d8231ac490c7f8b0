// Builds way-out.html: one file with its code, styles, languages, and what it must know of the vault's contracts.
import { keccak_256 } from '@noble/hashes/sha3.js';
import { build, transformSync } from 'esbuild';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { findTexts, mistakesOf } from '../texts.mjs';

const REVISIONS = ['VaultV3', 'VaultV3Revision2', 'VaultV3Revision3'];
/** All that the page can have a wallet send. */
const SENT = 'requestExit freeze claim returnWithdrawal loadAccount loadPool settlePrices settleEvenly redeem escape';
const READ = `accountOf accounts accountsInRoot available cashOf creditsOf EVEN_DELAY extension freezableAt frozenAt
  isCancelled isCashLoaded isLoaded isVoid keysChanging keySet lastBatchAt leastCap limitEndsAt markets moveAt moveTo
  pausedUntil positionOf PRICES_DELAY pricesDigest pricesProposed pricesVetoedAt proposalCount proposals
  RESOLVE_WITHIN_MAX root successor totals usdc withdrawalCount withdrawals`;
/** What Loading.sol hashes, and the fields of the event PricesProposed. */
const LAYOUTS = {
  accountLeaf: 'uint256 bytes32 uint256',
  poolLeaf: 'uint256 uint64 uint40 uint32[] uint16[]',
  proposedEvent: 'bytes uint40 uint40',
};

const text = (path) => readFileSync(path, 'utf8');
const artefact = (name) => JSON.parse(text(`../../../contracts/artifacts/${name}.json`));
const keccak = (bytes) => `0x${Buffer.from(keccak_256(bytes)).toString('hex')}`;
const hashOf = ({ name, inputs }) => keccak(Buffer.from(`${name}(${inputs.map(({ type }) => type)})`));
const unnamed = (values) => values?.map(({ type, components }) => ({ type, components: unnamed(components) }));

function codeOf(name) {
  const { runtime, immutables } = artefact(name);
  return { digest: keccak(Buffer.from(runtime.slice(2), 'hex')), immutables };
}

function contract() {
  const { abi } = artefact(REVISIONS.at(-1));
  const entry = (name) => abi.find((one) => one.name === name);
  const functions = `${SENT} ${READ}`.split(/\s+/).map(entry);
  const layouts = Object.entries(LAYOUTS).map(([name, types]) => {
    const fields = types.split(' ').map((type) => ({ type }));
    return { name, inputs: fields, outputs: fields };
  });
  return {
    abi: [...functions, ...layouts].map(({ name, inputs, outputs }) => ({
      type: 'function',
      name,
      inputs: unnamed(inputs),
      outputs: unnamed(outputs),
    })),
    errors: Object.fromEntries(
      abi.filter(({ type }) => type === 'error').map((one) => [hashOf(one).slice(0, 10), one.name]),
    ),
    queuedTopic: hashOf(entry('WithdrawalQueued')),
    proposedTopic: hashOf(entry('PricesProposed')),
    revisions: REVISIONS.map((name) => ({ vault: codeOf(name), extension: codeOf(`${name}Extension`) })),
  };
}

/** Returns the file, and the mistakes in its texts. */
export async function buildWayOut(target) {
  const { texts, mistakes } = findTexts('way-out');
  const translations = {};
  for (const name of readdirSync('way-out/languages').sort()) {
    const tag = basename(name, '.json');
    translations[tag] = JSON.parse(text(`way-out/languages/${name}`));
    mistakes.push(...mistakesOf(tag, translations[tag], texts).map((one) => `way-out/${one}`));
  }
  const { outputFiles, metafile } = await build({
    entryPoints: ['way-out/main.ts'],
    bundle: true,
    minify: true,
    metafile: true,
    legalComments: 'none',
    charset: 'utf8',
    format: 'esm',
    target,
    define: { CONTRACT: JSON.stringify(contract()), TRANSLATIONS: JSON.stringify(translations) },
    write: false,
  });
  const packages = Object.values(metafile.outputs)
    .flatMap(({ inputs }) => Object.keys(inputs))
    .flatMap((path) => path.match(/(?<=^node_modules\/)(@[^/]+\/)?[^/]+/)?.[0] ?? []);
  const licenses = [...new Set(packages)].sort().map((name) => `${name}\n\n${text(`node_modules/${name}/LICENSE`)}`);
  const script = outputFiles[0].text;
  const styles = transformSync(text('way-out/style.css'), { loader: 'css', minify: true, target }).code;
  const allow = (content) => `'sha256-${createHash('sha256').update(content).digest('base64')}'`;
  // The policy travels with the file, so on any host it runs no other script than its own. It may connect anywhere,
  // because some wallet apps ask their node with `fetch` from inside the page.
  const policy = `default-src 'none'; script-src ${allow(script)}; style-src ${allow(styles)}; img-src data:; connect-src 'self' https: wss:; base-uri 'none'; form-action 'none'`;
  const page = text('way-out/index.html')
    .replace('POLICY', policy)
    .replace('<style>', () => `<style>${styles}`)
    .replace('<script type="module">', () => `<script type="module">${script}`);
  return { page: `${page}<!--\n${licenses.join('\n').replaceAll('--', '-')}-->\n`, mistakes };
}

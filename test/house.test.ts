// Cheap checks of the project's conventions that no linter covers.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { profileNames } from '../src/api';

const root = path.resolve(import.meta.dirname, '..');
const read = (file: string) => fs.readFileSync(path.join(root, file), 'utf8');
const exists = (file: string) => fs.existsSync(path.join(root, file));

/** Every committed or staged file. */
const files = execFileSync('git', ['ls-files', '--cached'], { cwd: root, encoding: 'utf8' })
  .split('\n')
  .filter((file) => file && exists(file) && fs.statSync(path.join(root, file)).isFile());

/** The human-readable text files, with their contents. */
const texts = files
  .filter((file) => /\.(ts|mjs|cjs|js|json|md|ya?ml|sh|css|svg|txt)$|^[^.]+$|^\./.test(file))
  .filter((file) => file !== 'package-lock.json')
  .map((file) => ({ file, text: read(file) }));
const sources = texts.filter(({ file }) => /^src\/.*\.ts$/.test(file));

/** Returns `file:line: text` for every line that matches the pattern. */
function lines(among: typeof texts, pattern: RegExp): string[] {
  return among.flatMap(({ file, text }) =>
    text
      .split('\n')
      .flatMap((line, i) => (pattern.test(line) ? [`${file}:${i + 1}: ${line.trim().slice(0, 120)}`] : [])),
  );
}

describe('source files', () => {
  it('no source file has more than 600 lines', () => {
    const long = sources
      .filter(({ file }) => !file.endsWith('.generated.ts'))
      .map(({ file, text }) => ({ file, lines: text.split('\n').length }))
      .filter((source) => source.lines > 600);
    expect(long).toEqual([]);
  });

  it('no source file exports a mutable variable, because the build copies exports once', () => {
    expect(
      lines(
        sources.filter(({ file }) => !file.includes('/testing/')),
        /^export (let|var) /,
      ),
    ).toEqual([]);
  });

  it('only notify.ts shows notifications', () => {
    const others = sources.filter(({ file }) => !/ui\/notify\.ts$|\.test\.ts$/.test(file));
    expect(
      lines(others, /\.show(Information|Warning|Error)Message\((?!.*modal)|ProgressLocation\.Notification/),
    ).toEqual([]);
  });

  it("no file contains a developer machine's path or a package registry's host name", () => {
    const here = 'test/house.test.ts'; // This file has to contain the strings that it searches for.
    const among = texts.filter(({ file }) => file !== here && file !== '.npmrc');
    expect(lines(among, /(^|[^a-z.])\/work\//)).toEqual([]);
    // Simulated containers have their own /tmp and /root, so their commands and tests may use these paths.
    const outside = among.filter(
      ({ file }) =>
        !/^(src\/(simulation\/(unix|daemon|engine)|imitations\/(?!tutorials\/)[a-z-]+|proxies|terminal|stack|rules|trials|site)|test\/conformance)\//.test(
          file,
        ),
    );
    expect(lines(outside, /(^|[^a-z.])\/(tmp|root)\//)).toEqual([]);
    const hosts = /registry\.(npmjs|yarnpkg)\.|npm\.pkg\.github\.com|proxy\.golang\.org|pypi\.org/;
    expect(lines(among, hosts)).toEqual([]);
  });

  it("the simulation's core never reads the real clock or uses unseeded randomness", () => {
    const core = sources.filter(
      ({ file }) =>
        /^src\/(api|formats|simulation|imitations\/guests)\//.test(file) &&
        !file.startsWith('src/simulation/engine/listeners/') &&
        !file.endsWith('.test.ts'),
    );
    const calls = lines(core, /\b(Date\.now|Math\.random|crypto\.randomUUID|performance\.now)\s*\(|\bnew Date\(\s*\)/);
    expect(calls.filter((line) => !/:\d+: (\*|\/\/)/.test(line))).toEqual([]);
  });

  it('only src/api/profile.ts compares or spells out the names of engine profiles', () => {
    const elsewhere = sources.filter(({ file }) => !/^src\/api\/profile|\.(test|examples)\.ts$|\/testing\//.test(file));
    const names = profileNames.map((name) => name.replace('.', '\\.')).join('|');
    expect(lines(elsewhere, new RegExp(`['"\x60](?:${names})['"\x60]|\\bprofile\\.name\\s*[!=]==?`))).toEqual([]);
  });

  it('regular expressions escape non-ASCII characters, because the built program is read as Latin-1', () => {
    const built = sources.filter(({ file }) => !/\.(?:test|examples)\.ts$/.test(file));
    expect(lines(built, /^(?! *\/?\*)(?:.*[ (=!]\/(?![/*])[^ ]*| +\/(?![/*]).*)\P{ASCII}.*\/[gimsuy]*[.,;)]/u)).toEqual(
      [],
    );
  });

  it('every rule number that a file cites is defined in docs/rules', () => {
    const pages = texts.filter(({ file }) => file.startsWith('docs/rules/'));
    const rules = new Set(
      pages.flatMap(({ text }) => [...text.matchAll(/^(?:- \*\*|\| )([A-Z]+-\d+)\b/gm)].map(([, rule]) => rule)),
    );
    const kinds = [...new Set([...rules].map((rule) => rule?.split('-')[0]))].join('|');
    const cited = texts.flatMap(({ file, text }) =>
      [...text.matchAll(new RegExp(`\\b(?:${kinds})-\\d+`, 'g'))].map(([rule]) => ({ file, rule })),
    );
    expect(cited.length).toBeGreaterThan(1_000);
    expect(cited.filter(({ rule }) => !rules.has(rule))).toEqual([]);
  });

  it('types are imported only with import declarations, which the layering check can see', () => {
    expect(lines(sources, /\bimport\((['"])[^'"]+\1\)\s*\.\s*[A-Z]|\btypeof import\(/)).toEqual([]);
  });
});

describe('package-lock.json', () => {
  it('package-lock.json contains no download URLs', () => {
    const lock = JSON.parse(read('package-lock.json')) as {
      packages: Record<string, { resolved?: string; link?: boolean }>;
    };
    const resolved = Object.entries(lock.packages).filter(([, entry]) => entry.resolved && !entry.link);
    expect(resolved.map(([name]) => name)).toEqual([]);
  });

  it('package.json pins every dependency to an exact version', () => {
    const { dependencies, devDependencies } = JSON.parse(read('package.json')) as Record<
      string,
      Record<string, string>
    >;
    const loose = Object.entries({ ...dependencies, ...devDependencies }).filter(([, version]) => !/^\d/.test(version));
    expect(loose).toEqual([]);
  });
});

interface Manifest {
  contributes?: { commands?: { command: string; title?: string; category?: string }[] };
}
const manifestText = read('package.json');
const manifest = JSON.parse(manifestText) as Manifest;

describe('package.json', () => {
  it('package.json declares each command once, with a title', () => {
    const commands = manifest.contributes?.commands ?? [];
    expect(commands.filter(({ title }) => !title)).toEqual([]);
    const names = commands.map(({ command }) => command);
    expect(names.filter((name, i) => names.indexOf(name) !== i)).toEqual([]);
  });
});

describe('translations', () => {
  const nls = (file: string) => JSON.parse(read(file)) as Record<string, string>;

  it.skipIf(!exists('package.nls.json'))(
    'every translation key of package.json is used, and defined in English and Chinese',
    () => {
      const used = new Set([...manifestText.matchAll(/"%([^%"]+)%"/g)].map(([, key]) => key));
      const english = Object.keys(nls('package.nls.json'));
      expect(
        english.filter((key) => !used.has(key)),
        'not used',
      ).toEqual([]);
      expect(
        [...used].filter((key) => !english.includes(String(key))),
        'not defined',
      ).toEqual([]);
      const chinese = Object.keys(nls('package.nls.zh-cn.json'));
      expect(chinese.sort()).toEqual(english.sort());
    },
  );
});

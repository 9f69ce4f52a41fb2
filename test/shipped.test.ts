import fs from 'node:fs';
import path from 'node:path';
import { marked } from 'marked';
import { expect, it } from 'vitest';

// The casts are needed because the .mjs scripts have no type declarations.
const { forOtherPages } = await import('../scripts/release/shipped.mjs' as string);
const { detailsPage, extensionFiles, manualPage, packageFilter } = await import(
  '../scripts/release/extension-files.mjs' as string
);

const address = 'https://example.com/swarmscope';
const targetsIn = (markdown: string): string[] =>
  [...marked.parse(markdown, { async: false }).matchAll(/<\w[^>]* (?:href|src)="([^"]*)"/g)].map(([, url]) => url!);

it.each(['README.md', 'CHANGELOG.md'])('the packaged %s has no dead link, with or without a repository', (file) => {
  const text = fs.readFileSync(file, 'utf8');
  const linked = targetsIn(forOtherPages(text, file, address));
  expect(linked).toHaveLength(targetsIn(text).length);
  for (const url of [...linked, ...targetsIn(forOtherPages(text, file))]) {
    expect(url).toMatch(/^https:/);
    if (url.startsWith(address)) expect(fs.existsSync(url.replace(/.*\/HEAD\/|#.*/g, '')), url).toBe(true);
  }
});

it('the packaged README links its picture to the repository, or drops it if there is none', () => {
  const text = '![DNS](docs/pictures/dns.png)\n\nSee [the site](docs/site.md#publish-it), [below](#limits).\n';
  expect(targetsIn(forOtherPages(text, 'README.md', address))).toEqual([
    `${address}/raw/HEAD/docs/pictures/dns.png`,
    `${address}/blob/HEAD/docs/site.md#publish-it`,
    `${address}/blob/HEAD/README.md#limits`,
  ]);
  expect(forOtherPages(text, 'README.md').trim()).toBe('See the site, below.');
});

it.each([address, undefined])('the details page names the manual, and has no build steps (repository: %s)', (url) => {
  const readme = fs.readFileSync('README.md', 'utf8');
  const page = detailsPage(readme, url);

  expect(readme).toContain('npm ci');
  expect(page).not.toMatch(/npm ci|<!--/);
  expect(page).toContain('Swarmscope: Open the Manual');
});

it('every link and picture of the installed manual leads to a file of the package', () => {
  const files: Map<string, unknown> = extensionFiles();
  const targets = [...files.keys()]
    .filter((file) => file.endsWith('.md'))
    .flatMap((file) =>
      targetsIn(String(files.get(file)))
        .filter((url) => !/^(\w+:|#)/.test(url))
        .map((url) => path.posix.join(file, '..', url.replace(/#.*/, ''))),
    );

  expect(targets).toContain('docs/reference/causes.md');
  expect(targets.filter((target) => !files.has(target))).toEqual([]);
});

it('the installed manual follows renamed files, unlinks missing ones, and leaves code alone', () => {
  const text = '[a](../CHANGELOG.md#x) [`b`](rules) [c](../bench) [d](#top) `e[0](f)`';
  const packaged = ['CHANGELOG.md', 'docs/rules/README.md', 'docs/page.md'];

  expect(manualPage(text, 'docs/page.md', packaged)).toBe(
    '[a](../changelog.md#x) [`b`](rules/README.md) c [d](#top) `e[0](f)`',
  );
  expect(manualPage(text, 'docs/page.md', packaged, address)).toContain(`[c](${address}/blob/HEAD/bench)`);
});

it('a negation in .vscodeignore wins over a later line, as it does in vsce', () => {
  expect(['a.js', 'b.js', 'c.ts'].filter(packageFilter('**\n!*.js\nb.js'))).toEqual(['a.js', 'b.js']);
});

it('.vscodeignore keeps the command line, the site and source maps out of the extension', () => {
  const inside = ['dist/extension.js', 'dist/webview/dns.css', 'docs/pictures/map.png', 'examples/talk/stack.yml'];
  const outside = ['dist/swarmscope.js', 'dist/program/plan.js', 'dist/site/page.js', 'dist/extension.js.map', '.env'];

  expect([...inside, ...outside].filter(packageFilter(fs.readFileSync('.vscodeignore', 'utf8')))).toEqual(inside);
});

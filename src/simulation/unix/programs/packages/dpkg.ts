// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the forms of dpkg-query have such fields
import { readOptions, refuse } from '../../options';
import type { Process, Program } from '../../process';
import { fitsPattern } from '../../shell/expansion/pattern';
import { installedPackages, installFiles } from './packages';

/** Matches the `dpkg` options that query installed packages. */
export const dpkgQueryOption = /^(?:-[ls]|--list|--status|--get-selections)$/;

const listHead =
  'Desired=Unknown/Install/Remove/Purge/Hold\n' +
  '| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend\n' +
  '|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)\n';

/** Formats the table of `dpkg -l`, without descriptions, which the simulation doesn't know. */
function listOf(packages: readonly (readonly [name: string, version: string])[]): string {
  const widths = [14, 12].map((least, at) => Math.max(least, ...packages.map((one) => one[at]!.length)));
  const row = (start: string, cells: readonly string[]) =>
    `${start} ${cells.map((cell, at) => cell.padEnd(widths[at] ?? 12)).join(' ')}`;
  const line = [...widths, 12, 33].map((width) => '='.repeat(width)).join('-');
  const rows = packages.map((one) => `${row('ii ', [...one, 'amd64'])}\n`);
  return `${listHead}${row('||/', ['Name', 'Version', 'Architecture'])} Description\n+++-${line}\n${rows.join('')}`;
}

/** Formats a package with a `dpkg-query -f` format string. */
function inForm(form: string, [name, version]: readonly [string, string]): string {
  const fields: Readonly<Record<string, string>> = {
    package: name,
    'binary:package': name,
    version,
    architecture: 'amd64',
    status: 'install ok installed',
    'db:status-abbrev': 'ii ',
    'db:status-status': 'installed',
    'db:status-want': 'install',
  };
  return form.replace(/\\(.)|\$\{([\w:-]+)(?:;(-?\d+))?\}/g, (_, sign?: string, field = '', width = '0') => {
    if (sign) return { n: '\n', t: '\t', r: '\r' }[sign] ?? sign;
    const value = fields[field.toLowerCase()] ?? '';
    return Number(width) < 0 ? value.padEnd(-Number(width)) : value.padStart(Number(width));
  });
}

/** Runs `dpkg-query`, or the same options of `dpkg`, against a map of installed packages and their versions. */
export function queryPackages(process: Process, installed: ReadonlyMap<string, string>): number {
  const options = readOptions(process.argv.slice(1), {
    flags: 'lsW=',
    values: 'f',
    long: { list: 'l', status: 's', show: 'W', showformat: 'f', 'get-selections': '=' },
  });
  if (options.wrong !== undefined) return refuse(process, options.wrong);
  const { operands } = options;
  const all = [...installed].sort(([a], [b]) => (a < b ? -1 : 1));
  const shown = all.filter(([name]) => operands.length === 0 || operands.some((one) => fitsPattern(one, name)));
  const print = (form: string, between = '') => process.stdout(shown.map((one) => inForm(form, one)).join(between));
  if (options.has('l')) process.stdout(shown.length > 0 ? listOf(shown) : '');
  else if (options.has('=')) print('${Package}\t\t\t\t\tinstall\n');
  else if (options.has('W')) print(options.value('f')?.replace(/^=/, '') ?? '${Package}\t${Version}\n');
  else print('Package: ${Package}\nStatus: ${Status}\nArchitecture: ${Architecture}\nVersion: ${Version}\n', '\n');
  const missing = operands.filter((one) => !all.some(([name]) => fitsPattern(one, name)));
  for (const name of missing)
    process.stderr(
      options.has('s')
        ? `dpkg-query: package '${name}' is not installed and no information is available\nUse dpkg --info (= dpkg-deb --info) to examine archive files.\n`
        : `${options.has('=') ? 'dpkg' : 'dpkg-query'}: no packages found matching ${name}\n`,
    );
  return Number(missing.length > 0 && !options.has('='));
}

/** `dpkg-query` reports on the packages that apt has installed. */
export const dpkgQuery: Program = (process) => queryPackages(process, installedPackages(process));

/**
 * Converts a version into numbers that sort in Debian's order: `~` before the end of the string, and letters before
 * other characters.
 */
function ranksOf(version: string): readonly (readonly number[])[] {
  const [, epoch = '0', own = '', revision = ''] = /^(?:(\d+):)?(.*?)(?:-([^-]*))?$/.exec(version) ?? [];
  const rank = (sign: string) => (sign === '~' ? -1 : sign.charCodeAt(0) + (/[a-z]/i.test(sign) ? 0 : 256));
  return [epoch, own, revision].map((part) =>
    [...part.matchAll(/(\D*)(\d*)/g)].flatMap(([, text = '', digits]) => [...[...text].map(rank), 0, Number(digits)]),
  );
}

/** Compares two Debian versions, as in `dpkg --compare-versions 1.9 lt 1.10`, and returns the exit code. */
function compareVersions(process: Process, [one = '', relation = '', other]: readonly string[]): number {
  const signs = {
    lt: '<',
    '<<': '<',
    le: '<=',
    '<=': '<=',
    eq: '=',
    '=': '=',
    ne: '<>',
    ge: '>=',
    '>=': '>=',
    gt: '>',
    '>>': '>',
  }[relation];
  if (signs === undefined || other === undefined) return refuse(process, `--compare-versions ${relation}`);
  const others = ranksOf(other);
  const steps = ranksOf(one).flatMap((ranks, part) =>
    [...ranks, ...others[part]!].map((_, at) => (ranks[at] ?? 0) - (others[part]![at] ?? 0)),
  );
  // An empty version sorts before all others.
  const order = Number(one !== '') - Number(other !== '') || steps.find((step) => step !== 0) || 0;
  return Number(!signs.includes('<=>'[Math.sign(order) + 1]!));
}

/** `dpkg` queries packages, compares versions, and installs .deb files. */
export const dpkg: Program = (process) => {
  const [action = '', ...names] = process.argv.slice(1);
  if (dpkgQueryOption.test(action)) return dpkgQuery(process);
  if (action === '--compare-versions') return compareVersions(process, names);
  if (action === '-i' || action === '--install') return installFiles(names, process);
  if (action === '--version') process.stdout("Debian 'dpkg' package management program version 1.21.22 (amd64).\n");
  else if (action === '--print-architecture') process.stdout('amd64\n');
  else if (action !== '--configure') {
    process.stderr(
      'dpkg: error: need an action option\n\nType dpkg --help for help about installing and deinstalling packages [*];\n',
    );
    return 2;
  }
  return 0;
};

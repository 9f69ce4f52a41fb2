// Names the lines of HAProxy that the simulation doesn't understand, or for which the real program may not start.

import {
  alsoAcceptedByHaproxy,
  haproxyAclFlag,
  haproxySample,
  joinHaproxyArguments,
  understoodByHaproxy,
} from '../../formats/proxies/haproxy';
import type { SettingTest } from '../../formats/proxies/known-settings';
import type { Files } from '../../simulation/unix/files';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Line, Section } from './rules';
import { inlineTests, keywordArguments, testsOfCondition, undefinedAcls, wordAfter } from './rules';

const twoWordKeyword = /^(?:option|timeout|http-(?:check|request|response|after-response)|tcp-\w+)$/;
const anyAddress = /^(?:(?:\*|0\.0\.0\.0|::|\[::\])?:\d+,?)+$/;
const hostAndPort = /^[\w.-]+:\d+$/;
const variable = /\$\{?[A-Za-z_]/;
/** The position of the address in each line that has options after it. */
const addressAt: ReadonlyMap<string, number> = new Map([
  ['bind', 1],
  ['server', 2],
  ['server-template', 3],
]);

type IsListed = (name: string, value: string) => boolean;

const listedIn =
  (version: string | undefined, ...lists: SettingTest[]): IsListed =>
  (name, value) =>
    lists.some((list) => list(name, value, version));

function unknownOptions(isListed: IsListed, kind: 'bind' | 'server', words: readonly string[]): string[] {
  for (let at = 0; at < words.length; at++) {
    const name = `${kind}.${words[at]}`;
    // Only the first one is named, because the words after it may be its values.
    if (!isListed(name, '') && !isListed(name, words[++at] ?? '')) return [name.replace('.', ' ')];
  }
  return [];
}

function unknownInLine(isListed: IsListed, { words: written }: Line): string[] {
  const words = written[0] === 'no' ? written.slice(1) : written;
  const [keyword = ''] = words;
  if (keyword === 'default-server') return unknownOptions(isListed, 'server', words.slice(1));

  const at = addressAt.get(keyword);
  if (at !== undefined) return unknownOptions(isListed, keyword === 'bind' ? 'bind' : 'server', words.slice(at + 1));

  const name = words.slice(0, twoWordKeyword.test(keyword) ? 2 : 1);
  const isKnown = isListed(name.join('.'), joinHaproxyArguments(words.slice(name.length)));
  return isKnown || (written[0] === 'no' && isListed(name.join('.'), '')) ? [] : [name.join(' ')];
}

/** Returns true for a line with a variable, or with an address that the simulation doesn't imitate. */
function isUnclear({ words }: Line): boolean {
  const [keyword = ''] = words;
  const at = addressAt.get(keyword);
  if (keyword !== 'stats' && words.some((word) => variable.test(word))) return true;
  return at !== undefined && !(keyword === 'bind' ? anyAddress : hostAndPort).test(words[at] ?? '');
}

/** Returns the keywords of the unknown lines. The rules name their own unknown samples as they run. */
export const unknownKeywords = (lines: readonly Line[], version: string | undefined): string[] =>
  lines.flatMap((line) =>
    isUnclear(line) ? line.words.slice(0, 1) : unknownInLine(listedIn(version, understoodByHaproxy), line),
  );

const sampleInFormat = /(?<=%\[)[^\]]*/g;

/** Returns true if all samples and flags in a line's ACL, condition and formats are known. */
function hasKnownSamples({ words }: Line): boolean {
  const isKnownTest = (test: readonly string[]) =>
    haproxySample.test(test[0] ?? '') &&
    test.every((word, at) => !/^-\D/.test(word) || haproxyAclFlag.test(`${word} ${test[at + 1] ?? ''}`));

  const tests = words[0] === 'acl' ? [words.slice(2)] : inlineTests(words);
  return (
    tests.every(isKnownTest) && (words.join(' ').match(sampleInFormat) ?? []).every((own) => haproxySample.test(own))
  );
}

/** Returns the keywords of the lines in any section that aren't in the table. */
function unlistedKeywords(sections: readonly Section[], version: string | undefined): string[] {
  const isListed = listedIn(version, understoodByHaproxy, alsoAcceptedByHaproxy);
  return sections.flatMap((section) =>
    section.lines
      .filter(({ words }) => !words.some((word) => variable.test(word)))
      .flatMap((line) => (hasKnownSamples(line) ? unknownInLine(isListed, line) : line.words.slice(0, 1))),
  );
}

const userList = /^http_auth(?:_group)?\((.+)\)$/;
/** The official image doesn't run as root, and can create files only here. */
const writablePlace = /^(?:\/tmp|\/var\/lib\/haproxy)\/[^/]+$|^[^/]*:\d+$/;

/** Returns the keywords for which the real HAProxy may not start: unlisted ones, and those that refer to something missing. */
export function startRisks(sections: readonly Section[], fs: Files, version: string | undefined): string[] {
  const has = (kind: string, name: string | undefined) =>
    name === undefined || sections.some((section) => section.kind === kind && section.name === name);
  const [base = '/'] = sections.flatMap((section) => keywordArguments(section, 'crt-base').flat());

  const isSound = ({ words }: Line, section: Section): boolean => {
    const [keyword, first = '', second = ''] = words;
    const file = keyword === 'ssl-dh-param-file' ? first : wordAfter(words, 'crt');
    if (file !== undefined) return fs.exists(normalizePath(file, base));
    if (keyword === 'bind') return !words.includes('ssl');
    if (keyword === 'pidfile') return writablePlace.test(first);
    if (keyword === 'stats') return first !== 'socket' || writablePlace.test(second);
    if (keyword === 'stick') return keywordArguments(section, 'stick-table').length > 0;
    if (keyword?.includes('server')) return has('resolvers', wordAfter(words, 'resolvers'));
    return (
      undefinedAcls(words, section).length === 0 &&
      testsOfCondition(words, section).every(([sample = '']) => has('userlist', userList.exec(sample)?.[1]))
    );
  };
  const unsound = sections.flatMap((section) =>
    section.lines.flatMap((line) => (isSound(line, section) ? [] : line.words.slice(0, 1))),
  );
  const doubled = sections.filter(({ kind, name }, at) =>
    sections.slice(0, at).some((other) => name !== '' && other.kind === kind && other.name === name),
  );
  return [...unsound, ...doubled.map(({ kind }) => kind), ...unlistedKeywords(sections, version)];
}

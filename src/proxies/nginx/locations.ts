// Finds the location for a request, and runs the directives that rewrite it.

import type { HttpReply } from '../../simulation/daemon/guest';
import { askedHost, mediaTypeOfFile } from '../../simulation/daemon/guests/site';
import type { Process } from '../../simulation/unix';
import { anyHost } from '../trial/requests';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { nginxRegex } from './regex';
import type { Question } from './request';
import { directiveArguments, expandNginxVariables, storeCaptures } from './request';
import { nginxStatusPage } from './response';

const locationSign = /^(=|\^~|~\*?)?(.*)$/s;
const schemeOrHostTest = /^\(\s?\$(?:scheme|https|(host))\b/;

/** Splits a location's arguments into the sign, such as `=` or `~`, and the path or pattern. */
export function readLocation({ args }: Directive) {
  const [, sign = '', text = ''] = locationSign.exec(args.join('')) ?? [];
  return { sign, text };
}

/** Returns the location that matches a request's path, preceded by the locations that enclose it. */
export function locationOf(question: Question, block: readonly Directive[]): readonly Directive[] {
  const { uri } = question;
  const locations = nginxDirectivesNamed(block, 'location').map((location) => ({
    location,
    ...readLocation(location),
  }));
  const found = (one: Directive): readonly Directive[] => [one, ...locationOf(question, one.block ?? [])];
  const exact = locations.find(({ sign, text }) => sign === '=' && text === uri);
  if (exact) return found(exact.location);

  const [best] = locations
    .filter(({ sign, text }) => (sign === '' || sign === '^~') && uri.startsWith(text))
    .sort((a, b) => b.text.length - a.text.length);
  const byPrefix = best ? found(best.location) : [];
  // An exact path or a pattern within the best prefix comes before the patterns beside it.
  const isFinal = byPrefix.some((location) => /^[=~]/.test(readLocation(location).sign));
  if (best?.sign === '^~' || isFinal) return byPrefix;

  for (const { location, sign, text } of locations) {
    const match = sign.startsWith('~') && nginxRegex(text, sign === '~*')?.exec(uri);
    if (!match) continue;
    storeCaptures(match, question);
    return found(location);
  }
  return byPrefix;
}

/**
 * Runs `set`, `rewrite`, `if` and `return` in order. Returns `again` if the path changed, so the location must be
 * looked up again.
 */
export function runRewrites(
  process: Process,
  question: Question,
  block: readonly Directive[],
): HttpReply | 'again' | undefined {
  let isChanged = false;
  for (const { name, args, block: inner } of block) {
    if (name === 'set')
      question.variables.set((args[0] ?? '').slice(1), expandNginxVariables(args[1] ?? '', question, process));
    else if (name === 'if' && inner && holds(process, args, question)) {
      // A real client may send what a trial request lacks, such as a header.
      const [isOfRoute, isOfHost] = schemeOrHostTest.exec(args.join(' ')) ?? [];
      if (!isOfRoute || (isOfHost && askedHost(question.request) === anyHost)) question.visit?.unknown.add('if');
      question.scope = [inner, ...question.scope!];
      const done = runRewrites(process, question, inner);
      if (done) return done;
    } else if (name === 'return') {
      const [first = '', second] = args;
      const status = /^\d+$/.test(first) ? Number(first) : 302;
      const text = expandNginxVariables(
        second ?? (status === 302 && !/^\d+$/.test(first) ? first : ''),
        question,
        process,
      );
      if (status >= 301 && status <= 308 && status !== 304) return nginxStatusPage(status, text);
      if (second === undefined && status >= 300) return nginxStatusPage(status);
      const type = mediaTypeOfFile(
        question.uri,
        directiveArguments(question.scope!, 'default_type')?.[0] ?? 'text/plain',
      );
      return { status, headers: status === 204 ? {} : { 'content-type': type }, body: text };
    } else if (name === 'rewrite') {
      const match = nginxRegex(args[0] ?? '')?.exec(question.uri);
      if (!match) continue;
      storeCaptures(match, question);
      const target = expandNginxVariables(args[1] ?? '', question, process);
      const status =
        args[2] === 'permanent' ? 301 : args[2] === 'redirect' || /^https?:/.test(target) ? 302 : undefined;
      const [uri = '/', more] = target.split(/\?(.*)/s);
      // The request's query string is kept, unless the target ends in a question mark.
      const query = [more?.replace(/\?$/, ''), target.endsWith('?') ? '' : question.args].filter(Boolean).join('&');
      if (status) return nginxStatusPage(status, query ? `${uri}?${query}` : uri);
      Object.assign(question, { uri, args: query, isRewritten: args[2] === 'break' });
      if (args[2] !== undefined) return args[2] === 'last' ? 'again' : undefined;
      isChanged = true;
    }
  }
  return isChanged ? 'again' : undefined;
}

/** Evaluates an `if` condition: a bare variable, `=`, `!=`, `~` or `-f`. */
function holds(process: Process, args: readonly string[], question: Question): boolean {
  const words = args.map((word, index) => (index === 0 ? word.replace(/^\(/, '') : word));
  words[words.length - 1] = words.at(-1)!.replace(/\)$/, '');
  const [left = '', sign, ...rest] = words.filter((word) => word !== '');
  if (/^!?-[fde]$/.test(left)) {
    const there = process.fs.exists(expandNginxVariables(sign ?? '', question, process));
    return left.startsWith('!') ? !there : there;
  }
  const value = expandNginxVariables(left, question, process);
  const other = rest.join(' ');
  switch (sign) {
    case undefined:
      return value !== '' && value !== '0';
    case '=':
      return value === other;
    case '!=':
      return value !== other;
    default:
      return (nginxRegex(other, sign.includes('*'))?.test(value) ?? false) !== sign.startsWith('!');
  }
}

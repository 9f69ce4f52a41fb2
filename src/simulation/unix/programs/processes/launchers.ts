// Wrappers such as dockerize and wait-for-it, which containers install or download and put in front of their commands.
import { parseDuration } from '../../../../formats/duration';
import { fromNanoseconds, second } from '../../../runtime';
import { optionValue } from '../../option-value';
import type { Process, Program } from '../../process';
import { sleep } from '../../process';
import type { Run } from '../../run-command';
import { call, derive } from '../../run-command';
import { toolName } from '../../table';
import { sudoKeeping } from '../accounts/sudo';
import { parseUrl } from '../http/http-client';
import { connect } from '../network/connection';

/**
 * Waits for a port to open, and returns true if it does before `end`. A port on localhost counts as open after at most
 * 15 seconds, since its daemon may not be simulated.
 */
function* opens(process: Process, host: string, port: number, end: number): Run<boolean> {
  const { sim } = process;
  const began = sim.now;
  const isOwn = /^(?:localhost|127\.0\.0\.1)$/.test(host);
  while (sim.now < (isOwn ? Math.min(end, began + 15 * second) : end)) {
    if ((yield* connect(process, host, port, second)).kind === 'open') return true;
    // Polls less often as the wait gets longer.
    yield sleep(sim, Math.max(second, Math.round((sim.now - began) / 100)));
  }
  return isOwn;
}

/**
 * Returns a program for `wait-for-it HOST:PORT [-s] [-q] [-t SECONDS] [-- COMMAND...]`, which waits for a port and then
 * runs the command.
 */
function waitForIt(words: readonly string[]): Program | undefined {
  const own = words.includes('--') ? words.slice(0, words.indexOf('--')) : words;
  const argv = words.slice(own.length + 1);
  const [host = optionValue(own, '--host', '-h'), port = optionValue(own, '--port', '-p')] =
    own.find((word) => word.includes(':'))?.split(':') ?? [];
  const limit = Number(optionValue(own, '--timeout', '-t') ?? 15);
  if (!host || !Number(port) || Number.isNaN(limit)) return undefined;
  const has = (...names: readonly string[]) => own.some((word) => names.includes(word));
  return function* (process) {
    const { sim } = process;
    const say = (text: string) => has('-q', '--quiet') || process.stderr(`${toolName(process.argv[0]!)}: ${text}\n`);
    const [place, began] = [`${host}:${port}`, sim.now];
    say(limit > 0 ? `waiting ${limit} seconds for ${place}` : `waiting for ${place} without a timeout`);
    const isOpen = yield* opens(process, host, Number(port), limit > 0 ? began + limit * second : Infinity);
    if (isOpen) say(`${place} is available after ${Math.round((sim.now - began) / second)} seconds`);
    else say(`timeout occurred after waiting ${limit} seconds for ${place}`);
    if (argv.length === 0) return isOpen ? 0 : 124;
    if (isOpen || !has('-s', '--strict')) return yield* call(derive(process, { argv }), process.argv[0]);
    say('strict mode, refusing to execute subprocess');
    return 124;
  };
}

/**
 * Returns a program for `dockerize -wait URL... [-timeout DURATION] [COMMAND...]`, which waits for the URLs' ports.
 * Returns undefined for other options.
 */
function dockerize(words: readonly string[]): Program | undefined {
  const argv = [...words];
  const urls: string[] = [];
  let limit = '10s';
  while (argv[0]?.startsWith('-')) {
    const [option, value = argv.shift() ?? ''] = argv.shift()!.replace(/^-+/, '').split(/=(.*)/s);
    if (option === 'wait') urls.push(value);
    else if (option === 'timeout') limit = value;
    else if (option !== 'wait-retry-interval') return undefined;
  }
  const targets = urls.flatMap((url) => (/^(?:tcp|https?):/.test(url) && parseUrl(url.replace(/^tcp/, 'http'))) || []);
  if (targets.length < urls.length || !/^(?:\d+[hms])+$/.test(limit)) return undefined;
  return function* (process) {
    const end = process.sim.now + fromNanoseconds(Number(parseDuration(limit)));
    for (const [at, { host, port }] of targets.entries()) {
      process.stderr(`Waiting for: ${urls[at]}\n`);
      if (yield* opens(process, host, port, end)) continue;
      process.stderr(`Timeout after ${limit} waiting on dependencies to become available: [${urls.join(' ')}]\n`);
      return 1;
    }
    return argv.length === 0 ? 0 : yield* call(derive(process, { argv }), 'dockerize');
  };
}

/** Matches the names of the wrappers dockerize, sudo and wait-for-it. */
export const launchers = /(?:^|\/)(?:dockerize|sudo|wait-for-it(?:\.sh)?)$/;

/**
 * Returns the program for a command line that starts with dockerize, sudo or wait-for-it. Returns undefined for other
 * commands and unsimulated options.
 */
export function launcherOf([name = '', ...words]: readonly string[]): Program | undefined {
  if (!launchers.test(name)) return undefined;
  // sudo must keep these version variables, because the simulation identifies programs by them.
  if (name.endsWith('sudo')) return (process) => sudoKeeping(process, /^(?:HTTPD|NODE|PYTHON)_VERSION$/);
  return name.endsWith('dockerize') ? dockerize(words) : waitForIt(words);
}

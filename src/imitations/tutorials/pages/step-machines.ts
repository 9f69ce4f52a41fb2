// The machine that each command of a page is for, where its prompt doesn't say so.
import { callsOthers } from './machine-calls';
import { sessionOf } from './typed-lines';

/** A command of a page, and the lines that the page shows behind it. */
export interface Step {
  readonly prompt: 'client' | 'container' | 'machine';
  /** The user and the machine that the prompt names, or nothing. */
  readonly login: string;
  readonly host: string;
  /** The folder that the prompt shows in full, or nothing. */
  readonly folder?: string | undefined;
  readonly command: string[];
  /** These are the lines in front of the page's first prompt. */
  readonly isPlain?: boolean;
  /** It is a line at Python's prompt. */
  readonly isPython?: boolean;
  readonly shown: string[];
}

/** A line of `docker node ls`: the node's name, and its state as a manager. */
export const nodeRow =
  /^[ \t]*[0-9a-z]{25}(?: +\*)? +(\S+) +(?:Accepted +)?(?:Ready|Down|Unknown) +(?:Active|Drain|Pause) *(Leader|Reachable|Unreachable)?/gm;
/** Commands that only a manager takes. */
export const ofManager =
  /\bdocker +(?:config|network create .*overlay|node|secret|service|stack|swarm (?:join-token|update))\b/;

/** Whether a step shows that its machine is a manager. */
const leads = ({ command: [first = ''], shown }: Step): boolean =>
  (ofManager.test(first) || first.includes('swarm init')) && !shown.join().includes('not a swarm manager');

/** The user and the machine of the latest prompt that isn't a container's. A manager's command is for a machine that took one before. */
export function lastOfMachine(steps: readonly Step[], line: string): Pick<Step, 'host' | 'login'> {
  const last = steps.findLast(({ prompt }) => prompt === 'machine');
  const leader = (host?: string) =>
    steps.findLast((step) => step.prompt === 'machine' && step.host === (host ?? step.host) && leads(step));
  const { host = '', login = '' } = (ofManager.test(line) && (leader(last?.host) ?? leader())) || last || {};
  // The prompt behind a login is that of another machine.
  return sessionOf(steps.at(-1)!.command.join('\n'))?.kind === 'login' ? { host: '', login: '' } : { host, login };
}

/** Steps with their machines' own names, where a prompt has another one than the node with the star in its `docker node ls`. */
export function withListedNames(steps: readonly Step[]): readonly Step[] {
  const typed = new Set(steps.flatMap(({ command }) => command.join(' ').split(/[^\w-]+/)));
  const names = new Map<string, string>();
  for (const { host, shown } of steps) {
    const name = /^[ \t]*[0-9a-z]{25} +\* +([a-z][\w-]*)/im.exec(shown.join('\n'))?.[1];
    if (host && name && !names.has(host) && !typed.has(host)) names.set(host, name);
  }
  const listed = steps.flatMap(({ shown }) => [...shown.join('\n').matchAll(nodeRow)].map(([, name]) => name!));
  return steps.map((step) => {
    const host = names.get(step.host) ?? listed.find((name) => name.toLowerCase() === step.host.toLowerCase());
    return host ? { ...step, host, login: step.login.replace(/[^@]*$/, host) } : step;
  });
}

/** A page that makes its swarm behind a bare prompt may name that machine later: the first one that gets a manager's command, and doesn't join. */
export function withFirstNamed(steps: readonly Step[]): readonly Step[] {
  const has = (pattern: RegExp) => (step: Step) => step.prompt === 'machine' && pattern.test(step.command[0]!);
  const begin = steps.findIndex(has(/\bswarm init\b/));
  const named = steps.find((step) => step.host !== '' && has(ofManager)(step));
  const isOther = steps.some(
    (step) => has(callsOthers)(step) || (step.host === named?.host && has(/\bswarm join /)(step)),
  );
  if (!named || begin < 0 || isOther || steps.slice(0, begin + 1).some(({ host }) => host !== '')) return steps;
  return steps.map((step, at) => (at <= begin ? { ...step, host: named.host, login: named.login } : step));
}

/** A manager's command behind a bare prompt is for the manager that the page has named, unless the author's own computer leads to one. */
export function withManagers(steps: readonly Step[]): readonly Step[] {
  let manager: Step | undefined;
  let isLed = false;
  const isAway = sessionOf(steps[0]!.command.join('\n'))?.kind === 'login';
  return steps.map((step, at) => {
    if (step.prompt !== 'machine') return step;
    const isOwn = step.host === '' && steps[0]!.host === '' && !isAway;
    isLed ||= /docker-machine env|DOCKER_HOST=/.test(step.command.join()) || (isOwn && !manager && leads(step));
    if (step.host !== '' && leads(step)) manager = step;
    const isLogin = at > 0 && sessionOf(steps[at - 1]!.command.join('\n'))?.kind === 'login';
    return step.host === '' &&
      manager &&
      !isLed &&
      !isLogin &&
      leads(step) &&
      /^(?:sudo )?docker /.test(step.command[0]!)
      ? { ...step, host: manager.host, login: manager.login }
      : step;
  });
}

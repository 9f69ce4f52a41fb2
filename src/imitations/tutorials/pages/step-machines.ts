// Works out which machine each command of a tutorial runs on when its prompt doesn't say.
import { callsOthers } from './machine-calls';
import { sessionOf } from './typed-lines';

/** A tutorial's command and the output shown after it. */
export interface Step {
  readonly prompt: 'client' | 'container' | 'machine';
  /** The user and hostname in the prompt, or '' if it has none. */
  readonly login: string;
  readonly host: string;
  /** The working directory, if the prompt shows its full path. */
  readonly folder?: string | undefined;
  readonly command: string[];
  /** True if this step holds the lines before the tutorial's first prompt. */
  readonly isPlain?: boolean;
  /** True if the line was typed at Python's prompt. */
  readonly isPython?: boolean;
  readonly shown: string[];
}

/** Matches a row of `docker node ls`, capturing the hostname and the manager status. */
export const nodeRow =
  /^[ \t]*[0-9a-z]{25}(?: +\*)? +(\S+) +(?:Accepted +)?(?:Ready|Down|Unknown) +(?:Active|Drain|Pause) *(Leader|Reachable|Unreachable)?/gm;
/** Matches commands that only work on a manager. */
export const managerOnlyCommand =
  /\bdocker +(?:config|network create .*overlay|node|secret|service|stack|swarm (?:join-token|update))\b/;

/** Returns true if a step shows that its machine is a manager. */
const leads = ({ command: [first = ''], shown }: Step): boolean =>
  (managerOnlyCommand.test(first) || first.includes('swarm init')) && !shown.join().includes('not a swarm manager');

/**
 * Returns the user and machine of the latest prompt outside a container. If `line` needs a manager, prefers a machine
 * that has already run a manager command.
 */
export function lastOfMachine(steps: readonly Step[], line: string): Pick<Step, 'host' | 'login'> {
  const last = steps.findLast(({ prompt }) => prompt === 'machine');
  const leader = (host?: string) =>
    steps.findLast((step) => step.prompt === 'machine' && step.host === (host ?? step.host) && leads(step));
  const { host = '', login = '' } = (managerOnlyCommand.test(line) && (leader(last?.host) ?? leader())) || last || {};
  // After a login, the shell is on another machine, whose name isn't known yet.
  return sessionOf(steps.at(-1)!.command.join('\n'))?.kind === 'login' ? { host: '', login: '' } : { host, login };
}

/** Replaces each prompt's hostname with that of the starred node in its `docker node ls` output, if they differ. */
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

/**
 * Assigns a hostname to the first steps of a tutorial that creates its swarm at a prompt without one. Uses the first
 * named machine that runs a manager command and never joins.
 */
export function withFirstNamed(steps: readonly Step[]): readonly Step[] {
  const has = (pattern: RegExp) => (step: Step) => step.prompt === 'machine' && pattern.test(step.command[0]!);
  const begin = steps.findIndex(has(/\bswarm init\b/));
  const named = steps.find((step) => step.host !== '' && has(managerOnlyCommand)(step));
  const isOther = steps.some(
    (step) => has(callsOthers)(step) || (step.host === named?.host && has(/\bswarm join /)(step)),
  );
  if (!named || begin < 0 || isOther || steps.slice(0, begin + 1).some(({ host }) => host !== '')) return steps;
  return steps.map((step, at) => (at <= begin ? { ...step, host: named.host, login: named.login } : step));
}

/**
 * Sends manager-only commands to the tutorial's manager when their prompt has no hostname. Doesn't apply if the
 * author's own computer is a manager or is connected to one.
 */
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

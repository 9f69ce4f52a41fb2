// Finds the services that a service needs before it can become healthy.
import type { ComposeService } from '../../compose/types';
import { serviceFacts } from '../effective-service';
import type { StackView } from '../stack-view';
import type { StackNames } from './names';
import type { Reference } from './references';
import { referencesIn } from './references';
import type { ServiceText } from './texts';
import { serviceTexts } from './texts';

export interface Dependency {
  readonly target: string;
  readonly text: ServiceText;
  readonly offset: number;
  readonly host: string;
}

/** Matches commands that block until another service answers. */
const waitCommand = /\bwait-for(-it)?(\.sh)?\b|\bdockerize\b.*-wait|\buntil\b.*\bdo\b|\bwhile\s+!.*\bdo\b/s;

/** Returns a service's health command if it delays the service's name. One that can't fail doesn't. */
export function gatingHealthTest(service: ComposeService): string | undefined {
  const { healthcheck } = service;
  const test = (healthcheck?.test ?? serviceFacts(service).healthCheck?.value.Test)?.join(' ') ?? '';
  const alwaysPasses = /^(?:NONE|)$|(\|\||;)\s*(true|exit 0|:)\s*['"]?\s*$/.test(test);
  return healthcheck?.disable || alwaysPasses ? undefined : test;
}

export function dependenciesOf(view: StackView, name: string, names: StackNames): Dependency[] {
  const service = view.config.services[name]!;
  const isWaiting = waitCommand.test([...(service.entrypoint ?? []), ...(service.command ?? [])].join(' '));
  const texts = [
    ...(gatingHealthTest(service) ? serviceTexts(view, name, 'healthcheck') : []),
    ...(isWaiting
      ? serviceTexts(view, name, 'command').filter(({ text }) => waitCommand.test(text) || !/\s/.test(text))
      : []),
  ];
  const networks = view.networksOf(service);
  const resolve = ({ in: text, host, start }: NamedHost): Dependency[] => {
    if (host.toLowerCase() === service.hostname?.toLowerCase()) return [];
    const target = names.find(host).find((entry) => networks.includes(entry.network));
    return target ? [{ target: target.service, text, offset: start, host }] : [];
  };

  const members = quorumCheck.test(gatingHealthTest(service) ?? '') ? serviceTexts(view, name, 'command') : [];
  const ofMembers = members.flatMap(membersIn).flatMap(resolve);
  return [
    ...texts.flatMap((text) => referencesIn(text, names)).flatMap(resolve),
    ...ofMembers.filter(({ target }) => target !== name),
  ];
}

type NamedHost = Pick<Reference, 'in' | 'host' | 'start'>;

/** Matches the health checks that pass only once a MinIO has found its other members. */
const quorumCheck = /\bmc ready\b|\/minio\/health\/cluster/;
/** Captures a member's host, or the parts of a range of hosts, as in `http://minio{1...4}/data`. */
const memberAddress = /(?<=https?:\/\/)([\w.-]+)(?:\{(\d{1,2})\.{3}(\d{1,2})\}([\w.-]*))?/g;

function membersIn(text: ServiceText): NamedHost[] {
  return [...text.text.matchAll(memberAddress)].flatMap(({ 1: stem = '', 2: first, 3: last, 4: rest, index }) => {
    if (first === undefined) return { in: text, host: stem, start: index };

    const numbers = Array.from({ length: Number(last) - Number(first) + 1 }, (_, at) => Number(first) + at);
    return numbers.map((number) => ({
      in: text,
      host: `${stem}${String(number).padStart(first.length, '0')}${rest}`,
      start: index,
    }));
  });
}

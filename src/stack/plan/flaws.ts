import type { ClusterView, Diagnostic } from '../checks';
import { checkStacks, english, grouped } from '../checks';
import type { LoadedStack } from '../compose/load';
import type { Plan, PlanFlaw } from './plan';

/** The errors and warnings among the findings of `check`. */
export function flawsOf(stack: LoadedStack, found: readonly Diagnostic[], words = english): PlanFlaw[] {
  const documents = new Map(stack.sources.map((source) => [source.name, source.document]));
  return grouped(found.filter(({ severity }) => severity !== 'information')).map(
    ({ file, range, severity, code, message, fixes: [fix] }) => ({
      file,
      line: documents.get(file)!.position(range.start).line,
      severity,
      code,
      message: words(message),
      ...(fix && { fix: words(fix.title) }),
    }),
  );
}

/** Hosts that only other stacks can have, on networks that this one joins: as comments, for the assumptions of a plan. */
export function assumedHosts(stack: LoadedStack, { stack: name, refusal, assumed = [] }: Plan): string[] {
  if (refusal !== undefined) return [];
  const unknown = (cluster?: ClusterView) =>
    checkStacks([{ stack, name }], { ...(cluster && { cluster }) }).filter(({ code }) => code === 'unknown-name');
  const placeOf = ({ file, range }: Diagnostic) => `${file} ${range.start}`;
  const faults = new Set(unknown().map(placeOf));
  const { services, networks } = stack.config;
  // Where nobody else is, each name of others is missing.
  const lines = unknown({ services: [] }).flatMap((one) => {
    const [service, host] = one.message.values.map(String);
    const joined = Object.keys(services[service!]?.networks ?? {}).filter((key) => networks[key]?.external);
    if (faults.has(placeOf(one)) || assumed.some((line) => line.includes(`alias=${host} `))) return [];
    return [`# another stack has "${host}" on ${joined.map((key) => networks[key]?.name ?? key).join(' or ')}`];
  });
  return [...new Set(lines)];
}

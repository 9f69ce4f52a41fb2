import { commentLine } from '../../formats/words';
import { checkStacks } from '../../rules/check/check';
import { unknownName } from '../../rules/names/unknown-name';
import type { ClusterView, FileProblem } from '../../stack/checks';
import type { LoadedStack } from '../../stack/compose/load';
import type { Plan } from '../plan/plan';

const placeOf = ({ file, range }: FileProblem) => `${file} ${range.start}`;

/** Returns the hosts that other stacks must provide on shared networks, as shell comments for a plan's assumptions. */
export function assumedHosts(stack: LoadedStack, { stack: name, refusal, assumed = [] }: Plan): string[] {
  const { services, networks } = stack.config;
  if (refusal !== undefined || !Object.values(networks).some(({ external }) => external)) return [];
  const unknown = (cluster?: ClusterView) =>
    checkStacks([{ stack, name }], { ...(cluster && { cluster }) }).filter(({ code }) => code === unknownName.code);
  const faults = new Set(unknown().map(placeOf));
  // Checking against an empty swarm reveals every name expected from other stacks.
  const lines = unknown({ services: [] }).flatMap((diagnostic) => {
    const { entry = '', host } = diagnostic;
    const joined = Object.keys(services[entry]?.networks ?? {}).filter((key) => networks[key]?.external);
    if (faults.has(placeOf(diagnostic)) || assumed.some((line) => line.includes(`alias=${host} `))) return [];
    return [
      commentLine(`another stack has "${host}" on ${joined.map((key) => networks[key]?.name ?? key).join(' or ')}`),
    ];
  });
  return [...new Set(lines)];
}

import { closestSpelling } from '../../../formats/spelling';
import type { Report } from '../../../rules/check/report';
import type { Constraint } from '../../../simulation/swarm/constraint';
import { parseConstraints } from '../../../simulation/swarm/constraint';
import { unsetText } from '../../compose/interpolate';
import { removalFix } from '../../fixes/fix';
import type { Path } from '../../yaml/values';
import { changeTo } from '../change-to';
import { say } from '../diagnostic';
import type { StackView } from '../stack-view';

const keys = ['node.id', 'node.hostname', 'node.role', 'node.ip', 'node.platform.os', 'node.platform.arch'];
/** Maps the architecture names of images to the kernel's names, which nodes report. */
const kernelArchitectures: Readonly<Record<string, string>> = {
  amd64: 'x86_64',
  arm64: 'aarch64',
  'x86-64': 'x86_64',
  x64: 'x86_64',
};
const prefixes = ['node.labels.', 'engine.labels.'];

/** Reports constraints that the engine refuses, or that no node of any cluster could satisfy. */
export function checkConstraints(view: StackView, report: Report): void {
  for (const [name, { deploy }] of view.services) {
    const path: Path = ['services', name, 'deploy', 'placement', 'constraints'];
    const read: { constraint: Constraint; path: Path }[] = [];
    for (const [index, text] of (deploy?.placement?.constraints ?? []).entries()) {
      const place = [...path, index];
      const constraint = readConstraint(view, report, place, text);
      if (!constraint || text.includes(unsetText)) continue;
      if (!checkKey(view, report, place, constraint)) continue;
      const other = read.find((earlier) => excludes(earlier.constraint, constraint));
      if (other) {
        const message = say('No node can satisfy both "{0}" and this constraint.', String(view.at(other.path)));
        const related = [{ path: other.path, message: say('The conflicting constraint is here') }];
        const fixes = [removalFix(view, place, say('Remove this constraint'))];
        report.add(view, place, 'error', 'impossible-constraint', message, { related, fixes });
      }
      read.push({ constraint, path: place });
    }
  }
}

/** Reports spread preferences that don't name a label, since the scheduler spreads only by labels (SCHED-50). */
export function checkPreferences(view: StackView, report: Report): void {
  for (const [name, { deploy }] of view.services) {
    for (const [index, { spread = '' }] of (deploy?.placement?.preferences ?? []).entries()) {
      const lower = spread.toLowerCase();
      if (spread === '' || prefixes.some((prefix) => lower.startsWith(prefix))) continue;
      const path = ['services', name, 'deploy', 'placement', 'preferences', index, 'spread'];
      const label = `node.labels.${spread.replace(/^(node\.)?(labels?\.)?/, '')}`;
      // Spreading over a built-in key such as `node.id` is harmless, because tasks are spread over nodes anyway.
      const isHarmless = keys.includes(lower);
      const message = say(
        'Spreading tasks over "{0}" has no effect. Use a node label, such as {1}.',
        spread,
        isHarmless ? 'node.labels.zone' : label,
      );
      const fixes = isHarmless ? [] : [changeTo(view, path, label)];
      report.add(view, path, isHarmless ? 'note' : 'warning', 'ignored-preference', message, { fixes });
    }
  }
}

function readConstraint(view: StackView, report: Report, path: Path, text: string): Constraint | undefined {
  try {
    return parseConstraints([text])[0];
  } catch (error) {
    const better = text
      .replace(/^([^=!]+?)\s*(?:=|:)\s*([^=].*)$/, '$1 == $2')
      .replace(/(==|!=)\s*(["'])(.*)\2\s*$/, '$1 $3');
    const fixes = better === text ? [] : [changeTo(view, path, better)];
    const message = say('The engine refuses the constraint "{0}": {1}', text, (error as Error).message);
    report.add(view, path, 'error', 'bad-constraint', message, { fixes });
    return undefined;
  }
}

/** SCHED-34: a node never satisfies a constraint with an unknown key. */
function checkKey(view: StackView, report: Report, path: Path, { key, operator, value }: Constraint): boolean {
  const lower = key.toLowerCase();
  const isLabel = prefixes.some((prefix) => lower.startsWith(prefix) && lower.length > prefix.length);
  if (!isLabel && !keys.includes(lower)) {
    const label = /^(?:node\.)?labels?\.(.+)$/.exec(key)?.[1];
    const meant = label ? `node.labels.${label}` : closestSpelling(lower, keys);
    const fixes = meant ? [changeTo(view, path, `${meant} ${operator} ${value}`)] : [];
    const message = say(
      '"{0}" isn’t a valid constraint key. Use a node label, or one of these keys: {1}.',
      key,
      keys.join(', '),
    );
    report.add(view, path, 'error', 'impossible-constraint', message, { fixes });
    return false;
  }
  const machine = lower === 'node.platform.arch' ? kernelArchitectures[value.toLowerCase()] : undefined;
  if (machine && operator === '==') {
    const message = say('No node has the architecture "{0}". Nodes call this architecture "{1}".', value, machine);
    const fixes = [changeTo(view, path, `${key} == ${machine}`)];
    report.add(view, path, 'error', 'impossible-constraint', message, { fixes });
    return false;
  }
  if (lower !== 'node.role' || operator === '!=' || /^(manager|worker)$/i.test(value)) return true;
  const fixes = ['manager', 'worker'].map((role) => changeTo(view, path, `node.role == ${role}`));
  const message = say('No node has the role "{0}". Use "manager" or "worker".', value);
  report.add(view, path, 'error', 'impossible-constraint', message, { fixes });
  return false;
}

function excludes(first: Constraint, other: Constraint): boolean {
  const labels = /^(node|engine)\.labels\./i;
  const sameKey = labels.test(first.key)
    ? first.key === other.key
    : first.key.toLowerCase() === other.key.toLowerCase();
  if (!sameKey || first.key.toLowerCase() === 'node.ip') return false;
  const sameValue = first.value.toLowerCase() === other.value.toLowerCase();
  if (first.operator === '==' && other.operator === '==') return !sameValue;
  if (first.operator !== other.operator) return sameValue;
  const isRole = first.key.toLowerCase() === 'node.role';
  return isRole && !sameValue && [first, other].every(({ value }) => /^(manager|worker)$/i.test(value));
}

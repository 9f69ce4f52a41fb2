import { defaultProfile, profileNames } from '../../../api';
import { maxNodes, readNodes } from '../../../stack/checks/cluster/read-cluster';
import { strayProblem } from '../../../stack/checks/stray-characters';
import type { ReadProblem } from '../../../stack/yaml/reader';
import { readOrReport, ValueReader } from '../../../stack/yaml/reader';
import { SourceDocument } from '../../../stack/yaml/source';
import { readExpectations } from './read-expectations';
import type { NamedStacks } from './read-steps';
import { readStep } from './read-steps';
import type { ScenarioCluster, ScenarioFile, ScenarioTest } from './scenario';

export interface ParsedScenario extends ScenarioFile {
  readonly document: SourceDocument;
  /** The file's errors. A file with errors isn't run. */
  readonly problems: readonly ReadProblem[];
}

/** Parses a scenario file. Never throws: errors are returned with their positions. */
export function readScenario(text: string): ParsedScenario {
  const document = new SourceDocument(text);
  const stray = strayProblem(document);
  const problems: ReadProblem[] = (stray ? [stray] : document.problems).map(({ message, start, end }) => ({
    message,
    place: { start, end },
  }));
  const root = new ValueReader(document, [], document.value);
  // Stray characters change the keys, so any further error messages would be misleading.
  const part = <T>(read: () => T) => readOrReport(document, stray ? [] : problems, read);
  part(() => root.entries('cluster', 'stacks', 'tests'));
  const cluster = part(() => readScenarioCluster(root.at('cluster'))) ?? {
    nodes: 3,
    isAssumed: true,
    managers: 1,
    profile: defaultProfile,
    seed: 1,
  };
  const stacks = part(() => readStacks(root.at('stacks'))) ?? new Map();
  const tests = part(() => root.at('tests').entries()) ?? [];
  return {
    document,
    problems,
    cluster,
    tests: tests.map(([name, test]): ScenarioTest => {
      part(() => test.entries('always', 'steps'));
      const always = test.at('always');
      const steps =
        part(() => (test.at('steps').isPresent ? test.at('steps').items() : test.fail('has no steps'))) ?? [];
      return {
        name,
        place: test.place,
        always: (always.isPresent && part(() => readExpectations(always))) || [],
        steps: steps.flatMap((step) => part(() => readStep(step, stacks)) ?? []),
      };
    }),
  };
}

function readScenarioCluster(cluster: ValueReader): ScenarioCluster {
  if (cluster.isPresent) cluster.entries('nodes', 'managers', 'profile', 'seed');
  const or = <T>(key: string, read: (value: ValueReader) => T, otherwise: T) =>
    cluster.at(key).isPresent ? read(cluster.at(key)) : otherwise;
  const nodes = or('nodes', (value) => (value.isNumber ? value.whole(1, maxNodes) : readNodes(value)), 3);
  return {
    isAssumed: !cluster.at('nodes').isPresent,
    nodes,
    managers: or('managers', (value) => readManagers(value, nodes), 1),
    profile: or('profile', (value) => value.oneOf(...profileNames), defaultProfile),
    seed: or('seed', (value) => value.whole(), 1),
  };
}

/** Reads the number of managers, which must agree with the roles if the nodes are listed. */
function readManagers(value: ValueReader, nodes: ScenarioCluster['nodes']): number {
  const managers = value.whole(1);
  if (typeof nodes === 'number') return managers;
  const listed = Math.max(1, nodes.filter(({ Spec }) => Spec.Role === 'manager').length);
  if (managers === listed) return managers;
  return value.fail(`is ${managers}, but the list of nodes has ${listed}: give each manager "role: manager" there`);
}

function readStacks(stacks: ValueReader): NamedStacks {
  if (!stacks.isPresent) return new Map();
  return new Map(stacks.entries().map(([name, files]) => [name, files.items().map((file) => file.text())]));
}

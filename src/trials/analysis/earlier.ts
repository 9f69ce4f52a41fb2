// Compares a stack's problems with those of its earlier side, which is a commit or the running stack.

import { english } from '../../formats/message';
import { stackOf } from '../../observation/observation';
import type { Matched } from '../../problems/compare';
import { matchItems } from '../../problems/compare';
import type { Problem } from '../../problems/problem';
import { firstService, identityOf } from '../../problems/problem';
import { checkStacks } from '../../rules/check/check';
import { specInFiles, withFileValues } from '../../stack/change/file-values';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import { isFileProblem } from '../../stack/checks/file-problem';
import type { LoadedStack } from '../../stack/compose/load';
import { loadStack } from '../../stack/compose/load';
import { exportStack, stackText } from '../../stack/export/export-stack';
import type { EarlierSide } from '../judge/facts';
import { isBrokenConnection } from '../plan/connection-problem';
import type { StackInput } from '../plan/inputs';
import type { Plan } from '../plan/plan';

/** One state of a stack. Only a commit's side has a plan. */
export interface Side {
  readonly written: LoadedStack;
  readonly problems: readonly Problem[];
  readonly plan?: Plan | undefined;
}

type StackFiles = Pick<StackInput, 'loaded' | 'stack'>;

/** Pairs a stack's problems with those of its running services. Returns undefined if none of them runs. */
export function compareWithSwarm(after: Side, files: StackFiles, cluster: ClusterView): EarlierSide | undefined {
  const running = after.problems.some(isFileErrorOrWarning) ? readRunningSide(files, cluster) : undefined;
  if (!running) return undefined;

  // The swarm may have had a problem all along, if the specs of the present files don't show it either.
  const matched = compareSides(running, after);
  const deployed = matched.added.some(isFileErrorOrWarning) && readRunningSide(files, withWantedSpecs(cluster, files));
  return { kind: 'swarm', ...matched, unseen: deployed ? compareSides(deployed, after).added : [] };
}

const isFileErrorOrWarning = ({ kind, level }: Problem): boolean => kind === 'file' && level !== 'note';

/** Returns the swarm with the specs that Docker would make of the files. */
function withWantedSpecs(cluster: ClusterView, files: StackFiles): ClusterView {
  const { services = [] } = cluster;
  const specs = Object.keys(files.loaded.config.services).flatMap((key) => specInFiles(key, files) ?? []);
  const running = new Map(services.map((service) => [service.Spec.Name, service]));
  const [model] = services;

  const wanted = model
    ? specs.map((Spec) => ({ ...(running.get(Spec.Name) ?? { ...model, ID: Spec.Name }), Spec }))
    : [];
  return { ...cluster, services: [...services.filter((service) => stackOf(service) !== files.stack), ...wanted] };
}

/** Checks the running stack as if it were a file. Returns undefined if none of its services runs. */
function readRunningSide(files: StackFiles, cluster: ClusterView): Side | undefined {
  const { stack, loaded } = files;
  const { config } = exportStack(withFileValues(cluster, files).cluster, stack);
  if (Object.keys(config.services).length === 0) return undefined;

  // Docker drops these keys, so the specs can't show them. What we can't know counts as unchanged.
  const services = Object.entries(config.services).map(([key, service]) => {
    const { container_name, links } = loaded.config.services[key] ?? {};
    return [key, { ...service, container_name, links }];
  });
  const text = stackText({ ...config, services: Object.fromEntries(services) });
  const written = loadStack({
    files: [{ name: 'running.yml', text }],
    folder: loaded.folder,
    env: {},
    keepUnset: true,
  });
  return { written, problems: checkStacks([{ stack: written, name: stack }], { cluster }) };
}

const lineBreak = /\r\n?|\n/;
const afterKey = /:.*/;

const readLines = ({ written }: Side) =>
  new Map(
    written.sources.map(({ name, document }) => [name, document.text.split(lineBreak).map((line) => line.trim())]),
  );

/** Returns a side's problems with what recognizes them on the other side, closely and roughly. */
function keyProblems(side: Side | undefined) {
  const lines = side && readLines(side);

  return (side?.problems ?? []).map((problem) => {
    if (!isFileProblem(problem)) return { problem, line: undefined, ...keysOfTried(problem, side?.plan) };

    const { places, entry, group, level, isRefusal } = problem;
    const line = lines?.get(places[0].file)?.[places[0].line - 1] ?? '';
    const subject = problem.host ?? group?.name ?? entry;
    // Docker refuses many keys with one code, so the key tells these problems apart.
    const rough = `file ${identityOf(problem)} ${subject} ${level} ${isRefusal ? line.replace(afterKey, '') : ''}`;
    return { problem, line, rough, close: `${rough} ${line}` };
  });
}

function keysOfTried(problem: Problem, plan: Plan | undefined): { close: string; rough: string } {
  // A connection's code says what a change does to it, and so differs between the sides.
  const code = isBrokenConnection(problem) ? String(problem.connection.code) : problem.code;
  // One service can raise many doubts with one code, which only their texts tell apart.
  const close = identityOf({ ...problem, code }) + (problem.level === 'doubt' ? english(problem.message) : '');

  // One fault has another code in an update, but the same error.
  const task = problem.symptom ? plan?.pending.find(({ service }) => service === firstService(problem)) : undefined;
  return { close, rough: task ? `${task.service} ${task.message}` : close };
}

export function compareSides(before: Side | undefined, after: Side): Matched<Problem> {
  const keys = [({ close }: Keyed) => close, ({ rough }: Keyed) => rough];
  const { added, kept, gone } = matchItems(keyProblems(before), keyProblems(after), keys);

  const uncovered = before && isUnreadable(before) ? findOnLinesOf(before, added) : [];
  const covered = after.written.problems.length > 0 ? findOnLinesOf(after, gone) : [];
  const problemsIn = (all: readonly Keyed[]) => all.map(({ problem }) => problem);
  return {
    added: problemsIn(added.filter((one) => !uncovered.includes(one))),
    kept: problemsIn([...kept, ...uncovered, ...covered]),
    gone: problemsIn(gone.filter((one) => !covered.includes(one))),
  };
}

type Keyed = ReturnType<typeof keyProblems>[number];

/** True if an error in the files keeps the rules from the services, and so hides their problems. */
const isUnreadable = ({ written: { problems, config } }: Side): boolean =>
  problems.some(({ kind }) => kind === 'syntax' || Object.keys(config.services).length === 0);

function findOnLinesOf(side: Side, problems: readonly Keyed[]): Keyed[] {
  const lines = new Set([...readLines(side).values()].flat());
  return problems.filter(({ line }) => line !== undefined && lines.has(line));
}

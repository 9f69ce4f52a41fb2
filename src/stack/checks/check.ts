import type { ProfileName } from '../../api';
import { defaultProfile, profileFor, profiles } from '../../api';
import { codesIn } from '../../diagnosis/causes';
import { finish } from '../../formats/steps';
import type { DotEnv } from '../compose/dotenv';
import type { LoadedStack } from '../compose/load';
import type { ClusterView } from './cluster/cluster-view';
import type { Diagnostic } from './diagnostic';
import { checkDiscovery } from './discovery/check';
import { StackNames } from './discovery/names';
import { Neighbours } from './discovery/neighbours';
import { silencedIn } from './fewer';
import { Report } from './report';
import { checkConstraints, checkPreferences } from './rules/constraints';
import { checkEngine } from './rules/engine';
import { checkEnvironment } from './rules/environment';
import type { FileContents } from './rules/files';
import { checkFiles } from './rules/files';
import { checkHealth } from './rules/health';
import { checkHealthCommands } from './rules/health-command';
import { checkHiddenAddresses } from './rules/hidden-addresses';
import { checkIgnored } from './rules/ignored';
import { checkLabelPlaces, checkNetworkLabels } from './rules/labels';
import { checkLocalData } from './rules/local-data';
import { checkMovedData } from './rules/moved-data';
import { checkNameServers, checkNames, checkObjectNames, checkSharedNames } from './rules/names';
import { checkNetworkDrivers } from './rules/networks';
import { checkObjects } from './rules/objects';
import { checkOldClients } from './rules/old-clients';
import { checkOldForms } from './rules/old-forms';
import { checkPlacement } from './rules/placement';
import { checkPortConflicts, checkRoundRobin, checkTargetPorts } from './rules/ports';
import { checkProxies } from './rules/proxies';
import { checkAllowLists, checkProxyNetworks, checkUpstreams } from './rules/proxy-paths';
import { checkReferences } from './rules/references';
import { checkRefusals } from './rules/refusals';
import { checkSlips } from './rules/slips';
import { checkSubnets } from './rules/subnets';
import { checkUpdates } from './rules/updates';
import { checkVariables } from './rules/variables';
import { checkVolumes } from './rules/volumes';
import { checkWatchers } from './rules/watchers';
import { StackView } from './stack-view';

export interface StackToCheck {
  /** Loaded with `keepUnset`, so that variables without a value are no mistakes. */
  readonly stack: LoadedStack;
  /** The name that it will be deployed under, where that is known. */
  readonly name?: string;
  /** What a `.env` file beside it sets. */
  readonly dotEnv?: DotEnv;
}

export interface Surroundings {
  /** The cluster that the stacks are for, as far as it is known. */
  readonly cluster?: ClusterView;
  /** Contents of the files that the stacks name. */
  readonly contents?: FileContents;
  /** The engine that the stacks are for; without it that of the cluster's nodes. */
  readonly engine?: ProfileName;
  /** Codes to leave out. */
  readonly ignore?: readonly string[];
}

/**
 * What a person should know before these stacks are deployed, in the order of the files. Stacks that are checked together are
 * taken to share a cluster, but not to be deployed at the same time.
 */
export function checkStacks(stacks: readonly StackToCheck[], surroundings: Surroundings = {}): Diagnostic[] {
  return finish(checkingStacks(stacks, surroundings));
}

type Rule = (view: StackView, report: Report) => void;

/** The same in small steps, for an editor that has other things to do in between. */
export function* checkingStacks(
  stacks: readonly StackToCheck[],
  { cluster, contents = new Map(), engine = newestOf(cluster), ignore = [] }: Surroundings = {},
): Generator<void, Diagnostic[]> {
  const views = stacks.map(({ stack, name }) => new StackView(stack, name));
  const neighbours = new Neighbours(views, cluster);
  const found: Diagnostic[] = [];
  for (const [index, view] of views.entries()) {
    if (view.loaded.sources.length === 0) continue;
    const report = new Report();
    const hasSlip = checkSlips(view, report);
    if (!hasSlip) checkRefusals(view, report);
    // No comment silences these: Docker doesn't read such a file.
    const refusals = report.found.length;
    // Half a file says little about the whole: a mistake in its form is mended first.
    const isReadable = !hasSlip && view.loaded.problems.every(({ kind }) => kind !== 'syntax');
    const names = new StackNames(view);
    const rules: readonly Rule[] = [
      () => checkVariables(view, report, stacks[index]!.dotEnv),
      checkIgnored,
      checkOldForms,
      checkReferences,
      checkNames,
      checkObjectNames,
      checkNameServers,
      checkRoundRobin,
      checkTargetPorts,
      () => checkPortConflicts(view, report, cluster),
      checkConstraints,
      checkPreferences,
      () => checkPlacement(view, report, cluster),
      () => checkUpdates(view, report, cluster),
      checkNetworkDrivers,
      () => checkSubnets(view, report, cluster),
      () => checkHiddenAddresses(view, report, cluster),
      checkVolumes,
      checkMovedData,
      () => checkLocalData(view, report, cluster),
      () => checkWatchers(view, report, cluster),
      () => checkOldClients(view, report, profiles[engine]),
      checkEnvironment,
      () => checkFiles(view, report, contents),
      checkHealthCommands,
      () => checkHealth(view, report, names),
      () => checkObjects(view, report, cluster, contents),
      () => checkDiscovery(view, report, names, neighbours),
      checkNetworkLabels,
      () => checkLabelPlaces(view, report, cluster),
      checkProxies,
      () => checkProxyNetworks(view, report, cluster),
      () => checkUpstreams(view, report, names, contents),
      () => checkAllowLists(view, report, cluster, contents),
      () => checkSharedNames(view, report, neighbours),
      // Last: it leaves out what the others have found wrong.
      () => checkEngine(view, report, engine),
    ];
    for (const rule of isReadable ? rules : []) {
      rule(view, report);
      yield;
    }
    const silenced = new Map(
      view.loaded.sources.map(({ name, document }) => [
        name,
        [...ignore, ...silencedIn(document.text)].flatMap((code) => codesIn('check', code)),
      ]),
    );
    found.push(
      ...sorted(report.found.filter(({ file, code }, at) => at < refusals || !silenced.get(file)!.includes(code))),
    );
  }
  return found;
}

/** The newest engine of a cluster: what it refuses fails as soon as a task gets there. */
function newestOf(cluster: ClusterView | undefined): ProfileName {
  const versions = (cluster?.nodes ?? []).flatMap(({ Description }) => Description?.Engine?.EngineVersion || []);
  const names = versions.map(profileFor);
  return names.sort((a, b) => profiles[b].since - profiles[a].since)[0] ?? defaultProfile;
}

/** In the order of the text, and once: what an anchor brings to several services stands there once. */
function sorted(found: readonly Diagnostic[]): Diagnostic[] {
  const once = new Map(found.map((one) => [JSON.stringify([one.file, one.range, one.code, one.message]), one]));
  return [...once.values()].sort((a, b) => (a.file === b.file ? a.range.start - b.range.start : 0));
}

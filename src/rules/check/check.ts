import { defaultProfile, profileFor, profiles } from '../../api';
import { compareNatural } from '../../formats/natural';
import { runToCompletion } from '../../formats/steps';
import { reportBaseFile } from '../../stack/checks/base-file';
import type { ClusterView } from '../../stack/checks/cluster/cluster-view';
import type { FileProblem } from '../../stack/checks/diagnostic';
import { checkDiscovery } from '../../stack/checks/discovery/check';
import { StackNames } from '../../stack/checks/discovery/names';
import { Neighbours } from '../../stack/checks/discovery/neighbours';
import { checkSharedNames } from '../../stack/checks/discovery/shared-names';
import { traefiksOf } from '../../stack/checks/discovery/traefik';
import { checkCertificateOrders } from '../../stack/checks/rules/certificate-orders';
import { dependsOnUnreadEntries } from '../../stack/checks/rules/compose-only';
import { checkConstraints, checkPreferences } from '../../stack/checks/rules/constraints';
import { checkDescriptions } from '../../stack/checks/rules/descriptions';
import { checkEngine } from '../../stack/checks/rules/engine';
import { checkEnvironment } from '../../stack/checks/rules/environment';
import { checkFileModes } from '../../stack/checks/rules/file-modes';
import type { FileContents } from '../../stack/checks/rules/files';
import { checkFiles } from '../../stack/checks/rules/files';
import { checkHealth } from '../../stack/checks/rules/health';
import { checkHealthCommands } from '../../stack/checks/rules/health-command';
import { checkHiddenAddresses } from '../../stack/checks/rules/hidden-addresses';
import { checkIgnored } from '../../stack/checks/rules/ignored';
import { checkLabelPlaces, checkNetworkLabels } from '../../stack/checks/rules/labels';
import { checkLocalData } from '../../stack/checks/rules/local-data';
import { checkLocalImages } from '../../stack/checks/rules/local-image';
import { checkLocalhostProbes } from '../../stack/checks/rules/localhost-probe';
import { checkMerge } from '../../stack/checks/rules/merge';
import { checkMisspeltNetworks } from '../../stack/checks/rules/misspelt-network';
import { checkMovedData } from '../../stack/checks/rules/moved-data';
import { checkNameServers, checkNames, checkObjectNames } from '../../stack/checks/rules/names';
import { checkNetworkDrivers } from '../../stack/checks/rules/networks';
import { checkObjects } from '../../stack/checks/rules/objects';
import { checkOldClients } from '../../stack/checks/rules/old-clients';
import { checkOldForms } from '../../stack/checks/rules/old-forms';
import { checkOwnNames } from '../../stack/checks/rules/own-name';
import { checkPlacement } from '../../stack/checks/rules/placement';
import { checkPortConflicts, checkRoundRobin, checkTargetPorts } from '../../stack/checks/rules/ports';
import { checkProxies } from '../../stack/checks/rules/proxies';
import { checkAllowLists, checkProxyNetworks, checkUpstreams } from '../../stack/checks/rules/proxy-paths';
import { checkRabbitHostnames } from '../../stack/checks/rules/rabbit-hostname';
import { checkReferences } from '../../stack/checks/rules/references';
import { checkRefusals } from '../../stack/checks/rules/refusals';
import { checkRestartPolicies } from '../../stack/checks/rules/restart-policy';
import { checkSecretPaths } from '../../stack/checks/rules/secret-paths';
import { checkSharedUpstreams } from '../../stack/checks/rules/shared-upstream';
import { checkStickiness } from '../../stack/checks/rules/sticky';
import { checkStrayCharacters } from '../../stack/checks/rules/stray-characters';
import { checkSubnets } from '../../stack/checks/rules/subnets';
import { checkTraefikNames } from '../../stack/checks/rules/traefik-names';
import { checkTraefikRouters } from '../../stack/checks/rules/traefik-routers';
import { checkTraefikSettings } from '../../stack/checks/rules/traefik-settings';
import { checkUpdates } from '../../stack/checks/rules/updates';
import { checkVariables } from '../../stack/checks/rules/variables';
import { checkVolumes } from '../../stack/checks/rules/volumes';
import { checkWatchers } from '../../stack/checks/rules/watchers';
import { StackView } from '../../stack/checks/stack-view';
import type { DotEnv } from '../../stack/compose/dotenv';
import type { LoadedStack } from '../../stack/compose/load';
import { shareFixes } from '../../stack/fixes/anchors';
import { misspeltNetworks } from '../../stack/project/proxy-networks';
import { combinedConfig } from '../../stack/project/together';
import { traefikSetupOf } from '../../stack/proxies/traefik-setup';
import { Report } from './report';
import { silencedCodes, silencerOf } from './silencing';

export interface StackToCheck {
  /** The stack, loaded with `keepUnset` so that unset variables aren't errors. */
  readonly stack: LoadedStack;
  /** The name that the stack will be deployed under, if known. */
  readonly name?: string;
  /** The name that reports use, which may be a guess. */
  readonly shownName?: string;
  readonly dotEnv?: DotEnv;
  /** True if the user named only the override file, and `baseFileOf` found its base. */
  readonly isBaseAssumed?: boolean;
  /** True for a stack that isn't checked itself, and only tells the others what runs beside them. */
  readonly isNeighbour?: boolean;
}

export interface CheckOptions {
  /** The known state of the target cluster. */
  readonly cluster?: ClusterView;
  readonly contents?: FileContents;
  /** The text of the images file, with the records that `withImageRecords` added. */
  readonly images?: string | undefined;
  /** The target engine's version, such as 29 or 29.1. Defaults to the newest engine among the cluster's nodes. */
  readonly engine?: string;
  readonly ignore?: readonly string[];
  /** Selects the notes to report. Leaving notes out saves time, because a finding's place needs the slow parser. */
  readonly showsNote?: (code: string) => boolean;
  /** True if all the stacks will be deployed, so that one may create an external object of another. */
  readonly isProject?: boolean;
  /** The absolute paths of the missing files that `.gitignore` covers. */
  readonly gitIgnored?: ReadonlySet<string>;
}

/**
 * Checks stacks before deployment and returns diagnostics in file order. Stacks checked together are assumed to share a
 * cluster, but not to be deployed at the same time.
 */
export function checkStacks(stacks: readonly StackToCheck[], options: CheckOptions = {}): FileProblem[] {
  return runToCompletion(checkStacksInSteps(stacks, options));
}

type Rule = (view: StackView, report: Report) => void;

/** Runs `checkStacks` as a generator that yields after each rule, so that the editor stays responsive. */
export function* checkStacksInSteps(stacks: readonly StackToCheck[], options: CheckOptions = {}) {
  const results = yield* checkEachStack(stacks, options);
  return distinctFindings(results.flatMap(({ diagnostics }) => diagnostics));
}

export interface StackFindings {
  readonly diagnostics: readonly FileProblem[];
  /** The findings that a comment or `ignore` has silenced. */
  readonly silenced: readonly FileProblem[];
}

/** Returns the findings of each stack that isn't a neighbour. Yields after each rule. */
export function* checkEachStack(
  stacks: readonly StackToCheck[],
  {
    cluster,
    contents = new Map(),
    images,
    engine: chosen,
    ignore = [],
    showsNote,
    isProject,
    gitIgnored,
  }: CheckOptions = {},
): Generator<void, StackFindings[]> {
  const release = chosen ?? newestEngineOf(cluster);
  const engine = profileFor(release);
  const views: StackView[] = [];
  for (const { stack, name } of stacks) {
    views.push(new StackView(stack, name, { contents, images }));
    yield;
  }

  const neighbours = new Neighbours(views, cluster);
  const named = stacks.map(({ stack, name = '' }) => ({ stack: name, loaded: stack }));
  const project = isProject && stacks.length > 1 ? combinedConfig(named) : undefined;
  yield;
  const misspelt = project && misspeltNetworks(project);
  const ignored = new Set(ignore.flatMap(silencedCodes));
  const results: StackFindings[] = [];
  for (const [index, view] of views.entries()) {
    if (view.loaded.sources.length === 0 || stacks[index]?.isNeighbour) continue;
    const report = new Report(stacks[index]?.shownName ?? view.name ?? '', showsNote);
    const hasStrayCharacters = checkStrayCharacters(view, report);
    if (!hasStrayCharacters) checkRefusals(view, report);
    // An ignore comment can't silence the findings reported up to here, because Docker refuses such a file.
    const refusals = report.found.map((finding) => ({ ...finding, isRefusal: true }));
    // The rules skip a file with syntax errors, because a partly parsed file would mislead them.
    const isReadable = !hasStrayCharacters && view.loaded.problems.every(({ kind }) => kind !== 'syntax');
    const names = new StackNames(view);
    const rules: readonly Rule[] = [
      () => checkVariables(view, report, stacks[index]!.dotEnv),
      () => stacks[index]!.isBaseAssumed && reportBaseFile(view, report),
      checkMerge,
      () => checkIgnored(view, report, contents),
      checkOldForms,
      checkDescriptions,
      checkReferences,
      () => checkLocalImages(view, report, cluster),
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
      checkRabbitHostnames,
      () => checkLocalData(view, report, cluster),
      () => checkWatchers(view, report, cluster),
      () => checkOldClients(view, report, release, chosen === undefined ? cluster : undefined),
      checkEnvironment,
      checkSecretPaths,
      checkRestartPolicies,
      () => checkFiles(view, report, contents, gitIgnored),
      checkFileModes,
      // Health commands are checked per file, because merging joins their lists, which `checkMerge` reports.
      ...view.layers.map((layer) => () => checkHealthCommands(layer, report)),
      () => checkLocalhostProbes(view, report, profiles[engine], contents),
      () => checkHealth(view, report, names),
      () => checkOwnNames(view, report, names),
      () => checkObjects(view, report, cluster, contents, project),
      () => checkDiscovery(view, report, names, neighbours),
      checkNetworkLabels,
      () => cluster?.networks || checkMisspeltNetworks(view, report, misspelt),
      () => checkProxies(view, report, names),
      () => {
        const setups = traefiksOf(view, neighbours).map((traefik) => traefikSetupOf(traefik, contents));
        checkLabelPlaces(view, report, setups);
        checkTraefikSettings(view, report, setups);
        checkTraefikNames(view, report, setups, neighbours, contents);
        checkTraefikRouters(view, report, setups, neighbours);
        checkCertificateOrders(view, report, setups, cluster);
      },
      () => checkProxyNetworks(view, report, neighbours, contents),
      () => checkUpstreams(view, report, names, contents),
      () => checkSharedUpstreams(view, report, contents),
      () => checkStickiness(view, report, names, contents),
      () => checkAllowLists(view, report, neighbours, contents),
    ];
    if (isReadable) {
      for (const rule of rules) {
        rule(view, report);
        yield;
      }
      if (!ignored.has('shared-name')) yield* checkSharedNames(view, report, neighbours, contents);

      // The engine check runs last, because it skips mistakes that other rules reported. It has places only in stack files.
      checkEngine(new StackView(view.loaded, view.name), report, engine);
      yield;
    }

    const silencers = new Map<string, (finding: FileProblem) => boolean>();
    for (const { name, document } of isReadable ? view.loaded.sources : [])
      silencers.set(name, yield* silencerOf(document.text));
    const isSilenced = (finding: FileProblem) => ignored.has(finding.code) || silencers.get(finding.file)?.(finding);
    const found = report.found.slice(refusals.length).filter((finding) => !dependsOnUnreadEntries(view, finding));
    const shown = [...refusals, ...found.filter((finding) => !isSilenced(finding))];
    results.push({
      diagnostics: distinctFindings(sorted(view, shareFixes(shown))),
      silenced: found.filter(isSilenced),
    });
  }
  return results;
}

/** Removes duplicates: an anchor repeats a mistake in several services, and a base file in several stacks. */
export function distinctFindings(found: readonly FileProblem[]): FileProblem[] {
  const keyOf = ({ file, range, code, message }: FileProblem) => JSON.stringify([file, range, code, message]);
  return [...new Map(found.map((finding) => [keyOf(finding), finding])).values()];
}

/**
 * Returns the version of the cluster's newest engine, because a task that this engine refuses would fail on its node.
 */
function newestEngineOf(cluster: ClusterView | undefined): string {
  const versions = (cluster?.nodes ?? []).flatMap(({ Description }) => Description?.Engine?.EngineVersion || []);
  return versions.sort(compareNatural).at(-1) ?? cluster?.engine ?? defaultProfile;
}

function sorted({ loaded }: StackView, found: readonly FileProblem[]): FileProblem[] {
  const rank = ({ file }: FileProblem) => loaded.sources.findIndex(({ name }) => name === file);
  return found.toSorted((a, b) => (a.file === b.file ? a.range.start - b.range.start : rank(a) - rank(b)));
}

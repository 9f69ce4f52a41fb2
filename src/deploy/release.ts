// Turns a stack's files into a release: the specs that the plan judges, that the record keeps, and that the swarm gets.

import type { ServiceSpec } from '../api';
import { withContainer } from '../api/spec-edits';
import type { EngineClient } from '../client/engine-client';
import { decodeTextFile } from '../formats/text';
import type { RegistryAnswers } from '../stack/change/registry';
import { withRegistryAnswer } from '../stack/change/registry';
import { imageOf, queriesRegistry } from '../stack/change/specs';
import { describeVariables } from '../stack/change/unset-uses';
import { keepVariableOrder } from '../stack/compare/comparable';
import { imageLabel } from '../stack/convert/namespace';
import { wantedSpec } from '../stack/convert/wanted-spec';
import type { CompareSecret } from '../stack/deploy/compare-secret';
import type { ResolveImage } from '../stack/deploy/deploy';
import { withTag } from '../stack/deploy/image';
import { beforeDeploy } from '../stack/deploy/read';
import type { Prerequisites } from '../stack/releases/order';
import { findPrerequisites, inWritingOrder, listDependencies, withServiceOrder } from '../stack/releases/order';
import type { RecordContents } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import { specsByName } from '../stack/releases/state';
import type { Version } from '../stack/releases/versions';
import { chooseVersions, readAsVersions, withVersions } from '../stack/releases/versions';
import type { PreparedChange } from '../trials/run/prepared/prepare';
import type { History } from './history';
import type { DeployableStack } from './load/load';
import { prepareDeployment } from './writes/deployment';

/** Returns the user's login for an image's registry, encoded for the engine. */
export type LoginOf = (image: string) => string | undefined;

/** A whole state of a stack, with the way to reach it from the running one. */
export interface Release {
  readonly history: History;
  /** The specs of all services afterwards, also of those that stay as they are. */
  readonly state: StackState;
  readonly prerequisites: Prerequisites;
  /** Maps each service to the services in its `depends_on`. */
  readonly dependencies?: Prerequisites;
  readonly versions: readonly Version[];
  readonly details: Pick<RecordContents, 'commit' | 'restores' | 'defaulted' | 'given' | 'sendsLogins'>;
  /** Returns the contents of those of these secrets that have a file. */
  readSecrets?(names: ReadonlySet<string>): Promise<string[]>;
  /** Gives the specs their objects' IDs. Throws Docker's error if an external object is missing. */
  prepare(client: EngineClient): Promise<PreparedChange<readonly { readonly id: string; readonly name: string }[]>>;
  /** The services that get a second write once their update has completed. It replaces no task. */
  readonly paced?:
    | { readonly names: readonly string[]; prepare(client: EngineClient): Promise<PreparedChange> }
    | undefined;
  /** The services whose earlier rollback has paused. They get no write, because each write ends a pause. */
  readonly paused?: readonly string[];
}

export interface FileRelease extends Release, DeployableStack {
  readonly stack: string;
  readonly prune: boolean;
  /** The specs of the files' services. It is empty if Docker refuses the files. */
  readonly specs: StackState;
  /** Docker's error for files that it refuses. */
  readonly refusal: string | undefined;
}

export interface ReleaseSettings {
  readonly prune: boolean;
  readonly resolveImage: ResolveImage;
  readonly registry: RegistryAnswers;
  /** Set only if the user has asked to send the logins. */
  readonly loginOf: LoginOf | undefined;
  readonly commit: RecordContents['commit'];
  /** A run that only reads has none. */
  readonly compareSecret?: CompareSecret | undefined;
}

export async function makeRelease(
  files: DeployableStack,
  history: History,
  settings: ReleaseSettings,
): Promise<FileRelease> {
  const { stack, cluster, running } = history;
  const { prune, loginOf, commit, compareSecret } = settings;
  const versions = await chooseVersions({ ...files, stack, cluster, compareSecret });
  const loaded = withVersions(files.loaded, versions);
  const read = readAsVersions(files.read, loaded, versions);

  const { converted, refusal } = convertServices({ ...files, loaded }, stack);
  const before = specsByName(history.state);
  const wanted = converted.map((spec) => {
    const stored = before.get(spec.Name);
    return keepVariableOrder(chooseImage(spec, stored, settings), stored);
  });
  const prerequisites = findPrerequisites(loaded.config, stack, wanted, cluster);
  const specs = inWritingOrder(wanted, history.state, prerequisites);

  const inFiles = specsByName(specs);
  const obsolete = history.state.filter(({ Name }) => !inFiles.has(Name));
  const config = withServiceOrder(loaded.config, stack, specs);
  const inputs = { config, stack, prune, running, specs: inFiles, read, registryAuth: loginOf };

  return {
    ...files,
    loaded,
    stack,
    prune,
    specs,
    refusal,
    history,
    state: prune ? specs : [...specs, ...obsolete],
    prerequisites,
    dependencies: listDependencies(loaded.config, stack, wanted),
    versions,
    details: { commit, ...describeVariables(loaded, files.env), sendsLogins: loginOf !== undefined },
    readSecrets(names) {
      const own = versions.filter(({ kind, name }) => kind === 'secrets' && names.has(name));
      const paths = own.flatMap(({ key, file }) => (file && loaded.config.secrets[key]?.file) || []);
      return Promise.all(paths.map((path) => read(path).then(decodeTextFile)));
    },
    prepare: (client) => (refusal ? Promise.reject(new Error(refusal)) : prepareDeployment(client, inputs)),
  };
}

function convertServices({ loaded }: DeployableStack, stack: string) {
  const { refusal } = beforeDeploy(loaded);
  if (refusal !== undefined) return { converted: [], refusal };

  try {
    return { converted: Object.keys(loaded.config.services).map((key) => wantedSpec(key, loaded.config, stack)) };
  } catch (error) {
    return { converted: [], refusal: (error as Error).message };
  }
}

/** Unless the registry is asked, an unchanged image keeps its digest, but not its platforms, as with Docker. */
function chooseImage(spec: ServiceSpec, stored: ServiceSpec | undefined, settings: ReleaseSettings): ServiceSpec {
  const written = imageOf(spec.TaskTemplate);
  if (queriesRegistry(settings, written, stored)) return withRegistryAnswer(spec, settings.registry, stored);
  if (stored?.Labels?.[imageLabel] !== written) return withTag(spec);

  return withContainer(spec, { Image: imageOf(stored.TaskTemplate) });
}

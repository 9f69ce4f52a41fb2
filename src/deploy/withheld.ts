// Takes the contents of the secrets that are in use out of earlier records. Any reader of the API can read a record.
import type { ServiceSpec } from '../api';
import { hiddenValue } from '../formats/credentials';
import { mapTexts } from '../formats/one-line';
import { listCredentials } from '../stack/change/field-credentials';
import { namesByID } from '../stack/compare/compare-stack';
import { withWantedValues } from '../stack/compare/hidden-values';
import type { CompareSecret } from '../stack/deploy/compare-secret';
import { isGood } from '../stack/releases/facts';
import type { ReleaseRecord } from '../stack/releases/record';
import type { StackState } from '../stack/releases/state';
import { isSameService, specsByName, withNames } from '../stack/releases/state';
import { listMounted } from '../stack/releases/versions';
import type { History } from './history';
import type { Release } from './release';

/** In characters. A shorter text may stand anywhere by chance, so it counts only as a variable's credential. */
const minLength = 6;

/** Returns the earlier records that give a secret away, each in a form that doesn't. `kept` ends with the release's own. */
export async function withholdSecrets(release: Release, kept: readonly ReleaseRecord[], compare: CompareSecret) {
  // Until this release is seen working, a rollback needs these as they are.
  const own = kept.at(-1);
  const needed = own && isGood(own) ? [own] : [...kept.slice(-2), kept.findLast(isGood)];
  const earlier = kept.filter((record) => !needed.includes(record));

  const values = earlier.length > 0 ? await findSecretValues(release, earlier, compare) : [];
  return earlier.flatMap((record): ReleaseRecord | [] => {
    const services = record.services.map((spec) => hideValues(spec, values));
    const changed = services.filter((spec, at) => spec !== record.services[at]).map(({ Name }) => Name);
    const { secrets: hashes = {}, withheld = [], ...rest } = record;
    if (changed.length === 0) return Object.keys(hashes).length > 0 ? { ...rest, withheld } : [];

    // The mark is a hash of the specs, against which a reader could test a guess.
    return { ...rest, services, withheld: [...new Set([...withheld, ...changed])], mark: undefined };
  });
}

/** Returns the values that a secret of the release has, and that its own specs don't show anyway. */
async function findSecretValues(release: Release, earlier: readonly ReleaseRecord[], compare: CompareSecret) {
  const { state, history, versions } = release;
  const mounted = new Set(state.flatMap((spec) => listMounted(spec, 'secrets')));
  const texts = (await release.readSecrets?.(mounted)) ?? [];
  const values = texts.map((text) => text.trim()).filter((text) => text.length >= minLength);

  // Only the engine knows the contents of an external secret.
  const unread = (history.cluster.secrets ?? []).filter(
    ({ Spec }) =>
      mounted.has(Spec.Name) && !versions.some(({ kind, name }) => kind === 'secrets' && name === Spec.Name),
  );
  async function isInSecret(value: string, isDropped: boolean): Promise<boolean> {
    if (texts.some((text) => matchWhole(value).test(text))) return true;

    for (const secret of isDropped ? unread : [])
      for (const end of ['', '\n']) if (await compare(secret, new TextEncoder().encode(value + end))) return true;
    return false;
  }

  for (const [value, isDropped] of listFormerCredentials(state, earlier))
    if (await isInSecret(value, isDropped)) values.push(value);
  return [...new Set(values)].filter((value) => state.every((spec) => hideValues(spec, [value]) === spec));
}

function listVariableCredentials(spec: ServiceSpec | undefined) {
  return (spec?.TaskTemplate.ContainerSpec?.Env ?? []).flatMap((pair) => {
    const [name = ''] = pair.split('=', 1);
    return listCredentials(['environment', name], pair.slice(name.length + 1)).map((value) => ({ name, value }));
  });
}

/** Maps each credential in the records' variables to whether its variable has no successor in the running service. */
function listFormerCredentials(state: StackState, earlier: readonly ReleaseRecord[]): Map<string, boolean> {
  const running = specsByName(state);
  const found = new Map<string, boolean>();
  for (const spec of earlier.flatMap(({ services }) => services)) {
    const present = listVariableCredentials(running.get(spec.Name));
    for (const { name, value } of listVariableCredentials(spec))
      if (value !== hiddenValue) found.set(value, found.get(value) || !present.some((one) => one.name === name));
  }
  return found;
}

const matchWhole = (value: string) => new RegExp(`(?<![\\p{L}\\p{N}])${RegExp.escape(value)}(?![\\p{L}\\p{N}])`, 'gu');

/** Returns the very same spec if it has none of the values. Its names stay, because the swarm shows them anyway. */
function hideValues(spec: ServiceSpec, values: readonly string[]): ServiceSpec {
  const { Labels, TaskTemplate } = spec;
  const { ContainerSpec, LogDriver } = TaskTemplate;
  const { Env, Command, Args, Healthcheck, Labels: ofTasks, Mounts } = ContainerSpec ?? {};
  let isChanged = false;

  const hide = <Part>(part: Part): Part =>
    mapTexts(part, (text) => {
      const hidden = values.reduce(
        (own, value) => (own.includes(value) ? own.replace(matchWhole(value), hiddenValue) : own),
        text,
      );
      isChanged ||= hidden !== text;
      return hidden;
    });

  const container = { ...ContainerSpec, ...hide({ Env, Command, Args, Healthcheck, Labels: ofTasks, Mounts }) };
  const task = { ...TaskTemplate, ContainerSpec: container, LogDriver: hide(LogDriver) };
  const hidden = { ...spec, Labels: hide(Labels), TaskTemplate: task };
  return isChanged ? hidden : spec;
}

/** Takes the withheld values from the engine, which keeps one earlier spec of each service. Throws if it lacks one. */
export function restoreWithheld(
  { running, cluster }: History,
  target: ReleaseRecord,
  services: StackState,
): StackState {
  const names = namesByID(cluster);
  return services.map((spec) => {
    if (!target.withheld?.includes(spec.Name) || !JSON.stringify(spec).includes(hiddenValue)) return spec;

    const service = running.find(({ Spec }) => Spec.Name === spec.Name);
    const known = [service?.Spec, service?.PreviousSpec].flatMap((one) => (one ? withNames(one, names) : []));
    const source = known.find((one) => isSameService(spec, one));
    if (source) return withWantedValues(spec, source);

    throw new Error(
      `release ${target.number} gave ${spec.Name} a value that is a secret now, so its record no longer has it. Deploy the files of that release instead`,
    );
  });
}

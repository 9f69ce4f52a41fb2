// Checks a conversion's result against the original, so that no mistake of a pass goes unreported.
import { say } from '../formats/message';
import type { Path } from '../stack/yaml/values';
import type { Settings } from './comparable';
import { describeDeployed, describeOriginal, flattenSettings } from './comparable';
import type { Draft } from './draft';
import type { Readings } from './readings';

const objectSections = ['networks', 'volumes', 'secrets', 'configs'] as const;

/** Makes an obstacle of each difference that no remark explains. It names the setting, as a value may be a credential. */
export function reportDifferences(draft: Draft, readings: Readings): void {
  const isIntended = ([section = '', name = '', ...setting]: Path) =>
    [name, draft.renamed.get(String(name)) ?? name].some((own) =>
      draft.intentions.includes([section, own, ...setting]),
    );

  for (const path of findDifferences(readings, draft.renamed).filter((one) => !isIntended(one)))
    draft.obstacles.add(
      path,
      say('Docker reads this differently in the stack than Compose does in the original. Compare the two by hand.'),
      { detail: path.slice(2).join('.') || undefined, explains: [] },
    );
}

/** `renamed` has the new names of services. The paths have the old ones. */
function findDifferences({ original, deployed, built }: Readings, renamed: ReadonlyMap<string, string>): Path[] {
  const ofServices = Object.entries(original.services).flatMap(([name, service]): Path[] => {
    const key = renamed.get(name) ?? name;
    const converted = deployed.services[key];
    if (!converted) return [['services', name]];

    const after = describeDeployed(converted, deployed, built ? built.services[key]?.build : service.build);
    return compare(['services', name], describeOriginal(name, service, original), after);
  });

  const kept = new Set(Object.keys(original.services).map((name) => renamed.get(name) ?? name));
  const added = Object.keys(deployed.services).filter((name) => !kept.has(name));

  const ofObjects = objectSections.flatMap((section) =>
    Object.entries(original[section]).flatMap(([key, object]) => {
      const describe = (own: { name?: string; external?: boolean; file?: string } = {}) =>
        flattenSettings({
          ...own,
          name: own.name ?? (own.external ? key : `${original.name}_${key}`),
          file: own.external ? undefined : own.file,
        });
      return compare([section, key], describe(object), describe(deployed[section][key]));
    }),
  );
  return [...ofServices, ...added.map((name) => ['services', name]), ...ofObjects];
}

function compare(subject: Path, before: Settings, after: Settings): Path[] {
  const keys = [...new Set([...before.keys(), ...after.keys()])];
  return keys.filter((key) => before.get(key) !== after.get(key)).map((key) => [...subject, ...JSON.parse(key)]);
}

import type { ServiceSpec } from '../../../api';
import type { Setting } from '../../../views/model/forms/service-settings';
import { allSettings } from '../../../views/model/forms/service-settings';
import type { KnobName, Knobs } from './knob-names';
import { knobNames } from './knob-names';

const settings = new Map<string, Setting>(allSettings.map((setting) => [setting.key, setting]));
const setting = (name: KnobName): Setting => settings.get(name)!;

export function readKnobs(spec: ServiceSpec): Knobs {
  return Object.fromEntries(
    knobNames.map((name) => [
      name,
      setting(name)
        .read(spec)
        .replace(/@sha256:.*/, ''),
    ]),
  ) as unknown as Knobs;
}

/** Returns the CLI's error for each invalid setting, by name. */
export function checkKnobs(knobs: Knobs, spec: ServiceSpec): Partial<Record<KnobName, string>> {
  return Object.fromEntries(
    knobNames.flatMap((name) => {
      const { choices, check } = setting(name);
      const wrong = choices && !choices.includes(knobs[name]) ? choices.join(', ') : check(knobs[name], spec);
      return wrong === undefined ? [] : [[name, wrong]];
    }),
  );
}

/** Returns the spec with the settings applied. Only changed settings are written, so that an image keeps its digest. */
export function applyKnobs(knobs: Knobs, spec: ServiceSpec): ServiceSpec {
  const before = readKnobs(spec);
  return knobNames.reduce(
    (changed, name) => (knobs[name] === before[name] ? changed : setting(name).write(knobs[name], changed)),
    spec,
  );
}

/** Returns true if the changed spec replaces the service's tasks. */
export function wouldReplaceTasks(changed: ServiceSpec, spec: ServiceSpec): boolean {
  return JSON.stringify(changed.TaskTemplate) !== JSON.stringify(spec.TaskTemplate);
}

// Says what is wrong with a setting or a rule of Traefik.
import type { SettingFault } from '../../formats/proxies/traefik/faults';
import { otherReleases } from '../../formats/proxies/traefik/faults';
import type { RuleFault } from '../../formats/proxies/traefik/rules';
import type { SettingKind } from '../../formats/proxies/traefik/table';
import type { Message } from '../checks/file-problem';
import { say } from '../checks/file-problem';

export const valuesOfKind: Partial<Record<SettingKind, Message>> = {
  boolean: say('true or false'),
  switch: say('true or false'),
  integer: say('a whole number'),
  number: say('a number'),
  duration: say('a time such as 10s'),
  list: say('a list with commas'),
};

const shownFields = 4;

const swarmModeKey = /^providers\.docker\.swarmmode/i;

/** Says what replaces a refused setting of Traefik 2's swarm mode. Returns undefined for any other key. */
export function swarmModeMessage(key: string): Message | undefined {
  if (!swarmModeKey.test(key)) return undefined;

  return say(
    'Traefik 3 has removed "swarmMode". Use --providers.swarm instead, and move the other settings of "providers.docker" to "providers.swarm". There, "swarmModeRefreshSeconds" is called "refreshSeconds".',
  );
}

export function settingMessage(fault: SettingFault, release: string | undefined, nearest?: string): Message {
  const name = fault.part.text;
  if (fault.kind === 'value')
    return say('Traefik expects {0} as the value of "{1}".', [valuesOfKind[fault.expected] ?? say('a number')], name);

  if (fault.kind === 'alone') {
    const fields = fault.fields.slice(0, shownFields).map((field) => `${name}.${field === '*' ? 'NAME' : field}`);
    return say('Traefik refuses "{0}" alone. It needs a setting below it, such as {1}.', name, fields.join(', '));
  }

  if (nearest) return say('Traefik has no setting "{0}" here. Did you mean "{1}"?', name, nearest);

  const { since, removedIn } = otherReleases(fault.spans, release);
  if (since) return say('Traefik {0} has no setting "{1}" here. It came with version {2}.', release ?? '', name, since);
  if (removedIn)
    return say('Traefik {0} has no setting "{1}" here. Version {2} removed it.', release ?? '', name, removedIn);
  return say('Traefik has no setting "{0}" here.', name);
}

export function ruleMessage({ step, error, start, end, nearest }: RuleFault, rule: string): Message {
  const text = rule.slice(start, end);
  if (nearest) return say('Traefik has no matcher "{0}". Did you mean "{1}"?', text, nearest);
  if (text.startsWith("'"))
    return say('Traefik can’t read this rule. Put its values in backticks, not in single quotes.');
  if (step === 'parsing' && error === '')
    return say(
      'Traefik can’t read this rule. Check its brackets, backticks, && and ||, and that no line ends with a bracket.',
    );
  return say('Traefik refuses this rule: {0}.', error.replace(/^error while \w+ rule \w+: /, ''));
}

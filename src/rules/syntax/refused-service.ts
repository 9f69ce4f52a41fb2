import type { ProfileName } from '../../api';
import { checkServiceEnums } from '../../simulation/engine/convert/service';
import { validateServiceSpec } from '../../simulation/swarm/controlapi/validate-service';
import { say } from '../../stack/checks/file-problem';
import { StackView } from '../../stack/checks/stack-view';
import type { ComposeService } from '../../stack/compose/types';
import { omitUnknown } from '../../stack/compose/unknown';
import { configReferences, secretReferences } from '../../stack/convert/references';
import { convertService } from '../../stack/convert/service';
import { goText } from '../../stack/yaml/scalars';
import type { Path, YamlValue } from '../../stack/yaml/values';
import { isList, isMap } from '../../stack/yaml/values';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';

export const refusedService: Cause = {
  code: 'refused-service',
  errorTexts: [
    /(?:TaskSpec|ContainerSpec): (?!image|.* is not a valid repository)|invalid (?:cpu|memory) value/i,
    /desc = .*must (?:not be negative|be non-negative)|Jobs may not have an update config|have a conflicting target|malformed (?:file )?\w+ reference/i,
    /cannot be explicitly attached to the ingress network|CredentialSpec references config/i,
    /duplicate (?:mount|secret|config) target|rollback configuration is not supported for jobs|cannot ask for negative resource/i,
  ],
  isAboutFile: true,
  differsByValue: true,
  whileRunning: 'settled',
  inFiles: checkEngine,
  runsLast: true,
  page: {
    title: 'Docker refuses this service',
    what: 'The deployment stops at this service. Docker doesn’t remove the networks, services and other objects that were already created.',
    rule: 'The error comes directly from docker stack deploy or the engine.',
    fix: 'Correct the setting that the error names.',
  },
};

interface Refusal {
  readonly by: 'command' | 'engine';
  readonly error: string;
}

/**
 * Converts and validates each service as the docker command and the engine do, and reports their errors verbatim. Skips
 * services that already have an error.
 */
function checkEngine({ view: effective, engine }: FileFacts, report: Report): void {
  // The variables of env files have no place in a stack file.
  const view = new StackView(effective.loaded, effective.name);
  const explained = report.servicesWithErrors();

  for (const [name, written] of view.services) {
    if (explained.has(name)) continue;

    // Docker may accept any entry that has an unset variable.
    const service = view.loaded.unset.length > 0 ? { image: 'unknown', ...omitUnknown(written) } : written;
    const refusal = findRefusal(view, name, service, engine);
    if (!refusal) continue;

    const message =
      refusal.by === 'command'
        ? say('docker stack deploy refuses "{0}": {1}', name, refusal.error)
        : say('The engine refuses "{0}": {1}', name, refusal.error);
    const path = findRefusedPath(view, name, service, engine);
    const value = valueIn(view.at(path), refusal.error, path);
    report.add(view, value?.path ?? path, 'failure', message, { key: !value });
  }
}

/** Returns the path of the single entry whose removal makes the service valid, or else the service's path. */
function findRefusedPath(view: StackView, name: string, service: ComposeService, engine: ProfileName): Path {
  const isFine = (changed: ComposeService) => findRefusal(view, name, changed, engine) === undefined;
  const { deploy = {} } = service;
  const causes = [
    ...Object.keys(service)
      .filter((key) => key !== 'deploy' && isFine({ ...service, [key]: undefined }))
      .map((key) => [key]),
    ...Object.keys(deploy)
      .filter((key) => isFine({ ...service, deploy: { ...deploy, [key]: undefined } }))
      .map((key) => ['deploy', key]),
  ].map((path) => ['services', name, ...path]);
  return causes.length === 1 && view.has(causes[0]!) ? causes[0]! : ['services', name];
}

/** Finds the service's longest value that Docker's error quotes, or else a value whose key the error names. */
function valueIn(value: YamlValue | undefined, message: string, path: Path): { text: string; path: Path } | undefined {
  if (isMap(value) || isList(value)) {
    const found = Object.entries(value).flatMap(([key, item]: [string, YamlValue]) => {
      const part = isList(value) ? Number(key) : key;
      return valueIn(item, message, [...path, part]) ?? [];
    });
    return found.sort((a, b) => b.text.length - a.text.length)[0];
  }
  const text = goText(value ?? '');
  const at = text.length < 2 || text === path[1] ? -1 : message.indexOf(text);
  const isWhole = at >= 0 && !/\w/.test(message[at - 1] ?? '') && !/\w/.test(message[at + text.length] ?? '');
  if (isWhole) return { text, path };
  const key = String(path.at(-1));
  return key.length > 3 && new RegExp(`\\b${key}\\b`, 'i').test(message) ? { text: '', path } : undefined;
}

function findRefusal(view: StackView, name: string, service: ComposeService, engine: ProfileName): Refusal | undefined {
  const plain = service.credential_spec ? { ...service, credential_spec: undefined } : service;
  // Avoids copying the stack's configuration for most services, since a copy takes as long as the check.
  const config = plain === view.config.services[name] ? view.config : { ...view.config, services: { [name]: plain } };
  let spec: ReturnType<typeof convertService>;
  try {
    // The IDs of secrets and configs are unknown, but the references to them can still be validated.
    secretReferences(service, view.config, 'stack');
    configReferences(service, view.config, 'stack');
    spec = convertService(name, config, view.name ?? 'stack');
  } catch (error) {
    return { by: 'command', error: (error as Error).message };
  }
  try {
    checkServiceEnums(spec, engine);
    validateServiceSpec(spec);
    return undefined;
  } catch (error) {
    return { by: 'engine', error: (error as Error).message };
  }
}

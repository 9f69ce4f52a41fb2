import type { ProfileName } from '../../../api';
import type { Report } from '../../../rules/check/report';
import { checkServiceEnums } from '../../../simulation/engine/convert/service';
import { validateServiceSpec } from '../../../simulation/swarm/controlapi/validate-service';
import { unsetText } from '../../compose/interpolate';
import type { ComposeService } from '../../compose/types';
import { configReferences, secretReferences } from '../../convert/references';
import { convertService } from '../../convert/service';
import { goText } from '../../yaml/scalars';
import type { Path, YamlValue } from '../../yaml/values';
import { isList, isMap } from '../../yaml/values';
import { english, say } from '../diagnostic';
import type { StackView } from '../stack-view';

/**
 * Converts and validates each service as the docker command and the engine do, and reports their errors verbatim. Skips
 * services that already have an error.
 */
export function checkEngine(view: StackView, report: Report, engine: ProfileName): void {
  for (const [name, service] of view.services) {
    if (report.refused.has(name)) continue;
    const problem = problemOf(view, name, service, engine);
    if (!problem) continue;
    const path = findRefusedPath(view, name, service, engine);
    const value = valueIn(view.at(path), english(problem), path);
    report.add(view, value?.path ?? path, 'error', 'refused-service', problem, { key: !value });
  }
}

/** Returns the path of the single entry whose removal makes the service valid, or else the service's path. */
function findRefusedPath(view: StackView, name: string, service: ComposeService, engine: ProfileName): Path {
  const isFine = (changed: ComposeService) => problemOf(view, name, changed, engine) === undefined;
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

/** Finds the service's longest value that an error message quotes, or else a value whose key the message names. */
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

function problemOf(view: StackView, name: string, service: ComposeService, engine: ProfileName) {
  const refers = service.secrets ?? service.configs ?? service.credential_spec;
  const plain = refers ? { ...service, secrets: undefined, configs: undefined, credential_spec: undefined } : service;
  // Avoids copying the stack's configuration for most services, since a copy takes as long as the check.
  const config = plain === view.config.services[name] ? view.config : { ...view.config, services: { [name]: plain } };
  let spec: ReturnType<typeof convertService>;
  try {
    // The IDs of secrets and configs are unknown, but the references to them can still be validated.
    secretReferences(service, view.config, 'stack');
    configReferences(service, view.config, 'stack');
    spec = convertService(name, config, view.name ?? 'stack');
  } catch (error) {
    const { message } = error as Error;
    // An unset variable in a volume's source may turn out to be a path, so the error isn't certain.
    return message.includes(unsetText) ? undefined : say('docker stack deploy refuses "{0}": {1}', name, message);
  }
  try {
    checkServiceEnums(spec, engine);
    validateServiceSpec(spec);
    return undefined;
  } catch (error) {
    return say('The engine refuses "{0}": {1}', name, (error as Error).message);
  }
}

import type { ConfigReference, ContainerSpec, Mount, ProfileName } from '../../../api';
import { profiles } from '../../../api';
import { EngineError } from '../http';

const propagations = ['rprivate', 'private', 'rshared', 'shared', 'rslave', 'slave'];
const credentials = [
  ['Config', '"config"'],
  ['File', '"file"'],
  ['Registry', '"registry"'],
] as const;

function invalid(message: string): EngineError {
  return new EngineError(400, message);
}

/**
 * Rejects a container spec that the engine can't convert to SwarmKit's form, checking in the engine's order (API-27).
 */
export function checkContainerSpec(spec: ContainerSpec, profile: ProfileName): void {
  const credential = spec.Privileges?.CredentialSpec;
  if (credential) checkCredential(credential as Readonly<Record<string, unknown>>);
  for (const config of spec.Configs ?? []) checkConfig(config);
  for (const mount of spec.Mounts ?? []) checkMount(mount, profile);
}

function checkCredential(given: Readonly<Record<string, unknown>>): void {
  const words = credentials.filter(([field]) => given[field]).map(([, word]) => word);
  const start = 'invalid CredentialSpec: ';
  if (words.length === 0)
    throw invalid(`${start}must either provide "file", "registry", or "config" for credential spec`);
  if (words.length === 1) return;
  const last = words.pop();
  throw invalid(
    `${start}cannot specify both ${words.join(', ')}${words.length > 1 ? ',' : ''} and ${last} credential specs`,
  );
}

function checkConfig({ File, Runtime }: ConfigReference): void {
  if (File && Runtime) throw invalid('invalid Config: cannot specify both File and Runtime');
  if (!File && !Runtime) throw invalid('invalid Config: either File or Runtime should be set');
}

function checkMount({ Type, BindOptions }: Mount, profile: ProfileName): void {
  if (Type && !profiles[profile].mountTypes.includes(Type.toLowerCase()))
    throw invalid(`invalid MountType: ${JSON.stringify(Type)}`);
  const propagation = BindOptions?.Propagation;
  if (propagation && !propagations.includes(propagation.toLowerCase()))
    throw invalid(`invalid MountPropagation: ${JSON.stringify(propagation)}`);
}

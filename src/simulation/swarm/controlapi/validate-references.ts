import type { ContainerSpec, FileTarget } from '../../../api';
import { invalidArgumentStatus } from './names';

/** Throws StatusError for a container's first malformed reference to a secret or config (API-25). */
export function validateReferences({ Secrets = [], Configs = [], Privileges }: ContainerSpec): void {
  validateTargets(
    'secret',
    Secrets.map(({ SecretID, SecretName, File }) => ({ id: SecretID, name: SecretName, file: File, target: File })),
  );
  validateTargets(
    'config',
    Configs.map(({ ConfigID, ConfigName, File, Runtime }) => {
      return { id: ConfigID, name: ConfigName, file: File, target: File ?? Runtime };
    }),
  );
  // The engine reads a credential spec directly from its config, which must therefore have a runtime target.
  const credential = Privileges?.CredentialSpec?.Config;
  if (credential && !Configs.some(({ ConfigID, Runtime }) => ConfigID === credential && Runtime)) {
    throw invalidArgumentStatus(
      `CredentialSpec references config '${credential}', but that config isn't in config references with RuntimeTarget`,
    );
  }
}

interface Reference {
  readonly id: string;
  readonly name: string;
  readonly file: FileTarget | undefined;
  readonly target: unknown;
}

function validateTargets(kind: 'secret' | 'config', references: readonly Reference[]): void {
  const users = new Map<string, string>();
  for (const { id, name, file, target } of references) {
    if (!id || !name) throw invalidArgumentStatus(`malformed ${kind} reference`);
    if (!target) throw invalidArgumentStatus(`malformed ${kind} reference, no target provided`);
    if (!file) continue;
    if (!file.Name) throw invalidArgumentStatus(`malformed file ${kind} reference, invalid target file name provided`);
    const other = users.get(file.Name);
    if (other !== undefined) {
      throw invalidArgumentStatus(
        `${kind} references '${other}' and '${name}' have a conflicting target: '${file.Name}'`,
      );
    }
    users.set(file.Name, name);
  }
}

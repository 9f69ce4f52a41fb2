import { runToCompletion } from '../../formats/steps';
import { readJournal } from '../../simulation/engine/journal/read';
import { leaveOutSecrets } from '../../simulation/engine/journal/sharing/without-secrets';
import { t } from '../model/l10n';

/** The file format for sharing a cluster with its history: the journal, with the origin in its header. */

export const maxFileBytes = 64 * 2 ** 20;

export interface Origin {
  /** The version of the extension that wrote the file. */
  readonly by: string;
  /** The time at which the file was written, by the writer's clock. */
  readonly at: string;
}

export interface SharedCluster {
  readonly lines: readonly string[];
  readonly origin: Partial<Origin>;
  readonly requests: number;
}

/** Returns the text of a shared file for a journal, without its secrets. */
export const toFile = (journal: readonly string[], origin: Origin): string =>
  runToCompletion(toFileInSteps(journal, origin));

export function* toFileInSteps(journal: readonly string[], origin: Origin): Generator<void, string> {
  const [head = '{}', ...entries] = yield* leaveOutSecrets(journal);
  const whole = JSON.stringify({ ...JSON.parse(head), shared: origin });
  return `${[whole, ...entries].join('\n')}\n`;
}

/** Parses an untrusted shared file. Throws if it is invalid. */
export function fromFile(bytes: Uint8Array): SharedCluster {
  if (bytes.length > maxFileBytes) throw new Error(t('the file is longer than {0} MB', maxFileBytes / 2 ** 20));
  const lines = new TextDecoder().decode(bytes).split('\n');
  const filled = lines.filter((line) => line.trim() !== '');
  const { damage, entries, header } = readJournal(filled);
  if (damage !== undefined) throw new Error(damage);
  const { shared } = JSON.parse(filled[0]!) as { shared?: unknown };
  return {
    lines: filled,
    origin: readOrigin(shared),
    requests: (header?.requests ?? 0) + entries.filter((entry) => 'method' in entry).length,
  };
}

function readOrigin(value: unknown): Partial<Origin> {
  const { by, at } = (value ?? {}) as Record<string, unknown>;
  const text = (field: unknown) => (typeof field === 'string' ? field.slice(0, 100) : undefined);
  return { ...(text(by) && { by: text(by)! }), ...(text(at) && { at: text(at)! }) };
}

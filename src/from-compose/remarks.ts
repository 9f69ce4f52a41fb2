// Collects what a conversion tells its author, and the differences from the original that those remarks explain.
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import type { Path } from '../stack/yaml/values';

/** In a setting's path, a number stands for any item of a list. */
export const anyItem = 0;

/** Each service that uses an `x-` section gets the same change, so the section needs no remark. */
const isExtension = ([section]: Path): boolean => String(section).startsWith('x-');

/** The settings that the conversion changes on purpose, with the paths that `comparable.ts` gives them. */
export class Intentions {
  readonly #paths: Path[] = [];

  /** The settings are those of the service or object at which `path` starts. */
  add(path: Path, settings: readonly Path[]): void {
    for (const setting of settings) if (setting.length > 0) this.#paths.push([...path.slice(0, 2), ...setting]);
  }

  includes(path: Path): boolean {
    return this.#paths.some((own) => own.every((part, at) => typeof part === 'number' || part === path[at]));
  }
}

export interface RemarkOptions {
  /** Follows the subject's name, so that one line serves several ports or files. */
  readonly detail?: string | undefined;
  /** The settings whose difference the remark explains. The default is the one at its path. */
  readonly explains?: readonly Path[];
}

/** Collects remarks, and joins those that differ only in their subject. */
export class Remarks {
  readonly #remarks = new Map<string, { readonly message: Message; readonly subjects: Map<string, Set<string>> }>();

  constructor(private readonly intentions: Intentions) {}

  add(path: Path, message: Message, { detail, explains = [path.slice(2)] }: RemarkOptions = {}): void {
    if (isExtension(path)) return;
    this.intentions.add(path, explains);

    const id = JSON.stringify(message);
    const remark = this.#remarks.get(id) ?? { message, subjects: new Map<string, Set<string>>() };
    this.#remarks.set(id, remark);
    if (path[1] === undefined) return;

    const name = String(path[1]);
    const details = remark.subjects.get(name) ?? new Set<string>();
    remark.subjects.set(name, detail === undefined ? details : details.add(detail));
  }

  list(): Message[] {
    return [...this.#remarks.values()].map(({ message, subjects }) => {
      const names = [...subjects].map(([name, details]) =>
        details.size > 0 ? `${name} (${[...details].join(', ')})` : name,
      );
      return names.length > 0 ? say('{0}: {1}', names.join(', '), [message]) : message;
    });
  }
}

/** Counts the changes that keep the behaviour, or that a step describes. */
export class RoutineChanges {
  readonly #paths = new Set<string>();

  constructor(private readonly intentions: Intentions) {}

  /** Most such changes leave no difference, so they explain only the settings that they list. */
  add(path: Path, ...explains: Path[]): void {
    if (isExtension(path)) return;

    this.intentions.add(path, explains);
    this.#paths.add(JSON.stringify(path));
  }

  get count(): number {
    return this.#paths.size;
  }
}

// Finds the project's Traefik and the names that other stacks define for it, for completion and definitions.
import * as vscode from 'vscode';
import type { LoadedStack } from '../../stack';
import { readContents } from '../../stack/checks';
import type { StackView } from '../../stack/checks/stack-view';
import type { TraefikName, TraefikProject } from '../../stack/proxies/traefik-names';
import { readRoutesTexts, traefikProjectOf, traefikSetupsFor } from '../../stack/proxies/traefik-names';
import { fileBeside, readerFor } from '../stacks/files';
import type { OtherStacks } from './other-stacks';
import { projectDiskOf } from './projects';

const mentionsTraefik = /traefik/i;

/** The stacks of the workspace that mention Traefik. */
export class TraefikStacks {
  constructor(private readonly others: OtherStacks) {}

  /** Returns the other stacks of a file's project that mention Traefik. */
  beside(document: vscode.TextDocument): Promise<StackView[]> {
    return this.others.beside(document, mentionsTraefik);
  }

  /** Returns the Traefiks that may read a stack's labels, and all names that the project defines for them. */
  async projectOf(document: vscode.TextDocument, view: StackView): Promise<TraefikProject> {
    const others = await this.beside(document);
    const stacks = [view, ...others].map(({ loaded }) => loaded);
    const setups = traefikSetupsFor(view, others, await contentsOf(stacks, readerFor(document.uri)));
    return traefikProjectOf([view, ...others], setups, await readRoutesTexts(setups, projectDiskOf(document.uri)));
  }
}

/** Reads the files that several stacks refer to. */
export async function contentsOf(stacks: readonly LoadedStack[], read: (path: string) => Promise<Uint8Array>) {
  const all = await Promise.all(stacks.map((stack) => readContents(stack, read)));
  return new Map(all.flatMap((contents) => [...contents]));
}

export function locationOfName(near: vscode.Uri, found: TraefikName): vscode.Location {
  const { text, range } = found.locate();
  const positionAt = (offset: number) => {
    const lines = text.slice(0, offset).split('\n');
    return new vscode.Position(lines.length - 1, lines.at(-1)?.length ?? 0);
  };
  const uri = found.provider === 'file' ? fileBeside(near, found.file) : vscode.Uri.parse(found.file);
  return new vscode.Location(uri, new vscode.Range(positionAt(range.start), positionAt(range.end)));
}

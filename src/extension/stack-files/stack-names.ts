import * as vscode from 'vscode';
import { guessStackName } from '../../stack/language';

const KEY = 'swarmscope.stackNames';
const CHOICES = 'swarmscope.stackFileChoices';
/** Files that are remembered; the one used longest ago is forgotten first. */
const MOST = 200;

/** The names that stack files were deployed under: asked once, and then remembered in the workspace. */
export class StackNames implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;

  constructor(private readonly state: vscode.Memento) {}

  /** The name that a file was deployed under. */
  known(file: vscode.Uri): string | undefined {
    return this.#all().find(([uri]) => uri === file.toString())?.[1];
  }

  /** The same, or else the name that the file most likely gets. */
  of(file: vscode.Uri): string {
    return this.known(file) ?? guessStackName(file.path);
  }

  /** The file that a stack was last deployed from. */
  fileOf(stack: string): vscode.Uri | undefined {
    const found = this.#all().findLast(([, name]) => name === stack);
    return found && vscode.Uri.parse(found[0]);
  }

  async remember(file: vscode.Uri, stack: string): Promise<void> {
    const others = this.#all().filter(([uri]) => uri !== file.toString());
    await this.state.update(KEY, [...others.slice(1 - MOST), [file.toString(), stack]]);
    this.#changed.fire();
  }

  /** Whether the user said that a file is a stack file, or that it isn't. */
  choiceFor(file: vscode.Uri): boolean | undefined {
    return this.state.get<Record<string, boolean>>(CHOICES)?.[file.toString()];
  }

  async choose(file: vscode.Uri, isStack: boolean | undefined): Promise<void> {
    await this.state.update(CHOICES, { ...this.state.get<object>(CHOICES), [file.toString()]: isStack });
    this.#changed.fire();
  }

  dispose(): void {
    this.#changed.dispose();
  }

  #all(): (readonly [string, string])[] {
    return this.state.get<(readonly [string, string])[]>(KEY, []);
  }
}

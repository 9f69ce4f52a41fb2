import * as vscode from 'vscode';
import { guessStackName } from '../../stack/language';

const KEY = 'swarmscope.stackNames';
const CHOICES = 'swarmscope.stackFileChoices';
/** The number of files whose stack name is remembered. The least recently used is dropped first. */
const maxFiles = 200;

/** Remembers in the workspace the stack name that each file was deployed under, so that the user is asked only once. */
export class StackNames implements vscode.Disposable {
  readonly #changed = new vscode.EventEmitter<void>();
  readonly onDidChange = this.#changed.event;

  constructor(private readonly state: vscode.Memento) {}

  known(file: vscode.Uri): string | undefined {
    return this.#all().find(([uri]) => uri === file.toString())?.[1];
  }

  /** Returns a file's remembered stack name, or else a guess from its path. */
  of(file: vscode.Uri): string {
    return this.known(file) ?? guessStackName(file.path);
  }

  /** Returns the file that a stack was last deployed from. */
  fileOf(stack: string): vscode.Uri | undefined {
    const found = this.#all().findLast(([, name]) => name === stack);
    return found && vscode.Uri.parse(found[0]);
  }

  async remember(file: vscode.Uri, stack: string): Promise<void> {
    const others = this.#all().filter(([uri]) => uri !== file.toString());
    await this.state.update(KEY, [...others.slice(1 - maxFiles), [file.toString(), stack]]);
    this.#changed.fire();
  }

  /** Returns whether the user marked the file as a stack file, or undefined if they never chose. */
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

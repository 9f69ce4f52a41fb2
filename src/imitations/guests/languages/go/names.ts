import type { Part } from '../runtime/syntax';
import { isFraction } from './operators';

/** Words that JavaScript keeps for itself. */
const reserved =
  /^(?:arguments|async|await|catch|class|delete|do|enum|eval|export|extends|finally|function|implements|in|instanceof|let|new|null|private|protected|public|require|static|super|this|throw|try|typeof|undefined|void|while|with|yield)$/;

/** The variables of a package in Go, with their names in JavaScript. */
export class Names {
  readonly scopes: Map<string, string>[] = [new Map()];
  /** Types of variables, where their declarations show them. */
  readonly types = new Map<string, string | undefined>();
  #count = 0;

  fresh(): string {
    return `_${++this.#count}`;
  }

  /** A variable's name: one that hides another gets a number. */
  declare(name: string): string {
    if (name === '_') return '';
    const isKnown = this.scopes.some((scope) => scope.has(name)) || reserved.test(name);
    const own = isKnown ? `${name}$${++this.#count}` : name;
    this.scopes.at(-1)!.set(name, own);
    this.types.delete(own);
    return own;
  }

  resolve(name: string): string {
    return this.scopes.findLast((scope) => scope.has(name))?.get(name) ?? (reserved.test(name) ? `${name}$` : name);
  }

  /** The name of a value's type, where its text shows it. */
  typeOf(value: Part | undefined, text = ''): string | undefined {
    if (value?.name === 'VariableName') return this.types.get(this.resolve(value.text));
    return isFraction(text) ? 'float64' : value?.name === 'TypedLiteral' ? value.values[0]!.text : undefined;
  }

  /** A copy of a value, if its type may be one of the program's structs. */
  copied(value: string, type = ''): string {
    return this.scopes.some((scope) => scope.has(type)) ? `_copied(${value}, ${this.resolve(type)})` : value;
  }

  within(work: () => string): string {
    this.scopes.push(new Map());
    const text = work();
    this.scopes.pop();
    return text;
  }
}

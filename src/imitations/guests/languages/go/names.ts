import type { Part } from '../runtime/syntax';
import { isFloatCode } from './operators';

/** Matches the names that are reserved in JavaScript. */
const reserved =
  /^(?:arguments|async|await|catch|class|delete|do|enum|eval|export|extends|finally|function|implements|in|instanceof|let|new|null|private|protected|public|require|static|super|this|throw|try|typeof|undefined|void|while|with|yield)$/;

/** Maps the variables of a Go package to their JavaScript names. */
export class Names {
  readonly scopes: Map<string, string>[] = [new Map()];
  /** The types of those variables whose declarations reveal them. */
  readonly types = new Map<string, string | undefined>();
  #count = 0;

  fresh(): string {
    return `_${++this.#count}`;
  }

  /** Declares a variable and returns its JavaScript name. A name that shadows another gets a numeric suffix. */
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

  /** Returns the name of a value's type, if the source code reveals it. */
  typeOf(value: Part | undefined, text = ''): string | undefined {
    if (value?.name === 'VariableName') return this.types.get(this.resolve(value.text));
    return isFloatCode(text) ? 'float64' : value?.name === 'TypedLiteral' ? value.values[0]!.text : undefined;
  }

  /** Returns code that copies a value, if its type may be one of the program's structs. */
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

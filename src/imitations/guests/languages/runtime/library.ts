import type { Parser } from '@lezer/common';
import { interpretersSource } from '../../../../simulation/unix/library/library';
import type { JavaScriptLibrary } from '../node/quickjs';
import type { PythonLibrary } from '../python/micropython';
import type { RubyWorld } from '../ruby/values';
import { ProgramError } from './interpreter';

/** The interpreters and translators for other languages, which are bundled in one file. */
interface Interpreters {
  /** Translates the source files of a Go package to JavaScript. */
  translateGo(sources: readonly string[], values?: Readonly<Record<string, string>>): string;
  /** Translates a Java file to JavaScript. */
  translateJava(source: string): string;
  /** Translates a PHP page to JavaScript. */
  translatePhp(source: string): string;
  /** Sucrase, which strips the types from TypeScript. */
  readonly sucrase: { transform(source: string, options: object): { readonly code: string } };
  /** A parser for the full syntax of current Python. It doesn't run code. */
  readonly pythonParser: Parser;
  /**
   * The Ruby interpreter. `program` is its parser's WebAssembly as a string, which must be compiled before it is passed
   * to `run`.
   */
  readonly ruby: { readonly program: string; run(program: object, file: string, text: string, world: RubyWorld): void };
  readonly python: PythonLibrary;
  readonly javaScript: JavaScriptLibrary;
}

let interpreters: Interpreters | undefined;

/**
 * Loads the interpreters on first use. Throws a `ProgramError` if they weren't provided, or if the browser forbids
 * them.
 */
export function interpreterLibrary(): Interpreters {
  const read = interpreters ? undefined : interpretersSource();
  if (!interpreters && !read) throw new ProgramError('there is no interpreter');
  try {
    interpreters ??= new Function(read!())() as Interpreters;
  } catch (error) {
    throw new ProgramError((error as Error).message);
  }
  return interpreters;
}

import type { Parser } from '@lezer/common';
import { interpretersSource } from '../../../../simulation/unix/library/library';
import type { JavaScriptLibrary } from '../node/quickjs';
import type { PythonLibrary } from '../python/micropython';
import type { RubyWorld } from '../ruby/values';
import { ProgramError } from './interpreter';

/** Interpreters of other languages, which come in the same file. */
interface Interpreters {
  /** The text in JavaScript of a package in Go, from the texts of its files. */
  translateGo(sources: readonly string[], values?: Readonly<Record<string, string>>): string;
  /** The text in JavaScript of a file in Java. */
  translateJava(source: string): string;
  /** The text in JavaScript of a page in PHP. */
  translatePhp(source: string): string;
  /** Takes the types out of TypeScript. */
  readonly sucrase: { transform(source: string, options: object): { readonly code: string } };
  /** Reads all of today's Python, and runs none. */
  readonly pythonParser: Parser;
  /** `program`: the WebAssembly of Ruby's parser, in base64, which `run` takes compiled. */
  readonly ruby: { readonly program: string; run(program: object, file: string, text: string, world: RubyWorld): void };
  readonly python: PythonLibrary;
  readonly javaScript: JavaScriptLibrary;
}

let interpreters: Interpreters | undefined;

/** Throws a `ProgramError` when nobody provided them, or a browser doesn't allow them. */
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

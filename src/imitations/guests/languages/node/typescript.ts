import { interpreterLibrary } from '../runtime/library';

/**
 * Matches decorators and namespaces. Sucrase leaves decorators untranslated, and drops namespaces together with their
 * code.
 */
const untranslated = /^[ \t]*@[\w.]+(?:\(|\s*$)|^(?:export )?(?:namespace|module) [\w.]+\s*\{/m;

/** Matches `import.meta` and top-level `await`, which only an ES module may use. */
const ofModule = /\bimport\.meta\b|^(?:\w.*= *)?await\b/m;

/** Translates TypeScript to JavaScript without checking types. Returns undefined if it can't be translated. */
export function withoutTypes(source: string): string | undefined {
  if (untranslated.test(source)) return undefined;
  try {
    const { code } = interpreterLibrary().sucrase.transform(source, {
      transforms: ofModule.test(source) ? ['typescript'] : ['typescript', 'imports'],
      // Guesses that `esModuleInterop` is off if a file uses `import * as` and no default imports. Such code calls the
      // namespace as a function.
      enableLegacyTypeScriptModuleInterop: /^import \*/m.test(source) && !/^import \w+(?:,| from)/m.test(source),
    });
    // The word "TypeScript" in the appended comment tells `_loader.js` not to blame the program for syntax errors.
    return `${code}\n// The simulation made this of TypeScript.\n`;
  } catch {
    return undefined;
  }
}

import { interpreterLibrary } from '../runtime/library';

/** Sucrase leaves decorators as they are, and drops namespaces with their code. */
const untranslated = /^[ \t]*@[\w.]+(?:\(|\s*$)|^(?:export )?(?:namespace|module) [\w.]+\s*\{/m;

/** Only a module of ECMAScript may have these. */
const ofModule = /\bimport\.meta\b|^(?:\w.*= *)?await\b/m;

/** The text in JavaScript of a file in TypeScript, without a check of its types; undefined where it can't be made. */
export function withoutTypes(source: string): string | undefined {
  if (untranslated.test(source)) return undefined;
  try {
    const { code } = interpreterLibrary().sucrase.transform(source, {
      transforms: ofModule.test(source) ? ['typescript'] : ['typescript', 'imports'],
      // Projects without `esModuleInterop` call what `import * as` gives, and import no defaults of packages.
      enableLegacyTypeScriptModuleInterop: /^import \*/m.test(source) && !/^import \w+(?:,| from)/m.test(source),
    });
    // `start.js` doesn't blame the program for a mistake of syntax in a text with this line.
    return `${code}\n// The simulation made this of TypeScript.\n`;
  } catch {
    return undefined;
  }
}

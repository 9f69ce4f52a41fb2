import { parseReference } from '../../formats/reference';
import { parseCatalogue } from '../../simulation/daemon/images/catalogue-file';
import { Registry } from '../../simulation/daemon/images/registry';
import type { ComposeService } from '../../stack/compose/types';

/** Returns env file lines for the variables that a service's image needs to start and that the stack doesn't set. */
export function requiredLines({ image = '', environment }: ComposeService, images?: string): readonly string[] {
  const registry = new Registry(images === undefined ? {} : { images: parseCatalogue(images) });
  const given = new Set(Object.keys(environment ?? {}));
  let required: readonly { readonly any: readonly string[] }[] = [];
  try {
    required = registry.known(parseReference(image))?.definition.required ?? [];
  } catch {
    // Ignore the error here: the deployment reports the invalid image name.
  }
  return required.flatMap(({ any }) => {
    const isSet = any.some((variable) => given.has(variable.split('=')[0]!) || given.has(`${variable}_FILE`));
    return isSet ? [] : any.slice(0, 1).map((variable) => (variable.includes('=') ? variable : `${variable}=example`));
  });
}

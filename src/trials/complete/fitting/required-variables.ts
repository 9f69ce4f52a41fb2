import type { ComposeService } from '../../../stack/compose/types';
import { imageDefinitionOf } from './assumed-images';

/** Returns env file lines for the variables that a service's image needs to start and that the stack doesn't set. */
export function requiredLines({ image = '', environment }: ComposeService, images?: string): readonly string[] {
  const given = new Set(Object.keys(environment ?? {}));
  const required = imageDefinitionOf(image, images)?.required ?? [];
  return required.flatMap(({ any }) => {
    const isSet = any.some((variable) => given.has(variable.split('=')[0]!) || given.has(`${variable}_FILE`));
    return isSet ? [] : any.slice(0, 1).map((variable) => (variable.includes('=') ? variable : `${variable}=example`));
  });
}

const variableTag = /:[^/]*\$.*/;

/** Returns the variables that services pass on from the shell, and without which their images don't start. */
export const findNeededVariables = (services: readonly ComposeService[]): string[] =>
  services.flatMap(({ image = '', environment = {} }) => {
    const passed = Object.keys(environment).filter((name) => typeof environment[name] !== 'string');
    if (passed.length === 0) return [];

    const required = imageDefinitionOf(image.replace(variableTag, ''))?.required ?? [];
    return required.flatMap(({ any }) => any.find((name) => passed.includes(name)) ?? []);
  });

/** Go templates, as used in service specs and in the docker command's `--format`. */
export type { TemplateFunction } from './functions';
export * from './go-value';
export { TemplateError } from './lexer';
export { Template } from './template';

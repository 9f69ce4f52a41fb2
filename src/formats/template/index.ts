/** Go templates, as service specs and the docker command's `--format` have them. */
export type { TemplateFunction } from './functions';
export * from './go-value';
export { TemplateError } from './lexer';
export { Template } from './template';

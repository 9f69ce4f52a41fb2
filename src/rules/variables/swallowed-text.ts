// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own
import type { Cause } from '../cause';

export const swallowedText: Cause = {
  code: 'swallowed-text',
  isAboutFile: true,
  page: {
    title: 'Docker drops the text that follows a variable',
    what: 'In `app:$TAG-alpine`, docker stack deploy reads `-alpine` as the default of `TAG`. When `TAG` is set, the image name therefore loses `-alpine`.',
    rule: 'If a dash directly follows a variable’s name, Docker reads the text after the dash as the variable’s default value, even without braces.',
    fix: 'Put braces around the variable’s name.',
    example: 'image: "app:${TAG}-alpine"',
  },
};

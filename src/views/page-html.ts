export interface PageOptions {
  /** The URLs of the script and style sheet, or their content if `nonce` is set. */
  readonly script: string;
  readonly style: string;
  readonly cspSource: string;
  /** The CSP nonce that allows the script and style to be inlined. */
  readonly nonce?: string;
}

/** Wraps a body in an HTML page whose CSP allows only our own style and script. */
export function pageHtml(title: string, body: string, { script, style, cspSource, nonce }: PageOptions): string {
  const word = nonce === undefined ? '' : ` 'nonce-${nonce}'`;
  return `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src ${cspSource}${word}; script-src${word || ` ${cspSource}`}">
<meta name="viewport" content="width=device-width, initial-scale=1">
${nonce === undefined ? `<link rel="stylesheet" href="${style}">` : `<style nonce="${nonce}">${style}</style>`}
<title>${title}</title>
</head>
<body>
${body}
${nonce === undefined ? `<script src="${script}"></script>` : `<script nonce="${nonce}">${script}</script>`}
</body>
</html>`;
}

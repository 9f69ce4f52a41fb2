/** Extracts the repository and file path from a URL such as `raw.githubusercontent.com/owner/name/branch/path`. */
export function parseRawGitHubUrl(url: string): { readonly place: string; readonly path: string } | undefined {
  const [, place, path] =
    /^raw\.githubusercontent\.com\/([^/]+\/[^/]+)\/(?:refs\/heads\/)?[^/]+\/([^?]+)/i.exec(url) ?? [];
  return place === undefined || path === undefined ? undefined : { place: `github.com/${place}`, path };
}

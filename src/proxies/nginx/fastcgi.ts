/** The headers in which the simulated nginx passes FastCGI parameters to PHP-FPM. */
export const fastcgi = { file: 'fastcgi-script-filename', client: 'fastcgi-remote-addr' } as const;

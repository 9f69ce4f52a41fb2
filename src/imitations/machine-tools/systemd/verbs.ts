/** The verbs that `systemctl` of systemd 252 accepts, including its old spellings. */
export const systemctlVerbs: ReadonlySet<string> = new Set(
  `add-requires add-wants bind cancel cat check clean clear-jobs condreload condrestart condstop daemon-reexec
  daemon-reload default disable edit emergency enable exit force-reload freeze get-default halt help hibernate
  hybrid-sleep import-environment is-active is-enabled is-failed is-system-running isolate kexec kill link
  list-automounts list-dependencies list-jobs list-machines list-sockets list-timers list-unit-files list-units
  log-level log-target mask mount-image poweroff preset preset-all reboot reenable reload reload-or-restart
  reload-or-try-restart rescue reset-failed restart revert service-log-level service-log-target service-watchdogs
  set-default set-environment set-property show show-environment start status stop suspend suspend-then-hibernate
  switch-root thaw try-reload-or-restart try-restart unmask unset-environment`.split(/\s+/),
);

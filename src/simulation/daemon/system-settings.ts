const selinux = 'SELINUX=disabled\nSELINUXTYPE=targeted\n';

/** Shortened Debian, CentOS and Alpine files that setup scripts edit with `sed`. */
export const systemSettings: Readonly<Record<string, string>> = {
  '/etc/apk/repositories':
    'https://dl-cdn.alpinelinux.org/alpine/latest-stable/main\nhttps://dl-cdn.alpinelinux.org/alpine/latest-stable/community\n',
  '/etc/apt/sources.list': 'deb http://deb.debian.org/debian bookworm main\n',
  '/etc/bash.bashrc': '',
  '/etc/conf.d/docker': '# /etc/conf.d/docker: config file for /etc/init.d/docker\nDOCKER_OPTS=""\n',
  '/etc/containerd/config.toml': 'disabled_plugins = ["cri"]\n',
  '/etc/crontab': 'SHELL=/bin/sh\nPATH=/usr/local/sbin:/usr/local/bin:/sbin:/bin:/usr/sbin:/usr/bin\n',
  '/etc/default/docker': '#DOCKER_OPTS="--dns 8.8.8.8 --dns 8.8.4.4"\n',
  '/etc/default/grub':
    'GRUB_DEFAULT=0\nGRUB_TIMEOUT=5\nGRUB_DISTRIBUTOR=`lsb_release -i -s 2> /dev/null || echo Debian`\n' +
    'GRUB_CMDLINE_LINUX_DEFAULT="quiet"\nGRUB_CMDLINE_LINUX=""\n',
  '/etc/default/ufw':
    'IPV6=yes\nDEFAULT_INPUT_POLICY="DROP"\nDEFAULT_OUTPUT_POLICY="ACCEPT"\nDEFAULT_FORWARD_POLICY="DROP"\n' +
    'DEFAULT_APPLICATION_POLICY="SKIP"\nMANAGE_BUILTINS=no\nIPT_SYSCTL=/etc/ufw/sysctl.conf\n',
  '/etc/environment': '',
  '/etc/fstab': '# /etc/fstab: static file system information.\n',
  '/etc/security/limits.conf': '# /etc/security/limits.conf\n\n# End of file\n',
  '/etc/selinux/config': selinux,
  '/etc/ssh/sshd_config':
    'Include /etc/ssh/sshd_config.d/*.conf\n\n#Port 22\n#PermitRootLogin prohibit-password\n#PubkeyAuthentication yes\n' +
    '#PasswordAuthentication yes\n#PermitEmptyPasswords no\nKbdInteractiveAuthentication no\nUsePAM yes\n' +
    '#AllowTcpForwarding yes\nX11Forwarding yes\nPrintMotd no\n#ClientAliveInterval 0\n#MaxSessions 10\n' +
    'AcceptEnv LANG LC_*\nSubsystem\tsftp\t/usr/lib/openssh/sftp-server\n',
  '/etc/sudoers': 'root\tALL=(ALL:ALL) ALL\n%sudo\tALL=(ALL:ALL) ALL\n@includedir /etc/sudoers.d\n',
  '/etc/sysconfig/selinux': selinux,
  '/etc/sysctl.conf': '# /etc/sysctl.conf - Configuration file for setting system variables\n#net.ipv4.ip_forward=1\n',
  '/etc/systemd/journald.conf':
    '[Journal]\n#Storage=auto\n#Compress=yes\n#SystemMaxUse=\n#RuntimeMaxUse=\n#MaxRetentionSec=\n#ForwardToSyslog=yes\n',
  '/etc/systemd/system.conf': '[Manager]\n#DefaultLimitNOFILE=1024:524288\n#DefaultLimitNPROC=\n',
  '/etc/systemd/timesyncd.conf': '[Time]\n#NTP=\n#FallbackNTP=0.debian.pool.ntp.org\n',
  '/etc/ufw/after.rules': '*filter\n:ufw-after-input - [0:0]\n:ufw-after-forward - [0:0]\nCOMMIT\n',
  '/etc/ufw/before.rules': '*filter\n:ufw-before-input - [0:0]\n:ufw-before-forward - [0:0]\nCOMMIT\n',
  '/etc/ufw/sysctl.conf': '#net/ipv4/ip_forward=1\n',
  '/sys/class/net/eth0/mtu': '1500\n',
  '/sys/kernel/mm/transparent_hugepage/defrag': 'always defer defer+madvise [madvise] never\n',
  '/sys/kernel/mm/transparent_hugepage/enabled': '[always] madvise never\n',
};

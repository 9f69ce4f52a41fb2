name: Bug report
description: Swarmscope fails, or gives a wrong answer.
body:
  - type: markdown
    attributes:
      value: Everybody can read this report, so remove passwords, tokens and private names. For a vulnerability, follow the policy in the Security tab instead.
  - type: textarea
    id: problem
    attributes:
      label: What happened, and what did you expect?
      description: If a verdict is wrong, say what the real swarm does.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: How can we repeat it?
      description: Give the command with its output, or your steps in the editor, and the smallest stack file that shows the problem.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Swarmscope's version
      description: Run `swarmscope --version`, or look at the extension's page.
    validations:
      required: true
  - type: dropdown
    id: installation
    attributes:
      label: How do you run it?
      options: [The extension, The executable, The image, The npm package, The GitHub action]
    validations:
      required: true
  - type: input
    id: system
    attributes:
      label: Your system
      description: Name the operating system, the editor if you use one, and Docker's version if the swarm is real.

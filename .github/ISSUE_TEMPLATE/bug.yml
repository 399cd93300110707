name: A wrong answer or an error
description: A figure or a verdict that is wrong, an internal error, or a message that misleads.
body:
  - type: markdown
    attributes:
      value: The same scenario, seed and version give the same result on every machine, so these three are enough to repeat yours.
  - type: textarea
    id: scenario
    attributes:
      label: Scenario
      description: The whole file, and any file that it names. Remove what is private, and check that the problem remains.
      render: yaml
    validations:
      required: true
  - type: input
    id: command
    attributes:
      label: Command
      placeholder: nines run shop.yaml
    validations:
      required: true
  - type: input
    id: seed
    attributes:
      label: Seed
      description: A report of `nines run` has it in its first line. Write "none" for `solve` and `calc`.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version
      description: What `nines --version` and `node --version` print.
    validations:
      required: true
  - type: textarea
    id: output
    attributes:
      label: What it printed
      render: text
  - type: textarea
    id: expected
    attributes:
      label: What you expected, and why
      description: A sum by hand, a paper or a measurement of the real system helps most.
    validations:
      required: true

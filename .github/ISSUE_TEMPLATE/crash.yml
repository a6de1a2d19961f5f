name: Synod crashes or hangs
description: The page or the command itself stops working. A simulated server that crashes is fine.
body:
  - type: textarea
    id: steps
    attributes:
      label: What you did
      description: Give the link, the file or the command, and your last few actions.
    validations:
      required: true
  - type: textarea
    id: message
    attributes:
      label: The error message
      description: Copy all of it, if there is one.
      render: text
  - type: input
    id: version
    attributes:
      label: Versions
      description: Synod's version, from the list of keyboard shortcuts or from `synod --version`, and your browser and operating system.
    validations:
      required: true

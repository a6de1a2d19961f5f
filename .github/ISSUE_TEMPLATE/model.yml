name: The model differs from the real system
description: A simulated node does something that the real system, or its paper, does not.
body:
  - type: textarea
    id: link
    attributes:
      label: The link to the run
      description: Pause at the moment in question, and copy the link under Share. If the run is too large for a link, attach its file.
    validations:
      required: true
  - type: textarea
    id: model
    attributes:
      label: What the model does
      description: Name the node and the time. The page of each system in docs/systems lists what its model leaves out.
    validations:
      required: true
  - type: textarea
    id: real
    attributes:
      label: What the real system does
      description: Give its version and settings, and a log, a line of its source or a section of the paper.
    validations:
      required: true

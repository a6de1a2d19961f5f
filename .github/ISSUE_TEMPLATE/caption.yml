name: A caption is wrong
description: A caption, a summary or an answer of “Why?” is false, or misses the point.
body:
  - type: textarea
    id: link
    attributes:
      label: The link to the run
      description: Pause at the moment in question, and copy the link under Share. If the run is too large for a link, attach its file.
    validations:
      required: true
  - type: textarea
    id: said
    attributes:
      label: What it says
      description: Copy the sentence.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What it should say
      description: Say what really happened in the run, or what you wanted to know.

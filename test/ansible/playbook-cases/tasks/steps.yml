- include_tasks: "step-{{ item }}.yml"
  loop: [a, a]
  loop_control: { extended: true }

# warning 4:48 pattern n between 'a' (scale 3) and 'b' (scale 2): number 3 sends to number 1
# warning 5:48 pattern n between 'b' (scale 2) and 'c' (scale 4): numbers 3 to 4 receive nothing from it (to share the work, replace the scale of 'c' with 'multiple: yes', 'always: yes' and 'minInstances: 4')
microservices:
  a: {scale: 3, nextService: {default: [{name: b}], one: [{name: b, pattern: "0"}]}}
  b: {scale: 2, nextService: {default: [{name: c}]}}
  c: {scale: 4}

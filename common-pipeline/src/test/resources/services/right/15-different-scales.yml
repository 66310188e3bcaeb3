# warning 4:48 ('pattern: n'), but the scales differ between 'a' (scale 3) and 'b' (scale 2): sender instance 3 wraps around and sends to instance 1
# warning 5:48 ('pattern: n'), but the scales differ between 'b' (scale 2) and 'c' (scale 4): instances 3 to 4 receive nothing from 'b' (to share the work, replace the scale of 'c' with 'multiple: yes', 'always: yes' and 'minInstances: 4')
microservices:
  a: {scale: 3, nextService: {default: [{name: b}], one: [{name: b, pattern: "0"}]}}
  b: {scale: 2, nextService: {default: [{name: c}]}}
  c: {scale: 4}

# error 4:49 'minInstances: 3' is more than 'maxInstances: 2'
# warning 5:22 'minInstances' has an effect only with 'multiple: yes' and 'always: yes'
microservices:
  a: {multiple: yes, always: yes, minInstances: 3, maxInstances: 2}
  b: {multiple: yes, minInstances: 2}
  c: {multiple: yes, always: yes, minInstances: 8}

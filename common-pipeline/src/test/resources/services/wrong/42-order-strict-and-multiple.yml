# error 5:12 'order: strict' keeps the order, but 'multiple: yes' does not
# error 8:12 'order: stirct' is not one of normal, strict (did you mean strict?)
microservices:
  a:
    order: strict
    multiple: yes
  b:
    order: stirct

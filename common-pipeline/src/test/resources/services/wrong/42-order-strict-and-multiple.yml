# error 5:12 'order: strict' can't be combined with 'multiple: yes'
# error 8:12 'order: stirct' is not one of normal, strict (did you mean strict?)
microservices:
  a:
    order: strict
    multiple: yes
  b:
    order: stirct

# error 10:6 'a' is a single value, but must be a mapping with the keys of a microservice (the text contains the character '：' (full-width colon): write ':')
# error 11:7 unknown key 'always： yes' in a microservice (the text contains the character '：' (full-width colon): write ':')
# error 12:15 'always: “yes”' is not yes or no (the text contains the character '“' (left double quotation mark): write '"')
# error 13:14 'scale: ２' is not a whole number (the text contains the character '２' (full-width digit two): write '2')
# error 14:3 has the character U+200B (zero width space)
# error 15:7 in a microservice (the text contains the character U+00A0 (no-break space): write a plain space)
# error 16:34 begins or ends with a space (the text contains the character U+00A0
# error 17:1 in the file (the text contains the character U+FEFF (zero width no-break space): remove it)
microservices:
  a: always： yes
  b: {always： yes}
  c: {always: “yes”}
  d: {scale: ２}
  e​: {always: yes}
  f: {always : yes}
  g: {nextService: {default: [],  alert: []}}
﻿debug: yes

# error 4:15 'always: yes // always' is not yes or no (the text contains '//': a comment begins with '#')
# error 5:17 is not a length of time from 0s to 365d (the text contains '/*': a comment begins with '#')
microservices:
  w: {always: yes // always, tag: latest}
  v: {interval: 10 /* ms */}

# warning 12:13 '&Pa55w0rd' is read as a YAML anchor, not as part of the value, which is empty (a text that
# warning 13:20 '&***' is read as a YAML anchor, not as part of the value (a text that
# warning 14:13 'COLOR' is empty, because '#' begins a comment (a text that begins with '#' needs quotes)
# warning 15:14 the value of 'LEVEL' includes '//', which does not start a YAML comment (use '#' for a comment, or put quotes
# warning 16:13 the value of 'MODE' begins or ends with the character U+3000 (full-width space) (remove the character, or put quotes
# warning 27:15 the value of 'command' includes the character '“' (left double quotation mark), which is not a YAML quote
# warning 27:24 the value of 'command' includes the character '‘'
# warning 28:13 '&cell' is read as a YAML anchor
microservices:
  a:
    env:
      PASS: &Pa55w0rd
      DB_PASSWORD: &pa55 w0rd
      COLOR: #ff0000
      LEVEL: info // the usual
      MODE: 　fast
      USED: &used value
      AGAIN: *used
      NOTHING: # yet
      NOTHING_AT_ALL:
      URL: http://host/a//b
      QUOTED: "7 // 2"
      QUOTED_BLANK: "　"
      JAPANESE: 温度：高　注意
      LINES: "first"
      QUOTE_INSIDE: Müller’s
    command: [“sleep”, ‘5’, "“”"]
deviceName: &cell

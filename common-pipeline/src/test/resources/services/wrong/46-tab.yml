# error 4:1 not YAML: found character '\t(TAB)' that cannot start any token (indent with spaces, never with tabs)
microservices:
  a:
	scale: 1

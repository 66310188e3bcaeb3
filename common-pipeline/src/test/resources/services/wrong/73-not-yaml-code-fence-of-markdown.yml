# error 2:1 not YAML: '```', a code fence of Markdown, stands here (remove this line)
```yaml
microservices:
  w:
    always: yes
```

# error 2:16 the tag tag:yaml.org,2002:javax.script.ScriptEngineManager is not supported
microservices: !!javax.script.ScriptEngineManager
  a: {}

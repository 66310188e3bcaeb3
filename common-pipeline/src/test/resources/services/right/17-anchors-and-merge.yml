microservices:
  a: &common
    startup: yes
    always: yes
    env: &env {LEVEL: info, MODE: fast}
  b:
    <<: *common
    always: no
    env:
      <<: *env
      LEVEL: debug
  c: *common

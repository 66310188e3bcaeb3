# error 6:17 'screen' has 'withoutKanban: yes', so it has no queue for kanban
microservices:
  sensor:
    nextService:
      default:
        - name: screen
  screen:
    startup: yes
    withoutKanban: yes

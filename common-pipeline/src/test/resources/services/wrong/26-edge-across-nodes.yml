# error 7:17 'camera' runs on node 'worker-1' and 'detect' on node 'worker-2': AION can't pass kanban between nodes
microservices:
  camera:
    targetNode: worker-1
    nextService:
      default:
        - name: detect
  detect:
    targetNode: worker-2
    always: yes

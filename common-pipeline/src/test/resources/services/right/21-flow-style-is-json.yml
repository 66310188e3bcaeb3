{"deviceName": "device-001", "microservices": {"sensor": {"startup": true, "scale": 2, "command": ["run", "--fast"]}}}

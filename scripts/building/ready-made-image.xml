<?xml version="1.0" encoding="UTF-8"?>
<!-- Lets Jib put a folder on a Python image. No module of the build: ready-made-image.sh fills the folder, and calls it. -->
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.aion</groupId>
  <artifactId>aion-ready-made</artifactId>
  <version>1</version>
  <build>
    <directory>${image.work}</directory>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>${jib-plugin.version}</version>
        <configuration>
          <container>
            <entrypoint>INHERIT</entrypoint>
            <!-- The user and group that own AION's folders on a device. -->
            <user>10010:10010</user>
            <environment>
              <AION_READY_MADE_HOME>/aion/ready-made</AION_READY_MADE_HOME>
              <!-- Jib copies no links, so it can't copy a virtual environment. A program's own one does not see these packages. -->
              <PYTHONUSERBASE>/aion/ready-made/python${image.python}</PYTHONUSERBASE>
              <!-- Data outlives a pod, so downloaded models go there. -->
              <HF_HOME>/var/lib/aion/Data/models</HF_HOME>
            </environment>
          </container>
          <extraDirectories>
            <paths>${image.work}/root</paths>
            <permissions>
              <permission>
                <file>/aion/{microservices/run,ready-made/*/bin/python}</file>
                <mode>755</mode>
              </permission>
            </permissions>
          </extraDirectories>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

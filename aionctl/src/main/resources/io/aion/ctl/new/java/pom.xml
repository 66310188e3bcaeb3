<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.1.3</version>
    <relativePath/>
  </parent>
  <groupId>microservice</groupId>
  <artifactId>{{name}}</artifactId>
  <version>0.1.0</version>

  <properties>
    <java.version>17</java.version>
    <!-- The same sources give the same jar, so devices do not download it again. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
  </properties>

  <!-- AION's client. It is not on Maven Central. -->
  <repositories>
    <repository>
      <id>lib</id>
      <url>file://${project.basedir}/lib</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>kanban-spring-boot-starter</artifactId>
      <version>{{version}}</version>
    </dependency>
    <!-- Health and metrics, over JMX. With a web starter, Actuator also serves them over HTTP. -->
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
    </dependency>
    <!-- With this registry, Prometheus gets the metrics through AION's master. -->
    <dependency>
      <groupId>io.micrometer</groupId>
      <artifactId>micrometer-registry-prometheus</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-test</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>service</finalName>
    <plugins>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
      <!-- Builds an image without Docker: mvn compile jib:buildTar -->
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.2</version>
        <configuration>
          <from><image>eclipse-temurin:25-jre</image></from>
          <to><image>latonaio/{{name}}</image></to>
          <!-- The user that owns AION's folders on a device. -->
          <container><user>10010:10010</user></container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>

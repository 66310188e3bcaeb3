<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.aion</groupId>
    <artifactId>aion</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>common-testing</artifactId>
  <description>Real RabbitMQ, Redis and MongoDB servers for tests. Depends on no other module, so that every module can test with it.</description>

  <dependencies>
    <!-- Null-marked packages. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- The extension that hands a virtual host to a test. -->
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
    </dependency>
    <!-- Which test classes use a RabbitMQ is heard from JUnit. At run time it is the runner's own (Surefire brings it). -->
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-launcher</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.platform</groupId>
      <artifactId>junit-platform-engine</artifactId>
    </dependency>
    <!-- Servers in containers, where an engine answers. -->
    <dependency>
      <groupId>org.testcontainers</groupId>
      <artifactId>testcontainers</artifactId>
    </dependency>
    <!-- Testcontainers' own client of the engine: asks for an image without its two minutes of retries. -->
    <dependency>
      <groupId>com.github.docker-java</groupId>
      <artifactId>docker-java-api</artifactId>
    </dependency>
    <!-- Exact counts of messages: the management API's are up to five seconds old. -->
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
    </dependency>
    <!-- Answers of the management API. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- How tests wait for a condition. -->
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>${project.basedir}/src/main/resources</directory>
      </resource>
      <resource>
        <!-- The settings that ship with the project are the ones that tests run on. -->
        <directory>${project.basedir}/../../config/rabbitmq</directory>
        <targetPath>io/aion/testing/rabbitmq</targetPath>
        <includes>
          <include>rabbitmq.conf</include>
          <include>rabbitmq-env.conf</include>
          <include>enabled_plugins</include>
          <include>before-boot.script</include>
        </includes>
      </resource>
      <resource>
        <directory>${project.basedir}/../../k8s/components/envoy</directory>
        <targetPath>io/aion/testing/envoy</targetPath>
        <includes>
          <include>envoy.yaml</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>

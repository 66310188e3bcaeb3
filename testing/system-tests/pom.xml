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
  <artifactId>system-tests</artifactId>
  <description>The whole suite on real processes: what must never happen.</description>

  <properties>
    <!-- A whole device keeps two cores busy while it starts, but waits most of the time. -->
    <tests.at-once>2</tests.at-once>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-kanban</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-pipeline</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The stubs of microservices that speak gRPC. -->
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>status-kanban</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-stub</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-netty-shaded</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Before aionctl, whose jar has a copy of these classes: the analysis of dependencies credits the first jar that has them. -->
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The programs under test are started as they are shipped; named here so that they are built first. -->
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>all-in-one</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>embedded-store</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>aionctl</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <!-- The programs that the test file of this example runs. -->
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>host-watch</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-params</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.awaitility</groupId>
      <artifactId>awaitility</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <!-- JUnit begins with the last ones, which let AION end by itself: that leaves the archive from which all others start. -->
          <runOrder>alphabetical</runOrder>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- Started as programs, not called. -->
          <ignoredUnusedDeclaredDependencies>
            <ignoredUnusedDeclaredDependency>io.aion:all-in-one</ignoredUnusedDeclaredDependency>
            <ignoredUnusedDeclaredDependency>io.aion:embedded-store</ignoredUnusedDeclaredDependency>
            <ignoredUnusedDeclaredDependency>io.aion:aionctl</ignoredUnusedDeclaredDependency>
            <ignoredUnusedDeclaredDependency>io.aion:host-watch</ignoredUnusedDeclaredDependency>
          </ignoredUnusedDeclaredDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Whole devices run on one version: the tests of the services show that AION works on both. -->
    <profile>
      <id>older-rabbitmq</id>
      <properties><skipITs>true</skipITs></properties>
    </profile>
    <profile>
      <id>devices</id>
      <properties><skipTests>false</skipTests></properties>
    </profile>
  </profiles>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.aion</groupId>
    <artifactId>aion</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>service-broker-kubernetes</artifactId>
  <description>services.yml to RabbitMQ topology and microservices that run as pods.</description>

  <!-- The broker's image is made here, because it runs on Kubernetes. -->
  <properties>
    <image.skip>false</image.skip>
    <image.name>aion-servicebroker</image.name>
    <image.main>io.aion.broker.ServiceBroker</image.main>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>service-broker</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-kanban</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-pipeline</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-spring</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-kubernetes</artifactId>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>fleet</artifactId>
    </dependency>
    <!-- Null-marked packages. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
    </dependency>
    <!-- Microservices as pods. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-client-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-core</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-apps</artifactId>
    </dependency>
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-batch</artifactId>
    </dependency>
    <!-- The Leases of nodes. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-coordination</artifactId>
    </dependency>
    <!-- The NetworkPolicy of pages. -->
    <dependency>
      <groupId>io.fabric8</groupId>
      <artifactId>kubernetes-model-networking</artifactId>
    </dependency>
    <!-- The DiscoveryClient that finds the pods of AION's own services. -->
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-kubernetes-fabric8-discovery</artifactId>
      <version>${spring-cloud.version}</version>
      <exclusions>
        <!-- It reloads properties, which AION does not (ADR 8). -->
        <exclusion>
          <groupId>org.springframework.cloud</groupId>
          <artifactId>spring-cloud-context</artifactId>
        </exclusion>
        <!-- common-kubernetes chooses the HTTP client. -->
        <exclusion>
          <groupId>com.squareup.okhttp3</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.fabric8</groupId>
          <artifactId>kubernetes-httpclient-vertx</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-kubernetes-commons</artifactId>
      <version>${spring-cloud.version}</version>
      <exclusions>
        <exclusion>
          <groupId>org.springframework.cloud</groupId>
          <artifactId>spring-cloud-context</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.springframework.cloud</groupId>
      <artifactId>spring-cloud-commons</artifactId>
      <version>${spring-cloud.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-autoconfigure</artifactId>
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
        <artifactId>maven-dependency-plugin</artifactId>
        <configuration>
          <!-- Tests start whole brokers. Declared with the scope of tests, these would be missing in the image. -->
          <ignoredUsedUndeclaredDependencies>
            <ignoredUsedUndeclaredDependency>org.springframework*</ignoredUsedUndeclaredDependency>
            <ignoredUsedUndeclaredDependency>tools.jackson.core</ignoredUsedUndeclaredDependency>
          </ignoredUsedUndeclaredDependencies>
          <ignoredNonTestScopedDependencies>
            <ignoredNonTestScopedDependency>org.springframework*</ignoredNonTestScopedDependency>
            <ignoredNonTestScopedDependency>tools.jackson.core</ignoredNonTestScopedDependency>
          </ignoredNonTestScopedDependencies>
        </configuration>
        <executions>
          <execution>
            <!-- For scripts/testing/system/causes.sh, which asks a real cluster with these classes. -->
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Apart, because copying the libraries has Maven look for those of tests too, and a build with -Daion.run makes none. -->
    <profile>
      <id>tests</id>
      <activation>
        <property><name>!aion.run</name></property>
      </activation>
      <dependencies>
        <!-- A real RabbitMQ. -->
        <dependency>
          <groupId>io.aion</groupId>
          <artifactId>common-testing</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <!-- Backups run from this image, which every node has. -->
    <profile>
      <id>images</id>
      <dependencies>
        <!-- Only so that Maven builds it first. -->
        <dependency>
          <groupId>io.aion</groupId>
          <artifactId>aionctl</artifactId>
          <version>${project.version}</version>
          <type>pom</type>
          <scope>provided</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <configuration>
              <extraDirectories>
                <paths combine.children="append">
                  <path>
                    <from>${project.basedir}/../aionctl/target</from>
                    <into>/app/aionctl</into>
                    <includes>aionctl.jar</includes>
                  </path>
                  <!-- For the init container that makes the first passwords. -->
                  <path>
                    <from>${project.basedir}/../scripts/kubernetes</from>
                    <into>/app</into>
                    <includes>secret.sh</includes>
                  </path>
                </paths>
              </extraDirectories>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

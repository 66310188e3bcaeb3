<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.aion</groupId>
    <artifactId>aion</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>aionctl</artifactId>
  <description>The command line. Depends on nothing that takes long to load: it starts for each command.</description>

  <dependencies>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
    </dependency>
    <!-- Commands, options, help and completion. -->
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <!-- Reads and writes JSON token by token; no object is bound by reflection, which would cost start time. -->
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <!-- Kanban and their names, without the protobuf form. -->
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-kanban</artifactId>
      <exclusions>
        <exclusion>
          <groupId>com.google.protobuf</groupId>
          <artifactId>protobuf-java</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The parser of services.yml and the rules, for `check`, `test`, `try` and `new service`. -->
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-pipeline</artifactId>
    </dependency>
    <!-- Reads services.test.yml with the line of every value. -->
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <!-- Gives kanban to the user's programs in `test` and `try`. No other command loads it. -->
    <dependency>
      <groupId>com.rabbitmq</groupId>
      <artifactId>amqp-client</artifactId>
    </dependency>
    <!-- Reads Redis for a backup. -->
    <dependency>
      <groupId>redis.clients</groupId>
      <artifactId>jedis</artifactId>
    </dependency>
    <!-- Copies an SQLite file that is in use, for a backup. A pod has no other SQLite. -->
    <dependency>
      <groupId>org.xerial</groupId>
      <artifactId>sqlite-jdbc</artifactId>
    </dependency>
    <!-- Encrypts a backup of any size as a stream. Only Tink's key files need protobuf. -->
    <dependency>
      <groupId>com.google.crypto.tink</groupId>
      <artifactId>tink</artifactId>
      <version>1.24.0</version>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.aion</groupId>
      <artifactId>common-testing</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter-api</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>aionctl</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>io.aion.ctl.main.Aionctl</mainClass>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <!-- One plain jar: nested ones take longer to open and cannot use the JDK's class archive. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>shade</goal></goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <filters>
                <filter>
                  <artifact>io.aion:common-kanban</artifact>
                  <includes>
                    <include>io/aion/cache/Attachment.class</include>
                    <include>io/aion/cache/BadReference.class</include>
                    <include>io/aion/cache/NewPayload.class</include>
                    <include>io/aion/cache/Payload.class</include>
                    <include>io/aion/cache/PayloadGone.class</include>
                    <include>io/aion/cache/PayloadMetadata.class</include>
                    <include>io/aion/cache/PayloadReference.class</include>
                    <include>io/aion/cache/Place.class</include>
                    <include>io/aion/json/*.class</include>
                    <include>io/aion/kanban/*.class</include>
                    <include>io/aion/messaging/*.class</include>
                    <include>io/aion/messaging/connection/UriText.class</include>
                    <include>io/aion/messaging/message/*.class</include>
                    <include>io/aion/threads/Threads*.class</include>
                    <include>io/aion/topology/*.class</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>org.xerial:sqlite-jdbc</artifact>
                  <excludes>
                    <exclude>%regex[org/sqlite/native/(?!Linux/(x86_64|aarch64)/).*]</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>module-info.class</exclude>
                    <exclude>META-INF/versions/*/module-info.class</exclude>
                    <exclude>META-INF/maven/**</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <!-- Versions, plugins and quality gates of every module; a module's own pom names only what it uses. -->
  <groupId>io.aion</groupId>
  <artifactId>aion</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>AION for the JVM</name>
  <licenses>
    <license><name>Apache-2.0</name></license>
  </licenses>

  <modules>
    <module>testing/common-testing</module>
    <module>common-kanban</module>
    <module>common-pipeline</module>
    <module>embedded-store</module>
    <module>common-spring</module>
    <module>common-kubernetes</module>
    <module>fleet</module>
    <module>service-broker</module>
    <module>service-broker-kubernetes</module>
    <module>status-kanban</module>
    <module>kanban-replicator</module>
    <module>send-anything</module>
    <module>data-sweeper</module>
    <module>avis-backend</module>
    <module>aionctl</module>
    <module>all-in-one</module>
    <module>testing/api-contract</module>
    <module>clients/java</module>
    <module>clients/java/conformance</module>
    <module>examples/host-watch</module>
    <module>benchmarks</module>
    <module>testing/system-tests</module>
  </modules>

  <properties>
    <!-- Which tests run, as an expression over JUnit's tags. The profiles more, long, mongodb, older-rabbitmq and everything change it.
         Failsafe runs those with the tag `servers`, and Surefire the others. -->
    <tests.tags>!more &amp; !long</tests.tags>
    <tests.alone>!servers &amp; (${tests.tags})</tests.alone>
    <tests.on-servers>servers &amp; (${tests.tags})</tests.on-servers>
    <tests.at-once>4</tests.at-once>
    <!-- The profile coverage sets it. -->
    <tests.agent/>
    <!-- JVMs of tests live for minutes: the second compiler would take a third of their processor time and give nothing back.
         Much of the rest goes into loading classes, so they verify no bytecode. Programs that tests start do. -->
    <tests.jvm>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote</tests.jvm>
    <!-- Mockito is not used; jline and netty reach for native access.
         A JVM has one Logback, which each start of a service would set up anew: of two at once, one may fail. So tests log with its
         defaults. Programs that tests start as processes log as they do for users.
         Classes wait more than they work, so several run at once; the tests of one class run in turn. A class that can't bear others
         beside it says so with @Isolated, and why. -->
    <tests.options>
      --enable-native-access=ALL-UNNAMED -Xmx768m ${tests.jvm}
      -Dorg.springframework.boot.logging.LoggingSystem=none
      -Djunit.jupiter.execution.parallel.enabled=true
      -Djunit.jupiter.execution.parallel.mode.default=same_thread
      -Djunit.jupiter.execution.parallel.mode.classes.default=concurrent
      -Djunit.jupiter.execution.parallel.config.strategy=fixed
      -Djunit.jupiter.execution.parallel.config.fixed.parallelism=${tests.at-once}
      -Djunit.jupiter.execution.parallel.config.fixed.max-pool-size=${tests.at-once}
    </tests.options>
    <revision>0.2.1-SNAPSHOT</revision>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- A fixed time in every archive: the same sources make the same bytes. -->
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <spring-boot.version>4.1.3</spring-boot.version>
    <!-- The oldest Java and Spring Boot that the client and the starter run on. -->
    <client.java>17</client.java>
    <client.spring-boot.version>3.5.16</client.spring-boot.version>
    <!-- The same as Spring Boot manages; the compiler and the stub generator must match the run time. -->
    <protobuf-java.version>4.36.2</protobuf-java.version>
    <grpc-java.version>1.84.1</grpc-java.version>
    <!-- The minor version that Spring Cloud Kubernetes stands on. -->
    <kubernetes-client.version>7.4.0</kubernetes-client.version>
    <!-- Kubernetes and Commons of the train 2025.1.5. -->
    <spring-cloud.version>5.0.5</spring-cloud.version>
    <jsonata.version>0.9.10</jsonata.version>
    <picocli.version>4.7.7</picocli.version>
    <json-schema-validator.version>3.0.3</json-schema-validator.version>
    <archunit.version>1.4.2</archunit.version>
    <hdrhistogram.version>2.2.2</hdrhistogram.version>
    <mongo-java-server.version>1.47.0</mongo-java-server.version>
    <msgpack.version>0.9.12</msgpack.version>
    <aircompressor.version>3.7</aircompressor.version>
    <re2j.version>1.8</re2j.version>
    <h2-mvstore.version>2.4.240</h2-mvstore.version>
    <!-- The same as Testcontainers uses. -->
    <docker-java.version>3.7.1</docker-java.version>
    <errorprone.version>2.52.0</errorprone.version>
    <nullaway.version>0.14.3</nullaway.version>
    <surefire.version>3.5.4</surefire.version>
    <jacoco.version>0.8.16</jacoco.version>
    <spotless.version>3.11.0</spotless.version>
    <palantir-java-format.version>2.103.0</palantir-java-format.version>
    <protobuf-plugin.version>2.13.1</protobuf-plugin.version>
    <git-commit-id-plugin.version>9.0.2</git-commit-id-plugin.version>
    <jib-plugin.version>3.5.2</jib-plugin.version>
    <cyclonedx-plugin.version>2.9.3</cyclonedx-plugin.version>

    <!-- Images (profile `images`, scripts/images): a module that is one sets skip to false, its name and its main class. -->
    <image.skip>true</image.skip>
    <image.name>${project.artifactId}</image.name>
    <image.main/>
    <!-- What they are built on: a registry's reference, docker://NAME of an engine, or tar://FILE. -->
    <image.base>eclipse-temurin:25-jre</image.base>
    <!-- What it is called in the image's label, wherever it came from. -->
    <image.base.name>${image.base}</image.base.name>
    <!-- Where they go: build (a registry), dockerBuild (an engine) or buildTar. -->
    <image.goal>buildTar</image.goal>
    <image.prefix>latonaio</image.prefix>
    <image.tag>${project.version}</image.tag>
    <image.folder>${project.build.directory}/image</image.folder>
    <image.revision>unknown</image.revision>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.fabric8</groupId>
        <artifactId>kubernetes-client-bom</artifactId>
        <version>${kubernetes-client.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>common-kanban</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>common-pipeline</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>kanban-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>embedded-store</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>common-spring</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>common-kubernetes</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>fleet</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>io.aion</groupId>
        <artifactId>common-testing</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>com.github.docker-java</groupId>
        <artifactId>docker-java-api</artifactId>
        <version>${docker-java.version}</version>
      </dependency>
      <dependency>
        <groupId>com.dashjoin</groupId>
        <artifactId>jsonata</artifactId>
        <version>${jsonata.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <dependency>
        <groupId>org.msgpack</groupId>
        <artifactId>msgpack-core</artifactId>
        <version>${msgpack.version}</version>
      </dependency>
      <dependency>
        <groupId>io.airlift</groupId>
        <artifactId>aircompressor-v3</artifactId>
        <version>${aircompressor.version}</version>
      </dependency>
      <dependency>
        <groupId>com.google.re2j</groupId>
        <artifactId>re2j</artifactId>
        <version>${re2j.version}</version>
      </dependency>
      <dependency>
        <groupId>com.tngtech.archunit</groupId>
        <artifactId>archunit</artifactId>
        <version>${archunit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.hdrhistogram</groupId>
        <artifactId>HdrHistogram</artifactId>
        <version>${hdrhistogram.version}</version>
      </dependency>
      <dependency>
        <groupId>de.bwaldvogel</groupId>
        <artifactId>mongo-java-server-core</artifactId>
        <version>${mongo-java-server.version}</version>
      </dependency>
      <dependency>
        <groupId>com.h2database</groupId>
        <artifactId>h2-mvstore</artifactId>
        <version>${h2-mvstore.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.14.1</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <parameters>true</parameters>
            <annotationProcessorPaths>
              <!-- Names and defaults of all properties, for "did you mean" and docs/reference/ports.md. -->
              <path>
                <groupId>org.springframework.boot</groupId>
                <artifactId>spring-boot-configuration-processor</artifactId>
                <version>${spring-boot.version}</version>
              </path>
            </annotationProcessorPaths>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${surefire.version}</version>
          <configuration>
            <groups>${tests.alone}</groups>
            <argLine>@{tests.agent} ${tests.options}</argLine>
            <trimStackTrace>true</trimStackTrace>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
        </plugin>
        <plugin>
          <groupId>org.springframework.boot</groupId>
          <artifactId>spring-boot-maven-plugin</artifactId>
          <version>${spring-boot.version}</version>
        </plugin>
        <plugin>
          <groupId>io.github.git-commit-id</groupId>
          <artifactId>git-commit-id-maven-plugin</artifactId>
          <version>${git-commit-id-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <version>${protobuf-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-shade-plugin</artifactId>
          <version>3.6.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.3.1</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <!-- scripts/clients: poms that need no parent, and sources and Javadoc for a user's IDE. -->
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>flatten-maven-plugin</artifactId>
          <version>1.8.0</version>
          <configuration>
            <flattenMode>oss</flattenMode>
            <embedBuildProfileDependencies>true</embedBuildProfileDependencies>
            <outputDirectory>${project.build.directory}</outputDirectory>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-source-plugin</artifactId>
          <version>3.4.0</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-javadoc-plugin</artifactId>
          <version>3.12.0</version>
          <configuration>
            <doclint>none</doclint>
            <detectOfflineLinks>false</detectOfflineLinks>
            <additionalOptions>--no-fonts</additionalOptions>
            <!-- The internal packages of common-kanban. config/compatibility/client-java.txt covers the others. -->
            <excludePackageNames>io.aion.json,io.aion.threads,io.aion.time,io.aion.messaging.*,io.aion.kanbanpb</excludePackageNames>
          </configuration>
        </plugin>
        <!-- scripts/notices: the libraries with their licences, and where their jars are. -->
        <plugin>
          <groupId>org.cyclonedx</groupId>
          <artifactId>cyclonedx-maven-plugin</artifactId>
          <version>${cyclonedx-plugin.version}</version>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId>
          <artifactId>maven-help-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.6.2</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <goals><goal>enforce</goal></goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>[${maven.compiler.release},)</version>
                  <message>AION needs a JDK ${maven.compiler.release}, but Maven runs on ${java.version} in ${java.home}. Use ./mvnw, which finds or fetches one.</message>
                </requireJavaVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <version>${surefire.version}</version>
        <configuration>
          <!-- The tag chooses, not the name. -->
          <includes><include>**/*Test.java</include></includes>
          <groups>${tests.on-servers}</groups>
          <argLine>@{tests.agent} ${tests.options}</argLine>
          <trimStackTrace>true</trimStackTrace>
          <!-- Not the module's jar, which may hold its libraries as well. -->
          <classesDirectory>${project.build.outputDirectory}</classesDirectory>
        </configuration>
        <executions>
          <execution>
            <id>on-servers</id>
            <goals><goal>integration-test</goal><goal>verify</goal></goals>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>com.diffplug.spotless</groupId>
        <artifactId>spotless-maven-plugin</artifactId>
        <version>${spotless.version}</version>
        <configuration>
          <java>
            <palantirJavaFormat>
              <version>${palantir-java-format.version}</version>
            </palantirJavaFormat>
            <removeUnusedImports/>
          </java>
          <upToDateChecking><enabled>true</enabled></upToDateChecking>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>used-is-declared</id>
            <phase>verify</phase>
            <goals><goal>analyze-only</goal></goals>
            <configuration>
              <failOnWarning>true</failOnWarning>
              <ignoreUnusedRuntime>true</ignoreUnusedRuntime>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- For `make test`. Surefire also runs the tests on servers, because a second JVM for each module would load the same classes again.
         The facts of git would change common-spring's jar after `make run`, and Maven would compile every service again. -->
    <profile>
      <id>quick</id>
      <properties>
        <tests.alone>${tests.tags}</tests.alone>
        <skipITs>true</skipITs>
        <maven.gitcommitid.skip>true</maven.gitcommitid.skip>
      </properties>
    </profile>
    <!-- Slow tests, such as those that kill or fill a server, and tests that need root. -->
    <profile>
      <id>more</id>
      <properties><tests.tags>more &amp; !long</tests.tags></properties>
    </profile>
    <!-- Of those, only the tests of whole devices in system-tests, whose pom turns them on again. -->
    <profile>
      <id>devices</id>
      <properties>
        <tests.tags>more &amp; !long</tests.tags>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <!-- Tests with a million files or documents. -->
    <profile>
      <id>long</id>
      <properties><tests.tags>long</tests.tags></properties>
    </profile>
    <!-- Classes with @OnMongoDb, on the mongod that AION_TEST_MONGOD names. -->
    <profile>
      <id>mongodb</id>
      <properties><tests.tags>mongodb &amp; !long</tests.tags></properties>
    </profile>
    <!-- Classes with @OnRabbitMq, on the RabbitMQ of the distribution's package. -->
    <profile>
      <id>older-rabbitmq</id>
      <properties>
        <tests.tags>rabbitmq &amp; !long</tests.tags>
        <tests.jvm>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Daion.test.broker=environment,package</tests.jvm>
      </properties>
    </profile>
    <profile>
      <id>everything</id>
      <properties><tests.tags>any() | none()</tests.tags></properties>
    </profile>
    <!-- `mvn test -Dtest=Name` runs that class, whatever its tags are. -->
    <profile>
      <id>one-test</id>
      <activation>
        <property><name>test</name></property>
      </activation>
      <properties><tests.alone>any() | none()</tests.alone></properties>
    </profile>
    <!-- JaCoCo shows which code no test reaches. There is no threshold, because it does not see programs that tests start as processes. -->
    <profile>
      <id>coverage</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.jacoco</groupId>
            <artifactId>jacoco-maven-plugin</artifactId>
            <version>${jacoco.version}</version>
            <configuration>
              <propertyName>tests.agent</propertyName>
              <includes><include>io/aion/**</include></includes>
            </configuration>
            <executions>
              <execution>
                <goals><goal>prepare-agent</goal><goal>report</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- Error Prone, NullAway and the format, for `make build`. They slow the compiler down, so tests do without. -->
    <profile>
      <id>checks</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <!-- In Maven's own JVM, which .mvn/jvm.config opens for Error Prone: a compiler that is warm after the first module. -->
              <fork>false</fork>
              <compilerArgs>
                <arg>-XDcompilePolicy=simple</arg>
                <arg>--should-stop=ifError=FLOW</arg>
                <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                <!-- What is found ends the build. Checks that only warn took four tenths of the compiler's time. -->
                <arg>-Xplugin:ErrorProne -XepDisableAllWarnings -XepExcludedPaths:.*/generated-sources/.* -Xep:FallThrough:ERROR -Xep:MissingOverride:ERROR -Xep:UnusedMethod:ERROR -Xep:UnusedVariable:ERROR -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true -XepOpt:NullAway:JSpecifyMode=false</arg>
              </compilerArgs>
              <annotationProcessorPaths combine.children="append">
                <path>
                  <groupId>com.google.errorprone</groupId>
                  <artifactId>error_prone_core</artifactId>
                  <version>${errorprone.version}</version>
                </path>
                <path>
                  <groupId>com.uber.nullaway</groupId>
                  <artifactId>nullaway</artifactId>
                  <version>${nullaway.version}</version>
                </path>
              </annotationProcessorPaths>
            </configuration>
          </plugin>
          <plugin>
            <groupId>com.diffplug.spotless</groupId>
            <artifactId>spotless-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>format</id>
                <phase>process-sources</phase>
                <goals><goal>check</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- -Daion.run: what runs, and nothing else, for `make run` (scripts/build). No tests and what they need, and no facts of git. -->
    <profile>
      <id>run</id>
      <activation>
        <property><name>aion.run</name></property>
      </activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-compiler-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-testCompile</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-resources-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-testResources</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId>
              <artifactId>maven-surefire-plugin</artifactId>
              <executions>
                <execution>
                  <id>default-test</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
            <plugin>
              <groupId>io.github.git-commit-id</groupId>
              <artifactId>git-commit-id-maven-plugin</artifactId>
              <executions>
                <execution>
                  <id>git-facts</id>
                  <phase>none</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-failsafe-plugin</artifactId>
            <executions>
              <execution>
                <id>on-servers</id>
                <phase>none</phase>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>images</id>
      <build>
        <pluginManagement>
          <plugins>
            <!-- Which commit an image is of, also where `run` leaves that out. -->
            <plugin>
              <groupId>io.github.git-commit-id</groupId>
              <artifactId>git-commit-id-maven-plugin</artifactId>
              <executions>
                <execution>
                  <id>git-facts</id>
                  <phase>initialize</phase>
                </execution>
              </executions>
            </plugin>
          </plugins>
        </pluginManagement>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <version>${jib-plugin.version}</version>
            <configuration>
              <skip>${image.skip}</skip>
              <containerizingMode>packaged</containerizingMode>
              <from>
                <image>${image.base}</image>
              </from>
              <to>
                <image>${image.prefix}/${image.name}:${image.tag}</image>
              </to>
              <container>
                <mainClass>${image.main}</mainClass>
                <jvmFlags>
                  <jvmFlag>@/app/service.options</jvmFlag>
                </jvmFlags>
                <!-- The user and group that own AION's folders on a device. -->
                <user>10010:10010</user>
                <creationTime>${project.build.outputTimestamp}</creationTime>
                <!-- In a container loopback is nobody's; who may reach it is said by the network around it. -->
                <environment>
                  <SERVER_ADDRESS>0.0.0.0</SERVER_ADDRESS>
                  <MANAGEMENT_SERVER_ADDRESS>0.0.0.0</MANAGEMENT_SERVER_ADDRESS>
                  <AION_STATUS_KANBAN_GRPC_ADDRESS>0.0.0.0</AION_STATUS_KANBAN_GRPC_ADDRESS>
                  <AION_SEND_ANYTHING_DEVICE_ADDRESS>0.0.0.0</AION_SEND_ANYTHING_DEVICE_ADDRESS>
                  <AION_SEND_ANYTHING_ORIGINAL_ADDRESS>0.0.0.0</AION_SEND_ANYTHING_ORIGINAL_ADDRESS>
                  <AION_DATA_SWEEPER_SWEEPER_ADDRESS>0.0.0.0</AION_DATA_SWEEPER_SWEEPER_ADDRESS>
                  <AION_AVIS_BACKEND_FORWARD_ADDRESS>0.0.0.0</AION_AVIS_BACKEND_FORWARD_ADDRESS>
                </environment>
                <labels>
                  <org.opencontainers.image.title>${image.name}</org.opencontainers.image.title>
                  <org.opencontainers.image.description>${project.description}</org.opencontainers.image.description>
                  <org.opencontainers.image.version>${project.version}</org.opencontainers.image.version>
                  <org.opencontainers.image.revision>${image.revision}</org.opencontainers.image.revision>
                  <org.opencontainers.image.created>${project.build.outputTimestamp}</org.opencontainers.image.created>
                  <org.opencontainers.image.licenses>Apache-2.0</org.opencontainers.image.licenses>
                  <org.opencontainers.image.base.name>${image.base.name}</org.opencontainers.image.base.name>
                  <io.aion.sbom>/app/sbom/application.cdx.json</io.aion.sbom>
                </labels>
              </container>
              <extraDirectories>
                <paths>
                  <path>
                    <from>${project.basedir}/../config/java</from>
                    <into>/app</into>
                  </path>
                  <path>
                    <from>${maven.multiModuleProjectDirectory}/target/sbom/${project.artifactId}</from>
                    <into>/app/sbom</into>
                  </path>
                  <path>
                    <from>${maven.multiModuleProjectDirectory}/target/notices</from>
                    <into>/app</into>
                  </path>
                </paths>
              </extraDirectories>
              <outputPaths>
                <tar>${image.folder}/${image.name}.tar</tar>
                <imageJson>${image.folder}/${image.name}.json</imageJson>
              </outputPaths>
            </configuration>
            <executions>
              <execution>
                <!-- After what the module's own plugins do to its jar. -->
                <id>image</id>
                <phase>pre-integration-test</phase>
                <goals><goal>${image.goal}</goal></goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>

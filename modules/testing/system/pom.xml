<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.scheduleddb</groupId>
    <artifactId>scheduled-db</artifactId>
    <version>1.5.0</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>scheduled-db-system-tests</artifactId>
  <name>Scheduled-DB :: system tests</name>
  <description>Tests nodes, clusters, the dashboard and the manual against the linked image; not shipped</description>

  <properties>
    <!-- The tests use several of the server's modules through its one dependency. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <!-- These tests belong to no Java module, so they need no added reads. -->
    <test.reads>${test.modules}</test.reads>
    <!-- The image under test. Override it with -Dscheduled-db.image=... -->
    <scheduled-db.image>${image.directory}</scheduled-db.image>
    <!-- The upgrade soak sets 1, because two of its clusters starve each other. -->
    <test.system.forks>2</test.system.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Ensures build order: the tests start nodes from the image. -->
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-image</artifactId>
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
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.seleniumhq.selenium</groupId>
      <artifactId>selenium-chrome-driver</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- Needed only for its accessibility checking script. -->
      <groupId>com.deque.html.axe-core</groupId>
      <artifactId>selenium</artifactId>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>no.nav.security</groupId>
      <artifactId>mock-oauth2-server</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.squareup.okhttp3</groupId>
      <artifactId>okhttp-jvm</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry.proto</groupId>
      <artifactId>opentelemetry-proto</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <version>3.9.1</version>
        <executions>
          <execution>
            <!-- Runs the examples that are tests, together with the code that they test. -->
            <id>examples</id>
            <goals>
              <goal>add-test-source</goal>
            </goals>
            <configuration>
              <sources>
                <source>${maven.multiModuleProjectDirectory}/examples/month-in-a-second/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/examples/month-in-a-second/src/test/java</source>
                <source>${maven.multiModuleProjectDirectory}/examples/onboarding/src/main/java</source>
                <source>${maven.multiModuleProjectDirectory}/examples/onboarding/src/test/java</source>
              </sources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- This module has only tests, so the main classes directory on the class path doesn't exist. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <scheduled-db.program>${scheduled-db.image}/bin/scheduled-db</scheduled-db.program>
          </systemPropertyVariables>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <!-- These tests spend most of their time waiting for elections and slow receivers. -->
              <forkCount>${test.system.forks}</forkCount>
              <environmentVariables>
                <SCHEDULED_DB_JVM_OPTIONS>${test.node.jvm}</SCHEDULED_DB_JVM_OPTIONS>
              </environmentVariables>
              <systemPropertyVariables>
                <scheduled-db.image>${scheduled-db.image}</scheduled-db.image>
              </systemPropertyVariables>
              <excludes>
                <!-- These need a container image; run them with scripts/container test. -->
                <exclude>**/Container*IT.java</exclude>
                <!-- These need the builds of earlier releases, which scripts/test and scripts/soak upgrade make. -->
                <exclude>**/*UpgradeIT.java</exclude>
                <!-- This writes 64 MB to each node's log; run it with scripts/soak catch-up. -->
                <exclude>**/CatchUpIT.java</exclude>
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

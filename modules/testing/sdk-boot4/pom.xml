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
  <artifactId>scheduled-db-sdk-tests-boot4</artifactId>
  <name>Scheduled-DB :: SDK tests on Spring Boot 4</name>
  <description>Runs the starter's tests from modules/testing/sdk on Spring Boot 4 and JUnit 6; not shipped</description>

  <properties>
    <!-- These tests belong to no Java module, so they need no added reads. -->
    <test.reads>${test.modules}</test.reads>
    <!-- The everyday suite omits this module, so the remaining suite runs all of it. -->
    <test.unit.tags/>
    <test.system.tags/>
    <!-- Starters have no classes, so the analysis would report them as unused. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <!-- The version in this Spring Boot release, which replaces the one that the parent manages. -->
    <spring.version>7.1.1</spring.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-dependencies</artifactId>
        <version>${spring-boot4.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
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
      <artifactId>scheduled-db-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-spring-boot-starter</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-actuator</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-data-jpa</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId>
      <artifactId>spring-test</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-core</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mariadb.jdbc</groupId>
      <artifactId>mariadb-java-client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-flyway</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-docker-compose</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-testcontainers</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <testSourceDirectory>../sdk/src/test/java</testSourceDirectory>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- This module has only tests, so the main classes directory on the class path doesn't exist.
                 Spring's classes refer to annotations that aren't on the class path. -->
            <arg>-Xlint:-path,-classfile</arg>
          </compilerArgs>
          <testExcludes>
            <testExclude>**/TraceContextIT.java</testExclude>
          </testExcludes>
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
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <includes>
                <include>**/spring/*IT.java</include>
              </includes>
              <!-- These tests use nothing that differs between the releases of Spring Boot. -->
              <excludedGroups>one-boot-release</excludedGroups>
              <environmentVariables>
                <SCHEDULED_DB_JVM_OPTIONS>${test.node.jvm}</SCHEDULED_DB_JVM_OPTIONS>
              </environmentVariables>
              <systemPropertyVariables>
                <test.outbox>false</test.outbox>
                <cron.expressions>150</cron.expressions>
                <scheduled-db.image>${image.directory}</scheduled-db.image>
                <scheduled-db.program>${image.directory}/bin/scheduled-db</scheduled-db.program>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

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
  <artifactId>scheduled-db-deployment-tests</artifactId>
  <name>Scheduled-DB :: deployment tests</name>
  <description>Tests of the manifests and the monitoring configuration in k8s/; not shipped</description>

  <properties>
    <!-- These tests belong to no Java module, so they need no added reads. -->
    <test.reads>${test.modules}</test.reads>
    <!-- The everyday suite omits this module, so the remaining suite runs all of it. -->
    <test.unit.tags/>
    <test.system.tags/>
    <kubernetes-client.version>27.0.1</kubernetes-client.version>
    <gson.version>2.15.0</gson.version>
    <snakeyaml.version>2.7</snakeyaml.version>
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
    <!-- The official Kubernetes object models. They are used only for validation, so the client isn't needed. -->
    <dependency>
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-api</artifactId>
      <version>${kubernetes-client.version}</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.google.code.gson</groupId>
      <artifactId>gson</artifactId>
      <version>${gson.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <version>${snakeyaml.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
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
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <!-- These tests spend much of their time waiting for elections and membership changes. -->
              <forkCount>2</forkCount>
              <environmentVariables>
                <SCHEDULED_DB_JVM_OPTIONS>${test.node.jvm}</SCHEDULED_DB_JVM_OPTIONS>
              </environmentVariables>
              <systemPropertyVariables>
                <scheduled-db.image>${image.directory}</scheduled-db.image>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

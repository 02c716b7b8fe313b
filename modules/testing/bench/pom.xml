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
  <artifactId>scheduled-db-bench</artifactId>
  <name>Scheduled-DB :: bench</name>
  <description>Benchmarks; not shipped</description>

  <properties>
    <module.name>io.scheduleddb.bench</module.name>
    <test.modules>--add-modules=java.sql,java.management</test.modules>
    <test.reads>--add-reads=${module.name}=java.sql,java.management,ALL-UNNAMED</test.reads>
    <db-scheduler.version>16.12.0</db-scheduler.version>
    <hikaricp.version>7.1.0</hikaricp.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-api</artifactId>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-delivery</artifactId>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-testkit</artifactId>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>client</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-scheduler</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-storage</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- The scheduler that the benchmarks compare against; PeerInstance runs it. -->
    <dependency>
      <groupId>com.github.kagkarlsson</groupId>
      <artifactId>db-scheduler</artifactId>
      <version>${db-scheduler.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.zaxxer</groupId>
      <artifactId>HikariCP</artifactId>
      <version>${hikaricp.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.postgresql</groupId>
      <artifactId>postgresql</artifactId>
      <version>${postgresql.version}</version>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>

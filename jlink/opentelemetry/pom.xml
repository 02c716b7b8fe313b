<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.scheduleddb</groupId>
    <artifactId>scheduled-db</artifactId>
    <version>1.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>scheduled-db-opentelemetry</artifactId>
  <name>Scheduled-DB :: opentelemetry</name>
  <description>OpenTelemetry tracing and its exporter as one module, because the jars have no descriptors</description>

  <properties>
    <module.name>io.opentelemetry</module.name>
    <!-- Dependency analysis doesn't apply to repackaged third-party code. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
  </properties>

  <dependencies>
    <!-- Provided scope, because the classes are unpacked into this module and dependents must not get them twice. -->
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-sdk-trace</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-otlp</artifactId>
      <scope>provided</scope>
      <exclusions>
        <!-- Use the JDK's HTTP client instead, which avoids OkHttp, Okio and Kotlin. -->
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-exporter-sender-okhttp</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-sdk-logs</artifactId>
        </exclusion>
        <exclusion>
          <groupId>io.opentelemetry</groupId>
          <artifactId>opentelemetry-sdk-metrics</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.opentelemetry</groupId>
      <artifactId>opentelemetry-exporter-sender-jdk</artifactId>
      <scope>provided</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeGroupIds>io.opentelemetry</includeGroupIds>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <!-- services/** is replaced by `provides`. The services of exporter-otlp support autoconfiguration, which
                   we don't use. The rest is unreachable according to jdeps: signals other than traces, and gRPC. -->
              <excludes>
                META-INF/**,
                io/opentelemetry/api/baggage/**,
                io/opentelemetry/exporter/internal/grpc/**,
                io/opentelemetry/exporter/internal/otlp/logs/**,
                io/opentelemetry/exporter/internal/otlp/metrics/**,
                io/opentelemetry/exporter/otlp/all/**,
                io/opentelemetry/exporter/otlp/http/logs/**,
                io/opentelemetry/exporter/otlp/http/metrics/**,
                io/opentelemetry/exporter/otlp/logs/**,
                io/opentelemetry/exporter/otlp/metrics/**,
                io/opentelemetry/exporter/otlp/trace/**,
                %regex[io/opentelemetry/exporter/otlp/internal/Otlp.*(Provider|ConfigUtil)[.]class],
                io/opentelemetry/proto/collector/logs/**,
                io/opentelemetry/proto/collector/metrics/**,
                io/opentelemetry/proto/collector/profiles/**,
                io/opentelemetry/proto/logs/**,
                io/opentelemetry/proto/metrics/**,
                io/opentelemetry/proto/profiles/**
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Only the module descriptor is compiled here. -->
          <compilerArgs combine.self="override"/>
          <annotationProcessorPaths combine.self="override"/>
          <showWarnings>false</showWarnings>
        </configuration>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compilerArgs combine.self="override"/>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>

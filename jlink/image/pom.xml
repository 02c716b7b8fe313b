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
  <artifactId>scheduled-db-image</artifactId>
  <name>Scheduled-DB :: image</name>
  <description>The linked runtime image that is shipped</description>
  <properties>
    <!-- This module links its dependencies but compiles nothing against them. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <!-- These tests run the image from outside and belong to no Java module, so they need no added reads. -->
    <test.reads>${test.modules}</test.reads>
    <!-- The image under test. Override it with -Dscheduled-db.image=... -->
    <scheduled-db.image>${image.directory}</scheduled-db.image>
    <!-- The source of the image's time zone data. None of its code is shipped. -->
    <joda-time.version>2.15.2</joda-time.version>
    <!-- The build fails if the image's time zone data would be older than this IANA release. -->
    <tzdata.minimum>2026f</tzdata.minimum>
    <!-- The only native library that is shipped, as a directory in the sqlite-jdbc jar. -->
    <sqlite.native>Linux/x86_64</sqlite.native>
    <!-- To link for another CPU architecture: the path to that JDK's modules, followed by a colon. -->
    <jdk.modules/>
    <!-- Service providers that no module requires by name. An omission fails at node startup, not at link time. -->
    <providers>org.slf4j.jul,io.helidon.logging.jul,io.helidon.metrics.providers.micrometer,io.helidon.metrics.systemmeters,org.eclipse.parsson,jdk.naming.dns,io.scheduleddb.discovery</providers>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-server</artifactId>
    </dependency>
    <dependency>
      <!-- Ensures build order: the tests inspect this module's output. -->
      <groupId>io.scheduleddb</groupId>
      <artifactId>scheduled-db-materials</artifactId>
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
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <!-- jlink refuses to write into a folder that exists. -->
            <id>remove-image</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>clean</goal>
            </goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset>
                  <directory>${image.directory}</directory>
                </fileset>
                <fileset>
                  <directory>${project.build.directory}/modules</directory>
                </fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- The excluded jars aren't modular. Those needed at run time get module descriptors below. -->
            <id>modules</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>io.micrometer,io.prometheus,org.hdrhistogram,org.latencyutils,io.opentelemetry.proto,com.google.protobuf</excludeGroupIds>
              <outputDirectory>${project.build.directory}/modules</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>time-zone-source</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>copy</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>joda-time</groupId>
                  <artifactId>joda-time</artifactId>
                  <version>${joda-time.version}</version>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <id>native</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <artifactItems>
                <artifactItem>
                  <groupId>org.xerial</groupId>
                  <artifactId>sqlite-jdbc</artifactId>
                  <includes>org/sqlite/native/${sqlite.native}/*</includes>
                  <outputDirectory>${project.build.directory}/native</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
              </artifactItems>
            </configuration>
          </execution>
          <execution>
            <!-- jlink copies the JDK's legal files only. -->
            <id>legal</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <includes>META-INF/LICENSE*,META-INF/NOTICE*,META-INF/license/*,META-INF/maven/**/LICENSE*</includes>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.ratis</groupId>
                  <artifactId>ratis-server</artifactId>
                  <version>${ratis.version}</version>
                  <outputDirectory>${project.build.directory}/legal/org.apache.ratis</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.apache.ratis</groupId>
                  <artifactId>ratis-thirdparty-misc</artifactId>
                  <version>${ratis-thirdparty.version}</version>
                  <outputDirectory>${project.build.directory}/legal/org.apache.ratis.thirdparty</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.mvnpm</groupId>
                  <artifactId>htm</artifactId>
                  <version>${htm.version}</version>
                  <includes>**/LICENSE</includes>
                  <outputDirectory>${project.build.directory}/legal/org.mvnpm.htm</outputDirectory>
                  <fileMappers>
                    <org.codehaus.plexus.components.io.filemappers.FlattenFileMapper/>
                  </fileMappers>
                </artifactItem>
                <artifactItem>
                  <groupId>org.jgroups</groupId>
                  <artifactId>jgroups</artifactId>
                  <version>${jgroups.version}</version>
                  <includes>LICENSE</includes>
                  <outputDirectory>${project.build.directory}/legal/org.jgroups</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.postgresql</groupId>
                  <artifactId>postgresql</artifactId>
                  <version>${postgresql.version}</version>
                  <includes>**/LICENSE</includes>
                  <outputDirectory>${project.build.directory}/legal/org.postgresql.jdbc</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.xerial</groupId>
                  <artifactId>sqlite-jdbc</artifactId>
                  <outputDirectory>${project.build.directory}/legal/org.xerial.sqlitejdbc</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>io.helidon.webserver</groupId>
                  <artifactId>helidon-webserver</artifactId>
                  <outputDirectory>${project.build.directory}/legal/io.helidon</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>io.micrometer</groupId>
                  <artifactId>micrometer-core</artifactId>
                  <outputDirectory>${project.build.directory}/legal/io.micrometer</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.hdrhistogram</groupId>
                  <artifactId>HdrHistogram</artifactId>
                  <version>2.2.2</version>
                  <outputDirectory>${project.build.directory}/legal/org.hdrhistogram</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.slf4j</groupId>
                  <artifactId>slf4j-api</artifactId>
                  <outputDirectory>${project.build.directory}/legal/org.slf4j</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>jakarta.json</groupId>
                  <artifactId>jakarta.json-api</artifactId>
                  <outputDirectory>${project.build.directory}/legal/jakarta.json</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>tools.jackson.core</groupId>
                  <artifactId>jackson-core</artifactId>
                  <includes>META-INF/*LICENSE,META-INF/NOTICE</includes>
                  <outputDirectory>${project.build.directory}/legal/tools.jackson.core</outputDirectory>
                </artifactItem>
                <artifactItem>
                  <groupId>org.eclipse.parsson</groupId>
                  <artifactId>parsson</artifactId>
                  <outputDirectory>${project.build.directory}/legal/org.eclipse.parsson</outputDirectory>
                </artifactItem>
              </artifactItems>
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
          <!-- Packaged as jar only because moditect does nothing otherwise. -->
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.moditect</groupId>
        <artifactId>moditect-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- Helidon's Micrometer provider is a module that requires these non-modular jars. Micrometer's OTLP
                 registry is never used, but its module must exist. It also pulls in the Prometheus registry, which the
                 provider needs but declares only as "requires static". -->
            <id>descriptors</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>add-module-info</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/modules</outputDirectory>
              <overwriteExistingFiles>true</overwriteExistingFiles>
              <modules>
                <module>
                  <artifact>
                    <groupId>org.hdrhistogram</groupId>
                    <artifactId>HdrHistogram</artifactId>
                  </artifact>
                  <moduleInfoSource>module HdrHistogram {
                    exports org.HdrHistogram;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>org.latencyutils</groupId>
                    <artifactId>LatencyUtils</artifactId>
                  </artifact>
                  <moduleInfoSource>module LatencyUtils {
                    requires HdrHistogram;
                    exports org.LatencyUtils;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.micrometer</groupId>
                    <artifactId>micrometer-commons</artifactId>
                  </artifact>
                  <moduleInfoSource>module micrometer.commons {
                    requires java.logging;
                    requires static org.slf4j;
                    exports io.micrometer.common;
                    exports io.micrometer.common.annotation;
                    exports io.micrometer.common.docs;
                    exports io.micrometer.common.lang;
                    exports io.micrometer.common.util;
                    exports io.micrometer.common.util.internal.logging;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.micrometer</groupId>
                    <artifactId>micrometer-observation</artifactId>
                  </artifact>
                  <moduleInfoSource>module micrometer.observation {
                    requires transitive micrometer.commons;
                    exports io.micrometer.observation;
                    exports io.micrometer.observation.docs;
                    exports io.micrometer.observation.transport;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.micrometer</groupId>
                    <artifactId>micrometer-core</artifactId>
                  </artifact>
                  <moduleInfoSource>module micrometer.core {
                    requires java.logging;
                    requires java.management;
                    requires jdk.management;
                    requires HdrHistogram;
                    requires LatencyUtils;
                    requires transitive micrometer.commons;
                    requires transitive micrometer.observation;
                    requires static org.slf4j;
                    exports io.micrometer.core.annotation;
                    exports io.micrometer.core.instrument;
                    exports io.micrometer.core.instrument.binder;
                    exports io.micrometer.core.instrument.composite;
                    exports io.micrometer.core.instrument.config;
                    exports io.micrometer.core.instrument.config.validate;
                    exports io.micrometer.core.instrument.cumulative;
                    exports io.micrometer.core.instrument.distribution;
                    exports io.micrometer.core.instrument.distribution.pause;
                    exports io.micrometer.core.instrument.internal;
                    exports io.micrometer.core.instrument.noop;
                    exports io.micrometer.core.instrument.push;
                    exports io.micrometer.core.instrument.search;
                    exports io.micrometer.core.instrument.simple;
                    exports io.micrometer.core.instrument.step;
                    exports io.micrometer.core.instrument.util;
                    exports io.micrometer.core.ipc.http;
                    exports io.micrometer.core.lang;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.micrometer</groupId>
                    <artifactId>micrometer-registry-prometheus-simpleclient</artifactId>
                  </artifact>
                  <moduleInfoSource>module micrometer.registry.prometheus.simpleclient {
                    requires transitive micrometer.core;
                    requires transitive simpleclient;
                    requires transitive simpleclient.common;
                    exports io.micrometer.prometheus;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.micrometer</groupId>
                    <artifactId>micrometer-registry-otlp</artifactId>
                  </artifact>
                  <moduleInfoSource>module micrometer.registry.otlp {
                    requires transitive micrometer.core;
                    requires micrometer.registry.prometheus.simpleclient;
                    exports io.micrometer.registry.otlp;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.prometheus</groupId>
                    <artifactId>simpleclient_tracer_common</artifactId>
                  </artifact>
                  <moduleInfoSource>module simpleclient.tracer.common {
                    exports io.prometheus.client.exemplars.tracer.common;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.prometheus</groupId>
                    <artifactId>simpleclient</artifactId>
                  </artifact>
                  <moduleInfoSource>module simpleclient {
                    requires simpleclient.tracer.common;
                    exports io.prometheus.client;
                    exports io.prometheus.client.exemplars;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.prometheus</groupId>
                    <artifactId>simpleclient_common</artifactId>
                  </artifact>
                  <moduleInfoSource>module simpleclient.common {
                    requires transitive simpleclient;
                    exports io.prometheus.client.exporter.common;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.prometheus</groupId>
                    <artifactId>prometheus-metrics-config</artifactId>
                  </artifact>
                  <moduleInfoSource>module io.prometheus.metrics.config {
                    exports io.prometheus.metrics.config;
                  }</moduleInfoSource>
                </module>
                <module>
                  <artifact>
                    <groupId>io.prometheus</groupId>
                    <artifactId>prometheus-metrics-model</artifactId>
                  </artifact>
                  <moduleInfoSource>module io.prometheus.metrics.model {
                    requires io.prometheus.metrics.config;
                    exports io.prometheus.metrics.model.registry;
                    exports io.prometheus.metrics.model.snapshots;
                  }</moduleInfoSource>
                </module>
              </modules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>jlink</id>
            <phase>package</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/jlink</executable>
              <arguments>
                <argument>-J-XX:+UseSerialGC</argument>
                <argument>-J-XX:TieredStopAtLevel=1</argument>
                <argument>--module-path</argument>
                <argument>${jdk.modules}${project.build.directory}/modules</argument>
                <argument>--add-modules</argument>
                <argument>io.scheduleddb.server,${providers}</argument>
                <argument>--compress</argument>
                <argument>${image.compression}</argument>
                <argument>--no-header-files</argument>
                <argument>--no-man-pages</argument>
                <argument>--exclude-files</argument>
                <!-- Debian's JDK modules include 600 MB of these debug files. The JDK's CA certificates are often
                     those of the build machine; the image uses those of the machine that runs it. -->
                <argument>glob:**.debuginfo,glob:/java.base/lib/security/cacerts</argument>
                <argument>--exclude-resources</argument>
                <!-- Also excludes the JDK's non-English messages (1 MB), Micrometer's unused built-in meters, and the
                     XSLT and XPath engines. No package may become empty, so a few classes stay. -->
                <argument>glob:/org.xerial.sqlitejdbc/org/sqlite/native/**,regex:/(java|jdk)[.].*_(de|es|fr|it|ja|ko|pt_BR|sv|zh_CN|zh_HK|zh_TW)[.](class|properties),regex:/micrometer.core/io/micrometer/core/(aop|instrument/dropwizard|instrument/binder/[a-z0-9]+)/.*,regex:/java.xml/com/sun/org/apache/bcel/internal/(classfile|generic)/[A-U].*,regex:/java.xml/com/sun/org/apache/xalan/internal/xsltc/compiler/(?!Constants|SourceLoader)[A-Z].*,regex:/java.xml/com/sun/org/apache/(xalan/internal/xsltc/(compiler/util|dom|runtime)|xpath/internal/(axes|functions)|xml/internal/dtm/ref)/(?!ErrorM|Constants|NodeLocator|Wrong)[A-U].*</argument>
                <argument>--output</argument>
                <argument>${image.directory}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>time-zones</id>
            <phase>${image.zones.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-XX:+UseSerialGC</argument>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>--class-path</argument>
                <argument>${project.build.directory}/joda-time-${joda-time.version}.jar:${project.build.directory}/modules/scheduled-db-server-${project.version}.jar</argument>
                <argument>${project.basedir}/src/zones/UpdateTimeZones.java</argument>
                <argument>${image.directory}</argument>
                <argument>${tzdata.minimum}</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <!-- Test the image as shipped. The AOT cache also more than halves a node's startup time. -->
            <id>train</id>
            <phase>${image.training.phase}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${maven.multiModuleProjectDirectory}/scripts/train</executable>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>complete-image</id>
            <phase>package</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${image.directory}</outputDirectory>
              <resources>
                <resource>
                  <directory>src/main/image</directory>
                </resource>
                <resource>
                  <directory>${project.build.directory}/native</directory>
                  <targetPath>lib</targetPath>
                </resource>
                <resource>
                  <directory>${project.build.directory}/legal</directory>
                  <targetPath>legal</targetPath>
                </resource>
                <resource>
                  <directory>${maven.multiModuleProjectDirectory}</directory>
                  <includes>
                    <include>LICENSE</include>
                    <include>NOTICE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Uses Failsafe, because Surefire runs before the image exists. -->
        <artifactId>maven-failsafe-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
            <configuration>
              <systemPropertyVariables>
                <scheduled-db.image>${scheduled-db.image}</scheduled-db.image>
              </systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>arm</id>
      <activation>
        <os>
          <arch>aarch64</arch>
        </os>
      </activation>
      <properties>
        <sqlite.native>Linux/aarch64</sqlite.native>
      </properties>
    </profile>
  </profiles>
</project>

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
  <artifactId>scheduled-db-ratis</artifactId>
  <name>Scheduled-DB :: ratis</name>
  <description>Apache Ratis as one module, because its jars share packages and can't be separate modules</description>

  <properties>
    <module.name>org.apache.ratis</module.name>
    <!-- Dependency analysis doesn't apply to repackaged third-party code. -->
    <mdep.analyze.skip>true</mdep.analyze.skip>
    <shaded.netty>${project.build.directory}/shaded-netty.jar</shaded.netty>
  </properties>

  <dependencies>
    <!-- Provided scope, because the classes are unpacked into this module and dependents must not get them twice. -->
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- The Netty that Ratis shades is months behind on security fixes, and it parses traffic on the Raft port, so we
         shade the latest release of the same line instead. It is optional for the same reason that Ratis is
         provided. -->
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-codec-http2</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-classes-epoll</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-tcnative-classes</artifactId>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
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
              <includeGroupIds>org.apache.ratis</includeGroupIds>
              <outputDirectory>${project.build.outputDirectory}</outputDirectory>
              <!-- Native libraries are excluded because we use only NIO. versions/** contains stray descriptors of
                   Guava and Netty. services/** is replaced by `provides`. google/**, android/** and **/*.proto are
                   inputs for code generators. Netty is replaced below. The rest is code that a node never reaches,
                   which LinkedClassesIT verifies. -->
              <excludes>
                META-INF/native/**,
                META-INF/native-image/**,
                META-INF/maven/**,
                META-INF/versions/**,
                META-INF/services/**,
                META-INF/proguard/**,
                META-INF/MANIFEST.MF,
                META-INF/DEPENDENCIES,
                META-INF/license/**,
                META-INF/LICENSE*,
                META-INF/NOTICE*,
                module-info.class,
                google/**,
                android/**,
                org/jspecify/**,
                **/*.proto,
                org/apache/ratis/thirdparty/com/codahale/**,
                org/apache/ratis/thirdparty/com/google/common/escape/**,
                org/apache/ratis/thirdparty/com/google/common/eventbus/**,
                org/apache/ratis/thirdparty/com/google/common/graph/**,
                org/apache/ratis/thirdparty/com/google/common/html/**,
                org/apache/ratis/thirdparty/com/google/common/reflect/**,
                org/apache/ratis/thirdparty/com/google/common/xml/**,
                org/apache/ratis/thirdparty/com/google/protobuf/compiler/**,
                org/apache/ratis/thirdparty/com/google/protobuf/util/**,
                org/apache/ratis/thirdparty/com/google/thirdparty/**,
                org/apache/ratis/thirdparty/io/netty/**,
                %regex[.*/protobuf/(Api|Enum|Field|FieldMask|Method|Mixin|Option|Type)(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/(Duration|Empty|SourceContext|Struct|Timestamp)(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/(Bool|Bytes|Double|Enum|Float)Value(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/(List|String|U?Int..)?Value(OrBuilder|Proto|[$].*)?[.]class],
                %regex[.*/protobuf/BinaryWriter.*],
                %regex[.*/common/collect/[A-Za-z]+Table.*],
                %regex[.*/common/collect/(HashBiMap|Linked(Hash|List)Multimap|TreeMultiset|TreeRangeMap).*],
                %regex[.*/common/util/concurrent/(Abstract(Scheduled)?Service|ClosingFuture|ServiceManager).*],
                org/apache/ratis/proto/netty/**,
                org/apache/ratis/test/**
              </excludes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>shade-netty</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <outputFile>${shaded.netty}</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet>
                <includes>
                  <include>io.netty:*</include>
                </includes>
                <excludes>
                  <exclude>${project.groupId}:*</exclude>
                </excludes>
              </artifactSet>
              <relocations>
                <relocation>
                  <pattern>io.netty</pattern>
                  <shadedPattern>org.apache.ratis.thirdparty.io.netty</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <artifact>io.netty:*</artifact>
                  <includes>
                    <include>io/netty/**</include>
                  </includes>
                  <!-- Code that a node never reaches, as above. -->
                  <excludes>
                    <exclude>io/netty/channel/embedded/**</exclude>
                    <exclude>io/netty/channel/local/**</exclude>
                    <exclude>io/netty/channel/oio/**</exclude>
                    <exclude>io/netty/channel/pool/**</exclude>
                    <exclude>io/netty/channel/socket/oio/**</exclude>
                    <exclude>io/netty/handler/codec/bytes/**</exclude>
                    <exclude>io/netty/handler/codec/compression/**</exclude>
                    <exclude>io/netty/handler/codec/http/cookie/**</exclude>
                    <exclude>io/netty/handler/codec/http/cors/**</exclude>
                    <exclude>io/netty/handler/codec/http/multipart/**</exclude>
                    <exclude>io/netty/handler/codec/http/websocketx/**</exclude>
                    <exclude>io/netty/handler/codec/json/**</exclude>
                    <exclude>io/netty/handler/codec/marshalling/**</exclude>
                    <exclude>io/netty/handler/codec/protobuf/**</exclude>
                    <exclude>io/netty/handler/codec/rtsp/**</exclude>
                    <exclude>io/netty/handler/codec/serialization/**</exclude>
                    <exclude>io/netty/handler/codec/spdy/**</exclude>
                    <exclude>io/netty/handler/codec/string/**</exclude>
                    <exclude>io/netty/handler/codec/xml/**</exclude>
                    <exclude>io/netty/handler/ipfilter/**</exclude>
                    <exclude>io/netty/handler/pcap/**</exclude>
                    <exclude>io/netty/handler/stream/**</exclude>
                    <exclude>io/netty/handler/timeout/**</exclude>
                    <exclude>io/netty/handler/traffic/**</exclude>
                    <exclude>io/netty/util/collection/Byte*</exclude>
                    <exclude>io/netty/util/collection/Long*</exclude>
                    <exclude>io/netty/util/collection/Short*</exclude>
                  </excludes>
                </filter>
              </filters>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- The dependency plugin can unpack only artifacts from a repository. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>unpack-netty</id>
            <phase>generate-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.outputDirectory}/org/apache/ratis/thirdparty/io/netty"/>
                <unzip src="${shaded.netty}" dest="${project.build.outputDirectory}"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <!-- Only the module descriptor and our corrections to Ratis are compiled here. -->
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
